/**
 * Checks a verdict against the `expect` clause of its configuration, such as
 * `expect holds, states 288, transitions 1146`.
 */
import { unreachable } from "../../../base/support/index.ts";
import { type Configuration, expectedViolations } from "../../../language/ir/index.ts";
import type { ExpectedOutcome } from "../../../language/syntax/tree.ts";
import { type Verdict, verdictKind } from "../../counterexample/index.ts";
import type { Job } from "./selection.ts";

export interface Expectation {
  readonly outcomes: readonly ExpectedOutcome[];
  /** `unchecked` means that a limit was reached before the answer was known. */
  readonly met: boolean | "unchecked";
}

/**
 * An expectation that names only counts also expects that everything holds. A model error or a failed assertion meets no
 * expectation, even if the search has gone on to find the expected violations. Nor does a violation before an expected
 * deadlock, unless violations are expected too.
 */
export function checkExpectation(stated: readonly ExpectedOutcome[], verdict: Verdict): Expectation {
  const [first] = stated;
  const isImplied = first !== undefined && stated.every(isCount) && verdictKind(verdict) !== "holds";
  const compared = compare(isImplied ? [{ kind: "holds", span: first.span }, ...stated] : stated, verdict);
  const isUnexpected =
    compared.met === true && verdictKind(verdict) === "violated" && stated.every(({ kind }) => kind !== "violates");
  return isUnexpected || verdict.findings.some(({ kind }) => kind === "error") ? { ...compared, met: false } : compared;
}

function compare(outcomes: readonly ExpectedOutcome[], verdict: Verdict): Expectation {
  const results = outcomes.map((outcome) => meets(outcome, verdict));
  return {
    outcomes,
    met: results.includes(false) ? false : results.includes("unchecked") ? "unchecked" : true,
  };
}

const isCount = ({ kind }: ExpectedOutcome): boolean => kind === "states" || kind === "transitions";

/** Drops the expected counts, which do not apply once the configuration's values are overridden. */
export const withoutCounts = (outcomes: readonly ExpectedOutcome[]): readonly ExpectedOutcome[] =>
  outcomes.filter((outcome) => !isCount(outcome));

/** Returns the expected violations and deadlocks that the search did not find, and did not fully look for. */
export function unsoughtOutcomes(
  outcomes: readonly ExpectedOutcome[],
  verdict: Verdict,
  looksForDeadlock: boolean,
): readonly ExpectedOutcome[] {
  const isChecked = ({ text }: { readonly text: string }) => verdict.properties.some(({ name }) => isNamed(name, text));
  const isSought = (outcome: ExpectedOutcome) =>
    outcome.kind === "violates"
      ? outcome.properties.every(isChecked)
      : outcome.kind !== "deadlocks" || looksForDeadlock;
  return outcomes.filter((outcome) => !isSought(outcome) && meets(outcome, verdict) !== true);
}

/** Returns the other names of an `--only` that also lists an expected violation or deadlock. They must hold. */
export function requestedBesideExpected({ configuration, isNarrowedByUser, wanted = [] }: Job): readonly string[] {
  if (!isNarrowedByUser) return [];
  const deadlock = configuration.outcomes.some(({ kind }) => kind === "deadlocks") ? ["deadlock"] : [];
  const expected = expectedViolations(configuration) ?? deadlock;
  const others = wanted.filter((name) => !expected.some((one) => isNamed(name, one) || isNamed(one, name)));
  return others.length < wanted.length ? others : [];
}

/**
 * Like `checkExpectation`, for a search that must also decide the properties in `others`. Returns undefined if one of
 * them is violated, so that the verdict counts instead of the expectation.
 */
export function checkExpectationBeside(
  others: readonly string[],
  stated: readonly ExpectedOutcome[],
  verdict: Verdict,
): Expectation | undefined {
  const violated = verdict.findings.flatMap((one) =>
    one.kind === "error" ? [] : one.kind === "deadlock" ? "deadlock" : one.property.name,
  );
  if (violated.some((name) => others.some((other) => isNamed(name, other)))) return undefined;
  const expectation = checkExpectation(stated, verdict);
  const isOpen = others.length > 0 && verdict.limit !== undefined && expectation.met === true;
  return isOpen ? { ...expectation, met: "unchecked" } : expectation;
}

/**
 * Whether `verdict` may replace that of a search which has not ended. If the configuration expects a violation or a
 * deadlock, the search might yet meet that expectation, so the verdict must meet it too. Expected counts are the search's.
 */
export function mayEndSearch({ configuration, isAsWritten }: Job, compares: boolean, verdict: Verdict): boolean {
  const outcomes = isAsWritten ? configuration.outcomes : compares ? withoutCounts(configuration.outcomes) : [];
  if (!outcomes.some(({ kind }) => kind === "violates" || kind === "deadlocks")) return true;
  return !outcomes.some(isCount) && checkExpectation(outcomes, verdict).met === true;
}

/** Whether the configuration expects a violation of `property`, which is `deadlock` or the name of a property. */
export const expectsViolationOf = (property: string, configuration: Configuration): boolean =>
  property === "deadlock"
    ? configuration.outcomes.some(({ kind }) => kind === "deadlocks")
    : (expectedViolations(configuration) ?? []).includes(property);

/** An `expect` clause may name an axiom without its theory. */
export const isNamed = (name: string, text: string): boolean => name === text || name.endsWith(`.${text}`);

/**
 * Returns the expected counts if the search found different ones. Counts are compared only after a complete search
 * without reductions.
 */
export function countMismatch(outcomes: readonly ExpectedOutcome[], verdict: Verdict): Expectation | undefined {
  const counts = outcomes.filter(isCount);
  const isWhole = verdict.limit === undefined || verdict.limit === "bounds";
  if (counts.length === 0 || !isWhole || verdict.reduced || (verdict.symmetry?.types.length ?? 0) > 0) return undefined;
  const expectation = compare(counts, verdict);
  return expectation.met === true ? undefined : expectation;
}

/** Returns the violations and deadlocks that the file expects, if the search found that everything holds. */
export function missingViolation(outcomes: readonly ExpectedOutcome[], verdict: Verdict): Expectation | undefined {
  const expected = outcomes.filter(({ kind }) => kind === "violates" || kind === "deadlocks");
  return expected.length > 0 && verdictKind(verdict) === "holds" ? { outcomes: expected, met: false } : undefined;
}

function meets(outcome: ExpectedOutcome, verdict: Verdict): boolean | "unchecked" {
  const { findings } = verdict;
  const kind = verdictKind(verdict);
  // A search that was stopped might have found another violation first.
  const isFromWalks = verdict.mayHaveShorterTrace && verdict.limit !== undefined && outcome.kind !== "holds";
  const undecided = kind === "inconclusive" || isFromWalks ? "unchecked" : false;
  const cutShort = verdict.limit === undefined || verdict.limit === "bounds" ? false : undecided;
  switch (outcome.kind) {
    case "holds":
      return kind === "holds" || undecided;
    case "deadlocks":
      return findings.some((finding) => finding.kind === "deadlock") || undecided;
    case "violates": {
      const isExpected = ({ name }: { readonly name: string }) =>
        outcome.properties.some(({ text }) => isNamed(name, text));
      return (
        findings.some((one) => one.kind !== "deadlock" && one.kind !== "error" && isExpected(one.property)) || undecided
      );
    }
    case "states":
      return verdict.statistics.states === outcome.count || cutShort;
    case "transitions":
      return verdict.statistics.transitions === outcome.count || cutShort;
    default:
      return unreachable(outcome);
  }
}
