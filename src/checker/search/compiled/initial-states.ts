/**
 * Computes and packs the initial states of a compiled search, with the interpreter. The engine checks the stored ones
 * as its first level, except against refinements.
 */

import type { CapacityOverflow } from "../../engine/index.ts";
import { type CutCounts, countCut } from "../generic/cut-counts.ts";
import type { Findings } from "../generic/findings.ts";
import type { SearchOptions } from "../generic/search.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { Engine } from "./engine.ts";
import { type EventTest, isOfDeadlockCheck } from "./instance.ts";

interface InitialStates<State> {
  readonly states: readonly State[];
  /** The number of states that fail the constraints. */
  readonly constrained: number;
  /** The number of states that were not offered: those, and the ones in which a constraint cannot be evaluated. */
  readonly excluded: number;
  readonly cutBy: CutCounts;
  readonly overflow: CapacityOverflow | undefined;
  /** Selects the engine's events that the search must ignore, because the interpreter's search does not look for them. */
  readonly isIgnored: EventTest;
  /** Checks the states that were left to the engine, for a search that cannot store them. */
  checkRest(): void;
}

/** The interpreter checks all properties in this many initial states, so that few verdicts on them rest on the engine alone. */
export const initialStateDefaults = { interpreted: 1000 };

/** Passes each state that satisfies the constraints to `offer`, with its index among all initial states. */
export function checkInitialStates<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  engine: Engine<State>,
  findings: Findings<State, Step, Label, Failure>,
  { watch, deadlock }: SearchOptions,
  offer: (words: Uint32Array, ordinal: number) => void,
): InitialStates<State> {
  const { states, failures } = machine.initial((count) => watch.show(`${count} initial states`));
  const insides = states.map((state) => machine.inside(state));
  // The engine never sees an excluded state. Those before it are checked here too, so that findings keep their order.
  const lastExcluded = insides.findLastIndex((inside) => "failure" in inside || !inside.value);
  const interpreted = Math.max(initialStateDefaults.interpreted, lastExcluded + 1);
  let constrained = 0;
  let failed = 0;
  let cutBy: number[] | undefined;
  let overflow: CapacityOverflow | undefined;
  for (const failure of failures) findings.fail(failure, 1, undefined);
  for (const [ordinal, state] of states.entries()) {
    const arrival = { parent: undefined, ordinal };
    const inside = insides[ordinal]!;
    // The engine could settle a claim in a successor, before it gets to an initial state in which the claim fails.
    findings.check(state, undefined, ordinal < interpreted || findings.hasOpenClaim, 1, arrival);
    if ("failure" in inside) {
      findings.fail(inside.failure, 1, arrival);
      failed += 1;
    } else if (inside.value) {
      const words = engine.encode(state);
      if ("crowded" in words) overflow ??= words;
      else offer(words, ordinal);
    } else {
      constrained += 1;
      cutBy = countCut(cutBy, machine.excludedBy?.(state));
    }
  }
  const checkRest = (): void => {
    for (let ordinal = interpreted; ordinal < states.length; ordinal++)
      findings.check(states[ordinal]!, undefined, true, 1, { parent: undefined, ordinal });
  };
  // The engine evaluates a claim until it meets the claim itself, which may be later or never.
  const { metClaims } = findings;
  const isIgnored: EventTest = (notice, id) =>
    notice === "failed property"
      ? metClaims.has(id)
      : deadlock === false && isOfDeadlockCheck(engine.assembly, notice, id);
  return { states, constrained, excluded: constrained + failed, cutBy, overflow, isIgnored, checkRest };
}
