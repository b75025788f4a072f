/**
 * `types MODEL`: generates TypeScript types from a model, so that code or a mapping that uses a name the model lacks
 * does not compile.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import { parseSettings } from "../../../checker/driver/index.ts";
import { kindTypes } from "../../../conformance/compare/index.ts";
import { createLibrary, saveText } from "../../../host/files.ts";
import { configurations, defaultConfiguration, droppedRepliesError, link, lower } from "../../../language/ir/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { mappingTypes } from "../../../traces/logs/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface TypesRequest {
  readonly mapping?: boolean;
  readonly out?: string;
  readonly set: readonly string[];
}

export const types: Subcommand = {
  declare(command, call) {
    command
      .description("Generate TypeScript types from a model, for the code that implements it")
      .argument("<model>", "the model, a .spec file")
      .action((model: string, request: TypesRequest) => call((context) => writeTypes(model, request, context)));
  },
};

function writeTypes(
  path: string,
  request: TypesRequest,
  { host, printLine, printVerbatim, printDiagnostics, warn }: CommandContext,
): ExitCode {
  const refuse = (diagnostics: readonly Diagnostic[], exit: ExitCode): ExitCode => {
    printDiagnostics(diagnostics);
    return exit;
  };
  const settings = parseSettings(request.set, []);
  if (!settings.value) return refuse(settings.diagnostics, exitCodes.usage);
  if (host.kind(path) !== "file")
    return refuse([{ rule: "missing-file", message: `no such file: \`${path}\`` }], exitCodes.usage);
  const library = createLibrary(host);
  const linked = link(path, library);
  const [unit, another] = linked.value?.units.filter(({ kind }) => kind === "model") ?? [];
  const errors = [...library.diagnostics, ...linked.diagnostics];
  if (!linked.value || errors.length > 0) return refuse(errors, exitCodeOfErrors(errors));
  if (!unit || another) {
    const message = `\`${path}\` has ${unit ? "several models" : "no model"}; generating types requires exactly one`;
    return refuse([{ rule: "usage", message }], exitCodes.usage);
  }
  const standard = defaultConfiguration(configurations(unit));
  const { value: model, diagnostics } = lower(linked.value, unit, [...standard.settings, ...settings.value], {
    largeSets: true,
  });
  if (!model) return refuse(diagnostics, exitCodeOfErrors(diagnostics));
  const dropping = droppedRepliesError(model);
  if (dropping) return refuse([dropping], exitCodeOfErrors([dropping]));
  warn(model.deprecations);
  const text = request.mapping ? mappingTypes(model, path) : kindTypes(model, path);
  if (request.out === undefined) {
    printVerbatim(text);
    return exitCodes.holds;
  }
  const failure = saveText(text, request.out, host);
  if (failure) return refuse([failure], exitCodes.usage);
  printLine(`Wrote ${request.out}`);
  return exitCodes.holds;
}
