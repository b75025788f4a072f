/** What every command works with: the host, how text is coloured, and where mistakes are told. */

import type { CommandListener } from "../../../api/internal/listener.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { withCommand } from "../../../node/command-name.ts";
import type { Host } from "../../../node/host.ts";
import { whereabouts } from "../../../node/whereabouts.ts";
import {
  createPaint,
  diagnosticText,
  guardOutput,
  type Paint,
  printable,
  type Severity,
  wantsColor,
} from "../../../output/report/index.ts";

export interface CommandContext {
  /** Its outputs let no text of others command a terminal. */
  readonly host: Host;
  readonly paint: Paint;
  readonly width: number;
  /** How much of a log has to be remembered for a picture. */
  readonly shownMoves?: number;
  readonly listener?: CommandListener;
  /** Writes lines to the standard output. */
  print(text: string): void;
  /** Writes one line, whatever names and values of others are in it. */
  say(line: string): void;
  /** Writes what is to be stored and read again, such as a formatted file: exactly, unless a terminal shows it. */
  copy(text: string): void;
  /** Writes diagnostics to the standard error. */
  tell(diagnostics: readonly Diagnostic[], severity?: Severity): void;
}

/** More mistakes than this are not told in one run. */
const mostTold = 50;

export function createContext(given: Host, listener?: CommandListener): CommandContext {
  const host = { ...given, output: guardOutput(given.output), errors: guardOutput(given.errors) };
  const paint = createPaint(wantsColor(host.environment, host.output.isTerminal));
  const errorPaint = createPaint(wantsColor(host.environment, host.errors.isTerminal));
  const width = Math.max(40, host.output.columns);
  return {
    host,
    paint,
    width,
    listener,
    say: (line) => host.output.write(`${printable(line)}\n`),
    copy: (text) => (given.output.isTerminal ? host : given).output.write(text),
    print: (text) => host.output.write(`${text}\n`),
    tell(diagnostics, severity = "error") {
      listener?.({ kind: "diagnostics", diagnostics, severity });
      for (const plain of diagnostics.slice(0, mostTold)) {
        const diagnostic = { ...plain, hint: plain.hint && withCommand(plain.hint, host.command) };
        const { message, hint = "" } = diagnostic;
        host.errors.write(`${diagnosticText(diagnostic, errorPaint, Math.max(40, host.errors.columns), severity)}\n`);
        host.errors.write(whereabouts(`${message}\n${hint}`, host));
      }
      if (diagnostics.length > mostTold) host.errors.write(`… and ${diagnostics.length - mostTold} more\n`);
    },
  };
}
