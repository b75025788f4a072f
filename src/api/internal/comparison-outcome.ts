/** The possible outcomes of one search of `compare`. */
import type { Stop } from "../../base/row-search/index.ts";
import type { Diagnostic } from "../../base/source/index.ts";
import type { DivergenceContext } from "../../conformance/compare/index.ts";
import type { ComparisonResult } from "../../output/report/conformance/index.ts";

export interface ComparedFile {
  readonly result: ComparisonResult;
  readonly isComplete: boolean;
  /** Warnings about the deprecated forms in the model. */
  readonly deprecations: readonly Diagnostic[];
  /** The trace to a violation, in the format of `replay`. */
  readonly replaySteps?: readonly string[] | undefined;
  readonly divergenceContext?: DivergenceContext | undefined;
}

/** Why a search could not begin. */
export type NotCompared =
  | { readonly diagnostics: readonly Diagnostic[] }
  /** Why this code cannot be checked against this model, in one sentence. */
  | { readonly problem: string }
  /** A limit was reached. */
  | Stop;
