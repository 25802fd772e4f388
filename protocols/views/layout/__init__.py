"""The one layout of state views, for the page and for exports. Lengths are in px."""
