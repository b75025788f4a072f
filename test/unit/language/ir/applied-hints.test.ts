/** Tests hints that ask for another construct. Following each must give a valid model. */
import { expect, it } from "vitest";
import { spanText } from "../../../../src/base/source/index.ts";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";

const queue = "process Queue as q[1..1] ordered { shared n: 0..1 = 0  shared timer ttl: 0..1 }";

function errorsOf(text: string) {
  const main = parse({ path: "main", text });
  const files = new Map([
    ["main", main],
    ["a", parse({ path: "a", text: `model A ${queue}` })],
  ]);
  const library = {
    resolve: String,
    load: (path: string) => files.get(path) && { file: files.get(path)!.value, failed: false },
  };
  return [...main.diagnostics, ...selectJobs("main", library, { all: true, only: [], settings: [] }).diagnostics];
}

const worker = (code: string): string => `process Worker as w[1..1] { ${code} }`;

it.each<[hint: string, text: string, edits: Record<string, string>]>([
  ["`model B from A`", `use "a" model B ${worker("action a { q1.n := 1 }")}`, { "model B": "model B from A" }],
  ["`model B from A`", 'use "a" model B state s: Set<Queue> = {}', { "model B": "model B from A" }],
  [
    "`procedure put(owner: Queue, v: 0..1)`, and call `put(q1, 1)`",
    `model B ${queue.replace("}", "procedure put(v: 0..1) { n := v } }")} ${worker("action a { q1.put(1) }")}`,
    {
      "procedure put(v: 0..1) { n := v } }": "} procedure put(owner: Queue, v: 0..1) { owner.n := v }",
      "q1.put(1)": "put(q1, 1)",
    },
  ],
  ["`f()`", `model B ${worker("procedure f() { } action a { self.f() }")}`, { "self.": "" }],
  ["`start q1.ttl at e`", `model B ${queue} ${worker("action a { q1.ttl := 1 }")}`, { "q1.ttl :=": "start q1.ttl at" }],
  [
    "`volatile turn: T = …`",
    `model B param Turns = 1 ${worker("task t { step a { let turn = 1 } step b { require turn = Turns } }")}`,
    { task: "volatile turn: 0..1 = 0 task", "let turn =": "turn :=" },
  ],
  [
    "`if flag { flag := False; goto done }`",
    `model B ${worker("action timeout { goto done } task t { step a { } }")}`,
    {
      "goto done": "flag := True",
      task: "volatile flag: Bool = False task",
      "a { }": "a { if flag { flag := False; goto done } }",
    },
  ],
  ["`a + b`", "model B state s: Seq<Bool, 2> = [] action a { s := s ++ [True] }", { "++": "+" }],
  ["`x += 1`", "model B state x: 0..1 = 0 action a { x++ }", { "++": " += 1" }],
])("suggests %s", (hint, text, edits) => {
  expect(errorsOf(text).map((error) => error.hint)).toEqual([expect.stringContaining(hint)]);
  expect(errorsOf(Object.entries(edits).reduce((edited, [from, to]) => edited.replace(from, to), text))).toEqual([]);
});

it("names the configuration in which an assumption is false", () => {
  const errors = errorsOf(
    "model B param N = 1 assume N > 0 check one { } expect holds check none { N = 0 } expect holds",
  );
  const related = errors.flatMap((error) => error.related ?? []);
  expect(related.map(({ message, span }) => [message, spanText(span)])).toEqual([
    ["in the configuration `none`", expect.stringContaining("none")],
  ]);
});

it("does not say that it found a missing file", () => {
  const [error] = errorsOf('use "gone" model B');
  expect(error?.found).toBe("no file at gone");
});
