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
import { fingerprint } from "./fingerprint.ts";
import { type LogPosition, movesTo } from "./log-position.ts";
import type { Moves, Preference } from "./moves.ts";

interface SearchSettings {
  /** The maximum number of search nodes to visit. */
  readonly mostPlaces: number;
  /** Called at every search node. It may throw to end the search. */
  readonly checkpoint: (() => void) | undefined;
  /** Whether every action accesses only its own process. */
  readonly local: boolean;
  /** Receives the committed search nodes, in order. */
  readonly commit: (places: readonly LogPosition[]) => void;
  /** Called at the end of the log. Returns an error message if the final state is not acceptable. */
  readonly finish: (place: LogPosition) => string | undefined;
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
  readonly stuck: readonly LogPosition[];
  /** The search node with the most events matched. */
  readonly furthest: LogPosition | undefined;
  /** The final search node, if the log is accepted. */
  readonly last?: LogPosition;
  /** The error that `finish` returned at the end of the log. */
  readonly unfinished?: string;
}

const mostStuck = 5;
/** The number of dead ends to keep per log position, from which the best explanation is chosen. */
const mostAlike = 16;

const preferences: readonly Preference[] = ["likeliest", "changing", "idle"];
/** The number of search nodes without progress that each heuristic gets initially, and the growth factor per round. */
const firstPatience = 1000;
const morePatience = 4;

/** A stack frame: a search node and its successors. */
interface Frame {
  readonly place: LogPosition | undefined;
  /** Set if only this node is advanced from here. */
  readonly node: number | undefined;
  ways: readonly LogPosition[];
  taken: number;
  /** Silent steps are tried only after all other successors have failed. */
  silent: "pending" | "done";
}

export class Search {
  readonly #moves: Moves;
  readonly #settings: SearchSettings;
  readonly #visited = new Set<string>();
  /** Whether the search has backtracked since the last commit. Until it does, no search node can be revisited. */
  #returned = false;
  /** The roots of the remaining search. */
  #certain: readonly LogPosition[] = [];
  /** The greatest depth reached since the last restart, and the number of search nodes that did not increase it. */
  #deepest = 0;
  #inVain = 0;
  /** The number of restarts since the last commit. */
  #turn = 0;
  #places = 0;
  #choices = 0;
  #stuck: LogPosition[] = [];
  #unfinished: string | undefined;
  #furthest: LogPosition | undefined;
  #last: LogPosition | undefined;

  constructor(moves: Moves, settings: SearchSettings) {
    this.#moves = moves;
    this.#settings = settings;
  }

  run(starts: readonly LogPosition[]): SearchResult {
    this.#certain = starts;
    const begin = (): Frame => ({ place: undefined, node: undefined, ways: this.#certain, taken: 0, silent: "done" });
    let stack: Frame[] = [begin()];
    for (let frame = stack.at(-1); frame; frame = stack.at(-1)) {
      if (this.#inVain > firstPatience * morePatience ** Math.floor(this.#turn / preferences.length)) {
        this.#turn += 1;
        this.#inVain = 0;
        this.#deepest = 0;
        this.#visited.clear();
        stack = [begin()];
        continue;
      }
      const place = frame.ways[frame.taken++];
      if (!place) {
        if (frame.silent === "pending") this.#turnSilent(frame);
        else stack.pop();
        continue;
      }
      // This is the frame's last successor, so the search will never return to it.
      if (frame.taken === frame.ways.length && frame.silent === "done") stack.pop();
      const isCertain = stack.length === 0;
      if (!isCertain && this.#returned && this.#seen(place)) continue;

      // Recorded before the commit, in which the check may be stopped.
      this.#places += 1;
      if (!this.#furthest || place.explained > this.#furthest.explained) this.#furthest = place;
      const isEnd = this.#moves.ended(place);
      if (isEnd) this.#unfinished = this.#settings.finish(place);
      if (isEnd && this.#unfinished === undefined) this.#last = place;
      if (isCertain || this.#last) this.#commit(place);
      if (this.#last) return this.#result("accepted");

      if (place.depth > this.#deepest) this.#deepest = place.depth;
      else this.#inVain += 1;
      if (isEnd) {
        this.#turnBack(place);
        continue;
      }
      if (this.#places > this.#settings.mostPlaces) {
        this.#note(place);
        this.#moves.limits.add(`the limit of ${this.#settings.mostPlaces} search nodes was reached`);
        return this.#result("unknown");
      }
      this.#settings.checkpoint?.();
      const { ways, node } = this.#waysFrom(place);
      if (ways.length > 1) this.#choices += 1;
      // A silent step may still help, but record the dead end anyway: it is often the real cause of a rejection.
      if (ways.length === 0) this.#note(place);
      if (ways.length === 0 && !this.#moves.hasSilent) this.#returned = true;
      else stack.push({ place, node, ways, taken: 0, silent: this.#moves.hasSilent ? "pending" : "done" });
    }
    return this.#result(this.#moves.limits.size > 0 ? "unknown" : "rejected");
  }

  #turnSilent(frame: Frame): void {
    const { place, ways, node } = frame;
    if (!place) return;
    const silent = this.#moves.silent(place, node);
    if (ways.length + silent.length === 0) this.#returned = true;
    frame.ways = silent;
    frame.taken = 0;
    frame.silent = "done";
  }

  /** Commits and releases the path to `searchNode`, to which no alternative remains. */
  #commit(place: LogPosition): void {
    const moves = movesTo(place);
    this.#settings.commit(moves);
    place.before = undefined;
    if (moves.length > 0) {
      this.#inVain = 0;
      this.#turn = 0;
    }
    this.#certain = [place];
    this.#visited.clear();
    this.#returned = false;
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
      furthest,
      ...(last ? { last } : {}),
      ...(unfinished ? { unfinished } : {}),
    };
  }

  /** Returns the successors of a search node, advancing only one node where the order does not matter. */
  #waysFrom(place: LogPosition): { readonly ways: readonly LogPosition[]; readonly node: number | undefined } {
    const ready = this.#moves.ready(place);
    const preference = preferences[this.#turn % preferences.length];
    const explain = (node: number) => this.#moves.explain(place, node, preference);
    const all = (nodes: readonly number[]) => nodes.flatMap(explain);
    if (!this.#settings.local) return { ways: all(ready), node: undefined };
    const open: number[] = [];
    for (const node of ready) {
      const item = this.#moves.next(place, node);
      if (!item) continue;
      const isSettled = this.#moves.isSettled(place, node, item);
      if (!isSettled && this.#moves.isOpen(item)) {
        open.push(node);
        continue;
      }
      const ways = explain(node);
      // If every message that the event could receive is already in flight, waiting for other nodes cannot help.
      if (ways.length > 0 || isSettled) return { ways, node };
    }
    return { ways: all(open), node: open.length === 1 && ready.length === 1 ? open[0] : undefined };
  }

  /** Marks a search node as visited, and returns whether an equal one was visited before. */
  #seen(place: LogPosition): boolean {
    const { state, positions, within, silent, faults, sends } = place;
    const text = `${positions.join()} ${within.join()} ${silent} ${faults.hashCode()} ${sends.hashCode()} `;
    const print = fingerprint(text + this.#moves.around.matcher.machine.key(state));
    if (this.#visited.has(print)) return true;
    this.#visited.add(print);
    return false;
  }

  #turnBack(place: LogPosition): void {
    this.#returned = true;
    this.#note(place);
  }

  /** Records a dead end, unless another is further along in every node's log. */
  #note(place: LogPosition): void {
    const covers = (one: LogPosition, other: LogPosition) =>
      one.positions.every((position, node) => position >= (other.positions[node] ?? 0));
    const alike = (one: LogPosition, other: LogPosition) => covers(one, other) && covers(other, one);
    const same = this.#stuck.filter((other) => alike(other, place));
    if (same.length >= mostAlike || this.#stuck.some((other) => covers(other, place) && !alike(other, place))) return;
    const rest = this.#stuck.filter((other) => !covers(place, other));
    const at = rest.findIndex((other) => other.explained < place.explained);
    const behind = at < 0 ? rest : rest.slice(0, at);
    const kept = [...behind, ...same, place, ...rest.slice(behind.length)];
    const far = new Set<string>();
    this.#stuck = kept.filter(({ positions }) => far.add(positions.join()).size <= mostStuck);
  }
}
