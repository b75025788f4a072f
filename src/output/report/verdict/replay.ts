/** The checks and the wording of a replayed trace, for the terminal, the reports, MCP and the web UI. */

import { explainFinding } from "../../../checker/counterexample/index.ts";
import type { ReplayedJob } from "../../../checker/driver/index.ts";
import { type Checked, type CheckSubject, omissions } from "../checks/checked.ts";
import { omissionFacts, type Verbosity } from "../summary/facts.ts";
import { type VerdictSummary, verdictSummary } from "../summary/summary.ts";
import { fileStyle } from "../summary/text.ts";
import { formatLocation } from "../text/diagnostics.ts";
import { violatedBy } from "./checks.ts";
import { formatCounterexample } from "./counterexample.ts";
import { omissionsOfJob } from "./search-omissions.ts";

/** The first item is the verdict. The others are what a pass leaves out. */
export function checksOfReplay(file: string, replayed: ReplayedJob): readonly [Checked, ...Checked[]] {
  const { job, origin, outcome } = replayed;
  const subject: CheckSubject = { suite: job.name, name: `replay of ${file}`, file };
  const reason = replayText(file, replayed);
  switch (outcome.kind) {
    case "violated": {
      const { finding, machine } = outcome;
      const options = { ...fileStyle, trace: { full: false }, shortest: false };
      const explanation = explainFinding(finding, machine);
      const details = (): string => formatCounterexample(explanation, { ...options, path: job.path });
      const place = explanation.span && { place: explanation.span };
      return [{ ...subject, ...place, details, ...violatedBy(finding, explanation.title) }];
    }
    case "missed":
      return [{ ...subject, verdict: "violated", rule: "stale", reason }];
    case "undecided":
      return [{ ...subject, verdict: "undecided", reason }];
    case "passed":
      return [
        { ...subject, verdict: "holds" },
        ...omissions(subject, [["other runs", "a replay tries only the saved steps"]]),
        // The saved property is evaluated even if the configuration leaves it out.
        ...omissionsOfJob(outcome.checked).filter(({ name }) => name !== (origin.property ?? origin.kind)),
      ];
  }
}

const verbs = { violated: "fails on", missed: "is stale for", undecided: "is inconclusive for", passed: "passes on" };

/** The verdict in one sentence. */
export function replayText(file: string, { job, origin, result, outcome, other, answer }: ReplayedJob): string {
  if (result.kind !== "confirmed") return `${file} ${verbs[outcome.kind]} ${job.name}: ${answer}`;
  const isWitness = origin.kind === "witness";
  const still = `${file} is still a ${isWitness ? "witness" : "counterexample"} for ${job.name}`;
  if (other) return `${still}, but its steps lead to another violation`;
  return outcome.kind === "passed" && !isWitness ? `${still}, as expected` : still;
}

interface ReplayWording extends Verbosity {
  /** The parameters and faults that differ from those of the saved trace. */
  readonly differences?: readonly string[];
  readonly again?: string;
}

/** `checks` are those of `checksOfReplay`, with the failing warnings. */
export function summarizeReplay(
  file: string,
  replayed: ReplayedJob,
  checks: readonly Checked[],
  { differences = [], again, verbose }: ReplayWording,
): VerdictSummary {
  const { job, result, notes, outcome } = replayed;
  const isEarlier = job.warnings.some(({ rule }) => rule === "earlier-text");
  return verdictSummary(checks, {
    headline: outcome.kind === "missed" ? `${file} ${verbs.missed} ${job.name}` : replayText(file, replayed),
    strength: "sample",
    checked: [
      result.kind === "impossible" && result.span && `the steps stop at ${formatLocation(result.span)}`,
      ...notes,
    ],
    within: [differences.join(", "), isEarlier && "an earlier text of a bundled model, not the current one"],
    leftOut: omissionFacts(checks, { verbose }),
    cause: outcome.kind === "missed" ? replayed.answer : undefined,
    next: [outcome.kind === "undecided" && "check the model, and save the trace again if it still fails"],
    again: outcome.kind === "violated" || outcome.kind === "missed" ? again : undefined,
  });
}
