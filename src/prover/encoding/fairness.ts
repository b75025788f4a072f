/**
 * Encodes which steps a state offers: for fairness, and against a deadlock. A proof must not assume too much of either,
 * so "enabled" may be false of a step that exists, and "taken" may be true of one that does not.
 *
 * The encoding of `enabled` for safety counts forgeries, cuts and steps that change nothing, so it would assume too
 * much fairness. A step that is cut counts as disabled. Otherwise no behaviour that reaches a bound would be fair, and
 * a bounded counter would have every temporal property. So a proof of progress is stricter than `check` at a bound. It
 * must also hold for a network of capacity 1.
 */
import {
  type Action,
  type FairnessFamily,
  isSystemAction,
  redelivers,
  type Variable,
} from "../../language/ir/index.ts";
import { all, and, any, Bool, call, False, not, or, same, type Term, True } from "../logic/index.ts";
import { isDefined } from "./errors.ts";
import { refuse, Unsupported } from "./limits.ts";
import { equal, everyValue, someOf, type Test } from "./quantifiers.ts";
import type { Run, StepReading } from "./run.ts";
import { joinShapes, type Shape, tupleShape } from "./shapes.ts";
import { frameOf, type Slot, type State, slotOf } from "./state.ts";
import type { System, Transition } from "./system.ts";
import { fieldOf, type Value } from "./values.ts";

/** Whether two states have the same values in these slots, by default in all. */
export const agree = (a: State, b: State, slots: Iterable<Slot> = a.keys()): Term =>
  all([...slots].map((slot) => equal(a.get(slot)!, b.get(slot)!)));

export class Fairness {
  /** The actions that could not be encoded. They count as never enabled, and as always taken. */
  readonly refusals = new Map<Action, Unsupported>();
  readonly #system: System;

  constructor(system: System) {
    this.#system = system;
    // A step that needs a recorded forgery counts as enabled, but a search has that record only for some sizes and claims.
    const record = system.evaluator.model.variables.find(({ role }) => role === "forged");
    if (record) refuse("a `sent` that needs a record of forged messages, with a claim of progress", record.span);
  }

  /** Whether `test` holds for the key of each condition. It also sees other keys, for which no step is enabled. */
  everyCondition({ steps }: FairnessFamily, test: Test): Term {
    const { types } = this.#system.evaluator;
    const shapes = steps.map(
      ({ action, keys }): Shape =>
        tupleShape(keys.map((key) => (key === "self" ? types.processes([action.process!]) : types.inferred(key.type)))),
    );
    return everyValue(shapes.reduce(joinShapes), test);
  }

  /**
   * Whether the condition surely has a step that changes the state. Unlike in a search, a step that is cut does not
   * count, and neither does one from outside the constraints. Otherwise no behaviour that reaches a bound would be fair.
   *
   * `state` must be arbitrary: made of symbols, and not the result of a step. The encoding skips a branch whose condition
   * is a constant, so it can be sure of more after `verbose := False` than in an arbitrary state with the same values.
   * A proof that compared the two would take weak fairness for strong.
   */
  isEnabled(family: FairnessFamily, key: Value, state: State): Term {
    const someStep = (test: (step: Transition) => Term) => this.#someStep(family.steps, key, state, "surely", test);
    // Two separate quantifiers have better triggers than one.
    return and(
      ...this.#system.constraints(state),
      or(
        someStep((step) => this.#changes(this.#system.evaluator.model.variables, state, step)),
        someStep((step) => this.#changesMessages(state, step)),
      ),
    );
  }

  /** Whether no condition of the family is surely enabled. */
  isIdle(family: FairnessFamily, state: State): Term {
    return this.everyCondition(family, (key) => not(this.isEnabled(family, key, state)));
  }

  /** Whether one of `steps` may satisfy the condition, and lead to another state that satisfies `test`. */
  isTaken(steps: FairnessFamily["steps"], key: Value, state: State, test: (after: State) => Term): Term {
    return this.#someStep(steps, key, state, "possibly", (step) =>
      and(not(agree(state, step.state)), test(step.state), ...this.mentions(state, step.run)),
    );
  }

  /** Gives the solver a trigger for each envelope of a step. The formulas hold if `mentioned` is true of everything. */
  mentions(before: State, { envelopes }: Run): readonly Term[] {
    const { networks } = this.#system.evaluator;
    return envelopes.map(({ message, some }) =>
      not(some((envelope) => not(call("mentioned", Bool, [networks.count(before, message, envelope)])))),
    );
  }

  /** Holds in every deadlock, for every capacity. */
  mayBeDeadlock(state: State): Term {
    const { evaluator } = this.#system;
    const { actions, terminal, variables } = evaluator.model;
    const isTerminal = and(
      all(terminal.map((one) => isDefined(one, frameOf(state), evaluator))),
      any(terminal.map((one) => evaluator.term(one, frameOf(state)))),
    );
    const canStep = someOf(actions.filter(isSystemAction), (action) =>
      this.#encode(action, state, { certainty: "surely or cut", isHonest: true }, (step) => {
        if (action.kind === "tick") return this.#changes(variables, state, step);
        if (!redelivers(evaluator.model, action)) return True;
        return or(
          this.#changes(
            variables.filter(({ storage }) => storage !== "ghost"),
            state,
            step,
          ),
          this.#changesMessages(state, step),
        );
      }),
    );
    return and(
      ...this.#system.constraints(state),
      ...evaluator.networks.haveHeads(state),
      not(isTerminal),
      not(canStep),
    );
  }

  #changes(variables: readonly Variable[], before: State, { state }: Transition): Term {
    return not(agree(before, state, variables.map(slotOf)));
  }

  /** Where it can, this names the envelope that differs, which the solver would rarely find. */
  #changesMessages(before: State, { run, state }: Transition): Term {
    const { model, networks } = this.#system.evaluator;
    return someOf(model.messages, (message) => {
      const named = run.envelopes.filter((one) => one.message.id === message.id);
      if (named.length === 0) return not(agree(before, state, [slotOf(message)]));
      const differs = (envelope: Value) =>
        not(same(networks.count(before, message, envelope), networks.count(state, message, envelope)));
      return someOf(named, ({ some }) => some(differs));
    });
  }

  #someStep(
    steps: FairnessFamily["steps"],
    key: Value,
    state: State,
    certainty: StepReading["certainty"],
    test: (step: Transition) => Term,
  ): Term {
    return someOf(steps, ({ action, keys: names }) => {
      const keys = new Map(names.map((name, at) => [name, fieldOf(key, at)]));
      return this.#encode(action, state, { certainty, isHonest: true, keys }, test);
    });
  }

  #encode(action: Action, state: State, reading: StepReading, test: (step: Transition) => Term): Term {
    try {
      return this.#system.someStep(action, state, reading, test);
    } catch (problem) {
      if (!(problem instanceof Unsupported)) throw problem;
      this.refusals.set(action, problem);
      return reading.certainty === "possibly" ? True : False;
    }
  }
}
