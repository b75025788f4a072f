/**
 * Derives the overall verdict and the exit code from a list of checks. Every output (text, JSON, JUnit, SARIF, the web
 * UI, MCP and the library) takes them from here, so that none of them can report success while an item is undecided.
 */

import { notCheckedText } from "../../../base/support/index.ts";
import { noteLines } from "../text/lists.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { type Checked, type CheckRule, exitCodeOf, fileOf, lineOf } from "./checked.ts";
import { type ExitCode, exitCodes, worstExitCode } from "./exit-codes.ts";
import type { JudgedWarnings } from "./warnings.ts";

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
export const isOmitted = (check: Checked): check is Checked & { readonly verdict: "not requested" | "not checked" } =>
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

/** The symbol in front of a verdict line. */
export function verdictMark(checks: readonly Checked[], paint: Paint): string {
  const { verdict } = conclusionOf(checks);
  if (verdict === "holds") return paint.good("✓");
  return verdict === "violated" ? paint.bad("✗") : paint.warning("?");
}

/** The last line of a strict check that fails only because of its warnings. */
export function strictFailureLine(checks: readonly Checked[], paint: Paint): string {
  const warnings = checks.filter((check) => exitCodeOf(check) === exitCodes.warning);
  const distinct = new Set(warnings.map(({ name, place }) => `${name} ${place && [fileOf(place), lineOf(place)]}`));
  return `${paint.bad("✗")} the check is strict, and fails because of ${plural(distinct.size, "warning")}`;
}

/** The colour of a verdict in the web UI. */
export const verdictTone = (checks: readonly Checked[]): "good" | "bad" | "open" =>
  (({ holds: "good", violated: "bad", undecided: "open", error: "open" }) as const)[conclusionOf(checks).verdict];

/** One note for each item that the user or the command left out. */
export const omissionNotes = (checks: readonly Checked[]): readonly string[] =>
  checks.filter(isOmitted).map(({ name, reason }) => notCheckedText(name, reason));

/** The verdict of an item in a table of checks. A violation has its reason in the counterexample. */
export function outcomeCell(check: Checked): string {
  if (isOmitted(check)) return notCheckedText(undefined, check.reason);
  return check.verdict === "holds" || check.verdict === "violated"
    ? check.verdict
    : `${check.verdict}: ${check.reason}`;
}

/** One indented note for each item that is undecided or omitted, to print under a verdict line. */
export function undecidedCheckLines(checks: readonly Checked[], paint: Paint, width: number): readonly string[] {
  return checks.flatMap((check) => {
    if (!isOmitted(check) && (check.verdict !== "undecided" || check.cause === "violation")) return [];
    const style = check.verdict === "undecided" ? paint.warning : paint.faint;
    const text =
      check.verdict === "undecided"
        ? `undecided: ${check.name}: ${check.reason}`
        : notCheckedText(check.name, check.reason);
    return noteLines(text, style, width);
  });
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
  /** The id of the rule, for `violated` and `error`. */
  readonly rule?: string;
  readonly file?: string;
  readonly line?: number;
}

/** Something that a pass does not include, because it is outside the scope of the command. */
export interface UncheckedItem extends Pick<CheckItem, "suite" | "name"> {
  readonly reason: string;
}

export const uncheckedItems = (checks: readonly Checked[]): readonly UncheckedItem[] =>
  checks.flatMap((check) =>
    check.verdict === "not checked" ? { suite: check.suite, name: check.name, reason: check.reason } : [],
  );

/** The list without its `uncheckedItems`, as plain data for JSON, MCP and the library. */
export const checkItems = (checks: readonly Checked[]): readonly CheckItem[] =>
  checks.flatMap((check) => {
    const { suite, name, verdict, place } = check;
    if (verdict === "not checked" && !check.isInChecks) return [];
    const file = place ? fileOf(place) : check.file;
    return {
      suite,
      name,
      verdict: verdict === "not checked" ? "not requested" : verdict,
      ...("reason" in check ? { reason: check.reason } : {}),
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
