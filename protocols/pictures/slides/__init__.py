"""Pictures for a presentation: one moment as a slide, and a whole run as a storyboard."""
