/**
 * Decides whether a finite prefix determines the value of a temporal formula for every continuation. It validates
 * prefixes found in the state graph, and is independent of the graph and of automata. Three-valued evaluation, with the
 * future unknown, is usually enough. If subformulas can contradict each other (`◇ a` and `□ ¬a`), a small tableau
 * checks which continuations are satisfiable.
 */

import { InternalError, unreachable } from "../../../base/support/index.ts";
import type { Behaviours, Formula } from "../../../language/ir/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import type { Reaching } from "./behaviour.ts";
import { stateAt, type Trace } from "./trace.ts";

type Known = boolean | undefined;

/** The tableau is exponential in the number of temporal subformulas and literals, so both are limited. */
const maxTemporal = 7;
const maxLiterals = 9;

/**
 * Returns the value that the formula has on every behaviour that starts with `trace`. Undefined if it depends on the
 * continuation or could not be determined.
 */
export function valueOfPrefix(
  trace: Trace,
  formula: Formula,
  behaviours: Behaviours,
  machine: Machine,
  reaching: Reaching,
): Known {
  const count = trace.steps.length;
  const positions = Array.from({ length: count + 1 }, (_none, at) => {
    const state = stateAt(trace, at);
    const label = trace.steps[at]?.label;
    return new Map(
      literalsIn(formula).map((literal): readonly [string, Known] => {
        const name = nameOf(literal);
        if (literal.kind === "canReach") return [name, reaching(literal.goal, state)];
        if (literal.kind === "taken") {
          const patterns = behaviours.events[literal.event] ?? [];
          // After the last state, the behaviour may stutter first, so no event counts as taken.
          return [name, label !== undefined && patterns.some((pattern) => machine.fits(pattern, label))];
        }
        const result = machine.evaluate(behaviours.atoms[literal.atom]!, state);
        return [name, "value" in result ? result.value : undefined];
      }),
    );
  });
  return decided(formula, positions);
}

type Positions = readonly ReadonlyMap<string, Known>[];

function decided(formula: Formula, positions: Positions): Known {
  const plain = evaluated(formula, positions);
  if (plain !== undefined) return plain;
  if (!isSmall(formula)) return decidedInParts(formula, positions);
  const names = [...new Set(literalsIn(formula).map(nameOf))];
  const temporal = [...new Set(temporalIn(formula))];
  const guesses = new Tableau(temporal, names);
  const canBe = (value: boolean) => guesses.isSatisfiable(formula, value, positions);
  return canBe(true) ? (canBe(false) ? undefined : true) : false;
}

/**
 * Splits a formula that is too large for the tableau. One part, such as the conjunct about one member, may decide it.
 */
function decidedInParts(formula: Formula, positions: Positions): Known {
  if (formula.kind === "not") return not(decided(formula.operand, positions));
  if (formula.kind === "and" || formula.kind === "or") {
    const { kind, operands } = formula;
    // Group each operand with those that share a literal with it, because they may contradict it.
    const groups = operands.map((operand): Formula => {
      const names = literalsIn(operand).map(nameOf);
      const near = operands.filter((other) => literalsIn(other).some((literal) => names.includes(nameOf(literal))));
      const group = { kind, operands: near };
      return near.length > 1 && isSmall(group) ? group : operand;
    });
    return (kind === "and" ? and : or)(groups.map((group) => decided(group, positions)));
  }
  if (formula.kind !== "always" && formula.kind !== "eventually") return undefined;
  const kind = formula.kind === "always" ? "and" : "or";
  const operands = partsOf(formula.operand).map((operand) => ({ ...formula, operand }));
  return formula.operand.kind === kind ? decidedInParts({ kind, operands }, positions) : undefined;
}

const isSmall = (formula: Formula): boolean =>
  new Set(temporalIn(formula)).size <= maxTemporal && new Set(literalsIn(formula).map(nameOf)).size <= maxLiterals;

type Literal = Extract<Formula, { readonly kind: "state" | "taken" | "canReach" }>;

const nameOf = (literal: Literal): string => JSON.stringify(literal);

function partsOf(formula: Formula): readonly Formula[] {
  switch (formula.kind) {
    case "not":
    case "always":
    case "eventually":
      return [formula.operand];
    case "and":
    case "or":
      return formula.operands;
    case "until":
      return [formula.left, formula.right];
    case "constant":
    case "state":
    case "taken":
    case "canReach":
      return [];
  }
}

function literalsIn(formula: Formula): readonly Literal[] {
  if (formula.kind === "state" || formula.kind === "taken" || formula.kind === "canReach") return [formula];
  return partsOf(formula).flatMap(literalsIn);
}

function temporalIn(formula: Formula): readonly Formula[] {
  const inner = partsOf(formula).flatMap(temporalIn);
  const isTemporal = formula.kind === "always" || formula.kind === "eventually" || formula.kind === "until";
  return isTemporal ? [formula, ...inner] : inner;
}

const not = (value: Known): Known => (value === undefined ? undefined : !value);
const or = (values: readonly Known[]): Known =>
  values.includes(true) ? true : values.includes(undefined) ? undefined : false;
const and = (values: readonly Known[]): Known => not(or(values.map(not)));

/** Evaluates the formula at the first position in three-valued logic. Everything after the last position is unknown. */
function evaluated(formula: Formula, positions: Positions): Known {
  const values = (part: Formula): readonly Known[] => {
    const backwards = (rule: (at: number, later: Known) => Known): readonly Known[] => {
      const found: Known[] = positions.map(() => undefined);
      for (let at = positions.length - 1; at >= 0; at--) found[at] = rule(at, found[at + 1]);
      return found;
    };
    switch (part.kind) {
      case "constant":
        return positions.map(() => part.value);
      case "not":
        return values(part.operand).map(not);
      case "and":
      case "or": {
        const lists = part.operands.map(values);
        return positions.map((_position, at) => (part.kind === "and" ? and : or)(lists.map((list) => list[at])));
      }
      case "always": {
        const now = values(part.operand);
        return backwards((at, later) => and([now[at], later]));
      }
      case "eventually": {
        const now = values(part.operand);
        return backwards((at, later) => or([now[at], later]));
      }
      case "until": {
        const [left, right] = [values(part.left), values(part.right)];
        return backwards((at, later) => or([right[at], and([left[at], later])]));
      }
      case "state":
      case "taken":
      case "canReach":
        return positions.map((position) => position.get(nameOf(part)));
      default:
        return unreachable(part);
    }
  };
  return values(formula)[0];
}

/**
 * Returns the value of a temporal subformula at this position if it is false at the next position, and if it is true
 * there.
 */
function rangeOf(part: Formula, isTrue: (inner: Formula) => boolean): readonly [boolean, boolean] {
  switch (part.kind) {
    case "always":
      return [false, isTrue(part.operand)];
    case "eventually":
      return [isTrue(part.operand), true];
    case "until":
      return [isTrue(part.right), isTrue(part.right) || isTrue(part.left)];
    default:
      throw new InternalError("only temporal subformulas are guessed");
  }
}

/** The values of all literals in one state and the step from it. */
type Letter = ReadonlyMap<string, boolean>;

/**
 * A tableau transition. The next guess must satisfy `(next & mask) === bits`. `kept` has a bit for each eventuality
 * that is not postponed.
 */
interface Transition {
  readonly mask: number;
  readonly bits: number;
  readonly kept: number;
}

/**
 * A tableau. Each node is a guess, as a bit set, of which temporal subformulas are true at a position. A guess is alive
 * if some behaviour realizes it.
 */
class Tableau {
  readonly #temporal: readonly Formula[];
  readonly #names: readonly string[];
  #alive: readonly number[];

  constructor(temporal: readonly Formula[], names: readonly string[]) {
    this.#temporal = temporal;
    this.#names = names;
    this.#alive = Array.from({ length: 2 ** temporal.length }, (_none, guess) => guess);
    const letters = this.#letters(new Map());
    const transition = this.#alive.map((guess) => {
      const candidates = letters.flatMap((letter) => this.#transition(guess, letter) ?? []);
      return [
        ...new Map(
          candidates.map((transition) => [`${transition.mask} ${transition.bits} ${transition.kept}`, transition]),
        ).values(),
      ];
    });
    for (let before = -1; before !== this.#alive.length; ) {
      before = this.#alive.length;
      // The mask 0 removes guesses that have no successor at all.
      for (const eventuality of [0, ...temporal.map((_part, at) => 1 << at)]) this.#keep(transition, eventuality);
    }
  }

  /** Whether some behaviour with this prefix gives the formula this value. */
  isSatisfiable(formula: Formula, value: boolean, positions: readonly ReadonlyMap<string, Known>[]): boolean {
    let guesses: ReadonlySet<number> | undefined;
    for (const position of positions) {
      const letters = this.#letters(position);
      const next = new Set<number>();
      for (const guess of guesses ?? Array.from({ length: 2 ** this.#temporal.length }, (_none, at) => at)) {
        for (const letter of letters) {
          if (!guesses && this.#isTrue(formula, guess, letter) !== value) continue;
          const transition = this.#transition(guess, letter);
          if (transition)
            for (const after of this.#alive) if ((after & transition.mask) === transition.bits) next.add(after);
        }
      }
      guesses = next;
    }
    return guesses !== undefined && guesses.size > 0;
  }

  /** Keeps only the guesses that can reach a transition that fulfils the eventuality. */
  #keep(transition: readonly (readonly Transition[])[], eventuality: number): void {
    const found = new Set<number>();
    for (let before = -1; before !== found.size; ) {
      before = found.size;
      for (const guess of this.#alive) {
        const leads = ({ mask, bits, kept }: Transition) =>
          this.#alive.some(
            (next) => (next & mask) === bits && ((kept & eventuality) === eventuality || found.has(next)),
          );
        if (!found.has(guess) && (transition[guess] as readonly Transition[]).some(leads)) found.add(guess);
      }
    }
    this.#alive = [...found];
  }

  /** Returns all letters that agree with the known values. */
  #letters(known: ReadonlyMap<string, Known>): readonly Letter[] {
    let letters: readonly Letter[] = [new Map()];
    for (const name of this.#names) {
      const value = known.get(name);
      const values = value === undefined ? [false, true] : [value];
      letters = letters.flatMap((letter) => values.map((one) => new Map([...letter, [name, one]])));
    }
    return letters;
  }

  /** Returns the transition from a guess on a letter, or undefined if they are inconsistent. */
  #transition(guess: number, letter: Letter): Transition | undefined {
    let [mask, bits, kept] = [0, 0, 0];
    for (const [at, part] of this.#temporal.entries()) {
      const bit = 1 << at;
      const isGuessed = (guess & bit) !== 0;
      const isTrue = (inner: Formula) => this.#isTrue(inner, guess, letter);
      const [low, high] = rangeOf(part, isTrue);
      if (low !== isGuessed && high !== isGuessed) return undefined;
      if (low !== high) {
        mask |= bit;
        if (isGuessed) bits |= bit;
      }
      const isPostponed = part.kind === "always" ? !isGuessed && high : isGuessed && !low;
      if (!isPostponed) kept |= bit;
    }
    return { mask, bits, kept };
  }

  #isTrue(formula: Formula, guess: number, letter: Letter): boolean {
    switch (formula.kind) {
      case "constant":
        return formula.value;
      case "not":
        return !this.#isTrue(formula.operand, guess, letter);
      case "and":
        return formula.operands.every((part) => this.#isTrue(part, guess, letter));
      case "or":
        return formula.operands.some((part) => this.#isTrue(part, guess, letter));
      case "state":
      case "taken":
      case "canReach":
        return letter.get(nameOf(formula)) === true;
      case "always":
      case "eventually":
      case "until":
        return (guess & (1 << this.#temporal.indexOf(formula))) !== 0;
    }
  }
}
