/** Evaluates a definition's `output` checks on a finished run. */
import { maxErrorLength, truncate } from "../../../base/support/index.ts";
import { type Outgoing, wrapThrown } from "../runtime/index.ts";
import type { FinishedRun, Protocol } from "./protocol.ts";

export interface OutputViolation {
  /** The name of the check. */
  readonly rule: string;
  readonly why: string;
}

/** Returns the first check that fails, if any. Throws `ImplementationError` if a check throws. */
export function outputViolationOf(output: Protocol["output"], run: FinishedRun): OutputViolation | undefined {
  for (const [rule, check] of Object.entries(output ?? {})) {
    let why: unknown;
    try {
      why = check(run);
    } catch (problem) {
      throw wrapThrown("the output check", problem, `output[${JSON.stringify(rule)}](…)`);
    }
    if (why !== undefined) return { rule, why: truncate(String(why), maxErrorLength) };
  }
  return undefined;
}

/** Converts a message to the form in which a `FinishedRun` lists it. */
export const clientMessageOf = ({ to, message }: Outgoing): object => ({ ...message, to });
