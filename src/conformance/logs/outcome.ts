/** The result of checking a log against a model. */
import type { Diagnostic } from "../../base/source/index.ts";
import type { Advice } from "./advisor.ts";
import type { LogSearch } from "./attempt.ts";
import type { Survey } from "./log/survey.ts";
import type { LogPosition } from "./log-position.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import type { PathReport } from "./path-check.ts";
import type { Rejection } from "./rejection.ts";
import type { Remedy } from "./remedies.ts";
import type { SearchResult } from "./search.ts";

/** `loading` is the caller's: it comes before `conform` is called. */
export type ConformancePhase = "loading" | "reading" | "fitting" | "search" | "invariants" | "explanation" | "remedies";

/** What ended a check early, and in which phase. */
export interface Stop {
  readonly limit: "time" | "interrupted";
  readonly phase: ConformancePhase;
}

/** What a log came to. */
export interface Conformance {
  readonly survey: Survey;
  readonly damage: readonly Diagnostic[];
  readonly damageCount: number;
  /** All of the log can be read, and it contradicts itself: that is a rejection, whatever the search says. */
  readonly isContradictory: boolean;
  readonly fitted: FittedModel;
  readonly result: SearchResult;
  readonly path: PathReport;
  /** Why all orders were searched; absent when one was proven to be enough. */
  readonly notLocal?: string;
  readonly advice?: Advice;
  /** Unless it was accepted, or the check was stopped before the rejection was explained. */
  readonly rejection?: Rejection;
  readonly remedies: readonly Remedy[];
  /** The last places that are certain, up to where a property breaks: as many as are to be `remembered`, and the one before. */
  readonly recent: readonly LogPosition[];
  /** What the search stood on. */
  readonly attempt: LogSearch;
  readonly stop?: Stop;
}

export type ConformanceOutcome =
  | { readonly kind: "held"; readonly conformance: Conformance }
  /** The log is about something else, or can't be read at all. */
  | { readonly kind: "refused"; readonly diagnostics: readonly Diagnostic[] }
  /** The check was stopped before any search began. */
  | {
      readonly kind: "stopped";
      readonly stop: Stop;
      /** What is wrong with the part of the log that was read. */
      readonly diagnostics: readonly Diagnostic[];
      /** Known once the whole log has been read. */
      readonly events?: number;
      readonly isContradictory: boolean;
    };

/** `damaged`: a part of the log cannot be read. That part may contradict the rest, or be what explains it. */
export function verdictOf({ result, damageCount, isContradictory }: Conformance) {
  if (isContradictory) return "rejected";
  return result.verdict !== "unknown" && damageCount > 0 ? "damaged" : result.verdict;
}
