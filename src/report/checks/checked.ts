/**
 * The verdict type of all commands and library functions. A run ends with a list of `Checked` items, one for each thing that it
 * was asked to decide. `conclusion.ts` derives the overall verdict and the exit code from that list.
 */
import { type Diagnostic, positionAt, type RuleId, rules, type Span } from "../../source/index.ts";
import { type ExitCode, exitCodes } from "./exit-codes.ts";

/** What an item is about. */
export interface CheckSubject {
  /** The group that the item belongs to: `Raft (crashes)`, `run.jsonl`. */
  readonly suite: string;
  /** The claim to decide: `invariant Agreement`, `conforms to Raft`. */
  readonly name: string;
  /** The file that the claim is about, as the user wrote its path. */
  readonly file: string;
  readonly place?: Location;
  readonly seconds?: number;
  /** The full report without colours. It is a function because only JUnit and SARIF need it, and formatting takes time. */
  readonly details?: () => string;
}

type FailureCode = Exclude<ExitCode, typeof exitCodes.holds>;

/** What was decided about an item. Every `reason` is one sentence. */
export type CheckOutcome =
  | { readonly verdict: "holds" }
  /** `exit` defaults to the code of the rule. */
  | { readonly verdict: "violated"; readonly rule: CheckRule; readonly reason: string; readonly exit?: FailureCode }
  /** Never a success. `cause` is absent for a limit; `violation` means that the run stopped at another item's violation. */
  | {
      readonly verdict: "undecided";
      readonly reason: string;
      readonly cause?: "interrupt" | "violation";
      readonly rule?: CheckRule;
    }
  /** The user left it out, with an option or in the file. It does not affect the exit code. */
  | { readonly verdict: "not requested"; readonly reason: string }
  /** The input or the command line is wrong, or an output could not be written. */
  | { readonly verdict: "error"; readonly rule: CheckRule; readonly reason: string; readonly exit: FailureCode };

export type Checked = CheckSubject & CheckOutcome;

/** A span of a source, or a position in a file that is not held in memory. Lines and columns count from 1. */
export type Location =
  | Span
  | {
      readonly file: string;
      readonly line: number;
      readonly column?: number;
      readonly endLine?: number;
      readonly endColumn?: number;
    };

export const fileOf = (place: Location): string => ("source" in place ? place.source.path : place.file);

export const lineOf = (place: Location): number =>
  "source" in place ? positionAt(place.source, place.start).line : place.line;

/** The ways in which a check can fail, in addition to the rules of diagnostics. */
const verdictRules = {
  safety: { exit: exitCodes.safety, title: "A safety property is violated" },
  unreached: { exit: exitCodes.safety, title: "What should be reachable is not" },
  liveness: { exit: exitCodes.liveness, title: "A liveness property is violated" },
  deadlock: { exit: exitCodes.deadlock, title: "No step is possible, and the state is not terminal" },
  assertion: { exit: exitCodes.assertion, title: "An assertion fails" },
  "model-error": {
    exit: exitCodes.modelError,
    title: "A value leaves its range, a capacity is exceeded, or a missing value is read",
  },
  inconclusive: { exit: exitCodes.inconclusive, title: "A check was not decided" },
  expectation: { exit: exitCodes.missed, title: "A verdict is not the one that the file expects" },
  stale: { exit: exitCodes.missed, title: "A saved counterexample no longer is one" },
  "rejected-trace": { exit: exitCodes.safety, title: "A log does not conform to the model" },
  "rejected-code": { exit: exitCodes.safety, title: "The code does not conform to the model" },
  "neglected-duty": { exit: exitCodes.safety, title: "A step of the code violates its contract" },
  standstill: { exit: exitCodes.liveness, title: "The code does not reach its goal after faults have stopped" },
  "broken-rule": { exit: exitCodes.safety, title: "A simulated run breaks a rule of its protocol" },
  "rejected-history": { exit: exitCodes.safety, title: "A history is not linearizable" },
} as const;

type VerdictRule = keyof typeof verdictRules;

export type CheckRule = RuleId | VerdictRule;

const isVerdictRule = (rule: CheckRule): rule is VerdictRule => Object.hasOwn(verdictRules, rule);

/** One line about a rule of either kind. */
export const titleOf = (rule: CheckRule): string => (isVerdictRule(rule) ? verdictRules[rule] : rules[rule]).title;

/** The exit code of a run that has this item only. */
export function exitCodeOf(check: CheckOutcome): ExitCode {
  switch (check.verdict) {
    case "holds":
    case "not requested":
      return exitCodes.holds;
    case "undecided":
      return check.cause === "interrupt" ? exitCodes.interrupted : exitCodes.inconclusive;
    case "violated":
      return check.exit ?? (isVerdictRule(check.rule) ? verdictRules[check.rule].exit : exitCodes.safety);
    case "error":
      return check.exit;
  }
}

/** A diagnostic that ends a run with `exit`: an error in the input, or a limit that was reached before the check began. */
export function checkedDiagnostic(diagnostic: Diagnostic, exit: ExitCode): Checked {
  const { rule, span, message: reason, expected, found, hint } = diagnostic;
  const more = Object.entries({ expected, found, hint }).flatMap(([name, text]) => (text ? [`${name}: ${text}`] : []));
  const subject = {
    suite: "input",
    name: rule,
    file: span?.source.path ?? "",
    ...(more.length > 0 ? { details: () => more.join("\n") } : {}),
    ...(span ? { place: span } : {}),
  };
  if (exit === exitCodes.inconclusive) return { ...subject, verdict: "undecided", rule, reason };
  if (exit === exitCodes.interrupted) return { ...subject, verdict: "undecided", rule, reason, cause: "interrupt" };
  return { ...subject, verdict: "error", rule, reason, exit: exit === exitCodes.holds ? exitCodes.input : exit };
}

/** With `--strict`, a warning is a violated item. */
export const checkedWarning = (
  { rule, message, span }: Diagnostic,
  about: Pick<Checked, "suite" | "file">,
): Checked => ({
  ...about,
  name: `warning ${message}`,
  place: span,
  verdict: "violated",
  rule,
  reason: message,
  exit: exitCodes.warning,
});
