/**
 * The verdict type of all commands and library functions. A run ends with a list of `Checked` items, one for each thing that it
 * was asked to decide. `conclusion.ts` derives the overall verdict and the exit code from that list.
 */
import { type Diagnostic, positionAt, type Rule, type RuleId, rules, type Span } from "../../../base/source/index.ts";
import { type ExitCode, exitCodes } from "./exit-codes.ts";

/** Identifies a checked item. */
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
  /** Set for a warning that fails the run: its clause in the headline. */
  readonly gist?: string | undefined;
}

type FailureCode = Exclude<ExitCode, typeof exitCodes.holds>;

/** How text for people words an omission, where that is not `NAME: REASON`. */
interface OmissionWording {
  /** Replaces the name: `Agreement` for `invariant Agreement`. */
  readonly label?: string;
  /** Replaces both if the items of this kind do not fit on a line. `--verbose` turns that off. */
  readonly summary?: { readonly label?: string; readonly reason: string; readonly isNote?: true };
  /** Set for properties of the model: the reason in a few words, for a verdict that only counts them. */
  readonly brief?: string;
  /** Set if the reason is a whole note, which needs no name before it. */
  readonly isNote?: true;
}

/** The verdict of a checked item. Every `reason` is one sentence. */
export type CheckOutcome =
  /** `condition` is what a claim of progress rests on: `if ask stops`. */
  | { readonly verdict: "holds"; readonly condition?: string | undefined }
  /** `exit` defaults to the code of the rule. */
  | { readonly verdict: "violated"; readonly rule: CheckRule; readonly reason: string; readonly exit?: FailureCode }
  /**
   * An undecided item never counts as a pass. `cause` is absent for a limit; `violation` means that the run stopped at
   * another item's violation.
   */
  | {
      readonly verdict: "undecided";
      readonly reason: string;
      readonly cause?: "interrupt" | "violation";
      readonly rule?: CheckRule;
    }
  /**
   * An omission, which does not affect the exit code. JSON and the library list both kinds in `notChecked`. `not requested`
   * is a check that the command could have made, and is also among their `checks`.
   */
  | ({ readonly verdict: "not requested" | "not checked"; readonly reason: string } & OmissionWording)
  /** The input or the command line is wrong, or an output could not be written. */
  | { readonly verdict: "error"; readonly rule: CheckRule; readonly reason: string; readonly exit: FailureCode };

export type Checked = CheckSubject & CheckOutcome;

export const notRequested = (reason: string, wording?: OmissionWording): CheckOutcome => ({
  verdict: "not requested",
  reason,
  ...wording,
});

/** The suite and the file that a verdict's items share. */
export type Suite = Pick<CheckSubject, "suite" | "file">;
/** What a verdict leaves out, and why. `false` and `undefined` stand for an omission that does not apply. */
export type Omission = readonly [name: string, reason: string, wording?: OmissionWording] | false | undefined;

/** Makes the items, as in `omissions(suite, [hasKeys && ["properties across keys", "…"]])`. */
export const omissions = (
  { suite, file }: Suite,
  items: readonly Omission[],
  verdict: "not requested" | "not checked" = "not checked",
): readonly Checked[] =>
  items.flatMap((one) => (one ? { suite, file, name: one[0], verdict, reason: one[1], ...one[2] } : []));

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

/** The rules for failed checks. Diagnostics have their own table of rules. */
const verdictRules = {
  safety: {
    exit: exitCodes.safety,
    title: "A safety property is violated",
    explanation:
      "An invariant, a step invariant or a refinement is false in a reachable state or step. The counterexample shows the steps that lead there. Fix the first step that the real system would not take, or correct the property.",
  },
  unreached: {
    exit: exitCodes.safety,
    title: "An expected state is unreachable",
    explanation:
      "No state satisfies a `reachable` claim. Look for a guard that is too strict, a missing statement, or a bound that is too low.",
  },
  liveness: {
    exit: exitCodes.liveness,
    title: "A liveness property is violated",
    explanation:
      "A fair behaviour violates a temporal property. If a step is enabled but never taken, declare it `fair`; otherwise fix what blocks progress.",
  },
  deadlock: {
    exit: exitCodes.deadlock,
    title: "Deadlock: no step is enabled in a non-terminal state",
    explanation:
      "The counterexample lists what blocks each action. Fix that, or add `terminal when …` if the model may stop there. A step whose body would block is disabled even if its `bound` is false, and a delivery from a `network set` must change something.",
  },
  assertion: {
    exit: exitCodes.assertion,
    title: "An assertion fails",
    explanation: "The condition of an `assert` is false in the last step of the counterexample.",
  },
  "model-error": {
    exit: exitCodes.modelError,
    title: "A value is out of range, a capacity is exceeded, or a missing value is read",
    explanation:
      "The last step of the counterexample cannot be executed. Guard the statement, widen the type or capacity, or exclude the step with `bound`.",
  },
  inconclusive: {
    exit: exitCodes.inconclusive,
    title: "A check is undecided",
    explanation:
      "The run ended before this check was decided, so it proves nothing. Raise the limit that the message names, or check smaller sizes.",
  },
  unproved: {
    exit: exitCodes.inconclusive,
    title: "A claim is not proved",
    explanation:
      "The induction failed, and no run that violates the claim was found, so it may still be true. If the report shows a state that is unreachable, add a lemma that excludes it. If it shows a step that may repeat forever, give the property a rank with `decreases`.",
  },
  expectation: {
    exit: exitCodes.missed,
    title: "A verdict differs from the expected one",
    explanation:
      "The result of a `check` differs from its `expect` clause. Fix the model, or update the clause if it is out of date.",
  },
  "fixed-failure": {
    exit: exitCodes.missed,
    title: "A known failure passes",
    explanation:
      "A saved test that the definition lists in `knownFailures` does not fail any more, so its step need not be avoided. Take it out of the list. It is then an ordinary regression test.",
  },
  stale: {
    exit: exitCodes.missed,
    title: "A saved trace no longer shows what is expected",
    explanation:
      "The saved steps no longer lead to the violation that their configuration expects, or to the claim of a witness. If the bug is fixed, change the `expect` clause. Otherwise save a new trace with `--trace-out`.",
  },
  "rejected-trace": {
    exit: exitCodes.safety,
    title: "A log does not conform to the model",
    explanation:
      "No behaviour of the model explains this line of the log. Fix the code that wrote the line, or the model if the code is right.",
  },
  unfinished: {
    exit: exitCodes.safety,
    title: "A key in a log does not finish",
    explanation:
      "A key is not in a `terminal` state by the mapping's `deadline`, or at the end of a log that the mapping declares `complete`. Look for what should have followed its last line.",
  },
  "rejected-code": {
    exit: exitCodes.safety,
    title: "The code does not conform to the model",
    explanation: "The code takes a step that the model does not allow. The counterexample shows how the two differ.",
  },
  "neglected-duty": {
    exit: exitCodes.safety,
    title: "A step of the code violates its contract",
    explanation: "A postcondition in the protocol's `contract` fails after the last step of the counterexample.",
  },
  standstill: {
    exit: exitCodes.liveness,
    title: "The code does not reach its goal after faults have stopped",
    explanation:
      "From a reachable state, a run without further faults never reaches the protocol's `goal`. Look for a missing retry or timer.",
  },
  "wrong-output": {
    exit: exitCodes.safety,
    title: "The final output of a run is wrong",
    explanation:
      "A run finishes, but a check in the protocol's `output` fails. Look for work that was lost or repeated after a fault.",
  },
  "broken-rule": {
    exit: exitCodes.safety,
    title: "A simulated run violates the protocol's requirements",
    explanation:
      "A run in virtual time violates a property, the contract, linearizability or the goal. Its seed reproduces it.",
  },
  "failed-condition": {
    exit: exitCodes.safety,
    title: "A condition of `explore` fails",
    explanation:
      "`always`, `atEnd` or `atUntil` throws or returns false after the last step of the counterexample. Find the first step that the code does not handle correctly.",
  },
  race: {
    exit: exitCodes.safety,
    title: "Two operations race",
    explanation:
      "Run concurrently, they leave data or return statuses that neither serial order gives. Look for a read that is out of date when its result is used. If the difference is intended, the report shows the `ignore` or `accept` line to add.",
  },
  "not-idempotent": {
    exit: exitCodes.safety,
    title: "A retried operation leaves other data than a single run",
    explanation:
      "After a crash or a lost answer, the operation runs again, and repeats or skips part of its work. Give its effects a unique key, or make them in one transaction.",
  },
  "uncaught-error": {
    exit: exitCodes.safety,
    title: "Async code throws an error that nothing handles",
    explanation:
      "A node's function rejects, a callback throws, or a rejected promise has no handler. If the node may give up after an injected failure, catch the error in the node's function.",
  },
  "stuck-node": {
    exit: exitCodes.deadlock,
    title: "Async code waits forever",
    explanation:
      "A node waits for a promise, but no call or timer is left that could settle it. Look for a lock that is not released, or a case in which a callback is never called.",
  },
  "unexplorable-code": {
    exit: exitCodes.input,
    title: "The code cannot be checked",
    explanation:
      "The code may be right, but the search cannot control it. For example, it does real I/O, or behaves differently when it gets the same inputs again. The message says what to change.",
  },
  "rejected-history": {
    exit: exitCodes.safety,
    title: "A history is not linearizable",
    explanation:
      "No order of the operations respects both real time and the sequential specification. The message names the first operation that cannot be linearized.",
  },
} as const;

type VerdictRule = keyof typeof verdictRules;

export type CheckRule = RuleId | VerdictRule;

const isVerdictRule = (rule: CheckRule): rule is VerdictRule => Object.hasOwn(verdictRules, rule);

/** The title and the explanation of a rule of either kind. */
export const describeRule = (rule: CheckRule): Rule => (isVerdictRule(rule) ? verdictRules[rule] : rules[rule]);

/** Returns the exit code that a run would have if this were its only item. */
export function exitCodeOf(check: CheckOutcome): ExitCode {
  switch (check.verdict) {
    case "holds":
    case "not requested":
    case "not checked":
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
