/** Loads the one model of a file in its default configuration, for the commands that generate code from it. */
import type { Diagnostic } from "../../../base/source/index.ts";
import { parseSettings } from "../../../checker/driver/index.ts";
import { createLibrary } from "../../../host/files.ts";
import {
  configurations,
  defaultConfiguration,
  droppedRepliesError,
  link,
  lower,
  type Model,
} from "../../../language/ir/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";

interface SoleModel {
  readonly model: Model;
  /** The kinds of fault, including those that a budget of 0 has removed. */
  readonly declaredFaults: readonly string[];
}

/** On failure, prints the errors and returns the exit code. */
export function loadSoleModel(
  path: string,
  set: readonly string[],
  { host, printDiagnostics, warn }: CommandContext,
): SoleModel | ExitCode {
  const refuse = (diagnostics: readonly Diagnostic[], exit: ExitCode): ExitCode => {
    printDiagnostics(diagnostics);
    return exit;
  };
  const settings = parseSettings(set, []);
  if (!settings.value) return refuse(settings.diagnostics, exitCodes.usage);
  if (host.kind(path) !== "file")
    return refuse([{ rule: "missing-file", message: `no such file: \`${path}\`` }], exitCodes.usage);
  const library = createLibrary(host);
  const linked = link(path, library);
  const [unit, another] = linked.value?.units.filter(({ kind }) => kind === "model") ?? [];
  const errors = [...library.diagnostics, ...linked.diagnostics];
  if (!linked.value || errors.length > 0) return refuse(errors, exitCodeOfErrors(errors));
  if (!unit || another) {
    const message = `\`${path}\` has ${unit ? "several models" : "no model"}; this command requires exactly one`;
    return refuse([{ rule: "usage", message }], exitCodes.usage);
  }
  const standard = defaultConfiguration(configurations(unit));
  const { value: model, diagnostics } = lower(linked.value, unit, [...standard.settings, ...settings.value], {
    largeSets: true,
    isForCode: true,
  });
  if (!model) return refuse(diagnostics, exitCodeOfErrors(diagnostics));
  const dropping = droppedRepliesError(model);
  if (dropping) return refuse([dropping], exitCodeOfErrors([dropping]));
  warn(model.warnings);
  return { model, declaredFaults: unit.declarations.flatMap((one) => (one.kind === "fault" ? one.fault.text : [])) };
}
