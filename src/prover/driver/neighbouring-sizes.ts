/**
 * Searches the default size with each parameter moved alone. A claim may rest on how two parameters compare: if it needs
 * `PushTime ≤ Grace`, and they are 1 and 2, it takes a move by 2 to refute it.
 */
import { type CheckerSupervisor, neighboursOf } from "../../checker/driver/index.ts";
import { Instances, isProgress } from "../induction/index.ts";
import type { ProofJob } from "./job.ts";
import { contradicts } from "./other-sizes.ts";
import { type SearchBudget, searchSize, type Violation } from "./searches.ts";

const moves = [-1, 1, -2, 2];
/** The part of the remaining time that all these searches may use. */
const timeShare = 1 / 5;

/** Ends an induction, because a search has violated a claim. */
export class Refuted extends Error {
  readonly violation: Violation;

  constructor(violation: Violation) {
    super("a claim is violated");
    this.violation = violation;
  }
}

/** The search throws `Refuted` if a requested claim is false near the default size. It repeats only with more states. */
export function neighbourSearchOf(job: ProofJob, first: SearchBudget, seed: number, watch: CheckerSupervisor) {
  let states = 0;
  return async (budget = first): Promise<void> => {
    if (job.actions || budget.states <= states) return;
    states = budget.states;
    watch.enter("searching");
    const violation = await violationAtNeighbours(job, { ...budget, seed }, watch);
    if (violation) throw new Refuted(violation);
    watch.enter("proving");
  };
}

/** A violation of a requested safety claim. Any other must not end a proof that can succeed. */
async function violationAtNeighbours(
  job: ProofJob,
  budget: SearchBudget & { readonly seed: number },
  watch: CheckerSupervisor,
): Promise<Violation | undefined> {
  const instances = new Instances(job.model);
  const sizes = [...instances.defaults].map(([name, value]) => ({ name, value }));
  const claims = job.requested.filter((claim) => !isProgress(claim)).map(({ name }) => name);
  const share = watch.child({ maxTime: timeShare * (watch.secondsLeft ?? Number.POSITIVE_INFINITY) });
  for (const { name, value } of moves.flatMap((by) => neighboursOf(sizes, by))) {
    if (share.poll()) break;
    if (!instances.isAllowed(new Map(instances.defaults).set(name, value))) continue;
    const { violation } = (await searchSize(job, new Map([[name, value]]), new Set(claims), budget, share)) ?? {};
    if (violation && contradicts(violation.finding, violation.machine.model, job, claims)) return violation;
    await watch.pauseOrThrow();
  }
  return undefined;
}
