/**
 * `fmt`: formats model files, and prints the result, writes it back, or only reports differences. Files with syntax
 * errors are not changed.
 */
import { normalize } from "node:path";
import type { Diagnostic, Source } from "../../../base/source/index.ts";
import { createLibrary, expandPaths, readSource } from "../../../host/files.ts";
import { type File, parse, print as printFile } from "../../../language/syntax/index.ts";
import { type ExitCode, exitCodes, worstExitCode } from "../../../output/report/index.ts";
import { modernizeSources } from "../../lsp/language/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface FormatRequest {
  readonly check?: boolean;
  readonly ascii?: boolean;
  readonly unicode?: boolean;
  /** Write the files in place instead of printing the result. */
  readonly write?: boolean;
}

export const fmt: Subcommand = {
  declare(command, call) {
    command
      .description("Format models, and rewrite deprecated syntax")
      .argument("<files...>", "files or folders")
      .action((files: string[], request: FormatRequest) => call((context) => format(files, request, context)));
  },
};

function format(paths: readonly string[], request: FormatRequest, context: CommandContext): ExitCode {
  const { host, printDiagnostics } = context;
  const { files, diagnostics } = expandPaths(host, paths);
  printDiagnostics(diagnostics);
  const codes: ExitCode[] = diagnostics.length > 0 ? [exitCodes.usage] : [];
  const parsed: File[] = [];
  for (const path of files) {
    const read = readSource(host, path);
    if ("diagnostic" in read) {
      printDiagnostics([read.diagnostic]);
      codes.push(exitCodes.usage);
      continue;
    }
    const phase = parse(read.source);
    if (phase.diagnostics.length === 0 && phase.value) parsed.push(phase.value);
    else {
      printDiagnostics(phase.diagnostics);
      codes.push(exitCodes.input);
    }
  }
  // Normalize the paths as `use` does, so that a rename reaches every file that shares the name.
  const given = parsed.map(({ span: { source } }) => ({ ...source, path: normalize(source.path) }));
  const { sources, renamed, remaining } = modernizeSources(given, createLibrary(host));
  const spelling = request.ascii ? "ascii" : request.unicode ? "unicode" : undefined;
  for (const [at, file] of parsed.entries()) {
    const rewritten = sources[at] === given[at] ? file : (parse(sources[at]!).value ?? file);
    const text = printFile(rewritten, { spelling });
    const errors = file.deprecations || rewritten !== file ? syntaxErrorsIn(file.span.source.path, text) : [];
    printDiagnostics(errors);
    codes.push(errors.length > 0 ? exitCodes.input : emit(file.span.source, text, request, context));
  }
  printDiagnostics(renamed.map(renamingNote), "warning");
  printDiagnostics(
    remaining.map((one) => ({
      ...one,
      hint: `${one.hint?.split(". ")[0]}; this could not be rewritten automatically`,
    })),
    "warning",
  );
  return worstExitCode(codes);
}

/** Returns an error if the rewritten text does not parse, in which case it must not replace the file. */
function syntaxErrorsIn(path: string, text: string): readonly Diagnostic[] {
  const [first] = parse({ path, text }).diagnostics;
  const message = `\`${path}\` was not changed: its deprecated syntax could not be rewritten (${first?.message})`;
  return first ? [{ rule: "deprecated", message, hint: "docs/migration/upgrading.md lists the replacements" }] : [];
}

const renamingNote = ({ path, from, to }: { path: string; from: string; to: string }): Diagnostic => ({
  rule: "deprecated",
  message: `renamed \`${from}\` to \`${to}\` in \`${path}\``,
  hint: "update any other files, logs and code that use the old name",
});

/** Prints `text`, compares it with `source`, or writes it to the file, depending on the request. */
function emit(
  source: Source,
  text: string,
  request: FormatRequest,
  { host, printLine, printVerbatim, printDiagnostics }: CommandContext,
): ExitCode {
  const { path } = source;
  if (!request.write && !request.check) {
    printVerbatim(text);
    return exitCodes.holds;
  }
  if (text === source.text) return exitCodes.holds;
  if (request.check) {
    printLine(`${path} would change`);
    return exitCodes.missed;
  }
  const written = host.write(path, text);
  if (written.failure !== undefined) {
    printDiagnostics([{ rule: "unreadable-file", message: `cannot write \`${path}\`: ${written.failure}` }]);
    return exitCodes.usage;
  }
  printLine(`${path} formatted`);
  return exitCodes.holds;
}
