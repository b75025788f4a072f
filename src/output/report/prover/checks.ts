/** Builds the list of checks for one proof: an item for each claim, and for each property that it leaves out. */

import { explainFinding } from "../../../checker/counterexample/index.ts";
import type { ProofResult } from "../../../prover/index.ts";
import type { Checked } from "../checks/checked.ts";
import { fileStyle } from "../summary/text.ts";
import { ruleOf } from "../verdict/checks.ts";
import { modelOmissions } from "../verdict/model-omissions.ts";
import { limitTexts, undecidedByStop } from "../verdict/verdict-line.ts";
import { failureText } from "./failures.ts";
import { nothingToProve, type ProofSummary } from "./summary.ts";

export function checksOfProof(result: ProofResult, summary: ProofSummary): readonly Checked[] {
  const { job, violation, induction, limit } = result;
  const subject = (name: string, place = job.configuration.span) => ({ suite: job.name, file: job.path, name, place });
  const claims = summary.claims.map(({ name, kind, status, reason = "" }): Checked => {
    const { span } = job.provable.find((claim) => claim.name === name) ?? {};
    const about = subject(kind === "no model error" || kind === "no deadlock" ? kind : `${kind} ${name}`, span);
    const details = () => failureText(name, result, fileStyle);
    if (status === "proved") return { ...about, verdict: "holds" };
    if (status === "violated") {
      const { finding, machine } = violation!;
      if (kind !== "no model error")
        return {
          ...about,
          details,
          verdict: "violated",
          rule: finding.kind === "error" ? "safety" : ruleOf(finding),
          reason,
        };
      const { title, span: place = about.place } = explainFinding(finding, machine);
      return { ...about, place, details, verdict: "violated", rule: "model-error", reason: title };
    }
    if (status === "undecided")
      return {
        ...about,
        verdict: "undecided",
        reason,
        ...((violation || result.failsCheck) && { cause: "violation" }),
      };
    const outcome = induction?.claims.find((claim) => claim.name === name);
    const place = outcome?.status === "unsupported" ? outcome.at : about.place;
    return { ...about, place, details, verdict: "undecided", rule: "unproved", reason };
  });
  const undecided = (name: string, reason: string): Checked => ({ ...subject(name), verdict: "undecided", reason });
  const checks: readonly Checked[] = [
    ...claims,
    ...job.refused.map(({ name, unprovable }) => undecided(name, `induction cannot prove ${unprovable}`)),
    ...(job.isEmpty ? [undecided("at least one property", nothingToProve)] : []),
    ...(limit && limit !== "interrupted" && claims.every(({ verdict }) => verdict === "holds")
      ? [undecided("the searches at other sizes", limitTexts[limit])]
      : []),
    ...(limit === "interrupted" ? [{ ...subject("the rest of the proof"), ...undecidedByStop({ limit }) }] : []),
    ...job.notRequested
      .filter(({ name }) => summary.notRequested.includes(name))
      .map(({ name, span, unprovable }): Checked => {
        const reason = unprovable ? `induction cannot prove ${unprovable}` : "not claimed by the proof";
        return { ...subject(name, span), verdict: "not requested", reason };
      }),
    ...(violation ? [] : modelOmissions(job.model, subject(""))),
  ];
  return checks.map((check, at) => (at === 0 ? { ...check, seconds: summary.seconds } : check));
}
