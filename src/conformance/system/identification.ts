/**
 * Plans the runs that identify the state that each call leads to: each call at each position is followed by each identifying
 * sequence of the position that it should reach.
 *
 * By default, these *tests* are chained within long runs. With `complete`, each has a run of its own, which reaches its
 * position by one fixed route. If a deterministic system has no more states than the model has positions that calls tell
 * apart, those routes then reach all of its states, and every one of its transitions is checked.
 */
import { cached, groupBy } from "../../base/support/index.ts";
import { sampledParameters } from "../compare/index.ts";
import type { SystemCoverage } from "../protocol/definition/index.ts";
import type { Random } from "../simulation/index.ts";
import type { Call } from "./calls.ts";
import type { Reached, Script } from "./driver.ts";
import { IdentifyingSequences, isPrefix, type Sequence } from "./identifying-sequences.ts";
import { qualifiedName } from "./model-interface.ts";
import { type Node, onlyEdge, type PositionGraph } from "./position-graph.ts";
import type { Move, Positions } from "./positions.ts";
import { shuffled } from "./tours.ts";
import { WrongValues } from "./wrong-values.ts";

/** A call, and where it must lead for the rest to apply. */
interface Leg {
  readonly call: Call;
  readonly to?: Node;
}

interface Test {
  /** It is absent in the test of the start itself. */
  readonly leg: Leg | undefined;
  readonly sequence: Sequence;
  /** How often an unknown outcome has ended it. */
  unknowns: number;
}

/** For each position that a search has reached, the last call of the route to it. */
type Routes = Map<Node, (Leg & { readonly from: Node }) | undefined>;

/** A chained run ends after this many calls. A longer one saves starts, but is slower to shrink. */
const callsPerRun = 1000;
/** A test is given up if it meets an unknown outcome this often. */
const maxUnknowns = 8;
/** How often in a row the system may choose to leave a route before a run ends, and how many runs may achieve nothing. */
const [maxDetours, maxIdleRuns] = [50, 200];
/** Up to this many random calls follow a detour. */
const maxStrayCalls = 8;
/** Within a run, the next test is sought among this many nearest positions. */
const maxNearby = 2000;

export class Identification {
  readonly #positions: Positions;
  readonly #graph: PositionGraph;
  readonly #identifiers: IdentifyingSequences;
  readonly #wrongValues: WrongValues;
  readonly #random: Random;
  readonly #asksComplete: boolean;
  /** With choices, `complete` gives no guarantee, so runs of their own would gain nothing. */
  readonly #isChained: boolean;
  readonly #tests = new Map<Node, Test[]>();
  readonly #ofStarts = new Map<Node, { readonly tests: Test[]; readonly routes: Routes; readonly open: Node[] }>();
  readonly #counts = { sequences: 0, made: 0, givenUp: 0, idleRuns: 0 };
  #isPlanned = false;

  constructor(positions: Positions, graph: PositionGraph, random: Random, asksComplete: boolean) {
    this.#positions = positions;
    this.#graph = graph;
    this.#random = random;
    this.#asksComplete = asksComplete;
    this.#isChained = !asksComplete || graph.hasChoices;
    this.#identifiers = new IdentifyingSequences(graph.reached);
    this.#wrongValues = new WrongValues(positions, graph);
  }

  /** Yields often, so that the caller can look for an interrupt. */
  *plan(): Generator<void> {
    const { reached, starts } = this.#graph;
    yield* this.#identifiers.search();
    yield* this.#wrongValues.search(this.#identifiers);
    for (const start of starts) {
      const routes = routesFrom(start, () => false);
      const sequences = this.#identifiers.of(start).filter((sequence) => !this.#isCovered(start, sequence));
      const tests = sequences.map((sequence) => ({ leg: undefined, sequence, unknowns: 0 }));
      this.#ofStarts.set(start, { tests, routes, open: [...routes.keys()].reverse() });
      this.#counts.sequences += tests.length;
    }
    for (const node of reached) {
      this.#counts.sequences += this.#listTests(node).length;
      yield;
    }
    this.#isPlanned = true;
  }

  get needsRun(): boolean {
    const { sequences, made, givenUp, idleRuns } = this.#counts;
    return made + givenUp < sequences && idleRuns < maxIdleRuns;
  }

  /** The variables for which the search for sequences gave up at some wrong value. */
  get givenUp(): readonly string[] {
    return [...this.#wrongValues.givenUp].map(qualifiedName);
  }

  /** Undefined if there was nothing to identify, and no guarantee was asked for. */
  get coverage(): SystemCoverage["identification"] {
    const { sequences, made } = this.#counts;
    const isPlanned = this.#isPlanned;
    const unrevealed = isPlanned && !this.#graph.hasChoices ? this.#unrevealed() : [];
    if (!this.#asksComplete && isPlanned && sequences + unrevealed.length === 0) return undefined;
    return { sequences, made, isPlanned, unrevealed, ...(this.#asksComplete && isPlanned && this.#guarantee()) };
  }

  readonly script: Script = (start) => this.#run(start);

  *#run(start: Reached): ReturnType<Script> {
    const counts = this.#counts;
    counts.idleRuns++;
    let [position, calls, detours] = [start, 0, 0];
    const [positions, graph] = [this.#positions, this.#graph];
    /** Returns whether the system has followed the legs. */
    function* follow(legs: readonly Leg[]): Generator<Move, boolean, Reached> {
      for (const { call, to } of legs) {
        const move = positions.move(position, call);
        if (!("call" in move)) return false;
        position = yield move;
        calls++;
        if (position.isUnknown || (to && to !== graph.nodeOf(position))) return false;
      }
      return true;
    }
    for (let next = this.#firstTests(graph.nodeOf(start)); next; next = this.#nearestTests(graph.nodeOf(position))) {
      const test = next.tests.pop()!;
      if (yield* follow([...next.route, ...(test.leg ? [test.leg] : []), ...test.sequence.map((call) => ({ call }))])) {
        counts.made++;
        [counts.idleRuns, detours] = [0, 0];
      } else if (position.isUnknown && ++test.unknowns >= maxUnknowns) {
        counts.givenUp++;
        counts.idleRuns = 0;
      } else {
        next.tests.unshift(test);
        // A choice may depend on history that the model lacks, as when a system takes the oldest member of a set.
        const strayCalls = this.#random.between(0, Math.min(detours++, maxStrayCalls));
        for (let left = strayCalls; left > 0 && !position.isUnknown; left--) {
          const possible = [...graph.nodeOf(position).moves.keys()];
          if (possible.length > 0) yield* follow([{ call: this.#random.pick(possible) }]);
        }
      }
      if (!this.#isChained || position.isUnknown || calls >= callsPerRun || detours >= maxDetours) return;
    }
  }

  /** The tests of the start, and then those of each position in the order of its distance from there. */
  #firstTests(start: Node): { readonly route: readonly Leg[]; readonly tests: Test[] } | undefined {
    const { tests = [], routes, open = [] } = this.#ofStarts.get(start) ?? {};
    if (tests.length > 0) return { route: [], tests };
    while (open.length > 0 && this.#testsAt(open.at(-1)!).length === 0) open.pop();
    const node = open.at(-1);
    return node && { route: routeTo(node, routes!), tests: this.#testsAt(node) };
  }

  #nearestTests(here: Node): { readonly route: readonly Leg[]; readonly tests: Test[] } | undefined {
    let [found, searched]: [Node | undefined, number] = [undefined, 0];
    const routes = routesFrom(here, (node) => {
      if (this.#testsAt(node).length > 0) found = node;
      return found !== undefined || ++searched > maxNearby;
    });
    return found && { route: routeTo(found, routes), tests: this.#testsAt(found) };
  }

  /** If the tests of one call came in a row, each could start from the damage of the last, and undo it. */
  #testsAt(node: Node): Test[] {
    return cached(this.#tests, node, () => shuffled(this.#listTests(node), this.#random));
  }

  #listTests(node: Node): Test[] {
    // The tours have made each call here, but perhaps only in a wrong state that looks the same.
    const alone: readonly Sequence[] = !this.#isChained && this.#identifiers.of(node).length > 0 ? [[]] : [];
    const routes = this.#ofStarts.size === 1 ? [...this.#ofStarts.values()][0]!.routes : undefined;
    return [...node.moves].flatMap(([call, edges]) =>
      edges.flatMap(({ to, isSeen }) => {
        const sequences =
          !isSeen || !to.isReached ? [] : this.#identifiers.of(to).length > 0 ? this.#identifiers.of(to) : alone;
        const isRoute = routes?.get(to)?.from === node && routes.get(to)!.call === call;
        return sequences
          .filter((sequence) => !(isRoute && this.#isCovered(to, sequence)))
          .map((sequence) => ({ leg: { call, to }, sequence, unknowns: 0 }));
      }),
    );
  }

  /** With `complete`, whether a test of `node` begins with this sequence, so that it follows the route to there anyway. */
  #isCovered(node: Node, [first, ...rest]: Sequence): boolean {
    const next = !this.#isChained && first && onlyEdge(node, first)?.to;
    return Boolean(next && (rest.length === 0 || this.#identifiers.of(next).some((one) => isPrefix(rest, one))));
  }

  #guarantee(): Pick<NonNullable<SystemCoverage["identification"]>, "states" | "obstacle"> {
    if (this.#graph.hasChoices) return { obstacle: "choices" };
    if (this.#graph.hasUnshownViews) return { obstacle: "unshown" };
    const states = this.#identifiers.countStates();
    if (states === undefined) return { obstacle: "bounds" };
    const isSampled = this.#positions.binding.handled.some(
      ({ action, isAssumedValid }) =>
        !isAssumedValid && action.kind === "action" && sampledParameters(action).length > 0,
    );
    return isSampled ? { obstacle: "sampled" } : { states };
  }

  /** The uncompared variables in which some positions differ alone, although no calls tell any two such positions apart. */
  #unrevealed(): readonly string[] {
    return this.#positions.binding.uncompared.flatMap((variable, at) => {
      const groups = [...groupBy(this.#graph.reached, ({ apartFrom }) => apartFrom[at]).values()].filter(
        (one) => one[1],
      );
      const isUnrevealed = groups.length > 0 && groups.every((nodes) => this.#identifiers.areAllAlike(nodes));
      return isUnrevealed ? qualifiedName(variable) : [];
    });
  }
}

/** Searches breadth first, until `isEnd` accepts a position. At each, it tries the calls with one outcome first. */
function routesFrom(start: Node, isEnd: (node: Node) => boolean): Routes {
  const routes: Routes = new Map([[start, undefined]]);
  if (isEnd(start)) return routes;
  for (const from of routes.keys())
    for (const isSure of [true, false])
      for (const [call, edges] of from.moves)
        for (const { to, isSeen } of (edges.length === 1) === isSure ? edges : []) {
          if (!isSeen || !to.isReached || routes.has(to)) continue;
          routes.set(to, { call, to, from });
          if (isEnd(to)) return routes;
        }
  return routes;
}

function routeTo(node: Node, routes: Routes): readonly Leg[] {
  const route: Leg[] = [];
  for (let leg = routes.get(node); leg; leg = routes.get(leg.from)) route.push(leg);
  return route.reverse();
}
