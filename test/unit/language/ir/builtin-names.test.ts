/** Tests which names of a model hide a built-in function. */
import { expect, it } from "vitest";
import { builtinNames } from "../../../../src/language/ir/program/builtin-names.ts";
import { createSession } from "../../../e2e/docs/session.ts";

/** Each holds only if `$` has the model's meaning. */
const uses = {
  "a case": `type T = $(n: 0..3) | Off  param P: T = $(2)  state t: T = $(1)
    action a { t := $(3) }
    invariant I: P is $ and t != $(0) and (match P { $(n): n = 2, Off: False })`,
  "an imported case": "state t: T = $(1)  invariant I: t != $(0) and Cases.$(1) = t",
  "a define": "define $(n: Int) = n + 5  param P = $(2)  state x: 0..$(4) = 9  invariant I: $(1) = 6 and P = 7",
  "an imported define": "param P = $(2)  state x: 0..$(4) = 9  invariant I: $(1) = 6 and P = 7",
  "a define without parameters": "define $ = 7  invariant I: $ = 7",
  "a process's define": `process P as p[1..2] { durable x: 0..9 = 0  define $(n: Int) = n + 5  action a { x := $(1) } }
    invariant I: forall q in P: q.x in {0, 6} and q.$(2) = 7`,
  "a procedure": "state x: 0..3 = 0  procedure $(n: 0..3) { x := n }  action a { $(2) }  reachable R: x = 2",
  "a variable": "state $: 0..3 = 1  action a { $ := 2 }  invariant I: $ > 0",
  "a parameter": "param $ = 3  state x: 0..$ = 3  invariant I: $ = x",
  "a local": "invariant I: forall $ in 1..2: $ > 0",
  "an action": "state x: 0..3 = 0  action $(n in 1..2) { x := n }  reachable R: x = 2  run r { $(1) }",
};
const theories: Partial<Record<keyof typeof uses, string>> = {
  "an imported case": "theory Cases\ntype T = $(n: 0..3) | Off",
  "an imported define": "theory Defines\ndefine $(n: Int) = n + 5",
};

function check(name: string, body: string, theory?: string) {
  const session = createSession(200);
  if (theory) session.files.set("t.spec", theory.replaceAll("$", name));
  const text = `${theory ? 'use "t.spec"\n' : ""}model M\nterminal when True\n${body}`;
  session.files.set("m.spec", text.replaceAll("$", name));
  return session.run(["m.spec", "--engine", "interpreter"]);
}

// `unused` shows that the models hold with an ordinary name.
it.each(["unused", ...builtinNames])("a model can use the name `%s`", async (name) => {
  for (const [use, body] of Object.entries(uses)) {
    const { code, text } = await check(name, body, theories[use as keyof typeof uses]);
    expect(code, `as ${use}:\n${text}`).toBe(0);
  }
});

it.each([
  ["a case without fields", "type T = max | closure  type U = max | Off"],
  ["a define without parameters", "define max = 7  define closure = 8"],
])("%s leaves a function its meaning", async (_, declarations) => {
  const claim = "invariant I: max(1, 2) = 2 and closure({(1, 2), (2, 3)}) = {(1, 2), (2, 3), (1, 3)}";
  const { code, text } = await check("", `${declarations}  ${claim}`);
  expect(code, text).toBe(0);
});

it("a case of a component hides a function only in that component", async () => {
  const part = "model Part\ntype T = max(n: 0..3) | Off  state t: T = max(1)  invariant I: max(2) != t";
  const { code, text } = await check("", "include Part as X  invariant J: max(1, 2) = 2", part);
  expect(code, text).toBe(0);
});

it("a variant cannot add a case that hides a function which its base calls", async () => {
  const session = createSession(200);
  const base = "model M\nterminal when True  state x: 0..1 = 1  invariant I: abs(x) = abs(0 - x)";
  session.files.set("m.spec", `${base}\nmodel V from M\ntype T = abs(n: -1..1) | Off`);
  const { code, text } = await session.run(["m.spec"]);
  expect([code, text]).toEqual([150, expect.stringMatching(/could mean the case.*change in this variant/s)]);
});

const ambiguous = "type T = max(a: 0..3, b: 0..3) | Off  state x: 0..3 = 0  invariant I: max(x, 3) != max(3, x)";
it.each([
  ["a model", ambiguous, undefined],
  ["a component", "include Part as X", `model Part\n${ambiguous}`],
  ["an importer", "invariant I: min(1, 0) = min(0, 1)", "theory Cases\ntype T = min(a: 0..1, b: 0..1) | Off"],
  ["a parameter", "type T = abs(n: -1..1) | Off  param P = abs(-1)  invariant I: P = P", undefined],
  [
    "a step",
    'type T = old(n: 0..1) | Off  state x: 0..1 = 0  action a { x := 1; assert old(x) = old(0), "same" }',
    undefined,
  ],
])("refuses a call in %s that fits both a case and a function", async (_, body, other) => {
  const { code, text } = await check("", body, other);
  expect([code, text]).toEqual([150, expect.stringContaining("could mean the case or the built-in function")]);
});
