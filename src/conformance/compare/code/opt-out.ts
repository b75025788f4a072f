/** The line that turns off a default, for the end of a failure that the default may have caused. */

export interface OptOut {
  /** When to add the line, and where. */
  readonly advice: string;
  readonly line: string;
}

/** The line is a note of its own, so that wrapping the advice does not split it. */
export const optOutNotes = (optOut: OptOut | undefined): readonly string[] =>
  optOut ? [`${optOut.advice}:`, optOut.line] : [];
