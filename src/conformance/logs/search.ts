/**
 * Is a log a behaviour of the model? A depth-first search over places: how far each node has come, and the state that
 * explains it. Where every action is local (`model/locality.ts`), one node is followed as far as it goes: no other order
 * can do better; otherwise all orders are searched that the log allows, each place once. As long as there was never a
 * choice, what lies behind is handed on and forgotten, so that a long log needs little memory.
 *
 * Which explanation is tried first decides how long a search takes that could be short: an early mistake shows late, and
 * everything behind it is searched in vain. So nobody insists on one order: after some places that led no further, the search
 * goes back to what is certain and tries another one, each time with more patience. Whichever comes to an end decides:
 * all of them look at the same places.
 */
import { fingerprint } from "./fingerprint.ts";
import { type LogPosition, movesTo } from "./log-position.ts";
import type { Moves, Preference } from "./moves.ts";

interface SearchSettings {
  /** More places than these are not looked at. */
  readonly mostPlaces: number;
  /** Called at every place. It may throw to end the search. */
  readonly checkpoint: (() => void) | undefined;
  /** Whether every action touches its own process only. */
  readonly local: boolean;
  /** Takes what is certain, in order. */
  readonly commit: (places: readonly LogPosition[]) => void;
  /** At the end of the log: what is wrong all the same, if anything. */
  readonly finish: (place: LogPosition) => string | undefined;
}

export interface SearchResult {
  readonly verdict: "accepted" | "rejected" | "unknown";
  /** Why it is unknown. */
  readonly limits: readonly string[];
  readonly places: number;
  /** Places with more than one way on. */
  readonly choices: number;
  /**
   * Where the search got stuck: no other place is further for every node. The deepest first; several places that are as
   * far as each other stand next to each other.
   */
  readonly stuck: readonly LogPosition[];
  /** The place with the most events explained. */
  readonly furthest: LogPosition | undefined;
  /** Where the log ends, when it is accepted. */
  readonly last?: LogPosition;
  /** What is wrong at the end of the log. */
  readonly unfinished?: string;
}

const mostStuck = 5;
/** Places at which every node is as far, to find the best reason among them. */
const mostAlike = 16;

const preferences: readonly Preference[] = ["likeliest", "changing", "idle"];
/** Places in vain that each order gets at first, and how many times more whenever all have had their turn. */
const firstPatience = 1000;
const morePatience = 4;

/** A place with ways on that were not taken yet. */
interface Frame {
  readonly place: LogPosition | undefined;
  /** The only node that is followed here. */
  readonly node: number | undefined;
  ways: readonly LogPosition[];
  taken: number;
  /** Silent steps are looked at when nothing else has led on. */
  silent: "pending" | "done";
}

export class Search {
  private readonly moves: Moves;
  private readonly settings: SearchSettings;
  private readonly visited = new Set<string>();
  /** Whether the search has ever turned back: before, there is nothing to meet again. */
  private returned = false;
  /** Where all that is left to be searched begins. */
  private certain: readonly LogPosition[] = [];
  /** The longest way that was found since, in this turn, and places that made none longer. */
  private deepest = 0;
  private inVain = 0;
  /** How often another order was tried since. */
  private turn = 0;
  private places = 0;
  private choices = 0;
  private stuck: LogPosition[] = [];
  private unfinished: string | undefined;
  private furthest: LogPosition | undefined;
  private last: LogPosition | undefined;

  constructor(moves: Moves, settings: SearchSettings) {
    this.moves = moves;
    this.settings = settings;
  }

  run(starts: readonly LogPosition[]): SearchResult {
    this.certain = starts;
    const begin = (): Frame => ({ place: undefined, node: undefined, ways: this.certain, taken: 0, silent: "done" });
    let stack: Frame[] = [begin()];
    for (let frame = stack.at(-1); frame; frame = stack.at(-1)) {
      if (this.inVain > firstPatience * morePatience ** Math.floor(this.turn / preferences.length)) {
        this.turn += 1;
        this.inVain = 0;
        this.deepest = 0;
        this.visited.clear();
        stack = [begin()];
        continue;
      }
      const place = frame.ways[frame.taken++];
      if (!place) {
        if (frame.silent === "pending") this.turnSilent(frame);
        else stack.pop();
        continue;
      }
      // The last way from here: there is no coming back.
      if (frame.taken === frame.ways.length && frame.silent === "done") stack.pop();
      const isCertain = stack.length === 0;
      if (!isCertain && this.returned && this.seen(place)) continue;

      // Recorded before the commit, in which the check may be stopped.
      this.places += 1;
      if (!this.furthest || place.explained > this.furthest.explained) this.furthest = place;
      const isEnd = this.moves.ended(place);
      if (isEnd) this.unfinished = this.settings.finish(place);
      if (isEnd && this.unfinished === undefined) this.last = place;
      if (isCertain || this.last) this.commit(place);
      if (this.last) return this.result("accepted");

      if (place.depth > this.deepest) this.deepest = place.depth;
      else this.inVain += 1;
      if (isEnd) {
        this.turnBack(place);
        continue;
      }
      if (this.places > this.settings.mostPlaces) {
        this.note(place);
        this.moves.limits.add(`${this.settings.mostPlaces} places were looked at`);
        return this.result("unknown");
      }
      this.settings.checkpoint?.();
      const { ways, node } = this.waysFrom(place);
      if (ways.length > 1) this.choices += 1;
      // A silent step may lead on. What stands against the event here is a reason all the same, and often the true one.
      if (ways.length === 0) this.note(place);
      if (ways.length === 0 && !this.moves.hasSilent) this.returned = true;
      else stack.push({ place, node, ways, taken: 0, silent: this.moves.hasSilent ? "pending" : "done" });
    }
    return this.result(this.moves.limits.size > 0 ? "unknown" : "rejected");
  }

  private turnSilent(frame: Frame): void {
    const { place, ways, node } = frame;
    if (!place) return;
    const silent = this.moves.silent(place, node);
    if (ways.length + silent.length === 0) this.returned = true;
    frame.ways = silent;
    frame.taken = 0;
    frame.silent = "done";
  }

  /** Hands on what led here: no other way is left. */
  private commit(place: LogPosition): void {
    const moves = movesTo(place);
    this.settings.commit(moves);
    place.before = undefined;
    if (moves.length > 0) {
      this.inVain = 0;
      this.turn = 0;
    }
    this.certain = [place];
    this.visited.clear();
    this.returned = false;
  }

  /** What is known of a search that was ended before `run` returned. */
  partialResult(): SearchResult {
    return this.result(this.last ? "accepted" : "unknown");
  }

  private result(verdict: SearchResult["verdict"]): SearchResult {
    const { places, choices, stuck, unfinished, furthest, last } = this;
    const limits = [...this.moves.limits];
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

  /** The places that come next; where order does not matter, of one node only. */
  private waysFrom(place: LogPosition): { readonly ways: readonly LogPosition[]; readonly node: number | undefined } {
    const ready = this.moves.ready(place);
    const preference = preferences[this.turn % preferences.length];
    const explain = (node: number) => this.moves.explain(place, node, preference);
    const all = (nodes: readonly number[]) => nodes.flatMap(explain);
    if (!this.settings.local) return { ways: all(ready), node: undefined };
    const open: number[] = [];
    for (const node of ready) {
      const item = this.moves.next(place, node);
      if (!item) continue;
      const isSettled = this.moves.isSettled(place, node, item);
      if (!isSettled && this.moves.isOpen(item)) {
        open.push(node);
        continue;
      }
      const ways = explain(node);
      // All that it can have received is there: waiting for others changes nothing.
      if (ways.length > 0 || isSettled) return { ways, node };
    }
    return { ways: all(open), node: open.length === 1 && ready.length === 1 ? open[0] : undefined };
  }

  /** Whether an equal place was looked at before. */
  private seen(place: LogPosition): boolean {
    const { state, positions, within, silent, faults, sends } = place;
    const text = `${positions.join()} ${within.join()} ${silent} ${faults.hashCode()} ${sends.hashCode()} `;
    const print = fingerprint(text + this.moves.around.matcher.machine.key(state));
    if (this.visited.has(print)) return true;
    this.visited.add(print);
    return false;
  }

  private turnBack(place: LogPosition): void {
    this.returned = true;
    this.note(place);
  }

  /** Remembers a place at which no event goes on, unless another is further for every node. */
  private note(place: LogPosition): void {
    const covers = (one: LogPosition, other: LogPosition) =>
      one.positions.every((position, node) => position >= (other.positions[node] ?? 0));
    const alike = (one: LogPosition, other: LogPosition) => covers(one, other) && covers(other, one);
    const same = this.stuck.filter((other) => alike(other, place));
    if (same.length >= mostAlike || this.stuck.some((other) => covers(other, place) && !alike(other, place))) return;
    const rest = this.stuck.filter((other) => !covers(place, other));
    const at = rest.findIndex((other) => other.explained < place.explained);
    const behind = at < 0 ? rest : rest.slice(0, at);
    const kept = [...behind, ...same, place, ...rest.slice(behind.length)];
    const far = new Set<string>();
    this.stuck = kept.filter(({ positions }) => far.add(positions.join()).size <= mostStuck);
  }
}
