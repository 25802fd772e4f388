/** Generated from protocols/kernel/common/fault_words.py by
 * `python manage.py termsjs`; do not edit. */

// biome-ignore format: one row for each kind
export const FAULT_WORDS = {
  crash: { noun: "crash", nouns: "crashes", verb: "crashes", verbs: "crash", past: "crashed" },
  powerloss: { noun: "power loss", nouns: "power losses", verb: "loses power", verbs: "lose power", past: "lost power" },
  wipe: { noun: "lost disk", nouns: "lost disks", verb: "restarts with an empty disk", verbs: "restart with an empty disk", past: "restarted with an empty disk" },
  recover: { noun: "restart", nouns: "restarts", verb: "restarts", verbs: "restart", past: "restarted" },
  pause: { noun: "pause", nouns: "pauses", verb: "is paused", verbs: "are paused", past: "paused" },
  traitor: { noun: "traitor", nouns: "traitors", verb: "becomes a traitor", verbs: "become traitors" },
  twin: { noun: "traitor", nouns: "traitors", verb: "becomes a traitor with two copies", verbs: "become traitors with two copies each" },
  say: { noun: "lie", nouns: "lies" },
  clock: { noun: "wrong clock", nouns: "wrong clocks" },
  cut: { noun: "partition", nouns: "partitions" },
  hold: { noun: "partition", nouns: "partitions" },
  drop: { noun: "dropped message", nouns: "dropped messages", past: "dropped", undo: "Undo the drop" },
  copy: { noun: "duplicate", nouns: "duplicates", past: "duplicated" },
  delay: { noun: "delay", nouns: "delays", past: "delayed" },
  deliver: { noun: "moved message", nouns: "moved messages", past: "moved to another tick" },
  lag: { noun: "slow link", nouns: "slow links" },
  fire: { noun: "moved timeout", nouns: "moved timeouts" },
  choose: { noun: "fixed choice", nouns: "fixed choices" },
  link: { noun: "cut link", nouns: "cut links" },
  slowdown: { noun: "network slowdown", nouns: "network slowdowns", undo: "Undo the slowdown" },
  truthful: { noun: "repair", nouns: "repairs", verb: "stops lying", verbs: "stop lying", past: "stopped lying" },
  mutation: { noun: "bug", nouns: "bugs", undo: "Fix the bug" },
  net: { noun: "uneven network", nouns: "uneven networks", undo: "Turn off random delays" },
  loss: { noun: "lossy network", nouns: "lossy networks", undo: "Turn off random loss" },
  fifo: { noun: "reordering network", nouns: "reordering networks", undo: "Keep messages in order" },
};
