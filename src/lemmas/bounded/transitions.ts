/**
 * One step of an instance as a circuit: a state, a choice of action, and the cells of the table before and after it.
 */
import { cached } from "../../base/support/index.ts";
import { type Action, allCodeIn, type Expr, type Model } from "../../language/ir/index.ts";
import {
  frameOf,
  type State,
  slotOf,
  valuesOf,
  withLocal,
  withWorkLimit,
  workSoFar,
} from "../../prover/encoding/index.ts";
import { type Claim, maxWork, Obligations } from "../../prover/induction/index.ts";
import type { Term } from "../../prover/logic/index.ts";
import type { Budget } from "../budget/index.ts";
import { closedFormulaOf, combinations, lowered, type Relation } from "../clauses/index.ts";
import { type Circuit, on, type Wire } from "./circuit.ts";
import { Wiring } from "./wiring.ts";

/** An action, or the start of a run, which is a step from any state to an initial one. */
export interface Move {
  readonly place: Action | "the initial state";
  readonly isChosen: Wire;
  readonly isEnabled: Wire;
  readonly state: State;
}

export class Transitions {
  readonly moves: readonly Move[];
  /** The state is well typed, and the chosen move is enabled. */
  readonly isStep: Wire;
  readonly #model: Model;
  readonly #circuit: Circuit;
  readonly #budget: Budget;
  readonly #wiring: Wiring;
  readonly #obligations: Obligations;
  readonly #formulas = new Map<Relation, Expr>();
  readonly #cells = new Map<State, Map<Relation, readonly Wire[]>>();
  readonly #after = new Map<Relation, readonly Wire[]>();

  constructor(instance: Model, circuit: Circuit, budget: Budget) {
    this.#model = instance;
    this.#circuit = circuit;
    this.#budget = budget;
    const { actions, properties, variables } = instance;
    const code = allCodeIn([
      actions,
      properties.map(({ formula }) => formula),
      variables.map(({ initial }) => initial.value),
    ]);
    const numbers = code.flatMap((one) => (one.kind === "literal" && typeof one.value === "number" ? one.value : []));
    this.#wiring = new Wiring(circuit, numbers);
    this.#obligations = this.#encode(() => new Obligations(instance));
    const { system, before } = this.#obligations;
    const places = [...instance.actions, "the initial state" as const];
    const chosen = circuit.oneOf(places.length, 0n);
    this.moves = places.map((place, at) => {
      const isStart = place === "the initial state";
      const { run, state } = this.#encode(() =>
        isStart ? system.initial("ignore") : system.step(place, before, "ignore"),
      );
      const isEnabled = this.#all([...run.assumed, ...(isStart ? [] : system.constraints(before))]);
      return { place, isChosen: chosen[at]!, isEnabled, state };
    });
    const isWellTyped = this.#encode(() => this.#all([...system.wellTyped(before), ...system.withinMaxima(before)]));
    this.isStep = circuit.all([isWellTyped, this.byMove(({ isEnabled }) => isEnabled)]);
  }

  /** The wire that `wireOf` gives for the chosen move. */
  byMove(wireOf: (move: Move) => Wire): Wire {
    return this.#circuit.any(this.moves.map((move) => this.#circuit.all([move.isChosen, wireOf(move)])));
  }

  /** Whether an invariant holds before the step. */
  holds({ subject }: Claim): Wire {
    if (subject.kind !== "property" || subject.property.kind !== "invariant") return on;
    const { system, before } = this.#obligations;
    return this.#encode(() => this.#wiring.wire(system.holds(subject.property, before)));
  }

  /** Whether an obligation of the claim fails for this move. */
  fails(claim: Claim, { place }: Move): Wire {
    const failures = this.#encode(() => this.#obligations.at(claim, place)).map(({ context, goal }) => [
      this.#all(context),
      this.#wiring.wire(goal) ^ 1,
    ]);
    return this.#circuit.any(failures.map((parts) => this.#circuit.all(parts)));
  }

  before(relation: Relation): readonly Wire[] {
    return this.cellsIn(this.#obligations.before, relation);
  }

  after(relation: Relation): readonly Wire[] {
    return cached(this.#after, relation, () => {
      const results = this.moves.map(({ state }) => this.cellsIn(state, relation));
      return this.before(relation).map((old, cell) =>
        this.moves.reduce(
          (rest, { isChosen }, at) =>
            results[at]![cell] === old ? rest : this.#circuit.choice(isChosen, results[at]![cell]!, rest),
          old,
        ),
      );
    });
  }

  /** The cells of a relation in a state, in the order of a `Table`. */
  cellsIn(state: State, relation: Relation): readonly Wire[] {
    const { system, before } = this.#obligations;
    return cached(
      cached(this.#cells, state, () => new Map()),
      relation,
      () => {
        const formula = cached(this.#formulas, relation, () => lowered(this.#model, closedFormulaOf(relation))!);
        const read = allCodeIn(formula).flatMap((code) =>
          code.kind === "read" ? code.variable : code.kind === "sent" ? code.message : [],
        );
        if (state !== before && read.every((one) => state.get(slotOf(one)) === before.get(slotOf(one))))
          return this.before(relation);
        const { evaluator } = system;
        const [binders, body] =
          relation.sorts.length > 0 && formula.kind === "quantifier" ? [formula.binders, formula.body] : [[], formula];
        const tuples = combinations(binders.map(({ local }) => valuesOf(evaluator.types.declared(local.type))));
        return tuples.map((tuple) => {
          const frame = binders.reduce((outer, { local }, at) => withLocal(outer, local, tuple[at]!), frameOf(state));
          return this.#wiring.wire(this.#encode(() => evaluator.term(body, frame)));
        });
      },
    );
  }

  #encode<T>(work: () => T): T {
    const start = workSoFar();
    try {
      return withWorkLimit(maxWork, work);
    } finally {
      this.#budget.spend("listed value", workSoFar() - start + 1);
    }
  }

  #all(formulas: readonly Term[]): Wire {
    return this.#circuit.all(formulas.map((formula) => this.#wiring.wire(formula)));
  }
}
