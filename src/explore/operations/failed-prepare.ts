/** Turns a failure of `prepare` into an input error. It runs alone and without faults, so its failure is no race. */
import type { ExploreOutcome, SourceLine, TraceStep } from "../outcome/outcome.ts";
import { prepareNode } from "./options.ts";

/** What the node of `prepare` throws for a response that reports a failure. The message completes a sentence. */
export class FailedResponse extends Error {}

const advice = "No operation has run. Correct `prepare`, or create the data that it needs in the `setup` of a store.";
const endAdvice = "No operation has run. Make sure that everything that `prepare` awaits comes to an end";

function lastCallOf(steps: readonly TraceStep[]): SourceLine | undefined {
  const calls = steps.flatMap(({ event, effects }) =>
    [event, ...effects].flatMap((one) => ("call" in one ? one.call : [])),
  );
  return calls.findLast(({ from }) => from === prepareNode)?.source;
}

/**
 * Returns undefined unless `prepare` has failed. `isUnfinished` says that it has been called and has never returned.
 * `hasDepthLimit` says that the user has limited the steps, which may be too few for any `prepare`.
 */
export function failedPrepare(
  outcome: ExploreOutcome,
  thrown: unknown,
  { isUnfinished, hasDepthLimit }: { readonly isUnfinished: boolean; readonly hasDepthLimit: boolean },
): ExploreOutcome | undefined {
  if (outcome.verdict === "violated") {
    const { counterexample, ...rest } = outcome;
    const { violation, steps } = counterexample;
    if (violation.node !== prepareNode) return undefined;
    const { kind, message, source = lastCallOf(steps) } = violation;
    const problem =
      kind === "deadlock"
        ? `never returns: ${message}\n${endAdvice}.`
        : `${thrown instanceof FailedResponse ? Object(thrown).message : `throws ${message}`}\n${advice}`;
    return { ...rest, verdict: "error", message: `\`prepare\` ${problem}`, ...(source && { source }), steps };
  }
  if (outcome.verdict !== "inconclusive" || !isUnfinished) return undefined;
  const { cause, reason, advice: _advice, covered: _covered, repeating, ...rest } = outcome;
  if (cause !== "noEnd" && (cause !== "maxDepth" || hasDepthLimit)) return undefined;
  const problem =
    cause === "noEnd"
      ? `has not returned by the time \`until\`\n${endAdvice}, or raise \`until\`.`
      : `never returns: ${reason}\n${endAdvice}.`;
  const steps = repeating?.steps ?? [];
  const source = lastCallOf(steps);
  return { ...rest, verdict: "error", message: `\`prepare\` ${problem}`, ...(source && { source }), steps };
}
