/** Detects a log header whose format version is newer than this release supports. */

/** Returns an error if `format`, the `trace` field of a record, names a newer format version. */
export function newerLogProblem(format: unknown): { readonly problem: string; readonly hint: string } | undefined {
  const version = typeof format === "string" ? /^lockstep\/(\d+)$/.exec(format)?.[1] : undefined;
  if (version === undefined || Number(version) <= 3) return undefined;
  return {
    problem: `this log has the format "${format}", but this version of Lockstep reads only "lockstep/1" to "lockstep/3"`,
    hint: "upgrade Lockstep",
  };
}
