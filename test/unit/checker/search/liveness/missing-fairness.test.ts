/** The `fair` line that a liveness counterexample suggests: the model must accept it, and it must remove the trace. */
import { expect, it } from "vitest";
import { explainFinding } from "../../../../../src/checker/counterexample/index.ts";
import { remarksOf } from "../../../../../src/output/report/verdict/remarks.ts";
import { check } from "./check.ts";

async function remarks(declarations: string): Promise<string> {
  const { machine, verdict } = await check(`model M state done: Bool = False state x: 0..1 = 0
    terminal when True
    property Done: eventually done
    ${declarations}`);
  return verdict.findings
    .flatMap((finding) => remarksOf(explainFinding(finding, machine), ""))
    .map(({ text }) => text)
    .join("\n");
}

it.each([
  ["fair weak finish", "action finish { done := True }"],
  ["fair weak Node.finish", "process Node as n[1..2] { action finish { done := True } }"],
  ["fair strong finish", "action flip { x := 1 - x } action finish when x = 1 { done := True } fair weak flip, finish"],
  ["fair weak act for each ends", "action act(ends in Bool) { x := 1 - x; if ends { done := True } } fair weak act"],
  [
    "fair weak deliver Go",
    `message Go from Node to Node
    process Node as n[1..2] { action ask when x = 0 { x := 1; broadcast Go } on Go { done := True } } fair weak Node.ask`,
  ],
  [
    "fair weak restart",
    "process Node as n[1..1] { action finish { done := True } } fault crash { total: 1 } fair weak Node",
  ],
])("suggests `%s`", async (line, model) => {
  expect(await remarks(model)).toContain(`\`${line}\``);
  expect(await remarks(`${model}\n${line}`)).toBe("");
});

it("suggests nothing for an action that changes nothing, and does not call it disabled", async () => {
  const text = await remarks("action ask { x := 1 } fair weak ask");
  expect(text).toContain("weak ask: would change nothing here");
  expect(text).not.toContain("`fair");
});

it("gives a declaration one line, names its instances, and folds those that are never enabled", async () => {
  const text = await remarks(`action flip { x := 1 - x }
    process P as p[1..3] ordered { action stay when index(self) = 2 { x := x } action stop when done { x := 0 } }
    fair weak flip, P.stay
    fair strong P.stop`);
  expect(text.split("\n").slice(1, 5)).toEqual([
    "initial value: done",
    "steps 1 to 2, repeated forever",
    "weak flip: taken in step 1 · p2: P.stay: would change nothing in the loop",
    "no other fair step is enabled in the loop",
  ]);
});

it.each([
  ["count", "a bound can cut such steps", "action count bound x < 1 { x += 1 }"],
  [
    "retry",
    "a bound can cut the fair action `begin`",
    `state busy: Bool = False action begin when not busy bound x < 1 { x += 1; busy := True }
    action retry when busy { busy := False } fair weak begin`,
  ],
  ["finish", "a constraint can cut", "action finish { done := True } action leave { x := 1 } constraint x = 0"],
  [
    "deliver n ─Go{last: True}→ n",
    "give the message its own type",
    `message Go { last: Bool } from Node to Node network set
    process Node as n {
      action ask { send Go { last: True } to n; send Go { last: False } to n }
      on Go { if msg.last { done := True } else { x := 1 - x } }
    }
    fair weak Node.ask, deliver`,
  ],
])("names `%s`, and says why it suggests no line", async (step, reason, model) => {
  const text = await remarks(model);
  expect(text).toContain(`enabled forever, but never taken: ${step}`);
  expect(text).toContain(reason);
  expect(text).not.toContain("`fair");
});
