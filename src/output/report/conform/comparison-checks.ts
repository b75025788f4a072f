/** Builds the list of checks for a lock-step run: conformance to the model, the contract and the goal. */
import type { ComparisonOutcome, PartingAccount } from "../../../conformance/lockstep/index.ts";
import type { Checked, CheckOutcome } from "../checks/checked.ts";
import { count, plural } from "../text/numbers.ts";
import { legacyGoalOmission } from "./legacy-comparison.ts";
import { afterViolation, undecidedByStop } from "./stopped-checks.ts";

/** What a lock-step run was asked to decide, and what the search found. */
export interface ComparisonFacts {
  /** The name of the code: `my-lock`, or the implemented processes, such as `Server`. */
  readonly code: string;
  /** The name of the model and configuration: `Lock`, `Lock (crashes)`. */
  readonly name: string;
  readonly file: string;
  readonly figures: ComparisonOutcome;
  readonly account?: PartingAccount | undefined;
  readonly asked: {
    readonly contractRules: number;
    readonly hasGoal: boolean;
    /** Whether the user accepts a search that stops at the limit on product states. */
    readonly isPartial: boolean;
    readonly isReplay: boolean;
    /** The deprecated `--progress`. */
    readonly progress?: number | undefined;
    /** The message for a search that reached its limit on product states. It names the option that raises the limit. */
    readonly morePairs: string;
  };
}

const rulesOf = {
  model: "rejected-code",
  call: "rejected-code",
  contract: "neglected-duty",
  goal: "standstill",
} as const;

export function comparisonChecks(facts: ComparisonFacts): readonly Checked[] {
  const { code, name, file, figures, account, asked } = facts;
  const item = (claim: string, outcome: CheckOutcome): Checked => ({
    suite: `lockstep ${code}`,
    name: claim,
    file,
    ...outcome,
  });
  const violation = (...kinds: readonly PartingAccount["kind"][]): CheckOutcome | undefined =>
    account && kinds.includes(account.kind)
      ? { verdict: "violated", rule: rulesOf[account.kind], reason: account.title }
      : undefined;
  const searched = searchOutcome(facts);
  const checks = [item(`conforms to ${name}`, violation("model", "call") ?? searched)];
  if (asked.contractRules > 0) checks.push(item("satisfies its contract", violation("contract") ?? searched));
  if (asked.hasGoal && asked.progress !== 0)
    checks.push(item("reaches its goal", violation("goal") ?? goalOutcome(facts)));
  const omission = asked.hasGoal ? legacyGoalOmission(asked.progress) : undefined;
  if (omission) checks.push(item(omission.name, { verdict: "not requested", reason: omission.reason }));
  if (asked.isPartial && figures.isSearched && !figures.isComplete)
    checks.push(
      item(`product states beyond the first ${count(figures.pairs)}`, {
        verdict: "not requested",
        reason: "`partial` excludes them",
      }),
    );
  return checks;
}

/** The outcome of a claim about every step, given that the search did not find it violated. */
function searchOutcome({ figures, account, asked }: ComparisonFacts): CheckOutcome {
  const { isSearched, isComplete, isActive, cut, stop } = figures;
  if (account && (!isSearched || account.kind === "call")) return afterViolation;
  if (!isSearched) return undecidedByStop(stop!, isComplete ? "while repeating calls to check that they are pure" : "");
  if (!isComplete && !asked.isPartial) return { verdict: "undecided", reason: asked.morePairs };
  if (isActive || asked.isReplay) return { verdict: "holds" };
  const reason = !isComplete
    ? `the code takes no step in the first ${plural(figures.pairs, "product state")}`
    : cut > 0
      ? "every step of the code exceeds the model's bounds; raise the bounds"
      : "the code does not react to any event";
  return { verdict: "undecided", reason };
}

function goalOutcome(facts: ComparisonFacts): CheckOutcome {
  const { goal, pairs, stop, isSearched, isComplete } = facts.figures;
  if (facts.account) return afterViolation;
  if (!isSearched) return undecidedByStop(stop!);
  if (stop && !goal.isFinished)
    return undecidedByStop(
      stop,
      `during the goal check, after ${count(goal.reached)} of ${plural(pairs, "product state")}`,
    );
  if (goal.givenUp) {
    const steps = plural(goal.givenUp.standstill!.steps.length - 1, "step");
    return { verdict: "undecided", reason: `a fault-free run did not reach the goal within ${steps}` };
  }
  return isComplete || facts.asked.isPartial
    ? { verdict: "holds" }
    : { verdict: "undecided", reason: facts.asked.morePairs };
}
