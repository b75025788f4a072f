/** Reports the check that a proof includes: its items in the list of checks, its data and its text. */

import { checksProperty, type JobResult } from "../../../checker/driver/index.ts";
import { type DefaultCheck, isFullNetwork, type ProofJob } from "../../../prover/index.ts";
import { type Checked, omissions } from "../checks/checked.ts";
import { isOmitted } from "../checks/conclusion.ts";
import type { Evidence } from "../summary/text.ts";
import { plural } from "../text/numbers.ts";
import { checksOfResult } from "../verdict/checks.ts";
import { resultEvidence } from "../verdict/result-evidence.ts";
import { boundsPhrase, limitTexts, undecidedByStop, visitedText } from "../verdict/verdict-line.ts";
import type { FailureOptions } from "./failures.ts";

/** The limits that are the same on every machine, and so leave a correct proof passing. */
const isFixedLimit = (limit: string | undefined, { verdict }: JobResult): boolean =>
  limit === "states" || (limit === "memory" && !verdict.isAllocationRefused);

/** Whether the search for a configuration that uses a part has stopped at such a limit. */
export const leavesUsesOpen = (result: JobResult): boolean =>
  result.unfinished.some(
    ({ task, limit }) => task === "unused parts in other configurations" && isFixedLimit(limit, result),
  );

/** The items that fail, or else one that holds. What lies beyond a fixed limit, or a full network, is an omission. */
export function checksOfDefaultCheck(check: DefaultCheck, proof: ProofJob): readonly Checked[] {
  const { config, result, omitted, limit } = check;
  const subject = { suite: proof.name, file: proof.path, name: `check ${config}` };
  if (limit) return [{ ...subject, ...undecidedByStop({ limit }) }];
  if (!result) return omissions(subject, [[subject.name, omitted!]]);
  const { verdict } = result;
  const isFull = isFullNetwork(verdict.findings[0]);
  const isStopped = isFull || isFixedLimit(verdict.limit, result);
  const isBeyondLimit = (one: Checked): boolean =>
    one.verdict === "undecided"
      ? (isFull && one.cause === "violation") ||
        ((isStopped || leavesUsesOpen(result)) &&
          [limitTexts.states, limitTexts.memory].some((text) => text === one.reason))
      : isFull && one.verdict === "violated" && (one.rule === "model-error" || one.rule === "expectation");
  const open = checksOfResult(result).filter((one) => one.verdict !== "holds" && !isOmitted(one));
  const problems = open.filter((one) => !isBeyondLimit(one));
  if (open.length === 0) return [{ ...subject, place: result.job.configuration.span, verdict: "holds" }];
  if (problems.length > 0) return problems.map((one) => ({ ...one, name: `${one.name} in ${subject.name}` }));
  const stop = isFull ? "it stops at a full network" : `\`prove\` stops it after ${visitedText(verdict)}`;
  return omissions(subject, [
    isStopped
      ? [`the rest of ${subject.name}, and whether a claim is vacuous`, `${stop}; run \`check\``]
      : ["whether another configuration uses the unused parts", "it is too large for `prove`; run `check`"],
  ]);
}

/** What the proof does not claim, but the check decides. */
export function onlyChecked({ job }: JobResult, { notRequested }: ProofJob): readonly string[] {
  const names = [...job.model.properties, ...job.model.behaviours.properties].map(({ name }) => name);
  return notRequested
    .map(({ name }) => name)
    .filter((name) => names.includes(name) || (name === "deadlock" && checksProperty(name, job)));
}

export const checkPassText = ({ job, verdict }: JobResult): string =>
  `a search of every state${boundsPhrase(job.model, { cut: 0 })} passes (${plural(verdict.statistics.states, "state")})`;

/** The counterexamples and failed scenarios. */
export const checkEvidence = (result: JobResult, { width, paint, isVerbose = false }: FailureOptions): Evidence =>
  resultEvidence(
    result,
    result.verdict.findings.filter((finding) => !isFullNetwork(finding)),
    { width, paint, trace: { full: isVerbose } },
  );

/** The check's counterexample, with the verdict that it gives the proof. */
export function counterexampleOf({ result }: DefaultCheck) {
  const finding = result?.verdict.findings.find((one) => !isFullNetwork(one));
  if (!result || !finding) return undefined;
  const verdict: "error" | "violated" = finding.kind === "error" ? "error" : "violated";
  return { verdict, finding, machine: result.machine, job: result.job };
}
