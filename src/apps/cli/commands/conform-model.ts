/** Loads the model and the mapping that `conform` checks a log against, within the time limit. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { Cancelled, Supervisor } from "../../../base/support/index.ts";
import { parseSettings } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { type MappedModel, readLogModel } from "../../../runs/log-check.ts";
import { readMapping } from "../../../traces/logs/index.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import { loadMapping } from "./mapping-file.ts";

export interface ModelRequest {
  readonly model: string;
  readonly map?: string;
  readonly set: readonly string[];
  readonly grow?: readonly string[];
  readonly fault: readonly string[];
  readonly maxTime?: number;
}

type LoadedModel = MappedModel & {
  readonly warnings: readonly Diagnostic[];
};

interface Failed {
  readonly diagnostics: readonly Diagnostic[];
  readonly exit: ExitCode;
}

const failed = (diagnostics: readonly Diagnostic[], exit: ExitCode = exitCodes.usage): Failed => ({
  diagnostics,
  exit,
});

export async function loadModel(
  request: ModelRequest,
  host: Host,
): Promise<LoadedModel | Failed | { readonly ended: Cancelled["limit"] }> {
  // A mapping may loop in code that cannot be cancelled. `withDeadline` stops that at Ctrl-C, unless there is a handler.
  const watch = new Supervisor({ ...host, onInterrupt: () => () => {} }, request);
  try {
    const read = watch.cancellable(() => readModel(request, host));
    if ("exit" in read) return read;
    const { model, ...loaded } = read;
    const { map } = request;
    watch.throwIfStopped();
    const withMapping = (value: unknown): LoadedModel | Failed => {
      const { mapping, diagnostics } = readMapping(value, model, request.grow);
      return mapping ? { ...loaded, mapping } : failed(diagnostics);
    };
    if (map === undefined) return withMapping({});
    const load = () => loadMapping(host, map, watch.cancellable);
    const done = host.withDeadline
      ? await host.withDeadline(load, (watch.secondsLeft ?? Infinity) * 1000)
      : { value: await load() };
    if ("ended" in done) return done;
    const exported = done.value;
    if ("diagnostic" in exported) return failed([exported.diagnostic]);
    return withMapping(exported.value);
  } catch (problem) {
    if (problem instanceof Cancelled) return { ended: problem.limit };
    throw problem;
  } finally {
    watch.end();
  }
}

function readModel(request: ModelRequest, host: Host) {
  const { value: settings, diagnostics: wrongSettings } = parseSettings(request.set, request.fault);
  if (!settings) return failed(wrongSettings);
  const read = readLogModel(request.model, settings, host);
  if ("model" in read) return { ...read, warnings: read.model.warnings };
  return failed(read.diagnostics, read.isInFile ? exitCodeOfErrors(read.diagnostics) : exitCodes.usage);
}
