/**
 * Reads and writes RESP2 and RESP3. Replies are passed on byte for byte, so a value keeps its place in the input. The
 * parsers of the clients do not report that.
 */

/** A command's name and arguments, as bytes. */
export type Words = readonly string[];

export interface Value {
  /** The first byte, such as `-` for an error. */
  readonly type: string;
  readonly bytes: string;
  /** Null for a null and for an aggregate. */
  readonly text: string | null;
  /** In a map, keys and values alternate. */
  readonly items?: readonly Value[];
}

export const ok = "+OK\r\n";
export const bulk = (bytes: string): string => `$${bytes.length}\r\n${bytes}\r\n`;
export const encode = (words: Words): string => `*${words.length}\r\n${words.map(bulk).join("")}`;
export const joined = (values: readonly Value[]): string => values.map(({ bytes }) => bytes).join("");
export const textsOf = ({ items = [] }: Value): string[] => items.map(({ text }) => text ?? "");
export const errorsIn = (value: Value): string[] =>
  value.type === "-" ? [value.text!] : (value.items?.flatMap(errorsIn) ?? []);

export const pairsOf = <Item>(items: readonly Item[]): [Item, Item][] =>
  Array.from({ length: items.length / 2 }, (_, at) => [items[2 * at]!, items[2 * at + 1]!]);

/** Undefined if the value is incomplete. */
export function valueAt(input: string, start = 0): Value | undefined {
  const lineEnd = input.indexOf("\r\n", start);
  if (lineEnd < 0) return undefined;
  const type = input[start]!;
  const line = input.slice(start + 1, lineEnd);
  let end = lineEnd + 2;
  if (!"$=*~>%".includes(type)) return { type, bytes: input.slice(start, end), text: type === "_" ? null : line };
  if (!/^\d+$/.test(line)) return { type, bytes: input.slice(start, end), text: null };
  if (type === "$" || type === "=") {
    end += Number(line) + 2;
    if (end > input.length) return undefined;
    return { type, bytes: input.slice(start, end), text: input.slice(lineEnd + 2, end - 2) };
  }
  const items: Value[] = [];
  for (let left = Number(line) * (type === "%" ? 2 : 1); left > 0; left--) {
    const item = valueAt(input, end);
    if (!item) return undefined;
    items.push(item);
    end += item.bytes.length;
  }
  return { type, bytes: input.slice(start, end), text: null, items };
}

export function valuesIn(input: string): Value[] {
  const values: Value[] = [];
  for (let end = 0, value = valueAt(input); value; value = valueAt(input, end)) {
    values.push(value);
    end += value.bytes.length;
  }
  return values;
}

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", b: "\b", a: "\x07" };
const wordPattern = /(?:"((?:\\.|[^"\\])*)"|'((?:\\'|[^'])*)'|([^ \t\r"']+))(?![^ \t\r])|[^ \t\r]/g;

/** Splits a line as redis-cli does. Undefined if a quote is misplaced. */
export function wordsOfLine(line: string): Words | undefined {
  const unescaped = (_: string, code: string) =>
    code.length > 1 ? String.fromCharCode(Number(`0${code}`)) : (escapes[code] ?? code);
  const words = Array.from(
    line.matchAll(wordPattern),
    ([, double, single, plain]) =>
      plain ?? single?.replaceAll("\\'", "'") ?? double?.replace(/\\(x[\da-fA-F]{2}|.)/g, unescaped),
  );
  return words.every((word) => word !== undefined) ? words : undefined;
}

/** The complete commands at the start of a client's output. One that is empty or malformed has no words. */
export function* commandsIn(input: string): Generator<{ readonly words: Words; readonly end: number }> {
  for (let end = 0; end < input.length; ) {
    const start = end;
    const value = input[start] === "*" ? valueAt(input, start) : null;
    end = value ? start + value.bytes.length : input.indexOf("\n", start) + 1;
    if (value === undefined || end === 0) return;
    yield { words: value ? textsOf(value) : (wordsOfLine(input.slice(start, end - 1)) ?? []), end };
  }
}
