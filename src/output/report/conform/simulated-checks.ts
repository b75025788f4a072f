/** Builds the list of checks for simulated runs: safety rules, linearizability, the goal, and responses to clients. */
import { type CampaignResult, maxRunSteps, type SimulatedFailure } from "../../../conformance/simulation/index.ts";
import type { Checked, CheckOutcome } from "../checks/checked.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { count, plural } from "../text/numbers.ts";
import { failureTitle } from "./simulated-failure.ts";
import { afterViolation, undecidedByStop } from "./stopped-checks.ts";

export interface SimulationReportInput {
  /** The name of the code, such as `my-lock`. */
  readonly code: string;
  readonly file: string;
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
const notRequested = (reason: string): CheckOutcome => ({ verdict: "not requested", reason });

export function simulatedChecks(facts: SimulationReportInput): readonly Checked[] {
  const { code, file, result, missing, isModelDriven } = facts;
  const { failure, scope } = result;
  const item = (name: string, outcome: CheckOutcome): Checked => ({
    suite: `simulate ${code}`,
    name,
    file,
    ...outcome,
  });
  const violation = (claim: Claim) => (failure && claimOf(failure) === claim ? violationOf(failure) : undefined);
  const unfinished = unfinishedOutcome(facts);
  const unanswered = unansweredOutcome(result);
  const idle = result.isActive ? undefined : undecided("the code never changes its state or sends a message");

  const checks = [item("satisfies its rules in simulated runs", violation("rules") ?? unfinished ?? idle ?? holds)];
  if (scope.object) {
    const outcome = scope.object.isPromised
      ? (violation("history") ?? unfinished ?? historyOutcome(result) ?? unanswered ?? holds)
      : notRequested("the definition's `linearizable` does not claim it for these parameters");
    checks.push(item(`is linearizable as ${scope.object.name}`, outcome));
  }
  if (scope.hasGoal) {
    const outcome = isModelDriven
      ? notRequested("not checked when the model stands in for some processes; use `compare`")
      : (violation("goal") ?? unfinished ?? holds);
    checks.push(item("reaches its goal", outcome));
  }
  if (scope.hasWorkload) checks.push(item("responds to its clients", unfinished ?? unanswered ?? holds));
  if (missing.includes("fault drift"))
    checks.push(item("satisfies its rules under `fault drift`", notRequested("the definition has no `clockDrift`")));
  return checks;
}

type Claim = "rules" | "history" | "goal";

const claimOf = ({ violation: { kind } }: SimulatedFailure): Claim =>
  kind === "history" || kind === "goal" ? kind : "rules";

const violationOf = (failure: SimulatedFailure): CheckOutcome => ({
  verdict: "violated",
  rule: "broken-rule",
  reason: failureTitle(failure),
  exit: failure.violation.kind === "goal" ? exitCodes.liveness : exitCodes.safety,
});

/** The outcome of every claim if some of the requested runs did not complete; otherwise undefined. */
function unfinishedOutcome({ from, result }: SimulationReportInput): CheckOutcome | undefined {
  const { failure, stop, runs, cutShortSeeds } = result;
  if (failure) return afterViolation;
  if (stop) {
    const inside =
      stop.isForced && stop.limit === "time" ? `, inside a step or the history check of seed ${from + runs}` : "";
    return undecidedByStop(stop, `after ${plural(runs, "simulated run")}${inside}`);
  }
  if (result.hasFailedLate)
    return undecided("the code used a turn from a promise callback, after its rule had returned");
  if (cutShortSeeds.length === 0) return undefined;
  return undecided(`a run was cut short after ${count(maxRunSteps)} steps (${seedsText(cutShortSeeds)})`);
}

function historyOutcome({ scope, undecidedSeeds }: CampaignResult): CheckOutcome | undefined {
  if (!scope.hasWorkload)
    return undecided("no history was recorded, because the definition has an `object` but no `workload`");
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
