// Whether the page is in a background tab or a minimised window.
export const pageHidden = () => document.hidden;
