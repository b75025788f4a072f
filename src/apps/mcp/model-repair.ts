/**
 * Connects model repair to the host: compiles edited texts of the model's file, together with the files that it uses.
 */
import { resolve } from "node:path";
import { reportableDiagnostics } from "../../base/source/index.ts";
import { givenSettings, type Job, parseSettings, selectJobs } from "../../checker/driver/index.ts";
import { createLibrary } from "../../host/files.ts";
import type { Host } from "../../host/host.ts";
import { type Library, link } from "../../language/ir/index.ts";
import { parse, type Setting } from "../../language/syntax/index.ts";
import type { CommandEvent } from "../../runs/listener.ts";
import { type RepairContext, type RepairWatch, repairCompileError, repairModel } from "./repair/index.ts";

/** Returns the repair search for a failure, or undefined if none applies. */
export function repairOfModel(
  failure: CommandEvent,
  given: readonly string[],
  host: Host,
): ((watch: RepairWatch) => Promise<void>) | undefined {
  const library = createLibrary(host);
  if (failure.kind === "model") {
    const { job } = failure.result;
    const unit = link(job.path, library).value?.models.get(job.model.name);
    const select = selector(job.path, library, givenSettings(job), job);
    return unit && ((watch) => repairModel(failure.result, unit, { ...watch, select }));
  }
  if (failure.kind !== "errors" || failure.diagnostics.some(({ fix }) => fix)) return undefined;
  const [error] = failure.diagnostics;
  const span = error?.span;
  if (!error || !span?.source.path.endsWith(".spec")) return undefined;
  const select = selector(span.source.path, library, parseSettings(given, []).value ?? []);
  return (watch) => repairCompileError(error, span, { ...watch, select });
}

function selector(path: string, library: Library, settings: readonly Setting[], job?: Job): RepairContext["select"] {
  return (text, { only = [], all = false } = {}) => {
    const parsed = parse({ path, text });
    const edited: Library = {
      resolve: library.resolve,
      load: (other) =>
        resolve(other) === resolve(path)
          ? { file: parsed.value, failed: parsed.diagnostics.length > 0 }
          : library.load(other),
    };
    const choice = all
      ? { settings: [], families: true }
      : { settings, config: job?.configuration.name, model: job?.model.name, continue: true };
    const selected = selectJobs(path, edited, { ...choice, only, all });
    const diagnostics = reportableDiagnostics(parsed.diagnostics, selected.diagnostics);
    return { value: diagnostics.length === 0 ? selected.value?.jobs : undefined, diagnostics };
  };
}
