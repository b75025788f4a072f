/** Writes the `overflow` clause of a generated network. */

/** The clause with a leading space. A model error is the default, and has no clause. */
export const overflowClause = (overflow: string): string => (overflow === "error" ? "" : ` overflow ${overflow}`);
