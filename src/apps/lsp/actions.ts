/**
 * Code actions and code lenses: quick fixes, and the commands "check", "run scenario" and "stop". The commands are also
 * offered as code actions, for editors without lenses.
 */

import {
  type CodeAction,
  CodeActionKind,
  Command,
  type Diagnostic,
  type Range,
  type ServerCapabilities,
} from "vscode-languageserver";
import type { RuleId } from "../../base/source/index.ts";
import { distinct } from "../../base/support/index.ts";
import { type Checks, lensTitle } from "./checks.ts";
import { ignoreFix, type Lens, type Problem } from "./language/index.ts";
import { type EditorSession, failRequest, requestWrappers } from "./session.ts";
import { type OpenFile, rangeIn } from "./workspace.ts";

/** `run` takes a file's URI and the title of a lens in it. Without a title, it checks the whole file. */
const commands = { run: "lockstep.run", stop: "lockstep.stop" };

const shareLine = (a: Range, b: Range): boolean => a.start.line <= b.end.line && b.start.line <= a.end.line;

export function registerActions(session: EditorSession, checks: Checks): ServerCapabilities {
  const { connection, client, workspace, publisher } = session;
  const { whenAnalysed } = requestWrappers(session);

  const command = (file: OpenFile, lens: Lens, title: string): Command =>
    checks.isRunning(file, lens)
      ? Command.create(`stop: ${title}`, commands.stop)
      : Command.create(title, commands.run, file.text.uri, lensTitle(lens));

  function fixes(file: OpenFile, range: Range): CodeAction[] {
    const actionOf = (diagnostic: Diagnostic, fix: Problem["fix"], isPreferred = false): CodeAction[] => {
      if (!fix || !shareLine(range, diagnostic.range)) return [];
      const edit = workspace.edit(fix.edits);
      return [{ title: fix.title, kind: CodeActionKind.QuickFix, isPreferred, diagnostics: [diagnostic], edit }];
    };
    const source = { path: file.path, text: file.text.getText() };
    const actions = [
      ...publisher.problemsOf(file).flatMap((problem) => {
        const diagnostic = publisher.diagnosticOf(file, problem);
        return [...actionOf(diagnostic, problem.fix, true), ...actionOf(diagnostic, problem.otherFix)];
      }),
      ...publisher
        .findingsOf(file)
        .filter(({ data }) => data?.isInFile)
        .flatMap((one) => actionOf(one, ignoreFix(source, file.text.offsetAt(one.range.start), one.code as RuleId))),
    ];
    // A check repeats the warnings that the editor already shows.
    return distinct(actions, ({ edit }) => JSON.stringify(edit));
  }

  /**
   * Returns the lenses to offer as code actions. If the client has no code lenses, a model can be checked from any of
   * its lines; otherwise that would only put a light bulb on every line.
   */
  function lensesAt(file: OpenFile, range: Range): readonly Lens[] {
    const lenses = file.spec.lenses();
    const here = lenses.filter((lens) => shareLine(range, rangeIn(file.text, lens)));
    if (client.capabilities.textDocument?.codeLens) return here;
    const units = lenses.filter(({ kind }) => kind === "model" || kind === "theory");
    const around = units.findLast((lens) => rangeIn(file.text, lens).start.line <= range.end.line) ?? units[0];
    return [
      ...new Set([...here, ...(around ? [around] : []), ...lenses.filter((lens) => checks.isRunning(file, lens))]),
    ];
  }

  connection.onCodeLens(
    whenAnalysed((file) =>
      file.spec.lenses().map((lens) => ({
        range: rangeIn(file.text, lens),
        command: command(file, lens, lens.kind === "scenario" ? "run scenario" : "check"),
      })),
    ),
  );
  connection.onCodeAction(
    whenAnalysed((file, { range, context: { only } }) => [
      ...(!only || only.includes(CodeActionKind.QuickFix) ? fixes(file, range) : []),
      ...(only ? [] : lensesAt(file, range).map((lens) => command(file, lens, lensTitle(lens)))),
    ]),
  );
  // Respond as soon as the check starts, because editors time out requests after a few seconds.
  connection.onExecuteCommand((asked) => {
    if (asked.command === commands.stop) return checks.stop();
    if (asked.command !== commands.run) failRequest(`unknown command ${asked.command}`);
    const [uri, title] = asked.arguments ?? [];
    const file = workspace.fileAt(String(uri)) ?? failRequest(`${uri} is not open`);
    const lens = file.spec.lenses().find((one) => lensTitle(one) === title);
    if (title && !lens) failRequest(`cannot ${title}: it is no longer in the file`);
    return checks.start(file, lens);
  });
  return {
    codeLensProvider: { resolveProvider: false },
    codeActionProvider: true,
    executeCommandProvider: { commands: Object.values(commands) },
  };
}
