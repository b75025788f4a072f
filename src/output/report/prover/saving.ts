/** Reports where a proof was saved, and how to continue a partial one. */
import { isPartialProof, type Phase } from "../../../base/source/index.ts";
import type { ProofResult } from "../../../prover/index.ts";
import type { NextStep } from "../summary/summary.ts";
import type { ProofSummary } from "./summary.ts";

/** The file that keeps a proof. */
export interface ProofFile {
  readonly path: string;
  readonly text: string;
  readonly isComplete: boolean;
  /** Whether it has the contents of the partial proof that the run has read. */
  readonly continues: boolean;
  /** `none` if the file already has this text. */
  readonly change: "new" | "edit" | "none";
  /** The file that has the usual name, if that is another one. */
  readonly earlier?: string;
}

export interface SavingTextOptions {
  /** The option that saves, as the user writes it. */
  readonly option: string;
  /** The option that turns off the search. */
  readonly noSearch: string;
  /** Returns the command or call that proves and saves a partial proof, without the search. */
  nextRound(path: string): string;
}

/** For the verdict's `next`. `saving` is absent unless requested. */
export function savingSteps(
  { job, searches, violation, failsCheck, limit }: ProofResult,
  { verdict, lemmaSearch }: ProofSummary,
  saving: Phase<ProofFile> | undefined,
  { option, noSearch, nextRound }: SavingTextOptions,
): readonly (string | NextStep)[] {
  const isProved = verdict === "proved";
  const next = (path: string): readonly (string | NextStep)[] => [
    ...(limit && lemmaSearch?.end === "stopped"
      ? [`to continue the search, leave ${noSearch} out of the next run`]
      : []),
    {
      text: isProved
        ? "to prove and save all its claims, run"
        : limit
          ? `to see whether ${path} needs more lemmas, run`
          : `add lemmas to ${path}, and then run`,
      paste: nextRound(path),
    },
  ];
  if (!saving) {
    if (violation || failsCheck || job.isEmpty || job.refused.length > 0 || (isProved && lemmaSearch?.variant))
      return [];
    if (isPartialProof(job.configuration.span.source) && !lemmaSearch?.declarations) return next(job.path);
    return lemmaSearch && !isProved ? [`${option} writes a partial proof, which you can finish by hand`] : [];
  }
  if (saving.diagnostics.length > 0) return [];
  if (!saving.value) return [`nothing to save: ${job.name} ${isProved ? "needs no further lemmas" : "is not proved"}`];
  const { path, isComplete, continues, change, earlier } = saving.value;
  const importsPartial = !continues && isPartialProof(job.configuration.span.source);
  const needs = importsPartial ? [`it imports ${job.path}, so keep that file`] : [];
  if (isComplete) {
    const warning = searches[0]?.fillsNetwork ? "; its `check` needs a larger network, or smaller sizes" : "";
    return [
      change === "none" ? `${path} already has this proof` : `saved the proof as ${path}${warning}`,
      ...(continues ? [`it does not need ${job.path}`] : needs),
    ];
  }
  return [
    ...(change === "new" ? [`saved the partial proof as ${path}`, ...needs] : []),
    ...(change === "edit" ? [`added the lemmas that were found to ${path}`] : []),
    ...(earlier ? [`${earlier} has other contents, and is unchanged`] : []),
    ...next(path),
  ];
}
