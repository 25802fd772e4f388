// Tells which engine shows the page, for a fault that no test of a feature can find.

/** Safari, and every other browser on iOS. */
export const isWebKit = () => globalThis.navigator?.vendor === "Apple Computer, Inc.";
