/**
 * Looks for violations of temporal properties if a limit stops a search, and after random walks. It searches parts of
 * the state graph in rounds of growing size. A round has two parts: the first states, and the states of some walks.
 *
 *     limit                     the last round has
 *     `--max-states 100000`     the first 100,000 states, and walks of 12,500 states
 *     depth, memory or disk     as many states as the search found, or as fit in memory
 *     time                      whatever a share of the time allows, shortly before the limit
 *     `--simulate`              only walks
 *
 * A round depends only on its size and the seed. So a run with that size as its state limit finds the same violation.
 */
import { defaultSampleAbove, stepClasses, withSampling } from "../../language/ir/index.ts";
import type { Finding, Verdict } from "../counterexample/index.ts";
import type { Machine } from "../interpreter/index.ts";
import type { CheckerSupervisor } from "./environment.ts";
import { canCompile } from "./fallback.ts";
import type { GraphPart } from "./graph.ts";
import { needsGraph } from "./needs-graph.ts";
import { searchPart } from "./partial-liveness.ts";
import { type JobRequest, memoryFor, type SearchRequest } from "./request.ts";
import { walkSettings } from "./simulate.ts";
import { limitOf } from "./stopped.ts";

type Request = JobRequest & SearchRequest;

/** The size of the first round, by engine, and the factor from one round to the next. */
const rounds = { first: { compiled: 20_000, interpreter: 1000 }, factor: 16 };
/** The walks of a round visit one state for every `statesPerStep` of its size, but at most `maxLength`. */
const walks = { statesPerStep: 8, maxLength: 40_000, depth: 300 };
/** The rounds start when `startsAt` of the time limit has passed, and get `time` of it, and `memory` of the memory limit. */
const share = { startsAt: 0.6, time: 0.1, memory: 0.25 };
/** The memory of a part and of its search for cycles, and the steps per state to assume before any part is known. */
const cost = { bytesPerState: 100, bytesPerStep: 16, stepsPerState: 8 };

/** After a search of this size, its memory is freed first, so that the parts stay within the same limit. */
const statesWorthCollecting = 1_000_000;

interface Refutation extends NonNullable<Verdict["partialGraph"]> {
  readonly findings: readonly Finding[];
}

/** Calls `search`, and adds the violations in a part of the graph to its verdict if that leaves the graph unexplored. */
export async function withLivenessAtLimit<Result extends { readonly verdict: Verdict }>(
  machine: Machine,
  request: Request,
  watch: CheckerSupervisor,
  search: (watch: CheckerSupervisor) => Promise<Result>,
): Promise<Result> {
  if (request.isAuxiliary || !needsGraph(machine.model) || isSampled(machine, request)) return search(watch);
  const { maxStates = Infinity } = request;
  let early: Promise<Refutation> | undefined;
  const clock = watch.child();
  const allowed = clock.secondsLeft;
  const { environment } = watch;
  // Every phase of a search yields regularly, so the time limit cannot pass unnoticed while the graph is built either.
  const yieldToEventLoop = async (): Promise<void> => {
    await environment.yieldToEventLoop();
    if (early || !clock.hasUsed(share.startsAt) || clock.poll()) return;
    const maxMemory = share.memory * memoryFor(request, environment);
    early = refute(machine, { ...request, maxMemory }, { last: maxStates, maxTime: share.time * allowed! }, watch);
    await early;
  };
  const own = allowed === undefined ? watch.child() : watch.child({}, { ...environment, yieldToEventLoop });
  const result = await search(own).finally(own.end);
  const { verdict } = result;
  const { limit, findings, statistics } = verdict;
  if (!limit || limit === "bounds" || limit === "formula" || limit === "constraints") return result;
  // One command must repeat all findings, and that of guided walks would not repeat a lasso.
  if (findings.length > 0 && (!request.continue || verdict.mayHaveShorterTrace)) return result;
  let found = await early;
  const isRefused = verdict.isAllocationRefused && !verdict.fallback;
  if (!found?.findings.length && limit !== "time" && !watch.poll() && !isRefused) {
    // With marks, the search was complete, and its graph is too large.
    const size = limit === "walks" || verdict.marks ? Infinity : Math.min(maxStates, statistics.states);
    const started = clock.seconds;
    if (limit === "memory" || statistics.states >= statesWorthCollecting) environment.computer?.collectGarbage?.();
    found = await refute(machine, request, { last: size }, watch);
    const seconds = statistics.seconds + clock.seconds - started;
    const stopped = watch.limit === "interrupted" ? watch.limit : limit;
    return {
      ...result,
      verdict: combined({ ...verdict, limit: stopped, statistics: { ...statistics, seconds } }, found),
    };
  }
  return found ? { ...result, verdict: combined(verdict, found) } : result;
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
  { last, maxTime }: { readonly last: number; readonly maxTime?: number },
  parent: CheckerSupervisor,
): Promise<Refutation> {
  const watch = parent.child();
  const later = watch.child({ maxTime });
  const engine = canCompile(watch) ? asked.engine : "interpreter";
  const request = { ...asked, engine };
  const simulation = request.simulate ? walkSettings(request) : undefined;
  const { seed = 0, maxDepth = Infinity, renaming } = request;
  const plan = simulation ?? { seed, depth: Math.min(maxDepth, walks.depth), walks: Infinity };
  const maxLength = Math.min(walks.maxLength, plan.walks * plan.depth);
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
          const limit = simulation ? { walks: Math.ceil(length / plan.depth) } : { maxStates: size };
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
