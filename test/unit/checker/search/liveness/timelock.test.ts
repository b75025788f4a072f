/** Tests timelock detection with both engines. A state from which time can never advance is a model error. */
import { describe, expect, it } from "vitest";
import { vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { allSymmetry } from "../../engine/symmetry/behaviours.ts";
import { check } from "./check.ts";

interface Parts {
  /** The guard of the urgent action, in addition to the timer running. */
  readonly when?: string;
  readonly poll?: string;
  readonly bound?: string;
  readonly more?: string;
  readonly inside?: string;
}

const alarm = ({ when = "True", poll = "polls := 1 - polls", bound = "", more = "", inside = "" }: Parts = {}) => `
model Alarm
process Clock as clock {
  durable timer patience: 0..2
  durable polls: 0..3 = 0
  action begin when ¬running(patience) ∧ ¬expired(patience) { start patience at 2 }
  urgent action poll when running(patience) ∧ (${when}) ${bound} { ${poll} }
  action ring when expired(patience) { stop patience }
  ${inside}
}
${more}
terminal when True
`;

/** Returns the rule of the first error and the steps that lead to it. */
async function errorIn(text: string): Promise<string> {
  const results: string[] = [];
  for (const engine of ["interpreter", "compiled"] as const) {
    const { verdict } = await check(text, { engine });
    const [first] = verdict.findings;
    results.push(
      first?.kind === "error"
        ? `${first.failure.rule} after ${first.trace?.steps.map(({ label }) => label.action.name).join(", ")}`
        : `${first?.kind ?? "nothing"}`,
    );
  }
  expect(results[1]).toBe(results[0]);
  return results[0] ?? "";
}

describe("a timelock", () => {
  it.each([
    ["occurs if an urgent action never disables itself", alarm(), "timelock after begin"],
    [
      "does not occur if the urgent action disables itself",
      alarm({ when: "polls = 0", poll: "polls := 1" }),
      "nothing",
    ],
    [
      "does not occur if the urgent action can disable itself, regardless of fairness",
      alarm({ poll: "pick stop_ in Bool if stop_ { stop patience }" }),
      "nothing",
    ],
    [
      "does not occur if another action can disable the urgent one",
      alarm({ inside: "action snooze when running(patience) { stop patience }" }),
      "nothing",
    ],
    ["occurs if the urgent action changes nothing", alarm({ poll: "polls := polls" }), "timelock after begin"],
    [
      "is reported at the first state that cannot escape it",
      alarm({ when: "polls > 0", poll: "polls := 3", inside: "action err when running(patience) { polls := 1 }" }),
      "timelock after begin, err",
    ],
    ["is not hidden by a fault", alarm({ more: "fault crash { total: 1 }" }), "timelock after begin"],
    [
      "is not reported if a bound cuts a step",
      alarm({ when: "polls < 3", poll: "polls := polls + 1", bound: "bound polls < 2" }),
      "nothing",
    ],
    [
      "is not reported if a constraint cuts a step",
      alarm({ when: "polls < 3", poll: "polls := polls + 1", more: "constraint clock.polls < 2" }),
      "nothing",
    ],
    ["does not occur if the urgent action is never enabled", alarm({ when: "False" }), "nothing"],
  ])("%s", async (_name, text, expected) => {
    expect(await errorIn(text)).toBe(expected);
  });

  const requests = (limit: string) => `state requests: 0..3 = 0\naction request ${limit} { requests += 1 }`;
  const bounded = requests("bound requests < 2");
  const constrained = `${requests("")}\nconstraint requests < 2`;
  const counting = { when: "polls < 3", poll: "polls := polls + 1" };

  it.each([
    ["gets a warning if another action's bound hides it", { more: bounded }, true],
    ["gets a warning if a constraint on another action hides it", { more: constrained }, true],
    ["gets no warning if the urgent action disables itself", { ...counting, more: bounded }, false],
    [
      "gets no warning if a bound cuts the urgent action",
      { ...counting, bound: "bound polls < 2", more: bounded },
      false,
    ],
    [
      "gets no warning if a constraint cuts the urgent action",
      { ...counting, more: `${constrained} ∧ clock.polls < 2` },
      false,
    ],
  ])("%s", async (_name, parts: Parts, isWarned) => {
    for (const engine of ["interpreter", "compiled"] as const) {
      const { machine, verdict } = await check(alarm(parts), { engine });
      expect(verdict.findings).toEqual([]);
      expect(vacuityOf(machine, verdict).warnings.filter(({ rule }) => rule === "held-up")).toMatchObject(
        isWarned ? [{ message: expect.stringContaining("within the bounds, time can never advance") }] : [],
      );
    }
  });

  describe("that the bound of the urgent action hides", () => {
    const heartbeat = ({
      limit = "bound beats < 3",
      number = "0",
      restart = "",
      answer = "",
      more = "",
      overflow = "drop",
    }) => `
model Heartbeat
param Restarts = False
message Beat { number: 0..3 } from Leader to Follower
message Ack from Follower to Leader
network unordered capacity 4 overflow ${overflow}
process Leader as leader {
  durable timer beat: 0..1 = 1
  durable beats: 0..4 = 0
  urgent action heartbeat when expired(beat) ${limit} { beats += 1; send Beat { number: ${number} } to follower; ${restart} }
  on Ack { start beat }
}
process Follower as follower {
  durable timer patience: 0..2 = 2
  durable heard: 0..5 = 0
  on Beat { start patience; ${answer} }
}
${more}
terminal when True`;
    const late = "heard := min(heard + 1, 5); if heard = 5 { reply Ack }";

    it.each([
      ["a timer that is never restarted", {}, true],
      ["the same under a constraint", { limit: "", more: "constraint leader.beats < 3" }, true],
      ["the same with numbered messages", { number: "beats" }, true],
      ["the same beside another bounded action", { more: bounded }, true],
      ["a restart under a false parameter", { restart: "if Restarts { start beat }" }, true],
      ["a reply that is never sent", { answer: "if heard > 0 { reply Ack }" }, true],
      ["a timer that is restarted", { restart: "start beat" }, false],
      ["a reply that restarts it", { answer: "reply Ack" }, false],
      ["a reply that needs more messages than the bound allows", { answer: late }, false],
      [
        "a reply to a number beyond the bound",
        { number: "min(beats, 3)", limit: "bound beats < 2", answer: "if msg.number = 3 { reply Ack }" },
        false,
      ],
      ["a restart at a count beyond the bound", { restart: "if beats = 4 { start beat }" }, false],
      ["a full network that disables the action", { overflow: "block" }, false],
    ])("%s", async (_name, parts, isWarned) => {
      for (const engine of ["interpreter", "compiled"] as const) {
        const { machine, verdict } = await check(heartbeat(parts), { engine });
        expect(verdict.findings).toEqual([]);
        expect(vacuityOf(machine, verdict).warnings.filter(({ rule }) => rule === "held-up")).toMatchObject(
          isWarned ? [{ message: expect.stringContaining("a bound hides that time can never advance") }] : [],
        );
      }
    });

    it("is not claimed if a cut delivery would make room for a send that disables the action", async () => {
      const { machine, verdict } = await check(`model Poll
message Job from A to B
network fifo capacity 1 overflow block
process A as a {
  durable timer due: 0..1 = 1
  durable timer lease: 0..2 = 2
  durable polls: 0..2 = 0
  durable given: 0..3 = 0
  action give when given < 3 { given += 1; send Job to b }
  urgent action poll when expired(due) ∧ given < 3 bound polls < 2 { polls += 1 }
}
process B as b { durable served: 0..3 = 0  on Job bound served < 1 { served += 1 } }
terminal when True`);
      expect(
        vacuityOf(machine, verdict)
          .warnings.map(({ message }) => message)
          .join(),
      ).not.toContain("a bound hides");
    });
  });

  it("is found with symmetry reduction", async () => {
    const two = modelIn(alarm().replaceAll(" as clock ", " as clock[1..2] "));
    const { verdict } = await check(two, { renaming: allSymmetry(two) });
    expect(verdict).toMatchObject({ symmetry: { refused: [] }, findings: [{ failure: { rule: "timelock" } }] });
  });

  it("is reported with the urgent action", async () => {
    const { verdict } = await check(alarm());
    const [first] = verdict.findings;
    expect(first?.kind === "error" && first.failure.message).toContain("clock.poll takes priority");
  });
});
