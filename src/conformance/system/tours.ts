/**
 * Plans runs that make every call at every position that the system reaches, along outcomes that it has really had.
 *
 * A call may damage state that only the next call reveals, so the tours try *pairs*. The calls at a position are made
 * again for each action that leads to it. Those that should keep the position are made in a row, as a *sweep*, and each
 * action that leaves the position is also called after a sweep.
 *
 * Returning to the position after each call of a sweep would multiply the calls. The price is that one of them may
 * repair the damage of another, which the identification of hidden state and the random calls can still find.
 */
import { cached } from "../../base/support/index.ts";
import type { SystemCoverage } from "../protocol/definition/index.ts";
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call, Calls } from "./calls.ts";
import type { Reached, Script } from "./driver.ts";
import { PositionGraph } from "./position-graph.ts";
import { keepsPosition, type Move, type Outcome, type Positions, pendingCalls } from "./positions.ts";
import type { Tally } from "./tally.ts";

/** What is known about a position. It holds no model states, since each run computes them again. */
interface Visit {
  readonly keeping: readonly Call[];
  /** The other calls, and whether each has been made. */
  readonly leaving: Map<Call, boolean>;
  /** The leaving calls that are still to be made after a sweep. */
  readonly afterSweep: Call[];
  /** The calls with several outcomes. */
  readonly choices: Map<Call, { readonly outcomes: number; readonly seen: Set<string>; tries: number }>;
  /** By the action that led here, which is undefined for `start`. */
  readonly arrivals: Map<HandledAction | undefined, Arrival>;
  /** Where the system has gone from here, and with which call. */
  readonly exits: Map<Arrival, Call>;
  isSwept: boolean;
}

interface Arrival {
  readonly visit: Visit;
  readonly untried: Call[];
  needsSweep: boolean;
  /** What an unknown outcome has left of a task. */
  interrupted?: Task | undefined;
}

interface Task {
  readonly calls: readonly Call[];
  /** The calls among them that are untried pairs. */
  readonly pairs: readonly Call[];
  /** How often in a row the first call has had an unknown outcome. */
  readonly unknowns?: number;
}

/** A path, with its last call first. */
type Route = { readonly call: Call; readonly to: Arrival }[];

const triesPerChoice = 8;
/** A call is given up after this many unknown outcomes in a row, as a write must be while a cluster has no quorum. */
const maxUnknowns = 3;
/** A run ends this many calls after it has got to work, because a long run is slow to shrink. */
const callsPerRun = 200;
/** How often the system may leave a planned route before a run ends, and how many runs may achieve nothing. */
const [maxDetours, maxIdleRuns] = [50, 200];

export class Tours {
  readonly graph: PositionGraph;
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #tally: Tally;
  readonly #random: Random;
  readonly #visits = new Map<string, Visit>();
  /** The searches from the initial positions. Each continues where the previous run left it. */
  readonly #searches = new Map<Visit, Generator<Route>>();
  readonly #counts = { enabled: 0, disabled: 0, pairs: 0, untried: 0, unseenOutcomes: 0 };
  /** The pairs that were given up. */
  unknownPairs = 0;
  #idleRuns = 0;

  constructor(positions: Positions, calls: Calls, tally: Tally, random: Random) {
    this.graph = new PositionGraph(positions);
    this.#positions = positions;
    this.#calls = calls;
    this.#tally = tally;
    this.#random = random;
    this.#counts.unseenOutcomes = positions.initial.length;
  }

  get coverage(): NonNullable<SystemCoverage["tours"]> {
    return { positions: this.#visits.size, ...this.#counts };
  }

  /** The names of the actions that have unseen outcomes. */
  get partlySeen(): readonly string[] {
    const choices = [...this.#visits.values()].flatMap((visit) => [...visit.choices]);
    return [
      ...new Set(choices.flatMap(([call, { seen, outcomes }]) => (seen.size < outcomes ? call.handled.handler : []))),
    ];
  }

  /** Whether another run may achieve something. With untried pairs, it is false if the system no longer gets to them. */
  get needsRun(): boolean {
    if (this.#counts.untried > 0) return this.#idleRuns < maxIdleRuns;
    return this.#counts.unseenOutcomes > 0 && this.#idleRuns < triesPerChoice;
  }

  readonly script: Script = (start) => this.#run(start);

  *#run(start: Outcome): ReturnType<Script> {
    this.#idleRuns++;
    if (!this.#visits.get(start.key)?.arrivals.has(undefined)) this.#counts.unseenOutcomes--;
    let [position, here]: [Reached, Arrival] = [start, this.#arrive(start, undefined)];
    this.graph.starts.add(this.graph.nodeOf(start));
    let route: Route = [];
    let [length, maxLength, detours] = [0, Infinity, 0];
    while (length < maxLength && detours < maxDetours) {
      const { visit } = here;
      const task = this.#takeTask(here);
      if (task) {
        [route, detours, this.#idleRuns] = [[], 0, 0];
        maxLength = Math.min(maxLength, 2 * length + callsPerRun);
      } else if (route.length === 0) route = this.#routeFrom(visit, length === 0);
      const leg = route.pop();
      if (!task && !leg) return;
      let done = task?.pairs.length ?? 0;
      for (const [at, call] of (task?.calls ?? [leg!.call]).entries()) {
        const from = position;
        position = yield { mustLast: !visit.leaving.get(call), ...(this.#positions.move(position, call) as Move) };
        length++;
        if (position.isUnknown) done = task ? this.#interrupt(here, task, at) : 0;
        else this.#countOutcome(visit, call, position);
        if (!position.isUnknown && visit.choices.has(call)) this.graph.see(from, call, position);
        // After an unknown outcome, the tour goes on only if the system has shown the call's effect, or if it has none.
        if (pendingCalls(position) > 0) break;
        if (visit.leaving.has(call)) {
          visit.leaving.set(call, true);
          here = this.#arrive(position, call.handled);
          // A call with one outcome is the surer way.
          if (!visit.exits.has(here) || !visit.choices.has(call)) visit.exits.set(here, call);
        }
        if (position.isUnknown) break;
      }
      this.#counts.untried -= done;
      if (pendingCalls(position) > 0) return;
      if (leg && leg.to !== here) [route, detours] = [[], detours + 1];
    }
  }

  /** Keeps the rest of a task whose call at `at` had an unknown outcome. Returns the number of pairs that are over. */
  #interrupt(arrival: Arrival, { calls, pairs, unknowns: earlier = 0 }: Task, at: number): number {
    const unknowns = at === 0 ? earlier + 1 : 1;
    const open = pairs.filter((call) => !calls.slice(0, at).includes(call));
    const givenUp = unknowns < maxUnknowns ? undefined : calls[at];
    const [rest, left] = [calls.slice(at), open].map((some) => some.filter((call) => call !== givenUp)) as [
      Call[],
      Call[],
    ];
    const choice = givenUp && arrival.visit.choices.get(givenUp);
    if (choice) choice.tries = triesPerChoice;
    this.unknownPairs += open.length - left.length;
    arrival.interrupted = rest[0] && { calls: rest, pairs: left, unknowns: givenUp ? 0 : unknowns };
    return pairs.length - left.length;
  }

  /** Returns the next calls to make here. */
  #takeTask(arrival: Arrival): Task | undefined {
    const { visit, untried, needsSweep, interrupted } = arrival;
    arrival.interrupted = undefined;
    if (interrupted) return interrupted;
    const last = visit.afterSweep.splice(-1);
    if (last.length === 0 && untried.length > 0) return { calls: untried.slice(-1), pairs: untried.splice(-1) };
    if (last.length === 0 && !needsSweep) {
      const call = retryOf(visit);
      return call && { calls: [call], pairs: [] };
    }
    const sweep = shuffled(visit.keeping, this.#random);
    // The first sweep is made twice, so that each of its calls comes after each other.
    const calls = [...sweep, ...(visit.isSwept ? [] : sweep), ...last];
    [visit.isSwept, arrival.needsSweep] = [true, false];
    return { calls, pairs: [...(needsSweep ? sweep : []), ...last] };
  }

  #countOutcome({ choices }: Visit, call: Call, { appearance }: Outcome): void {
    const choice = choices.get(call);
    if (!choice) return;
    choice.tries++;
    if (choice.seen.has(appearance)) return;
    choice.seen.add(appearance);
    choice.tries = 1;
    this.#counts.unseenOutcomes--;
  }

  #arrive(position: Outcome, by: HandledAction | undefined): Arrival {
    const visit = cached(this.#visits, position.key, () => this.#survey(position));
    return cached(visit.arrivals, by, () => {
      this.#addPairs(visit.leaving.size + visit.keeping.length);
      return {
        visit,
        untried: shuffled([...visit.leaving.keys()], this.#random),
        needsSweep: visit.keeping.length > 0,
      };
    });
  }

  #survey(position: Outcome): Visit {
    const [keeping, leaving]: [Call[], Call[]] = [[], []];
    const choices: Visit["choices"] = new Map();
    const moves: Move[] = [];
    for (const call of this.#calls.all(position.candidates.map(({ state }) => state))) {
      const move = this.#positions.move(position, call);
      if ("cut" in move) {
        this.#tally.addCut(call, move.cut);
        continue;
      }
      moves.push(move);
      (keepsPosition(move, position) ? keeping : leaving).push(call);
      this.#counts[move.isEnabled ? "enabled" : "disabled"]++;
      const outcomes = move.outcomes.length;
      if (outcomes < 2) continue;
      choices.set(call, { outcomes, seen: new Set(), tries: 0 });
      this.#counts.unseenOutcomes += outcomes;
    }
    this.graph.add(position, moves);
    const oneOfEachAction = new Map(shuffled(leaving, this.#random).map((call) => [call.handled, call]));
    const afterSweep = keeping.length > 0 ? [...oneOfEachAction.values()] : [];
    this.#addPairs(afterSweep.length);
    return {
      keeping,
      leaving: new Map(leaving.map((call) => [call, false])),
      afterSweep,
      choices,
      arrivals: new Map(),
      exits: new Map(),
      isSwept: false,
    };
  }

  #addPairs(count: number): void {
    this.#counts.pairs += count;
    this.#counts.untried += count;
  }

  /** Returns a route to an arrival with work left, which is empty if there is none. */
  #routeFrom(visit: Visit, isStart: boolean): Route {
    const resumed = isStart ? this.#searches.get(visit)?.next().value : undefined;
    if (resumed) return resumed;
    const search = routesFrom(visit);
    if (isStart) this.#searches.set(visit, search);
    return search.next().value ?? [];
  }
}

export const shuffled = <T>(items: readonly T[], random: Random): T[] =>
  items
    .map((item) => ({ item, rank: random.fraction() }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ item }) => item);

function retryOf({ choices }: Visit): Call | undefined {
  for (const [call, { outcomes, seen, tries }] of choices)
    if (seen.size < outcomes && tries < triesPerChoice) return call;
  return undefined;
}

const hasWork = ({ visit, untried, needsSweep, interrupted }: Arrival): boolean =>
  needsSweep ||
  interrupted !== undefined ||
  untried.length > 0 ||
  visit.afterSweep.length > 0 ||
  retryOf(visit) !== undefined;

/** Searches breadth first. */
function* routesFrom(start: Visit): Generator<Route> {
  const reached = new Map<Visit, (Route[number] & { readonly from: Visit }) | undefined>([[start, undefined]]);
  for (const from of reached.keys())
    for (const [to, call] of from.exits) {
      if (!reached.has(to.visit)) reached.set(to.visit, { call, to, from });
      if (!hasWork(to)) continue;
      const route: Route = [{ call, to }];
      for (let leg = reached.get(from); leg; leg = reached.get(leg.from)) route.push(leg);
      yield route;
    }
}
