/** The wording of commands and replies in traces. */

import { isUtf8 } from "node:buffer";
import { truncate } from "../../../base/support/index.ts";
import type { Reply, ReplyPart, StatementText } from "../core/server.ts";
import { nameOf } from "./commands.ts";
import { commandsIn, errorsIn, pairsOf, textsOf, type Value, valuesIn, type Words } from "./resp.ts";

const maxScriptLength = 40;
const maxWordLength = 60;

/** Bytes that are not UTF-8 are written in hexadecimal, after `\x`. */
export function readable(bytes: string): string {
  const buffer = Buffer.from(bytes, "latin1");
  return isUtf8(buffer) ? String(buffer) : `\\x${buffer.toString("hex")}`;
}

function wordText(bytes: string): string {
  const text = truncate(readable(bytes), maxWordLength);
  return /^[^\s;\p{C}]+$/u.test(text) ? text : JSON.stringify(text);
}

function commandText(words: Words): string {
  const name = nameOf(words);
  const given = words.slice(name.split(" ").length);
  const texts = given.map(wordText);
  if (given[0] && name.startsWith("EVALSHA")) texts[0] = truncate(texts[0]!, 8);
  else if (given[0] && (name.startsWith("EVAL") || name === "SCRIPT LOAD")) {
    const code = readable(given[0]).replace(/--\[\[|\]\]|\s+/g, " ");
    texts[0] = `"${truncate(code.trim(), maxScriptLength)}"`;
  }
  return [name, ...texts].join(" ");
}

export const describe = (bytes: string): StatementText => ({
  text: Array.from(commandsIn(bytes), ({ words }) => commandText(words)).join("; "),
  parameters: [],
});

function valueText({ type, text, items }: Value): string {
  if (!items) return text === null ? "null" : type === "$" ? JSON.stringify(readable(text)) : readable(text);
  const texts = items.map(valueText);
  const pairs = pairsOf(texts).map((pair) => pair.join(": "));
  return type === "%" ? `{${pairs.join(", ")}}` : `[${texts.join(", ")}]`;
}

/** The replies in an answer. A list or map is replaced by its elements, at any depth. */
export function partsOf(answer: string): ReplyPart[] {
  const partsIn = (value: Value, kind: string): ReplyPart[] => {
    const { type, items = [] } = value;
    if (items.length === 0) return [{ kind, fields: [["", valueText(value)]] }];
    if (type !== "%") return items.flatMap((item) => partsIn(item, "element"));
    return pairsOf(items).map(([key, item]) => ({ kind: "element", fields: [[valueText(key), valueText(item)]] }));
  };
  return valuesIn(answer).flatMap((value) => partsIn(value, "reply"));
}

const isRoutine = ({ type, text, items = [] }: Value): boolean =>
  type === "+"
    ? text === "OK" || text === "QUEUED"
    : items.length > 0 &&
      (items.every(isRoutine) || (/subscribe$/.test(items[0]!.text ?? "") && items[2]?.type === ":"));

/** `listens` says whether the output may have pushed messages. */
export function summaryOf(bytes: string, listens: boolean): Pick<Reply, "summary" | "isError"> {
  const values = valuesIn(bytes).filter((value) => !isRoutine(value));
  const [error] = values.flatMap(errorsIn);
  if (error) return { summary: readable(error), isError: true };
  const texts = values.map((value) => {
    const words = textsOf(value);
    const isMessage = listens && /^[ps]?message$/.test(words[0] ?? "");
    return isMessage ? words.slice(-2).map(wordText).join(": ") : valueText(value);
  });
  return { summary: texts.join(", ") };
}
