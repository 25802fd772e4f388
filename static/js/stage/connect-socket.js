// Opens the stage's socket, and passes what arrives to the session and to the notices.
import { createStageSocket } from "../connection/stage-socket.js";
import { siteOrigin } from "../ui/site.js";

/**
 * @param {object} options
 * @param {import("../store.js").Store} options.store
 * @param {import("../ui/toast.js").Toast} options.toast
 * @param {ReturnType<typeof import("../connection/status.js").createStatus>} options.status
 * @param {import("../connection/lab-socket.js").Connect} options.connect
 * @param {boolean} options.idle
 * @param {(fault: import("../connection/status.js").Fault) => void} [options.onFault]
 * @param {() => import("./parts.js").Parts["session"]} session a function, because the session needs the socket
 * @returns {ReturnType<typeof createStageSocket>}
 */
export function connectSocket({ store, toast, status, connect, idle, onFault }, session) {
  return createStageSocket({
    origin: siteOrigin(),
    connect: () => connect(""),
    idle,
    opening: () => session().opening(),
    onTrace: (frame) => session().hear(frame),
    onAck: (ack) => session().understood(ack),
    onRefusal: (refusal, command) => {
      session().refused(refusal, command);
      if (!(refusal.full && store.get().full)) toast(refusal.sentence, { hint: refusal.hint, bad: true });
    },
    onFault: (fault) => {
      store.set({ arrived: null });
      session().failed();
      if (onFault) onFault(fault);
      else status.broke(fault, session().rerun);
    },
    onLink: (link, loss) => {
      if (link === "open") session().connected();
      status.link(link, loss);
      store.set({ link });
    },
    onSilence: (silent) => {
      status.silence(silent);
      store.set({ link: silent ? "lost" : "open" });
    },
  });
}
