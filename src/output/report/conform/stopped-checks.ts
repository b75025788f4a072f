/** The outcomes of checks of code that were not finished, shared by `lockstep` and `simulate`. */
import type { Stop } from "../../../conformance/lockstep/index.ts";
import type { Checked, CheckOutcome } from "../checks/checked.ts";

export const stopText = ({ limit }: Pick<Stop, "limit">): string =>
  limit === "time" ? "the limit on time was reached" : "interrupted";

/** `when`: the phase, such as `during the goal check`. */
export const undecidedByStop = (stop: Pick<Stop, "limit">, when = ""): CheckOutcome & { readonly reason: string } => ({
  verdict: "undecided",
  reason: `${stopText(stop)} ${when}`.trimEnd(),
  ...(stop.limit === "interrupted" ? { cause: "interrupt" } : {}),
});

export const afterViolation: CheckOutcome = {
  verdict: "undecided",
  reason: "the check ended at the first violation",
  cause: "violation",
};

/** The only item of a run that was stopped before it knew its definition and model. */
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

/** The reason that the verdict line gives for a run that is undecided. */
export const firstOpenReason = (checks: readonly Checked[]): string | undefined =>
  checks.flatMap((check) => (check.verdict === "undecided" && check.cause !== "violation" ? check.reason : []))[0];
