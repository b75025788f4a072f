/**
 * Compares the rule by which `explore` matches changes to model steps with a brute-force reference. A random model has
 * three variables from 0 to 2. The reference runs its actions on arrays, and shares no code with the product.
 */
import fc from "fast-check";
import { expect, it } from "vitest";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { partialOutcomeOf } from "../../unit/explore/outcomes.ts";

const digit = fc.nat(2);
/** A variable and a value. */
const pair = fc.tuple(digit, digit);
const action = fc.record({
  guards: fc.array(pair, { maxLength: 2 }),
  /** Each is a variable, and a value or the action's parameter. */
  writes: fc.array(fc.tuple(digit, fc.constantFrom(0, 1, 1, 2, 2, "p")), { minLength: 1, maxLength: 2 }),
});
const cases = fc.record({
  actions: fc.array(action, { minLength: 6, maxLength: 6 }),
  shown: fc.constantFrom(1, 2, 2, 3, 3),
  /** Whether the shown variables are entries of one map. */
  isMap: fc.boolean(),
  isKeyed: fc.boolean(),
  sequences: fc.array(fc.array(fc.nat(5), { minLength: 2, maxLength: 3 }), { maxLength: 3 }),
  /** The invariant forbids both pairs at once. The step invariant forbids the first before a step and the second after it. */
  invariant: fc.option(fc.tuple(pair, pair), { freq: 2 }),
  stepInvariant: fc.option(fc.tuple(pair, pair), { freq: 2 }),
  /** For each change, the choices of a random walk. */
  walk: fc.array(fc.array(fc.nat(99), { minLength: 1, maxLength: 4 }), { minLength: 2, maxLength: 4 }),
});

type Case = typeof cases extends fc.Arbitrary<infer Generated> ? Generated : never;
type State = readonly number[];

const initial: State = [0, 0, 0];
const has = (state: State, [variable, value]: readonly number[]) => state[variable] === value;
const same = (one: State, other: State) => String(one) === String(other);

function modelText({ actions, shown, isMap, invariant, stepInvariant }: Case): string {
  const name = (at: number) => (isMap && at < shown ? `m[${at}]` : `v${at}`);
  const is = ([variable, value]: readonly number[]) => `${name(variable)} = ${value}`;
  return [
    "model Random",
    isMap ? `state m: Map<0..${shown - 1}, 0..2> = { k: 0 for k in 0..${shown - 1} }` : "",
    ...[0, 1, 2].slice(isMap ? shown : 0).map((at) => `state v${at}: 0..2 = 0`),
    ...actions.map(({ guards, writes }, at) => {
      const body = writes.map(([variable, value]) => `${name(variable)} := ${value}`).join("; ");
      return `action a${at}(p in 1..2) when ${guards.map(is).join(" and ") || "True"} { ${body} }`;
    }),
    invariant ? `invariant Always: not (${invariant.map(is).join(" and ")})` : "",
    stepInvariant ? `step invariant Steps: not (old(${is(stepInvariant[0])}) and ${is(stepInvariant[1])})` : "",
  ].join("\n");
}

const stepsFrom = ({ actions }: Case, state: State) =>
  actions.flatMap(({ guards, writes }, action) =>
    (guards.every((guard) => has(state, guard)) ? [1, 2] : []).map((p) => ({
      action,
      target: writes.reduce<State>((next, [variable, value]) => next.with(variable, value === "p" ? p : value), state),
    })),
  );

/** The successive, distinct projections of a walk. Each is reachable, so only the rule and the properties reject one. */
function projectionsOf(given: Case): readonly State[] {
  const projections = [initial.slice(0, given.shown)];
  let state = initial;
  for (const choices of given.walk) {
    for (const choice of choices) {
      const steps = stepsFrom(given, state).filter(({ target }) => !same(target, state));
      state = steps[choice % steps.length]?.target ?? state;
    }
    if (!same(projections.at(-1)!, state.slice(0, given.shown))) projections.push(state.slice(0, given.shown));
  }
  return projections;
}

/** The index of the first projection that the model cannot follow, or -1. */
function firstRejected(given: Case, projections: readonly State[]): number {
  const { shown, invariant, stepInvariant, sequences } = given;
  const view = (state: State) => state.slice(0, shown);
  const isValid = (state: State) => !invariant?.every((one) => has(state, one));
  const allows = (from: State, to: State) =>
    !stepInvariant || same(from, to) || !(has(from, stepInvariant[0]) && has(to, stepInvariant[1]));
  type Filter = (from: State, to: State, action: number) => boolean;
  /** The projections before and after the current change. Invariants hold in every state that has one of them. */
  let ends: readonly State[] = [];
  const mayVisit = (state: State) => isValid(state) || !ends.some((end) => same(end, view(state)));
  const step = (states: readonly State[], filter: Filter) =>
    states.flatMap((from) =>
      stepsFrom(given, from).flatMap(({ action, target }) =>
        allows(from, target) && mayVisit(target) && filter(from, target, action) ? [target] : [],
      ),
    );
  const closure = (states: readonly State[], filter: Filter) => {
    const all = new Map(states.map((state) => [String(state), state]));
    for (const state of all.values()) for (const next of step([state], filter)) all.set(String(next), next);
    return [...all.values()];
  };
  const withHidden = (states: readonly State[]) => closure(states, (from, to) => same(view(from), view(to)));
  let states = [initial].filter(isValid);
  return projections.findIndex((after, at) => {
    if (at === 0) return states.length === 0;
    const before = projections[at - 1];
    ends = [before, after];
    const fits = (state: State) => same(view(state), after) && isValid(state);
    const single = withHidden(step(withHidden(states), () => true));
    const declared = sequences.flatMap((sequence) =>
      sequence.reduce(
        (now, wanted) => withHidden(step(now, (_from, _to, action) => action === wanted)),
        withHidden(states),
      ),
    );
    states = [...single, ...declared].filter(fits);
    return states.length === 0;
  });
}

function explored(given: Case, projections: readonly State[]) {
  const shown = projections.map((values) => {
    const data = given.isMap
      ? { m: new Map(values.entries()) }
      : Object.fromEntries(values.map((value, at) => [`v${at}`, value]));
    return given.isKeyed ? new Map([["key", data]]) : data;
  });
  return partialOutcomeOf({
    stores: { db: new Map([["at", 0]]) },
    nodes: {
      async app({ db }) {
        for (let at = 1; at < shown.length; at++) await db.set("at", at);
      },
    },
    model: { file: "random.spec", text: modelText(given) },
    as: ({ db }) => shown[db.get("at")],
    sequences: given.sequences.map((sequence) => sequence.map((at) => `a${at}`)),
  });
}

export function modelRuleTests(sample: Sample): void {
  for (const [batch, seed] of sample.seeds(sample.isExtended ? 20 : 3).entries())
    it(`rejects the same change as the reference: batch ${batch}`, slowIf(batch > 0), async () => {
      const verdicts = new Set<string>();
      for (const given of fc.sample(cases, { seed, numRuns: 100, unbiased: true })) {
        const projections = projectionsOf(given);
        if (projections.length === 1) continue;
        const rejected = firstRejected(given, projections);
        const { verdict, counterexample, reason, message } = await explored(given, projections);
        // Each change takes two steps: the node makes a call, and the store runs it.
        expect(
          [verdict, counterexample?.steps.length],
          [modelText(given), JSON.stringify({ ...given, projections }), reason ?? message].join("\n"),
        ).toEqual(rejected < 0 ? ["holds", undefined] : ["violated", 2 * rejected]);
        verdicts.add(verdict);
      }
      expect([...verdicts].sort()).toEqual(["holds", "violated"]);
    });
}
