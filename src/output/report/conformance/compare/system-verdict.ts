/** The checks and the wording for a definition with `system`. It is tested, not searched, so no verdict says "conforms". */

import { optionNamer } from "../../../../base/options/index.ts";
import type { SystemOutcome } from "../../../../conformance/system/index.ts";
import { type Checked, type CheckOutcome, type Omission, omissions } from "../../checks/checked.ts";
import { count, duration, plural } from "../../text/numbers.ts";
import { assumptionChecks } from "../code/assumptions.ts";
import { undecidedByStop } from "../code/stopped-checks.ts";
import { type ComparisonReportInput, suiteOf } from "./comparison-checks.ts";
import { claimNotes, cutNotes, extentOf } from "./search-extent.ts";

export function systemChecks(facts: ComparisonReportInput, system: SystemOutcome): readonly Checked[] {
  const { code, file, search, statistics } = facts;
  const suite = { suite: suiteOf(code, search), file };
  const main: Checked = { ...suite, name: `behaves like ${facts.name}`, ...outcomeOf(facts, system) };
  if (system.failure) return [{ ...main, ...(system.failure.span && { place: system.failure.span }) }];
  const { sampled = [], uncompared = [], assumedValid = [] } = statistics;
  const declared: readonly Omission[] = [
    uncompared.length > 0 && [`comparison of ${uncompared.join(", ")}`, "listed in `uncompared`"],
    assumedValid.length > 0 && [`disabled calls of ${assumedValid.join(", ")}`, "listed in `assumeValid`"],
    system.coverage.answered.length === 0 && ["answers", "the definition declares no `answers`"],
  ];
  return [
    main,
    ...assumptionChecks({ sampled }, suite),
    ...omissions(suite, declared, "not requested"),
    ...omissions(suite, [["races", "calls did not overlap; use `explore`"]]),
  ];
}

function outcomeOf({ asked }: ComparisonReportInput, system: SystemOutcome): CheckOutcome {
  const { failure, unfinished, coverage, tally } = system;
  if (failure) return { verdict: "violated", rule: failure.rule, reason: failure.explanation.title };
  const undecided = (reason: string): CheckOutcome => ({ verdict: "undecided", reason });
  const untried = plural(coverage.tours?.untried ?? 0, "untried pair");
  switch (unfinished?.kind) {
    case "stop":
      return undecidedByStop(unfinished.stop, coverage.tours?.untried ? `with at least ${untried}` : "");
    case "maxStates":
      return undecided(`the ${optionNamer("compare", asked.syntax)("maxStates")} limit on positions was reached`);
    case "maxMatchStates":
      return undecided("too many states of the model explain a run; show more variables, or raise `maxMatchStates`");
    case "unreachable":
      return undecided(
        `the tours ended with ${untried}, because the system did not repeat the choices that lead there`,
      );
    case "stale":
      return undecided(`the model no longer has the saved call \`${unfinished.call}\` there; save the test again`);
  }
  if (coverage.method === "replay") return { verdict: "holds" };
  const blocked = coverage.tours && [...tally.cutActions].find(([action]) => !tally.taken.has(action));
  if (blocked) return undecided(`every enabled call of ${blocked[0].name} was cut by ${blocked[1].text}`);
  return tally.hasSeenEffect
    ? { verdict: "holds" }
    : undecided("no call changed a compared variable, or had an answer");
}

export const noDifference = (code: string, model: string): string => `no difference found between ${code} and ${model}`;

export const systemFailureVerdict = ({ code, name }: ComparisonReportInput, { failure }: SystemOutcome): string =>
  failure?.rule === "rejected-code" ? `${code} differs from ${name}` : `in a run of ${code}, ${name} fails`;

/** Says where the calls of a failure come from. */
export const systemOrigin = ({ coverage: { method, seed } }: SystemOutcome): string =>
  method === "replay" ? "replayed" : `seed ${seed}`;

export const systemSizeText = (outcomes: readonly SystemOutcome[], seconds: number | undefined): string =>
  [
    plural(
      outcomes.reduce((sum, { coverage }) => sum + coverage.calls, 0),
      "call",
    ),
    plural(
      outcomes.reduce((sum, { coverage }) => sum + coverage.runs, 0),
      "run",
    ),
    ...(seconds === undefined ? [] : [duration(seconds)]),
  ].join(" · ");

/** The notes that follow the statistics, unless there is a failure. */
export function systemNotes(
  { statistics, search }: ComparisonReportInput,
  { coverage, partlySeen = [], stopError }: SystemOutcome,
): readonly string[] {
  const { tours, answered } = coverage;
  const { isComplete, never } = statistics;
  const extent = extentOf([statistics]);
  const isAlone = isComplete && !search?.isOneOfSeveral;
  return [
    coverageText(coverage),
    ...(answered.length > 0 ? [`answers compared: ${answered.join(", ")}`] : []),
    ...(isComplete && tours?.unseenOutcomes
      ? [
          `the system never chose ${plural(tours.unseenOutcomes, "outcome")} that the model allows for ${partlySeen.join(", ") || "its start"}`,
        ]
      : []),
    ...(stopError ? [`${stopError}; the system may still be running`] : []),
    ...cutNotes(extent),
    ...(isAlone && never.length > 0 ? [`never taken: ${never.join(", ")}`] : []),
    ...(isAlone ? claimNotes(extent, tours !== undefined) : []),
  ];
}

function coverageText({ tours, method, seed }: SystemOutcome["coverage"]): string {
  if (!tours)
    return method === "walks" ? `random walks from seed ${seed}, which cover only a sample` : "only the saved calls";
  const { positions, enabled, disabled, pairs, untried } = tours;
  const share = untried === 0 ? "all" : `${count(pairs - untried)} of`;
  return `toured ${plural(positions, "position")} with ${count(enabled)} enabled and ${count(disabled)} disabled calls, in ${share} ${plural(pairs, "pair")}`;
}

/** The field `system` of the JSON document. */
export const systemFields = ({ coverage, failure, savedCalls }: SystemOutcome): object => ({
  ...coverage,
  ...(failure && { replay: savedCalls, repeats: failure.repeats, repeatedFailures: failure.failures }),
});
