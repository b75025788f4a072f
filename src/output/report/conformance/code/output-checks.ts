/** The wording of a definition's `output` checks, shared by `compare` and `simulate`. */
import type { Checked } from "../../checks/checked.ts";

const prefix = "final output: ";

export const outputCheckName = (name: string): string => `${prefix}${name}`;

/** Returns a note for each `output` check that holds. The report mentions the others elsewhere. */
export const outputNotes = (checks: readonly Checked[]): readonly string[] =>
  checks.flatMap(({ name, verdict }) => (verdict === "holds" && name.startsWith(prefix) ? `✓ ${name}` : []));
