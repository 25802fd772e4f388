// The scripts of a room's game, questions and lesson are loaded when the first of them begins.

/** A host's page loads them once it has joined, so that their dialog also opens without a connection.
 * @param {import("./types.js").PollParts} parts */
export function loadPollsLazily(parts) {
  const polls = lazily(async () => (await import("./polls/voting-and-host-buttons.js")).createPolls(parts));
  return {
    draw: () => {
      const { mode, state } = parts.place;
      if (polls.isLoading() || state?.question || (state && mode === "host")) void polls.get().then(({ draw }) => draw());
    },
    open: async () => (await polls.get()).open(),
    /** A vote that came too late: what counts is asked for.
     * @param {import("../connection/reconnecting-socket.js").Command | undefined} command */
    refused: (command) => {
      if (command && "vote" in command) parts.socket.command({ ballot: true });
      else if (command && polls.isLoading()) void polls.get().then(({ refused }) => refused(command.id));
    },
  };
}

/** @param {import("./types.js").Parts} parts */
export function loadGameLazily(parts) {
  const game = lazily(async () => (await import("./game/card-or-board.js")).createGame(parts));
  return {
    draw: () => {
      if (game.isLoading() || parts.place.game || parts.place.state?.rules) void game.get().then(({ draw }) => draw());
    },
    /** Whether a move was refused whose form is still there. That form says why, and may be sent again.
     * @param {import("../connection/reconnecting-socket.js").Command | undefined} command
     * @param {{sentence: string, hint: string}} why */
    showsRefusal: (command, why) => {
      const { you } = parts.place.game ?? {};
      const isAsked = Boolean(command && "act" in command && you?.mine && you.at === command.act?.at);
      if (isAsked) void game.get().then(({ refused }) => refused(why));
      return isAsked;
    },
  };
}

/** The teacher's dialog “Traitor game”.
 * @param {Omit<import("./types.js").Parts, "reins">} parts */
export function loadGameSetupLazily(parts) {
  const setup = lazily(async () => (await import("./game/start-dialog.js")).createGameSetup(parts));
  /** @type {Awaited<ReturnType<typeof setup.get>> | undefined} */
  let dialog;
  return {
    open: async () => {
      dialog = await setup.get();
      dialog.open();
    },
    /** @param {import("../connection/reconnecting-socket.js").Command | undefined} command
     * @param {{sentence: string, hint: string}} why */
    showsRefusal: (command, why) => Boolean(command && ("play" in command || "offer" in command) && dialog?.showsRefusal(why)),
  };
}

/** A host's page loads it at once, because a lesson may be dropped on it.
 * @param {import("./types.js").LessonParts} parts @param {string} fragment of the opened address */
export function loadLessonLazily(parts, fragment) {
  const lesson = lazily(async () => (await import("./lesson/lesson-in-room.js")).createLesson(parts, fragment));
  return {
    draw: () => {
      const { mode, state } = parts.place;
      if (lesson.isLoading() || mode === "host" || state?.lesson) void lesson.get().then(({ draw }) => draw());
    },
    open: async () => (await lesson.get()).open(),
  };
}

/** Loads when it is first needed. @template T @param {() => Promise<T>} load */
function lazily(load) {
  /** @type {Promise<T> | null} */
  let loading = null;
  return { isLoading: () => loading !== null, get: () => (loading ??= load()) };
}
