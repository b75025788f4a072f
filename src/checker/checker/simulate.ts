/**
 * Runs random walks through a model on all cores. If a walk finds a violation, its trace is minimized, and a limited
 * exhaustive search then looks for a shorter one. That also shows whether the trace is a shortest one.
 */

import { type Finding, minimize, type Traced, type Verdict } from "../counterexample/index.ts";
import { assembleProbe, withSufficientCapacity } from "../engine/index.ts";
import { randomWalks, type SimulationResult, type WalkStatistics } from "../explore/index.ts";
import { asSearchable, type Failure, type Label, type Machine, type State, type Step } from "../interpreter/index.ts";
import type { CheckerEnvironment } from "./environment.ts";
import { findingOf, reordered } from "./findings.ts";
import { toPlain } from "./plain-states.ts";
import type { SearchRequest } from "./request.ts";
import { checkSafety } from "./safety.ts";
import { Supervisor } from "./supervisor.ts";

interface SimulationRequest extends SearchRequest {
  readonly walks?: number;
  readonly depth?: number;
}

/** The statistics of a simulation, reported along with its verdict. */
export interface Simulation extends WalkStatistics {
  readonly seed: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** How the violation was found, if there is one. */
  readonly found?: {
    /** The 1-based number of the walk. */
    readonly walk: number;
    /** The number of steps in that walk. */
    readonly steps: number;
    /** Whether the search confirmed that no shorter trace has this violation. */
    readonly shortest: boolean;
  };
}

const defaults = { walks: 10_000, depth: 100, seed: 1 };
/** The maximum number of states to visit when searching for a shorter trace. */
const maxShorteningStates = 2_000_000;

export async function simulateModel(
  machine: Machine,
  request: SimulationRequest,
  environment: CheckerEnvironment,
): Promise<{ readonly verdict: Verdict; readonly simulation: Simulation }> {
  const { walks, depth, seed } = { ...defaults, ...defined(request) };
  const result = await takeWalks(machine, { ...request, walks, depth, seed }, environment);
  const { outcome, statistics } = result;
  const first = outcome.kind === "violated" ? findingOf(outcome.violations[0], machine) : undefined;
  const shorter = first && isTraced(first) ? await shorten(first, machine, request, environment) : undefined;
  const finding = shorter?.finding ?? first;
  return {
    verdict: {
      findings: finding ? [reordered(finding, machine)] : [],
      limit: outcome.kind === "inconclusive" ? outcome.limit : undefined,
      properties: outcome.properties,
      statistics: {
        states: statistics.states,
        transitions: statistics.steps,
        depth: outcome.statistics.depth,
        seconds: statistics.seconds,
        cut: outcome.statistics.cut,
        cpuSeconds: environment.computer?.cpuSeconds(),
        peakMemory: environment.computer?.peakMemory(),
      },
    },
    simulation: {
      ...statistics,
      seed,
      depth,
      found:
        first && isTraced(first) && shorter
          ? { walk: (result.walk ?? 0) + 1, steps: first.trace.steps.length, shortest: shorter.shortest }
          : undefined,
    },
  };
}

const defined = (request: SimulationRequest): Partial<typeof defaults> =>
  Object.fromEntries(
    (["walks", "depth", "seed"] as const).flatMap((name) =>
      request[name] === undefined ? [] : [[name, request[name]]],
    ),
  );

const isTraced = (finding: Finding): finding is Traced => "trace" in finding && finding.trace !== undefined;

type Done = Extract<SimulationResult<State, Step, Label, Failure>, { readonly kind: "done" }>;

async function takeWalks(
  machine: Machine,
  request: SimulationRequest & typeof defaults,
  environment: CheckerEnvironment,
): Promise<Done> {
  const { model } = machine;
  const { computer } = environment;
  const watch = new Supervisor(environment, request);
  watch.enter("random walks");
  try {
    return await withSufficientCapacity(model, (layout) => {
      const simulated = {
        probe: assembleProbe(layout, [...model.properties.keys()]),
        encode: (state: State) => layout.encode(toPlain(layout, state)),
      };
      const options = {
        walks: request.walks,
        depth: request.depth,
        seed: request.seed,
        deadlock: request.deadlock,
        maxTime: request.maxTime,
        workers: request.workers ?? computer?.cores ?? 1,
        startWorker: computer?.startWorker,
        sleep: computer?.sleep,
        now: () => environment.now(),
        cancellable: watch.cancellable,
      };
      return randomWalks<State, Step, Label, Failure>(asSearchable(machine), simulated, options, async (seen) => {
        watch.show(seen);
        return (await watch.pause()) ? "stop" : "continue";
      });
    });
  } finally {
    watch.end();
  }
}

/**
 * Returns the same violation with as few steps as can be found, and whether that trace is known to be a shortest one.
 */
async function shorten(
  finding: Traced,
  machine: Machine,
  request: SimulationRequest,
  environment: CheckerEnvironment,
): Promise<{ readonly finding: Finding; readonly shortest: boolean }> {
  const minimal = minimize(finding, machine);
  const states = minimal.trace.steps.length + 1;
  if (states === 1) return { finding: minimal, shortest: true };
  const search = {
    ...request,
    continue: false,
    // A failing step has no target state, so a trace to an error has one more step than its states account for.
    maxDepth: finding.kind === "error" ? states : states - 1,
    maxStates: maxShorteningStates,
    exact: false,
  };
  const { showProgress } = environment;
  const shown = showProgress && ((phase: string) => showProgress(`looking for a shorter trace, ${phase}`));
  const { verdict } = await checkSafety(machine, search, { ...environment, showProgress: shown });
  const other = verdict.findings.find((item) => isSame(item, finding));
  if (other && isTraced(other) && other.trace.steps.length < minimal.trace.steps.length)
    return { finding: other, shortest: true };
  const complete = verdict.findings.length === 0 && (verdict.limit === undefined || verdict.limit === "depth");
  return { finding: minimal, shortest: complete };
}

function isSame(one: Finding, other: Finding): boolean {
  if (one.kind !== other.kind) return false;
  if (one.kind === "violated" && other.kind === "violated") return one.property === other.property;
  if (one.kind === "error" && other.kind === "error") return one.failure.span === other.failure.span;
  return true;
}
