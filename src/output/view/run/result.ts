/**
 * Converts the result of a configuration or family to web UI data: the verdict with its limits, the checks, and the
 * runs. `withWarnings` adds the warnings, which depend on the whole run.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import { countsRepresentatives, formulaText, oneLine } from "../../../checker/counterexample/index.ts";
import { checksProperty, type JobResult, violatedTrial, witnessesOf } from "../../../checker/driver/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import {
  boundsPhrase,
  type Checked,
  type CheckListOptions,
  checkOfScenario,
  checksOfResult,
  checksOfVerdict,
  coverageContent,
  exclusionReasons,
  expectationOf,
  type FamilySummary,
  fixedHeadline,
  type NoteOptions,
  outcomeCell,
  qualifiedName,
  resultHeadline,
  scenarioOutcomeText,
  scenarioViolationFact,
  shortestOption,
  statisticsTexts,
  summarizeResult,
  toneOfExpectation,
  unselectedConfigurations,
  verdictTone,
} from "../../report/index.ts";
import { liveFinding, liveScenario } from "./counterexamples.ts";
import type { CheckData, HeadlineData, LiveResult, LiveRun, PageData, ResultData } from "./data.ts";
import { diagnosticData, filesIn, lineRange } from "./line-ranges.ts";
import { summaryNotes } from "./summary.ts";

interface Options extends NoteOptions, CheckListOptions {
  /** The checks of the result, with those for its failing warnings. */
  readonly checks?: readonly Checked[];
  /** The command that reproduces the result. */
  readonly again?: string;
  /**
   * Skip the runs of passing scenarios. Use it if they can be requested individually, so that they do not delay the
   * verdict.
   */
  readonly failedScenariosOnly?: boolean;
}

export function liveResult(result: JobResult, options: Options = {}): LiveResult {
  const { job, machine, verdict, profile } = result;
  const { checks = checksOfResult(result, options) } = options;
  const others = verdict.findings.length === 0 ? unselectedConfigurations(job) : [];
  const summary = summarizeResult(result, [...checks, ...others], { ...options, verbose: true });
  // The header has the bounds, and the table of checks has what holds.
  const notes = [...summaryNotes(summary, ["sampled", "leftOut"])];
  notes.unshift(
    ...result.runs.flatMap((one) => scenarioViolationFact(one) ?? []).map((text) => ({ text, tone: "open" as const })),
  );
  notes.push(...scenarioHeadlines(result).map(({ title, tone }) => ({ text: title, tone })));
  const fixed = fixedHeadline(result);
  if (fixed && verdict.findings.length > 0) notes.push({ text: fixed.title, tone: fixed.tone });
  if (violatedTrial(result.growth))
    notes.push({ text: [summary.headline, ...summary.checked].join("; "), tone: "bad" });
  const expectation = expectationOf(result);
  if (expectation) {
    const text =
      expectation.met === true
        ? `${expectation.found}, as expected`
        : `expected ${expectation.expected}; found ${expectation.found}`;
    notes.push({ text, tone: toneOfExpectation(expectation.met) });
  }
  if (profile?.limit) notes.push({ text: "step counts cover only part of the state space", tone: "open" });
  const coverage = result.coverage && coverageContent(result.coverage);
  if (coverage?.caveat) notes.push({ text: coverage.caveat, tone: "open" });
  const shortest = shortestOption(result);
  return withRuns(
    {
      name: job.member.length === 0 ? job.name : `${job.name} for ${job.member.join(", ")}`,
      path: job.path,
      // An expected violation passes, and is still drawn as a counterexample.
      tone: verdict.findings.length > 0 ? "bad" : verdictTone(checks),
      verdict: resultHeadline(job.name, verdict, checks, boundsPhrase(job.model, verdict.statistics)),
      fixed: fixed && verdict.findings.length === 0 ? [fixed, ...scenarioHeadlines(result)] : undefined,
      figures: statisticsTexts(verdict),
      isReduced: countsRepresentatives(verdict) || Boolean(verdict.partialOrder),
      notes,
      warnings: [],
      asked: checksDataOf(result, options),
      bounds: boundsOf(job.model, verdict.statistics),
      actions: profile?.actions.flatMap(({ fired, fresh, cut }, at) => {
        const action = job.model.actions[at];
        if (!action) return [];
        return {
          name: qualifiedName(action, job.model),
          place: lineRange(action.span),
          steps: fired,
          newStates: fresh,
          cut,
        };
      }),
      coverage: coverage && { summary: coverage.summary, gaps: coverage.gaps.map(diagnosticData) },
    },
    [
      ...[...verdict.findings, ...witnessesOf(result)].map((one) => liveFinding(one, machine, shortest, options.again)),
      ...result.runs
        .filter((one) => one.failure || !options.failedScenariosOnly)
        .flatMap((one) => liveScenario(one, machine)),
    ],
    filesIn(lineRange(job.configuration.span)),
  );
}

/** Nothing says which scenario was written to show the bug, so each that does not pass is named. */
function scenarioHeadlines({ job, runs }: JobResult): readonly HeadlineData[] {
  const failed = runs.filter(({ failure }) => failure);
  if (failed.length === 0) return [];
  const title = failed.map((one) => `run ${one.run.name} ${scenarioOutcomeText(one)}`).join(", ");
  return [{ tone: verdictTone(failed.map((one) => checkOfScenario(job, one))), title }];
}

function boundsOf(model: Model, { cut, fullNetworks = [] }: JobResult["verdict"]["statistics"]): ResultData["bounds"] {
  const quoted = (before: string, { span }: { readonly span: Span }) => ({
    text: before + oneLine(spanText(span)),
    place: lineRange(span),
  });
  const full = fullNetworks.map(({ network }) => quoted("", model.networks[network - 1]!));
  if (cut === 0) return full.length > 0 ? full : undefined;
  return [
    ...model.actions.flatMap((action) =>
      action.bound ? quoted(`${qualifiedName(action, model)}: `, action.bound) : [],
    ),
    ...model.networks.filter(({ overflow }) => overflow === "bound").map((network) => quoted("", network)),
    ...model.constraints.map((constraint) => quoted("constraint ", constraint)),
    ...full,
  ];
}

/** Combines a result with its runs. `files` are shown even if no location refers to them. */
export function withRuns(result: Omit<ResultData, "runs">, runs: readonly LiveRun[], files = {}): LiveResult {
  const data = { ...result, runs: runs.map((run) => run.data) };
  return { data, runs, files: { ...files, ...filesIn(data) } };
}

const whereItHolds = {
  invariant: "in every state",
  "step invariant": "in every step",
  refinement: "in every step",
  reachable: "reached",
  property: "in every fair behaviour",
  "liveness axiom": "in every fair behaviour",
  possible: "in some fair behaviour",
} as const;

function checksDataOf(result: JobResult, options: Options): readonly CheckData[] {
  const { job } = result;
  const declared = new Map(
    [...job.model.properties, ...job.model.behaviours.properties].map((one) => [`${one.kind} ${one.name}`, one]),
  );
  const byName = new Map(checksOfVerdict(result, options).map((check) => [check.name, check]));
  const asked = [...byName.values()].map((check): CheckData => {
    const { name } = check;
    const property = declared.get(name);
    const about = property ? { name, formula: formulaText(property), place: lineRange(property.span) } : { name };
    if (check.verdict === "holds")
      return {
        ...about,
        tone: "good",
        answer: check.condition ? outcomeCell(check) : whereItHolds[property?.kind ?? "invariant"],
      };
    if (check.verdict === "not checked") return { ...about, tone: "open", answer: outcomeCell(check) };
    if (check.verdict !== "violated") return { ...about, tone: "open", answer: "undecided" };
    return { ...about, tone: "bad", answer: check.rule === "unreached" ? "not reached" : "violated" };
  });
  if (checksProperty("deadlock", job)) return asked;
  return asked.toSpliced(-1, 0, {
    name: "no deadlock",
    tone: "open",
    answer: outcomeCell({ verdict: "not requested", reason: exclusionReasons[job.model.excluded!.by] }),
  });
}

/** The maximum number of members listed per tone. A family may have thousands. */
const maxMembers = 100;

/** Converts a family. `shown` is the member whose runs represent it, such as the first with an unexpected verdict. */
export function liveFamily(summary: FamilySummary, shown?: LiveResult): LiveResult {
  const { family, met, headline, rows, bounds } = summary;
  const words = summary.summary(summary.checks(), { verbose: true });
  const listed = [false, "unchecked", true].flatMap((kind) =>
    rows.filter((row) => row.met === kind).slice(0, maxMembers),
  );
  const place = lineRange(family.configuration.span);
  return withRuns(
    {
      name: family.name,
      path: family.path,
      tone: toneOfExpectation(met),
      verdict: bounds.length > 0 ? `${headline}, with ${bounds.join(", ")}` : headline,
      figures: words.figures,
      isReduced: summary.hasRepresentatives,
      notes: [
        ...summaryNotes(words, ["checked", "sampled", "leftOut"]),
        ...(listed.length < rows.length ? [{ text: `only ${listed.length} family members are listed` }] : []),
        ...(shown ? [{ text: `showing: ${shown.data.verdict}` }] : []),
      ],
      warnings: [],
      asked: listed.map((row) => ({ name: row.member, tone: toneOfExpectation(row.met), answer: row.found, place })),
    },
    shown?.runs ?? [],
  );
}

/** The number of steps that get precomputed alternatives and decisions. Each costs an expansion and some kilobytes. */
const maxAlternatives = 200;

/**
 * Builds the data for a standalone page. It has no model to query, so the answers for the last steps of each run
 * are precomputed.
 */
export function standalone(results: readonly LiveResult[]): PageData {
  const answered = ({ data, alternatives, decisions }: LiveRun) => ({
    ...data,
    steps: data.steps.map((step, at) =>
      at < data.steps.length - maxAlternatives
        ? step
        : { ...step, alternatives: alternatives(at), decisions: decisions(at) },
    ),
  });
  const all = results.map(({ data, runs }) => ({
    ...data,
    runs: data.runs.map((run, at) => (runs[at] ? answered(runs[at]) : run)),
  }));
  return { results: all, files: Object.assign({}, ...results.map(({ files }) => files), filesIn(all)) };
}
