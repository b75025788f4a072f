/** The error for a mapping that fails only when it is applied to a line. */

export class MappingError extends Error {
  override readonly name = "MappingError";
  readonly hint: string | undefined;

  constructor(message: string, hint?: string) {
    super(message);
    this.hint = hint;
  }
}
