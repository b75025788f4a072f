/** The options of `check compare`, the searches that they ask for, and the command line that reproduces a run. */
import type { LegacyOptions } from "../../../conformance/compare/index.ts";
import { allSearches, type Options, type Protocol } from "../../../conformance/protocol/definition/index.ts";
import { isAdaptedFromBundled } from "../../../host/model-path.ts";
import { shellQuote } from "../../../host/shell-quote.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CodeRequest } from "../invocation/load-code.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import { legacyArguments } from "./legacy-compare.ts";

export interface LockstepRequest extends ReportRequest, CodeRequest, LegacyOptions {
  readonly search: readonly string[];
  readonly engine?: Options["engine"];
  /** The memory limit in bytes. */
  readonly memory?: number;
  readonly config?: string;
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly maxPairs?: number;
  /** The lcov output path, or the empty string to print coverage only. */
  readonly coverage?: string;
  readonly testOut?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/**
 * The names to pass to `selectSearches`. An option that changes the model or its bounds asks for one search with the
 * definition's own settings, and so do the deprecated options.
 */
export function wantedSearches(request: LockstepRequest, protocol: Protocol): readonly string[] {
  const { search, model, config, set, fault } = request;
  if (search.length > 0) return search;
  const isSingle = [model ?? [], config ?? [], set, fault, legacyArguments(request)].flat().length > 0;
  return isSingle || isAdaptedFromBundled(protocol) ? [] : [allSearches];
}

/** `search` is the name of the search to repeat, if the command needs it. */
export function reproduceCommand(
  name: string,
  search: string | undefined,
  request: LockstepRequest,
  { host }: CommandContext,
): string {
  const option = (flag: string, value: string | undefined) => (value === undefined ? [] : [flag, shellQuote(value)]);
  return [
    host.command,
    "compare",
    shellQuote(name),
    ...request.run.flatMap((text) => option("--run", text)),
    ...option("--uncompared", request.uncompared?.join(",")),
    ...option("--search", search),
    ...option("--model", request.model),
    ...option("--config", request.config),
    ...request.set.flatMap((text) => option("--set", text)),
    ...request.fault.flatMap((text) => option("--fault", text)),
    ...option("--engine", request.engine),
    ...legacyArguments(request),
  ].join(" ");
}
