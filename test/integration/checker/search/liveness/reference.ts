/**
 * A simple reference procedure for temporal formulas that uses no automata. It pairs each state of the interpreter's
 * graph with a guess of which temporal subformulas are true there (Lichtenstein and Pnueli, 1985), and keeps the steps
 * that are consistent with the guesses. A counterexample exists if a reachable strongly connected component is fair and
 * fulfils all eventualities.
 */
import type { Model } from "../../../../../src/language/ir/index.ts";
import { componentsOf, type Edges, edgesOf } from "./reference-components.ts";
import type { ReferenceGraph, ReferenceStep } from "./reference-graph.ts";

type Formula = Model["behaviours"]["properties"][number]["formula"];

/** The number of temporal subformulas. The number of guesses is exponential in it. */
export const temporalParts = (formula: Formula): number => temporalIn(formula).length;

export const temporalIn = (formula: Formula): Formula[] => [...new Set(occurrencesIn(formula))];

function occurrencesIn(formula: Formula): Formula[] {
  switch (formula.kind) {
    case "not":
      return temporalIn(formula.operand);
    case "always":
    case "eventually":
      return [formula, ...temporalIn(formula.operand)];
    case "until":
      return [formula, ...temporalIn(formula.left), ...temporalIn(formula.right)];
    case "and":
    case "or":
      return formula.operands.flatMap(temporalIn);
    default:
      return [];
  }
}

/** A graph without concrete states. */
export interface Walkable extends Pick<ReferenceGraph, "initial"> {
  readonly places: readonly Omit<ReferenceGraph["places"][number], "state" | "cut">[];
}

/** The product of states and guesses that is reachable from an initial node where the formula is false. */
interface Product {
  /** The graph vertex of each product node. */
  readonly vertexOf: readonly number[];
  readonly edges: Edges;
  /**
   * Bit masks for each edge: the fairness conditions that it satisfies, and the eventualities that it does not
   * postpone.
   */
  readonly fair: readonly number[];
  readonly kept: readonly number[];
}

/** Size limits, beyond which the result is "too large". */
const maxNodes = 60_000;
const maxEdges = 600_000;

export type ReferenceVerdict = "holds" | "violated" | "too large";

/**
 * Decides whether the formula holds on all fair behaviours. With `ignoringCuts`, steps that a bound or a constraint
 * cuts do not count as enabled.
 */
export function decideByReference(
  graph: Walkable,
  formula: Formula,
  fairness: readonly Pick<Model["behaviours"]["fairness"][number], "strength">[],
  ignoringCuts: boolean,
): ReferenceVerdict {
  const guessed = guess(graph, formula);
  if (!guessed) return "too large";
  const eventualities = 2 ** temporalIn(formula).length - 1;
  const { edges, vertexOf, fair, kept } = guessed;
  const { leaving, to, nodes } = edges;
  const enabled = (node: number) => graph.places[vertexOf[node]!]![ignoringCuts ? "enabledInside" : "enabled"];
  const part = new Int32Array(nodes);
  let parts = 0;
  const isGood = (members: readonly number[]): boolean => {
    parts += 1;
    for (const node of members) part[node] = parts;
    let [inner, taken, met] = [0, 0, 0];
    let [everywhere, somewhere] = [-1, 0];
    for (const node of members) {
      everywhere &= enabled(node);
      somewhere |= enabled(node);
      for (let at = leaving.offsets[node]!; at < leaving.offsets[node + 1]!; at++) {
        const edge = leaving.rows[at]!;
        if (part[to[edge]!] !== parts) continue;
        inner += 1;
        taken |= fair[edge]!;
        met |= kept[edge]!;
      }
    }
    if (inner === 0 || met !== eventualities) return false;
    for (const [at, { strength }] of fairness.entries()) {
      const bit = 1 << at;
      if ((taken & bit) !== 0 || ((strength === "weak" ? everywhere : somewhere) & bit) === 0) continue;
      if (strength === "weak") return false;
      const rest = members.filter((node) => (enabled(node) & bit) === 0);
      for (const smaller of componentsOf(rest, edges)) if (isGood(smaller)) return true;
      return false;
    }
    return true;
  };
  for (const members of componentsOf([...vertexOf.keys()], edges)) if (isGood(members)) return "violated";
  return "holds";
}

/** Builds the product, or returns undefined if it is too large. */
function guess({ places, initial }: Walkable, formula: Formula): Product | undefined {
  const temporal = temporalIn(formula);
  const positions = new Map(temporal.map((part, at) => [part, at]));
  const guesses = 2 ** temporal.length;
  const value = (part: Formula, at: number, step: ReferenceStep, guessed: number): boolean => {
    switch (part.kind) {
      case "constant":
        return part.value;
      case "state":
        return places[at]!.truth[part.atom]!;
      case "taken":
        return step.events.has(part.event);
      case "not":
        return !value(part.operand, at, step, guessed);
      case "and":
        return part.operands.every((operand) => value(operand, at, step, guessed));
      case "or":
        return part.operands.some((operand) => value(operand, at, step, guessed));
      default:
        return (guessed & (1 << positions.get(part)!)) !== 0;
    }
  };
  const vertexOf: number[] = [];
  const guessOf: number[] = [];
  const numbers = new Map<number, number>();
  const enter = (at: number, guessed: number): number => {
    const key = at * guesses + guessed;
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, vertexOf.length);
    guessOf.push(guessed);
    return vertexOf.push(at) - 1;
  };
  const pause: ReferenceStep = { to: 0, events: new Set(), fair: 0 };
  for (const at of initial)
    for (let guessed = 0; guessed < guesses; guessed++) if (!value(formula, at, pause, guessed)) enter(at, guessed);
  const [from, to, fair, kept]: number[][] = [[], [], [], []];
  // The possible next guesses depend on the current guess, the true atoms and the step's events.
  const truths = places.map(({ truth }) => truth.map(Number).join(""));
  const known = new Map<string, NextGuesses>();
  for (let node = 0; node < vertexOf.length; node++) {
    if (node > maxNodes || from!.length > maxEdges) return undefined;
    const [at, now] = [vertexOf[node]!, guessOf[node]!];
    for (const step of places[at]!.steps) {
      const key = `${now} ${truths[at]} ${[...step.events]}`;
      const onward = known.get(key) ?? nextGuesses(temporal, now, (part) => value(part, at, step, now));
      known.set(key, onward);
      for (const next of onward.guesses) {
        from!.push(node);
        to!.push(enter(step.to, next));
        fair!.push(step.fair);
        kept!.push(onward.kept);
      }
    }
  }
  return { vertexOf, edges: edgesOf(from!, to!, vertexOf.length), fair: fair!, kept: kept! };
}

export interface NextGuesses {
  /** The possible guesses at the next position, as bit masks. */
  readonly guesses: readonly number[];
  /** The eventualities that are not postponed. */
  readonly kept: number;
}

/** Computes the possible next guesses from the current guess and the truth values that it implies. */
export function nextGuesses(
  temporal: readonly Formula[],
  now: number,
  isTrue: (part: Formula) => boolean,
): NextGuesses {
  let kept = 0;
  let guesses: readonly number[] = [0];
  for (const [number, part] of temporal.entries()) {
    const bit = 1 << number;
    const guessed = (now & bit) !== 0;
    const nextValues = [false, true].filter((later) => {
      if (part.kind === "always") return guessed === (isTrue(part.operand) && later);
      if (part.kind === "eventually") return guessed === (isTrue(part.operand) || later);
      return part.kind === "until" && guessed === (isTrue(part.right) || (isTrue(part.left) && later));
    });
    if (nextValues.length === 0) return { guesses: [], kept };
    const withIt = nextValues.includes(true) ? guesses.map((next) => next | bit) : [];
    guesses = nextValues.includes(false) ? guesses.concat(withIt) : withIt;
    if (part.kind === "always" && (guessed || !isTrue(part.operand))) kept |= bit;
    if (part.kind === "eventually" && (!guessed || isTrue(part.operand))) kept |= bit;
    if (part.kind === "until" && (!guessed || isTrue(part.right))) kept |= bit;
  }
  return { guesses, kept };
}
