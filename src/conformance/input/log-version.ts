/** Recognises the header of a log whose format is newer than the one that this version reads. */

/** `format` is the field `trace` of a record. */
export function newerLogProblem(format: unknown): { readonly problem: string; readonly hint: string } | undefined {
  const version = typeof format === "string" ? /^lockstep\/(\d+)$/.exec(format)?.[1] : undefined;
  if (version === undefined || Number(version) <= 1) return undefined;
  return {
    problem: `this log has the format "${format}", and this version of Lockstep reads "lockstep/1"`,
    hint: "use a newer Lockstep",
  };
}
