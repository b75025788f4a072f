/** The diagnostics for a run that hit a time or memory limit, or was interrupted, before reaching any verdict. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { Cancelled, isOutOfMemoryError } from "../../../base/support/index.ts";
import { hasWebAssembly } from "../../engine/index.ts";

const texts = {
  time: "the time limit was reached before a verdict",
  memory: "the system ran out of memory before a verdict was reached",
  interrupted: "interrupted before a verdict was reached",
} as const;

type Limit = keyof typeof texts;

/** A limit that was reached in another process. */
export class LimitReached extends Error {
  readonly limit: Limit;

  constructor(limit: Limit) {
    super(texts[limit]);
    this.limit = limit;
  }
}

/** Returns the limit that an exception stands for, or undefined if it is an internal error. */
export function limitOf(error: unknown): Limit | undefined {
  if (error instanceof Cancelled || error instanceof LimitReached) return error.limit;
  return isOutOfMemoryError(error) ? "memory" : undefined;
}

export function stoppedDiagnostic(limit: Limit): Diagnostic {
  const rule = "no-verdict";
  if (limit !== "memory") return { rule, message: texts[limit] };
  return hasWebAssembly()
    ? { rule, message: texts.memory, hint: "free some memory, or raise `ulimit -v` if it is set" }
    : { rule, message: "this command needs WebAssembly, which is not available", hint: "run Node without `--jitless`" };
}
