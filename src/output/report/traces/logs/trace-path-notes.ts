/**
 * Builds the notes under a log's verdict that say how far the check got, and in which states the invariants were
 * evaluated.
 */

import { sequenceFact } from "../../conformance/code/assumptions.ts";
import { propertiesFact, type Verbosity } from "../../summary/facts.ts";
import { count, plural } from "../../text/numbers.ts";
import { moreMemoryAdvice } from "../../verdict/memory-advice.ts";
import { requiredName } from "./required-actions.ts";
import { omittedArgumentNotes } from "./sizes.ts";
import { assertionsName, invariantOutcome, logChecks, missingActionsOf } from "./trace-checks.ts";
import { type ConformanceReport, stopText } from "./trace-lines.ts";

/** A number of evaluations that takes several seconds. Above it, a note suggests `--work`. */
const expensiveEvaluationCount = 50_000_000;

/** What holds along the path, and what the path leaves open. */
export function pathFacts(
  { conformance }: ConformanceReport,
  verbosity: Verbosity,
): Record<"checked" | "leftOut" | "next", readonly (string | false | undefined)[]> {
  const { path, result, sequences } = conformance;
  const running = path.invariants.filter(({ ending }) => !ending);
  const whole = running.flatMap(({ states, property }) => (states === path.states ? property.name : []));
  const isAccepted = result.verdict === "accepted";
  const isRejected = result.verdict === "rejected" && !path.broken && !path.failed;
  const sample = "use --work N to check only a sample of the states";
  return {
    checked: [
      !isRejected &&
        conformance.survey.events > 0 &&
        path.isComplete &&
        propertiesFact(whole, verbosity, ` in ${plural(path.states, "state")}`),
      isAccepted &&
        path.failsWithEveryGuess &&
        `the path uses a guess for ${plural(path.gaps, "gap")} of the log, and no other guess avoids a violation`,
    ],
    leftOut: [
      ...(isRejected ? [] : omittedArgumentNotes(path.omittedArguments, isAccepted ? "event" : "matched event")),
      isAccepted && sequenceFact(sequences, verbosity),
    ],
    next: [
      path.cacheFullAfter !== undefined
        ? `the cache for invariants was full after ${plural(path.cacheFullAfter, "state")}, which slows down the rest; ${sample}, or ${moreMemoryAdvice()}`
        : whole.length === running.length &&
          path.cost > expensiveEvaluationCount &&
          `the invariants took ${count(path.cost)} evaluations; ${sample}`,
    ],
  };
}

/** Notes on how far a stopped check got, and on why each invariant that the headline does not cover is undecided. */
export function undecidedNotes(report: ConformanceReport): readonly string[] {
  const { conformance, maxTime } = report;
  const { path, result, survey, stop } = conformance;
  const notes: string[] = [];
  const missing = missingActionsOf(report);
  if (missing) notes.push(`undecided: ${requiredName}: ${missing}`);
  if (stop && result.verdict !== "unknown") notes.push(stopText(stop, maxTime));
  if (stop && result.verdict === "unknown" && !conformance.rejection) {
    const { explained = 0, reached = [] } = result.furthest ?? {};
    const nodes = survey.header.nodes.map((node, at) => `${node} ${reached[at] ?? 0}`);
    notes.push(`explained ${count(explained)} of ${plural(survey.events, "event")}, up to ${nodes.join(", ")}`);
  }
  for (const invariant of path.invariants) {
    const outcome = invariantOutcome(report, invariant);
    if (invariant.ending && outcome.verdict === "undecided")
      notes.push(`undecided: ${invariant.property.name}: ${outcome.reason}`);
  }
  const running = path.invariants.filter(({ ending }) => !ending);
  if (path.isComplete || path.failed) return notes;
  if (stop && running.length > 0) {
    const states = Math.min(...running.map((invariant) => invariant.states));
    const names = running.map(({ property }) => property.name).join(", ");
    notes.push(`undecided after ${plural(states, "state")} without a violation: ${names}`);
  }
  const assertions = logChecks(report).find(({ name }) => name === assertionsName);
  if (!stop && result.verdict === "accepted" && assertions?.verdict === "undecided")
    notes.push(`undecided: invariants and assertions: ${assertions.reason}`);
  return notes;
}
