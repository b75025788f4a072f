/** Validates the options of a library function, which may come from untyped code. */

import { closest } from "../source/index.ts";
import { tagOf } from "../support/index.ts";
import { valueText } from "./format.ts";
import { type CommandName, optionsOf } from "./table.ts";
import { isOptionsObject } from "./value-types.ts";

/** Names that a user might expect, and that are too far from the real ones for `closest`. */
const synonyms = new Map([
  ["same", "mergeIdle"],
  ["states", "maxStates"],
  ["depth", "maxDepth"],
  ["timeout", "maxTime"],
  ["seconds", "maxTime"],
  ["runs", "seeds"],
  ["invariant", "always"],
  ["fifo", "ordered"],
  ["crashes", "crash"],
  ["failures", "fail"],
]);

const shown = (value: unknown): string => valueText(value).replace(/(?<=^.{80}).+/s, "…");

export const mismatch = (name: string, value: unknown, expected: string): string =>
  `\`${name}\` is ${shown(value)}; expected ${expected}`;

export function unknownName(kind: string, name: string, names: readonly string[]): string {
  const suggestion = names.find((known) => known === synonyms.get(name)) ?? closest(name, names);
  const hint = suggestion === undefined ? `the ${kind}s are ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
  return `unknown ${kind} \`${name}\`; ${hint}`;
}

type Validated = { readonly options: Record<string, unknown> } | { readonly problem: string };

/** Returns the options, or the first problem with their names or values. */
export function validateOptions(command: CommandName, given: unknown): Validated {
  if (!isOptionsObject(given) && tagOf(given) !== "Module")
    return { problem: `the options are ${shown(given)}; expected an object` };
  const values = given as Record<string, unknown>;
  const rows = Object.entries(optionsOf(command)).filter(([, { library }]) => library);
  const names = rows.map(([name]) => name);
  const unknown = Object.keys(values).find((key) => !names.includes(key));
  if (unknown !== undefined) return { problem: unknownName("option", unknown, names) };
  const options: Record<string, unknown> = {};
  for (const [name, { library: type }] of rows) {
    if (!(name in values)) continue;
    const value = values[name];
    options[name] = value;
    if (value !== undefined && !type!.isValid(value)) return { problem: mismatch(name, value, type!.expected) };
  }
  return { options };
}
