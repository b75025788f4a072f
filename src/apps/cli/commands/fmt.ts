/**
 * `fmt`: formats model files, and prints the result, writes it back, or only reports differences. Files with syntax
 * errors are not changed, nor are those that `format` refuses.
 */
import { normalize } from "node:path";
import type { Diagnostic, Phase, Source } from "../../../base/source/index.ts";
import { createLibrary, expandPaths, readSource } from "../../../host/files.ts";
import { type File, format as formatFile, parse } from "../../../language/syntax/index.ts";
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
  const spelling = request.ascii ? "ascii" : request.unicode ? "unicode" : undefined;
  const parsed: { readonly file: File; readonly formatted: Phase<string> }[] = [];
  for (const path of files) {
    const read = readSource(host, path);
    if ("diagnostic" in read) {
      printDiagnostics([read.diagnostic]);
      codes.push(exitCodes.usage);
      continue;
    }
    const phase = parse(read.source);
    if (phase.diagnostics.length === 0 && phase.value)
      parsed.push({ file: phase.value, formatted: formatFile(phase.value, { spelling }) });
    else {
      printDiagnostics(phase.diagnostics);
      codes.push(exitCodes.input);
    }
  }
  // Normalize the paths as `use` does, so that a rename reaches every file that shares the name.
  const given = parsed.map(({ file }) => ({ ...file.span.source, path: normalize(file.span.source.path) }));
  const modernized = modernizeSources(given, createLibrary(host));
  const isBlocked = parsed.some(({ formatted }, at) => !formatted.value && modernized.sources[at] !== given[at]);
  // A rename must reach all of its files or none.
  const { sources, renamed, remaining } = isBlocked ? { sources: given, renamed: [], remaining: [] } : modernized;
  for (const [at, { file, formatted }] of parsed.entries()) {
    const rewritten = sources[at] === given[at] ? undefined : parse(sources[at]!);
    const { value: text, diagnostics: errors } =
      rewritten?.value && rewritten.diagnostics.length === 0 ? formatFile(rewritten.value, { spelling }) : formatted;
    printDiagnostics(errors);
    codes.push(text === undefined ? exitCodes.input : emit(file.span.source, text, request, context));
    if (text !== undefined) printDiagnostics(groupingNotes(file), "warning");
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

/** Shows each deprecated grouping once more, since the formatted text has no warning for it. */
const groupingNotes = ({ deprecations = [] }: File): readonly Diagnostic[] =>
  deprecations.flatMap(({ grouping, ...warning }) =>
    grouping ? [{ ...warning, hint: `it is formatted as \`${grouping}\`; check that this is what you mean` }] : [],
  );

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
