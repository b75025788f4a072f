/** Runs the inductions whose result a proof may report, and keeps their queries. */
import { type Induction, isProgress } from "../induction/index.ts";
import type { FoundLemmas } from "./found-lemmas.ts";
import type { ProofJob } from "./job.ts";
import type { Query } from "./partial-proof.ts";
import type { Proof, ProofState } from "./proof.ts";
import { claimNamesOf } from "./searches.ts";

export async function induceWithoutLemmas(proof: Proof): Promise<ProofState> {
  let stopped: ProofState | undefined;
  try {
    const plain = await runInduction(proof, proof.job, undefined, (one) => (stopped = { plain: one, induction: one }));
    return { plain, induction: plain };
  } catch (error) {
    if (!stopped) throw error;
    return { ...stopped, end: { error } };
  }
}

/** `proved` is the job, or a variant with lemmas. `onStop` gets what is decided if a limit or a violation ends it. */
export async function runInduction(
  proof: Proof,
  proved: ProofJob,
  lemmaSearch: FoundLemmas | undefined,
  onStop?: (decided: Induction, queries: readonly Query[]) => void,
): Promise<Induction> {
  const { job, seed, effort, watch, findLemmas, queries, onQuery } = proof;
  const { model, requested, available, uses } = proved;
  const own: Query[] = [];
  queries.set(undefined, own);
  watch.enter("proving");
  const [claims, actions] = [requested.map(({ name }) => name), proved.actions?.map(({ id }) => id)];
  const firstSteps = new Map(lemmaSearch?.stuck?.map(({ claim, step }) => [claim, step]));
  // A postponed proof could assume a claim that is not requested, which the search would then have missed.
  const mayPostpone = !!findLemmas && new Set([...claimNamesOf(job), ...job.available]).size === job.requested.length;
  const done = await proof.induceClaims(
    { model, claims, available, uses, actions, seed, effort, firstSteps, postponesErrors: mayPostpone && !lemmaSearch },
    {
      solve: proof.solver.solve,
      instantiate: (values) => proved.instantiate(values, true),
      onProgress: ({ claim, step, done, total }) => watch.show(`${done} of ${total} claims; ${claim}, ${step}`),
      // Only after a search for lemmas can a second induction replace the first.
      onQuery: findLemmas && onQuery ? (query) => void own.push(query) : onQuery,
      // A limit may come before the end of the induction.
      onFailure: () => proof.searchNeighbours(),
      isLate: () => watch.hasUsed(1 / 2),
      onOnlyCapacity: proof.hasNoOtherError ? undefined : () => reportOnlyCapacity(proof),
      onStop(decided) {
        queries.set(decided, own);
        onStop?.(decided, own);
      },
    },
  );
  queries.set(done, own);
  return done;
}

export function reportOnlyCapacity(proof: Proof): void {
  // A claim of progress assumes all of `noModelError`, so it is open too.
  if (proof.hasNoOtherError || proof.job.requested.some(isProgress) || proof.job.refused.length > 0) return;
  proof.hasNoOtherError = true;
  proof.watch.clear();
  proof.onOnlyCapacity?.();
}
