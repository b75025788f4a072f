/**
 * Prints the verdicts of one invocation. The closing lines of a failure wait for the next verdict or for `close`, so that
 * they follow what else the command prints about it, such as coverage or the names of saved files.
 */
import {
  acceptedText,
  bodyLines,
  closingLines,
  type Evidence,
  rowLines,
  type TextStyle,
  type VerdictSummary,
  type Warning,
  type WarningCollector,
} from "../../../output/report/index.ts";

interface Terminal extends TextStyle {
  print(text: string): void;
}

export class VerdictPrinter {
  readonly #warnings: WarningCollector;
  /** The warnings that a verdict has been printed after. */
  readonly #listed = new Set<Warning>();
  #waiting: (() => void) | undefined;
  #closeFirstFailure: (() => void) | undefined;

  constructor(warnings: WarningCollector) {
    this.#warnings = warnings;
  }

  /** `summary` gets the warnings that were accepted since the last verdict. */
  print(terminal: Terminal, summary: VerdictSummary, evidence: Evidence = {}): void {
    this.flush();
    const leftOut = [...new Set([...summary.leftOut, ...this.#accepted()])];
    terminal.print(bodyLines({ ...summary, leftOut }, evidence, terminal).join("\n"));
    if (!summary.cause) return;
    this.#waiting = () => terminal.print(closingLines(summary, terminal).join("\n"));
    this.#closeFirstFailure ??= this.#waiting;
  }

  /** Call it before further work that takes time. */
  flush(): void {
    this.#waiting?.();
    this.#waiting = undefined;
  }

  /** Ends the output. A run that has failed ends with a failure, even if later results have passed. */
  close(terminal: Terminal, isQuiet: boolean): void {
    for (const line of isQuiet ? [] : rowLines("leftOut", this.#accepted(), terminal)) terminal.print(line);
    (this.#waiting ?? this.#closeFirstFailure)?.();
  }

  #accepted(): readonly string[] {
    const fresh = this.#warnings.all.filter((one) => !this.#listed.has(one));
    for (const one of fresh) this.#listed.add(one);
    return [acceptedText(fresh) ?? []].flat();
  }
}
