/** The types of option values: how one is validated, parsed from a flag, and described in an error. */
import { isUrl, tagOf } from "../support/index.ts";

export interface ValueType {
  /** The valid values, in words. */
  readonly expected: string;
  isValid(value: unknown): boolean;
  /** Converts the argument of a flag, given the option's value so far. Without it, the flag takes any text. */
  parse?(text: string, before: unknown): unknown;
  /** Replaces `expected` on the command line. */
  readonly expectedText?: string;
  /** The type as an argument of an MCP tool. */
  readonly json?: "string" | "strings" | "boolean" | { readonly min: number } | { readonly choices: readonly string[] };
  readonly isRepeatable?: boolean;
  /** Whether an empty list differs from an absent one. Its flag then has an empty argument. */
  readonly mayBeEmpty?: boolean;
}

export const valueType = (expected: string, isValid: ValueType["isValid"]): ValueType => ({ expected, isValid });

export const isOptionsObject = (value: unknown): value is Record<string, unknown> => tagOf(value) === "Object";
export const isListOf = (value: unknown, isItem: ValueType["isValid"]): value is readonly unknown[] =>
  Array.isArray(value) && [...value].every(isItem);

export const text: ValueType = { ...valueType("a string", (value) => typeof value === "string"), json: "string" };
export const boolean: ValueType = {
  ...valueType("true or false", (value) => typeof value === "boolean"),
  json: "boolean",
};
export const callback = valueType("a function", (value) => typeof value === "function");
export const record = (expected: string): ValueType => valueType(expected, isOptionsObject);
export const signal = valueType("an AbortSignal", (value) => typeof Object(value).throwIfAborted === "function");
export const path = valueType("a path or a file URL", (value) =>
  isUrl(value) ? String(value).startsWith("file:") : typeof value === "string" && value !== "",
);

export const texts: ValueType = {
  expected: "a list of strings",
  isValid: (value) => isListOf(value, text.isValid),
  parse: (item, before: readonly string[] = []) => [...before, item],
  json: "strings",
  isRepeatable: true,
};

/** A name whose flag can be repeated. In MCP, it is a single string. */
export const names: ValueType = {
  ...texts,
  parse: (item, before: readonly string[] = []) => [...new Set([...before, item])],
  json: "string",
};

export const oneOf = (...choices: readonly string[]): ValueType => ({
  expected: `"${choices.slice(0, -1).join('", "')}" or "${choices.at(-1)}"`,
  expectedText: choices.join(", "),
  isValid: (value) => choices.includes(value as string),
  parse: (choice) => choice,
  json: { choices },
});

/** Thousands separators are allowed: `1_000`. */
function parseNumber(digits: string): number | undefined {
  const value = Number(digits.replace(/(?<=\d)[_,](?=\d{3})/g, ""));
  return digits.trim() !== "" && Number.isFinite(value) ? value : undefined;
}

export const number = (expected: string, isInRange: (value: number) => boolean): ValueType => ({
  expected,
  isValid: (value) => typeof value === "number" && isInRange(value),
  parse: parseNumber,
});

export const integer = (min: number): ValueType => ({
  ...number(`a whole number of at least ${min}`, (value) => Number.isSafeInteger(value) && value >= min),
  json: { min },
});

export const count = integer(1);
export const limit: ValueType = { ...count, isValid: (value) => value === Infinity || count.isValid(value) };
export const seconds = number("a number of seconds, 0 or more", (value) => value >= 0);
export const positiveSeconds = number("a positive number of seconds", (value) => value > 0);

const units: Readonly<Record<string, number>> = {
  "": 1,
  k: 1e3,
  ki: 2 ** 10,
  m: 1e6,
  mi: 2 ** 20,
  g: 1e9,
  gi: 2 ** 30,
};

export const bytes: ValueType = {
  ...number("a number of bytes, at least 2 ** 20", (value) => value >= 2 ** 20),
  expectedText: "at least 1MiB, such as `2GiB` or `500MB`",
  parse(size) {
    const [, digits, unit = ""] = /^(\d+(?:\.\d+)?) ?([kmg]i?|)b?$/i.exec(size) ?? [];
    return Math.floor(Number(digits) * units[unit.toLowerCase()]!);
  },
  json: { min: 2 ** 20 },
};

export const sequences = valueType('a list of lists of action names, such as `[["approve", "pay"]]`', (value) =>
  isListOf(value, (names) => texts.isValid(names) && (names as string[]).length > 0),
);
