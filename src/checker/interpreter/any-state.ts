/**
 * Evaluates a formula in arbitrary states, reachable or not, to detect formulas that no state could falsify. Each
 * variable that some action assigns takes any value of its type, independently of the others, and each message may or
 * may not be in flight. Variables that are never assigned keep an initial value. Values are chosen lazily on first
 * read, so variables that the formula ignores cost nothing.
 */
import { List } from "immutable";
import { cached } from "../../base/support/index.ts";
import {
  allCodeIn,
  cardinality,
  type Expr,
  type Message,
  type Model,
  readsState,
  type Variable,
} from "../../language/ir/index.ts";
import { evaluatorOf } from "./evaluate.ts";
import { itemsOf } from "./expressions/bind.ts";
import { type Evaluator, evaluate, holds, Scope } from "./expressions/scope.ts";
import { initialStates } from "./initial.ts";
import { Choices } from "./states/choices.ts";
import { attempt, isEvaluatorLimit, ModelFailure } from "./states/failure.ts";
import { parcel, type View } from "./states/state.ts";
import type { Parcel, State } from "./states/steps.ts";
import { membersOf, Universe } from "./states/universe.ts";
import { anyValue, combinations, enumerate } from "./values/domains.ts";
import type { Value } from "./values/values.ts";

/** The number of states tried at random, and then the number enumerated systematically. */
const maxRandomStates = 300;
const maxStates = 5_000;
/** Types with more values than this are not enumerated. */
const maxValues = 4_096;
/** The number of random states that `trueInEveryState` tries before it starts to enumerate. */
const firstRandomStates = 16;
/** Amounts of work, in evaluated expressions. */
const workPerTurn = 200;
const workPerState = 5;
const workPerRandomChoice = 3;
const workPerParcel = 20;
const workOfManyInitialStates = 20_000;

export interface ValuesInAnyState {
  readonly found: ReadonlySet<boolean>;
  /** Whether all states were tried, so that `found` has every possible value. */
  readonly complete: boolean;
  /** Whether the formula fails in one of the states that were tried. */
  readonly hasFailed: boolean;
}

/**
 * Collects the values that a formula takes in arbitrary states, or that a step formula takes between any two. Stops
 * early once `enough` returns true.
 */
export function valuesInAnyState(
  model: Model,
  formula: Expr,
  enough: (found: ReadonlySet<boolean>) => boolean,
): ValuesInAnyState {
  const universe = new Universe(model);
  const evaluator = evaluatorOf(universe);
  const arbitrary = new ArbitraryStates(evaluator);
  const found = new Set<boolean>();
  let hasFailed = false;
  const sample = (chooser: Chooser, maxTries: number, next: () => boolean): boolean => {
    try {
      for (let tried = 0; tried < maxTries; tried++) {
        // Skip states in which the formula cannot be evaluated: it is not meant to apply there.
        const result = attempt(() => holds(formula, arbitrary.scope(chooser)));
        if ("value" in result) found.add(result.value);
        else if (isEvaluatorLimit(result.failure)) return false;
        else hasFailed = true;
        if (enough(found)) return false;
        if (!next()) return true;
      }
    } catch (problem) {
      if (!(problem instanceof TooLargeError)) throw problem;
    }
    return false;
  };
  sample(randomChooser(evaluator), maxRandomStates, () => true);
  if (enough(found)) return { found, complete: false, hasFailed };
  const choices = new Choices();
  const complete = sample(exhaustiveChooser(choices, evaluator), maxStates, () => choices.advance());
  return { found, complete, hasFailed };
}

/**
 * Returns the formulas that are true in every state, and have an error in none. They share `maxWork`, which is counted
 * in evaluated expressions. Those that it does not decide are left out.
 */
export function trueInEveryState(model: Model, formulas: readonly Expr[], maxWork: number): readonly Expr[] {
  let spent = 0;
  let limit = 0;
  const working = (amount: number): void => {
    if (spent + amount > limit) throw new TooLargeError();
    spent += amount;
  };
  const evaluator = evaluatorOf(new Universe(model), { evaluated: () => working(1), executed: () => {}, working });
  const arbitrary = new ArbitraryStates(evaluator, chosenIn(model));
  const random = randomChooser(evaluator);
  const open = new Set(formulas.map((formula) => ({ formula, choices: new Choices(), tried: 0 })));
  const decided = new Set<Expr>();
  // The formulas take turns, so that a hard one leaves work for the others.
  while (open.size > 0)
    for (const one of open) {
      const { formula, choices } = one;
      const exhaustive = exhaustiveChooser(choices, evaluator);
      const endOfTurn = spent + workPerTurn;
      limit = spent + (maxWork - spent) / Math.min(open.size, 2);
      try {
        while (open.has(one) && spent < endOfTurn) {
          // Most formulas are false in one of the first random states.
          const chooser = ++one.tried <= firstRandomStates || one.tried % 8 === 0 ? random : exhaustive;
          working(workPerState);
          if (!chosenPartHolds(formula, arbitrary.scope(chooser), chooser)) open.delete(one);
          else if (chooser === exhaustive && !choices.advance()) {
            decided.add(formula);
            open.delete(one);
          }
        }
      } catch (problem) {
        if (!(problem instanceof TooLargeError || problem instanceof ModelFailure)) throw problem;
        open.delete(one);
      }
    }
  return formulas.filter((formula) => decided.has(formula));
}

/**
 * Evaluates one chosen conjunct or instance of a formula, which holds if all of them do. Their numbers of states then
 * add up, and do not multiply.
 */
function chosenPartHolds(expr: Expr, scope: Scope, chooser: Chooser): boolean {
  if (expr.kind === "logic" && expr.operator === "and" && expr.operands.length > 0)
    return chosenPartHolds(expr.operands[chooser.choose(expr.operands.length)]!, scope, chooser);
  if (expr.kind === "logic" && expr.operator === "implies")
    return !holds(expr.operands[0]!, scope) || chosenPartHolds(expr.operands[1]!, scope, chooser);
  if (expr.kind === "apply" && !expr.self) {
    const values = expr.arguments.map((argument) => evaluate(argument, scope));
    for (const [at, { id }] of expr.define.parameters.entries()) scope.locals.set(id, values[at]!);
    return chosenPartHolds(expr.define.body, scope, chooser);
  }
  if (expr.kind !== "quantifier" || expr.quantifier !== "forall") return holds(expr, scope);
  for (const { local, domain } of expr.binders) {
    const items = itemsOf(domain, scope);
    if (items.length === 0) return true;
    scope.locals.set(local.id, items[chooser.choose(items.length)]!);
  }
  return chosenPartHolds(expr.body, scope, chooser);
}

/** Thrown if the formula needs more than can be enumerated. */
class TooLargeError extends Error {}

/** A strategy for choosing among alternatives. */
interface Chooser {
  choose(of: number): number;
  among<T>(list: () => readonly T[]): T | undefined;
  valueOf(variable: Variable): Value;
}

const exhaustiveChooser = (choices: Choices, { universe, observer }: Evaluator): Chooser => ({
  choose: (of) => choices.choose(of),
  among: (list) => choices.among(list),
  valueOf: ({ type, span }) => {
    if (cardinality(type) > maxValues) throw new TooLargeError();
    return choices.among(() => universe.domain(type, span, observer?.working).items)!;
  },
});

/** Chooses pseudo-randomly with a fixed seed, so that results are reproducible. */
function randomChooser({ universe: { order }, observer }: Evaluator): Chooser {
  let seed = 1;
  const choose = (of: number) => {
    observer?.working?.(workPerRandomChoice);
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((seed / 2 ** 32) * of);
  };
  const among = <T>(list: () => readonly T[]) => {
    const chooser = list();
    return chooser[choose(chooser.length)];
  };
  // Values of a large type would otherwise hardly ever be equal.
  const oftenSmall = (of: number) => choose(of > 16 && choose(2) === 0 ? 2 : of);
  return { choose, among, valueOf: ({ type }) => anyValue(type, order, oftenSmall) };
}

class ArbitraryStates {
  readonly #evaluator: Evaluator;
  /** Indexed by slot. */
  readonly #variables: readonly Variable[];
  readonly #changed: ReadonlySet<Variable>;
  readonly #possible = new Map<Message, readonly Parcel[]>();
  #initial: readonly State[] | undefined;
  /** The initial state that unassigned variables are read from, chosen on first use. */
  #start: State | undefined;

  /** The `free` variables take any value, even if no action assigns them. */
  constructor(evaluator: Evaluator, free: readonly Variable[] = []) {
    const { model } = evaluator.universe;
    this.#evaluator = evaluator;
    this.#variables = model.variables.flatMap((variable) =>
      variable.process ? variable.process.members.map(() => variable) : [variable],
    );
    this.#changed = new Set([...changedIn(model), ...free]);
  }

  /** Returns a scope for a step between two arbitrary states. */
  scope(chooser: Chooser): Scope {
    this.#start = undefined;
    return new Scope(this.#evaluator, this.#view(chooser), { before: this.#view(chooser) });
  }

  #view(chooser: Chooser): View {
    const slots = new Map<number, Value>();
    const inFlight = new Map<string, boolean>();
    return {
      slots: lazyArray((slot) => {
        const value = slots.get(slot) ?? this.#valueOf(slot, chooser);
        slots.set(slot, value);
        return value;
      }),
      networks: lazyArray(() => {
        throw new TooLargeError();
      }),
      parcelsOf: (message) =>
        onlySome((matches) =>
          cached(this.#possible, message, () => parcelsOf(message, this.#evaluator)).some((item) => {
            this.#evaluator.observer?.working?.(1);
            if (!matches(item)) return false;
            const isPresent = inFlight.get(item.text) ?? chooser.choose(2) === 1;
            inFlight.set(item.text, isPresent);
            return isPresent;
          }),
        ),
    };
  }

  #valueOf(slot: number, chooser: Chooser): Value {
    const variable = this.#variables[slot]!;
    if (this.#changed.has(variable)) return chooser.valueOf(variable);
    this.#initial ??= initialStates(this.#evaluator, () =>
      this.#evaluator.observer?.working?.(workOfManyInitialStates),
    ).states;
    this.#start ??= chooser.among(() => this.#initial!);
    if (!this.#start) throw new TooLargeError();
    return this.#start.get(variable, variable.process?.members[slot - this.#variables.indexOf(variable)]);
  }
}

/** Returns every message of this type that a network could carry. */
function parcelsOf(message: Message, { universe, observer }: Evaluator): readonly Parcel[] {
  const senders = membersOf(message.from);
  const receivers = membersOf(message.to);
  const contents = message.fields.reduce((count, { type }) => count * cardinality(type), 1);
  const count = senders.length * receivers.length * contents;
  if (count > maxValues) throw new TooLargeError();
  observer?.working?.(count * workPerParcel);
  const fields = combinations(message.fields.map(({ type }) => enumerate(type, universe.order)));
  return senders.flatMap((from) =>
    receivers.flatMap((to) => fields.map((values) => parcel(universe, message, from, to, List(values)))),
  );
}

/** A lazy array that supports only indexing. */
function lazyArray<T>(itemAt: (position: number) => T): readonly T[] {
  return new Proxy<readonly T[]>([], {
    get: (_none, name) => {
      if (typeof name === "string" && /^\d+$/.test(name)) return itemAt(Number(name));
      // Running an action copies the whole state, so formulas that do this, such as `enabled`, are not supported.
      throw new TooLargeError();
    },
  });
}

/** A lazy array that supports only `some`. */
function onlySome<T>(some: (matches: (item: T) => boolean) => boolean): readonly T[] {
  return new Proxy({} as readonly T[], {
    get: (_none, name) => {
      if (name === "some") return some;
      throw new TooLargeError();
    },
  });
}

/** The variables whose initial values may depend on a choice. An invariant about them tests the initial states. */
const chosenIn = ({ variables }: Model): readonly Variable[] =>
  variables.filter(({ initial }) => initial.mode !== "value" || readsState(initial.value));

/** The variables that some action assigns. */
function changedIn({ actions }: Model): ReadonlySet<Variable> {
  const changed = new Set<Variable>();
  for (const code of allCodeIn(actions)) if (code.kind === "assign") changed.add(code.place.root.variable);
  return changed;
}
