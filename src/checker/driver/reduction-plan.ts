/**
 * Decides whether the search of a configuration may remove dead data, and may try partial-order reduction. The rules
 * follow those for symmetry.
 */
import { unsupportedConstruct } from "../partial-order/index.ts";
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

/** The fewer of the enabled steps an attempt takes, the likelier it is to outrun the compiled engine, and the more work it gets. */
export const partialOrderDefaults = {
  /** Only for models with separate channels, which gain most often. Its smallest budget lasts about 0.1 s. */
  early: {
    startsAt: 100_000,
    work: (share: number): number => (share > 0.5 ? 150_000 : share > 0.1 ? 1_500_000 : 6_000_000),
  },
  /** Comes after a few seconds. Its budgets last up to a second, and about ten seconds. */
  main: { startsAt: 2_000_000, work: (share: number): number => (share > 0.6 ? 400_000 : 30_000_000) },
  shortensUntil: 4_000_000,
};

/** Faults and a shared capacity link the steps of most processes. Such a model gets its attempt this much later. */
const delayIfLinked = 10;

/** Returns the reason instead of a plan if the reduction must not be tried. */
export function planPartialOrder(job: Job, request: JobRequest): PartialOrderPlan | string {
  // The reduction keeps neither the number of states nor their depths, even with `--reduce auto`.
  if (expectsCounts(job)) return "the configuration expects a count";
  if (request.maxDepth !== undefined) return "the depth is limited";
  if (needsGraph(job.model)) return "temporal properties and fairness need all states";
  if (!planRemoval(job, request)) return "the options ask for a search without it";
  const construct = unsupportedConstruct(job.model);
  if (construct) return `it does not support ${construct}`;
  const { faults, networks } = job.model;
  const isLinked =
    faults.length > 0 || networks.some(({ capacity, each, handshake }) => capacity && !each && !handshake);
  const delay = isLinked ? delayIfLinked : 1;
  const hasChannels = !isLinked && networks.some(({ each, handshake }) => each || handshake);
  const { early, main, shortensUntil } = partialOrderDefaults;
  const expected = job.configuration.outcomes.find(({ kind }) => kind === "violates" || kind === "deadlocks");
  return {
    attempts: [...(hasChannels ? [early] : []), { ...main, startsAt: delay * main.startsAt }],
    shortensUntil: delay * shortensUntil,
    ...(expected && { expects: expected.kind === "violates" ? "property" : "deadlock" }),
  };
}
