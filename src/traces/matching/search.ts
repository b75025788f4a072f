/**
 * Matches one step of code with a sequence of model actions of any length. The search is directed by what the code did:
 * it takes only actions that can help to send the code's messages or to reach the values of its variables, and abandons
 * a path as soon as it can no longer match. Unless a limit is reported, it is complete.
 */
import { Expansion, type PartialMatch } from "./expansion.ts";
import { isComplete } from "./outbox.ts";
import type { MatchOutcome, MatchProblem, Path } from "./problem.ts";
import type { MatchRule } from "./request-rule.ts";

/**
 * The search is breadth-first, which finds the shortest matches, until a level has more states than this. From then on
 * it is depth-first, and prefers the steps that leave the least to explain.
 */
const maxBreadth = 48;

const maxStatesWithoutRule = 100;

/**
 * The problem's `rule` prevents some reductions, and most matches obey it anyway. So it directs the search only after
 * a path has broken it, or the search has grown large. For example, no sequence of deposits and withdrawals explains
 * closing an account that has money, but only the rule shows that without trying them all.
 */
export function findMatches<Start extends Path>(problem: MatchProblem<Start>): MatchOutcome<Start> {
  const { rule, before } = problem;
  if (!rule || rule.isExact) return matchesUnder(rule, problem);
  let isBroken = false;
  const accepts = (path: Start): boolean => {
    isBroken ||= rule.rejects(path.steps, path.origin ?? before[0]!);
    return isBroken || problem.accepts(path);
  };
  const maxStates = rule.narrowsLargeSearch ? Math.min(problem.maxStates, maxStatesWithoutRule) : problem.maxStates;
  const outcome = matchesUnder(undefined, { ...problem, accepts, maxStates });
  const isLarge = outcome.limit === "maxStates" && rule.narrowsLargeSearch;
  return isBroken || isLarge ? matchesUnder(rule, problem) : outcome;
}

function matchesUnder<Start extends Path>(
  rule: MatchRule | undefined,
  problem: MatchProblem<Start>,
): MatchOutcome<Start> {
  const expansion = new Expansion(problem, false, rule);
  const outcome = search(problem, expansion, true);
  const isDecided = outcome.found.length > 0 && !problem.isExhaustive && !outcome.found.some(hasDrop);
  const { found, limit } = expansion.isCongested && !isDecided ? search(problem, expansion, false) : outcome;
  return { found, limit, evaluatorLimit: expansion.evaluatorLimit };
}

const hasDrop = ({ steps }: Path): boolean => steps.some(({ sent }) => sent.some(({ dropped }) => dropped));

function search<Start extends Path>(
  problem: MatchProblem<Start>,
  expansion: Expansion<Start>,
  reduces: boolean,
): MatchOutcome<Start> {
  const { isExhaustive, maxStates, maxUnobserved = Infinity, accepts, messages } = problem;
  const found: Start[] = [];
  const check = (match: PartialMatch<Start>) => {
    const path = expansion.distance(match) === 0 && expansion.pathOf(match);
    if (path && accepts(path)) found.push(path);
  };
  let level = expansion.starts();
  for (const match of level) check(match);
  if (found.length > 0 && !isExhaustive) return { found, limit: undefined };

  // Most other steps are one action. If no other action applies, no states need to be told apart by their texts.
  const only = level.length === 1 ? level[0] : undefined;
  const first = only && expansion.successors(only, reduces);
  const direct = first?.length === 1 && !isExhaustive && first[0]!.unobserved === 0 ? first[0] : undefined;
  if (direct) check(direct);
  if (direct && found.length > 0) return { found, limit: undefined };

  /** For each state visited, the fewest unobserved actions with which it was reached. */
  let visited: Map<string, number> | undefined;
  const starts = level;
  const truncated = new Set<string>();
  const expand = (from: PartialMatch<Start>) =>
    (from === only ? first! : expansion.successors(from, reduces)).filter((match) => {
      visited ??= new Map(starts.map((start) => [expansion.keyOf(start), 0]));
      const key = expansion.keyOf(match);
      const known = visited.get(key);
      if (known !== undefined && (known <= match.unobserved || maxUnobserved === Infinity)) return false;
      if (match.unobserved > maxUnobserved) {
        truncated.add(key);
        return false;
      }
      visited.set(key, match.unobserved);
      if (known === undefined && match !== direct) check(match);
      return true;
    });
  const isFull = () => (visited?.size ?? 0) > maxStates + starts.length;

  while (level.length > 0 && (level === starts || level.length <= maxBreadth) && !isFull()) {
    level = level.flatMap(expand);
    if (found.length > 0 && !isExhaustive) return { found, limit: undefined };
  }
  const farthestFirst = (list: readonly PartialMatch<Start>[]) =>
    list.toReversed().sort((one, other) => expansion.distance(other) - expansion.distance(one));
  const stack = farthestFirst(level);
  const isOneEnough = !isExhaustive && messages.every(isComplete);
  while (stack.length > 0 && !isFull()) {
    for (const match of farthestFirst(expand(stack.pop()!))) stack.push(match);
    if (found.length > 0 && isOneEnough && (reduces || !hasDrop(found[0]!))) return { found, limit: undefined };
  }
  if (stack.length > 0) return { found, limit: "maxStates" };
  return { found, limit: [...truncated].some((key) => !visited!.has(key)) ? "maxUnobserved" : undefined };
}

/** The number of paths to collect for each number of deviations, and the largest such number. */
const [maxNearMisses, maxDeviations] = [300, 2];
/** No further near miss is extended after this many model steps, since one action can have thousands of instances. */
const maxNearMissSteps = 20_000;

/**
 * Returns paths that come close to a step that has no match, to explain the difference. They may send messages with
 * other contents, and include up to two steps that make a match impossible.
 */
export function findNearMisses<Start extends Path>(problem: MatchProblem<Start>): readonly Start[] {
  const expansion = new Expansion(problem, true);
  const levels = Array.from({ length: maxDeviations + 1 }, (): PartialMatch<Start>[] => []);
  levels[0]!.push(...expansion.starts());
  const visited = new Set<string>();
  const found: Start[] = [];
  for (const queue of levels)
    for (let count = 0; queue.length > 0 && count < maxNearMisses; ) {
      const match = queue.length > maxBreadth ? takeNearest(queue, expansion) : queue.shift()!;
      const key = expansion.keyOf(match);
      if (visited.has(key) || match.unobserved > (problem.maxUnobserved ?? Infinity)) continue;
      visited.add(key);
      count++;
      found.push(expansion.pathOf(match));
      if (expansion.stepCount > maxNearMissSteps) continue;
      for (const next of expansion.successors(match, true))
        if (next.deviations <= maxDeviations && levels[next.deviations]!.length < 4 * maxNearMisses)
          levels[next.deviations]!.push(next);
    }
  return found;
}

function takeNearest<Start extends Path>(queue: PartialMatch<Start>[], expansion: Expansion<Start>) {
  const distances = queue.map((match) => expansion.distance(match));
  return queue.splice(distances.indexOf(Math.min(...distances)), 1)[0]!;
}
