/**
 * Maps the interpreter's states and steps to their numbers in a state graph, so that a path through the graph can be
 * turned into a trace.
 */

import { assert } from "../../../base/support/index.ts";
import {
  asAided,
  asStuttering,
  faultOf,
  labelKey,
  type Model,
  mayChangeOnlyMarks,
  namedIfUnfair,
  type StepClasses,
  type StepLabel,
  type TrackedMembers,
} from "../../../language/ir/index.ts";
import type { LabelledStep, Numbering } from "../../counterexample/index.ts";
import type { Machine, State } from "../../interpreter/index.ts";
import type { BuiltGraph, Permutation } from "../../search/index.ts";

/** How members are named in a graph of orbits. */
export interface Naming {
  readonly followed: TrackedMembers;
  /** Member names, indexed by their numbers in a renaming. */
  readonly names: readonly string[];
}

/** Returns the permutation of events or fairness conditions that a renaming of members induces. */
function imagesUnder({ followed, names }: Naming, of: "events" | "fairness", renaming: Permutation): readonly number[] {
  const images = followed.parts[of].images((member) => names[renaming[names.indexOf(member)] ?? -1] ?? member);
  assert(images, "members may be renamed only if events and fairness conditions are symmetric in them");
  return images;
}

/**
 * Returns the fairness conditions and events that a step counts as, after applying the renaming `images` if given. It
 * matches the patterns directly, independently of the table that generated code uses.
 */
export function stepLabelOf(
  machine: Machine,
  from: State,
  { label, target }: LabelledStep,
  images?: StepLabel,
): StepLabel {
  const { fairness, events } = machine.model.behaviours;
  const positions = (patterns: Model["behaviours"]["events"], of: "fair" | "events") =>
    [...patterns.keys()]
      .filter((at) => patterns[at]?.some((pattern) => machine.fits(pattern, label)))
      .map((at) => images?.[of][at] ?? at)
      .sort((one, other) => one - other);
  const fair = fairness.map(({ patterns }) => patterns);
  const matched = {
    fair: positions(fair, "fair"),
    events: positions(events, "events"),
    fault: faultOf(label.action, label.forged),
  };
  const named = namedIfUnfair(label.isAided ? asAided(matched) : matched, label.action, machine.model);
  const stutters = target && mayChangeOnlyMarks(machine.model, label.action) && machine.isStuttering(from, target);
  return stutters ? asStuttering(named) : named;
}

/** Returns a function that gives the number of `stepLabelOf`. */
export function labelling(
  machine: Machine,
  { labels }: StepClasses,
): (from: State, step: LabelledStep, images?: StepLabel) => number {
  const numbers = new Map(labels.map((label, at) => [labelKey(label), at]));
  return (from, step, images) => {
    const number = numbers.get(labelKey(stepLabelOf(machine, from, step, images)));
    assert(number !== undefined, "every label must have a number");
    return number;
  };
}

export function numberingOf(
  { graph: { orbits }, numberOf, naming }: BuiltGraph<State> & { readonly naming?: Naming },
  labelOf: ReturnType<typeof labelling>,
): Numbering {
  if (!orbits || !naming) return { numberOf, labelOf };
  /** `renaming` maps the members of the behaviour to the graph's names for them at the current step. */
  const under = (renaming: Permutation): Numbering => {
    const images = { fair: imagesUnder(naming, "fairness", renaming), events: imagesUnder(naming, "events", renaming) };
    return {
      numberOf: (state) => numberOf(state, renaming),
      labelOf: (from, step) => labelOf(from, step, images),
      orbitOf: numberOf,
      after(annotation) {
        const next = orbits.annotations.renaming(annotation);
        return under(renaming.map((member) => next[member]!));
      },
    };
  };
  // The representative of an initial state is itself an initial state, so start with the identity.
  return under(Uint32Array.from(naming.names.keys()));
}
