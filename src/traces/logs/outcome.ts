/** The result of checking a log against a model. */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Sequences } from "../matching/index.ts";
import type { Advice } from "./advisor.ts";
import type { LineOrigins } from "./log/line-origins.ts";
import type { Survey } from "./log/survey.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import type { PathReport } from "./path-check.ts";
import type { LogSearch } from "./prepare-search.ts";
import type { Rejection } from "./rejection.ts";
import type { Remedy } from "./remedies.ts";
import type { SearchResult } from "./search.ts";
import type { SearchNode } from "./search-node.ts";

/** The phases of a check. `loading` is handled by the caller, before `conform` is called. */
export type ConformancePhase = "loading" | "reading" | "fitting" | "search" | "invariants" | "explanation" | "remedies";

/** What ended a check early, and in which phase. */
export interface Stop {
  readonly limit: "time" | "interrupted" | "memory";
  readonly phase: ConformancePhase;
}

/** The full result of validating a log. */
export interface Conformance {
  readonly survey: Survey;
  readonly origins: LineOrigins;
  readonly damage: readonly Diagnostic[];
  readonly damageCount: number;
  /** The whole log is readable but contradicts itself. This means rejection, regardless of the search result. */
  readonly isContradictory: boolean;
  readonly fitted: FittedModel;
  readonly result: SearchResult;
  readonly path: PathReport;
  /** Why all interleavings had to be searched. Undefined if one order was proven sufficient. */
  readonly notLocal?: string;
  /** The undeclared matches that the input's name does not imply. */
  readonly sequences: Sequences;
  readonly advice?: Advice;
  /** Undefined if the log was accepted, or if the check was stopped before the rejection was explained. */
  readonly rejection?: Rejection;
  readonly remedies: readonly Remedy[];
  /**
   * The last committed search nodes, ending at the first violation if there is one: `movesToKeep` nodes plus their
   * predecessor.
   */
  readonly recent: readonly SearchNode[];
  /** The search that produced `result`. */
  readonly attempt: LogSearch;
  readonly stop?: Stop;
}

export type ConformanceOutcome =
  | { readonly kind: "held"; readonly conformance: Conformance }
  /** The log belongs to a different model or cannot be read at all. */
  | { readonly kind: "refused"; readonly diagnostics: readonly Diagnostic[] }
  /** The check was stopped before any search began. */
  | {
      readonly kind: "stopped";
      readonly stop: Stop;
      /** The errors in the part of the log that was read. */
      readonly diagnostics: readonly Diagnostic[];
      /** The total number of events. Set once the whole log has been read. */
      readonly events?: number;
      readonly isContradictory: boolean;
    };

/**
 * Returns the overall verdict. `damaged` means that part of the log is unreadable; that part might contradict the rest
 * or might explain it.
 */
export function verdictOf({ result, damageCount, isContradictory }: Conformance) {
  if (isContradictory) return "rejected";
  return result.verdict !== "unknown" && damageCount > 0 ? "damaged" : result.verdict;
}
