/** How the interpreter's states and steps are found in a graph, so that a way through it can be told as a behaviour. */

import { assert } from "../../base/source/index.ts";
import { type Followed, labelKey, type Model, type StepClasses, type StepLabel } from "../../language/ir/index.ts";
import type { Numbering } from "../counterexample/index.ts";
import type { BuiltGraph, Permutation } from "../explore/index.ts";
import type { Label, Machine, State } from "../interpreter/index.ts";

/** Of a graph of orbits. */
export interface Naming {
  readonly followed: Followed;
  /** Members by their numbers in a renaming. */
  readonly names: readonly string[];
}

/** Where events, or conditions of fairness, go. */
function imagesUnder({ followed, names }: Naming, of: "events" | "fairness", renaming: Permutation): readonly number[] {
  const images = followed.parts[of].images((member) => names[renaming[names.indexOf(member)] ?? -1] ?? member);
  assert(images, "members are renamed only where all that is said of one is said of each");
  return images;
}

/**
 * The number of a step's label, found by the meaning of the patterns and not by the table that generated code uses; with `images`,
 * of the step after a renaming.
 */
export function labelling(machine: Machine, { labels }: StepClasses): (label: Label, images?: StepLabel) => number {
  const { fairness, events } = machine.model.behaviours;
  const numbers = new Map(labels.map((label, at) => [labelKey(label), at]));
  const fair = fairness.map(({ patterns }) => patterns);
  return (label, images) => {
    const positions = (patterns: Model["behaviours"]["events"], of: keyof StepLabel) =>
      [...patterns.keys()]
        .filter((at) => patterns[at]?.some((pattern) => machine.fits(pattern, label)))
        .map((at) => images?.[of][at] ?? at)
        .sort((one, other) => one - other);
    const number = numbers.get(labelKey({ fair: positions(fair, "fair"), events: positions(events, "events") }));
    assert(number !== undefined, "every label has a number");
    return number;
  };
}

export function numberingOf(
  { graph: { orbits }, numberOf, naming }: BuiltGraph<State> & { readonly naming?: Naming },
  labelOf: ReturnType<typeof labelling>,
): Numbering {
  if (!orbits || !naming) return { numberOf, labelOf };
  /** `renaming`: what the graph calls the members of the behaviour at some place. */
  const under = (renaming: Permutation): Numbering => {
    const images = { fair: imagesUnder(naming, "fairness", renaming), events: imagesUnder(naming, "events", renaming) };
    return {
      numberOf: (state) => numberOf(state, renaming),
      labelOf: (label) => labelOf(label, images),
      orbitOf: numberOf,
      after(annotation) {
        const next = orbits.annotations.renaming(annotation);
        return under(renaming.map((member) => next[member]!));
      },
    };
  };
  // The representative of an initial state is one.
  return under(Uint32Array.from(naming.names.keys()));
}
