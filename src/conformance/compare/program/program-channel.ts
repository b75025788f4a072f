/** Exchanges lines of JSON with an external program, starts it when needed, and turns its failures into errors. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { ImplementationError } from "../../protocol/runtime/index.ts";
import { parseAnswer } from "./program-json.ts";
import { errorSummary, startFailure } from "./start-failure.ts";

/** A connection to a running program. */
export interface ProgramConnection {
  ask(line: string): Reply;
  /** Sends several requests without waiting for each answer. The answers that arrived are joined by line breaks. */
  askAll?(lines: readonly string[]): Reply;
  /** Lets the program exit, and returns its remaining output. */
  end(): Reply;
  /** Kills the program immediately. */
  kill(): void;
}

export interface Reply {
  readonly answer?: string;
  /** Why an answer is missing. The program has been terminated. */
  readonly problem?: string;
  /** Whether the problem is a timeout. */
  readonly isSilent?: boolean;
  /** Whether the problem is that the system could not run the program. */
  readonly cannotStart?: boolean;
  /**
   * Output other than the answer. If there is no answer, it was printed before the request, which was then not sent.
   */
  readonly surplus?: string;
  /** The end of the standard error that a program which has failed wrote since its last answer. */
  readonly stderr?: string;
}

/** A deeper answer could overflow the stack when it is sent back. */
export const maxAnswerDepth = 1000;

const isDeeperThan = (levels: number, data: unknown): boolean =>
  typeof data === "object" &&
  data !== null &&
  (levels === 0 || Object.values(data).some((item) => isDeeperThan(levels - 1, item)));

const toStderr = "write logs to stderr instead";

export class ProgramChannel {
  readonly command: string;
  readonly #start: () => ProgramConnection;
  #running: ProgramConnection | undefined;
  #starts = 0;
  #asked = "";
  #printed = "";
  #reply: Reply = {};
  /** Set after a timeout, or if the program did not start. */
  #lastingError: ImplementationError | undefined;
  #startFailure: Diagnostic | undefined;
  /** Whether the program has ever answered, or was given stored state. Its failures are then its own. */
  hasStarted = false;

  constructor(command: string, start: () => ProgramConnection) {
    this.command = command;
    this.#start = start;
  }

  /** Identifies the running instance of the program. Undefined if none is running. */
  get instance(): number | undefined {
    return this.#running && this.#starts;
  }

  /** Whether the program has timed out or did not start. It is not called again until `abandon`. */
  get isSilent(): boolean {
    return this.#lastingError !== undefined;
  }

  /** Why the program did not start. */
  get startFailure(): Diagnostic | undefined {
    return this.#startFailure;
  }

  /** Sends the requests, and returns the parsed answers. `read` may reject an answer by throwing a `failure`. */
  exchange<Answer>(lines: readonly string[], read: (answer: unknown, at: number) => Answer): readonly Answer[] {
    if (this.#lastingError) throw this.#lastingError;
    if (!this.#running) this.#starts++;
    this.#running ??= this.#start();
    const running = this.#running;
    if (lines.length > 1 && !running.askAll)
      return lines.flatMap((line, at) => this.exchange([line], (answer) => read(answer, at)));
    this.#reply = lines.length > 1 ? running.askAll!(lines) : running.ask(lines[0]!);
    const { answer, problem, isSilent, surplus = "" } = this.#reply;
    const texts = answer?.split("\n") ?? [];
    const answers = texts.map((text, at) => {
      const isLast = at === lines.length - 1;
      [this.#asked, this.#printed] = [lines[at]!, isLast ? `${text}\n${surplus}` : text];
      if (isLast && surplus !== "") throw this.#strayOutput();
      let parsed: unknown;
      try {
        parsed = parseAnswer(text);
      } catch {
        throw this.failure(`answered with invalid JSON; ${toStderr}`);
      }
      this.hasStarted = true;
      if (text.length > 2 * maxAnswerDepth && isDeeperThan(maxAnswerDepth, parsed))
        throw this.failure(`answered with JSON that is nested deeper than the limit of ${maxAnswerDepth} levels`);
      return read(parsed, at);
    });
    if (answers.length === lines.length) return answers;
    this.#printed = surplus;
    if (problem === undefined) throw this.#strayOutput();
    this.#asked = lines[answers.length]!;
    const error = this.failure(problem);
    if (isSilent) this.#lastingError = error;
    throw error;
  }

  /** Ends the program, and returns an error that quotes the latest request and answer. */
  failure(what: string): ImplementationError {
    this.#end();
    const { stderr = "", problem, isSilent, cannotStart } = this.#reply;
    if (!this.hasStarted) {
      const state = what !== problem || isSilent ? "running" : cannotStart ? "missing" : "ended";
      this.#startFailure = startFailure(this.command, what, stderr || this.#printed, state);
      const { message, found, hint } = this.#startFailure;
      this.#lastingError = new ImplementationError(message, [found ?? [], hint ?? []].flat());
      return this.#lastingError;
    }
    const details = [
      ...detailLines("asked", this.#asked),
      ...detailLines("printed", this.#printed),
      ...detailLines("stderr", errorSummary(stderr)),
    ];
    // A program that dies or hangs has failed. One whose answers cannot be read may still be right.
    return new ImplementationError(`\`${this.command}\` ${what}`, details, what !== problem);
  }

  /** Lets the program exit. Throws if it has printed more than its answers. */
  close(): void {
    const { surplus } = this.#end();
    if (surplus === undefined) return;
    this.#printed = surplus;
    throw this.#strayOutput();
  }

  /** Kills the program. A later request restarts it. */
  abandon(): void {
    this.#running?.kill();
    this.#running = undefined;
    this.#lastingError = undefined;
    this.#startFailure = undefined;
  }

  #end(): Reply {
    const ending = this.#running;
    this.#running = undefined;
    return ending?.end() ?? {};
  }

  #strayOutput(): ImplementationError {
    return this.failure(`printed something other than answers; ${toStderr}`);
  }
}

const maxShownLength = 2000;

/** Formats text as labelled detail lines, or as no lines if it is empty. */
export function detailLines(title: string, text: string): readonly string[] {
  if (text === "") return [];
  const rest = text.length > maxShownLength ? `… (${text.length} characters)` : "";
  const lines = `${text.slice(0, maxShownLength)}${rest}`.trimEnd().split("\n");
  return lines.map((line, at) => `${(at === 0 ? title : "").padEnd(7)}  ${line}`);
}
