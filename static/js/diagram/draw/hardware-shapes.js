// The symbols for the faults of disks and clocks.

const DISK = "M-7 -5a7 3 0 0 1 14 0V5a7 3 0 0 1 -14 0Z";

/** Paths around their own middle, at most 16 px high. @type {{[kind: string]: string}} */
export const HARDWARE_SHAPES = {
  "power-lost": "M3 -8L-6 2H-1L-3 8L6 -2H1Z",
  "disk-lost": `${DISK}M-3 -3L3 3M3 -3L-3 3`,
  "disk-empty": `${DISK}M-7 -5a7 3 0 0 0 14 0`,
  "clock-changed": "M-8 5V2a8 8 0 0 1 16 0V5ZM0 3L4 -2",
};
