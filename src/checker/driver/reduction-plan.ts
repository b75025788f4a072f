/**
 * Decides whether the search of a configuration may remove dead data, and may try partial-order reduction. The rules
 * follow those for symmetry.
 */
import { needsGraph } from "./needs-graph.ts";
import type { JobRequest, PartialOrderPlan, SearchRequest } from "./request.ts";
import type { Job } from "./selection.ts";
import { expectsCounts } from "./symmetry.ts";

export function planRemoval(job: Job, request: JobRequest): SearchRequest["removesDeadData"] {
  const { reduce, simulate, engine, profile, coverage, symmetry, maxDepth, compares } = request;
  if (reduce === "off" || simulate || engine === "interpreter" || profile || coverage) return undefined;
  // Fairness depends on whether a step changes the state.
  if (needsGraph(job.model)) return undefined;
  if (reduce === "auto") return expectsCounts(job) && compares ? undefined : "always";
  // A depth limit counts the deliveries of dead messages too.
  return symmetry === "off" || maxDepth !== undefined || expectsCounts(job) ? undefined : "if worthwhile";
}

/**
 * The full search has taken a few seconds when it reaches `startsAt`. An attempt that fails its trial adds up to a
 * second, and one that uses all its work adds about ten seconds.
 */
export const partialOrderDefaults: PartialOrderPlan = {
  startsAt: 2_000_000,
  shortensUntil: 4_000_000,
  work: { trial: 400_000, total: 30_000_000 },
};

/** Faults and a shared capacity link the steps of most processes. Such a model gets its attempt this much later. */
const delayIfLinked = 10;

export function planPartialOrder(job: Job, request: JobRequest): PartialOrderPlan | undefined {
  // The reduction keeps neither the number of states nor their depths, even with `--reduce auto`.
  if (!planRemoval(job, request) || expectsCounts(job) || request.maxDepth !== undefined) return undefined;
  const { faults, networks } = job.model;
  const isLinked =
    faults.length > 0 || networks.some(({ capacity, each, handshake }) => capacity && !each && !handshake);
  const delay = isLinked ? delayIfLinked : 1;
  const { startsAt, shortensUntil, work } = partialOrderDefaults;
  if ((request.maxStates ?? Number.POSITIVE_INFINITY) <= delay * startsAt) return undefined;
  const expected = job.configuration.outcomes.find(({ kind }) => kind === "violates" || kind === "deadlocks");
  return {
    startsAt: delay * startsAt,
    shortensUntil: delay * shortensUntil,
    work,
    ...(expected && { expects: expected.kind === "violates" ? "property" : "deadlock" }),
  };
}
