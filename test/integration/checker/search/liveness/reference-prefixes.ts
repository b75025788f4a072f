/**
 * A simple reference procedure that decides whether some finite path makes a formula false regardless of what follows.
 * It tracks every guess of which temporal subformulas are true. The formula is refuted when no satisfiable guess
 * remains.
 */
import type { Model } from "../../../../../src/language/ir/index.ts";
import { nextGuesses, temporalIn, type Walkable } from "./reference.ts";
import { componentsOf, edgesOf } from "./reference-components.ts";

type Formula = Model["behaviours"]["properties"][number]["formula"];
/** The truth value of each predicate and event at one position. */
type Letter = (part: Extract<Formula, { readonly kind: "state" | "taken" }>) => boolean;

const maxTemporal = 6;
const maxLiterals = 7;
const maxNodes = 100_000;

export function hasRefutingPrefix({ places, initial }: Walkable, formula: Formula): boolean | "too large" {
  const temporal = temporalIn(formula);
  const literals = [...new Set(literalsIn(formula))];
  if (temporal.length > maxTemporal || literals.length > maxLiterals) return "too large";
  const positions = new Map(temporal.map((part, at) => [part, at]));
  const isTrue = (part: Formula, guess: number, letter: Letter): boolean => {
    switch (part.kind) {
      case "constant":
        return part.value;
      case "state":
      case "taken":
        return letter(part);
      case "not":
        return !isTrue(part.operand, guess, letter);
      case "and":
        return part.operands.every((operand) => isTrue(operand, guess, letter));
      case "or":
        return part.operands.some((operand) => isTrue(operand, guess, letter));
      default:
        return (guess & (1 << positions.get(part)!)) !== 0;
    }
  };
  const onward = (guess: number, letter: Letter) => nextGuesses(temporal, guess, (part) => isTrue(part, guess, letter));
  const guesses = Array.from({ length: 2 ** temporal.length }, (_none, at) => at);
  const possible = possibleAmong(guesses, literals, onward);
  const seen = new Set<string>();
  const waiting: { readonly at: number; readonly left: readonly number[] }[] = [];
  const enter = (at: number, left: readonly number[]) => {
    const key = `${at}:${left.join()}`;
    if (!seen.has(key)) waiting.push({ at, left });
    seen.add(key);
  };
  const letterOf =
    (at: number, events: ReadonlySet<number>): Letter =>
    (part) =>
      part.kind === "state" ? places[at]!.truth[part.atom]! : events.has(part.event);
  // `left` holds the remaining guesses at this node. It is undefined at the start, where any guess that satisfies the
  // formula is allowed.
  const after = (at: number, events: ReadonlySet<number>, left: readonly number[] | undefined): readonly number[] => {
    const letter = letterOf(at, events);
    const found = new Set<number>();
    for (const guess of left ?? guesses.filter((item) => isTrue(formula, item, letter)))
      for (const next of onward(guess, letter).guesses) if (possible.has(next)) found.add(next);
    return [...found].sort((a, b) => a - b);
  };
  // A behaviour may stutter in its initial state.
  for (const at of initial) enter(at, after(at, new Set(), undefined));
  for (const { at, left } of waiting) {
    if (left.length === 0) return true;
    if (waiting.length > maxNodes) return "too large";
    for (const step of places[at]!.steps) enter(step.to, after(at, step.events, left));
  }
  return false;
}

function literalsIn(formula: Formula): readonly string[] {
  switch (formula.kind) {
    case "state":
    case "taken":
      return [JSON.stringify(formula)];
    case "not":
    case "always":
    case "eventually":
      return literalsIn(formula.operand);
    case "and":
    case "or":
      return formula.operands.flatMap(literalsIn);
    case "until":
      return [...literalsIn(formula.left), ...literalsIn(formula.right)];
    default:
      return [];
  }
}

/** The guesses that some infinite word satisfies, if predicates and events can take any values. */
function possibleAmong(
  guesses: readonly number[],
  literals: readonly string[],
  onward: (guess: number, letter: Letter) => ReturnType<typeof nextGuesses>,
): ReadonlySet<number> {
  const [from, to, kept]: [number[], number[], number[]] = [[], [], []];
  const bitOf = new Map<Formula, number>();
  const isIn = (bits: number, part: Formula) => {
    if (!bitOf.has(part)) bitOf.set(part, 1 << literals.indexOf(JSON.stringify(part)));
    return (bits & bitOf.get(part)!) !== 0;
  };
  for (const guess of guesses) {
    for (let bits = 0; bits < 2 ** literals.length; bits++) {
      const successors = onward(guess, (part) => isIn(bits, part));
      for (const next of successors.guesses) {
        from.push(guess);
        to.push(next);
        kept.push(successors.kept);
      }
    }
  }
  const found = new Set<number>();
  for (const part of componentsOf(guesses, edgesOf(from, to, guesses.length))) {
    const inner = [...from.keys()].filter((edge) => part.includes(from[edge]!) && part.includes(to[edge]!));
    const all = inner.reduce((bits, edge) => bits | kept[edge]!, 0);
    if (inner.length > 0 && all === guesses.length - 1) for (const guess of part) found.add(guess);
  }
  for (let before = -1; before !== found.size; ) {
    before = found.size;
    for (const edge of from.keys()) if (found.has(to[edge]!)) found.add(from[edge]!);
  }
  return found;
}
