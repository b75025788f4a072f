/** Compares incremental evaluation with the interpreter in every state of a path. */
import { expect } from "vitest";
import type { CacheSettings } from "../../../../src/checker/interpreter/incremental/graph.ts";
import {
  type Evaluation,
  IncrementalEvaluator,
  type Machine,
  type State,
} from "../../../../src/checker/interpreter/index.ts";
import type { Expr, Property } from "../../../../src/language/ir/index.ts";
import type { Dice } from "../../../fuzz/soundness/dice.ts";

/** The default, and settings under which small models have blocks, cache everything, fill the cache and rebuild it. */
const caches: readonly (CacheSettings | undefined)[] = [
  undefined,
  { maxSize: 1e7, smallSize: 1e7, minWork: 0, blockSize: 2 },
  { maxSize: 1e7, smallSize: 1e7, minWork: 6, blockSize: 3 },
  { maxSize: 1500, smallSize: 500, minWork: 2, blockSize: 2 },
];

/**
 * Returns `state` with some parts taken from `other`. The result is rarely reachable, so invariants may be false in it.
 */
export function mixed(machine: Machine, state: State, other: State, dice: Dice): State {
  const { variables, networks } = machine.model;
  const source = () => (dice.chance(25) ? other : state);
  const values = variables.map((one) => (one.process?.members ?? [undefined]).map((at) => source().get(one, at)));
  const envelopes = networks.map(({ id }) =>
    source()
      .envelopes(id)
      .map(({ envelope }) => envelope),
  );
  return machine.stateWith(values, envelopes);
}

/** One wrong instance rarely changes a quantifier's value, but it changes the number of true instances. */
function withCounts(property: Property): readonly Property[] {
  const { formula } = property;
  if (formula.kind !== "quantifier") return [property];
  const { binders, body, type, span } = formula;
  const counted: Expr = { kind: "aggregate", operator: "count", binders, where: body, type, span };
  return [property, { ...property, name: `instances of ${property.name}`, formula: counted }];
}

const shown = (result: Evaluation | undefined): string =>
  !result ? "given up" : "value" in result ? String(result.value) : "error";

/** `Machine.property` expects a truth value, and would replace a count by `true` in a step that changes nothing. */
function resultOf(machine: Machine, property: Property, state: State, before: State | undefined): Evaluation {
  if (property.kind !== "step invariant") return machine.property(property, state);
  const result = machine.evaluate(property.formula, state, before);
  return "value" in result && result.value ? result : machine.property(property, state, before);
}

/** Returns how often a property's result differed from that in the state before. */
export function compareAlong(machine: Machine, path: readonly State[], dice: Dice, about: string): number {
  const { model } = machine;
  const properties = model.properties.filter(({ kind }) => kind.endsWith("invariant")).flatMap(withCounts);
  const evaluators = caches.map((cache) => new IncrementalEvaluator(model, { cache }));
  const previous = new Map<Property, string>();
  let changes = 0;
  for (const [at, state] of path.entries()) {
    for (const evaluator of evaluators) evaluator.advance(state);
    for (const property of properties) {
      const isStep = property.kind === "step invariant";
      const expected = isStep && at === 0 ? "true" : shown(resultOf(machine, property, state, path[at - 1]));
      if (at > 0 && previous.get(property) !== expected) changes += 1;
      previous.set(property, expected);
      for (const [which, evaluator] of evaluators.entries()) {
        // Skipped or aborted evaluations must not affect later ones.
        if (dice.chance(10)) evaluator.evaluate(property, dice.between(0, 40));
        const found = dice.chance(10) ? evaluator.cached(property) : evaluator.evaluate(property);
        if (found && shown(found) !== expected)
          expect.fail(
            `${property.name} is ${shown(found)}, not ${expected}, in state ${at} with cache ${which}: ${about}`,
          );
      }
    }
  }
  return changes;
}
