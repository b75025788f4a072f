/** Warnings about deprecated forms of the language, and hints for the forms that stay refused. */
import type { Diagnostic } from "./diagnostic.ts";
import type { Span } from "./text.ts";

export const deprecation = (span: Span, message: string, replacement: string): Diagnostic => ({
  rule: "deprecated",
  span,
  message,
  hint: `${replacement}. \`fmt --write\` rewrites it`,
});

interface Former {
  /** What is expected at the places where the word was allowed. */
  readonly place: RegExp;
  readonly hint: string;
}

const formerWords: Readonly<Record<string, Former>> = {
  family: {
    place: /^a declaration$/,
    hint: "a check goes through the values: `check NAME for p in S { } expect holds`",
  },
  theorem: {
    place: /^a declaration$/,
    hint: "that no system has both A and B is `check NAME for p in S { } expect violates A or B`; of one model, write `invariant` or `property`",
  },
  under: {
    place: /^a declaration$|`\)`/,
    hint: "settings stand in a check: `check NAME { partition.total = 1 } expect …`",
  },
};

/** What to write for `word`, if it was a word of the language where `expected` is wanted now. */
export function formerHint(word: string, expected: string): string | undefined {
  const former = Object.hasOwn(formerWords, word) ? formerWords[word] : undefined;
  return former?.place.test(expected) ? former.hint : undefined;
}
