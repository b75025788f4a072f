/** What the readers of all input formats return and throw. */

/** The fields of an event. A reader may leave out all others. */
export const fieldNames: readonly string[] = ["source", "time", "key", "value"];

export interface Row {
  /** The position in the file, as it follows the file's name in a message: `:3` or `: record 3`. */
  readonly place: string;
  readonly fields: unknown;
}

/** A file is malformed, or uses a part of its format that is not supported. */
export class FormatError extends Error {
  readonly hint: string | undefined;
  readonly place: string;

  constructor(message: string, hint?: string, place = "") {
    super(message);
    this.hint = hint;
    this.place = place;
  }
}

export const damaged = (what: string): FormatError =>
  new FormatError(`the file is damaged: ${what}`, "copy or export it again");

export const recordPlace = (index: number): string => `: record ${index + 1}`;
