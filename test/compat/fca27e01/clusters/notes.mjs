// Stores a field and appends to a list. `pad` makes the journal large enough to be compacted.
const Server = {
  recover: (disk) => ({ isWritten: false, last: null, notes: [], ...disk }),
  step(state, { type, from, text, padding = "" }) {
    const done = { type: "Done", to: from };
    if (type === "Read") return { send: { ...done, text: `${state.notes.join(",")} last=${state.last}` } };
    if (type !== "Write") return undefined;
    if (text === undefined) return { store: { padding }, send: done };
    const store = { isWritten: true, last: text };
    return { state: { ...store, notes: [...state.notes, text] }, store, append: { notes: [text] }, send: done };
  },
};
const ask = (request) => ({ to: "server", request, within: 60_000 });
const command = (usage, run) => ({ usage, help: usage, run });
export default {
  model: "notes.spec",
  processes: { Server },
  messages: { Write: ({ text, padding, ...seen }) => seen, Done: ({ text, ...seen }) => seen },
  dataVersion: 3,
  commands: {
    note: command("note TEXT", function* ([text]) { return (yield ask({ type: "Write", text }))?.type; }),
    notes: command("notes", function* () { return (yield ask({ type: "Read" }))?.text; }),
    pad: command("pad", function* () {
      for (let n = 0; n < 40; n++) yield ask({ type: "Write", padding: "x".repeat(n === 0 ? 260_500 : 0) });
      return (yield ask({ type: "Write" }))?.type;
    }),
  },
};
