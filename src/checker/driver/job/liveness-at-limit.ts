/**
 * Looks for violations of temporal properties if a limit stops a search, and after random walks. It searches parts of
 * the state graph in rounds of growing size. A round has two parts: the first states, and the states of some walks.
 *
 *     limit                     the last round has
 *     `--max-states 100000`     the first 100,000 states, and walks of 12,500 states
 *     depth, memory or disk     as many states as the search found, or as fit in memory
 *     time                      whatever a share of the time allows, shortly before the limit
 *     `--simulate`              only walks, of a quarter as many states as those of the simulation had steps
 *
 * A round depends only on its size and the seed. So a run with that size as its state limit finds the same violation.
 * The walks are there because many lassos lie at the end of a workload.
 */
import { defaultSampleAbove, stepClasses, withSampling } from "../../../language/ir/index.ts";
import type { Finding, Verdict } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { needsGraph } from "../plan/needs-graph.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { type JobRequest, memoryFor, type SearchRequest } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import { canCompile } from "../search/fallback.ts";
import type { GraphPart } from "../search/graph.ts";
import { searchPart } from "../search/partial-liveness.ts";
import { type Simulation, walkSettings } from "../walks/simulate.ts";
import type { JobResult, PreparedCheck } from "./job-result.ts";

type Request = JobRequest & SearchRequest;

/** The size of the first round, by engine, and the factor from one round to the next. */
const rounds = { first: { compiled: 20_000, interpreter: 1000 }, factor: 16 };
/**
 * The walks of a round visit one state for every `statesPerStep` of its size, but at most `maxLength`. Each is expanded
 * in full, which costs about `stepsPerState` steps of a simulation.
 */
const walks = { statesPerStep: 8, maxLength: 40_000, depth: 300, stepsPerState: 4 };
/** The rounds start when `startsAt` of the time limit has passed, and get `time` of it, and `memory` of the memory limit. */
const share = { startsAt: 0.6, time: 0.1, memory: 0.25 };
/** The memory of a part and of its search for cycles, and the steps per state to assume before any part is known. */
const cost = { bytesPerState: 100, bytesPerStep: 16, stepsPerState: 8 };

/** After a search of this size, its memory is freed first, so that the parts stay within the same limit. */
const statesWorthCollecting = 1_000_000;

interface Refutation extends NonNullable<Verdict["partialGraph"]> {
  readonly findings: readonly Finding[];
}

export class LassoSearch {
  /** The search must run under this supervisor, which makes it pause for the rounds before a time limit. */
  readonly watch: CheckerSupervisor;
  readonly #check: PreparedCheck;
  readonly #isApplicable: boolean;
  #early: Promise<Refutation> | undefined;

  constructor(check: PreparedCheck) {
    const { machine, search, watch } = check;
    const { environment, secondsLeft: allowed } = watch;
    this.#check = check;
    this.#isApplicable = needsGraph(machine.model) && !isSampled(machine, search);
    const clock = watch.child();
    // Every phase of a search yields regularly, so the time limit cannot pass unnoticed while the graph is built either.
    const yieldToEventLoop = async (): Promise<void> => {
      await environment.yieldToEventLoop();
      if (this.#early || !clock.hasUsed(share.startsAt) || clock.poll()) return;
      const maxMemory = share.memory * memoryFor(search, environment);
      const limits = { last: search.maxStates ?? Infinity, maxTime: share.time * allowed! };
      this.#early = refute(machine, { ...search, maxMemory }, limits, watch);
      await this.#early;
    };
    const pauses = this.#isApplicable && allowed !== undefined;
    this.watch = pauses ? watch.child({}, { ...environment, yieldToEventLoop }) : watch;
  }

  /** Adds the violations in a part of the graph to the result of a search that has left the graph unexplored. */
  async addTo(result: JobResult): Promise<JobResult> {
    const { machine, search, watch } = this.#check;
    const { verdict } = result;
    const { limit, findings, statistics } = verdict;
    if (!this.#isApplicable || !limit || limit === "bounds" || limit === "formula" || limit === "constraints")
      return result;
    // One command must repeat all findings, and that of guided walks would not repeat a lasso.
    if (findings.length > 0 && (!search.continue || verdict.mayHaveShorterTrace)) return result;
    const early = await this.#early;
    const isRefused = verdict.isAllocationRefused && !verdict.fallback;
    if (early?.findings.length || limit === "time" || watch.poll() || isRefused)
      return early ? { ...result, verdict: combined(verdict, early) } : result;
    // With marks, the search was complete, and its graph is too large.
    const last =
      limit === "walks" || verdict.marks ? Infinity : Math.min(search.maxStates ?? Infinity, statistics.states);
    const started = watch.seconds;
    if (limit === "memory" || statistics.states >= statesWorthCollecting)
      watch.environment.computer?.collectGarbage?.();
    const found = await refute(machine, search, { last, taken: result.simulation }, watch);
    const seconds = statistics.seconds + watch.seconds - started;
    const stopped = watch.limit === "interrupted" ? watch.limit : limit;
    return {
      ...result,
      verdict: combined({ ...verdict, limit: stopped, statistics: { ...statistics, seconds } }, found),
    };
  }
}

/** A sample may miss the only value that enables an action, so walks with samples cannot judge fairness. */
const isSampled = ({ model }: Machine, { simulate, sampleAbove = defaultSampleAbove }: Request): boolean =>
  simulate && withSampling(model, sampleAbove).sampling !== undefined;

/**
 * Runs the rounds up to the size `last`. It ends early at a violation, at a limit, or with the complete graph. The first
 * round may exceed `maxTime`, because a short time would go into compiling the model.
 */
async function refute(
  machine: Machine,
  asked: Request,
  { last, maxTime, taken }: { readonly last: number; readonly maxTime?: number; readonly taken?: Simulation },
  parent: CheckerSupervisor,
): Promise<Refutation> {
  const watch = parent.child();
  const later = watch.child({ maxTime });
  const engine = canCompile(watch) ? asked.engine : "interpreter";
  const request = { ...asked, engine };
  const simulation = request.simulate ? walkSettings(request) : undefined;
  const { seed = 0, maxDepth = Infinity, renaming } = request;
  const plan = simulation ?? { seed, depth: Math.min(maxDepth, walks.depth), walks: Infinity };
  const firstLength = rounds.first[engine] / walks.statesPerStep;
  const maxLength = simulation ? lengthAfter(simulation, taken, firstLength) : walks.maxLength;
  const classes = stepClasses(machine.model);
  let [states, size, walked, stepsPerState] = [0, 0, 0, cost.stepsPerState];
  const sizeOf = (count: number): GraphPart["size"] => ({
    states: count,
    steps: Math.ceil(count * stepsPerState),
    hasMore: true,
    isPartial: true,
  });
  watch.enter("looking for lassos in a part of the graph");
  try {
    for (let next = rounds.first[engine]; ; next *= rounds.factor) {
      const fitting = memoryFor(request, watch.environment) / (cost.bytesPerState + cost.bytesPerStep * stepsPerState);
      const most = Math.min(last, simulation ? walks.statesPerStep * maxLength : Math.floor(fitting));
      if (most <= size) break;
      size = Math.min(next, most);
      const length = Math.min(maxLength, Math.floor(size / walks.statesPerStep));
      const sorts = engine === "compiled" && renaming && size > renaming.fewStates ? renaming.sorts : [];
      const parts: GraphPart[] = simulation ? [] : [{ size: sizeOf(size), sorts }];
      if (length > walked) parts.push({ size: sizeOf(length), sorts: [], walks: { ...plan, length } });
      walked = length;
      const round = next === rounds.first[engine] ? watch : later;
      for (const part of parts) {
        round.throwIfStopped();
        watch.showCounts({ states: part.size.states });
        const searched = await searchPart(machine, classes, part, request, round);
        if (!searched) return { states, findings: [] };
        const { findings } = searched;
        states = Math.max(states, searched.states);
        if (findings.length > 0) {
          const enough =
            length <= firstLength
              ? Math.ceil(length / plan.depth)
              : Math.min(taken?.walks ?? Infinity, walks.stepsPerState * length);
          const limit = simulation ? { walks: enough } : { maxStates: size };
          return { states, findings, again: { ...limit, ...(engine === "interpreter" && { engine }) } };
        }
        if (searched.states < part.size.states && !part.walks) return { states, findings };
        if (!part.walks) stepsPerState = searched.steps / searched.states;
      }
      if (size < next) break;
    }
  } catch (error) {
    if (limitOf(error) === undefined) throw error;
  } finally {
    watch.end();
  }
  return { states, findings: [] };
}

/**
 * Returns the length of the last round's walks in a simulation. A few short walks still get the first round, as far as
 * their depth allows. While the walks are running, a round must be whole, or no number of walks would repeat it.
 */
function lengthAfter(plan: Pick<Simulation, "walks" | "depth">, taken: Simulation | undefined, first: number): number {
  const most = Math.min(walks.maxLength, plan.walks * plan.depth);
  if (!taken) return most === walks.maxLength ? most : Math.min(most, first);
  return Math.min(most, Math.max(first, Math.ceil(Math.max(taken.steps, taken.walks) / walks.stepsPerState)));
}

function combined(verdict: Verdict, { findings: found, states, again }: Refutation): Verdict {
  const nameOf = (finding: Finding) => ("property" in finding ? finding.property?.name : undefined);
  const known = verdict.findings.map(nameOf);
  // A timelock is a model error, which would fail the expectation that an earlier finding meets.
  const added = found.filter((one) => (one.kind === "error" ? known.length === 0 : !known.includes(nameOf(one))));
  if (added.length === 0) return states > 0 ? { ...verdict, partialGraph: { states } } : verdict;
  const violated = added.flatMap((one) => nameOf(one) ?? []);
  return {
    ...verdict,
    findings: [...verdict.findings, ...added],
    properties: [
      ...verdict.properties.filter(({ name }) => !violated.includes(name)),
      ...violated.map((name) => ({ name, verdict: "violated" as const })),
    ],
    mayHaveShorterTrace: true,
    partialGraph: { states, again },
  };
}
