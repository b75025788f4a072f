/** `fmt`: files in their canonical form, shown, written back when asked to, or only compared. A file with mistakes is left alone. */
import { normalize } from "node:path";
import { Option } from "commander";
import type { Diagnostic, Source } from "../../../base/source/index.ts";
import { type File, parse, print as printFile } from "../../../language/syntax/index.ts";
import { createLibrary, expandPaths, readSource } from "../../../node/files.ts";
import { type ExitCode, exitCodes, worst } from "../../../output/report/index.ts";
import { modernizeSources } from "../../lsp/language/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface FormatRequest {
  readonly check?: boolean;
  readonly ascii?: boolean;
  readonly unicode?: boolean;
  /** Change the files; the result is printed when absent. */
  readonly write?: boolean;
}

export const fmt: Subcommand = {
  declare(command, call) {
    command
      .description("prints models in their canonical form, with deprecated forms rewritten")
      .argument("<files...>", "files or folders")
      .option("--check", "only tell which files would change, and exit 1 when there are any")
      .addOption(new Option("--ascii", "spell symbols as words: `forall`, `in`").conflicts("unicode"))
      .option("--unicode", "spell words as symbols: `∀`, `∈`")
      .option("--write", "write the result back into the files instead of printing it")
      .action((files: string[], request: FormatRequest) => call((context) => format(files, request, context)));
  },
};

function format(paths: readonly string[], request: FormatRequest, context: CommandContext): ExitCode {
  const { host, tell } = context;
  const { files, diagnostics } = expandPaths(host, paths);
  tell(diagnostics);
  const codes: ExitCode[] = diagnostics.length > 0 ? [exitCodes.usage] : [];
  const parsed: File[] = [];
  for (const path of files) {
    const read = readSource(host, path);
    if ("diagnostic" in read) {
      tell([read.diagnostic]);
      codes.push(exitCodes.usage);
      continue;
    }
    const phase = parse(read.source);
    if (phase.diagnostics.length === 0 && phase.value) parsed.push(phase.value);
    else {
      tell(phase.diagnostics);
      codes.push(exitCodes.input);
    }
  }
  // Spelt as `use` resolves them, so that a name is changed in all files that share it.
  const given = parsed.map(({ span: { source } }) => ({ ...source, path: normalize(source.path) }));
  const { sources, renamed, remaining } = modernizeSources(given, createLibrary(host));
  const spelling = request.ascii ? "ascii" : request.unicode ? "unicode" : undefined;
  for (const [at, file] of parsed.entries()) {
    const rewritten = sources[at] === given[at] ? file : (parse(sources[at]!).value ?? file);
    const text = printFile(rewritten, { spelling });
    const mistakes = file.deprecations || rewritten !== file ? mistakesIn(file.span.source.path, text) : [];
    tell(mistakes);
    codes.push(mistakes.length > 0 ? exitCodes.input : emit(file.span.source, text, request, context));
  }
  tell(renamed.map(renamingNote), "warning");
  tell(
    remaining.map((one) => ({
      ...one,
      hint: `${one.hint?.split(". ")[0]}: this could not be rewritten automatically`,
    })),
    "warning",
  );
  return worst(codes);
}

/** A rewritten text that does not parse must not replace the file. */
function mistakesIn(path: string, text: string): readonly Diagnostic[] {
  const [first] = parse({ path, text }).diagnostics;
  const message = `\`${path}\` is left as it is: its deprecated forms could not be rewritten (${first?.message})`;
  return first ? [{ rule: "deprecated", message, hint: "docs/deprecated.md says what to write for each" }] : [];
}

const renamingNote = ({ path, from, to }: { path: string; from: string; to: string }): Diagnostic => ({
  rule: "deprecated",
  message: `in \`${path}\`, \`${from}\` is renamed to \`${to}\``,
  hint: "other files, logs and code that use the old name need the new one",
});

/** Prints `text`, compares it with `source`, or writes it there. */
function emit(
  source: Source,
  text: string,
  request: FormatRequest,
  { host, say, copy, tell }: CommandContext,
): ExitCode {
  const { path } = source;
  if (!request.write && !request.check) {
    copy(text);
    return exitCodes.holds;
  }
  if (text === source.text) return exitCodes.holds;
  if (request.check) {
    say(`${path} would change`);
    return exitCodes.missed;
  }
  const written = host.write(path, text);
  if (written.failure !== undefined) {
    tell([{ rule: "unreadable-file", message: `cannot write \`${path}\`: ${written.failure}` }]);
    return exitCodes.usage;
  }
  say(`${path} formatted`);
  return exitCodes.holds;
}
