/** The context that every command receives: the host, colour settings, and output functions. */

import type { CommandListener } from "../../../api/internal/listener.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { uniqueDiagnostics } from "../../../checker/driver/index.ts";
import { withCommand } from "../../../host/command-name.ts";
import { packagePathsNote } from "../../../host/display-paths.ts";
import type { Host } from "../../../host/host.ts";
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
  /** Its output streams escape terminal control sequences in untrusted text. */
  readonly host: Host;
  readonly paint: Paint;
  readonly width: number;
  /** The number of log steps to keep for a diagram. */
  readonly shownMoves?: number;
  readonly listener?: CommandListener;
  /** Writes text and a newline to stdout. */
  print(text: string): void;
  /** Writes exactly one line to stdout, escaping any control characters in it. */
  printLine(line: string): void;
  /** Writes file content, such as a formatted model, to stdout. It is escaped only if stdout is a terminal. */
  printVerbatim(text: string): void;
  /** Writes the report of `--html`, so that `conclude` can count a failure, which is printed later. */
  saveHtml?(): Diagnostic | undefined;
  /** Writes diagnostics to stderr. */
  printDiagnostics(diagnostics: readonly Diagnostic[], severity?: Severity): void;
  /** The warnings about the invocation as a whole, which `conclude` adds to the reports. */
  readonly warnings: readonly Diagnostic[];
  /** Adds warnings to `warnings`, unless they are there already, and prints them if `isShown` (the default). */
  warn(warnings: readonly Diagnostic[], isShown?: boolean): void;
}

/** The maximum number of diagnostics to print at once. */
const maxDiagnostics = 50;

/** Appends the diagnostics of `found` that `known` lacks to it, and returns them. `known` must have no duplicates. */
export function addNewDiagnostics(known: Diagnostic[], found: readonly Diagnostic[]): readonly Diagnostic[] {
  const added = uniqueDiagnostics([...known, ...found]).slice(known.length);
  known.push(...added);
  return added;
}

export function createContext(given: Host, listener?: CommandListener): CommandContext {
  const fallbacks = new Set<string>();
  /** A command may load its model many times, but prints the warning about a released text once. */
  const isNew = ({ rule, span, message }: Diagnostic): boolean => {
    const key = `${span?.source.path} ${message}`;
    return rule !== "released-text" || (!fallbacks.has(key) && Boolean(fallbacks.add(key)));
  };
  const onFallback = (warning: Diagnostic) => context.warn([warning]);
  const host = { ...given, onFallback, output: guardOutput(given.output), errors: guardOutput(given.errors) };
  const paint = createPaint(wantsColor(host.environment, host.output.isTerminal));
  const errorPaint = createPaint(wantsColor(host.environment, host.errors.isTerminal));
  const width = Math.max(40, host.output.columns);
  const warnings: Diagnostic[] = [];
  const context: CommandContext = {
    host,
    paint,
    width,
    listener,
    warnings,
    warn(all, isShown = true) {
      const added = addNewDiagnostics(warnings, all);
      if (isShown && added.length > 0) context.printDiagnostics(added, "warning");
    },
    printLine: (line) => host.output.write(`${printable(line)}\n`),
    printVerbatim: (text) => (given.output.isTerminal ? host : given).output.write(text),
    print: (text) => host.output.write(`${text}\n`),
    printDiagnostics(all, severity = "error") {
      const diagnostics = severity === "error" ? all : all.filter(isNew);
      listener?.({ kind: "diagnostics", diagnostics, severity });
      for (const plain of diagnostics.slice(0, maxDiagnostics)) {
        const diagnostic = { ...plain, hint: plain.hint && withCommand(plain.hint, host.command) };
        const { message, hint = "" } = diagnostic;
        host.errors.write(`${diagnosticText(diagnostic, errorPaint, Math.max(40, host.errors.columns), severity)}\n`);
        host.errors.write(packagePathsNote(`${message}\n${hint}`, host));
      }
      if (diagnostics.length > maxDiagnostics) host.errors.write(`… and ${diagnostics.length - maxDiagnostics} more\n`);
    },
  };
  return context;
}
