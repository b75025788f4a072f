/** Reads a model and checks logs against it, for the command `conform` and for the library function. */

import type { Diagnostic } from "../base/source/index.ts";
import type { Supervisor } from "../base/support/index.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { freeMemory } from "../host/free-memory.ts";
import { MemoryGuard } from "../host/memory-guard.ts";
import { type InputHost, openInput } from "../host/open-input.ts";
import { link, lower } from "../language/ir/index.ts";
import type { Setting } from "../language/syntax/index.ts";
import type { LogReport } from "../output/report/traces/index.ts";
import { type ConformanceRequest, conform, defaultLimits, type Stop } from "../traces/logs/index.ts";
import { conformKeys, defaultStepsPerKey, type LogFile } from "../traces/logs/keys/index.ts";

export type MappedModel = Pick<ConformanceRequest, "program" | "unit" | "settings" | "mapping">;

export interface LogOptions {
  readonly maxStates?: number;
  readonly maxTime?: number;
  readonly gap?: number;
  readonly work?: number;
  readonly advise?: boolean;
  readonly strict?: boolean;
  readonly movesToKeep?: number | undefined;
}

interface Refused {
  readonly kind: "refused";
  readonly diagnostics: readonly Diagnostic[];
}

/** Reads the only model of a file. `isInFile` distinguishes errors in its text from errors in the request. */
export function readLogModel(path: string, settings: readonly Setting[], files: Files) {
  const failed = (diagnostics: readonly Diagnostic[], isInFile = false) => ({ diagnostics, isInFile });
  if (files.kind(path) !== "file") return failed([{ rule: "missing-file", message: `no such file: \`${path}\`` }]);
  const library = createLibrary(files);
  const { value: program, diagnostics: unlinked } = link(path, library);
  const errors = [...library.diagnostics, ...unlinked];
  if (!program || errors.length > 0) return failed(errors, true);
  const models = program.units.filter(({ kind }) => kind === "model");
  const [unit] = models;
  if (!unit || models.length > 1) {
    const message = `\`${path}\` has ${unit ? "several models" : "no model"}; checking a log requires exactly one`;
    return failed([{ rule: "usage", message }]);
  }
  const { value: model, diagnostics } = lower(program, unit, settings, { largeSets: true });
  return model ? { program, unit, settings, model } : failed(diagnostics);
}

export const stoppedEarly = (stop: Stop, model: string, paths: readonly string[], maxTime?: number): LogReport => ({
  kind: "stopped",
  stop,
  diagnostics: [],
  isContradictory: false,
  model,
  paths,
  maxTime,
});

/** Each log is a path to open, or is already in memory. */
export async function checkLogs(
  model: MappedModel,
  logs: readonly (string | LogFile)[],
  options: LogOptions,
  watch: Supervisor,
  host: InputHost,
): Promise<LogReport | Refused> {
  const { mapping } = model;
  const { maxTime, maxStates, work, gap = defaultLimits.gap, advise = false, strict, movesToKeep } = options;
  const paths = logs.map((log) => (typeof log === "string" ? log : log.path));
  const misuse = usageError(model, paths, options);
  if (misuse) return { kind: "refused", diagnostics: [{ rule: "usage", ...misuse }] };
  const name = model.unit.name.text;
  const stopped = () => stoppedEarly({ limit: watch.poll() ?? "time", phase: "reading" }, name, paths, maxTime);
  const files: (LogFile & { readonly close?: () => void })[] = [];
  try {
    for (const log of logs) {
      if (typeof log !== "string") {
        files.push(log);
        continue;
      }
      const opened = await openInput(host, log, watch.poll);
      if ("diagnostic" in opened) return { kind: "refused", diagnostics: [opened.diagnostic] };
      if ("stopped" in opened) return stopped();
      files.push({ path: log, open: opened.open, close: () => opened.close() });
    }
    // A pending interrupt would be lost once the cancellable work starts.
    if (await watch.pause()) return stopped();
    const places = maxStates ?? (mapping.read ? defaultStepsPerKey : defaultLimits.places);
    const memory = new MemoryGuard(freeMemory());
    const request = {
      ...model,
      limits: { ...defaultLimits, places, work, gap, memory: memory.heapBytes },
      checkpoint() {
        if (maxTime !== undefined) watch.throwIfStopped();
        memory.throwIfExceeded();
      },
      cancellable: watch.cancellable,
    };
    const { path, open } = files[0]!;
    const outcome = mapping.read
      ? conformKeys({ ...request, files })
      : conform({
          ...request,
          path,
          open,
          advise,
          strict,
          seekRemedies: true,
          clock: () => watch.seconds,
          movesToKeep,
        });
    if (outcome.kind === "held") return { ...outcome, kind: "log", path, mapping, maxTime, strict };
    if (outcome.kind === "keys") return { ...outcome, paths, mapping, maxTime, strict };
    return outcome.kind === "stopped" ? { ...outcome, model: name, paths, maxTime } : outcome;
  } finally {
    for (const file of files) file.close?.();
  }
}

function usageError(
  { mapping }: MappedModel,
  paths: readonly string[],
  { advise, work }: LogOptions,
): Pick<Diagnostic, "message" | "hint"> | undefined {
  if (paths.length === 0) return { message: "no log was given" };
  if (paths.indexOf("-") !== paths.lastIndexOf("-")) return { message: "the standard input can be read only once" };
  if (!mapping.read && paths.length > 1)
    return {
      message: "several logs can be checked together only with a mapping that has `read`",
      hint: "combine logs in Lockstep's own format with `check merge`",
    };
  if (mapping.read && (advise || work !== undefined))
    return { message: `${advise ? "--advise" : "--work"} does not apply to a mapping that has \`read\`` };
  return undefined;
}
