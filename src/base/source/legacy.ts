/** Warnings for deprecated syntax, and hints for syntax that has been removed. */
import type { Diagnostic } from "./diagnostic.ts";
import type { Span } from "./text.ts";

export const deprecation = (span: Span, message: string, replacement: string): Diagnostic => ({
  rule: "deprecated",
  span,
  message,
  hint: `${replacement}. \`fmt --write\` rewrites it`,
});

interface RemovedKeyword {
  /** Matches the parser's "expected" text at the positions where the keyword used to be allowed. */
  readonly context: RegExp;
  readonly hint: string;
}

const removedKeywords: Readonly<Record<string, RemovedKeyword>> = {
  family: {
    context: /^a declaration$/,
    hint: "use a check that ranges over the values: `check NAME for p in S { } expect holds`",
  },
  theorem: {
    context: /^a declaration$/,
    hint: "to claim that no system satisfies both A and B, write `check NAME for p in S { } expect violates A or B`; for a claim about one model, write `invariant` or `property`",
  },
  under: {
    context: /^a declaration$|`\)`/,
    hint: "put settings in a check: `check NAME { partition.total = 1 } expect …`",
  },
};

/** The hint for `word`, if it is a removed keyword that used to be allowed where the parser now expects `expected`. */
export function removedKeywordHint(word: string, expected: string): string | undefined {
  const removed = Object.hasOwn(removedKeywords, word) ? removedKeywords[word] : undefined;
  return removed?.context.test(expected) ? removed.hint : undefined;
}
