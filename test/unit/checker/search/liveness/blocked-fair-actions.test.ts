/** What a liveness counterexample says about the fair actions that its loop never takes. */
import { expect, it } from "vitest";
import { explainFinding } from "../../../../../src/checker/counterexample/index.ts";
import { causeJson } from "../../../../../src/output/report/index.ts";
import { check } from "./check.ts";

async function explained(declarations: string) {
  const { machine, verdict } = await check(`model M state done: Bool = False state x: 0..1 = 0
    terminal when True
    property Done: eventually done
    ${declarations}`);
  return explainFinding(verdict.findings[0]!, machine);
}

it("puts the blocked guard and its last write before the fairness of an optional action", async () => {
  const json = causeJson(
    await explained(`action spend when x = 0 { x := 1 }
      action finish when x = 0 { done := True }
      action cancel { done := True }
      fair weak spend, finish`),
  );
  expect(Object.keys(json)).toEqual(["blocked", "why", "fairnessAssumptions"]);
  expect(json).toMatchObject({
    blocked: {
      actions: [{ action: "spend" }, { action: "finish", reason: "x = 0 is false", values: ["x = 1"] }],
      writes: [{ name: "x", step: 1 }],
    },
    fairnessAssumptions: ["fair weak cancel"],
  });
});

it.each([
  [
    "the state that interrupts a weakly fair action",
    "action flip { x := 1 - x } action finish when x = 0 { done := True } fair weak flip, finish",
    ["finish: after step 1, x = 0 is false"],
  ],
  [
    "an action whose process is fair only as a whole",
    "process P as p { action flip { x := 1 - x } action finish when x = 0 { done := True } } fair weak P",
    ["finish: after step 1, x = 0 is false"],
  ],
  [
    "an instance whose action goes on with another value",
    "action act(ends in Bool) when not ends or done { x := 1 - x } fair weak act",
    ["act(True): not ends or done is false"],
  ],
  [
    "neither an idle handler, another step of a task, an impossible instance nor an unfair action",
    `message Go from P to P
    process P as p[1..1] {
      task work { step wait when x = 1 { } step finish { done := True } }
      action tell(q in P) when q != self { send Go to q }
      on Go { done := True }
    }
    action other when x = 1 { done := True }
    fair weak P, deliver`,
    ["wait: x = 1 is false"],
  ],
])("lists %s", async (_name, model, expected) => {
  expect((await explained(model)).blocked.map(({ action, reason }) => `${action}: ${reason}`)).toEqual(expected);
});
