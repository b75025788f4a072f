/** The plan of `compare`: which searches run, with which settings, and what they decide. Every entry point presents its result. */

import { type OptionSyntax, optionErrors } from "../base/options/index.ts";
import { type CheckerEnvironment, type CheckerSupervisor, memoryFor } from "../checker/driver/index.ts";
import { distinctName } from "../conformance/compare/index.ts";
import { allSearches, type Options, selectSearches } from "../conformance/protocol/definition/index.ts";
import { isAdaptedFromBundled } from "../host/model-path.ts";
import {
  type ComparisonRecord,
  type ComparisonResult,
  checksWithDetails,
  comparisonRecord,
  missingPartsWarnings,
  partsOfSearch,
  type SearchesResult,
  searchesResult,
  withCodeWarnings,
} from "../output/report/conformance/index.ts";
import { type Omission, omissions, type Warning } from "../output/report/index.ts";
import { type SearchAccount, settledParts } from "./account.ts";
import { type CodeVerdict, MessageJudge, type VerdictOptions } from "./code-verdict.ts";
import { compareFile } from "./comparison.ts";
import type { ComparedFile, ComparisonRequest, NotCompared } from "./comparison-outcome.ts";
import { type Definition, settingsOf } from "./definition.ts";
import { compareSearches, comparisonOf, type SearchesRequest, type SearchOptions } from "./searches.ts";

export interface CompareOptions extends SearchOptions, VerdictOptions, Pick<Options, "search" | "maxMemory"> {
  /** Set if the definition's model has been replaced by this file. */
  readonly model?: string;
}

export interface CompareContext extends Pick<SearchesRequest, "files" | "runner" | "onCalls" | "onFailure"> {
  readonly environment: CheckerEnvironment;
  readonly syntax: OptionSyntax;
  /** Runs the searches somewhere else than in this process. */
  readonly runSearches?: typeof compareSearches;
  /** Returns what only the entry point knows about a search that has just ended. */
  readonly describe?: (question: ComparisonRequest) => Pick<ComparisonResult, "seconds" | "again">;
  /** Called when a search has ended, before the next one starts. The result of an only search has its `account`. */
  readonly onResult?: (compared: ComparedFile, question: ComparisonRequest) => void;
}

export interface CompareRun extends CodeVerdict<ComparisonRecord> {
  readonly total: SearchesResult;
  /** The trace to a violation, in the format of `replay`. */
  readonly replaySteps: readonly string[] | undefined;
}

export const inputModeOf = ({ kind }: Definition) =>
  kind === "system" ? ("on a definition with `system`" as const) : ("without `system`" as const);

export async function runCompare(
  definition: Definition,
  options: CompareOptions,
  { environment, runSearches = compareSearches, describe, onResult, ...shared }: CompareContext,
): Promise<CompareRun | NotCompared> {
  const { syntax } = shared;
  const diagnostics = optionErrors("compare", options, { input: inputModeOf(definition), syntax });
  if (diagnostics.length > 0) return { diagnostics };
  const selected = selectSearches(settingsOf(definition), wantedSearches(definition, options));
  if ("problem" in selected) return { diagnostics: [{ rule: "usage", message: selected.problem }] };
  const { names } = selected;
  if (options.replay && names.length > 1)
    return { problem: "`replay` is a trace of one search; name only that one in `search`" };

  const others = names.length === 0 && !options.replay ? Object.keys(settingsOf(definition).searches ?? {}) : [];
  const unrun: readonly Omission[] = [others.length > 0 && ["the named searches", "this run has settings of its own"]];
  const judge = new MessageJudge(definition, options, syntax);
  const searches: Searched[] = [];
  const started = environment.now();
  const searched = await runSearches({
    ...comparisonOf(definition, options),
    ...shared,
    names,
    maxMemory: memoryFor(options, environment),
    onResult(found, question) {
      const { code, file } = found.result;
      const checks = [...found.result.checks, ...omissions({ suite: `lockstep ${code}`, file }, unrun)];
      const compared = judgeSearch({ ...found, result: { ...describe?.(question), ...found.result, checks } }, judge);
      searches.push({ compared, question });
      if (names.length > 1) onResult?.(compared, question);
    },
  });
  if (!("compared" in searched)) return searched;
  // The user's choice of some searches, or of other settings, declares that the rest is left out.
  const named = Object.keys(settingsOf(definition).searches ?? {});
  const isWhole = named.every((name) => names.includes(name)) || (names.length === 0 && !hasOwnSettings(options));
  const isFinished =
    searched.skipped.length === 0 && searches.every(({ compared }) => compared.result.kind === "holds");
  const account = isWhole && isFinished ? await accountOf(searches, judge, shared.runner) : undefined;
  const results = searches.map(({ compared: { result } }) => (names.length > 1 ? result : { ...result, account }));
  if (names.length <= 1) onResult?.({ ...searches[0]!.compared, result: results[0]! }, searches[0]!.question);
  const total = searchesResult(results, searched.skipped, (environment.now() - started) / 1000, account);
  const checks = [...results.flatMap(checksWithDetails), ...total.ownChecks];
  const warnings = [...searches.flatMap(({ compared }) => compared.all), ...(account?.warnings ?? [])];
  const verdict = judge.verdict(comparisonRecord(total, options), checks, warnings);
  return { ...verdict, total, replaySteps: searched.compared.at(-1)!.replaySteps };
}

interface Searched {
  readonly compared: ComparedFile & { readonly all: readonly Warning[] };
  readonly question: ComparisonRequest;
}

/**
 * A claim that reads ghosts was sought only briefly, and none was sought between the model's steps within one step of the
 * code. So a search is repeated if the verdict depends on a claim.
 */
async function accountOf(searches: readonly Searched[], judge: MessageJudge, runner: CheckerSupervisor) {
  const accounts = searches.map(
    ({ compared: { result }, question }): SearchAccount => ({
      parts: partsOfSearch(result),
      model: result.model,
      nameOf: (action) => distinctName(result.model, action),
      async seekClaims(soughtClaims) {
        if (result.system) return [];
        const again = await compareFile({ ...question, onCalls: undefined, soughtClaims });
        return ("result" in again && again.result.statistics.claims?.reached) || [];
      },
    }),
  );
  const parts = await settledParts(accounts, judge.accepted, runner);
  const { result } = searches[0]!.compared;
  const suite = { suite: `lockstep ${result.code}`, file: result.file };
  return { parts, ...judge.judge({ ofCode: missingPartsWarnings(parts, result), ofModel: [], suite }) };
}

const hasOwnSettings = ({ model, config, set, fault, replay }: CompareOptions): boolean =>
  (model ?? config ?? replay) !== undefined || set.length + fault.length > 0;

/** An option that changes the model or its bounds, or a trace, asks for one search with the definition's own settings. */
function wantedSearches(definition: Definition, options: CompareOptions): readonly string[] {
  const named = [options.search ?? []].flat();
  if (named.length > 0) return named;
  return hasOwnSettings(options) || isAdaptedFromBundled(settingsOf(definition)) ? [] : [allSearches];
}

/** Returns the search with its messages judged. `all` has those about the code and about the model. */
export function judgeSearch<Compared extends ComparedFile>(
  compared: Compared,
  judge: MessageJudge,
): Compared & { readonly all: readonly Warning[] } {
  const { result } = compared;
  const { ofCode, ofModel, warnings, failing } = judge.judge({
    ofCode: result.statistics.warnings ?? [],
    ofModel: compared.warnings,
    suite: { suite: `lockstep ${result.code}`, file: result.file },
  });
  return { ...compared, result: { ...withCodeWarnings(result, ofCode), failing }, warnings: ofModel, all: warnings };
}
