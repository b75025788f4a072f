/** The types of reference models: their syntax and their values. */
import { bagOf, combined, setOf, subsetsOf, type Value } from "./state.ts";

/** A set of named members: a process type, or a type of opaque values. */
export interface Sort {
  readonly name: string;
  readonly members: readonly string[];
  /** Members may be named, compared and numbered. */
  readonly ordered: boolean;
  /** A singleton process, which is named without an index. */
  readonly single: boolean;
  readonly process: boolean;
  /** The number of the first member. */
  readonly first: number;
}

/** A case of a variant, with its fields. */
export interface Case {
  readonly name: string;
  readonly fields: { readonly [name: string]: Type };
}

export type Type =
  | { readonly kind: "bool" }
  | { readonly kind: "int"; readonly low: number; readonly high: number }
  | { readonly kind: "member"; readonly sort: Sort }
  | { readonly kind: "cases"; readonly name: string; readonly cases: readonly Case[] }
  | { readonly kind: "option"; readonly item: Type }
  | { readonly kind: "set"; readonly item: Type }
  | { readonly kind: "seq"; readonly item: Type; readonly most: number }
  | { readonly kind: "bag"; readonly item: Type; readonly most: number }
  | { readonly kind: "map"; readonly sort: Sort; readonly item: Type }
  | { readonly kind: "record"; readonly fields: { readonly [name: string]: Type } };

export const bool: Type = { kind: "bool" };
export const int = (low: number, high: number): Type => ({ kind: "int", low, high });

export function write(type: Type): string {
  switch (type.kind) {
    case "bool":
      return "Bool";
    case "int":
      return `${type.low}..${type.high}`;
    case "member":
      return type.sort.name;
    case "cases":
      return type.name;
    case "option":
      return `Option<${write(type.item)}>`;
    case "set":
      return `Set<${write(type.item)}>`;
    case "seq":
      return `Seq<${write(type.item)}, ${type.most}>`;
    case "bag":
      return `Bag<${write(type.item)}, ${type.most}>`;
    case "map":
      return `Map<${type.sort.name}, ${write(type.item)}>`;
    case "record":
      return `{ ${Object.entries(type.fields)
        .map(([name, field]) => `${name}: ${write(field)}`)
        .join(", ")} }`;
  }
}

export const range = (low: number, high: number): readonly number[] =>
  Array.from({ length: Math.max(0, high - low + 1) }, (_none, at) => low + at);

const lists = (items: readonly Value[], length: number): readonly (readonly Value[])[] =>
  combined(range(1, length).map(() => items));

export function valuesOf(type: Type): readonly Value[] {
  switch (type.kind) {
    case "bool":
      return [false, true];
    case "int":
      return range(type.low, type.high);
    case "member":
      return type.sort.members;
    case "cases":
      return type.cases.flatMap((one) => contentsOf(one.fields).map((fields) => caseOf(one, fields)));
    case "option":
      return [null, ...valuesOf(type.item)];
    case "set":
      return subsetsOf(valuesOf(type.item)).map(setOf);
    case "seq":
      return range(0, type.most).flatMap((length) => lists(valuesOf(type.item), length));
    case "bag":
      return setOf(range(0, type.most).flatMap((length) => lists(valuesOf(type.item), length).map(bagOf)));
    case "map":
      return combined(type.sort.members.map(() => valuesOf(type.item))).map((row) =>
        Object.fromEntries(type.sort.members.map((member, at) => [member, row[at]!])),
      );
    case "record":
      return contentsOf(type.fields);
  }
}

/** All combinations of values for the given fields. */
export function contentsOf(fields: Case["fields"]): readonly { readonly [name: string]: Value }[] {
  const names = Object.keys(fields);
  return combined(names.map((name) => valuesOf(fields[name]!))).map((row) =>
    Object.fromEntries(names.map((name, at) => [name, row[at]!])),
  );
}

/** Builds a variant value. A case without fields is represented by its name. */
export const caseOf = ({ name, fields }: Case, content: { readonly [name: string]: Value }): Value =>
  Object.keys(fields).length === 0 ? name : { [name]: content };

/** The fields of a value of this case, or undefined if the value is of another case. */
export function contentOf({ name }: Case, value: Value): { readonly [name: string]: Value } | undefined {
  if (value === name) return {};
  const content =
    typeof value === "object" && value !== null ? (value as { readonly [name: string]: Value })[name] : undefined;
  return content as { readonly [name: string]: Value } | undefined;
}

export const isAlike = (left: Type, right: Type): boolean => write(left) === write(right);
