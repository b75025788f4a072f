/**
 * `types MODEL`: generates TypeScript types from a model, so that code or a mapping that uses a name the model lacks
 * does not compile.
 */

import { kindTypes } from "../../../conformance/compare/index.ts";
import { systemTypes } from "../../../conformance/system/index.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { mappingTypes } from "../../../traces/logs/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { loadSoleModel } from "./sole-model.ts";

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

function writeTypes(path: string, request: TypesRequest, context: CommandContext): ExitCode {
  const { host, printLine, printVerbatim, printDiagnostics } = context;
  const loaded = loadSoleModel(path, request.set, context);
  if (typeof loaded === "number") return loaded;
  const { model, declaredFaults } = loaded;
  const text = request.mapping ? mappingTypes(model, path) : kindTypes(model, path, systemTypes(model, declaredFaults));
  if (request.out === undefined) {
    printVerbatim(text);
    return exitCodes.holds;
  }
  const failure = saveOutput("types", text, request.out, host);
  if (failure) {
    printDiagnostics([failure]);
    return exitCodes.usage;
  }
  printLine(`Wrote ${request.out}`);
  return exitCodes.holds;
}
