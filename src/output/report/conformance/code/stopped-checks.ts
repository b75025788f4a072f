/** Outcomes for checks of code that were stopped early, shared by `compare` and `simulate`. */
import type { Stop } from "../../../../base/row-search/index.ts";
import type { Checked, CheckOutcome } from "../../checks/checked.ts";
import { exitCodes } from "../../checks/exit-codes.ts";
import { limitTexts, undecidedByStop } from "../../verdict/verdict-line.ts";

export const stopText = ({ limit }: Pick<Stop, "limit">): string => limitTexts[limit];

export const afterViolation: CheckOutcome = {
  verdict: "undecided",
  reason: "the check stopped at the first violation",
  cause: "violation",
};

export const uncheckable = (reason: string): CheckOutcome => ({
  verdict: "error",
  rule: "unexplorable-code",
  reason,
  exit: exitCodes.input,
});

/** The outcome of the checks that another one's violation or error has left open. */
export const afterFailure = ({ isUncheckable }: { readonly isUncheckable?: true } = {}): CheckOutcome =>
  isUncheckable ? { verdict: "undecided", reason: "the code cannot be checked", cause: "violation" } : afterViolation;

/** The only item of a run that was stopped before its definition and model were loaded. */
export const stoppedWhileLoading = (
  suite: string,
  file: string,
  stop: Pick<Stop, "limit">,
): Checked & { readonly reason: string } => ({
  suite,
  name: "all checks",
  file,
  ...undecidedByStop(stop, "while loading or starting the code and its model"),
});

/** The reason that the verdict line gives for an undecided run. */
export const firstUndecidedReason = (checks: readonly Checked[]): string | undefined =>
  checks.flatMap((check) => (check.verdict === "undecided" && check.cause !== "violation" ? check.reason : []))[0];
