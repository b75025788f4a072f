/** A test protocol for `door.spec`, whose clients send the given requests. */

const Door = {
  recover: () => ({ locked: false, answered: 0, ignored: 0 }),
  step(state, { type }) {
    if (type === "lock" || type === "unlock") return { state: { ...state, locked: type === "lock" } };
    const count = state.locked ? "ignored" : "answered";
    if (type === "Ring") return { state: { ...state, [count]: state[count] + 1 } };
  },
};

const Bell = {
  recover: () => ({}),
  step: (_state, { type }) => (type === "ring" ? { send: { type: "Ring", to: "door" } } : undefined),
};

export const door = (requests) => ({
  model: new URL("door.spec", import.meta.url),
  grow: ["Rings"],
  processes: { Bell, Door },
  properties: () => ({ Any: () => undefined }),
  *workload() {
    for (const type of requests) {
      yield { to: type === "ring" ? "bell" : "door", request: { type }, within: 0 };
      yield { within: 100 };
    }
  },
});
