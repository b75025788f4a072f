/**
 * Derives the overall verdict and the exit code from a list of checks. Every output (text, JSON, JUnit, SARIF, the web
 * UI, MCP and the library) takes them from here, so that none of them can report success while an item is undecided.
 */

import { type Severity, severityOf } from "../../../base/source/index.ts";
import { distinct, groupBy, notCheckedText } from "../../../base/support/index.ts";
import { firstItems, noteLines } from "../text/lists.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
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

/** The symbol in front of a verdict line. */
export const verdictMark = (checks: readonly Checked[], paint: Paint): string =>
  ({ good: paint.good("✓"), bad: paint.bad("✗"), open: paint.warning("?") })[verdictTone(checks)];

/** The last line of a check that fails only because of its warnings, or of advice in a strict check. */
export const warningFailureLine = ({ failing }: Pick<JudgedWarnings, "failing">, paint: Paint): string =>
  `${paint.warning("?")} not passed: ${failureCauses(failing)}`;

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

/** The colour of a verdict in the web UI. */
export function verdictTone(checks: readonly Checked[]): "good" | "bad" | "open" {
  if (conclusionOf(checks).verdict === "holds") return "good";
  return checks.some((one) => one.verdict === "violated" && exitCodeOf(one) !== exitCodes.warning) ? "bad" : "open";
}

/** The most items of one kind that get their own reason, and the most names in a note. */
const noteLimits = {
  brief: { reasons: 0, names: 5 },
  normal: { reasons: 2, names: 8 },
  reasons: { reasons: Number.POSITIVE_INFINITY, names: 8 },
  full: { reasons: Number.POSITIVE_INFINITY, names: Number.POSITIVE_INFINITY },
} as const;

/** `brief` and `normal` refer to `--verbose`, so the default is for the commands without it. */
export type NoteDetail = keyof typeof noteLimits;

/** Words the items that were left out. Those with one reason share a note: `not checked: A, B: REASON`. */
export function omissionNotes(checks: readonly Checked[], detail: NoteDetail = "reasons"): readonly string[] {
  const { reasons, names } = noteLimits[detail];
  const omitted = checks.filter(isOmitted);
  const kinds = groupBy(omitted, ({ summary }) => summary?.reason);
  const isSummarized = (reason?: string): boolean => kinds.get(reason)!.length > reasons;
  const worded = omitted.map((one) => (isSummarized(one.summary?.reason) ? { ...one, ...one.summary } : one));
  return [...groupBy(worded, ({ reason }) => reason)].map(([reason, items]) => {
    const labels = new Set(items.map(({ name, label = name }) => label));
    return items[0]!.isNote ? reason : notCheckedText(firstItems([...labels], names).join(" "), reason);
  });
}

/** The verdict of an item in a table of checks. A violation has its reason in the counterexample. */
export function outcomeCell(check: CheckOutcome): string {
  if (isOmitted(check)) return notCheckedText(undefined, check.reason);
  if (check.verdict === "holds" && check.condition) return `holds, ${check.condition}`;
  return check.verdict === "holds" || check.verdict === "violated"
    ? check.verdict
    : `${check.verdict}: ${check.reason}`;
}

/** The indented notes on the items that are undecided or omitted, to print under a verdict line. */
export const undecidedCheckLines = (checks: readonly Checked[], paint: Paint, width: number): readonly string[] => [
  ...checks.flatMap((check) =>
    check.verdict === "undecided" && check.cause !== "violation"
      ? noteLines(`undecided: ${check.name}: ${check.reason}`, paint.warning, width)
      : [],
  ),
  ...omissionNotes(checks).flatMap((note) => noteLines(note, paint.faint, width)),
];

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

export const uncheckedItems = (checks: readonly Checked[]): readonly UncheckedItem[] =>
  checks.filter(isOmitted).map(({ suite, name, reason }) => ({ suite, name, reason }));

/** The two lists of a JSON document or of a library function's result. The second is absent if it is empty. */
export function checkFields(checks: readonly Checked[]): WithCheckLists {
  const notChecked = uncheckedItems(checks);
  return { checks: checkItems(checks), ...(notChecked.length > 0 && { notChecked }) };
}

/** The lists of what a call decided, and of what it left out. */
export interface WithCheckLists {
  /** Every requested check, with its verdict. */
  readonly checks: readonly CheckItem[];
  /** What the verdict does not include, such as a property that a variant removes. It may be absent if there is nothing. */
  readonly notChecked?: readonly UncheckedItem[];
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
