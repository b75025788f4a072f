/** What `lockstep` and `simulate` share: their limits, and the `checks` of their results and errors. */

import type { Stop } from "../conformance/lockstep/index.ts";
import type { CodeWarning } from "../conformance/protocol/definition/index.ts";
import { stoppedWhileLoading } from "../output/report/conform/index.ts";
import { type Checked, type CheckItem, checkItems, printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { LimitedRunner } from "./internal/runner.ts";
import { worldUntil } from "./world.ts";

export interface WithChecks {
  /** What was asked, and the verdict of each item. It is not enumerable, so `toEqual` and `JSON.stringify` skip it. */
  readonly checks: readonly CheckItem[];
}

export const withChecks = <T extends object>(result: T, checks: readonly Checked[]): T & WithChecks =>
  Object.defineProperty(result, "checks", { value: checkItems(checks) }) as T & WithChecks;

/** The `warnings` of a result. They are also emitted, so that a test run which ignores the result shows them. */
export function emittedWarnings(warnings: readonly CodeWarning[] = []): { readonly warnings?: readonly CodeWarning[] } {
  for (const { message } of warnings) process.emitWarning(printableLines(message), "LockstepWarning");
  return warnings.length > 0 ? { warnings } : {};
}

export function errorWhileLoading(caller: Caller, suite: string, file: string, stop: Stop): Error {
  const check = stoppedWhileLoading(suite, file, stop);
  return withChecks(errorAt(caller, `? inconclusive: ${check.reason}`), [check]);
}

/** The runner of one call. Call its `end` afterwards. */
export function libraryRunner(caller: Caller, signal: AbortSignal | undefined, maxTime: unknown): LimitedRunner {
  if (maxTime !== undefined && !(typeof maxTime === "number" && maxTime >= 0))
    throw errorAt(caller, printableLines(`\`maxTime\` is ${String(maxTime)}; expected a number of seconds, 0 or more`));
  return new LimitedRunner(worldUntil(signal), { maxTime });
}
