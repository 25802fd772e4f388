/** Whether the viewer asked for less motion. Node has no `matchMedia`. */
export const prefersLessMotion = () => globalThis.matchMedia?.("(prefers-reduced-motion: reduce)").matches ?? false;
