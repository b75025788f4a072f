/** The plan of `conform`: loads a model and a mapping, checks logs against them, and judges the result. */

import { optionErrors } from "../base/options/index.ts";
import { type Diagnostic, warningsForConformance } from "../base/source/index.ts";
import { Cancelled, type Environment, isStopping, Supervisor } from "../base/support/index.ts";
import { parseSettings } from "../checker/driver/index.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { freeMemory } from "../host/free-memory.ts";
import type { Host } from "../host/host.ts";
import { MemoryGuard } from "../host/memory-guard.ts";
import { type InputHost, openInput } from "../host/open-input.ts";
import { Spool } from "../host/spool.ts";
import { link, lower } from "../language/ir/index.ts";
import type { Setting } from "../language/syntax/index.ts";
import {
  checkedDiagnostic,
  fileStyle,
  type JudgedWarnings,
  judgedRecord,
  judgeWarnings,
  rounded,
  type WarningCollector,
  type WithCheckLists,
} from "../output/report/index.ts";
import { type LogRecord, type LogReport, type LogSummary, logSummary, logText } from "../output/report/traces/index.ts";
import { InputError } from "../traces/input/index.ts";
import {
  type ConformanceRequest,
  conform,
  defaultLimits,
  LineOrigins,
  readMapping,
  type Stop,
} from "../traces/logs/index.ts";
import { conformKeys, defaultStepsPerKey, type LogFile } from "../traces/logs/keys/index.ts";
import { Unmergeable } from "../traces/logs/merge/index.ts";
import { maskedSummary, maskOfLogs } from "./masking.ts";
import { mergeInto } from "./merged-log.ts";

type MappedModel = Pick<ConformanceRequest, "program" | "unit" | "settings" | "mapping">;
type LogHost = Environment & Files & InputHost & Pick<Host, "withDeadline" | "tuneForConformance">;
type LoadedMapping = { readonly value: unknown } | { readonly diagnostic: Diagnostic };

export interface LogOptions {
  /** As in `--set` and `--fault`. */
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly grow?: readonly string[];
  readonly maxStates?: number;
  readonly maxTime?: number;
  readonly gap?: number;
  readonly work?: number;
  readonly advise?: boolean;
  readonly strict?: boolean;
}

interface LogRequest extends LogOptions {
  /** The path of the model. */
  readonly model: string;
  /** Each is a path to open, or is already in memory. */
  readonly logs: readonly (string | LogFile)[];
  /** `load` runs under the time limit. */
  readonly mapping:
    | { readonly value: unknown }
    | { load(cancellable: Supervisor["cancellable"]): Promise<LoadedMapping> };
  /** Whether the user has no mapping in which to write `grow`. */
  readonly usesFlags?: boolean | undefined;
  readonly movesToKeep?: number | undefined;
  readonly wording?: Parameters<LogSummary["record"]>[0];
}

/** Nothing could be checked. `isInFile` is set for errors in the text of the model. */
interface Refused {
  readonly kind: "refused";
  readonly diagnostics: readonly Diagnostic[];
  readonly isInFile?: boolean;
}

interface LogRun {
  readonly kind: "checked";
  readonly report: LogReport;
  /** With secrets masked. */
  readonly summary: LogSummary;
  readonly judged: JudgedWarnings;
  /** The result as plain data. */
  readonly record: LogRecord & WithCheckLists & { readonly seconds: number };
}

/** Adds the messages about the model and the logs to `warnings`, and judges them together with those that it has. */
export async function runConform(
  request: LogRequest,
  host: LogHost,
  warnings: WarningCollector,
): Promise<LogRun | Refused> {
  const started = host.now();
  const model = await loadModel(request, host, warnings);
  const watch = new Supervisor(host, { maxTime: request.maxTime, started });
  host.tuneForConformance?.();
  const checking = "kind" in model ? Promise.resolve(model) : checkLogs(model, request, watch, host);
  const outcome = await checking.finally(() => watch.end());
  if (outcome.kind === "refused") return outcome;
  const report = { ...outcome, failing: judgeWarnings([], warnings.all, request).failing };
  const summary = maskedSummary(logSummary(report), maskOfLogs(report));
  const details = () => logText(summary, fileStyle);
  warnings.add(summary.warnings.map((warning) => ({ ...warning, details })));
  const errors = summary.errors.map((error) => checkedDiagnostic(error, summary.errorCode));
  const judged = judgeWarnings([...errors, ...summary.checks], warnings.all, request);
  const fields = { ...summary.record(request.wording), seconds: rounded((host.now() - started) / 1000) };
  return { kind: "checked", report, summary, judged, record: judgedRecord(fields, judged, "unknown") };
}

const pathsOf = ({ logs }: LogRequest): readonly string[] =>
  logs.map((log) => (typeof log === "string" ? log : log.path));

async function loadModel(
  request: LogRequest,
  host: LogHost,
  warnings: WarningCollector,
): Promise<MappedModel | Refused | LogReport> {
  const refused = (diagnostics: readonly Diagnostic[]): Refused => ({ kind: "refused", diagnostics });
  const stopped = (limit: Stop["limit"]) => stoppedEarly({ limit, phase: "loading" }, request.model, request);
  const { value: settings, diagnostics: wrongSettings } = parseSettings(request.set, request.fault);
  if (!settings) return refused(wrongSettings);
  // A mapping may loop in code that cannot be cancelled. `withDeadline` stops that at Ctrl-C, unless there is a handler.
  const watch = new Supervisor({ ...host, onInterrupt: () => () => {} }, { maxTime: request.maxTime });
  try {
    const read = watch.cancellable(() => readLogModel(request.model, settings, host));
    if ("diagnostics" in read) return { kind: "refused", ...read };
    watch.throwIfStopped();
    const { mapping: given } = request;
    const load = async () => ("load" in given ? given.load(watch.cancellable) : given);
    const done =
      "load" in given && host.withDeadline
        ? await host.withDeadline(load, (watch.secondsLeft ?? Infinity) * 1000)
        : { value: await load() };
    if ("ended" in done) return stopped(done.ended);
    if ("diagnostic" in done.value) return refused([done.value.diagnostic]);
    const { model, ...linked } = read;
    const { mapping, diagnostics } = readMapping(done.value.value, model, request.grow);
    if (!mapping) return refused(diagnostics);
    warnings.add(warningsForConformance(model.warnings));
    return { ...linked, mapping };
  } catch (problem) {
    if (problem instanceof Cancelled) return stopped(problem.limit);
    throw problem;
  } finally {
    watch.end();
  }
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
  const { value: model, diagnostics } = lower(program, unit, settings, { largeSets: true, isForCode: true });
  return model ? { program, unit, settings, model } : failed(diagnostics);
}

const stoppedEarly = (stop: Stop, model: string, request: LogRequest): LogReport => ({
  kind: "stopped",
  stop,
  diagnostics: [],
  isContradictory: false,
  model,
  paths: pathsOf(request),
  maxTime: request.maxTime,
});

async function checkLogs(
  model: MappedModel,
  options: LogRequest,
  watch: Supervisor,
  host: InputHost,
): Promise<LogReport | Refused> {
  const { mapping } = model;
  const { logs, maxTime, maxStates, work, gap = defaultLimits.gap, advise = false, movesToKeep } = options;
  const paths = pathsOf(options);
  const misuse = usageError(model, paths, options);
  if (misuse) return { kind: "refused", diagnostics: [{ rule: "usage", ...misuse }] };
  const name = model.unit.name.text;
  const stopped = () => stoppedEarly({ limit: watch.poll() ?? "time", phase: "reading" }, name, options);
  const files: (LogFile & { readonly close?: () => void })[] = [];
  const spool = new Spool();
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
      usesFlags: options.usesFlags,
      limits: { ...defaultLimits, places, work, gap, memory: memory.heapBytes },
      checkpoint() {
        if (maxTime !== undefined) watch.throwIfStopped();
        memory.throwIfExceeded();
      },
      cancellable: watch.cancellable,
    };
    const origins = new LineOrigins(paths);
    const isMerged = origins.isMerged && !mapping.read;
    const merged = isMerged ? watch.cancellable(() => mergeInto(spool, origins, files, request.checkpoint)) : undefined;
    const { path, open } = files[0]!;
    const outcome = mapping.read
      ? conformKeys({ ...request, files })
      : conform({
          ...request,
          path,
          open: merged ? spool.open : open,
          origins,
          advise,
          seekRemedies: true,
          clock: () => watch.seconds,
          movesToKeep,
        });
    if (outcome.kind === "held") return { ...outcome, kind: "log", path, merged, mapping, maxTime };
    if (outcome.kind === "keys") return { ...outcome, paths, mapping, maxTime };
    return outcome.kind === "stopped" ? { ...outcome, model: name, paths, maxTime } : outcome;
  } catch (problem) {
    if (problem instanceof Unmergeable) return { kind: "refused", diagnostics: [problem.diagnostic] };
    if (problem instanceof InputError) return { kind: "refused", diagnostics: [problem.diagnostic(paths[0]!)] };
    if (!isStopping(problem)) throw problem;
    return stoppedEarly({ limit: problem.limit, phase: "reading" }, name, options);
  } finally {
    spool.close();
    for (const file of files) file.close?.();
  }
}

function usageError(
  { mapping }: MappedModel,
  paths: readonly string[],
  request: LogRequest,
): Pick<Diagnostic, "message" | "hint"> | undefined {
  if (paths.length === 0) return { message: "no log was given" };
  if (paths.indexOf("-") !== paths.lastIndexOf("-")) return { message: "the standard input can be read only once" };
  return mapping.read && optionErrors("conform", request, { input: "with a mapping that has `read`" })[0];
}
