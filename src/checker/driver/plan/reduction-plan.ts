/**
 * Decides whether the search of a configuration may remove dead data, and may try partial-order reduction. The rules
 * follow those for symmetry.
 */
import type { Model } from "../../../language/ir/index.ts";
import { unsupportedConstruct } from "../../partial-order/index.ts";
import type { JobRequest, PartialOrderPlan, SearchRequest } from "../request/request.ts";
import type { Job } from "../selection/selection.ts";
import { needsGraph } from "./needs-graph.ts";
import { expectsCounts } from "./symmetry.ts";

/** The option that rules out both reductions, if any. */
function excludingOption({ reduce, simulate, engine, profile, coverage, symmetry }: JobRequest): string | undefined {
  if (reduce === "off") return "--reduce off";
  if (simulate) return "--simulate";
  if (engine === "interpreter") return "--engine interpreter";
  if (profile) return "--profile";
  if (coverage) return "--coverage";
  return symmetry === "off" && reduce !== "auto" ? "--symmetry off" : undefined;
}

export function planRemoval(job: Job, request: JobRequest): SearchRequest["removesDeadData"] {
  const { reduce, maxDepth, compares } = request;
  if (excludingOption(request)) return undefined;
  // Fairness depends on whether a step changes the state.
  if (needsGraph(job.model)) return undefined;
  if (reduce === "auto") return expectsCounts(job) && compares ? undefined : "always";
  // A depth limit counts the deliveries of dead messages too.
  return maxDepth !== undefined || expectsCounts(job) ? undefined : "if worthwhile";
}

/** The fewer of the enabled steps an attempt takes, the likelier it is to outrun the compiled engine, and the more work it gets. */
export const partialOrderDefaults = {
  /** Only for models with separate channels, which gain most often. 150,000 units last about 0.1 s. */
  early: {
    startsAt: 100_000,
    // A search that branches widely is unlikely to end within any of these budgets.
    work: (share: number, queued = 0): number =>
      queued > 32 ? 0 : share > 0.5 ? 150_000 : share > 0.1 ? 1_500_000 : 6_000_000,
  },
  /** Comes after a few seconds. Its budgets last up to a second, and about ten seconds. */
  main: { startsAt: 2_000_000, work: (share: number): number => (share > 0.6 ? 400_000 : 30_000_000) },
  shortensUntil: 4_000_000,
};

/** Whether faults or a shared capacity link the steps of most processes. Partial-order reduction then rarely helps. */
export const linksProcesses = ({ faults, networks }: Model): boolean =>
  faults.length > 0 || networks.some(({ capacity, each, handshake }) => capacity && !each && !handshake);

/** Such a model gets its attempt this much later. */
const delayIfLinked = 10;

/** Returns the reason instead of a plan if the reduction must not be tried. */
export function planPartialOrder(job: Job, request: JobRequest): PartialOrderPlan | string {
  // The reduction keeps neither the number of states nor their depths, even with `--reduce auto`.
  if (expectsCounts(job)) return "the configuration expects a count";
  if (request.maxDepth !== undefined) return "the depth is limited";
  if (needsGraph(job.model)) return "temporal properties and fairness need all states";
  const option = excludingOption(request);
  if (option) return `\`${option}\` disables it`;
  const construct = unsupportedConstruct(job.model);
  if (construct) return `it does not support ${construct}`;
  const isLinked = linksProcesses(job.model);
  const delay = isLinked ? delayIfLinked : 1;
  const hasChannels = !isLinked && job.model.networks.some(({ each, handshake }) => each || handshake);
  const { early, main, shortensUntil } = partialOrderDefaults;
  const expected = job.configuration.outcomes.find(({ kind }) => kind === "violates" || kind === "deadlocks");
  return {
    attempts: [...(hasChannels ? [early] : []), { ...main, startsAt: delay * main.startsAt }],
    shortensUntil: delay * shortensUntil,
    ...(expected && { expects: expected.kind === "violates" ? "property" : "deadlock" }),
  };
}
