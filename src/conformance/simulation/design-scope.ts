/** Which of the model's own claims simulated runs evaluate, and the messages about them. */
import type { OptOut, ProtocolWarning } from "../compare/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";

export interface DesignScope {
  /** The properties that are not meant to hold: those in `unchecked`, and those that the configuration excludes. */
  readonly ignored: readonly string[];
  /** The names of the properties that are evaluated, in whole or in part. */
  readonly evaluated: readonly string[];
  /** Those that runs cannot decide, in whole or in part: temporal properties, refinements and those about histories. */
  readonly unevaluated: readonly string[];
  /** Whether model-driven runs evaluate the assertions. A validation always does. */
  readonly hasAssertions: boolean;
}

/** The number of evaluations after which an invariant is given up in one state. */
export const maxInvariantWork = 10_000_000;

/** A ghost that outgrows its type, or a fault beyond the model's, is a note: long runs of correct code have them. */
export const unevaluatedWarning = (what: string, why: string, severity: "warning" | "note"): ProtocolWarning => ({
  ...{ rule: "incomplete-simulation", call: what, severity },
  message: `${what} could not be evaluated to the end of every run: ${why}`,
  ...(severity === "warning" && { hint: "simulate a smaller size, or list it in the definition's `unchecked`" }),
});

/** Says how to leave out a property that a run has violated, or else the assertions. */
export function uncheckedOptOut(property: string | undefined, { unchecked = [] }: Pick<Protocol, "unchecked">): OptOut {
  const names = [...unchecked, property].map((name) => JSON.stringify(name));
  return {
    advice: `the model allows these steps, so fix the model; if ${property ?? "its assertions"} need not hold in runs, which exceed the model's bounds and fault budgets, add to the definition`,
    line: `unchecked: ${property ? `[${names.join(", ")}]` : '"all"'},`,
  };
}

export const brokenClaimText = (model: string, property: string | undefined, why?: string): string =>
  `${property ? `the invariant ${property} of ${model} is violated` : `an assertion of ${model} fails`}${why ? `: ${why}` : ""}`;
