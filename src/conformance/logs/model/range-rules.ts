/** Tells the ends of a range that state a rule from those that only keep the model small. */
import { type Span, spanText } from "../../../base/source/index.ts";
import { declaredSizeOf, type Type } from "../../../language/ir/index.ts";
import { choicesOf, eachStatement, type OpenModel, summaryOf, variablesOf } from "../../matching/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";

type End = "low" | "high";

/** The ranges, by their source, in which an end is a size although it is a number. */
const sizes: Readonly<Record<End, WeakSet<Span>>> = { low: new WeakSet(), high: new WeakSet() };

/**
 * Records the ends at which an action stops only because the model is small. The 0 is such an end for
 * `action spend bound fuel > 0 { fuel -= 1 }`, and for `pick b in 0..Max where b < x { x := b }`.
 */
export function recordBoundedEnds({ actions, choices }: OpenModel): void {
  const record = (type: Type, end: End): void => {
    for (const one of sizedTypesIn(type)) sizes[end].add(declaredSizeOf(one)!.size);
  };
  for (const action of actions) {
    for (const variable of variablesOf(action.bound)) {
      const trend = summaryOf(action).writes.get(variable);
      if (trend && trend !== "up") record(variable.type, "low");
      if (trend && trend !== "down") record(variable.type, "high");
    }
    for (const { local, domain } of choicesOf(action)) {
      if (!choices?.open.get(local)?.(local.type, "low")) continue;
      sizes.low.add(domain.span);
      if (domain.kind === "domain") record(domain.of, "low");
      eachStatement(action.body, (one) => {
        if (one.kind !== "assign") return;
        const value = one.value.kind === "checked" ? one.value.operand : one.value;
        const isStored = value.kind === "local" && value.local === local;
        const { type } = one.place.root.variable;
        if (isStored && type.kind === "int" && local.type.kind === "int" && type.low === local.type.low)
          record(type, "low");
      });
    }
  }
}

const isNumber = (text: string): boolean => /^\s*-?[\d_]+\s*$/.test(text);

/**
 * Whether no value may pass this end in a model of any size. That holds for the number in `0..Max`, `-100..Max`
 * and `-Max..0`. In a range of two numbers, it holds only for a lower end that is not negative.
 */
export function isRule(type: Type, end: End): boolean {
  const declared = declaredSizeOf(type);
  if (type.kind !== "int" || !declared || sizes[end].has(declared.size)) return false;
  const [isLowNumber = false, isHighNumber = false] = spanText(declared.size).split("..").map(isNumber);
  return end === "low"
    ? isLowNumber && (!isHighNumber || type.low >= 0)
    : isHighNumber && !isLowNumber && type.high <= 0;
}
