/**
 * `fmt`: formats model files, and prints the result, writes it back, or only reports differences. Files with syntax
 * errors are not changed, nor are those that `format` refuses.
 */
import { normalize } from "node:path";
import { type Diagnostic, type Phase, withLineEndingsOf } from "../../../base/source/index.ts";
import { createLibrary, expandPaths, readSource, writeTexts } from "../../../host/files.ts";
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
  const renamedTexts = new Map<string, string>();
  for (const [at, { file, formatted }] of parsed.entries()) {
    const rewritten = sources[at] === given[at] ? undefined : parse(sources[at]!);
    const { value, diagnostics: errors } =
      rewritten?.value && rewritten.diagnostics.length === 0 ? formatFile(rewritten.value, { spelling }) : formatted;
    printDiagnostics(errors);
    if (value === undefined) {
      codes.push(exitCodes.input);
      continue;
    }
    const { source } = file.span;
    const text = withLineEndingsOf(source, value);
    if (!request.write && !request.check) context.printVerbatim(text);
    else if (text === source.text) codes.push(exitCodes.holds);
    else if (request.check) {
      context.printLine(`${source.path} would change`);
      codes.push(exitCodes.missed);
    } else if (rewritten && renamed.length > 0) renamedTexts.set(source.path, text);
    else codes.push(write(new Map([[source.path, text]]), context));
    printDiagnostics(groupingNotes(file), "warning");
  }
  const renaming = write(renamedTexts, context);
  if (renaming === exitCodes.holds) printDiagnostics(renamed.map(renamingNote), "warning");
  printDiagnostics(
    remaining.map((one) => ({
      ...one,
      hint: `${one.hint?.split(". ")[0]}; this could not be rewritten automatically`,
    })),
    "warning",
  );
  return worstExitCode([...codes, renaming]);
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

/** Writes all of the files or none. Each keeps its byte order mark. */
function write(texts: ReadonlyMap<string, string>, { host, printLine, printDiagnostics }: CommandContext): ExitCode {
  const markOf = (path: string): string => {
    const bytes = host.read(path);
    return !("failure" in bytes) && bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? "\ufeff" : "";
  };
  const failure = writeTexts(new Map([...texts].map(([path, text]) => [path, markOf(path) + text])), "edit", host);
  if (failure) {
    const hint = texts.size > 1 ? `none of the ${texts.size} files that share a rename was changed` : undefined;
    printDiagnostics([{ ...failure, hint }]);
    return exitCodes.usage;
  }
  for (const path of texts.keys()) printLine(`${path} formatted`);
  return exitCodes.holds;
}
