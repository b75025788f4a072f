/** Converts the journals and logs of release 0f38c42. Only `cluster` and `node` load this file. */

const votes: readonly unknown[] = ["Working", "Prepared", "Committed", "Aborted"];

/**
 * Converts an old journal to the current disk state. The coordinator wrote only `{ decision: "Committed" }`, and a
 * participant wrote each of its votes.
 */
function restore(records: readonly unknown[]) {
  let disk = {};
  for (const record of records) {
    const { decision, vote } = (record ?? {}) as { readonly decision?: unknown; readonly vote?: unknown };
    if (decision === "Committed") disk = { committed: true };
    else if (votes.includes(vote)) disk = { vote };
    else return undefined;
  }
  return disk;
}

/** Adds the variable `committed` to an old log line, which did not record it. */
function convertLine(line: { readonly set?: { readonly decision?: string } }): object {
  const { set } = line;
  return set?.decision === undefined ? line : { ...line, set: { committed: set.decision === "Committed", ...set } };
}

export default { name: "two-phase-commit", restore, convertLine };
