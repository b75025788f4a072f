/**
 * Derives the overall verdict and the exit code from a list of checks. Every output (text, JSON, JUnit, SARIF, the web
 * UI, MCP and the library) takes them from here, so that none of them can report success while an item is undecided.
 */

import { type Severity, severityOf } from "../../../base/source/index.ts";
import { distinct, notCheckedText } from "../../../base/support/index.ts";
import { plural } from "../text/numbers.ts";
import { type Checked, type CheckOutcome, type CheckRule, exitCodeOf, fileOf, lineOf } from "./checked.ts";
import { type ExitCode, exitCodes, worstExitCode } from "./exit-codes.ts";
import { checkOfWarning, type JudgedWarnings } from "./warnings.ts";

/** Only the conclusion of a whole run has the warnings. */
export interface Conclusion extends Partial<JudgedWarnings> {
  readonly checks: readonly Checked[];
  /** `holds` exactly when `exit` is 0. */
  readonly verdict: "holds" | "violated" | "undecided" | "error";
  readonly exit: ExitCode;
}

/**
 * Combines checks into one verdict. If no check was requested, the result is undecided: a run that checked nothing does
 * not pass.
 */
export function conclusionOf(given: readonly Checked[]): Conclusion {
  const checks = given.every(isOmitted) ? [...given, nothingChecked] : given;
  const has = (wanted: Checked["verdict"]): boolean => checks.some(({ verdict }) => verdict === wanted);
  const verdict = (["violated", "error", "undecided"] as const).find(has) ?? "holds";
  return { checks, verdict, exit: worstExitCode(checks.map(exitCodeOf)) };
}

/** Whether the user or the command left the item out. */
export const isOmitted = <Check extends CheckOutcome>(
  check: Check,
): check is Check & { readonly verdict: "not requested" | "not checked" } =>
  check.verdict === "not requested" || check.verdict === "not checked";

const nothingChecked: Checked = {
  suite: "input",
  name: "at least one check",
  file: "",
  verdict: "undecided",
  reason: "nothing was checked",
};

/** Whether everything that was asked for holds. */
export const allHold = (checks: readonly Checked[]): boolean => conclusionOf(checks).exit === exitCodes.holds;

/** Counts the messages that fail a run: `2 warnings to fix or accept`. */
export function failureCauses(failing: JudgedWarnings["failing"]): string {
  const count = (severity: Severity): number =>
    distinct(
      failing.filter((one) => severityOf(one) === severity).map(checkOfWarning),
      ({ name, place }) => `${name} ${place && [fileOf(place), lineOf(place)]}`,
    ).length;
  const [warnings, advice] = [count("warning"), count("advice")];
  const causes = [
    ...(warnings > 0 ? [`${plural(warnings, "warning")} to fix or accept`] : []),
    ...(advice > 0 ? [`${plural(advice, "piece")} of advice in a strict check`] : []),
  ];
  return causes.join(", and ");
}

/** Shown as ✓, ✗ and ?. */
export type Tone = "good" | "bad" | "open";

export function verdictTone(checks: readonly Checked[]): Tone {
  if (conclusionOf(checks).verdict === "holds") return "good";
  return checks.some((one) => one.verdict === "violated" && exitCodeOf(one) !== exitCodes.warning) ? "bad" : "open";
}

/** The verdict of an item in a table of checks. A violation has its reason in the counterexample. */
export function outcomeCell(check: CheckOutcome): string {
  if (isOmitted(check)) return notCheckedText(undefined, check.reason);
  if (check.verdict === "holds" && check.condition) return `holds, ${check.condition}`;
  return check.verdict === "holds" || check.verdict === "violated"
    ? check.verdict
    : `${check.verdict}: ${check.reason}`;
}

/** One thing that a run was asked to decide, and its verdict. */
export interface CheckItem {
  /** The group that the item belongs to: a configuration of a model, a log, a protocol. */
  readonly suite: string;
  /** The claim: `invariant Agreement`, `no deadlock`, `conforms to Raft`. */
  readonly name: string;
  /** A run passes only if each item is `holds` or `not requested`. */
  readonly verdict: "holds" | "violated" | "undecided" | "not requested" | "error";
  /** Why the verdict is not `holds`. */
  readonly reason?: string;
  /** For `holds`: what a claim of progress rests on, such as `if ask stops`. */
  readonly condition?: string;
  /** The id of the rule, for `violated` and `error`. */
  readonly rule?: string;
  readonly file?: string;
  readonly line?: number;
}

/** Something that a verdict does not include, because the user or the command left it out. */
export interface UncheckedItem extends Pick<CheckItem, "suite" | "name"> {
  readonly reason: string;
}

const uncheckedItems = (checks: readonly Checked[]): readonly UncheckedItem[] =>
  checks.filter(isOmitted).map(({ suite, name, reason }) => ({ suite, name, reason }));

/** The two lists of a JSON document or of a result. */
export const checkFields = (checks: readonly Checked[]): WithCheckLists => ({
  checks: checkItems(checks),
  notChecked: uncheckedItems(checks),
});

/** The lists of what a call decided, and of what it left out. */
export interface WithCheckLists {
  /** Every requested check, with its verdict. */
  readonly checks: readonly CheckItem[];
  /** What the verdict does not include, such as a property that a variant removes. */
  readonly notChecked: readonly UncheckedItem[];
}

/** The requested checks, as plain data for JSON, MCP and the library. */
export const checkItems = (checks: readonly Checked[]): readonly CheckItem[] =>
  checks.flatMap((check) => {
    const { suite, name, verdict, place } = check;
    if (verdict === "not checked") return [];
    const file = place ? fileOf(place) : check.file;
    return {
      suite,
      name,
      verdict,
      ...("reason" in check ? { reason: check.reason } : {}),
      ...("condition" in check && check.condition ? { condition: check.condition } : {}),
      ...("rule" in check && check.rule ? { rule: check.rule } : {}),
      ...(file === "" ? {} : { file }),
      ...(place ? { line: lineOf(place) } : {}),
    };
  });

/** An item that does not pass, and that JUnit and SARIF report as a problem. */
export type FailedCheck = Checked & { readonly verdict: "violated" | "undecided" | "error"; readonly reason: string };

/**
 * Whether to report an item as a problem. An item left undecided only because another item was violated does not count.
 */
export const isProblem = (check: Checked): check is FailedCheck =>
  exitCodeOf(check) !== exitCodes.holds && !(check.verdict === "undecided" && check.cause === "violation");

export const ruleOfProblem = (check: FailedCheck): CheckRule => check.rule ?? "inconclusive";
