/**
 * Encodes the tail of a fair behaviour that violates a temporal property. The tail starts so late that whatever happens
 * in it happens infinitely often. Its positions are called moments. There, □ means "at all moments" and ◇ means "at some
 * moment", so the order of the moments does not matter.
 *
 * For example, a violation of `∀ p ∈ Client: p.waits ⇝ p.served` has a witness p, and a position at which p waits. From
 * there on, and so at all moments, p is not served. That p still waits in the tail needs a proof.
 */
import {
  type Action,
  allCodeIn,
  type FairnessFamily,
  type Local,
  type Model,
  type ProgressProperty,
  type Stmt,
} from "../../language/ir/index.ts";
import { all, and, call, exists, not, or, type Sort, type Term, True, uniqueSuffix } from "../logic/index.ts";
import { isDefined } from "./errors.ts";
import { agree, type Fairness } from "./fairness.ts";
import { refuse } from "./limits.ts";
import { arbitrary } from "./quantifiers.ts";
import {
  type Condition,
  guessedConditions,
  guessedRanks,
  partsOfState,
  type Rank,
  rankOfCondition,
  writtenRank,
} from "./ranks.ts";
import { mapValues } from "./shapes.ts";
import type { Frame, Slot, State } from "./state.ts";
import type { System } from "./system.ts";
import { type Atom, evaluate, type Formula, hasValues, lastingPartOf, negationOf } from "./temporal.ts";
import type { Value } from "./values.ts";

/** What a violation says of one position of its behaviour, which may be before the tail. */
export interface Position {
  readonly witnesses: readonly (readonly [Local, Value])[];
  /** These hold at the position. */
  readonly now: readonly Atom[];
  /** These hold at the position, and at all later ones. */
  readonly always: readonly Formula[];
  /** Positions that are not before this one. */
  readonly later: readonly Position[];
}

const anywhere: Position = { witnesses: [], now: [], always: [], later: [] };
const maxCases = 64;

const merged = (a: Position, b: Position): Position => ({
  witnesses: [...a.witnesses, ...b.witnesses],
  now: [...a.now, ...b.now],
  always: [...a.always, ...b.always],
  later: [...a.later, ...b.later],
});

/** One of the results describes any position at which the formula holds. */
function casesOf(formula: Formula): readonly Position[] {
  switch (formula.kind) {
    case "atom":
      return [{ ...anywhere, now: [formula] }];
    case "always":
      return [{ ...anywhere, always: [formula.body] }];
    case "eventually":
      return casesOf(formula.body).map((one) => ({ ...anywhere, later: [one] }));
    case "or":
      return formula.parts.flatMap(casesOf);
    case "and":
      return formula.parts.map(casesOf).reduce((some, others) => {
        if (some.length * others.length > maxCases) refuse(`a formula that can fail in more than ${maxCases} ways`);
        return some.flatMap((a) => others.map((b) => merged(a, b)));
      });
    case "exists": {
      const value = arbitrary(formula.shape, { name: formula.local.name + uniqueSuffix(), operands: [] }, true);
      const bound: Position = { ...anywhere, witnesses: [[formula.local, value]], now: [formula.member(value)] };
      return casesOf(formula.at(value)).map((one) => merged(bound, one));
    }
    case "forall":
      return [{ ...anywhere, later: [{ ...anywhere, always: [lastingPartOf(formula)] }] }];
  }
}

const positionsFrom = (start: Position): readonly Position[] => [start, ...start.later.flatMap(positionsFrom)];

/** What a formula says of the state in which it holds. In the tail, `◇ □ A` says as much as `□ A`. */
const presentPartOf = (formula: Formula, state: State, isInTail: boolean): Term =>
  evaluate(formula, state, ({ kind, body }) => {
    if (kind === "always") return presentPartOf(body, state, isInTail);
    return isInTail ? presentPartOf(lastingPartOf(body), state, isInTail) : True;
  });

/** The atoms directly under a ◇ that hold at some moment if the formula does. */
function recurringIn(formula: Formula, isUnderEventually: boolean): readonly Atom[] {
  if (formula.kind === "and") return formula.parts.flatMap((part) => recurringIn(part, isUnderEventually));
  if ("body" in formula) return recurringIn(formula.body, formula.kind === "eventually");
  return formula.kind === "atom" && isUnderEventually ? [formula] : [];
}

/** Each behaviour that violates the property has one of these tails. */
export function tailsOf(system: System, fairness: Fairness, property: ProgressProperty): readonly Tail[] {
  refuseUnseenChanges(system.evaluator.model);
  system.evaluator.model.progress!.fairness.forEach(refuseMixedRecovery);
  const negation = negationOf(property.formula, system.evaluator);
  return casesOf(negation).map((start) => new Tail(system, fairness, start, property));
}

/** Fairness counts the steps that change the state, so the encoding and the checker must agree on which do. */
function refuseUnseenChanges({ networks, histories, progress }: Model): void {
  // The positions in a channel change even if its contents do not.
  const fifo = networks.find(({ discipline }) => discipline === "fifo");
  if (fifo) refuse("a FIFO network with a temporal property", fifo.span);
  // A whole operation may change nothing but the monitor of `linearizable`, which the encoding lacks.
  for (const { events } of histories)
    for (const { action } of progress!.fairness.flatMap(({ steps }) => steps)) {
      const kinds = new Set(allCodeIn(action).flatMap((code) => events.get(code as Stmt)?.kind ?? []));
      if (kinds.size > 1) refuse("a fair action with both `invoke` and `respond`", action.span);
    }
}

/**
 * `(Node.win | heal)` is one condition. A budget of 0 removes `heal`, which leaves one condition for each node, and those
 * do not imply the joint one. A proof would cover both budgets with the same family.
 */
function refuseMixedRecovery({ steps, span }: FairnessFamily): void {
  const differIn = (part: "kind" | "process") => new Set(steps.map(({ action }) => action[part])).size > 1;
  const recovery = steps.find(({ action }) => ["restart", "heal", "resume"].includes(action.kind));
  if (recovery && differIn("kind") && differIn("process"))
    refuse(`a fairness group that joins \`${recovery.action.kind}\` with the steps of other processes`, span);
}

const Moment: Sort = { name: "Moment", role: "other" };

/** Whether no part of the property is a model error in this state. */
export function isPropertyDefined(system: System, { formula }: ProgressProperty, state: State): Term {
  return hasValues(negationOf(formula, system.evaluator), state, (test) =>
    exists(Moment, (moment) => and(...system.wellTyped(system.anyState([moment])), test(system.anyState([moment])))),
  );
}

/** What is known of a tail. The caller changes `facts`, `idle`, `settled`, `constant` and `moving` only as it has proved. */
export class Tail {
  readonly start: Position;
  /** The values of the bound names for which the property fails. */
  readonly witnesses: ReadonlyMap<Local, Value>;
  /** The conditions that hold at some position before or in the tail. */
  readonly once: readonly Condition[];
  /** Conditions that may last from such a position on. */
  readonly guesses: readonly Condition[];
  readonly ranks: readonly Rank[];
  /** For some of the ranks: a condition that holds at some moment, and so at all if the rank is settled. */
  readonly recurring: ReadonlyMap<Rank, Condition>;

  /** Conditions that hold at all moments. */
  readonly facts = new Set<Condition>();
  /** The families of which no fairness condition is surely enabled at any moment. */
  readonly idle = new Set<FairnessFamily>();
  /** The ranks and the slots that have the same value at all moments. */
  readonly settled = new Set<Rank>();
  readonly constant = new Set<Slot>();
  /** The actions that may change the state in the tail. */
  readonly moving: Set<Action>;

  readonly #system: System;
  readonly #fairness: Fairness;
  /** Holds at all moments. */
  readonly #formula: Formula;
  readonly #frameAt: (state: State) => Frame;

  constructor(system: System, fairness: Fairness, start: Position, { ranks }: ProgressProperty) {
    const { evaluator } = system;
    const positions = positionsFrom(start);
    const witnesses = new Map(positions.flatMap((one) => one.witnesses));
    const locals = new Map([...witnesses].map(([{ id }, value]) => [id, value]));
    const parts = partsOfState(evaluator, witnesses);
    this.#system = system;
    this.#fairness = fairness;
    this.#formula = {
      kind: "and",
      parts: positions.flatMap(({ always, now }) => [...now.map(lastingPartOf), ...always]),
    };
    this.#frameAt = (state) => ({ state, old: state, locals });
    this.start = start;
    this.witnesses = witnesses;
    this.once = positions.flatMap(({ now }) => now.filter(({ isRigid }) => !isRigid));
    this.guesses = parts.flatMap(guessedConditions);
    this.recurring = new Map(recurringIn(this.#formula, false).map((atom) => [rankOfCondition(atom), atom]));
    this.ranks = [
      ...parts.flatMap((part) => guessedRanks(part, evaluator)),
      ...ranks.map((rank) => writtenRank(rank, this.#frameAt, evaluator)),
      ...this.recurring.keys(),
    ];
    this.moving = new Set(evaluator.model.actions);
  }

  /** What the violation says of each state from this position on. */
  from({ now, always }: Position): Condition {
    const formula: Formula = { kind: "and", parts: [...now.map(lastingPartOf), ...always] };
    return { name: "the violation", holds: (state) => presentPartOf(formula, state, false) };
  }

  /** What is known of the state at any moment. */
  at(state: State): readonly Term[] {
    return [presentPartOf(this.#formula, state, true), ...[...this.facts].map(({ holds }) => holds(state))];
  }

  /** What `idle` adds to `at`, for a state that is arbitrary in the sense of `Fairness.isEnabled`. */
  idleAt(state: State): readonly Term[] {
    return [...this.idle].map((family) => this.#fairness.isIdle(family, state));
  }

  /** An arbitrary state that is the result of a step if `isSame` holds. */
  copyOf(before: State, after: State): { readonly state: State; readonly isSame: Term } {
    const changed = [...after.keys()].filter((slot) => after.get(slot) !== before.get(slot));
    const next = this.#system.anyState([call("next", Moment)]);
    const state = mapValues(next, (value, slot) => (changed.includes(slot) ? value : before.get(slot)!));
    return { state, isSame: agree(state, after, changed) };
  }

  /** What is known of a step between two moments. */
  ofStep(before: State, after: State): readonly Term[] {
    const known = [...this.#between(before, after), ...this.idleAt(before)];
    if (this.idle.size === 0) return known;
    const { state, isSame } = this.copyOf(before, after);
    return [...known, isSame, ...this.idleAt(state)];
  }

  /** What is known of the states at any two moments, apart from `idle`. */
  #between(a: State, b: State): readonly Term[] {
    const mayDiffer = ({ slot }: Rank) => !slot || (a.get(slot) !== b.get(slot) && !this.constant.has(slot));
    return [
      ...this.at(a),
      ...this.at(b),
      ...[...this.settled].filter(mayDiffer).flatMap(({ isAtMost }) => [isAtMost(a, b), isAtMost(b, a)]),
      agree(a, b, this.constant),
    ];
  }

  areRanksDefined(state: State): Term {
    return all(this.ranks.map(({ written }) => isDefined(written, this.#frameAt(state), this.#system.evaluator)));
  }

  /** Whether the tail can consist of this state alone, apart from fairness. */
  canStayIn(state: State): Term {
    const holds = (formula: Formula): Term => evaluate(formula, state, ({ body }) => holds(body));
    return and(...this.at(state), holds(this.#formula));
  }

  /** Formulas that are satisfiable if the tail exists. `invariants` hold in every reachable state. */
  description(families: readonly FairnessFamily[], invariants: (state: State) => readonly Term[]): readonly Term[] {
    const [system, fairness] = [this.#system, this.#fairness];
    const shared = system.anyState();
    const stateAt = (moment: Term): State =>
      mapValues(system.anyState([moment]), (value, slot) => (this.constant.has(slot) ? shared.get(slot)! : value));
    const ever = (test: (state: State) => Term) => exists(Moment, (moment) => test(stateAt(moment)));
    const throughout = (test: (state: State) => Term) => not(ever((state) => not(test(state))));
    const holds = (formula: Formula, state: State): Term =>
      evaluate(formula, state, ({ kind, body }) =>
        (kind === "always" ? throughout : ever)((other) => holds(body, other)),
      );
    const first = stateAt(call("first", Moment));
    const known = (state: State) => [...this.#between(first, state), ...this.idleAt(state)];
    const facts = (state: State) => [...invariants(state), ...known(state), holds(this.#formula, state)];

    // This means the same as `ever`, but gives the solver the terms that it needs.
    const sometime = (test: (state: State) => Term) => ever((state) => and(test(state), ...known(state)));
    // A fair step leads to another moment. That is expensive, and matters only if it enables another condition.
    const isMoment = (state: State) => (families.length > 1 ? ever((other) => agree(other, state)) : True);
    const isMet = (family: FairnessFamily): Term =>
      fairness.everyCondition(family, (key) => {
        const steps = family.steps.filter(({ action }) => this.moving.has(action));
        const isTaken = (state: State) =>
          fairness.isTaken(steps, key, state, (after) => and(...this.#between(state, after), isMoment(after)));
        const isDisabled = (state: State) => not(fairness.isEnabled(family, key, state));
        return or((family.strength === "weak" ? sometime : throughout)(isDisabled), sometime(isTaken));
      });
    const isStill = this.constant.size === shared.size;
    return [...facts(first), isStill ? True : throughout((state) => all(facts(state))), ...families.map(isMet)];
  }
}
