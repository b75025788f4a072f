/**
 * Decides whether a log is a behaviour of the model, by depth-first search. A search node consists of each node's
 * position in the log and a model state.
 *
 * If every action is local (`model/locality.ts`), the search advances one node as far as possible, because no other
 * interleaving can do better. Otherwise it tries every interleaving that the log allows, visiting each search node
 * once. Whenever no alternatives remain, the path so far is committed and released, so a long log needs little memory.
 *
 * The running time depends heavily on which explanation is tried first: a wrong early choice may fail much later. The
 * search therefore uses restarts. After a number of search nodes without progress, it returns to the last committed
 * node and switches to another ordering heuristic, with a budget that grows each round. All heuristics cover the same
 * search space, so the first to finish decides.
 */
import type { State } from "../../checker/interpreter/index.ts";
import type { ObservingMachine } from "../matching/index.ts";
import { fingerprint } from "./fingerprint.ts";
import type { Moves, Preference } from "./moves.ts";
import { movesTo, type SearchNode } from "./search-node.ts";

/** The successor function: `Moves` for the nodes of a log, and `KeyMoves` for the events of one key. */
export type SearchSpace = Pick<
  Moves,
  "machine" | "limits" | "isAtEnd" | "ready" | "explain" | "hasSilent" | "silent" | "stateKey"
>;

/** Excludes paths from a search. */
export interface PathFilter {
  allows(searchNode: SearchNode): boolean;
  /** What the filter's later answers depend on, apart from the search node's state. */
  keyOf(searchNode: SearchNode): string;
}

interface SearchSettings {
  readonly filter?: PathFilter | undefined;
  /** The maximum number of search nodes to visit. */
  readonly maxSearchNodes: number;
  /** Called at every search node. It may throw to end the search. */
  readonly checkpoint: (() => void) | undefined;
  /** Present if every action accesses only its own process. It tells when one node may advance before the others. */
  readonly local?: Pick<Moves, "next" | "isSettled" | "isOpen"> | undefined;
  /**
   * Whether to search without restarts, and without forgetting visited search nodes. It suits a successor function that
   * ignores the ordering heuristics and limits its own work.
   */
  readonly isSinglePass?: boolean;
  /** Receives the committed search nodes, in order. */
  readonly commit: (places: readonly SearchNode[]) => void;
  /** Called at the end of the log. Returns an error message if the final state is not acceptable. */
  readonly finish?: (searchNode: SearchNode) => string | undefined;
}

export interface SearchResult {
  readonly verdict: "accepted" | "rejected" | "unknown";
  /** The limits that made the verdict `unknown`. */
  readonly limits: readonly string[];
  readonly places: number;
  /** The number of search nodes with more than one successor. */
  readonly choices: number;
  /**
   * The maximal dead ends: no other dead end is further along in every node's log. Deepest first, with search nodes at
   * equal positions adjacent.
   */
  readonly stuck: readonly SearchNode[];
  /** For each history of sampled choices that ended in a dead end, one of its states. */
  readonly sampled: readonly State[];
  /** The search node with the most events matched. */
  readonly furthest: SearchNode | undefined;
  /** The final search node, if the log is accepted. */
  readonly last?: SearchNode;
  /** The error that `finish` returned at the end of the log. */
  readonly unfinished?: string;
}

const maxStuck = 5;
/** The number of histories that are kept for `SearchResult.sampled`. With more, no rejection is certain. */
const maxSampled = 1000;
/** The number of dead ends to keep per log position, from which the best explanation is chosen. */
const maxPerPosition = 16;

const preferences: readonly Preference[] = ["likeliest", "changing", "idle"];
/** The number of search nodes without progress that each heuristic gets initially, and the growth factor per round. */
const initialBudget = 1000;
const budgetGrowth = 4;

/** A stack frame: a search node and its successors. */
interface Frame {
  readonly searchNode: SearchNode | undefined;
  /** Set if only this node is advanced from here. */
  readonly node: number | undefined;
  successors: readonly SearchNode[];
  taken: number;
  /** Silent steps are tried only after all other successors have failed. */
  silent: "pending" | "done";
}

export class Search {
  readonly #moves: SearchSpace;
  readonly #settings: SearchSettings;
  readonly #visited = new Set<string>();
  /** The search nodes after faults without a budget. Those can form a cycle, as a crash and a restart do. */
  readonly #afterUncounted = new Set<string>();
  /** Whether the search has backtracked since the last commit. Until it does, no search node can be revisited. */
  #hasBacktracked = false;
  /** The roots of the remaining search. */
  #roots: readonly SearchNode[] = [];
  /** The greatest depth reached since the last restart, and the number of search nodes that did not increase it. */
  #deepest = 0;
  #nodesWithoutProgress = 0;
  /** The number of restarts since the last commit. */
  #restarts = 0;
  #places = 0;
  #choices = 0;
  #stuck: SearchNode[] = [];
  readonly #sampled = new Map<object, State>();
  #unfinished: string | undefined;
  #furthest: SearchNode | undefined;
  #last: SearchNode | undefined;

  constructor(moves: SearchSpace, settings: SearchSettings) {
    this.#moves = moves;
    this.#settings = settings;
  }

  run(starts: readonly SearchNode[]): SearchResult {
    this.#roots = starts;
    const begin = (): Frame => ({
      searchNode: undefined,
      node: undefined,
      successors: this.#roots,
      taken: 0,
      silent: "done",
    });
    let stack: Frame[] = [begin()];
    for (let frame = stack.at(-1); frame; frame = stack.at(-1)) {
      if (
        !this.#settings.isSinglePass &&
        this.#nodesWithoutProgress > initialBudget * budgetGrowth ** Math.floor(this.#restarts / preferences.length)
      ) {
        this.#restarts += 1;
        this.#nodesWithoutProgress = 0;
        this.#deepest = 0;
        this.#visited.clear();
        this.#afterUncounted.clear();
        stack = [begin()];
        continue;
      }
      const searchNode = frame.successors[frame.taken++];
      if (!searchNode) {
        if (frame.silent === "pending") this.#expandSilentSteps(frame);
        else stack.pop();
        continue;
      }
      // This is the frame's last successor, so the search will never return to it.
      if (frame.taken === frame.successors.length && frame.silent === "done") stack.pop();
      if (this.#settings.filter?.allows(searchNode) === false) {
        this.#backtrack(searchNode);
        continue;
      }
      const isForced = stack.length === 0;
      if (!isForced && this.#hasBacktracked && this.#seen(searchNode, this.#visited)) continue;

      // Count the node before committing it, since the check may be stopped during the commit.
      this.#places += 1;
      if (!this.#furthest || searchNode.explained > this.#furthest.explained) this.#furthest = searchNode;
      const isEnd = this.#moves.isAtEnd(searchNode);
      if (isEnd) this.#unfinished = this.#settings.finish?.(searchNode);
      if (isEnd && this.#unfinished === undefined) this.#last = searchNode;
      if (isForced || this.#last) this.#commit(searchNode);
      if (this.#last) return this.#result("accepted");

      if (searchNode.depth > this.#deepest) this.#deepest = searchNode.depth;
      else this.#nodesWithoutProgress += 1;
      if (isEnd) {
        this.#backtrack(searchNode);
        continue;
      }
      if (this.#places > this.#settings.maxSearchNodes) {
        this.#recordDeadEnd(searchNode);
        this.#moves.limits.add(`the limit of ${this.#settings.maxSearchNodes} search nodes was reached`);
        return this.#result("unknown");
      }
      this.#settings.checkpoint?.();
      const { successors, node } = this.#successorsOf(searchNode);
      if (successors.length > 1) this.#choices += 1;
      // A silent step may still help, but record the dead end anyway: it is often the real cause of a rejection.
      if (successors.length === 0) this.#recordDeadEnd(searchNode);
      if (successors.length === 0 && !this.#moves.hasSilent) this.#hasBacktracked = true;
      else stack.push({ searchNode, node, successors, taken: 0, silent: this.#moves.hasSilent ? "pending" : "done" });
    }
    return this.#result(this.#moves.limits.size > 0 ? "unknown" : "rejected");
  }

  #expandSilentSteps(frame: Frame): void {
    const { searchNode, successors, node } = frame;
    if (!searchNode) return;
    const isCounted = ({ faults, silent }: SearchNode) => faults !== searchNode.faults || silent !== searchNode.silent;
    const silent = this.#moves
      .silent(searchNode, node)
      .filter((next) => isCounted(next) || !this.#seen(next, this.#afterUncounted));
    if (successors.length + silent.length === 0) this.#hasBacktracked = true;
    frame.successors = silent;
    frame.taken = 0;
    frame.silent = "done";
  }

  /** Commits and releases the path to `searchNode`, to which no alternative remains. */
  #commit(searchNode: SearchNode): void {
    const moves = movesTo(searchNode);
    this.#settings.commit(moves);
    searchNode.before = undefined;
    if (moves.length > 0) {
      this.#nodesWithoutProgress = 0;
      this.#restarts = 0;
    }
    this.#roots = [searchNode];
    // The last alternative often rejoins a path that has failed. Forgetting those paths would take quadratic time.
    if (this.#settings.isSinglePass || searchNode.explained < this.#furthest!.explained) return;
    if (this.#visited.size > 0) this.#visited.clear();
    this.#hasBacktracked = false;
  }

  /** Returns the result so far of a search that was cancelled before `run` returned. */
  partialResult(): SearchResult {
    return this.#result(this.#last ? "accepted" : "unknown");
  }

  #result(verdict: SearchResult["verdict"]): SearchResult {
    const places = this.#places;
    const choices = this.#choices;
    const stuck = this.#stuck;
    const unfinished = this.#unfinished;
    const furthest = this.#furthest;
    const last = this.#last;
    const limits = [...this.#moves.limits];
    return {
      verdict,
      limits,
      places,
      choices,
      stuck,
      sampled: [...this.#sampled.values()],
      furthest,
      ...(last ? { last } : {}),
      ...(unfinished ? { unfinished } : {}),
    };
  }

  /** Returns the successors of a search node, advancing only one node where the order does not matter. */
  #successorsOf(searchNode: SearchNode): {
    readonly successors: readonly SearchNode[];
    readonly node: number | undefined;
  } {
    const ready = this.#moves.ready(searchNode);
    const preference = preferences[this.#restarts % preferences.length];
    const explain = (node: number) => this.#moves.explain(searchNode, node, preference);
    const all = (nodes: readonly number[]) => (nodes.length === 1 ? explain(nodes[0]!) : nodes.flatMap(explain));
    const { local } = this.#settings;
    if (!local) return { successors: all(ready), node: undefined };
    const open: number[] = [];
    for (const node of ready) {
      const item = local.next(searchNode, node);
      if (!item) continue;
      const isSettled = local.isSettled(searchNode, node, item);
      if (!isSettled && local.isOpen(item)) {
        open.push(node);
        continue;
      }
      const successors = explain(node);
      // If every message that the event could receive is already in flight, waiting for other nodes cannot help.
      if (successors.length > 0 || isSettled) return { successors, node };
    }
    return { successors: all(open), node: open.length === 1 && ready.length === 1 ? open[0] : undefined };
  }

  /** Marks a search node as visited, and returns whether an equal one was visited before. */
  #seen(searchNode: SearchNode, visited: Set<string>): boolean {
    const { state, positions, reached, within, silent, faults, sends, resets } = searchNode;
    const text = `${positions.join()} ${reached.join()} ${within.join()} ${silent} ${faults.hashCode()} ${sends.hashCode()} ${resets?.hashCode()} `;
    const hash = fingerprint(text + this.#moves.stateKey(state) + (this.#settings.filter?.keyOf(searchNode) ?? ""));
    if (visited.has(hash)) return true;
    visited.add(hash);
    return false;
  }

  #backtrack(searchNode: SearchNode): void {
    this.#hasBacktracked = true;
    this.#recordDeadEnd(searchNode);
  }

  /** Records a dead end, unless another is further along in every node's log. */
  #recordDeadEnd(searchNode: SearchNode): void {
    const history = (this.#moves.machine as ObservingMachine).choices.historyOf(searchNode.state);
    if (history && this.#sampled.set(history, searchNode.state).size > maxSampled) {
      this.#sampled.delete(history);
      this.#moves.limits.add(`values that the log omits were guessed in over ${maxSampled} ways; log them`);
    }
    const covers = (one: SearchNode, other: SearchNode) =>
      one.positions.every((position, node) => position >= (other.positions[node] ?? 0));
    const alike = (one: SearchNode, other: SearchNode) => covers(one, other) && covers(other, one);
    const same = this.#stuck.filter((other) => alike(other, searchNode));
    if (
      same.length >= maxPerPosition ||
      this.#stuck.some((other) => covers(other, searchNode) && !alike(other, searchNode))
    )
      return;
    const rest = this.#stuck.filter((other) => !covers(searchNode, other));
    const at = rest.findIndex((other) => other.explained < searchNode.explained);
    const behind = at < 0 ? rest : rest.slice(0, at);
    const kept = [...behind, ...same, searchNode, ...rest.slice(behind.length)];
    const far = new Set<string>();
    this.#stuck = kept.filter(({ positions }) => far.add(positions.join()).size <= maxStuck);
  }
}
