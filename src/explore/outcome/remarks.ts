/** Builds the fields of an outcome that list its assumptions and remarks. */
import type { ExploreOutcome, Remark } from "./outcome.ts";

export type Assumption = string | { readonly kind: "standard"; readonly message: string };

export const asStandard = (message: string): Assumption => ({ kind: "standard", message });

export const sentenceOf = (one: Assumption): string => (typeof one === "string" ? one : one.message);

export function assumptionFields(
  all: readonly Assumption[],
): Pick<ExploreOutcome, "assumptions" | "standardAssumptions"> {
  const standardAssumptions = all.flatMap((one) => (typeof one === "string" ? [] : [one.message]));
  return {
    assumptions: all.map(sentenceOf),
    ...(standardAssumptions.length > 0 && { standardAssumptions }),
  };
}

export const asNote = (message: string): Remark => ({ severity: "note", message });
export const asAdvice = (message: string, kind?: Remark["kind"]): Remark => ({
  severity: "advice",
  message,
  ...(kind && { kind }),
});

/** A list as it is written in the options, such as `[["like", "like"]]`. */
export const listText = (items: readonly unknown[]): string =>
  `[${items.map((item) => (Array.isArray(item) ? listText(item) : JSON.stringify(item))).join(", ")}]`;

/** A warning that the user accepts by giving the `option` this `list`. */
export const asWarning = (message: string, option: string, list: readonly unknown[]): Remark => ({
  severity: "warning",
  message,
  accept: `${option}: ${listText(list)},`,
});

/** An option has only one value, so each warning gets the line that accepts all warnings with that option. */
export function withCommonAccepts(remarks: readonly Remark[]): readonly Remark[] {
  const lines = remarks.map(({ accept = "" }) => /^(\w+): (\[.*\]),$/.exec(accept));
  return remarks.map((remark, at) => {
    const option = lines[at]?.[1];
    if (option === undefined) return remark;
    const items = lines.flatMap((line): unknown[] => (line?.[1] === option ? JSON.parse(line[2]!) : []));
    const distinct = new Map(items.map((item) => [JSON.stringify(item), item]));
    return { ...remark, ...asWarning(remark.message, option, [...distinct.values()]) };
  });
}

/** `outcome` with these remarks in place of its own. */
export function withRemarks<Outcome extends Omit<ExploreOutcome, "remarks" | "warnings">>(
  { unreached: _unreached, ...outcome }: Outcome,
  remarks: readonly Remark[],
): Outcome & Pick<ExploreOutcome, "remarks" | "warnings"> {
  const unreached = remarks.flatMap(({ kind, message }) => (kind ? { kind, message } : []));
  const warnings = remarks.map(({ message }) => message);
  return { ...(outcome as Outcome), remarks, warnings, ...(unreached.length > 0 && { unreached }) };
}

/** The inverse of `assumptionFields`. */
export const assumptionsIn = ({ assumptions, standardAssumptions }: ExploreOutcome): readonly Assumption[] =>
  assumptions.map((text) => (standardAssumptions?.includes(text) ? asStandard(text) : text));
