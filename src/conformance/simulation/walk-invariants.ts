/**
 * Evaluates the model's invariants and assertions along a model-driven run. The run itself has no ghosts, so its steps are
 * taken again on the model that has them. Every state on the way counts, also within one step of the code, and in each
 * explanation of the run: all of them are states that the model reaches.
 */
import type { Span } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  createMachine,
  type Failure,
  IncrementalEvaluator,
  isEvaluatorLimit,
  type Machine,
  type State,
} from "../../checker/interpreter/index.ts";
import { allCodeIn, type Model, type Property } from "../../language/ir/index.ts";
import { FaultBudgets, isAboutFaultsOnly, logProperties } from "../../traces/logs/index.ts";
import {
  leanStateOf,
  type ModelSide,
  type ProductState,
  type ProtocolWarning,
  readsGhosts,
  retake,
  type Successor,
} from "../compare/index.ts";
import {
  assertionsSubject,
  assumptionNote,
  type DesignScope,
  maxInvariantWork,
  outgrownWarning,
  unevaluatedWarning,
} from "./design-scope.ts";
import { isOverflow, withoutOutgrown } from "./outgrown-ghosts.ts";

/** An invariant that does not hold, or else an assertion. */
export interface BrokenClaim {
  readonly property?: Property | undefined;
  readonly span: Span;
  /** The message of the assertion, or of an error in the invariant. */
  readonly why?: string | undefined;
}

/** A model with the properties to evaluate on it. */
interface Checked {
  readonly machine: Machine;
  readonly evaluator: IncrementalEvaluator;
  readonly properties: readonly Property[];
  /** What is left after a ghost has outgrown its type, by the place where it did. */
  readonly reductions: Map<Span, Reduction | undefined>;
  /** The state to which the evaluator has moved. */
  at?: State;
}

interface Reduction {
  readonly checked: Checked;
  /** The subjects of the warnings. */
  readonly lost: readonly string[];
}

const checkedOf = (machine: Machine, properties: readonly Property[]): Checked => ({
  ...{ machine, properties, reductions: new Map() },
  evaluator: new IncrementalEvaluator(machine.model),
});

/** Returns undefined if the value that is too large is no ghost's. */
function reductionOf({ machine, properties, reductions }: Checked, overflow: Failure): Reduction | undefined {
  return cached(reductions, overflow.span, () => {
    const { model, isReduced, lost } = withoutOutgrown(machine.model, [overflow], properties);
    const left = properties.filter(({ name }) => !lost.includes(name));
    return isReduced ? { checked: checkedOf(createMachine(model), left), lost } : undefined;
  });
}

/** What all walks with the same sizes share. */
export interface WalkDesign {
  readonly side: ModelSide;
  /** Absent if no invariant reads a ghost and there are no assertions. */
  readonly whole: Checked | undefined;
  readonly lean: Checked;
  readonly hasAssertions: boolean;
  /** The model as it is declared, with its fault budgets. */
  readonly declared: Model;
  /** The invariants that are too costly, and have been given up. */
  readonly abandoned: Map<Property, ProtocolWarning>;
}

/** `model` has the ghosts that `side` lacks. Returns undefined if there is nothing to evaluate. */
export function walkDesignOf(
  model: Model,
  { side, declared }: Pick<WalkDesign, "side" | "declared">,
  scope: DesignScope,
): WalkDesign | undefined {
  const properties = logProperties(model, scope.ignored).evaluated;
  const hasAssertions = scope.hasAssertions && allCodeIn(model.actions).some(({ kind }) => kind === "assert");
  if (properties.length === 0 && !hasAssertions) return undefined;
  const plain = properties.filter((one) => !readsGhosts(one, side.machine.model));
  const whole =
    hasAssertions || plain.length < properties.length ? checkedOf(createMachine(model), properties) : undefined;
  return { side, whole, lean: checkedOf(side.machine, plain), hasAssertions, declared, abandoned: new Map() };
}

/** Ghosts can differ between the explanations of one state of the run. This many of them are followed. */
const maxGhostStates = 4;

/** The states of the checked model, by the key of the run's state that they stand for. */
type Explanations = Map<string, State[]>;

/** Follows one walk. */
export class WalkInvariants {
  readonly #design: WalkDesign;
  readonly #budgets: FaultBudgets;
  readonly #onOverflow: (failure: Failure) => void;
  readonly #warnings = new Map<string, ProtocolWarning>();
  #checked: Checked;
  #states: Explanations = new Map();

  /** `onOverflow` is called before something is given up because of a ghost that has outgrown its type. */
  constructor(design: WalkDesign, onOverflow: (failure: Failure) => void) {
    this.#design = design;
    this.#onOverflow = onOverflow;
    this.#checked = design.whole ?? design.lean;
    this.#budgets = new FaultBudgets(design.side.machine.model, design.declared.faults);
  }

  /** Names what was not evaluated in every state. */
  get warnings(): readonly ProtocolWarning[] {
    return [...this.#warnings.values(), ...this.#design.abandoned.values()];
  }

  start(pair: ProductState): BrokenClaim | undefined {
    const { whole } = this.#design;
    this.#states = this.#grouped(whole ? whole.machine.initialStates().states : pair.states, pair);
    if (this.#states.size === 0) this.#dropGhosts(pair, "no initial state with ghosts was found");
    for (const state of [...this.#states.values()].flat()) {
      const broken = this.#evaluate(state);
      if (broken) return broken;
    }
    return undefined;
  }

  follow(before: ProductState, step: Successor & { readonly kind: "pair" }): BrokenClaim | undefined {
    const checked = this.#checked;
    const { side, lean } = this.#design;
    const { ways, pair } = step;
    const wanted = new Set(pair.states.map((state) => side.projection.key(state)));
    const all = [...this.#states.values()].flat();
    const paths: (readonly State[])[] = [];
    let failure: Failure | undefined;
    for (const { steps, state: end, origin } of ways) {
      if (ways.length > 1 && !wanted.has(side.projection.key(end))) continue;
      let some = ((origin && this.#states.get(side.projection.key(origin))) ?? all).map((state) => [state]);
      for (const { label } of steps)
        some = some.flatMap((path) => {
          const attempt = retake(checked.machine, path.at(-1)!, label);
          failure ??= attempt.refusals.find((one) => one.failure)?.failure;
          return attempt.steps.map(({ target }) => [...path, target]);
        });
      paths.push(...some);
    }
    const next = this.#grouped(
      paths.map((path) => path.at(-1)!),
      pair,
    );
    if (next.size === 0 && checked !== lean) {
      if (failure && !isOverflow(failure) && !isEvaluatorLimit(failure))
        return { span: failure.span, why: failure.message };
      const reduction = failure && isOverflow(failure) ? reductionOf(checked, failure) : undefined;
      if (reduction) this.#reduce(reduction, failure!);
      else this.#dropGhosts(before, failure?.message ?? "a step could not be repeated with the ghosts");
      return this.follow(before, step);
    }
    for (const one of ways[0]!.steps) this.#budgets.follow(one);
    const reached = new Set([...next.values()].flat());
    this.#states = next;
    if (checked === lean) {
      // A state that no repeated step has reached has still to satisfy the invariants.
      const others = pair.states.filter((state) => !next.has(side.projection.key(state)));
      for (const state of others) next.set(side.projection.key(state), [state]);
      for (const state of others) {
        const broken = this.#evaluate(state);
        if (broken) return broken;
      }
    }
    for (const path of paths)
      for (let at = 1; at < path.length && reached.has(path.at(-1)!); at++) {
        const broken = this.#evaluate(path[at]!, path[at - 1]!);
        if (broken) return broken;
      }
    return undefined;
  }

  #reduce({ checked, lost }: Reduction, overflow: Failure): void {
    if (lost.length > 0) this.#onOverflow(overflow);
    for (const subject of lost) this.#warnings.set(subject, outgrownWarning(subject, overflow));
    this.#checked = checked;
    for (const [key, states] of this.#states)
      this.#states.set(
        key,
        states.map((state) => leanStateOf(checked.machine, state)),
      );
  }

  /** Goes on with the invariants that read no ghost. */
  #dropGhosts(pair: ProductState, why: string): void {
    const { lean, hasAssertions } = this.#design;
    const names = this.#checked.properties.filter((one) => !lean.properties.includes(one)).map(({ name }) => name);
    for (const subject of [...names, ...(hasAssertions ? [assertionsSubject] : [])])
      this.#warnings.set(subject, unevaluatedWarning(subject, why));
    this.#checked = lean;
    this.#states = this.#grouped(pair.states, pair);
  }

  /** Keeps the distinct states that stand for one of the run's. */
  #grouped(states: readonly State[], pair: ProductState): Explanations {
    const { side, lean } = this.#design;
    const { machine } = this.#checked;
    const groups: Explanations = new Map(pair.states.map((state) => [side.projection.key(state), []]));
    for (const state of states) {
      const group = groups.get(
        side.projection.key(machine === lean.machine ? state : leanStateOf(lean.machine, state)),
      );
      if (group && group.length < maxGhostStates && group.every((one) => machine.key(one) !== machine.key(state)))
        group.push(state);
    }
    return new Map([...groups].filter(([, group]) => group.length > 0));
  }

  /** Evaluates the invariants in `state`, and the step invariants for the step from `old`. */
  #evaluate(state: State, old?: State): BrokenClaim | undefined {
    const checked = this.#checked;
    const { abandoned } = this.#design;
    const { evaluator, properties } = checked;
    if (properties.length === 0) return undefined;
    if (old && checked.at !== old) evaluator.advance(old);
    evaluator.advance(state);
    checked.at = state;
    for (const property of properties) {
      if (abandoned.has(property) || (property.kind === "step invariant" && !old)) continue;
      const result = evaluator.evaluate(property, maxInvariantWork);
      const failure = result && "failure" in result ? result.failure : undefined;
      if (!result || (failure && (failure.exceeded || isEvaluatorLimit(failure))))
        abandoned.set(property, unevaluatedWarning(property.name, failure?.message ?? "it takes too long"));
      else if (failure) return { property, span: failure.span, why: failure.message };
      else if ("value" in result && !result.value) {
        if (!this.#budgets.isExceeded || !isAboutFaultsOnly(property)) return { property, span: property.span };
        this.#warnings.set(property.name, assumptionNote(property.name));
      }
    }
    return undefined;
  }
}
