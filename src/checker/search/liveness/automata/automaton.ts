/**
 * Translates a formula into a generalized Büchi automaton with transition-based acceptance. A state is a set of
 * obligations (formulas that must hold), and a transition reads a letter and yields the next obligations (see
 * `tableau.ts`). Each `until` has an acceptance set: the transitions that do not postpone it. A behaviour is accepted
 * if some run takes a transition from every set infinitely often.
 *
 * An automaton is specialized to one graph. It reads only letters that occur in the graph and, if it would still have
 * many states, only in orders that occur there.
 */

import type { Supervisor } from "../../../../base/support/index.ts";
import type { NormalFormula } from "../formulas/formula.ts";
import type { Alphabet, LetterGraph } from "./alphabet.ts";
import { Tableau, TooManyBranches } from "./tableau.ts";
import { stronglyConnectedComponents } from "./tarjan.ts";

export interface Transition {
  readonly target: number;
  /** The acceptance sets that contain this transition. */
  readonly sets: readonly number[];
}

/** Transitions by letter. Letters that are never read in the state are absent. */
type Moves = ReadonlyMap<number, readonly Transition[]>;

export interface Automaton {
  /** The transitions of each state. */
  readonly moves: readonly Moves[];
  /** The state with no obligations, which loops on every letter. */
  readonly acceptAllState: number | undefined;
  readonly initial: number;
  /** Whether the initial state has a self-loop on every letter. */
  readonly initialLoops: boolean;
  readonly setCount: number;
  /**
   * The strongly connected components in topological order. `accepts` is true if an accepting run can stay in the
   * component.
   */
  readonly components: readonly { readonly states: readonly number[]; readonly accepts: boolean }[];
}

/** Size limits. Construction gives up beyond them. */
const maxStates = 20_000;
const maxTransitions = 300_000;
/** Above this number of states, it pays to scan the graph for the orders in which letters occur. */
const smallAutomatonStates = 50;
const workBetweenPauses = 1_000;

type BuildResult = Promise<Automaton | "large" | undefined>;

/**
 * Builds the automaton for the graph of `letters`. Returns "large" if it exceeds the limits, or undefined if stopped.
 */
export const automatonOf = (formula: NormalFormula, letters: Alphabet, watch: Supervisor): BuildResult =>
  withinLimits(formula, async () => {
    const small = await buildAutomaton(formula, letters, letters.unordered, smallAutomatonStates, watch);
    if (small !== "large") return small;
    const outline = await letters.ordered(watch);
    return outline && (await buildAutomaton(formula, letters, outline, maxStates, watch));
  });

/** Builds the automaton over all possible letters, including those that do not occur in the graph. */
export const automatonOverAllLetters = (formula: NormalFormula, letters: Alphabet, watch: Supervisor): BuildResult =>
  withinLimits(formula, async () => {
    const outline = letters.allLetters;
    return outline ? buildAutomaton(formula, letters, outline, maxStates, watch) : "large";
  });

/** Handles the constant formulas directly, and turns a tableau with too many branches into "large". */
async function withinLimits(formula: NormalFormula, build: () => BuildResult): BuildResult {
  if (formula.kind === "true") return universalAutomaton;
  if (formula.kind === "false") return emptyAutomaton;
  try {
    return await build();
  } catch (error) {
    if (error instanceof TooManyBranches) return "large";
    throw error;
  }
}

const emptyAutomaton: Automaton = {
  moves: [],
  acceptAllState: undefined,
  initial: -1,
  initialLoops: false,
  setCount: 0,
  components: [],
};
const universalAutomaton: Automaton = {
  moves: [new Map()],
  acceptAllState: 0,
  initial: 0,
  initialLoops: true,
  setCount: 0,
  components: [{ states: [0], accepts: true }],
};

/** A transition before the acceptance sets are assigned. */
interface Draft {
  readonly target: number;
  readonly postponed: bigint;
}

async function buildAutomaton(
  formula: NormalFormula,
  letters: Alphabet,
  outline: LetterGraph,
  stateLimit: number,
  watch: Supervisor,
): Promise<Automaton | "large" | undefined> {
  const tableau = new Tableau(letters);
  const obligations: bigint[] = [];
  const numbers = new Map<bigint, number>();
  const drafts: Map<number, readonly Draft[]>[] = [];
  const numberOf = (set: bigint): number => {
    const known = numbers.get(set);
    if (known !== undefined) return known;
    drafts.push(new Map());
    numbers.set(set, obligations.length);
    return obligations.push(set) - 1;
  };
  const initial = numberOf(tableau.obligationsOf(formula));
  const groups = outline.edges.length;
  const seen = new Set<number>(outline.initial.map((group) => initial * groups + group));
  let work = 0;
  let count = 0;
  for (const node of seen) {
    const state = Math.floor(node / groups);
    for (const { letter, to } of outline.edges[node % groups] ?? []) {
      if (++work >= workBetweenPauses) {
        if (await watch.pause()) return undefined;
        work = 0;
      }
      let moves = drafts[state]?.get(letter);
      if (!moves) {
        const ways = tableau.branches(obligations[state] as bigint, letter);
        moves = ways.map(({ next, postponed }) => ({ target: numberOf(next), postponed }));
        drafts[state]?.set(letter, moves);
        count += moves.length;
        work += moves.length;
        if (obligations.length > stateLimit || count > maxTransitions) return "large";
      }
      for (const { target } of moves) seen.add(target * groups + to);
    }
  }
  return trim(withAcceptanceSets(drafts, initial, numbers.get(0n)));
}

type Plain = Omit<Automaton, "components" | "initialLoops">;

function withAcceptanceSets(
  drafts: readonly Map<number, readonly Draft[]>[],
  initial: number,
  acceptAllState: number | undefined,
): Plain {
  let postponed = 0n;
  for (const moves of drafts) for (const list of moves.values()) for (const move of list) postponed |= move.postponed;
  const untils: bigint[] = [];
  for (let bit = 1n; bit <= postponed; bit <<= 1n) if ((postponed & bit) !== 0n) untils.push(bit);
  const known = new Map<bigint, readonly number[]>();
  const setsOf = (without: bigint): readonly number[] => {
    const sets = known.get(without) ?? [...untils.keys()].filter((at) => ((untils[at] as bigint) & without) === 0n);
    known.set(without, sets);
    return sets;
  };
  const moves = drafts.map(
    (byLetter) =>
      new Map(
        [...byLetter].map(([letter, list]) => [
          letter,
          list.map(({ target, postponed: without }): Transition => ({ target, sets: setsOf(without) })),
        ]),
      ),
  );
  return { moves, initial, acceptAllState, setCount: untils.length };
}

/**
 * Merges states with identical transitions, for small automata only. Each state adds a copy of the graph to the
 * product.
 */
function mergeEquivalentStates(automaton: Plain): Plain {
  let { moves, initial, acceptAllState } = automaton;
  while (moves.length <= smallAutomatonStates) {
    const first = new Map<string, number>();
    const target = moves.map((byLetter) => {
      const text = textOf(byLetter);
      const number = first.get(text) ?? first.size;
      first.set(text, number);
      return number;
    });
    if (first.size === moves.length) break;
    const kept = moves.filter((_byLetter, state) => target.indexOf(target[state] as number) === state);
    moves = kept.map((byLetter) => {
      const moved = (list: readonly Transition[]) => {
        const all = list.map((move) => ({ ...move, target: target[move.target] as number }));
        return [...new Map(all.map((move) => [`${move.target} ${move.sets}`, move])).values()];
      };
      return new Map([...byLetter].map(([letter, list]) => [letter, moved(list)]));
    });
    initial = target[initial] as number;
    acceptAllState = acceptAllState === undefined ? undefined : target[acceptAllState];
  }
  return { ...automaton, moves, initial, acceptAllState };
}

function textOf(moves: Moves): string {
  const letters = [...moves].sort(([a], [b]) => a - b);
  return letters
    .map(([letter, list]) => `${letter}: ${[...new Set(list.map(({ target, sets }) => `${target} ${sets}`))].sort()}`)
    .join("; ");
}

/** Removes states that have no accepting run, and computes the components of the rest. */
function trim(automaton: Plain): Automaton {
  const { moves, initial, acceptAllState, setCount } = mergeEquivalentStates(automaton);
  const targets = moves.map((byLetter) => [
    ...new Set([...byLetter.values()].flatMap((list) => list.map(({ target }) => target))),
  ]);
  const groupOf = new Uint32Array(moves.length);
  const groups = stronglyConnectedComponents(targets, initial);
  for (const [at, states] of groups.entries()) for (const state of states) groupOf[state] = at;
  const all = groups.map((states, at) => ({ states, accepts: accepts(states, moves, groupOf, at, setCount) }));
  const useful = new Set<number>();
  for (const { states, accepts: isAccepting } of [...all].reverse()) {
    const leads = states.some((state) => targets[state]?.some((target) => useful.has(target)));
    if (isAccepting || leads) for (const state of states) useful.add(state);
  }
  const order = [...useful].sort((a, b) => a - b);
  const renamed = new Map(order.map((state, at) => [state, at]));
  const kept = order.map((state) => {
    const left = [...(moves[state] ?? [])].map(([letter, list]): [number, readonly Transition[]] => [
      letter,
      list.flatMap((move) => {
        const target = renamed.get(move.target);
        return target === undefined ? [] : [{ ...move, target }];
      }),
    ]);
    return new Map(left);
  });
  const components = all
    .filter(({ states }) => states.some((state) => useful.has(state)))
    .map(({ states, accepts: isAccepting }) => ({
      states: states.map((state) => renamed.get(state) as number),
      accepts: isAccepting,
    }));
  return {
    moves: kept,
    initial: renamed.get(initial) ?? -1,
    initialLoops: [...(moves[initial]?.values() ?? [])].every((list) => list.some(({ target }) => target === initial)),
    acceptAllState: acceptAllState === undefined ? undefined : renamed.get(acceptAllState),
    setCount,
    components: kept.length > smallAutomatonStates ? joinComponents(components) : components,
  };
}

/**
 * Joins consecutive components that are all accepting or all non-accepting, because each component costs one pass over
 * the graph.
 */
function joinComponents(components: Automaton["components"]): Automaton["components"] {
  const found: { readonly states: number[]; readonly accepts: boolean }[] = [];
  for (const { states, accepts: isAccepting } of components) {
    const last = found.at(-1);
    if (last?.accepts === isAccepting) last.states.push(...states);
    else found.push({ states: [...states], accepts: isAccepting });
  }
  return found;
}

function accepts(
  states: readonly number[],
  moves: readonly Moves[],
  groupOf: Uint32Array,
  group: number,
  setCount: number,
): boolean {
  const met = new Set<number>();
  let isInner = false;
  for (const state of states)
    for (const list of moves[state]?.values() ?? [])
      for (const { target, sets } of list) {
        if (groupOf[target] !== group) continue;
        isInner = true;
        for (const set of sets) met.add(set);
      }
  return isInner && met.size === setCount;
}
