/** Explains why one claim is not proved, and what to do about it. */
import { explainFinding, formatTrace } from "../../../checker/counterexample/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import type { Claim, ClaimResult, ProofResult, UndecidedClaim, Values, Violation } from "../../../prover/index.ts";
import type { TextStyle } from "../summary/text.ts";
import { labelled } from "../text/table.ts";
import { wrap } from "../text/width.ts";
import { formatCounterexample } from "../verdict/counterexample.ts";
import { boundTexts } from "../verdict/verdict-line.ts";
import { overtakingHint, placeText } from "./obstacles.ts";
import { exampleLines, exclusionHint, gapText } from "./progress.ts";
import { sizeText, undecidedOf } from "./summary.ts";

export interface ProofWording {
  readonly isVerbose?: boolean;
  /** Returns the command line that repeats this proof with these options. Absent in the library. */
  proveCommand?(options: { readonly only: readonly string[]; readonly action: readonly string[] }): string;
  /** Returns the command line that reproduces a violation. */
  checkCommand?(violation: Violation): string;
}

export type FailureOptions = ProofWording & TextStyle;

export const titleOf = ({ kind, name }: Claim): string =>
  kind === "no model error" || kind === "no deadlock" ? name : `${kind} ${name}`;

/** Empty if the claim has no failure of its own. */
export function failureText(name: string, result: ProofResult, options: FailureOptions): string {
  if (result.violation?.claim.name === name) return violationLines(result.violation, result, options).join("\n");
  const claim = result.induction?.claims.find((one) => one.name === name);
  if (claim) return outcomeLines(claim, result, options).join("\n");
  const undecided = undecidedOf(result).find((one) => one.name === name && one.hasFailedAttempt);
  return undecided ? undecidedLines(undecided, options).join("\n") : "";
}

const headingOf = (claim: Claim, text: string, { width, paint }: FailureOptions): readonly string[] =>
  wrap(`? ${titleOf(claim)} ${text}`, width, "  ").map((part) => paint.warning(part));

const triedLines = (tried: readonly Values[], { width, paint }: FailureOptions): readonly string[] =>
  tried.length > 0
    ? labelled("tried", `no counterexample for ${tried.map(sizeText).join("; ")}`, width, paint.faint)
    : [];

export const maxTimeOption = ({ proveCommand }: ProofWording): string => (proveCommand ? "`--max-time`" : "`maxTime`");

function undecidedLines(claim: UndecidedClaim, options: FailureOptions): readonly string[] {
  const line = (label: string, text: string) => labelled(label, text, options.width, options.paint.faint);
  return [
    ...headingOf(claim, `is open for ${claim.steps.join(", ")}`, options),
    ...line("why", "the first attempts found no proof, and the others were cut short"),
    ...triedLines(claim.tried, options),
    ...line("hint", "try this step alone, name the lemmas that it needs with `using`, or split it into smaller lemmas"),
  ];
}

function violationLines(violation: Violation, { job }: ProofResult, options: FailureOptions): readonly string[] {
  const { claim, finding, machine, isShortest, enlarged } = violation;
  const { width, paint } = options;
  const explanation = explainFinding(finding, machine);
  const isOwn = claim.kind.endsWith("lemma") || claim.kind === "loop invariant";
  const capacities = enlarged.map(({ capacity, span }) => `${capacity} (${placeText(span)})`);
  const note = `this run has a larger network than the model declares, since a proof is for any capacity. To reproduce it, set the capacity to ${capacities.join(" and ")}, and add \`overflow bound\` to each network that has no \`overflow\` clause`;
  return [
    formatCounterexample(
      { ...explanation, ...(isOwn && { title: `${titleOf(claim)} violated` }) },
      {
        width,
        paint,
        trace: { full: options.isVerbose === true },
        shortest: isShortest,
        path: job.path,
      },
    ),
    ...(enlarged.length > 0 ? labelled("note", note, width, paint.warning) : []),
    ...(job.model.sizes!.parameters.some(
      (one) => "value" in one && (violation.values.get(one.name) ?? one.value) !== one.value,
    )
      ? labelled("hint", "if the design is not meant for these sizes, exclude them with `assume`", width, paint.faint)
      : []),
  ];
}

function outcomeLines(
  claim: ClaimResult,
  { job, lemmaSearch, orderedMessages }: ProofResult,
  options: FailureOptions,
): readonly string[] {
  const { width, paint } = options;
  const line = (label: string, text: string) => labelled(label, text, width, paint.faint);
  const heading = (text: string) => headingOf(claim, text, options);
  if (
    lemmaSearch?.outdatedFailures?.includes(claim.name) &&
    (claim.status === "not inductive" || (claim.status === "unknown" && claim.gap))
  )
    return [
      ...heading("is still open"),
      ...line("why", `its proof failed for ${claim.step}, but in a state that the lemmas found since may exclude`),
      ...line("hint", "to see what is still missing, prove the saved partial proof without the search"),
    ];
  if (claim.status === "unknown" && claim.gap) {
    const { missing, problem, hints } = gapText(claim.gap, claim);
    const shown = "example" in claim.gap ? exampleLines(claim.gap.example, job.path, options) : [];
    return [...heading(`needs a ${missing}: ${problem}`), ...shown, ...hints.flatMap((hint) => line("hint", hint))];
  }
  if (claim.status === "unknown") {
    const loops = claim.approximatedLoops.map(placeText);
    const effort = options.proveCommand ? "`--effort 4` or another `--seed`" : "`effort: 4` or another `seed`";
    const remedy = claim.kind === "property" ? "add a lemma or a rank" : "split it into smaller lemmas";
    const { unconfirmed, loopsWithInvariant = [] } = claim;
    const explained = (title: string, why: string, hint: string) => [
      ...heading(`${title} for ${claim.step}`),
      ...line("why", why),
      ...triedLines(claim.tried, options),
      ...loopsWithInvariant.flatMap((loop) =>
        line("hint", `the \`loop invariant\` may say too little about the loop (${placeText(loop)})`),
      ),
      ...line("hint", hint),
    ];
    if (loops.length > 0)
      return explained(
        "is unknown",
        "the proof only approximates a loop",
        `add a \`loop invariant\`: without one, a loop may do anything to its variables (${loops.join(", ")})`,
      );
    if (unconfirmed)
      return explained(
        "has an unconfirmed counterexample",
        `the solver found one${unconfirmed.values ? ` for ${sizeText(unconfirmed.values)}` : ""}, but it is too large for the interpreter, or rests on something that the proof approximates`,
        claim.step === "the initial state"
          ? "the claim may be false at the start; correct it, or exclude those sizes with `assume`"
          : "add a lemma that excludes the state before that step, or exclude those sizes with `assume`",
      );
    if (claim.cutShortBy)
      return explained(
        "is unknown",
        `the solver found no proof, and was cut short in a query that ran out of ${claim.cutShortBy}`,
        `name the lemmas that it needs with \`using\`, or ${remedy}${claim.cutShortBy === "time" ? `. A query may use a quarter of ${maxTimeOption(options)}` : ""}`,
      );
    return explained(
      "is unknown",
      "the solver found no proof within its resource limit",
      `name the lemmas that it needs with \`using\`, ${remedy}, or try ${effort}`,
    );
  }
  if (claim.status !== "not inductive") return [];
  const { finding, omitted } = claim.counterexample;
  const trace = "trace" in finding ? finding.trace : undefined;
  if (!trace)
    return [
      ...heading(`fails in ${claim.step}`),
      ...(finding.kind === "error"
        ? line("why", `${finding.failure.message} (${placeText(finding.failure.span)})`)
        : []),
      ...line("sizes", sizeText(claim.counterexample.values)),
    ];
  const machine = createMachine(trace.model);
  const { origins, ...rest } = explainFinding(finding, machine);
  const explanation = {
    ...rest,
    // The first state is arbitrary, so its values are not initial ones.
    origins: origins && { ...origins, writes: origins.writes.filter(({ step }) => step > 0) },
    title: `${titleOf(claim)} is not inductive`,
    steps: undefined,
  };
  const ordered = orderedMessages.get(claim.name);
  const from = formatTrace({ ...trace, steps: [] }, machine).final;
  const sizes =
    claim.counterexample.values.size > 0 ? sizeText(claim.counterexample.values) : boundTexts(trace.model).join(", ");
  return [
    formatCounterexample(explanation, {
      width,
      paint,
      trace: { full: options.isVerbose === true },
      shortest: false,
      path: job.path,
      from,
    }),
    ...(sizes === "" ? [] : line("sizes", sizes)),
    ...line("hint", exclusionHint(omitted)),
    ...(ordered && !lemmaSearch ? line("hint", overtakingHint(ordered)) : []),
  ];
}
