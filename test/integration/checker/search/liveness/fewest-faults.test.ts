/** Tests that a lasso has no fault that the violation does not need. */
import { expect, it } from "vitest";
import { encodeTrace, mayHaveShorterTraces, replay } from "../../../../../src/checker/counterexample/index.ts";
import type { Label, Machine, Step } from "../../../../../src/checker/interpreter/index.ts";
import { createTaskHandler, type StartWorker } from "../../../../../src/checker/search/index.ts";
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { allSymmetry } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { type Checked, check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { decided } from "./parallel-cases.suite.ts";
import { decideByReference } from "./reference.ts";
import { graphOf } from "./reference-graph.ts";

function kindOf({ action: { kind, repairs }, forged }: Label): string | undefined {
  if (forged) return "forgery";
  return /crash|restart|loss|duplication|disconnect|partition|pause|drift/.test(kind) && !repairs ? kind : undefined;
}

const faultsIn = (steps: readonly Step[]): readonly string[] => steps.flatMap(({ label }) => kindOf(label) ?? []);

function lassoOf({
  verdict: {
    findings: [finding],
  },
}: Checked) {
  if (finding?.kind !== "liveness") throw new Error("expected a lasso");
  const { trace } = finding;
  return { trace, all: faultsIn(trace.steps), inLoop: faultsIn(trace.steps.slice(trace.loop)) };
}

/** The model gets stuck after six steps, or sooner after a fault that makes `symptom` true. */
const shortcut = (fault: string, symptom: string): string => `model M
  message Ping from Node to Node
  message Lie from Node to Node
  network fifo capacity 2 overflow block
  state x: 0..6 = 0
  process Node as n[1..2] {
    durable asked: Bool = False
    volatile knows: Bool = False
    durable got: 0..2 = 0
    durable timer t: 0..1 = 1
    action ask when not asked { asked := True; knows := True; broadcast Ping }
    on Ping { got := min(got + 1, 2) }
    on Lie { got := 2 }
  }
  action count when x < 6 { x += 1 }
  fault ${fault}
  define stuck = x = 6 or exists p, q in Node: p != q and (${symptom})
  property Live: stuck leadsto x > 6`;

const lost = "p.asked and q.got = 0 and not inFlight(Ping)";

it.each([
  ["crash { total: 1 }", "not up(p)"],
  ["restart { total: 1 }", "p.asked and not p.knows"],
  ["loss { total: 1 }", lost],
  ["disconnect { total: 1 }", lost],
  ["duplication { total: 1 }", "p.got = 2"],
  ["partition { total: 1 }", "partitioned()"],
  ["pause { total: 1 }", "paused(p)"],
  ["drift { total: 1 }", "expired(p.t) and not expired(q.t)"],
  ["byzantine { total: 1 }", "p.got = 2"],
  ["attacker { }", "p.got = 2"],
])("a longer prefix avoids `fault %s`", { tags: "slow" }, async (fault, symptom) => {
  const checked = await check(shortcut(fault, symptom));
  expect(lassoOf(checked).all).toEqual([]);
  expect(mayHaveShorterTraces(checked.verdict)).toBe(true);
});

it("a safety trace keeps the fault that makes it shortest", async () => {
  const { verdict } = await check(`${shortcut("crash { total: 1 }", "not up(p)")} invariant Safe: not stuck`, {
    continue: false,
  });
  expect(verdict.findings).toMatchObject([{ trace: { steps: [{ label: { action: { kind: "crash" } } }] } }]);
  expect(mayHaveShorterTraces(verdict)).toBe(false);
});

it("a refinement's lasso avoids faults", async () => {
  const checked = await check(`model M process Node as n { durable x: 0..3 = 0 action count when x < 3 { x += 1 } }
    fault crash { total: 1 } fair weak Node refines Goal with { done = False }
    model Goal state done: Bool = False action finish { done := True } fair weak finish`);
  expect(lassoOf(checked)).toMatchObject({ all: [], trace: { loop: 3 } });
});

/** Faults have no budget, so that they can occur in a loop. */
function faultyModel(dice: Dice): string {
  const fair = (target: string) => (dice.chance(92) ? `fair ${dice.one(["weak", "weak", "strong"])} ${target}` : "");
  const goal = () => dice.one(["p.x != 1", "p.x = 2", "p.x > 0", "(p.x > 0 or not p.told)"]);
  const claim = () =>
    dice.one([`always eventually ${goal()}`, `eventually always ${goal()}`, `${goal()} leadsto ${goal()}`]);
  const faults = ["loss", "restart", "crash", "disconnect", "partition", "pause"];
  return `model Random
    message Ping from Node to Node
    network fifo capacity 1 each overflow ${dice.one(["block", "drop"])}
    process Node as n[1..2] {
      ${dice.one(["durable", "volatile"])} x: 0..2 = 0
      durable told: Bool = False
      action tell when ${dice.one(["True", "x < 2", "not told"])} { told := True; broadcast Ping }
      on Ping { x := ${dice.one(["(x + 1) mod 3", "min(x + 1, 2)", "2", "2"])} }
    }
    ${[...new Set([dice.one(faults.slice(0, 2)), dice.one(faults)])].map((kind) => `fault ${kind} { }`).join("\n")}
    ${["Node.tell", "deliver Ping for each to", "restart, heal, resume"].map(fair).join("\n")}
    property Live: forall p in Node: (${claim()})${dice.chance(40) ? ` and (${claim()})` : ""}`;
}

/** Decides the property for the behaviours that have only the faults `ever`, and from some point on only `forever`. */
function referenceVerdict(machine: Machine, ever: readonly string[], forever: readonly string[]) {
  const expandWith =
    (kinds: readonly string[]): Machine["expand"] =>
    (state) => {
      const all = machine.expand(state);
      return { ...all, steps: all.steps.filter((step) => faultsIn([step]).every((kind) => kinds.includes(kind))) };
    };
  const early = graphOf({ ...machine, expand: expandWith(ever) }, 5000)!;
  const initialStates = () => ({ ...machine.initialStates(), states: early.places.map(({ state }) => state) });
  const late = graphOf({ ...machine, initialStates, expand: expandWith(forever) }, 5000)!;
  const { fairness, properties } = machine.model.behaviours;
  // One more fairness condition forces each behaviour from the early copy of the graph into the late one.
  const [size, bit] = [early.places.length, 1 << fairness.length];
  const places = [
    ...early.places.map((one, at) => ({
      ...one,
      enabled: one.enabled | bit,
      steps: [...one.steps, { to: size + at, events: new Set<number>(), fair: bit }],
    })),
    ...late.places.map((one) => ({ ...one, steps: one.steps.map((step) => ({ ...step, to: size + step.to })) })),
  ];
  return decideByReference(
    { places, initial: early.initial },
    properties[0]!.formula,
    [...fairness, { strength: "weak" }],
    false,
  );
}

it("random lassos need each of their kinds of fault, and replay", { tags: "slow" }, async () => {
  const seen = { withoutFaults: 0, inPrefixOnly: 0, inLoop: 0 };
  for (let run = 0; run < 45; run++) {
    const text = rolled(faultyModel, 7, run);
    const model = modelIn(text);
    const checked = await check(
      model,
      [{}, { renaming: allSymmetry(model) }, { engine: "interpreter" as const }][run % 3],
    );
    if (summary(checked) === "Live: holds") continue;
    const { machine } = checked;
    const { trace, all, inLoop } = lassoOf(checked);
    seen[all.length === 0 ? "withoutFaults" : inLoop.length === 0 ? "inPrefixOnly" : "inLoop"] += 1;
    expect(referenceVerdict(machine, all, inLoop), text).toBe("violated");
    for (const kind of new Set(all)) {
      const without = (kinds: readonly string[]) => kinds.filter((other) => other !== kind);
      expect(referenceVerdict(machine, without(all), without(all)), text).toBe("holds");
      if (inLoop.includes(kind)) expect(referenceVerdict(machine, all, without(inLoop)), text).toBe("holds");
    }
    const settings = { configuration: "default", parameters: {}, set: [], fault: [] };
    const origin = { source: "test.spec", model: "Random", ...settings, kind: "liveness" as const, property: "Live" };
    expect(replay(encodeTrace(trace, origin), origin, machine).kind, text).toBe("confirmed");
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(1);
});

it("workers do not change the lasso", { tags: "slow" }, async () => {
  let started = 0;
  const inThisThread: StartWorker = (task) => {
    const handle = createTaskHandler(structuredClone(task));
    if (task.kind === "cases") started += 1;
    let report: (found: never) => void;
    return {
      send: async (order) => report((await handle(structuredClone(order))) as never),
      onReport: (handler) => {
        report = handler;
      },
      onEnd: () => {},
      end: async () => {},
    };
  };
  for (let run = 0; run < 8; run++) {
    const text = rolled(faultyModel, 7, run);
    expect(await decided(text, 3, inThisThread), text).toEqual(await decided(text, 1, inThisThread));
  }
  expect(started).toBeGreaterThan(0);
});
