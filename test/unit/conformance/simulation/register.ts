/** A test protocol: the replicas of `register.spec`, with clients that read and write. */
import type { Process, Protocol } from "../../../../src/index.ts";

const isMajority = (heard: readonly string[], peers: readonly string[]) => 2 * heard.length > peers.length + 1;
const idle = { phase: "Idle", heard: [], client: null };

export const replica: Process = {
  recover: (disk) => ({ stamp: 0, value: null, operation: 0, ...idle, ...disk }),
  step(state, input, { name, peers }) {
    const { operation, stamp, value, heard, client } = state;
    switch (input.type) {
      case "read":
      case "write": {
        if (state.phase !== "Idle") return { send: { type: "busy", to: input.from, id: input.id } };
        const asked = { operation: operation + 1, heard: [name], client: { to: input.from, id: input.id } };
        if (input.type === "read")
          return {
            state: { ...state, ...asked, phase: "Asking" },
            store: { operation: operation + 1 },
            send: { type: "Ask", to: peers, operation: operation + 1 },
          };
        const written = { operation: operation + 1, stamp: stamp + 1, value: input.wanted };
        return {
          state: { ...state, ...asked, ...written, phase: "Storing" },
          store: written,
          send: { type: "Store", to: peers, ...written },
        };
      }
      case "Ask":
        return { send: { type: "Have", to: input.from, operation: input.operation, stamp, value } };
      case "Have": {
        if (state.phase !== "Asking" || input.operation !== operation) return undefined;
        const newest = input.stamp > stamp ? { stamp: input.stamp, value: input.value } : { stamp, value };
        const all = [...new Set([...heard, input.from])];
        if (!isMajority(all, peers)) return { state: { ...state, ...newest, heard: all }, store: newest };
        return {
          state: { ...state, ...newest, phase: "Storing", heard: [name] },
          store: newest,
          send: { type: "Store", to: peers, operation, ...newest },
        };
      }
      case "Store": {
        const stored = { type: "Stored", to: input.from, operation: input.operation };
        if (input.stamp <= stamp) return { send: stored };
        const newer = { stamp: input.stamp, value: input.value };
        return { state: { ...state, ...newer }, store: newer, send: stored };
      }
      case "Stored": {
        if (state.phase !== "Storing" || input.operation !== operation) return undefined;
        const all = [...new Set([...heard, input.from])];
        if (!isMajority(all, peers)) return { state: { ...state, heard: all } };
        return { state: { ...state, ...idle }, send: { type: "done", ...client, value } };
      }
      default:
        return undefined;
    }
  },
};

/** `patience` is the client's timeout for a response, in milliseconds. */
export const registerWith = (patience: number): Protocol => ({
  model: "register.spec",
  processes: { Replica: replica },
  object: "register",
  *workload({ kind, value }, { nodes, random, operation: id }) {
    const replicas = nodes.Replica ?? [];
    if (kind === "cas") return undefined;
    for (let tries = 0; tries < 5; tries++) {
      // Only the first replica accepts writes. A write that timed out is not retried, because it could be applied
      // twice.
      const to = kind === "write" ? replicas[0] : replicas[Math.floor(random() * replicas.length)];
      const request = kind === "write" ? { type: "write", wanted: value, id } : { type: "read", id };
      const answer = yield { to, request, within: patience };
      if (answer?.type === "done" && answer.id === id) return kind === "write" ? true : answer.value;
      if (answer?.type !== "busy" && kind === "write") return undefined;
      yield { within: 20 };
    }
    return undefined;
  },
});

export const register = registerWith(200);
