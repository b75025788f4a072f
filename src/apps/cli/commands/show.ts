/** `show`: prints a file with each variant expanded to the full model. */

import { createLibrary, expandPaths } from "../../../host/files.ts";
import { link } from "../../../language/ir/index.ts";
import { parse, print as printFile } from "../../../language/syntax/index.ts";
import { type ExitCode, exitCodes, worstExitCode } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { variantText } from "./variant-text.ts";

export const show: Subcommand = {
  declare(command, call) {
    command
      .description(
        "Print a variant (`model B from A`) in full, with each changed declaration below the one it replaces",
      )
      .argument("<file>", "a model file that contains a variant")
      .action((file: string) => call((context) => showAll(file, context)));
  },
};

function showAll(path: string, context: CommandContext): ExitCode {
  const { files, diagnostics } = expandPaths(context.host, [path]);
  context.printDiagnostics(diagnostics);
  return diagnostics.length > 0
    ? exitCodeOfErrors(diagnostics)
    : worstExitCode(files.map((file) => showFile(file, context)));
}

function showFile(path: string, { host, printVerbatim, printDiagnostics }: CommandContext): ExitCode {
  const library = createLibrary(host);
  const { value: program, diagnostics } = link(path, library);
  const errors = [...library.diagnostics, ...diagnostics];
  const file = library.open(path);
  if (!program || !file || errors.length > 0) {
    printDiagnostics(errors);
    return exitCodeOfErrors(errors);
  }
  const { source } = file.span;
  let text = "";
  let at = 0;
  for (const { name, span } of file.units) {
    const unit = program.models.get(name.text);
    const derivation = program.variants.get(name.text);
    if (!unit || !derivation) continue;
    text += source.text.slice(at, span.start) + variantText(unit, derivation);
    at = span.end;
  }
  const whole = { path, text: text + source.text.slice(at) };
  const { value } = parse(whole);
  printVerbatim(value ? printFile(value) : whole.text);
  return exitCodes.holds;
}
