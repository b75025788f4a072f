/**
 * Compares the directed search for the model actions of a step with a plain search, on random models. The plain search
 * takes every action of the node with every value of its parameters, in every order.
 */

import { expect, it } from "vitest";
import type { Machine, State } from "../../../../src/checker/interpreter/index.ts";
import { comparedFields } from "../../../../src/conformance/compare/code/compared-fields.ts";
import type { StepEffects } from "../../../../src/conformance/compare/code/node.ts";
import { ModelSide } from "../../../../src/conformance/compare/product/model-side.ts";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import { RequestRule, type StepInput } from "../../../../src/traces/matching/index.ts";
import type { Sample } from "../../../sample.ts";
import { machineOf } from "../../../unit/checker/interpreter/spec.ts";

const guards = ["True", "True", "True", "a < 2", "a > 0", "b = 0", "a = b", "¬flag", "flag", "len(asked) < 2"];
const updates = [
  "a += 1",
  "a := max(a, b)",
  "if b > a { a := b }",
  "a := 0",
  "b := 2 - b",
  "b += 1",
  "flag := True",
  "flag := ¬flag",
  "asked := {}",
  "append a to log",
  "log := []",
  "broadcast Ask { n: a }",
];
/** Actions with parameters, as a header, a guard and a body. */
const parameterized = [
  ["(p in Node)", "p ≠ self", "send Ask { n: a } to p"],
  ["(p in Node ∖ {self})", "True", "send Tell { n: b, items: log } to p"],
  ["(p in Node)", "p ≠ self ∧ p ∉ asked", "insert p into asked; send Ask { n: b } to p"],
  ["(p in Node)", "p ≠ self ∧ next[p] < 2", "next[p] += 1; send Ask { n: next[p] } to p"],
  ["(p in Node)", "p ≠ self ∧ p ∉ asked", "insert p into asked; b += 1; send Ask { n: 0 } to p"],
  ["(p in Node, k in 0..1)", "p ≠ self", "let m = k + 1; send Ask { n: m } to p"],
  ["(k in 0..2, p in Node)", "p ≠ self", "a := k; send Ask { n: 2 - a } to p"],
  ["(p in Node, i in 0..len(log), j in i..len(log))", "p ≠ self", "send Tell { n: i, items: log[i+1..j] } to p"],
  ["(k in 0..2)", "k ≥ b", "b := k; broadcast Ask { n: k }"],
  ["(p in Node)", "p ≠ self", "if a > 0 { send Ask { n: a } to p }"],
  ["(p in Node)", "p ∉ asked", "insert p into asked"],
  ["(p in Node)", "next[p] = 0", "next[p] := a"],
];
const toAnyone = ["(p in Node)", "True", "send Ask { n: 1 } to p"];
const unlessAsked = ["(p in Node)", "p ≠ self ∧ ¬sent(Ask from self to p)", "send Tell { n: 0, items: [] } to p"];
const networks = [
  "unordered capacity 2 overflow block",
  "unordered capacity 3 overflow bound",
  "fifo capacity 2 overflow block",
  "set",
];

function randomModel(random: Random): string {
  const network = random.pick(networks);
  const hasHidden = random.chance(0.4);
  // A set network retains the node's messages to itself, which the comparison below does not expect.
  const choices = [...parameterized, network === "set" ? unlessAsked : toAnyone];
  const actions = Array.from({ length: random.between(2, 4) }, (_none, at) => {
    const [header, guard, body] = random.chance(0.55) ? random.pick(choices) : ["", "True", random.pick(updates)];
    const extra = random.chance(0.25) ? `; ${random.pick(hasHidden ? ["hidden += 1"] : updates)}` : "";
    return `action act${at}${header} when ${random.pick(guards)} ∧ ${guard} { ${body}${extra} }`;
  });
  return `model Random
message Ask { n: 0..2 }
message Tell { n: 0..2, items: Seq<0..2, 2> }
network ${network}
${hasHidden ? "state hidden: 0..2 = 0" : ""}
process Node as n[1..3] {
  durable a: 0..2 = ${random.between(0, 1)}
  durable b: 0..2 = 0
  durable flag: Bool = False
  durable asked: Set<Node> = {}
  durable next: Map<Node, 0..2> = { p: 0 for p in Node }
  durable log: Seq<0..2, 2> = ${random.pick(["[]", "[1]", "[1, 2]"])}
  ${actions.join("\n  ")}
  on Ask { ${random.pick(updates.slice(0, -1))} }
  on Tell {}
}
`;
}

const maxSent = 3;
const inFlight = (state: State) => state.envelopes(0).flatMap(({ envelope, count }) => Array(count).fill(envelope));

/** Returns every state that n1 can reach on its own, with at most `maxSent` messages to others. */
function closure(machine: Machine, start: State): readonly State[] {
  const known = new Map([[machine.key(start), start]]);
  for (const state of known.values())
    for (const action of machine.model.actions)
      for (const { target } of machine.take(state, { action, self: "n1" }).steps)
        if (inFlight(target).filter(({ to }) => to !== "n1").length <= maxSent && !known.has(machine.key(target)))
          known.set(machine.key(target), target);
  return [...known.values()].filter((state) => inFlight(state).every(({ to }) => to !== "n1"));
}

/** Like `closure`, for the paths that obey a rule. */
function closureUnder(rule: RequestRule, machine: Machine, start: State): readonly State[] {
  const known = new Map([["", { state: start, positions: rule.positionsAfter([], start) }]]);
  for (const { state, positions: before } of known.values())
    for (const step of machine.model.actions.flatMap((action) => machine.take(state, { action, self: "n1" }).steps)) {
      const positions = rule.next(before, step, state);
      if (positions.length > 0 && inFlight(step.target).filter(({ to }) => to !== "n1").length <= maxSent)
        known.set(machine.key(step.target) + JSON.stringify(positions), { state: step.target, positions });
    }
  return [...known.values()].filter(({ positions }) => rule.accepts(positions)).map(({ state }) => state);
}

export function stepMatchingTests(sample: Sample): void {
  it("finds the same model states as a plain search, for possible and impossible steps", () => {
    const counts = { matched: 0, rejected: 0, long: 0 };
    for (const seed of sample.seeds(Number(process.env.MODELS ?? (sample.isExtended ? 150 : 25)))) {
      const random = createRandom(seed);
      const text = randomModel(random);
      const machine = machineOf(text);
      const actor = { name: "n1", parts: [{ name: "n1", kind: { name: "Node" } }] };
      const names = machine.model.actions.filter(({ kind }) => kind === "action").map(({ name }) => name);
      const ruleRandom = createRandom(seed + 1);
      const sequences = [[ruleRandom.pick(names), `${ruleRandom.pick(names)}+`]];
      const side = new ModelSide(machine, [actor], { sequences });
      const start = machine.initialStates().states[0]!;
      const reachable = closure(machine, start);
      const fields = comparedFields(machine.model, actor);
      const valuesIn = (state: State) => fields.map(({ variable }) => state.get(variable, "n1"));
      const textOf = (values: ReturnType<typeof valuesIn>, state: State) =>
        [...values.map(machine.show), ...side.inFlightMessages.inFlight(state)].join();
      const byOutcome = new Map<string, string[]>();
      for (const state of reachable) {
        const key = textOf(valuesIn(state), state);
        byOutcome.set(key, [...(byOutcome.get(key) ?? []), machine.key(state)]);
      }
      for (let round = 0; round < 20; round++) {
        // Mixing two outcomes gives a step that is plausible, but often impossible.
        const [one, other] = [random.pick(reachable), random.pick(reachable)];
        const shown = valuesIn(one).map((value, at) =>
          round % 3 === 1 && random.chance(0.3) ? valuesIn(other)[at]! : value,
        );
        const sender = round % 3 === 2 ? other : one;
        const after = { up: true, shown, kept: shown, timers: [] };
        const effects = { after, sent: inFlight(sender), steps: [], writes: new Map(), started: new Map() };
        const found = side.follow([start], actor, undefined, effects as unknown as StepEffects);
        const expected = byOutcome.get(textOf(shown, sender)) ?? [];
        expect(found.map(({ state }) => machine.key(state)).sort(), `${text}\n${textOf(shown, sender)}`).toEqual(
          expected.sort(),
        );
        counts[expected.length > 0 ? "matched" : "rejected"]++;
        if (found.some(({ steps }) => steps.length > 3)) counts.long++;
        if (round % 9 !== 0) continue;
        const [type, ofClient, ofNode] = [0, 1, 2].map(() => ruleRandom.pick(names));
        const input: StepInput = {
          type: type!,
          request: { action: type, argumentsOf: () => new Map() },
          initiatorOf: ({ label: { action } }) =>
            action.name === ofClient ? "client" : action.name === ofNode ? "node" : "unknown",
        };
        const targets = fields.map((field, at) => ({ ...field, value: shown[at]! }));
        const rule = new RequestRule(input, { sequences, applies: () => true }, targets, false);
        const allowed = new Set(closureUnder(rule, machine, start).map((state) => machine.key(state)));
        const requested = { ...effects, call: { node: { requests: { inputOf: () => input } } } };
        const ruled = side.follow([start], actor, undefined, requested as unknown as StepEffects);
        expect(
          ruled.map(({ state }) => machine.key(state)).sort(),
          `${text}\n${type}: ${textOf(shown, sender)}`,
        ).toEqual(expected.filter((key) => allowed.has(key)));
      }
    }
    expect(Math.min(...Object.values(counts))).toBeGreaterThan(20);
  });
}
