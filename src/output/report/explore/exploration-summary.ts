/** Words the verdict of exploring async code, and builds its result as plain data. */
import type { ExploreBounds, ExploreOutcome } from "../../../explore/index.ts";
import type { OperationCase, OperationsOutcome, SystemOutcome } from "../../../explore/operations/index.ts";
import { isProblem } from "../checks/conclusion.ts";
import { failingText } from "../conformance/code/code-warnings.ts";
import { listFact, omissionFacts } from "../summary/facts.ts";
import { type VerdictSummary, verdictSummary, type WithSummary } from "../summary/summary.ts";
import { count, duration, plural, rounded } from "../text/numbers.ts";
import { type ExploredSystem, explorationChecks, inconclusiveReason, judgedChecks } from "./exploration-checks.ts";
import { modelFacts } from "./model-notes.ts";
import { casesText, ignoredFacts } from "./operation-notes.ts";

export interface Exploration extends ExploredSystem {
  /** How to run the failure again: a command, or options. */
  readonly again?: string;
  /** The same for a case of `operations`. */
  readonly againOf?: (found: OperationCase) => string;
}

export const caseExploration = (system: Omit<Exploration, "outcome">, found: OperationCase): Exploration => ({
  ...system,
  name: found.name,
  failing: [],
  outcome: found.outcome,
  again: found.outcome.verdict === "violated" ? system.againOf?.(found) : undefined,
});

/** Equal for failures that a report shows only once, such as those of `prepare`. */
function failureKeyOf(outcome: ExploreOutcome): string | undefined {
  if (outcome.verdict === "violated") return JSON.stringify(outcome.counterexample.violation);
  if (outcome.verdict === "error") return outcome.message;
  return outcome.verdict === "inconclusive" && outcome.repeating ? outcome.reason : undefined;
}

/** The cases whose traces a report shows. */
export function failingCases(
  system: Omit<Exploration, "outcome">,
  cases: readonly OperationCase[],
): readonly Exploration[] {
  const keys = cases.map(({ outcome }) => failureKeyOf(outcome));
  return cases
    .filter((_, at) => keys[at] !== undefined && keys.indexOf(keys[at]) === at)
    .map((found) => caseExploration(system, found));
}

/** Whether a search tries only some of the schedules. Only a search of all of them says "holds". */
export const isSample = ({ mode }: ExploreOutcome): boolean => mode === "bounded" || mode === "random";

export function summarizeExploration(exploration: Exploration): VerdictSummary {
  const { outcome, isVerbose: verbose, again } = exploration;
  const { operations, assumptions, standardAssumptions = [] } = outcome;
  const checks = explorationChecks(exploration);
  const isFailure = outcome.verdict === "violated" || outcome.verdict === "error";
  const model = outcome.verdict === "holds" && outcome.model ? modelFacts(outcome.model) : undefined;
  const failure = checks.filter(isProblem).find(({ verdict }) => verdict === "violated");
  const others = failingCases(exploration, operations?.cases ?? []).filter((one) => one.again && one.again !== again);
  return verdictSummary(judgedChecks(exploration), {
    headline: headlineOf(exploration),
    strength: outcome.mode === "exhaustive" ? "every state" : "sample",
    figures: figuresOf(outcome, verbose),
    checked: [
      ...(outcome.verdict === "holds" ? claimFacts(outcome) : []),
      model?.checked,
      listFact("statuses", outcome.statuses?.map(String)),
    ],
    within: [limitsOf(outcome), model?.within],
    leftOut: [
      listFact("servers never used", outcome.unusedServers),
      ...(operations && outcome.verdict !== "error" ? ignoredFacts(operations) : []),
      // One omission stands for the assumptions that do not depend on the code.
      ...assumptions.map(
        (text) => !isFailure && (verbose || !standardAssumptions.includes(text)) && `assumption: ${text}`,
      ),
      // The note on an inferred quorum is also an assumption.
      ...omissionFacts(checks, { verbose }).filter((fact) => !assumptions.includes(fact)),
    ],
    cause: failure && (operations ? `${failure.name}: ${failure.reason}` : failure.reason),
    next: [
      outcome.verdict === "inconclusive" && outcome.advice,
      ...others.map((one) => ({ text: `repeat ${one.name}`, paste: one.again })),
    ],
    again,
  });
}

const claimNames = { always: "`always`", atEnd: "`atEnd`", atUntil: "`atUntil`" } as const;

function claimFacts({ checked, operations }: SystemOutcome): readonly string[] {
  const conditions = Object.entries(claimNames).flatMap(([kind, name]) =>
    checked.some((one) => one === kind) && !(operations && kind === "atEnd") ? name : [],
  );
  return [
    ...(operations ? [`${casesText(operations)} against serial runs`] : []),
    ...conditions,
    `no uncaught error${checked.includes("deadlock") ? ", no endless wait" : ""}`,
  ];
}

function headlineOf({ name, outcome, failing }: Exploration): string {
  const { mode, operations, statistics } = outcome;
  if (outcome.verdict === "error") return `${name} has no verdict`;
  if (outcome.verdict === "inconclusive") return `${name} is inconclusive: ${inconclusiveReason(outcome)}`;
  if (outcome.verdict === "violated")
    return `${name} fails${operations && mode !== "replay" ? ` in ${failedCasesText(operations)}` : ""}`;
  const warned = failingText({ failing });
  if (warned) return `${name} is not fully tested: ${warned}`;
  if (mode === "replay") return `${name} passes the saved trace`;
  if (!isSample(outcome)) return `${name} holds in every state within these limits`;
  const { runs = 0, schedules = 0 } = statistics;
  return `${name}: found no failure in a sample of ${mode === "random" ? plural(runs, "random schedule") : plural(schedules, "schedule")}`;
}

function failedCasesText(operations: OperationsOutcome): string {
  const all = [...operations.cases, ...operations.unexplored];
  const failed = operations.cases.filter((found) => found.outcome.verdict === "violated").length;
  const isMixed = new Set(all.map(({ kind }) => kind)).size > 1;
  return `${count(failed)} of ${isMixed ? plural(all.length, "case") : casesText(operations)}`;
}

const faultNouns: Readonly<Record<keyof ExploreBounds["faults"], readonly [one: string, many?: string]>> = {
  crash: ["crash", "crashes"],
  fail: ["failed call"],
  late: ["late call"],
  outage: ["outage"],
  pause: ["pause"],
};

/** For example, `at most 1 crash, at most 2 failed calls`. */
function limitsOf({ bounds, mode, operations }: SystemOutcome): string {
  const { faults, faultsUntil, maxPause, stalls, until, ordered, delays } = bounds;
  const kinds = new Set([...(operations?.cases ?? []), ...(operations?.unexplored ?? [])].map(({ kind }) => kind));
  const budgets = Object.entries(faults).flatMap(([fault, budget]) =>
    budget > 0 ? `at most ${plural(budget, ...faultNouns[fault as keyof typeof faults])}` : [],
  );
  // A retry has faults of its own.
  const hasRetry = kinds.has("retry");
  const ofPairs = budgets.length > 0 ? budgets.join(", ") + (kinds.size > 1 ? " in the pairs" : "") : "no faults";
  return [
    ...(delays === undefined || mode === "random" ? [] : [`at most ${plural(delays, "delay")}`]),
    ...(!hasRetry || (kinds.has("pair") && budgets.length > 0) ? [ofPairs] : []),
    ...(hasRetry ? [`${budgets.length > 0 ? "" : "no faults but "}a crash or lost answer in a retry`] : []),
    ...(faultsUntil === undefined ? [] : [`no fault after ${count(faultsUntil)} ms`]),
    ...(maxPause === undefined ? [] : [`pauses of up to ${count(maxPause)} ms`]),
    ...(stalls.length > 0 ? [`stalls of ${stalls.map(count).join(" or ")} ms`] : []),
    ...(until === undefined ? [] : [`the first ${count(until)} ms`]),
    ...(ordered ? ["ordered connections"] : []),
  ].join(", ");
}

function figuresOf({ statistics, mode, seconds }: ExploreOutcome, verbose = false): readonly (string | false)[] {
  const { runs, schedules, priorityRuns, starts, serverRequests, states, transitions, depth } = statistics;
  const counted = (number: number | undefined, noun: string) => number !== undefined && plural(number, noun);
  const isExhaustive = mode === "exhaustive";
  if (!verbose) return [isExhaustive && plural(states, "state"), duration(seconds)];
  return [
    counted(runs, "run"),
    counted(schedules, "schedule"),
    ...(isExhaustive ? [plural(states, "state"), plural(transitions, "transition")] : [plural(transitions, "step")]),
    `depth ${count(depth)}`,
    counted(starts, "start"),
    counted(serverRequests, "server request"),
    counted(priorityRuns, "random run"),
    duration(seconds),
  ];
}

export type ExplorationRecord = SystemOutcome & WithSummary & Pick<Exploration, "name" | "file" | "again">;

/** `--json` prints it as an entry of `explored`, the library returns it, and MCP selects from it. */
export function explorationRecord(exploration: Exploration): ExplorationRecord {
  const { name, file, outcome, again, failing } = exploration;
  const warned = outcome.verdict === "holds" && failingText({ failing });
  const advice = "fix the cause of each, or accept it";
  return {
    ...{ name, file, ...outcome, seconds: rounded(outcome.seconds) },
    ...(warned && { verdict: "inconclusive", cause: "warning", reason: warned, advice }),
    ...(again !== undefined && { again }),
    summary: summarizeExploration(exploration),
  } as ExplorationRecord;
}
