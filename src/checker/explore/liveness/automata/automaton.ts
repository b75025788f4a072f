/**
 * Translates a formula into a generalized Büchi automaton with transition-based acceptance. A state is a set of
 * obligations (formulas that must hold), and a transition reads a letter and yields the next obligations (see
 * `tableau.ts`). Each `until` has an acceptance set: the transitions that do not postpone it. A behaviour is accepted
 * if some run takes a transition from every set infinitely often.
 *
 * An automaton is specialized to one graph. It reads only letters that occur in the graph and, if it would still have
 * many states, only in orders that occur there.
 */
import type { Normal } from "../formulas/formula.ts";
import type { Pause } from "../graph/pause.ts";
import { groupsOf } from "./groups.ts";
import type { Letters, Outline } from "./letters.ts";
import { Tableau, TooManyWays } from "./tableau.ts";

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
  readonly free: number | undefined;
  readonly initial: number;
  /** Whether the initial state has a self-loop on every letter. */
  readonly waits: boolean;
  readonly setCount: number;
  /**
   * The strongly connected components in topological order. `accepts` is true if an accepting run can stay in the
   * component.
   */
  readonly components: readonly { readonly states: readonly number[]; readonly accepts: boolean }[];
}

/** Size limits. Construction gives up beyond them. */
const mostStates = 20_000;
const mostTransitions = 300_000;
/** Above this number of states, it pays to scan the graph for the orders in which letters occur. */
const fewStates = 50;
const betweenPauses = 1_000;

type Written = Promise<Automaton | "large" | undefined>;

/**
 * Builds the automaton for the graph of `letters`. Returns "large" if it exceeds the limits, or undefined if stopped.
 */
export const automatonOf = (formula: Normal, letters: Letters, stop: Pause): Written =>
  withinLimits(formula, async () => {
    const small = await written(formula, letters, letters.loosely, fewStates, stop);
    if (small !== "large") return small;
    const outline = await letters.closely(stop);
    return outline && (await written(formula, letters, outline, mostStates, stop));
  });

/** Builds the automaton over all possible letters, including those that do not occur in the graph. */
export const automatonOfAnything = (formula: Normal, letters: Letters, stop: Pause): Written =>
  withinLimits(formula, async () => {
    const outline = letters.ofAnything;
    return outline ? written(formula, letters, outline, mostStates, stop) : "large";
  });

/** Handles the constant formulas directly, and turns a tableau with too many branches into "large". */
async function withinLimits(formula: Normal, write: () => Written): Written {
  if (formula.kind === "true") return anything;
  if (formula.kind === "false") return nothing;
  try {
    return await write();
  } catch (error) {
    if (error instanceof TooManyWays) return "large";
    throw error;
  }
}

const nothing: Automaton = { moves: [], free: undefined, initial: -1, waits: false, setCount: 0, components: [] };
const anything: Automaton = {
  moves: [new Map()],
  free: 0,
  initial: 0,
  waits: true,
  setCount: 0,
  components: [{ states: [0], accepts: true }],
};

/** A transition before the acceptance sets are assigned. */
interface Draft {
  readonly target: number;
  readonly postponed: bigint;
}

async function written(
  formula: Normal,
  letters: Letters,
  outline: Outline,
  most: number,
  stop: Pause,
): Promise<Automaton | "large" | undefined> {
  const tableau = new Tableau(letters);
  const owed: bigint[] = [];
  const numbers = new Map<bigint, number>();
  const drafts: Map<number, readonly Draft[]>[] = [];
  const numberOf = (set: bigint): number => {
    const known = numbers.get(set);
    if (known !== undefined) return known;
    drafts.push(new Map());
    numbers.set(set, owed.length);
    return owed.push(set) - 1;
  };
  const initial = numberOf(tableau.owing(formula));
  const groups = outline.ways.length;
  const seen = new Set<number>(outline.initial.map((group) => initial * groups + group));
  let work = 0;
  let count = 0;
  for (const place of seen) {
    const state = Math.floor(place / groups);
    for (const { letter, to } of outline.ways[place % groups] ?? []) {
      if (++work >= betweenPauses) {
        if (await stop()) return undefined;
        work = 0;
      }
      let moves = drafts[state]?.get(letter);
      if (!moves) {
        const ways = tableau.ways(owed[state] as bigint, letter);
        moves = ways.map(({ next, postponed }) => ({ target: numberOf(next), postponed }));
        drafts[state]?.set(letter, moves);
        count += moves.length;
        work += moves.length;
        if (owed.length > most || count > mostTransitions) return "large";
      }
      for (const { target } of moves) seen.add(target * groups + to);
    }
  }
  return trimmed(accepting(drafts, initial, numbers.get(0n)));
}

type Plain = Omit<Automaton, "components" | "waits">;

function accepting(drafts: readonly Map<number, readonly Draft[]>[], initial: number, free: number | undefined): Plain {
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
  return { moves, initial, free, setCount: untils.length };
}

/**
 * Merges states with identical transitions, for small automata only. Each state adds a copy of the graph to the
 * product.
 */
function merged(automaton: Plain): Plain {
  let { moves, initial, free } = automaton;
  while (moves.length <= fewStates) {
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
    free = free === undefined ? undefined : target[free];
  }
  return { ...automaton, moves, initial, free };
}

function textOf(moves: Moves): string {
  const letters = [...moves].sort(([a], [b]) => a - b);
  return letters
    .map(([letter, list]) => `${letter}: ${[...new Set(list.map(({ target, sets }) => `${target} ${sets}`))].sort()}`)
    .join("; ");
}

/** Removes states that have no accepting run, and computes the components of the rest. */
function trimmed(automaton: Plain): Automaton {
  const { moves, initial, free, setCount } = merged(automaton);
  const targets = moves.map((byLetter) => [
    ...new Set([...byLetter.values()].flatMap((list) => list.map(({ target }) => target))),
  ]);
  const groupOf = new Uint32Array(moves.length);
  const groups = groupsOf(targets, initial);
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
    waits: [...(moves[initial]?.values() ?? [])].every((list) => list.some(({ target }) => target === initial)),
    free: free === undefined ? undefined : renamed.get(free),
    setCount,
    components: kept.length > fewStates ? joined(components) : components,
  };
}

/**
 * Joins consecutive components that are all accepting or all non-accepting, because each component costs one pass over
 * the graph.
 */
function joined(components: Automaton["components"]): Automaton["components"] {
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
