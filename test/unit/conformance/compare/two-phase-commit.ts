/**
 * Two-phase commit, as two pure functions per process type. Handling the last vote corresponds to two actions of the
 * model.
 */
import type { Process } from "../../../../src/index.ts";

export const coordinator: Process = {
  recover: ({ committed = false }) => ({ committed, decision: committed ? "Committed" : "Open", prepared: [] }),
  step(state, input, { nodes: { ResourceManager: managers } }) {
    const isOpen = state.decision === "Open";
    if (input.type === "start") return { later: { type: "abort", after: 800 } };
    if ((input.type === "abort" || input.type === "restart") && isOpen)
      return { state: { ...state, decision: "Aborted" }, send: { type: "Abort", to: managers } };
    if (input.type !== "Ready") return undefined;
    if (!isOpen) return { send: { type: state.committed ? "Commit" : "Abort", to: input.from } };
    const prepared = [...new Set([...state.prepared, input.from])].sort();
    if (prepared.length < managers.length) return { state: { ...state, prepared } };
    return {
      state: { committed: true, decision: "Committed", prepared },
      store: { committed: true },
      send: { type: "Commit", to: managers },
    };
  },
};

const ask = { send: { type: "Ready", to: "coordinator" }, later: { type: "inquiry", after: 100 } };
const vote = (value: string) => ({ state: { vote: value }, store: { vote: value } });

export const manager: Process = {
  recover: (disk) => ({ vote: disk.vote ?? "Working" }),
  step(state, { type }) {
    if (type === "prepare" && state.vote === "Working") return { ...vote("Prepared"), ...ask };
    if ((type === "inquiry" || type === "restart") && state.vote === "Prepared") return ask;
    if (type === "Abort" || (type === "chooseToAbort" && state.vote === "Working")) return vote("Aborted");
    return type === "Commit" ? vote("Committed") : undefined;
  },
};
