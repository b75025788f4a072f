/**
 * Evaluates a formula in arbitrary states, reachable or not, to detect formulas that no state could falsify. Each
 * variable that some action assigns takes any value of its type, independently of the others, and each message may or
 * may not be in flight. Variables that are never assigned keep an initial value. Values are chosen lazily on first
 * read, so variables that the formula ignores cost nothing.
 */
import { List } from "immutable";
import { allCodeIn, cardinality, type Expr, type Message, type Model, type Variable } from "../../language/ir/index.ts";
import { evaluatorOf } from "./evaluate.ts";
import { type Evaluator, holds, Scope } from "./expressions/scope.ts";
import { initialStates } from "./initial.ts";
import { Choices } from "./states/choices.ts";
import { attempt } from "./states/failure.ts";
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

export interface ValuesInAnyState {
  readonly found: ReadonlySet<boolean>;
  /** Whether all states were tried, so that `found` has every possible value. */
  readonly complete: boolean;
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
  const found = new Set<boolean>();
  const sample = (chooser: Chooser, maxTries: number, next: () => boolean): boolean => {
    const arbitrary = new ArbitraryStates(evaluator, chooser);
    try {
      for (let tried = 0; tried < maxTries; tried++) {
        // Skip states in which the formula cannot be evaluated: it is not meant to apply there.
        const result = attempt(() => holds(formula, arbitrary.scope()));
        if ("value" in result) found.add(result.value);
        if (enough(found)) return false;
        if (!next()) return true;
      }
    } catch (problem) {
      if (!(problem instanceof TooLargeError)) throw problem;
    }
    return false;
  };
  sample(randomChooser(universe), maxRandomStates, () => true);
  if (enough(found)) return { found, complete: false };
  const choices = new Choices();
  const complete = sample(exhaustiveChooser(choices, universe), maxStates, () => choices.advance());
  return { found, complete };
}

/** Thrown if the formula needs more than can be enumerated. */
class TooLargeError extends Error {}

/** A strategy for choosing among alternatives. */
interface Chooser {
  choose(of: number): number;
  among<T>(list: () => readonly T[]): T | undefined;
  valueOf(variable: Variable): Value;
}

const exhaustiveChooser = (choices: Choices, universe: Universe): Chooser => ({
  choose: (of) => choices.choose(of),
  among: (list) => choices.among(list),
  valueOf: ({ type, span }) => {
    if (cardinality(type) > maxValues) throw new TooLargeError();
    return choices.among(() => universe.domain(type, span).items)!;
  },
});

/** Chooses pseudo-randomly with a fixed seed, so that results are reproducible. */
function randomChooser({ order }: Universe): Chooser {
  let seed = 1;
  const choose = (of: number) => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((seed / 2 ** 32) * of);
  };
  const among = <T>(list: () => readonly T[]) => {
    const chooser = list();
    return chooser[choose(chooser.length)];
  };
  return { choose, among, valueOf: ({ type }) => anyValue(type, order, choose) };
}

class ArbitraryStates {
  readonly #evaluator: Evaluator;
  readonly #universe: Universe;
  readonly #chooser: Chooser;
  /** Indexed by slot. */
  readonly #variables: readonly Variable[];
  readonly #changed: ReadonlySet<Variable>;
  readonly #possible = new Map<number, readonly Parcel[]>();
  #initial: readonly State[] | undefined;
  /** The initial state that unassigned variables are read from, chosen on first use. */
  #start: State | undefined;

  constructor(evaluator: Evaluator, chooser: Chooser) {
    const { universe } = evaluator;
    const { model } = universe;
    this.#evaluator = evaluator;
    this.#universe = universe;
    this.#chooser = chooser;
    this.#variables = model.variables.flatMap((variable) =>
      variable.process ? variable.process.members.map(() => variable) : [variable],
    );
    this.#changed = changedIn(model);
  }

  /** Returns a scope for a step between two arbitrary states. */
  scope(): Scope {
    this.#start = undefined;
    return new Scope(this.#evaluator, this.#view(), { before: this.#view() });
  }

  #view(): View {
    const slots = new Map<number, Value>();
    const inFlight = new Map<string, boolean>();
    return {
      slots: lazyArray((slot) => {
        const value = slots.get(slot) ?? this.#valueOf(slot);
        slots.set(slot, value);
        return value;
      }),
      networks: lazyArray(() => {
        throw new TooLargeError();
      }),
      parcelsOf: ({ network }) =>
        onlySome((matches) =>
          this.#parcels(network).some((item) => {
            if (!matches(item)) return false;
            const isPresent = inFlight.get(item.text) ?? this.#chooser.choose(2) === 1;
            inFlight.set(item.text, isPresent);
            return isPresent;
          }),
        ),
    };
  }

  #valueOf(slot: number): Value {
    const variable = this.#variables[slot]!;
    if (this.#changed.has(variable)) return this.#chooser.valueOf(variable);
    this.#initial ??= initialStates(this.#evaluator).states;
    this.#start ??= this.#chooser.among(() => this.#initial!);
    if (!this.#start) throw new TooLargeError();
    return this.#start.get(variable, variable.process?.members[slot - this.#variables.indexOf(variable)]);
  }

  /** Returns every message that a network could carry. */
  #parcels(network: number): readonly Parcel[] {
    let parcels = this.#possible.get(network);
    if (!parcels) {
      const messages = this.#universe.model.messages.filter((message) => message.network === network);
      parcels = messages.flatMap((message) => parcelsOf(message, this.#universe));
      this.#possible.set(network, parcels);
    }
    return parcels;
  }
}

function parcelsOf(message: Message, universe: Universe): readonly Parcel[] {
  const senders = membersOf(message.from);
  const receivers = membersOf(message.to);
  const contents = message.fields.reduce((count, { type }) => count * cardinality(type), 1);
  if (senders.length * receivers.length * contents > maxValues) throw new TooLargeError();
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

/** The variables that some action assigns. */
function changedIn({ actions }: Model): ReadonlySet<Variable> {
  const changed = new Set<Variable>();
  for (const code of allCodeIn(actions)) if (code.kind === "assign") changed.add(code.place.root.variable);
  return changed;
}
