/** The options of `check compare`, and the command line that reproduces a run. */
import type { LegacyOptions } from "../../../conformance/lockstep/index.ts";
import { shellQuote } from "../../../node/shell-quote.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CodeRequest } from "../invocation/load-code.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import { legacyArguments } from "./legacy-lockstep.ts";

export interface LockstepRequest extends ReportRequest, CodeRequest, LegacyOptions {
  readonly config?: string;
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly maxPairs?: number;
  readonly testOut?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function reproduceCommand(name: string, request: LockstepRequest, { host }: CommandContext): string {
  const option = (flag: string, value: string | undefined) => (value === undefined ? [] : [flag, shellQuote(value)]);
  return [
    host.command,
    "compare",
    shellQuote(name),
    ...request.run.flatMap((text) => option("--run", text)),
    ...option("--model", request.model),
    ...option("--config", request.config),
    ...request.set.flatMap((text) => option("--set", text)),
    ...request.fault.flatMap((text) => option("--fault", text)),
    ...legacyArguments(request),
  ].join(" ");
}
