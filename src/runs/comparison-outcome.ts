/** The request for one search of `compare`, and its possible outcomes. */

import type { OptionSyntax } from "../base/options/index.ts";
import type { Stop } from "../base/row-search/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import type { CheckerSupervisor, Job } from "../checker/driver/index.ts";
import type { ComparisonInput, DivergenceContext, DivergenceExplanation } from "../conformance/compare/index.ts";
import type { Options, Search } from "../conformance/protocol/definition/index.ts";
import type { Files } from "../host/files.ts";
import type { ComparisonResult, NamedSearch } from "../output/report/conformance/index.ts";
import type { Definition } from "./definition.ts";
import type { ModelChoice } from "./jobs.ts";

export interface ComparisonRequest<Loaded extends Definition = Definition>
  extends Pick<ComparisonInput, "onCalls" | "soughtClaims"> {
  readonly runner: CheckerSupervisor;
  readonly definition: Loaded;
  /** The named search to run, instead of one with the definition's own settings. */
  readonly search?: NamedSearch | undefined;
  /** Settings that override those of the definition and of the named search. */
  readonly overrides?: Search;
  readonly engine?: Options["engine"];
  /** Model settings that override the protocol's own. */
  readonly choice?: ModelChoice;
  readonly files: Files;
  /** A saved trace to replay instead of searching. */
  readonly replay?: readonly string[] | undefined;
  /** For a definition with `system`: the first seed, and the number of random walks to make instead of tours. */
  readonly seed?: number | undefined;
  readonly walks?: { readonly seeds: number | undefined };
  /** For walks: the definition before their sizes were applied. */
  readonly unsized?: Definition;
  /** For a definition with `system`: whether to go on after a failure. */
  readonly continues?: boolean | undefined;
  /** Gets a failure of a `system` before it is shrunk. It returns a function, which is called afterwards. */
  readonly onFailure?: ((unshrunk: DivergenceExplanation, seed: number) => () => void) | undefined;
  /** The option `accept`, which adds to the definition's list. */
  readonly accept?: Options["accept"];
  /** How the user gives settings, for advice (default: `flags`). */
  readonly syntax?: OptionSyntax;
}

/** A search whose model is loaded and suits the code. */
export interface PreparedComparison {
  readonly job: Job;
  run(): Promise<NotCompared | ComparedFile>;
}

export interface ComparedFile {
  readonly result: ComparisonResult;
  readonly isComplete: boolean;
  /** The warnings about the text of the model. */
  readonly warnings: readonly Diagnostic[];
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
