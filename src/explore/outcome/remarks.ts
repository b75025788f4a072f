/** Builds the fields of an outcome that list its assumptions and warnings: all sentences, and those of a special kind. */
import type { ExploreOutcome, UnreachedPart } from "./outcome.ts";

export type Assumption = string | { readonly kind: "standard"; readonly message: string };
export type Warning = string | UnreachedPart;

export const asStandard = (message: string): Assumption => ({ kind: "standard", message });

export const sentenceOf = (one: Assumption | Warning): string => (typeof one === "string" ? one : one.message);

export function assumptionFields(
  all: readonly Assumption[],
): Pick<ExploreOutcome, "assumptions" | "standardAssumptions"> {
  const standardAssumptions = all.flatMap((one) => (typeof one === "string" ? [] : [one.message]));
  return {
    assumptions: all.map(sentenceOf),
    ...(standardAssumptions.length > 0 && { standardAssumptions }),
  };
}

export function warningFields(all: readonly Warning[]): Pick<ExploreOutcome, "warnings" | "unreached"> {
  const unreached = all.filter((one) => typeof one !== "string");
  return {
    warnings: all.map(sentenceOf),
    ...(unreached.length > 0 && { unreached }),
  };
}

/** The inverse of `assumptionFields`. */
export const assumptionsIn = ({ assumptions, standardAssumptions }: ExploreOutcome): readonly Assumption[] =>
  assumptions.map((text) => (standardAssumptions?.includes(text) ? asStandard(text) : text));

/** The inverse of `warningFields`. */
export const warningsIn = ({ warnings, unreached }: ExploreOutcome): readonly Warning[] =>
  warnings.map((text) => unreached?.find(({ message }) => message === text) ?? text);
