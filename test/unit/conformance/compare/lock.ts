/** A typical lock server, as two pure functions of plain data. */
import type { Process, Workload } from "../../../../src/index.ts";

export const server: Process = {
  recover: (disk) => ({ holder: disk.holder }),
  step(state, input) {
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type !== "Request") return undefined;
    if (state.holder) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, store: won, send: { type: "Grant", to: input.from } };
  },
};

/** A client that acquires and releases the lock. A release gets no reply. */
export const workload: Workload = function* ({ kind }) {
  const type = kind === "acquire" ? "Request" : "Release";
  const answer = yield { to: "server", request: { type }, within: type === "Request" ? 10_000 : 20 };
  return type === "Request" ? answer && answer.type === "Grant" : true;
};
