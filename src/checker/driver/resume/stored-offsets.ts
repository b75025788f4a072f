/**
 * Keeps the order of actions across an edit of comments or layout. Actions are ordered by their offsets, even if they
 * are in different files, so a comment in a variant can move one of its actions past one of its base. A checkpoint
 * numbers the steps of a state in that order, so a resumed search uses the offsets of the stored texts.
 */
import type { Source, Span } from "../../../base/source/index.ts";
import { type Program, sourcesOf } from "../../../language/ir/index.ts";
import { nodesIn, parse } from "../../../language/syntax/index.ts";

/** `storedTextOf` returns a text with the same code as the source, if there is one. */
export function withStoredOffsets(program: Program, storedTextOf: (source: Source) => string | undefined): Program {
  const byPath = new Map<string, ReadonlyMap<number, number>>();
  for (const source of sourcesOf(program)) {
    const text = storedTextOf(source) ?? source.text;
    if (text === source.text) continue;
    const [now, stored] = [offsetsIn(source), offsetsIn({ ...source, text })];
    byPath.set(source.path, new Map(now.map((offset, at) => [offset, stored[at]!])));
  }
  if (byPath.size === 0) return program;
  return { ...program, storedOffsetOf: ({ source, start }) => byPath.get(source.path)?.get(start) ?? start };
}

/** The offsets of the declarations that have actions. */
const offsetsIn = (source: Source): readonly number[] =>
  nodesIn(parse(source).value!.units)
    .filter(({ kind }) => kind === "action" || kind === "task" || kind === "handler")
    .map(({ span }) => (span as Span).start);
