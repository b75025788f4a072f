/** The checks and the wording for a definition with `system`. It is tested, not searched, so no verdict says "conforms". */

import { optionNamer } from "../../../../base/options/index.ts";
import type { SystemCoverage } from "../../../../conformance/protocol/definition/index.ts";
import type { Finding, SystemOutcome } from "../../../../conformance/system/index.ts";
import { type Checked, type CheckOutcome, type Omission, omissions } from "../../checks/checked.ts";
import { factLength, nameList, type Verbosity } from "../../summary/facts.ts";
import type { SummaryParts } from "../../summary/summary.ts";
import { count, plural } from "../../text/numbers.ts";
import { undecidedByStop } from "../../verdict/verdict-line.ts";
import { assumptionChecks } from "../code/assumptions.ts";
import { plainExplanation } from "../code/divergence.ts";
import { type ComparisonReportInput, suiteOf } from "./comparison-checks.ts";
import { knownFailureChecks, knownFailureFacts } from "./known-failures.ts";
import {
  completenessFact,
  overlapOrderFigures,
  queueAdvice,
  raceOmissions,
  sequencesLeft,
  serverFacts,
  serverOmissions,
  timingFacts,
  tourOmissions,
} from "./system-coverage.ts";

export function systemChecks(facts: ComparisonReportInput, system: SystemOutcome): readonly Checked[] {
  const { code, file, search, statistics } = facts;
  const suite = { suite: suiteOf(code, search), file };
  const main: Checked = { ...suite, name: `behaves like ${facts.name}`, ...outcomeOf(facts, system) };
  if (system.failure)
    return system.findings.map(({ failure: { rule, explanation, span } }, at) => ({
      ...suite,
      name: at === 0 ? main.name : `${main.name}, apart from the ${plural(at, "failure")} before`,
      ...{ verdict: "violated", rule, reason: explanation.title, ...(span && { place: span }) },
    }));
  const { sampled = [], uncompared = [], assumedValid = [] } = statistics;
  const { timers = [], unlistedAnswers = [] } = system;
  const isRebooted =
    system.isProgram && [...system.tally.taken.keys()].some(({ kind }) => kind === "restart" || kind === "crash");
  const declared: readonly Omission[] = [
    uncompared.length > 0 && [`comparison of ${uncompared.join(", ")}`, "listed in `uncompared`"],
    assumedValid.length > 0 && [`disabled calls of ${assumedValid.join(", ")}`, "listed in `assumeValid`"],
    timers.length > 0 && [`comparison of ${timers.join(", ")}`, "timers are never compared"],
    system.coverage.answered.length === 0 && ["answers", "the definition declares no `answers`"],
    unlistedAnswers.length > 0 && [`answers in ${unlistedAnswers.join(", ")}`, "not listed in `answers`"],
  ];
  return [
    main,
    ...knownFailureChecks(system.known, suite),
    ...assumptionChecks({ sampled }, suite),
    ...omissions(suite, declared, "not requested"),
    ...omissions(suite, [
      isRebooted && [
        "the end of the process at a crash",
        "a program only boots a new node, so buffers and globals survive",
      ],
      ...tourOmissions(system),
      ...raceOmissions(system),
      ...serverOmissions(system),
    ]),
  ];
}

function outcomeOf({ asked }: ComparisonReportInput, system: SystemOutcome): CheckOutcome {
  const { unfinished, coverage, tally } = system;
  const undecided = (reason: string): CheckOutcome => ({ verdict: "undecided", reason });
  const { tours, identification } = coverage;
  const untried = plural(tours?.untried ?? 0, "untried pair");
  const left = sequencesLeft(system);
  switch (unfinished?.kind) {
    case "stop":
      return undecidedByStop(unfinished.stop, tours?.untried ? `with at least ${untried}` : left ? `with ${left}` : "");
    case "maxStates":
      return undecided(`the ${optionNamer("compare", asked.syntax)("maxStates")} limit on positions was reached`);
    case "maxMatchStates":
      return undecided("too many states of the model explain a run; show more variables, or raise `maxMatchStates`");
    case "costlyOverlap":
      return undecided(
        "too many states of the model explain calls that overlap; raise `maxMatchStates`, or write `overlap: false`",
      );
    case "stale":
      return undecided(
        `the model or \`overlap\` no longer allows the saved call \`${unfinished.call}\` there; save the test again`,
      );
  }
  if (coverage.method === "replay" && system.known[0]) return { verdict: "holds" };
  const unanswered = coverage.unknown?.always ?? [];
  // The failure of a saved test may lie in what a call does after it has timed out.
  if (coverage.method === "replay" ? tally.unknownCalls === tally.calls && unanswered[0] : unanswered[0])
    return undecided(`every enabled call of ${unanswered.join(", ")} had an unknown outcome`);
  if (coverage.method === "replay") return { verdict: "holds" };
  if (system.setsOverlap && coverage.overlaps?.total === 0)
    return undecided(
      "no two calls overlapped; `overlap` needs handlers that return before their call has ended, and `randomCalls` above 0",
    );
  if (identification?.states !== undefined && (left || tours!.untried || coverage.unknown?.pairs))
    return undecided("`complete` is set, but unknown outcomes kept some calls from being checked");
  if (left) return undecided(`the system did not repeat its earlier outcomes, with ${left}`);
  const blocked = tours && [...tally.cutActions].find(([action]) => !tally.taken.has(action));
  if (blocked) return undecided(`every enabled call of ${blocked[0].name} was cut by ${blocked[1].text}`);
  return tally.hasSeenEffect
    ? { verdict: "holds" }
    : undecided("no call changed a compared variable, or had an answer other than that of a refusal");
}

export function systemFailureVerdict({ code, name }: ComparisonReportInput, system: SystemOutcome): string {
  const verdict =
    system.failure?.rule === "rejected-code" ? `${code} differs from ${name}` : `in a run of ${code}, ${name} fails`;
  return `${verdict}${system.findings[1] ? ` in ${system.findings.length} ways` : ""}`;
}

/** Says where the calls of a failure come from. */
export const systemOrigin = ({ coverage: { method, seed } }: SystemOutcome): string =>
  method === "replay" ? "replayed" : `seed ${seed}`;

const sumOf = (outcomes: readonly SystemOutcome[], field: "calls" | "runs"): number =>
  outcomes.reduce((sum, { coverage }) => sum + coverage[field], 0);

/** How much the absence of a difference says. */
export function systemStrength(
  outcomes: readonly SystemOutcome[],
): Pick<SummaryParts, "strength"> & { phrase: string } {
  const { method } = outcomes[0]!.coverage;
  if (method === "tours") return { strength: "every state", phrase: "in every state of the model" };
  const runs = plural(sumOf(outcomes, "runs"), "random run");
  return { strength: "sample", phrase: method === "walks" ? `in a sample of ${runs}` : "in the saved calls" };
}

export function systemFigures(searches: readonly ComparisonReportInput[], { verbose }: Verbosity): readonly string[] {
  const outcomes = searches.map(({ system }) => system!);
  const calls = plural(sumOf(outcomes, "calls"), "call");
  if (!verbose) return [calls];
  return [
    calls,
    plural(sumOf(outcomes, "runs"), "run"),
    ...outcomes.flatMap(({ coverage }) => [...tourFigures(coverage), ...overlapOrderFigures(coverage)]),
  ];
}

/** What a check without a failure has covered. */
export function systemFacts(
  searches: readonly ComparisonReportInput[],
  verbosity: Verbosity,
): Omit<SummaryParts, "headline"> {
  const each = (factsOf: (system: SystemOutcome, search: ComparisonReportInput) => SummaryParts["checked"] & object) =>
    searches.flatMap((search) => factsOf(search.system!, search));
  const answered = [...new Set(searches.flatMap(({ system }) => system!.coverage.answered))];
  return {
    checked: [
      "the shown variables after each call",
      answered.length > 0 && `the answers of ${nameList(answered, factLength - 15, verbosity)}`,
      ...each(({ coverage, known }, { statistics }) => [
        coverage.events !== undefined && plural(coverage.events, "event"),
        completenessFact(coverage, statistics),
        ...knownFailureFacts(known, "fails"),
      ]),
    ],
    sampled: each(({ coverage }) => [
      coverage.method === "walks" && `random walks from seed ${coverage.seed}`,
      ...timingFacts(coverage),
      ...serverFacts(coverage),
    ]),
    leftOut: each(({ coverage: { tours }, partlySeen = [] }, { statistics }) => [
      statistics.isComplete &&
        Boolean(tours?.unseenOutcomes) &&
        `${plural(tours!.unseenOutcomes, "outcome")} of ${partlySeen.join(", ") || "the start"}: the system never chose them`,
    ]),
    next: each(({ coverage, known, unfinished, leftovers: { stopError, runningCall } = {} }, { asked }) => [
      ...knownFailureFacts(known, "passes"),
      unfinished &&
        Boolean(coverage.tours?.untried) &&
        `for a server or a large model, use \`simulate\` with ${optionNamer("simulate", asked.syntax)("seeds")}, which needs one start for each seed`,
      queueAdvice(coverage),
      stopError && `${stopError}; the system may still be running`,
      runningCall,
    ]),
  };
}

function tourFigures({ tours, unknown, identification }: SystemCoverage): readonly string[] {
  if (!tours) return [];
  const { positions, enabled, disabled, pairs, untried } = tours;
  const left = untried + (unknown?.pairs ?? 0);
  const share = left === 0 ? "all" : `${count(pairs - left)} of`;
  return [
    `toured ${plural(positions, "position")} with ${count(enabled)} enabled and ${count(disabled)} disabled calls, in ${share} ${plural(pairs, "pair")}`,
    ...(identification?.made ? [`${plural(identification.made, "sequence")} that identify hidden state`] : []),
  ];
}

/** The field `system` of the JSON document. */
export function systemFields({ coverage, known, findings: [first, ...further] }: SystemOutcome): SystemCoverage {
  const fieldsOf = ({ failure, savedCalls }: Finding): object => ({
    replay: savedCalls,
    repeats: failure.repeats,
    repeatedFailures: failure.failures,
  });
  return {
    ...coverage,
    ...(first && fieldsOf(first)),
    ...(further[0] && {
      furtherFailures: further.map((one) => ({
        seed: one.seed,
        ...fieldsOf(one),
        violation: plainExplanation(one.failure.explanation),
      })),
    }),
    ...(known[0] && { knownFailures: known.map(({ file, title, result }) => ({ file, title, result })) }),
  };
}
