/** Tests which command gets a node's refusal, and what the command then says about its earlier requests. */
// @module-tag slow
import { expect, it } from "vitest";
import { project } from "../../../e2e/editors/project.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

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
      step(state, { type, text, from, listener }) {
        if (type === "greet") return { send: { type: "ok", to: listener ? [from, listener] : from } };
        if (type !== "note") return undefined;
        const notes = [...state.notes, text];
        return { state: { ...state, notes }, store: { notes }, send: { type: "ok", to: from, count: notes.length } };
      },
    },
  },
  capacity: { data: ({ notes }) => ({ "the notes": notes }) },
  commands: {
    greet: {
      usage: "greet [LISTENER]",
      help: "ask for a greeting, and then store a note that is too large",
      *run([listener = ""]) {
        yield { to: "server", request: { type: "greet", listener }, within: 60000 };
        yield { to: "server", request: { type: "note", text: "x".repeat(20000) }, within: 60000 };
      },
    },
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

it("counts a message to another client as an effect, but not an answer", async () => {
  const cwd = project({ "notes.spec": model, "index.mjs": definition });
  const { output } = await runProgram(["cluster", ".", "--max-data", "16KiB"], { cwd, input: "greet\ngreet bob\n" });
  expect(output.match(/^(nothing was|its earlier).*/gm)).toEqual([
    "nothing was changed",
    "its earlier requests may have taken effect",
  ]);
});

it("says why an operation or a request is malformed, and goes on", async () => {
  const nested = (depth: number) => "[".repeat(depth) + "]".repeat(depth);
  const input = `put x [{"toString":1}]
a: clientRequest value={"client":"a","sequence":1,"operation":{"kind":"delete","key":"x"}} s1
put x ${nested(100)}
put x ${nested(20_000)}
put x 1e999
a: clientRequest value=[-1e999] s1
get x
`;
  const { output, errors } = await runProgram(["cluster", "raft", "--nodes", "2"], { cwd: project({}), input });
  expect(output).toContain('`value.operation.kind` must be one of "get", "put", "cas", but is "delete"');
  expect(output).toContain('nested more than 80 levels deep\nnothing was changed\n[{"toString":1}]\n');
  expect(errors).toContain("nested more than 1000 levels deep");
  expect(errors.match(/a number is too large/g)).toHaveLength(2);
  expect(output).toContain("s1 refused it: invalid clientRequest");
});
