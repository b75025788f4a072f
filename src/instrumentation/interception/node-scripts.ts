/**
 * Rules out cheaply that a function is one of Node's own. Only the debugger knows the file of a function, but attaching
 * it is slow, and detaching it discards the counters of the user's coverage tool.
 */
import type { Debugger } from "node:inspector";
import { bindingOf } from "./io-functions.ts";

interface NodeScript {
  readonly text: string;
  readonly lineStarts: readonly number[];
}

let scripts: readonly NodeScript[] | undefined;

/** Returns the sources of Node's modules, or none if Node does not provide them. */
const readScripts = (): readonly NodeScript[] =>
  Object.values<unknown>(bindingOf("natives") ?? {})
    .filter((text) => typeof text === "string")
    .map((text) => ({ text, lineStarts: lineStartsOf(text) }));

function lineStartsOf(text: string): readonly number[] {
  const starts = [0];
  for (let end = text.indexOf("\n"); end >= 0; end = text.indexOf("\n", end + 1)) starts.push(end + 1);
  return starts;
}

/**
 * Returns false only if none of Node's modules has the function's `source` at its location. True is no proof: a user's
 * `function noop() {}` can be on the same line as Node's.
 */
export function mayBeInNodeScript(source: string, { lineNumber, columnNumber = 0 }: Debugger.Location): boolean {
  scripts ??= readScripts();
  if (scripts.length === 0) return true;
  return scripts.some(({ text, lineStarts }) => {
    if (lineNumber >= lineStarts.length) return false;
    // The location is that of the parameters, which are somewhere inside the source.
    const offset = lineStarts[lineNumber]! + columnNumber;
    return text.slice(Math.max(0, offset - source.length), offset + source.length).includes(source);
  });
}
