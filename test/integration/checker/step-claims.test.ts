/** Tests `reachable` claims that use `old`, in each kind of search. */
import { lockstep, type Process } from "lockstep";
import { expect, it } from "vitest";
import { createSession } from "../../e2e/docs/session.ts";
import { allSymmetry } from "../../unit/checker/engine/symmetry/behaviours.ts";
import { check, summary } from "../../unit/checker/search/liveness/check.ts";
import { modelOf } from "../../unit/language/ir/program.ts";
import { inlineModels } from "../conformance/compare/inline-model.ts";
import { expectOutcome, holds, invalid, modelError, run, violated } from "../language/faults/check.ts";

const modelFile = inlineModels();

const roles = (claims: string): string => `model Roles
  process Node as n[1..2] {
    durable role: Follower | Candidate | Leader = Follower
    action stand when role = Follower { role := Candidate }
    action win when role = Candidate { role := Leader }
    action resign when role = Leader { role := Follower }
    action idle { }
  }
  define goes(p: Node, before: Bool, after: Bool) = old(before) and after
  ${claims}`;

// The step of `StepsDown` leads only to states that the search has already found.
const stepsDown = "reachable StepsDown: exists p in Node: goes(p, p.role = Leader, p.role = Follower)";
const jumps = "reachable Jumps: exists p in Node: old(p.role) = Follower and p.role = Leader";
const stays = "reachable Stays: forall p in Node: p.role = old(p.role)";
const waits = "reachable Waits: exists p in Node: p.role = old(p.role)";

it("decides the claims alike in both engines, with and without reductions", async () => {
  const model = modelOf(roles([stepsDown, jumps, stays, waits].join("\n")));
  const requests = [
    { engine: "interpreter" },
    {},
    { renaming: allSymmetry(model) },
    { removesDeadData: "always" },
  ] as const;
  for (const request of requests)
    expect(summary(await check(model, request))).toBe(
      "StepsDown: holds, Jumps: unreached, Stays: unreached, Waits: holds",
    );
});

it("counts a step that changes only dead data", async () => {
  const model = `model M
    message Note { n: 0..1 } from Node to Node
    process Node as n[1..2] {
      durable done: Bool = False
      durable junk: 0..1 = 0
      action scribble { junk := 1 - junk }
      action finish when not done { done := True }
    }
    reachable Quiet: forall p in Node: p.done = old(p.done)`;
  expect(summary(await check(model, { removesDeadData: "always" }))).toBe("Quiet: holds");
});

it("prints, saves and replays the witness", async () => {
  const session = createSession(300);
  session.files.set("m.spec", roles(stepsDown));
  const outcome = await session.run(["m.spec", "--only", "StepsDown", "--trace-out", "t.itf.json"]);
  expectOutcome(outcome, holds, "3 steps");
  expect(outcome.text).toMatch(/3 +n\d +resign +role: Leader → Follower/);
  expectOutcome(await session.run(["m.spec", "--replay", "t.itf.json"]), holds, "still");
  session.files.set("m.spec", roles(jumps.replace("Jumps", "StepsDown")));
  expect((await session.run(["m.spec", "--replay", "t.itf.json"])).text).toContain("StepsDown is false");
});

it.each([
  ["--simulate --walks 20", "reached: StepsDown"],
  ["--simulate --guided --walks 20", "reached: StepsDown"],
  ["--profile", "1 reachability claim\n"],
])("reaches it with %s", async (flags, line) => {
  expect((await run(roles(stepsDown), ...flags.split(" "))).text).toContain(line);
});

it.each(["interpreter", "compiled"])(
  "reports a claim that is not met, or has an error, with the %s engine",
  async (engine) => {
    expectOutcome(await run(roles(jumps), "--engine", engine), violated, "Jumps");
    const failing = "reachable Fails: 1 div count(p in Node where old(p.role) != Leader) = 5";
    expectOutcome(await run(roles(failing), "--engine", engine), modelError, "Fails");
  },
);

it("says how to write `step reachable`", async () => {
  expectOutcome(await run(roles(`step ${jumps}`)), invalid, "remove `step`");
});

it("says which of the steps the code takes", async () => {
  const text = `model Counter
    process Node as node {
      volatile n: 0..2 = 0
      action up when n < 2 { n += 1 }
      action skip when n = 0 { n := 2 }
    }
    terminal when True
    reachable Counts: node.n = old(node.n) + 1
    reachable Skips: node.n = old(node.n) + 2`;
  const node: Process = {
    recover: () => ({ n: 0 }),
    inputs: () => [{ type: "up" }],
    matching: "inferred",
    step: ({ n }, { type }) => (type === "up" && n < 2 ? { state: { n: n + 1 } } : undefined),
  };
  const { reachable } = await lockstep(
    modelFile(text),
    { Node: node },
    { accept: ["never-exercised skip", "never-exercised Skips"] },
  );
  expect(reachable).toEqual({ reached: ["Counts"], unreached: ["Skips"], undecided: [] });
});
