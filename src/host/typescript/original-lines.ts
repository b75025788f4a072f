/** Moves the output of `tsc` back to the lines of its source, so that stacks and traces need no source map. */
import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import type { Node, SourceLocation } from "@babel/types";
import type { BabelApi, BabelPlugin } from "./babel.ts";

/**
 * Babel prints a node on its line, unless it is already past it. So code that has moved up, such as a field's initializer
 * in the constructor, would push the methods after it down. This removes the positions of such code.
 */
function dropMovedPositions({ types }: BabelApi, program: Node): void {
  types.traverseFast(program, (node) => {
    if (node.type !== "ClassBody") return;
    let nextLine = Number.POSITIVE_INFINITY;
    for (const member of node.body.toReversed()) {
      types.traverseFast(member, (part) => {
        if (part.loc && part.loc.end.line > nextLine) part.loc = null;
      });
      if ("key" in member) nextLine = member.key.loc?.start.line ?? nextLine;
    }
  });
}

/** Gives each node of the compiler's output its line and column in `source`, and marks the program as `isCompiled`. */
export const originalLines =
  (source: string, payload: SourceMapPayload): BabelPlugin =>
  (api) => ({
    pre(file) {
      const map = new SourceMap(payload);
      api.types.traverseFast(file.path.node, (node) => {
        if (!node.loc) return;
        const { line, column } = node.loc.start;
        const entry = map.findEntry(line - 1, column) as SourceMapping;
        const start = { line: entry.originalLine + 1, column: entry.originalColumn };
        node.loc = entry.generatedLine === line - 1 ? ({ start, end: start } as SourceLocation) : null;
      });
      dropMovedPositions(api, file.path.node);
      // Babel puts this text into its own source map.
      file.code = source;
      file.path.node.extra = { ...file.path.node.extra, isCompiled: true };
    },
  });
