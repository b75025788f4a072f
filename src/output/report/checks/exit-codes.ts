/**
 * The exit codes. They match TLC's wherever TLC has an equivalent, because existing CI scripts rely on those. A run
 * exits with the most severe code among its results.
 */
export const exitCodes = {
  holds: 0,
  /**
   * An expectation was not met, `fmt --check` would change a file, or a scenario failed.
   */
  missed: 1,
  /** A limit was reached. */
  inconclusive: 3,
  assumption: 10,
  deadlock: 11,
  safety: 12,
  liveness: 13,
  assertion: 14,
  warning: 15,
  internal: 70,
  modelError: 75,
  interrupted: 130,
  /** An error in an input file. */
  input: 150,
  /** An error on the command line, or a file that cannot be read. */
  usage: 151,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** From least to most severe. */
const severityOrder: readonly ExitCode[] = [0, 15, 3, 1, 10, 11, 13, 12, 14, 75, 150, 151, 130, 70];

export function worstExitCode(codes: readonly ExitCode[]): ExitCode {
  return codes.reduce<ExitCode>(
    (found, code) => (severityOrder.indexOf(code) > severityOrder.indexOf(found) ? code : found),
    0,
  );
}

/** The exit code of a run that hit a time or memory limit, or was interrupted, before reaching a verdict. */
export const exitCodeOfLimit = (limit: "time" | "memory" | "interrupted"): ExitCode =>
  limit === "interrupted" ? exitCodes.interrupted : exitCodes.inconclusive;
