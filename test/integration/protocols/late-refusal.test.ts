/** Tests that a node's refusal reaches the command that it concerns, if several commands have the same client name. */
import { expect, it } from "vitest";
import { project } from "../../e2e/editors/project.ts";
import { runProgram } from "../../unit/conformance/cluster/run-program.ts";

const model = `model Notes
process Server as server {
  durable n: 0..1 = 0
  action idle { n := 0 }
}`;

const definition = `export default {
  model: "notes.spec",
  processes: {
    Server: {
      recover: (disk) => ({ n: 0, notes: disk.notes ?? [] }),
      step(state, { type, text, from }) {
        if (type !== "note") return undefined;
        const notes = [...state.notes, text];
        return { state: { ...state, notes }, store: { notes }, send: { type: "ok", to: from, count: notes.length } };
      },
    },
  },
  capacity: { data: ({ notes }) => ({ "the notes": notes }) },
  commands: {
    note: {
      usage: "note SIZE WAIT",
      help: "store a note",
      *run([size, wait]) {
        const answer = yield { to: "server", request: { type: "note", text: "x".repeat(size) }, within: +wait };
        return answer && answer.count + " stored";
      },
    },
  },
};`;

it("does not give a late refusal to the next command of the same user", async () => {
  const cwd = project({ "notes.spec": model, "index.mjs": definition });
  const script = "note 1 60000; pause server; ann: note 20000 100; ann: note 1 60000 &; wait 0.5; resume server; wait";
  const { output } = await runProgram(["cluster", ".", "--max-data", "16KiB", "--do", script], { cwd });
  expect(output).toContain("2 stored");
  expect(output).not.toContain("nothing was changed");
});
