/** One input file of a merge. It is read and validated in the same way as a single log. */

import type { TraceLine } from "../../../base/log/index.ts";
import { type ByteSource, InputError, type InputSummary, Ledger, lineSpan } from "../../input/index.ts";
import { type LogEntry, readLog } from "../log/parse-line.ts";
import { intervalOf } from "../log/times.ts";
import { Unmergeable } from "./unmergeable.ts";

export interface SourceLine {
  readonly number: number;
  /** The line as single-line JSON. */
  readonly text: string;
  readonly line: TraceLine;
  /** The start time of its event, from `ts`. */
  readonly begin: bigint | undefined;
}

type Problem = Extract<LogEntry, { readonly problem: string }>;

export class TraceFile {
  readonly path: string;
  readonly #open: ByteSource;
  /** From the last pass that reached the end of the file. */
  summary!: InputSummary;
  tornLine: number | undefined;

  constructor(path: string, open: ByteSource) {
    this.path = path;
    this.#open = open;
  }

  /**
   * Throws `Unmergeable` on an invalid line. A last line that was torn by a crash is skipped, and its step counts
   * as not logged.
   */
  *lines(): Generator<SourceLine> {
    const ledger = new Ledger();
    let torn: Problem | undefined;
    let hasEnded = false;
    try {
      for (const entry of readLog(this.#open, ledger)) {
        if (torn) throw this.#toError(torn);
        if ("problem" in entry) {
          if (hasEnded || !isTorn(entry)) throw this.#toError(entry);
          torn = entry;
          continue;
        }
        const { line, ts } = entry.value;
        hasEnded ||= "end" in line;
        const text = entry.text.replace(/\n */g, "");
        yield { number: entry.line, text, line, begin: intervalOf(ts, text)?.[0] };
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const diagnostic = error.diagnostic(this.path);
      throw new Unmergeable(diagnostic.message, diagnostic);
    }
    this.summary = ledger.summary();
    this.tornLine = torn?.line;
  }

  #toError({ line, text, problem, hint }: Problem): Unmergeable {
    const span = lineSpan(this.path, line, text);
    return new Unmergeable(problem, { rule: "trace-line", span, hint });
  }
}

/** A log collector may have appended a newline to the torn line. */
const isTorn = ({ truncated, malformed, text }: Problem): boolean =>
  truncated === true || (malformed === true && text.startsWith("{") && !text.trimEnd().endsWith("}"));
