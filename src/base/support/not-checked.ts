/** The one label for what a result leaves out, in every command and output. */

/** Formats `not checked: SUBJECT: REASON`. `subject` is undefined in a table that has it in another column. */
export const notCheckedText = (subject: string | undefined, reason: string): string =>
  `not checked: ${subject === undefined ? "" : `${subject}: `}${reason}`;
