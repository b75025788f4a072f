/**
 * Parses requests as users type them: `c1: Request server`, `Accept number=3 a2`. The sender and the recipient may be
 * omitted if the model allows only one.
 */
import type { TypedData } from "../../protocol/runtime/index.ts";
import type { System } from "../node/system.ts";

export interface WrittenRequest {
  readonly to: string;
  readonly message: TypedData & { readonly from: string };
}

/** Returns the request, an error message if it is incomplete or wrong, or undefined if the words are not a request. */
export function requestOf(
  words: readonly string[],
  system: System,
  defaultSender: string,
): WrittenRequest | string | undefined {
  const [first = "", ...others] = words;
  const named = first.endsWith(":") ? first.slice(0, -1) : undefined;
  const [type, ...rest] = named === undefined ? words : others;
  if (type === undefined || named === "") return undefined;
  const last = rest.at(-1);
  const given = system.nodeCalled(last ?? "") ? last : undefined;
  const fieldWords = given === undefined ? rest : rest.slice(0, -1);
  const fields = fieldWords.map((word) => /^([\p{L}_][\p{L}\p{N}_]*)=(.*)$/u.exec(word));
  const invalidWord = fieldWords.find((_word, at) => !fields[at]);
  const suggestion = system.outside.misspelt(type);
  if (invalidWord === undefined && suggestion !== undefined)
    return `unknown request \`${type}\`: did you mean \`${suggestion}\`?`;
  const { senders, receivers } = system.outside.correspondents(type);
  if (invalidWord !== undefined && receivers.length === 0) return undefined;
  if (invalidWord !== undefined)
    return invalidWord === last
      ? `there is no node \`${invalidWord}\`: ${type} can be sent to ${receivers.join(", ")}`
      : `\`${invalidWord}\` is not a field: write fields as \`NAME=VALUE\``;
  // A request that the model does not have needs an explicit sender and recipient.
  if (receivers.length === 0 && (named === undefined || given === undefined)) return undefined;
  if (named !== undefined && senders.length > 0 && !senders.includes(named))
    return `\`${named}\` cannot send ${type}: its senders are ${senders.join(", ")}`;
  const to = given ?? (receivers.length === 1 ? receivers[0] : undefined);
  if (to === undefined) return `name the recipient, as in \`${[...words, receivers[0]].join(" ")}\``;
  const values = fields.map((field) => [field?.[1], valueOfWord(field?.[2] ?? "")]);
  return { to, message: { ...Object.fromEntries(values), type, from: named ?? senders[0] ?? defaultSender } };
}

/** Parses a word as JSON, or else as a string. `-` means `null`. */
export function valueOfWord(word: string): unknown {
  if (word === "-") return null;
  try {
    return JSON.parse(word);
  } catch {
    return word;
  }
}

/** Encoding a value is recursive, so a much deeper one would overflow the stack. */
const maxNesting = 1000;

/** Returns an error message if parsed data cannot be sent as it was typed. */
export function whyUnsendable(fields: object): string | undefined {
  let level: unknown[] = Object.values(fields);
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > maxNesting) return `a value is nested more than ${maxNesting} levels deep`;
    if (level.includes(Infinity) || level.includes(-Infinity))
      return `a number is too large: the limit is ±${Number.MAX_VALUE}`;
    level = level.flatMap((value) => (typeof value === "object" ? Object.values(value ?? {}) : []));
  }
  return undefined;
}
