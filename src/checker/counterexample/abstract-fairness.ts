/**
 * Evaluates the fairness of a refinement's abstract model with the interpreter: which conditions are enabled in an
 * abstract state, which ones a step takes, and whether a lasso is fair in the concrete model but unfair in the abstract
 * one.
 */

import { assert } from "../../base/support/index.ts";
import type { Fairness, Property, TemporalProperty } from "../../language/ir/index.ts";
import type { Machine, State, Step } from "../interpreter/index.ts";
import { endsInStuttering, loopStart } from "./behaviours/behaviour.ts";
import { validateTemporalTrace } from "./behaviours/lasso.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { type Snapshot, snapshot } from "./formatted-trace.ts";
import { abstractStepText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

/** Returns the fairness conditions of the abstract model. */
export function conditionsOf({ abstraction }: Property): readonly Fairness[] {
  assert(abstraction, "a refinement must have an abstract model");
  return abstraction.model.behaviours.fairness;
}

/** The non-stuttering steps from an abstract state, each with the key of its target. */
class AbstractSteps {
  readonly #machine: Machine;
  readonly #steps: readonly (Step & { readonly key: string })[];
  readonly #cuts: readonly Step["label"][];

  constructor(machine: Machine, state: State) {
    const here = machine.key(state);
    const { steps, cuts } = machine.expand(state);
    this.#machine = machine;
    this.#steps = steps.map((step) => ({ ...step, key: machine.key(step.target) })).filter(({ key }) => key !== here);
    this.#cuts = cuts;
  }

  enabled({ patterns }: Fairness): readonly Step["label"][] {
    const labels = [...this.#steps.map(({ label }) => label), ...this.#cuts];
    return labels.filter((label) => patterns.some((pattern) => this.#machine.fits(pattern, label)));
  }

  takes({ patterns }: Fairness, target: string): boolean {
    return this.#steps.some(
      ({ label, key }) => key === target && patterns.some((pattern) => this.#machine.fits(pattern, label)),
    );
  }
}

/**
 * Numbers the abstract images of concrete states, and computes the fairness conditions that are enabled in them or
 * taken between them.
 */
export class AbstractMachine {
  readonly #conditions: readonly Fairness[];
  readonly #image;
  readonly #numbers = new Map<string, number>();
  readonly #images: { readonly state: State; readonly key: string; possible?: AbstractSteps }[] = [];

  constructor(machine: Machine, refinement: Property) {
    this.#conditions = conditionsOf(refinement);
    this.#image = machine.image(refinement);
  }

  /** Returns the number of a state's image, or undefined if the mapping fails in that state. */
  numberOf(state: State): number | undefined {
    const image = this.#image.of(state);
    if ("failure" in image) return undefined;
    const key = this.#image.machine.key(image.value);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#images.length);
    return this.#images.push({ state: image.value, key }) - 1;
  }

  enabled(image: number): readonly number[] {
    return this.#positions((condition) => this.#possible(image).enabled(condition).length > 0);
  }

  taken(before: number, after: number): readonly number[] {
    const target = this.#images[after]?.key ?? "";
    return this.#positions((condition) => this.#possible(before).takes(condition, target));
  }

  #positions(holds: (condition: Fairness) => boolean): readonly number[] {
    return [...this.#conditions.keys()].filter((at) => holds(this.#conditions[at]!));
  }

  #possible(image: number): AbstractSteps {
    const entry = this.#images[image];
    assert(entry, "the image number must be known");
    entry.possible ??= new AbstractSteps(this.#image.machine, entry.state);
    return entry.possible;
  }
}

/**
 * Represents a refinement as a temporal property. The formula is a placeholder, because abstract fairness is decided
 * separately.
 */
export const asTemporal = ({ name, cites, span }: Property): TemporalProperty => ({
  name,
  kind: "refinement",
  formula: { kind: "constant", value: false },
  antecedents: [],
  cites,
  span,
});

/**
 * Checks that the lasso is fair in the concrete model and violates `condition` in the abstract one. Returns an error
 * message if not.
 */
export function validateFairnessViolation(
  trace: Trace,
  refinement: Property,
  condition: Fairness,
  machine: Machine,
): string | undefined {
  const problem = validateTemporalTrace(trace, asTemporal(refinement), machine, () => undefined);
  if (problem !== undefined) return problem;
  const image = machine.image(refinement);
  const seen = (state: State): State | undefined => {
    const result = image.of(state);
    return "value" in result ? result.value : undefined;
  };
  const start = loopStart(trace);
  const loopStates = endsInStuttering(trace)
    ? [stateAt(trace, trace.steps.length)]
    : trace.steps.slice(start).map((_step, at) => stateAt(trace, start + at));
  let somewhere = false;
  for (const [at, loopState] of loopStates.entries()) {
    const before = seen(loopState);
    const after = seen(loopStates[at + 1] ?? stateAt(trace, start));
    if (!before || !after) return "the mapping fails in a state of the loop";
    const possible = new AbstractSteps(image.machine, before);
    const isEnabled = possible.enabled(condition).length > 0;
    if (!isEnabled && condition.strength === "weak") return `${condition.name} is not always enabled in the loop`;
    somewhere ||= isEnabled;
    if (possible.takes(condition, image.machine.key(after))) return `${condition.name} is taken in the loop`;
  }
  return somewhere ? undefined : `${condition.name} is never enabled in the loop`;
}

/** Describes a fairness condition of the abstract model that a lasso violates. */
export interface FairnessViolation {
  readonly model: string;
  /** The name of the condition, such as `r1`. */
  readonly condition: string;
  readonly strength: Fairness["strength"];
  readonly span: Fairness["span"];
  /** The abstract state at the start of the loop. */
  readonly here: Snapshot | undefined;
  /** The actions of the condition that are enabled somewhere in the loop. */
  readonly enabled: readonly string[];
}

export function explainFairnessViolation(
  trace: Trace,
  refinement: Property,
  condition: Fairness,
  concrete: Machine,
): FairnessViolation {
  const image = concrete.image(refinement);
  const { machine } = image;
  const show = valueFormatter(machine);
  const start = loopStart(trace);
  const images = trace.steps
    .slice(start)
    .map(({ target }) => target)
    .concat(stateAt(trace, start))
    .flatMap((state) => {
      const result = image.of(state);
      return "value" in result ? [result.value] : [];
    });
  const labels = images.flatMap((state) => new AbstractSteps(machine, state).enabled(condition));
  const here = images.at(-1);
  return {
    model: machine.model.name,
    condition: condition.name,
    strength: condition.strength,
    span: condition.family.span,
    here: here && snapshot(here, machine),
    enabled: [...new Set(labels.map((label) => abstractStepText(label, show)))],
  };
}
