/** The context that every command receives: the host, colour settings, and output functions. */

import { type Diagnostic, diagnosticKey, type Span } from "../../../base/source/index.ts";
import { SecretMask } from "../../../base/support/index.ts";
import { withCommand } from "../../../host/command-name.ts";
import { packagePathsNote } from "../../../host/display-paths.ts";
import type { Host } from "../../../host/host.ts";
import { maskedDiagnostic } from "../../../host/secrets.ts";
import {
  createPaint,
  diagnosticText,
  guardOutput,
  type JudgedWarnings,
  openWarnings,
  type Paint,
  printable,
  quoteCiCommands,
  type Warning,
  WarningCollector,
  type WarningOrigin,
  wantsColor,
} from "../../../output/report/index.ts";
import type { CommandListener } from "../../../runs/listener.ts";
import { VerdictPrinter } from "./verdict-printer.ts";

export interface CommandContext {
  /** Its output streams escape terminal control sequences in untrusted text. */
  readonly host: Host;
  readonly paint: Paint;
  readonly width: number;
  /** The number of log steps to keep for a diagram. */
  readonly shownMoves?: number;
  /** Whether a person reads the output, and nothing records it. Only then may it quote the lines of a log. */
  readonly showsLogLines: boolean;
  readonly listener?: CommandListener;
  /** The mask for what comes from the user's code, logs and histories. It spares the paths on the command line. */
  mask(): SecretMask;
  /** Writes text and a newline to stdout. */
  print(text: string): void;
  /** Writes exactly one line to stdout, escaping any control characters in it. */
  printLine(line: string): void;
  /** Writes file content, such as a formatted model, to stdout. It is escaped only for a terminal or a CI log. */
  printVerbatim(text: string): void;
  /** Writes the report of `--html`, so that `conclude` can count a failure, which is printed later. */
  saveHtml?(judged: JudgedWarnings): Diagnostic | undefined;
  /** Writes diagnostics to stderr. */
  printDiagnostics(diagnostics: readonly Diagnostic[], severity?: "error" | "warning"): void;
  /** All warnings of the invocation, which `conclude` judges and reports. Add directly those that a result prints. */
  readonly warnings: WarningCollector;
  readonly verdicts: VerdictPrinter;
  /** Adds warnings to `warnings`, and prints them if `isShown` (the default). `conclude` prints any that fail the run. */
  warn(warnings: readonly Warning[], isShown?: boolean, origin?: WarningOrigin): void;
  /** Writes to stderr the warnings that are not accepted, and that it has not written before. */
  printWarnings(warnings: readonly Warning[]): void;
}

/** The maximum number of diagnostics to print at once. */
const maxDiagnostics = 50;

/** The runners that read commands from a job's output set these. */
const ciVariables = ["GITHUB_ACTIONS", "TF_BUILD", "TEAMCITY_VERSION"];

function revealed(span: Span): Span {
  const { reveal, ...source } = span.source;
  return reveal ? { ...span, source: { ...source, text: reveal() } } : span;
}

export function createContext(
  given: Host,
  listener?: CommandListener,
  mask = () => new SecretMask([]),
): CommandContext {
  const printed = new Set<string>();
  const isNew = (warning: Diagnostic): boolean =>
    !printed.has(diagnosticKey(warning)) && Boolean(printed.add(diagnosticKey(warning)));
  const onWarning = (warning: Diagnostic) => context.warn([warning]);
  const host = { ...given, onWarning, output: guardOutput(given.output), errors: guardOutput(given.errors) };
  const paint = createPaint(wantsColor(host.environment, host.output.isTerminal));
  const errorPaint = createPaint(wantsColor(host.environment, host.errors.isTerminal));
  const width = Math.max(40, host.output.columns);
  const warnings = new WarningCollector();
  // Some CI services run their commands in a terminal.
  const showsLogLines = host.output.isTerminal && host.errors.isTerminal && !host.environment.CI;
  const context: CommandContext = {
    host,
    showsLogLines,
    paint,
    width,
    listener,
    mask,
    warnings,
    verdicts: new VerdictPrinter(warnings),
    warn(all, isShown = true, origin = {}) {
      warnings.add(all, origin);
      if (isShown) context.printWarnings(all);
    },
    printWarnings: (all) => context.printDiagnostics(openWarnings(all).filter(isNew), "warning"),
    printLine: (line) => host.output.write(`${printable(line)}\n`),
    printVerbatim(text) {
      if (given.output.isTerminal) return host.output.write(text);
      const mayBeLog = !given.output.isFile && ciVariables.some((name) => host.environment[name]);
      const safe = mayBeLog ? quoteCiCommands(text) : text;
      if (safe !== text)
        host.errors.write("note: CI commands in the output are escaped; for the exact text, redirect it to a file\n");
      given.output.write(safe);
    },
    print: (text) => host.output.write(`${text}\n`),
    printDiagnostics(all, severity = "error") {
      const secrets = mask();
      const diagnostics = all.map((one) => maskedDiagnostic(one, secrets));
      if (severity === "error") listener?.({ kind: "errors", diagnostics });
      for (const plain of diagnostics.slice(0, maxDiagnostics)) {
        const span = plain.span && showsLogLines ? revealed(plain.span) : plain.span;
        const diagnostic = { ...plain, span, hint: plain.hint && withCommand(plain.hint, host.command) };
        const { message, hint = "" } = diagnostic;
        host.errors.write(`${diagnosticText(diagnostic, errorPaint, Math.max(40, host.errors.columns), severity)}\n`);
        host.errors.write(packagePathsNote(`${message}\n${hint}`, host));
      }
      if (diagnostics.length > maxDiagnostics) host.errors.write(`… and ${diagnostics.length - maxDiagnostics} more\n`);
    },
  };
  return context;
}
