/**
 * Runs the further searches that keep duplicates in a bounded network from causing a false alarm, or hiding a bug.
 *
 * **An overflow that only unlimited duplication causes** is not a model error, since duplicates fill any capacity. The
 * check is repeated with the capacities as bounds. Such a bound must not hide what a few duplicates do. If a repeated
 * order makes a batch send twice as many charges, that very step may be the one that never fits. So a pass also needs a
 * search with few duplicates and room for all messages.
 *
 * **A waiting duplicate can displace a message** on a network with an `overflow` clause. At capacity 2, a shop that answers
 * an order with two messages is blocked while a copy of that order waits, so it never charges twice. After a pass, the
 * check is therefore repeated with sends that may use the room for duplicates. A model may rely on its capacity, as a
 * sliding window does, so a violation counts only if `keepsCapacities` confirms it.
 */

import type { Span } from "../../base/source/index.ts";
import {
  canDisplaceSends,
  canOverflowWithCopies,
  hasUnlimitedDuplication,
  type Model,
  markAccepted,
  withCapacitiesAsBounds,
  withoutDuplicates,
  withRoomForCopies,
  withSharedSlack,
} from "../../language/ir/index.ts";
import {
  type Finding,
  keepsCapacities,
  type PropertyResult,
  type Verdict,
  verdictKind,
} from "../counterexample/index.ts";
import type { DuplicatesVariant, Job } from "./selection.ts";
import { parseSettings } from "./settings.ts";

export const fewDuplicates = 2;

interface Searched {
  readonly job: Job;
  readonly verdict: Verdict;
}

/** Returns the result of `search` for the job, or for its variant `bounded` or `shared`. */
export async function withRoomForDuplicates<Result extends Searched>(
  job: Job,
  search: (job: Job) => Promise<Result>,
): Promise<Result> {
  const result = await withoutFalseOverflow(job, search);
  return mayHideViolation(result) ? withDisplacedSends(job, result, search) : result;
}

/** Returns the job for one of the further searches. For `few`, the job's model must have that many duplicates. */
export function jobOfVariant(job: Job, duplicates: DuplicatesVariant): Job {
  const { model } = job;
  const unexpected = { ...job, duplicates, configuration: { ...job.configuration, outcomes: [] } };
  switch (duplicates.kind) {
    case "bounded":
      return { ...job, duplicates, model: withCapacitiesAsBounds(model) };
    case "shared":
      return { ...job, duplicates, model: withoutClaims(withSharedSlack(model)) };
    case "few":
      return { ...unexpected, model: withoutClaims(withRoomForCopies(model, fewDuplicates)) };
    case "none": {
      const behaviours = { ...model.behaviours, properties: [], timelock: undefined };
      return { ...unexpected, wanted: [], model: { ...withoutDuplicates(model), properties: [], behaviours } };
    }
  }
}

/** Returns the job for the search with few duplicates, or undefined if the model cannot be lowered with them. */
export function withFewDuplicates(job: Job): Job | undefined {
  const model = job.modelWith?.(parseSettings([], [`duplication.total=${fewDuplicates}`]).value!).value;
  return model && jobOfVariant({ ...job, model }, { kind: "few" });
}

/** Removes the claims that something can happen, which the first search has decided. */
function withoutClaims(model: Model): Model {
  const isKept = ({ kind }: { readonly kind: string }): boolean => kind !== "reachable" && kind !== "possible";
  const behaviours = { ...model.behaviours, properties: model.behaviours.properties.filter(isKept) };
  return { ...model, properties: model.properties.filter(isKept), behaviours };
}

async function withoutFalseOverflow<Result extends Searched>(
  job: Job,
  search: (job: Job) => Promise<Result>,
): Promise<Result> {
  const result = await search(job);
  if (!hasUnlimitedDuplication(job.model) || !result.verdict.findings.some(isOverflow)) return result;
  if ((await search(jobOfVariant(job, { kind: "none" }))).verdict.findings.some(isOverflow)) return result;
  const bounded = await search(jobOfVariant(job, { kind: "bounded" }));
  const { findings, limit = "bounds" } = bounded.verdict;
  if (findings.length > 0 || limit !== "bounds") return bounded;
  const few = withFewDuplicates(job);
  const roomy = few && (await search(few)).verdict;
  if (roomy && verdictKind(roomy) === "holds") return { ...bounded, verdict: decidedBy(roomy, bounded) };
  return bounded.verdict.limit ? bounded : result;
}

function isOverflow(finding: Finding): boolean {
  const network = finding.kind === "error" ? finding.failure.overflow?.network : undefined;
  return network !== undefined && canOverflowWithCopies(network);
}

/**
 * Duplicates can fill a network until it cuts every delivery, which leaves progress open. No network cuts a step in the
 * `roomy` search, so its results replace those. A warning that a comment accepts stays, or the comment would be unused.
 */
function decidedBy(roomy: Verdict, { job, verdict }: Searched): Verdict {
  const isAccepted = (span: Span | undefined): boolean =>
    markAccepted([{ rule: "held-up", message: "", span }], job.program().ignoreComments).some(
      (one) => "acceptance" in one,
    );
  const declared = [...job.model.properties, ...job.model.behaviours.properties];
  const properties = verdict.properties.map((own): PropertyResult => {
    const other = roomy.properties.find(({ name }) => name === own.name);
    if (other && own.verdict === "unknown") return { name: own.name, verdict: "holds" };
    const { heldUp, stuckRun: _, ...rest } = own;
    return heldUp && other && !other.heldUp && !isAccepted(declared.find(({ name }) => name === own.name)?.span)
      ? rest
      : own;
  });
  const { limit, timelockWithinBounds: timelock, ...rest } = verdict;
  return {
    ...rest,
    properties,
    ...(properties.some((one) => one.verdict === "unknown") && { limit }),
    ...(timelock && (roomy.timelockWithinBounds || isAccepted(timelock.span)) && { timelockWithinBounds: timelock }),
  };
}

/** Whether the search has passed, and may have found a network full that can hold a duplicate. */
function mayHideViolation({ job, verdict }: Searched): boolean {
  const { cut, fullNetworks } = verdict.statistics;
  // Partial-order reduction can give up its search for a blocked send.
  const isFull = (id: number) =>
    !fullNetworks || verdict.partialOrder || fullNetworks.some(({ network }) => network === id + 1);
  return (
    verdictKind(verdict) === "holds" &&
    job.model.networks.some((one) => canDisplaceSends(one) && (one.overflow === "bound" ? cut > 0 : isFull(one.id)))
  );
}

/** Returns `passed`, unless the search with shared slack finds a real violation, or stops at a limit. */
async function withDisplacedSends<Result extends Searched>(
  job: Job,
  passed: Result,
  search: (job: Job) => Promise<Result>,
): Promise<Result> {
  let { seconds } = passed.verdict.statistics;
  // After a false violation, the search is repeated so that it goes on to the other properties.
  for (let continues = false; ; continues = true) {
    const found = await search(jobOfVariant(job, { kind: "shared", continues }));
    const { verdict } = found;
    seconds += verdict.statistics.seconds;
    const findings = verdict.findings.filter(
      (one) =>
        !("trace" in one && one.trace) || keepsCapacities(job.model, one.trace, one.kind === "error" ? one : undefined),
    );
    const doubted = verdict.findings.filter((one) => !findings.includes(one)).map(subjectOf);
    if (findings.length === 0 && doubted.length > 0 && !continues) continue;
    const properties = verdict.properties.map(
      (one): PropertyResult => (doubted.includes(one.name) ? { name: one.name, verdict: "unknown" } : one),
    );
    if (findings.length > 0 || isStopped(verdict)) return { ...found, verdict: { ...verdict, findings, properties } };
    const open = properties.flatMap((one) => (one.verdict === "holds" ? [] : one.name));
    const reliesOnCapacity = doubted.length > 0 ? [...new Set([...doubted, ...open])] : undefined;
    const statistics = { ...passed.verdict.statistics, seconds };
    return { ...passed, verdict: { ...passed.verdict, reliesOnCapacity, statistics } };
  }
}

/** What only a cut leaves open in a further search, the first one has decided. */
const isStopped = ({ limit }: Verdict): boolean => limit !== undefined && limit !== "bounds";

function subjectOf(finding: Finding): string {
  if (finding.kind === "deadlock") return "deadlock";
  return finding.kind === "error" ? "assertions and model errors" : finding.property.name;
}
