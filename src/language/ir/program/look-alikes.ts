/** Names that nobody can tell apart, in all files of a program: a property may be about the other one. */
import { codesOf, lookingAlike, mixesAlike, type Span } from "../../../base/source/index.ts";
import type { File } from "../../syntax/tree.ts";
import type { Reporter } from "./reporter.ts";

interface Word {
  readonly text: string;
  readonly span: Span;
}

/** Each word of `file` where it stands first, outside of comments and strings. */
function* wordsOf({ span: { source } }: File): Iterable<Word> {
  const seen = new Set<string>();
  for (const { index, 0: text } of source.text.matchAll(/\/\/.*|"(?:[^"\\\n]|\\.)*"|[\p{L}_][\p{L}\p{M}\p{Nd}_]*/gu)) {
    if (seen.has(text) || !/^[\p{L}_]/u.test(text)) continue;
    seen.add(text);
    yield { text, span: { source, start: index, end: index + text.length } };
  }
}

export function reportLookAlikes(reporter: Reporter, files: readonly File[]): void {
  const words = new Map<string, Word>();
  for (const file of files) for (const word of wordsOf(file)) if (!words.has(word.text)) words.set(word.text, word);
  // Names of ASCII alone are as different as their author made them.
  if (![...words.keys()].some((text) => /[^\0-\x7f]/.test(text))) return;
  const told = new Set<Word>();
  for (const [first, second] of lookingAlike(words.values())) {
    told.add(first).add(second);
    const codes = [first, second].map(({ text }) => `\`${text}\` (${codesOf(text)})`);
    reporter.report("look-alike", second.span, `${codes[1]} looks like ${codes[0]}, and is another name`, {
      hint: "give one of them another name, or spell both alike",
      related: [{ span: first.span, message: "the other one" }],
    });
  }
  for (const word of words.values()) {
    if (told.has(word) || !mixesAlike(word.text)) continue;
    reporter.report(
      "look-alike",
      word.span,
      `\`${word.text}\` mixes letters that look like Latin ones with Latin ones`,
      {
        found: codesOf(word.text),
        hint: "write it with the letters of one alphabet",
      },
    );
  }
}
