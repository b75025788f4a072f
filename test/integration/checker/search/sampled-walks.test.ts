/** Tests random walks over ranges that are too large to enumerate, against exhaustive expansion of small ones. */
import { describe, expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { encodeTrace, modelToReplay, replay, runScenario } from "../../../../src/checker/counterexample/index.ts";
import { toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import { simulateModel } from "../../../../src/checker/driver/walks/simulate.ts";
import { assembleProbe, layOut, openProbe } from "../../../../src/checker/engine/index.ts";
import { createMachine, type State, type Step } from "../../../../src/checker/interpreter/index.ts";
import { randomsOf } from "../../../../src/checker/search/walks/randoms.ts";
import { defaultSampleAbove, withSampling } from "../../../../src/language/ir/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { usualRequest } from "../../../unit/checker/search/liveness/check.ts";
import { modelOf } from "../../../unit/language/ir/program.ts";

/** An order of some total, which `action` may pay. */
const order = (action: string, max = 10_000_000, ending = "invariant Unpaid: not isPaid") => `model Order
  type Cents = 1..${max}
  state total: 0..${max} = 0
  state offer: Option<Cents> = None
  state offers: Set<Cents, 2> = {}
  state price: Map<Bool, 0..${max}> = { k: 0 for k in Bool }
  state isPaid: Bool = False
  define covers(amount: Cents) = amount + 3 = total
  action place(cents in Cents) when total = 0 { total := cents; offer := Some(cents); offers := {cents}; price[True] := cents }
  ${action}
  ${ending}`;

const paying = (guard: string) => `action pay(cents in Cents) when not isPaid and ${guard} { isPaid := True }`;

/** Each action, and whether a state in which it has no step can be recognized as a deadlock. */
const actions: readonly (readonly [string, boolean])[] = [
  [paying("cents = total"), true],
  [paying("total - 2 < cents and cents <= total"), true],
  [paying("3 * cents + 1 = total"), true],
  [paying("covers(cents)"), true],
  [paying("offer = Some(cents)"), true],
  [paying("cents > 2 and offer != None and cents = offer.value"), true],
  [paying("cents in total + 1..total + 2 and total > 0"), true],
  [paying("(cents, True) = (total, total > 1)"), true],
  [paying("cents in offers"), false],
  [paying("exists k in Bool: cents = price[k]"), false],
  [paying("cents mod 10 = 7 and total - 10 < cents and cents <= total"), false],
  [paying("cents + cents div 10 = total"), false],
  ["action pay(cents in Cents, k in Bool) when not isPaid and cents = price[k] { isPaid := True }", false],
  ["action pay(a in Cents, b in Cents) when not isPaid and a > 1 and a + b = total { isPaid := True }", false],
  ["action pay when not isPaid { pick cents in Cents where cents = total; isPaid := True }", true],
  [
    "action pay(cents in Cents) when not isPaid { let net = cents - 1; require net = total - 1; isPaid := True }",
    false,
  ],
  ["action pay(cents in 1..total) when not isPaid and cents = total div 2 { isPaid := True }", true],
];

describe.each(actions)("%s", (action, isDecisive) => {
  it("samples the same steps in both evaluators, all real, and finds only real deadlocks", () => {
    const whole = createMachine(modelOf(order(action, 40, "")));
    const model = withSampling(whole.model, 4);
    const [sampled, layout] = [createMachine(model), layOut(model)];
    const assembly = assembleProbe(layout, []);
    let [emitted, isDeadlock] = [[] as string[], false];
    const probe = openProbe(assembly, {
      emit: () => void emitted.push(String(probe.successor)),
      deadlock: () => {
        isDeadlock = true;
      },
      fail: () => void emitted.push("failure"),
      crowded: () => void emitted.push("crowded"),
    });
    const encode = (state: State) => layout.encode(toPlain(layout, state)) as Uint32Array;
    const text = ({ label, target }: Step) => JSON.stringify([label.parameters, label.picks, whole.key(target)]);
    const [initial] = whole.initialStates().states;
    let missed = 0;
    for (const [salt, state] of [initial!, ...whole.expand(initial!).steps.map(({ target }) => target)].entries()) {
      const randoms = randomsOf(1, salt, encode(state), assembly.randomCount);
      const [all, some] = [whole.expand(state), sampled.expand(state, undefined, { randoms })];
      [emitted, isDeadlock] = [[], false];
      probe.load(encode(state));
      probe.setRandoms(randoms);
      probe.expand();
      expect([emitted, isDeadlock]).toEqual([some.steps.map(({ target }) => String(encode(target))), some.deadlocked]);
      expect(all.steps.map(text)).toEqual(expect.arrayContaining(some.steps.map(text)));
      expect([some.failures, some.deadlocked]).toEqual([[], all.deadlocked && isDecisive]);
      if (some.steps.length === 0 && all.steps.length > 0) missed += 1;
    }
    expect(missed).toBeLessThanOrEqual(isDecisive ? 0 : 2);
  });
});

async function walk(text: string, options: object = {}) {
  const request = { ...usualRequest, deadlock: true, walks: 256, sampleAbove: defaultSampleAbove, ...options };
  const model = modelOf(text);
  const result = await simulateModel(createMachine(model), request, new Supervisor(createFakeHost(new Map())));
  return { ...result, model, finding: result.verdict.findings[0] };
}

/** Harmless deposits pad each walk, so that there is something to shrink. */
const padded = (action: string, max?: number) =>
  order(
    action,
    max,
    "state n: 0..9 = 0\n action idle(cents in Cents) { n := cents mod 10 }\n invariant Unpaid: not isPaid",
  );

describe.each([false, true])("with guided = %s", (guided) => {
  it.each([
    ["a guard that one value satisfies", padded(paying("total > 5000 and total mod 7 = 3 and cents = total")), 2],
    ["a pick", padded("action pay { pick cents in Cents where cents = total and cents mod 5 = 3; isPaid := True }"), 2],
    ["64-bit amounts", padded(paying("total > 10000000000 and total mod 7 = 3 and cents = total"), 2 ** 45), 2],
    [
      "two ranges that are too large only together",
      padded("action pay(x in 1..100000, y in 1..100000) when x = 777 and y = 99 { isPaid := True }", 100_000),
      1,
    ],
    ["an assertion", padded('action pay(cents in Cents) { assert cents != total + 17 or total mod 7 != 3, "no" }'), 1],
  ])("finds, shrinks and replays a violation behind %s", { tags: "slow" }, async (_name, text, steps) => {
    const { finding, model } = await walk(text, { guided });
    if (finding?.kind !== "violated" && finding?.kind !== "error") throw new Error(`found ${finding?.kind}`);
    expect(finding.trace!.steps).toHaveLength(steps);
    const kind = finding.kind === "error" ? "assertion" : "violated";
    const origin = {
      source: "",
      model: "",
      configuration: "",
      parameters: {},
      set: [],
      fault: [],
      kind,
      property: "Unpaid",
    } as const;
    const document = encodeTrace(finding.trace!, origin, finding.kind === "error" ? finding.label : undefined);
    expect(replay(document, origin, createMachine(modelToReplay(model, document))).kind).toBe("confirmed");
  });

  it("reports no deadlock if the samples miss the only enabled value", async () => {
    const hard = paying("total > 0 and (cents * cents) mod 9999991 = 1234 * 1234 mod 9999991");
    const { finding, verdict } = await walk(order(hard, undefined, "terminal when isPaid"), { guided });
    expect([finding, verdict.limit]).toEqual([undefined, "walks"]);
  });

  it("reports a real deadlock", async () => {
    const { finding } = await walk(order(paying("cents < total"), undefined, "terminal when isPaid"), { guided });
    expect(finding?.kind === "deadlock" && finding.trace.steps.map(({ label }) => label.parameters[0]?.value)).toEqual([
      1,
    ]);
  });

  it("takes the same walks as without sampling while the ranges are small", async () => {
    const text = `model Small
      state x: 0..10000000 = 3
      action move(to_ in 1..x + 2) when to_ != x and x < 30 { x := to_ }
      invariant Below: x != 9
      terminal when True`;
    const [sampled, plain] = [await walk(text, { guided }), await walk(text, { guided, sampleAbove: undefined })];
    expect(plain.simulation.found?.shortest).toBe(!guided);
    expect(sampled.simulation).toEqual({ ...plain.simulation, sampled: ["to_"], seconds: sampled.simulation.seconds });
  });
});

it.each([
  ["`enabled`", order(paying("cents = total"), undefined, "invariant Can: total = 0 or isPaid or enabled(pay)")],
  ["a tick", order(`urgent ${paying("cents = total")}`, undefined, "process P as p { volatile timer t: 0..1 }")],
  [
    "a refinement",
    `model Abstract state x: 0..9999999 = 0 action put(v in 0..9999999) { x := v }
     model Concrete state y: 0..9999999 = 0 action put(v in 0..9999999) { y := v } refines Abstract with { x = y }`,
  ],
])("reports the range instead of a violation if %s needs all its values", async (_name, text) => {
  const { finding } = await walk(text);
  expect(finding?.kind === "error" ? finding.failure.message : finding?.kind).toContain("too many to enumerate");
});

it("runs a scenario that gives the values of large parameters", () => {
  const machine = createMachine(
    modelOf(order(paying("cents = total"), undefined, "run r { place(4999); pay(4999); expect isPaid }")),
  );
  expect(runScenario(machine, machine.model.runs[0]!).failure).toBeUndefined();
});
