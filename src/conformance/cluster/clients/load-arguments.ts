/** Parses the arguments of the shell's `load`. */
import type { ClientObject, DataShape } from "../../protocol/runtime/index.ts";

export interface LoadArguments {
  readonly operations: number;
  /** At most one for each operation. */
  readonly clients: number | undefined;
  readonly shape: DataShape;
}

/** A node remembers the connections of no more clients than this. */
export const maxLoadClients = 10_000;

const options = [
  { name: "keys", usage: "[keys=N]", objects: ["kv"], max: 1_000_000_000 },
  // A `cas` has two values, and must fit in one request.
  { name: "size", usage: "[size=BYTES]", objects: ["kv", "register", "queue"], max: 120_000 },
];

const optionsOf = (object: ClientObject) => options.filter(({ objects }) => objects.some((kind) => kind === object));
const isCount = (number: number): boolean => Number.isSafeInteger(number) && number > 0;

export const loadUsage = (object: ClientObject): string =>
  ["load OPERATIONS [CLIENTS]", ...optionsOf(object).map(({ usage }) => usage)].join(" ");

/** Returns a message if an option or the number of clients is invalid, and undefined if the other words are not one or two counts. */
export function parseLoad(words: readonly string[], object: ClientObject): LoadArguments | string | undefined {
  const counts = words.filter((word) => !word.includes("=")).map(Number);
  const [operations, wanted] = counts;
  if (operations === undefined || counts.length > 2 || !counts.every(isCount)) return undefined;
  const clients = wanted === undefined ? undefined : Math.min(wanted, operations);
  if (clients !== undefined && clients > maxLoadClients)
    return `\`load\` runs at most ${maxLoadClients} concurrent clients, not ${wanted}`;
  const shape: Record<string, number> = {};
  for (const word of words.filter((word) => word.includes("="))) {
    const name = word.slice(0, word.indexOf("="));
    const option = optionsOf(object).find((option) => option.name === name);
    if (!option) return `\`load\` has no option \`${name}\` for this protocol's object`;
    if (name in shape) return `\`${name}\` is given twice`;
    const value = Number(word.slice(name.length + 1));
    if (!isCount(value) || value > option.max) return `\`${word}\` needs an integer from 1 to ${option.max}`;
    shape[name] = value;
  }
  return { operations, clients, shape };
}
