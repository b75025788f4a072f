/** For tests that read the text of a verdict. */

/** The text on one line, so that a test does not depend on where it wraps. */
export const unwrapped = (text: string): string => text.replace(/\s+/g, " ");

/** The last command or call that the text offers to repeat a failure. */
export const repeatCommand = (text: string): string | undefined =>
  [...text.matchAll(/(?:^ {2}next {6}|^ {12})repeat [^:\n]+:\s+(\S.*)$/gm)].at(-1)?.[1];
