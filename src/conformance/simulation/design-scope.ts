/** Which of the model's own claims simulated runs evaluate, and the messages about them. */
import type { Failure } from "../../checker/interpreter/index.ts";
import type { OptOut, ProtocolWarning } from "../compare/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";

export interface DesignScope {
  /** The properties that are not meant to hold: those in `unchecked`, and those that the configuration excludes. */
  readonly ignored: readonly string[];
  /** The names of the properties that are evaluated, in whole or in part. */
  readonly evaluated: readonly string[];
  /** Those that runs cannot decide, in whole or in part: temporal properties, refinements and those about histories. */
  readonly unevaluated: readonly string[];
  /** False with `unchecked: "all"`. */
  readonly hasAssertions: boolean;
}

/** The number of evaluations after which an invariant is given up in one state. */
export const maxInvariantWork = 10_000_000;

/** Stands for the model's assertions where a warning has the name of a property. */
export const assertionsSubject = "assertions";

/** `subject` is the name of a property, or `assertionsSubject`. */
export const unevaluatedWarning = (
  subject: string,
  why: string,
  remedy = "simulate a smaller size",
): ProtocolWarning => ({
  ...{ rule: "incomplete-simulation", call: subject, severity: "warning" },
  message: `${subject === assertionsSubject ? "some assertions" : subject} could not be evaluated to the end of every run: ${why}`,
  hint: subject === assertionsSubject ? remedy : `${remedy}, or list ${subject} in the definition's \`unchecked\``,
});

export const outgrownWarning = (subject: string, { message }: Failure): ProtocolWarning =>
  unevaluatedWarning(subject, message, "size the ghost's type by a parameter that is in the definition's `grow`");

/** An invariant that only counts faults states an assumption, and runs exceed the budgets on purpose. */
export const assumptionNote = (property: string): ProtocolWarning => ({
  ...{ rule: "incomplete-simulation", call: property, severity: "note" },
  message: `${property} only limits the faults, and runs have more of them than the model's budgets allow`,
});

/** Whether some run has left a property, or `assertionsSubject`, undecided. Accepting the warning does not change that. */
export const isLeftOpen = (subject: string, warnings: readonly ProtocolWarning[]): boolean =>
  warnings.some(({ rule, call }) => rule === "incomplete-simulation" && call === subject);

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
