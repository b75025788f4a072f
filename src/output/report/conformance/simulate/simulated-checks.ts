/**
 * Builds the list of checks for simulated runs: safety rules, linearizability, the goal, the final output, responses to
 * clients, conformance to the model, and the other cluster sizes.
 */

import { type OptionSyntax, optionNamer } from "../../../../base/options/index.ts";
import {
  assertionsSubject,
  type CampaignResult,
  isLeftOpen,
  maxRunSteps,
  type RunTotals,
  type SimulatedFailure,
} from "../../../../conformance/simulation/index.ts";
import type { Model } from "../../../../language/ir/index.ts";
import { untakenOmissions } from "../../checks/account.ts";
import { type Checked, type CheckOutcome, notRequested, omissions } from "../../checks/checked.ts";
import { allHold } from "../../checks/conclusion.ts";
import { exitCodes } from "../../checks/exit-codes.ts";
import { count, plural } from "../../text/numbers.ts";
import { modelOmissions } from "../../verdict/model-omissions.ts";
import { undecidedByStop } from "../../verdict/verdict-line.ts";
import { assumptionChecks } from "../code/assumptions.ts";
import { assertionsName, declaredProperties, hasAssertions } from "../code/model-properties.ts";
import { outputCheckName } from "../code/output-checks.ts";
import { afterFailure, uncheckable } from "../code/stopped-checks.ts";
import { failureTitle } from "./simulated-failure.ts";
import { runName, sizeText, sumOverSizes, totalsBySize, validatedRuns } from "./simulated-sizes.ts";

export interface SimulationReportInput {
  /** The name of the code, such as `my-lock`. */
  readonly code: string;
  readonly file: string;
  readonly model: Model;
  readonly syntax: OptionSyntax;
  /** The first seed. */
  readonly from: number;
  readonly result: CampaignResult;
  /** Faults that the model declares but the simulation does not inject. */
  readonly missing: readonly string[];
  /** Whether the model stood in for some of the processes. */
  readonly isModelDriven: boolean;
}

const holds: CheckOutcome = { verdict: "holds" };
const undecided = (reason: string): CheckOutcome => ({ verdict: "undecided", reason });

export function simulatedChecks(facts: SimulationReportInput): readonly Checked[] {
  const { code, file, result, missing, isModelDriven } = facts;
  const { failure, scope, cutBy = [] } = result;
  const suite = { suite: `simulate ${code}`, file };
  const item = (name: string, outcome: CheckOutcome): Checked => ({ ...suite, name, ...outcome });
  const violation = (claim: Claim) => (failure && claimOf(failure) === claim ? violationOf(failure) : undefined);
  const unfinished = unfinishedOutcome(facts);
  const unanswered = unansweredOutcome(result);
  const matched = isModelDriven ? " in a step that matches an action of the model" : "";
  const idle = result.isActive ? undefined : undecided(`the code never changes its state or sends a message${matched}`);

  const checks = [item("satisfies its rules in simulated runs", violation("rules") ?? unfinished ?? idle ?? holds)];
  if (scope.object) {
    const outcome = scope.object.isPromised
      ? (violation("history") ?? unfinished ?? historyOutcome(result) ?? unanswered ?? holds)
      : notRequested("the definition's `linearizable` does not claim it for these parameters");
    checks.push(item(`is linearizable as ${scope.object.name}`, outcome));
  }
  const endless = isModelDriven
    ? notRequested("runs in which the model takes part have no end; use `compare`")
    : undefined;
  if (scope.hasGoal) checks.push(item("reaches its goal", endless ?? violation("goal") ?? unfinished ?? holds));
  for (const name of scope.outputChecks) {
    const wrong = failure?.violation.rule === name ? violation("output") : undefined;
    checks.push(item(outputCheckName(name), endless ?? wrong ?? unfinished ?? waitingOutcome(result) ?? holds));
  }
  if (scope.hasWorkload) checks.push(item("responds to its clients", unfinished ?? unanswered ?? holds));
  if (missing.includes("fault drift"))
    checks.push(item("satisfies its rules under `fault drift`", notRequested("the definition has no `clockDrift`")));
  if (result.validation !== undefined) {
    const outcome =
      result.validation === "none"
        ? notRequested("validation is turned off")
        : (violation("model") ?? unfinished ?? validationOutcome(facts));
    checks.push(item(`conforms to ${facts.model.name} in validated runs`, outcome));
    const rest = outcome.verdict === "holds" && runsWith(result, "inapplicable");
    if (rest) checks.push(item(`conforms to ${facts.model.name} in the rest of the sample`, notRequested(rest)));
  }
  const invariants = "satisfies the model's invariants in simulated runs";
  if (violation("design") || evaluatedProperties(facts).length > 0)
    checks.push(item(invariants, violation("design") ?? unfinished ?? holds));
  for (const size of result.sizes)
    checks.push(
      item(
        `passes with ${sizeText(size)}`,
        size.skipped === undefined ? (unfinished ?? sizeOutcome(size)) : notRequested(size.skipped),
      ),
    );
  if (failure) return checks;
  const hasTimers = !isModelDriven && facts.model.variables.some(({ role }) => role === "timer");
  const design = uncheckedDesign(facts);
  const listed = declaredProperties(facts.model).flatMap(({ name }) =>
    scope.design.ignored.includes(name) ? name : [],
  );
  return [
    ...checks,
    ...assumptionChecks({ ...scope, merged: result.merged }, suite),
    ...omissions(suite, [
      ...untakenOmissions(allHold(checks) ? result.neverTaken : []),
      hasTimers && ["restarts and durations of timers", "use `compare`"],
      design.length > 0 && [design.join(", "), "check the model itself", { brief: "that need a check of the model" }],
      cutBy.length > 0 && [`steps beyond ${cutBy.join(", ")}`, "the model's bounds cut them"],
    ]),
    ...(listed.length > 0
      ? [
          item(
            listed.join(", "),
            notRequested("listed as `unchecked`, or expected to be violated", { brief: "`unchecked`" }),
          ),
        ]
      : []),
    ...modelOmissions(facts.model, suite),
  ];
}

const hasWalks = ({ isModelDriven, result }: SimulationReportInput): boolean =>
  isModelDriven || result.scope.hasExactWalks;

/** Names the model's properties that were evaluated in every state of the runs that the model drove or validated. */
export function evaluatedProperties(facts: SimulationReportInput): readonly string[] {
  const { evaluated, unevaluated } = facts.result.scope.design;
  if (!hasWalks(facts) && validatedRuns(facts.result) === 0) return [];
  return evaluated
    .filter((name) => !isLeftOpen(name, facts.result.warnings))
    .map((name) => (unevaluated.includes(name) ? `the invariant part of ${name}` : name));
}

/** Names the model's properties and assertions that are meant to hold, but that the runs have not evaluated in every state. */
function uncheckedDesign(facts: SimulationReportInput): readonly string[] {
  const { model, result } = facts;
  const { design } = result.scope;
  const isEvaluated = (subject: string): boolean =>
    (hasWalks(facts) || validatedRuns(result) > 0) && !isLeftOpen(subject, result.warnings);
  const left = [...design.unevaluated, ...design.evaluated.filter((name) => !isEvaluated(name))];
  const names = [
    ...declaredProperties(model).flatMap(({ name }) => (left.includes(name) ? name : [])),
    ...model.properties.flatMap(({ kind, name }) => (kind === "reachable" ? name : [])),
  ];
  const own = names.length > 0 ? [`the model's ${names.join(", ")}`] : [];
  const areAsserted = design.hasAssertions && isEvaluated(assertionsSubject);
  return !areAsserted && hasAssertions(model) ? [...own, assertionsName] : own;
}

type SizeResult = CampaignResult["sizes"][number];

const noTime = "the time limit left no time for it";

function sizeOutcome(size: SizeResult): CheckOutcome {
  if (size.runs === 0) return notRequested(noTime);
  return cutShortOutcome(size) ?? searchLimitOutcome(size) ?? holds;
}

function validationOutcome({ result, syntax }: SimulationReportInput): CheckOutcome {
  const dropped = runsWith(result, "inapplicable");
  const left = sumOverSizes(result, ({ runs }) => runs) - validatedRuns(result);
  const isShort = result.validation === "all" && left > 0;
  const reason =
    runsWith(result, "undecided") ??
    (isShort ? (dropped ?? `${plural(left, "run")} could not be validated`) : undefined);
  if (reason) return undecided(`${reason}; ${optionNamer("simulate", syntax)("validate", "none")} skips this check`);
  if (sumOverSizes(result, ({ validated }) => validated.events) > 0) return holds;
  return notRequested(
    dropped ?? (validatedRuns(result) > 0 ? "the runs have no events that the model can see" : noTime),
  );
}

/** Describes the first run whose validation had this result, if there is one. */
function runsWith(result: CampaignResult, kind: "undecided" | "inapplicable"): string | undefined {
  const [first, ...others] = totalsBySize(result).flatMap(({ size, totals }) =>
    totals.validated[kind].map(({ seed, reason }) => ({ name: runName(seed, size), reason })),
  );
  if (!first) return undefined;
  const runs = `${first.name}${others.length > 0 ? ` and ${plural(others.length, "other run")}` : ""}`;
  return `${runs} could not be validated: ${first.reason}`;
}

type Claim = "rules" | "history" | "goal" | "output" | "model" | "design";

const claimOf = ({ violation: { kind }, conformance }: SimulatedFailure): Claim =>
  kind === "design"
    ? kind
    : conformance
      ? "model"
      : kind === "history" || kind === "goal" || kind === "output"
        ? kind
        : "rules";

function violationOf(failure: NonNullable<CampaignResult["failure"]>): CheckOutcome {
  const reason = `${failureTitle(failure)}${failure.size ? ` (${runName(failure.seed, failure.size)})` : ""}`;
  if (failure.violation.isUncheckable) return uncheckable(reason);
  return {
    verdict: "violated",
    rule:
      failure.violation.kind === "design"
        ? "broken-design"
        : failure.conformance
          ? "rejected-trace"
          : failure.violation.kind === "output"
            ? "wrong-output"
            : "broken-rule",
    reason,
    exit: failure.violation.kind === "goal" ? exitCodes.liveness : exitCodes.safety,
  };
}

/** The outcome of every claim if some of the requested runs did not complete; otherwise undefined. */
function unfinishedOutcome({ result }: SimulationReportInput): CheckOutcome | undefined {
  const { failure, stop, stoppedIn } = result;
  if (failure) return afterFailure(failure.violation);
  if (stop) {
    const phase = stoppedIn?.isValidation ? "the validation" : "a step or the history check";
    const inside =
      stoppedIn && stop.isForced && stop.limit === "time"
        ? `, inside ${phase} of ${runName(stoppedIn.seed, stoppedIn.size)}`
        : "";
    const runs = sumOverSizes(result, (totals) => totals.runs);
    return undecidedByStop(stop, `after ${plural(runs, "simulated run")}${inside}`);
  }
  if (result.hasFailedLate)
    return undecided("the code used a turn from a promise callback, after its rule had returned");
  return cutShortOutcome(result);
}

function cutShortOutcome({ cutShortSeeds, matchLimit, isStalled }: Readonly<RunTotals>): CheckOutcome | undefined {
  if (cutShortSeeds.length === 0) return undefined;
  if (matchLimit !== undefined) return undecided(`${matchLimit} (${seedsText(cutShortSeeds)})`);
  const why = isStalled ? ": timers with a delay of 0 ms kept time from advancing, but no state repeated" : "";
  return undecided(`a run was cut short after ${count(maxRunSteps)} steps (${seedsText(cutShortSeeds)})${why}`);
}

/** Undecided if a run at any size ended while a client was still waiting. */
function waitingOutcome(result: CampaignResult): CheckOutcome | undefined {
  const [first, ...others] = totalsBySize(result).flatMap(({ size, totals }) =>
    totals.unfinishedSeeds.map((seed) => runName(seed, size)),
  );
  if (first === undefined) return undefined;
  const runs = `${first}${others.length > 0 ? ` and ${plural(others.length, "other run")}` : ""}`;
  return undecided(`${runs} did not finish: a client's \`workload\` had not returned long after faults stopped`);
}

function historyOutcome(result: CampaignResult): CheckOutcome | undefined {
  if (!result.scope.hasWorkload)
    return undecided("no history was recorded, because the definition has an `object` but no `workload`");
  return searchLimitOutcome(result);
}

function searchLimitOutcome({ undecidedSeeds }: Readonly<RunTotals>): CheckOutcome | undefined {
  if (undecidedSeeds.length === 0) return undefined;
  const runs = plural(undecidedSeeds.length, "run");
  return undecided(`linearizability is undecided in ${runs}: too many orders to search (${seedsText(undecidedSeeds)})`);
}

/** Undecided if no client got a response. Without an `object`, a request with `within: 0` needs no response. */
function unansweredOutcome({ isAnswered, expectsAnswer, operations }: CampaignResult): CheckOutcome | undefined {
  if (isAnswered) return undefined;
  if (operations === 0) return undecided("the `workload` sent no requests");
  return expectsAnswer
    ? undecided(`no client received a result from the code in ${plural(operations, "operation")}`)
    : undefined;
}

const maxSeedsShown = 5;

const seedsText = (seeds: readonly number[]): string =>
  `${seeds.length === 1 ? "seed" : "seeds"} ${seeds.slice(0, maxSeedsShown).join(", ")}${seeds.length > maxSeedsShown ? ", …" : ""}`;
