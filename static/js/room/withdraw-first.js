// The server lets a tour go nowhere while a question is open. So the teacher is asked to withdraw the question first.
import { isOpen } from "./state.js";
import { confirmThen } from "../ui/confirm-dialog.js";

/** @type {import("../ui/confirm-dialog.js").Asking} */
export const WITHDRAWING = {
  title: "Withdraw the question?",
  text: "The question closes for the whole class without its answer, and nobody can vote on it any more.",
  act: "Withdraw the question",
  stay: "Keep the question open",
};

/** Sends commands that an open question forbids. If another question has opened by then, the server refuses them.
 * @param {Pick<import("./types.js").Parts, "place" | "socket">} parts
 * @param {import("../connection/reconnecting-socket.js").What[]} commands
 * @param {string} action the end of the sentence “Withdraw the question and …?” */
export function withdrawFirst({ place: { state }, socket }, commands, action) {
  const send = () => {
    for (const command of commands) socket.command(command);
  };
  const question = isOpen(state) && state?.question;
  if (!question) return send();
  confirmThen({ ...WITHDRAWING, title: `Withdraw the question and ${action}?` }, () => {
    socket.command({ phase: { question: question.number, to: "done" } });
    send();
  });
}
