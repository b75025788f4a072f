/** Reports names that look identical, across all files of a program, since a property could refer to the wrong one. */
import { codePointsOf, confusablePairs, mixesConfusableScripts, type Span } from "../../../base/source/index.ts";
import type { File } from "../../syntax/tree.ts";
import type { Reporter } from "./reporter.ts";

interface Word {
  readonly text: string;
  readonly span: Span;
}

/** The first occurrence of each word in `file`, outside comments and strings. */
function* wordsOf({ span: { source } }: File): Iterable<Word> {
  const seen = new Set<string>();
  for (const { index, 0: text } of source.text.matchAll(/\/\/.*|"(?:[^"\\\n]|\\.)*"|[\p{L}_][\p{L}\p{M}\p{Nd}_]*/gu)) {
    if (seen.has(text) || !/^[\p{L}_]/u.test(text)) continue;
    seen.add(text);
    yield { text, span: { source, start: index, end: index + text.length } };
  }
}

/** Whether `file` has, outside comments and strings, anything but ASCII and common symbols. It is much faster than `wordsOf`. */
const mayHaveNonAsciiName = ({ span: { source } }: File): boolean =>
  /[^\0-\x7f¬×\u2010-\u205e\u2190-\u2bff]/.test(source.text.replace(/\/\/.*|"(?:[^"\\\n]|\\.)*"/g, ""));

export function reportLookAlikes(reporter: Reporter, files: readonly File[]): void {
  if (!files.some(mayHaveNonAsciiName)) return;
  const words = new Map<string, Word>();
  for (const file of files) for (const word of wordsOf(file)) if (!words.has(word.text)) words.set(word.text, word);
  // ASCII-only names are never reported.
  if (![...words.keys()].some((text) => /[^\0-\x7f]/.test(text))) return;
  const reported = new Set<Word>();
  for (const [first, second] of confusablePairs(words.values())) {
    reported.add(first).add(second);
    const codes = [first, second].map(({ text }) => `\`${text}\` (${codePointsOf(text)})`);
    reporter.report("look-alike", second.span, `${codes[1]} looks like ${codes[0]}, but is a different name`, {
      hint: "rename one of them, or spell both with the same characters",
      related: [{ span: first.span, message: "the other name" }],
    });
  }
  for (const word of words.values()) {
    if (reported.has(word) || !mixesConfusableScripts(word.text)) continue;
    reporter.report(
      "look-alike",
      word.span,
      `\`${word.text}\` mixes Latin letters with look-alikes from another script`,
      {
        found: codePointsOf(word.text),
        hint: "use letters from a single alphabet",
      },
    );
  }
}
