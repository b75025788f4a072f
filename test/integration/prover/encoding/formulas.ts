/** The terms of one encoding that are compared with the interpreter. Each is built once, and is undefined if refused. */
import { cached } from "../../../../src/base/support/index.ts";
import type { Model } from "../../../../src/language/ir/index.ts";
import {
  type State,
  System,
  slotOf,
  type Transition,
  Types,
  Unsupported,
  withWorkLimit,
} from "../../../../src/prover/encoding/index.ts";
import { arbitrary, equal, lookUp } from "../../../../src/prover/encoding/quantifiers.ts";
import { Run } from "../../../../src/prover/encoding/run.ts";
import type { Shape } from "../../../../src/prover/encoding/shapes.ts";
import { Bool, not, type Term, withClauses } from "../../../../src/prover/logic/index.ts";
import type { Contents } from "../../../unit/prover/instance.ts";

/** `name` is the start of the names of its symbols. */
export interface Choice {
  readonly name: string;
  readonly shape: Shape;
}

export interface Encoded extends Transition {
  readonly choices: readonly Choice[];
  /** False if a loop or a full network may do more than in the model. */
  readonly isExact: boolean;
  /** For each variable: whether it has the value `next#i`. */
  readonly isNext: readonly Term[];
  /** For each message type that may change: a term that applies `observed#i` to each envelope and its count. */
  readonly readers: readonly (Term | undefined)[];
}

interface PropertyFormulas {
  readonly holds: Term;
  /** The formula and its negation, rewritten. */
  clauses(): readonly Term[];
  isDefined(): Term | undefined;
}

const maxWork = 10_000;

export class Formulas {
  readonly system: System;
  readonly before: State;
  /** The constructs that the encoder has refused. */
  readonly refusals = new Set<string>();
  readonly #model: Model;
  readonly #known = new Map<string, unknown>();
  readonly #states = new Map<State, number>();

  /** Throws `Unsupported` if the model's states cannot be encoded. */
  constructor(model: Model, countsQuorums = false) {
    this.#model = model;
    this.system = new System(model, new Types(model, countsQuorums));
    this.before = this.system.anyState();
  }

  get isInstance(): boolean {
    return this.system.evaluator.types.isInstance;
  }

  /** The channels of an instance hold three messages. */
  canHold({ end }: Contents): boolean {
    return !this.isInstance || end <= 4;
  }

  given(): readonly Term[] {
    const { system, before } = this;
    const build = () => [...system.assumptions(), ...system.wellTyped(before), ...system.withinMaxima(before)];
    return this.#once("given", build) ?? [];
  }

  constraints(): readonly Term[] | undefined {
    return this.#once("constraints", () => this.system.constraints(this.before));
  }

  /** `place` is the index of an action. */
  encoded(place: number | "initial", errorMode: "ignore" | "collect"): Encoded | undefined {
    const { system, before } = this;
    const { types, networks } = system.evaluator;
    return this.#once(`${place} ${errorMode}`, () => {
      const { run, state, choices, isExact } = withChoices(() =>
        place === "initial" ? system.initial(errorMode) : system.step(this.#model.actions[place]!, before, errorMode),
      );
      const isNext = this.#model.variables.map((one, at) =>
        equal(state.get(slotOf(one))!, arbitrary(types.ofVariable(one), { name: `next#${at}`, operands: [] })),
      );
      const readers = this.#model.messages.map((message, at) => {
        if (state.get(slotOf(message)) === before.get(slotOf(message))) return undefined;
        return networks.someInFlight(state, { message, fields: [] }, (envelope) => {
          const path = { name: `observed#${at}`, operands: [networks.count(state, message, envelope)] };
          return lookUp(envelope, networks.shapeOf(message), path, Bool);
        });
      });
      return { run, state, choices, isExact, isNext, readers };
    });
  }

  property(at: number, state: State, isStep: boolean): PropertyFormulas | undefined {
    const key = `property ${at} ${cached(this.#states, state, () => this.#states.size)} ${isStep}`;
    const [property, old] = [this.#model.properties[at]!, isStep ? this.before : undefined];
    const holds = this.#once(key, () => this.system.holds(property, state, old));
    const rewritten = () => (this.isInstance ? [] : [holds!, not(holds!)].map(withClauses));
    return (
      holds && {
        holds,
        clauses: () => this.#once(`${key} clauses`, rewritten)!,
        isDefined: () => this.#once(`${key} defined`, () => this.system.isDefined(property, state, old)),
      }
    );
  }

  #once<T>(key: string, build: () => T): T | undefined {
    if (!this.#known.has(key)) {
      try {
        this.#known.set(key, withWorkLimit(maxWork, build));
      } catch (problem) {
        if (!(problem instanceof Unsupported)) throw problem;
        this.refusals.add(problem.message);
        this.#known.set(key, undefined);
      }
    }
    return this.#known.get(key) as T | undefined;
  }
}

/** Records the constants that `encode` chooses. Those with a prefix do not reach its result. */
function withChoices(encode: () => Transition): Transition & Pick<Encoded, "choices" | "isExact"> {
  const { withConstants } = Run;
  const choices: Choice[] = [];
  let isExact = true;
  Run.withConstants = (errorMode, reading, prefix) => {
    const run = withConstants(errorMode, reading, prefix);
    const choose: Run["choose"] = (shape, name, site, isBoxed) => {
      choices.push({ name: `${name}.${choices.length}`, shape });
      if (isBoxed === false) isExact = false;
      return run.choose(shape, name, site, isBoxed);
    };
    return prefix ? run : new Run(errorMode, false, choose, reading);
  };
  try {
    return { ...encode(), choices, isExact };
  } finally {
    Run.withConstants = withConstants;
  }
}
