/**
 * The whole model along the path that explains a log: what the lean model left out (ghosts) is computed again, and every
 * invariant and step invariant is evaluated. A property whose variables are the same as before needs no second look. Long
 * logs make some properties expensive, so the work is counted, and what was not looked at is told.
 */

import {
  createMachine,
  type Envelope,
  equal,
  type Failure,
  type Machine,
  type State,
  type Step,
  type Value,
} from "../../interpreter/index.ts";
import type { Model, Property, Variable } from "../../ir/index.ts";
import { assert } from "../../source/index.ts";
import { defaultLimits } from "./attempt.ts";
import { isSameEnvelope } from "./code-steps.ts";
import type { LogPosition } from "./log-position.ts";
import { initialStatesInBounds, OutOfBounds } from "./model/out-of-bounds.ts";
import { looksFurther, variablesOf } from "./model/reads.ts";

interface BrokenProperty {
  readonly property: Property;
  /** After which move; undefined: at the start. */
  readonly place: LogPosition | undefined;
  readonly failure?: Failure;
}

export interface PathReport {
  readonly states: number;
  /** By property: states in which it was looked at. */
  readonly looked: ReadonlyMap<string, number>;
  /** Properties that cost too much even in the last state alone. */
  readonly abandoned: readonly string[];
  readonly broken?: BrokenProperty;
  /** What the model assumes of its environment only (how many are down at once, say), and where that ended. */
  readonly assumptions: ReadonlyMap<string, LogPosition | undefined>;
  /** An `assert` that fails on the way. */
  readonly failed?: { readonly place: LogPosition; readonly failure: Failure };
  /** Evaluations that the properties have cost. */
  readonly cost: number;
  /** How often each action was taken, by its number: handlers of one message with different guards are several. */
  readonly taken: ReadonlyMap<number, number>;
}

interface Watched {
  readonly property: Property;
  readonly reads: readonly Variable[];
  readonly further: boolean;
  /** It is about faults only, and no claim about what the system does. */
  readonly assumed: boolean;
  looked: number;
  /** Evaluations that it has cost. */
  work: number;
  /** Whether it was looked at in the state before. */
  current: boolean;
}

class TooExpensive extends Error {}

export class PathCheck {
  private readonly model: Model;
  private readonly machine: Machine;
  private readonly watched: readonly Watched[];
  private readonly taken = new Map<number, number>();
  private readonly mostWork: number;
  /** For one property in the last state, and for all together in another. */
  private readonly mostAtOnce: number;
  private readonly expected: number;
  private readonly real: ReadonlySet<string>;
  private work = 0;
  /** At so much work, the evaluation that is under way is broken off. */
  private deadline = Infinity;
  private readonly abandoned: string[] = [];
  private states = 0;
  private state: State | undefined;
  private broken: BrokenProperty | undefined;
  private failed: PathReport["failed"];
  private readonly assumptions = new Map<string, LogPosition | undefined>();

  /** `mostWork`: evaluations of expressions, spread over `expected` states. */
  constructor(model: Model, mostWork: number, expected: number, real: ReadonlySet<string>) {
    this.model = model;
    this.mostWork = mostWork;
    this.mostAtOnce = Math.max(mostWork, defaultLimits.work);
    this.expected = Math.max(1, expected);
    this.real = real;
    const count = () => {
      if (++this.work > this.deadline) throw new TooExpensive();
    };
    this.machine = createMachine(model, { evaluated: count, executed: () => {} });
    this.watched = model.properties
      // A refinement is a claim about the model; of a log, the bounds of what is refined would be in the way.
      .filter(({ kind }) => kind !== "reachable" && kind !== "refinement")
      .map((property) => ({
        property,
        reads: [...variablesOf(property.formula)],
        further: looksFurther(property.formula),
        assumed: isAssumption(property),
        looked: 0,
        work: 0,
        current: false,
      }));
  }

  /** `lean`: where the search starts. */
  start(lean: State, variables: readonly Variable[]): void {
    this.state = initialStatesInBounds(this.machine, this.real).find((state) => this.same(lean, state, variables));
    if (this.state) this.look(this.state, undefined, undefined);
  }

  follow(places: readonly LogPosition[]): void {
    for (const place of places) for (const step of place.via?.steps ?? []) this.take(step, place);
  }

  report(): PathReport {
    const { states, broken, taken, failed, assumptions, abandoned } = this;
    const looked = new Map(this.watched.map((one) => [one.property.name, one.looked]));
    const cost = this.watched.reduce((sum, one) => sum + one.work, 0);
    return {
      states,
      looked,
      abandoned,
      cost,
      taken,
      assumptions,
      ...(broken ? { broken } : {}),
      ...(failed ? { failed } : {}),
    };
  }

  private same(lean: State, state: State, variables: readonly Variable[]): boolean {
    return variables.every((variable) =>
      (variable.process?.members ?? [undefined]).every((owner) => {
        const own = this.model.variables.find((one) => one.id === variable.id);
        return own !== undefined && equal(lean.get(variable, owner), state.get(own, owner));
      }),
    );
  }

  private take(step: Step, place: LogPosition): void {
    const { action, self, parameters, picks, envelope } = step.label;
    this.taken.set(action.id, (this.taken.get(action.id) ?? 0) + 1);
    const own = this.model.actions.find((one) => one.id === action.id);
    if (!own || !this.state) return;
    const attempt = this.machine.take(this.state, {
      action: own,
      ...(self === undefined ? {} : { self }),
      parameters: new Map(parameters.map(({ name, value }) => [name, value])),
      ...(envelope ? { envelope: (other: Envelope) => isSameEnvelope(other, envelope), forgeries: [envelope] } : {}),
    });
    const next = attempt.steps.find(({ label }) => samePicks(label.picks, picks));
    const failure = attempt.refusals.find((refusal) => refusal.failure)?.failure;
    if (
      !next &&
      failure &&
      (failure.rule === "range" || failure.rule === "capacity") &&
      !this.real.has(failure.message)
    )
      throw new OutOfBounds(failure);
    if (!next && failure) this.failed = { place, failure };
    else assert(next, "the model with its ghosts can't follow a step of the one without");
    const before = this.state;
    this.state = next?.target;
    if (next) this.look(next.target, before, place);
  }

  private look(state: State, before: State | undefined, place: LogPosition | undefined): void {
    this.states += 1;
    // Each has its share, so that an expensive property takes nothing from the others.
    const share = (this.mostWork * Math.min(1, (this.states + someStates) / this.expected)) / this.watched.length;
    for (const one of this.watched) {
      if (this.broken) return;
      if (this.assumptions.has(one.property.name)) continue;
      const known = this.holdsStill(one, before, state);
      const began = this.work;
      one.current =
        known || (one.work <= share && this.evaluate(one, state, before, place, this.mostAtOnce / this.watched.length));
      one.work += this.work - began;
      if (one.current) one.looked += 1;
    }
  }

  /** The last state is looked at also when the work is used up. */
  finish(place: LogPosition | undefined): void {
    for (const one of this.watched) {
      if (!this.state || this.broken) return;
      if (one.current || one.property.kind === "step invariant" || this.assumptions.has(one.property.name)) continue;
      one.current = this.evaluate(one, this.state, undefined, place, this.mostAtOnce);
      if (one.current) one.looked += 1;
      else this.abandoned.push(one.property.name);
    }
  }

  /** Nothing that it reads has changed. A step invariant holds of a step that changes nothing. */
  private holdsStill({ property, reads, further, current }: Watched, before: State | undefined, state: State): boolean {
    if (!before) return property.kind === "step invariant";
    return (property.kind === "step invariant" || current) && !further && this.unchanged(reads, before, state);
  }

  /** Whether it has come to an end: one that compares all entries of a long log with each other would take hours. */
  private evaluate(
    { property, assumed }: Watched,
    state: State,
    before: State | undefined,
    place: LogPosition | undefined,
    most: number,
  ): boolean {
    this.deadline = this.work + most;
    try {
      const result = this.machine.property(property, state, before);
      if ("value" in result && result.value) return true;
      if (assumed) this.assumptions.set(property.name, place);
      else this.broken = { property, place, ...("failure" in result ? { failure: result.failure } : {}) };
      return true;
    } catch (problem) {
      if (problem instanceof TooExpensive) return false;
      throw problem;
    } finally {
      this.deadline = Infinity;
    }
  }

  private unchanged(reads: readonly Variable[], before: State, after: State): boolean {
    return reads.every((variable) =>
      (variable.process?.members ?? [undefined]).every(
        (owner) => before.get(variable, owner) === after.get(variable, owner),
      ),
    );
  }
}

/** At the start of a log, there is work for so many states at once. */
const someStates = 50;

const environment = new Set<Variable["role"]>(["up", "paused", "byzantine", "side", "budget"]);

function isAssumption({ formula }: Property): boolean {
  const reads = [...variablesOf(formula)];
  return reads.length > 0 && reads.every(({ role }) => environment.has(role));
}

const samePicks = (
  one: readonly { readonly name: string; readonly value: Value }[],
  other: readonly { readonly name: string; readonly value: Value }[],
): boolean =>
  one.length === other.length &&
  one.every(({ name, value }, at) => name === other[at]?.name && equal(value, other[at].value));
