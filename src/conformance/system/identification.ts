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
import type { Call } from "./calls.ts";
import type { Reached, Script } from "./driver.ts";
import { IdentifyingSequences, isPrefix, type Sequence } from "./identifying-sequences.ts";
import { qualifiedName } from "./model-interface.ts";
import { type Node, onlyEdge, type PositionGraph } from "./position-graph.ts";
import type { Positions } from "./positions.ts";

/** A call, and where it must lead for the rest to apply. */
interface Leg {
  readonly call: Call;
  readonly to?: Node;
}

interface Test {
  /** It is absent in the test of the start itself. */
  readonly leg: Leg | undefined;
  readonly sequence: Sequence;
  tries: number;
}

/** For each position that a search has reached, the last call of the route to it. */
type Routes = Map<Node, (Leg & { readonly from: Node }) | undefined>;

/** The calls and the starts that the default may use. */
export interface Budget {
  readonly calls: number;
  readonly runs: number;
}

const callsPerRun = 200;
/** A test is given up if the system leaves its route this often, by a choice or with an unknown outcome. */
const maxTries = 8;
const maxIdleRuns = 200;
/** Within a run, the next test is sought among this many nearest positions. */
const maxNearby = 2000;
/** By default, the search for sequences may look at each edge this often, which costs less than the tours did. */
const workPerEdge = 200;

export class Identification {
  readonly #positions: Positions;
  readonly #graph: PositionGraph;
  readonly #identifiers: IdentifyingSequences;
  /** It is undefined with `complete`. */
  readonly #budget: Budget | undefined;
  readonly #tests = new Map<Node, Test[]>();
  readonly #ofStarts = new Map<Node, { readonly tests: Test[]; readonly routes: Routes; readonly open: Node[] }>();
  readonly #counts = { sequences: 0, made: 0, givenUp: 0, calls: 0, runs: 0, idleRuns: 0 };
  #isSearched = false;

  constructor(positions: Positions, graph: PositionGraph, budget: Budget | undefined) {
    this.#positions = positions;
    this.#graph = graph;
    this.#budget = budget;
    this.#identifiers = new IdentifyingSequences(graph.reached);
  }

  /** Yields often, so that the caller can look for an interrupt. */
  *plan(): Generator<void> {
    const { reached, starts } = this.#graph;
    const maxWork = this.#budget ? workPerEdge * reached.reduce((sum, { moves }) => sum + moves.size, 1000) : Infinity;
    const search = this.#identifiers.search();
    while (!this.#isSearched && this.#identifiers.work < maxWork) {
      this.#isSearched = search.next().done === true;
      yield;
    }
    for (const start of starts) {
      const routes = routesFrom(start, () => false);
      const sequences = this.#identifiers.of(start).filter((sequence) => !this.#isCovered(start, sequence));
      const tests = sequences.map((sequence) => ({ leg: undefined, sequence, tries: 0 }));
      this.#ofStarts.set(start, { tests, routes, open: [...routes.keys()].reverse() });
      this.#counts.sequences += tests.length;
    }
    for (const node of reached) {
      this.#counts.sequences += this.#listTests(node).length;
      yield;
    }
  }

  get needsRun(): boolean {
    const { sequences, made, givenUp, calls, runs, idleRuns } = this.#counts;
    const { calls: maxCalls = Infinity, runs: maxRuns = Infinity } = this.#budget ?? {};
    return made + givenUp < sequences && calls < maxCalls && runs < maxRuns && idleRuns < maxIdleRuns;
  }

  /** Undefined if there was nothing to identify, and no guarantee was asked for. */
  get coverage(): SystemCoverage["identification"] {
    const { sequences, made } = this.#counts;
    const isPlanned = this.#isSearched;
    const unrevealed = isPlanned && !this.#graph.hasChoices ? this.#unrevealed() : [];
    if (this.#budget && isPlanned && sequences + unrevealed.length === 0) return undefined;
    return { sequences, made, isPlanned, unrevealed, ...(!this.#budget && isPlanned && this.#guarantee()) };
  }

  readonly script: Script = (start) => this.#run(start);

  *#run(start: Reached): ReturnType<Script> {
    const counts = this.#counts;
    counts.runs++;
    counts.idleRuns++;
    const end = counts.calls + callsPerRun;
    let position = start;
    for (let next = this.#firstTests(this.#graph.nodeOf(start)); next; ) {
      const test = next.tests.pop()!;
      const legs: readonly Leg[] = [
        ...next.route,
        ...(test.leg ? [test.leg] : []),
        ...test.sequence.map((call) => ({ call })),
      ];
      let isOnRoute = true;
      for (const { call, to } of legs) {
        if (counts.calls >= (this.#budget?.calls ?? Infinity)) return;
        const move = this.#positions.move(position, call);
        if ("call" in move) position = yield move;
        counts.calls++;
        isOnRoute = "call" in move && !position.isUnknown && (!to || to === this.#graph.nodeOf(position));
        if (!isOnRoute) break;
      }
      if (isOnRoute) counts.made++;
      else if (++test.tries < maxTries) next.tests.push(test);
      else counts.givenUp++;
      if (isOnRoute) counts.idleRuns = 0;
      if (!this.#budget || position.isUnknown || counts.calls >= end) return;
      next = this.#nearestTests(this.#graph.nodeOf(position));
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

  #testsAt(node: Node): Test[] {
    return cached(this.#tests, node, () => this.#listTests(node));
  }

  #listTests(node: Node): Test[] {
    // The tours have made each call here, but perhaps only in a wrong state that looks the same.
    const alone: readonly Sequence[] = !this.#budget && this.#identifiers.of(node).length > 0 ? [[]] : [];
    const routes = this.#ofStarts.size === 1 ? [...this.#ofStarts.values()][0]!.routes : undefined;
    return [...node.moves].flatMap(([call, edges]) =>
      edges.flatMap(({ to, isSeen }) => {
        const sequences =
          !isSeen || !to.isReached ? [] : this.#identifiers.of(to).length > 0 ? this.#identifiers.of(to) : alone;
        const isRoute = routes?.get(to)?.from === node && routes.get(to)!.call === call;
        return sequences
          .filter((sequence) => !(isRoute && this.#isCovered(to, sequence)))
          .map((sequence) => ({ leg: { call, to }, sequence, tries: 0 }));
      }),
    );
  }

  /** With `complete`, whether a test of `node` begins with this sequence, so that it follows the route to there anyway. */
  #isCovered(node: Node, [first, ...rest]: Sequence): boolean {
    const next = !this.#budget && first && onlyEdge(node, first)?.to;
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
