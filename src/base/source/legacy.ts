/** Warnings for deprecated syntax, and hints for syntax that has been removed. */
import type { Diagnostic } from "./diagnostic.ts";
import type { Span } from "./text.ts";

export const deprecation = (span: Span, message: string, replacement: string): Diagnostic => ({
  rule: "deprecated",
  span,
  message,
  hint: `${replacement}. \`fmt --write\` rewrites it`,
});

interface Former {
  /** Matches the parser's "expected" text at the positions where the keyword used to be allowed. */
  readonly place: RegExp;
  readonly hint: string;
}

const formerWords: Readonly<Record<string, Former>> = {
  family: {
    place: /^a declaration$/,
    hint: "use a check that ranges over the values: `check NAME for p in S { } expect holds`",
  },
  theorem: {
    place: /^a declaration$/,
    hint: "to claim that no system satisfies both A and B, write `check NAME for p in S { } expect violates A or B`; for a claim about one model, write `invariant` or `property`",
  },
  under: {
    place: /^a declaration$|`\)`/,
    hint: "put settings in a check: `check NAME { partition.total = 1 } expect …`",
  },
};

/** The hint for `word`, if it is a removed keyword that used to be allowed where the parser now expects `expected`. */
export function formerHint(word: string, expected: string): string | undefined {
  const former = Object.hasOwn(formerWords, word) ? formerWords[word] : undefined;
  return former?.place.test(expected) ? former.hint : undefined;
}
