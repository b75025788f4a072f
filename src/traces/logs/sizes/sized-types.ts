/** Finds and names the types that have a declared range, capacity or number of members. */
import { linePlace, namesAt, type Span, spanText } from "../../../base/source/index.ts";
import {
  declaredSizeOf,
  type End,
  type Expr,
  innerTypesOf,
  type Model,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";

/** A type and all types in it. */
export const typesIn = (type: Type): readonly Type[] => [
  type,
  ...(type.kind === "variant"
    ? type.cases.flatMap(({ fields }) => fields.map((one) => one.type))
    : innerTypesOf(type)
  ).flatMap(typesIn),
];

export const sizedTypesIn = (type: Type): readonly Type[] => typesIn(type).filter(declaredSizeOf);

/** The types of a model's variables, and of the fields of its messages. */
export const storedTypesOf = ({ variables, messages }: Model): readonly Type[] =>
  [...variables, ...messages.flatMap(({ fields }) => fields)].map(({ type }) => type);

/** Returns a function from a variable of any instance to its type in `model`. */
export function typesOfVariables({ variables }: Model): (variable: Variable) => Type {
  const types = new Map(variables.map(({ id, type }) => [id, type]));
  return ({ id, type }) => types.get(id) ?? type;
}

/** One end of a range, a capacity, or a number of members. */
export function limitOf(type: Type, end: End = "high"): number | undefined {
  if (type.kind === "int") return type[end];
  return type.kind === "symmetric" ? type.members.length : "max" in type ? type.max : undefined;
}

/** The value of an integer expression that can have only one. */
export const constantOf = ({ type }: Expr): number | undefined =>
  type.kind === "int" && type.low === type.high ? type.low : undefined;

/** The source text of a type's size, or of one end of its range. It is empty if the type has none. */
export function endText(type: Type, end: End = "high"): string {
  const declared = declaredSizeOf(type);
  return declared
    ? spanText(declared.size)
        .split("..")
        .at(end === "low" ? 0 : -1)!
        .trim()
    : "";
}

/** The names in a type's size, or in the given end of its range. */
export function namesOfEnd(type: Type, end: End): readonly string[] {
  const declared = declaredSizeOf(type);
  return declared ? namesAt(declared.size, endText(type, end)) : [];
}

/** Whether one of `names` occurs in a type's size, or in the given end of its range. */
export const isSizedBy = (type: Type, names: Pick<ReadonlySet<string>, "has">, end: End = "high"): boolean =>
  namesOfEnd(type, end).some((word) => names.has(word));

/** Names a part of the model by its source text and line. */
export const quoted = (span: Span): string => `\`${spanText(span).replace(/\s+/g, " ")}\` (${linePlace(span)})`;

/** Names a declared type, or a domain. */
export const limitText = (limit: Type | Expr): string =>
  quoted("span" in limit ? limit.span : declaredSizeOf(limit)!.declaration);

/** The reason for a violation. */
export const ruleText = (limit: Type | Expr): string =>
  `${limitText(limit)} is a rule, because \`grow\` lists no parameter that moves this limit`;
