/** Runs the commands that a protocol defines, including its `join` and `leave`, and gives each its `CommandClient`. */

import { replaceFile } from "../../../files/index.ts";
import type { Ask, Command, CommandClient, CommandRun } from "../../protocol/definition/index.ts";
import { canonicalText, ImplementationError, type WorkloadContext } from "../../protocol/runtime/index.ts";
import type { System } from "../node/system.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { RefusedError } from "./attempts.ts";
import { readDataFile, readDataRecords } from "./data-file.ts";
import type { FailedRequest, Feedback } from "./shell.ts";
import type { Worker } from "./worker.ts";

/** One call of a command, as the user typed it. */
export interface CommandCall {
  readonly line: string;
  readonly user: string | undefined;
  start(client: CommandClient): CommandRun;
}

/** Thrown through a command's code by `reject` and `fail`. */
class CommandEnd extends Error {
  readonly feedback: Feedback;

  constructor(feedback: Feedback) {
    super(feedback.lines.join("; "));
    this.feedback = feedback;
  }
}

const noAnswer: Feedback = { lines: ["no answer: the command may or may not have taken effect"], unknown: true };

/** Describes a refusal, or an error in a workload or a command. Returns undefined for an internal error. */
export function feedbackOf(problem: unknown): Feedback | undefined {
  if (problem instanceof RefusedError) return { lines: problem.lines, unknown: true };
  if (problem instanceof ImplementationError) return { lines: [problem.message, ...problem.details], unknown: true };
  return undefined;
}

/** Whether a command's `usage` allows this many arguments. `[X]` is optional, and `X...` may repeat. */
export function acceptsCount({ usage }: Command, count: number): boolean {
  const [, ...required] = usage
    .replace(/\[[^\]]*\]+(\.\.\.|…)?/g, "")
    .trim()
    .split(/\s+/);
  const max = /\.\.\.|…/.test(usage) ? Number.POSITIVE_INFINITY : usage.trim().split(/\s+/).length - 1;
  return count >= required.length && count <= max;
}

/** Returns why a file must not be replaced with `text`. */
export type OutputCheck = (
  path: string,
  text: string,
) => { readonly message: string; readonly hint?: string } | undefined;

export class ProtocolCommands {
  readonly #checkOutput: OutputCheck | undefined;
  readonly #recordDecoder: string;
  readonly #system: System;
  readonly #printLine: (line: string) => void;
  readonly #detached = new Set<Worker>();
  /** The commands that failed after they had detached. */
  readonly failures: FailedRequest[] = [];

  constructor(system: System, printLine: (line: string) => void, recordDecoder: string, checkOutput?: OutputCheck) {
    this.#recordDecoder = recordDecoder;
    this.#checkOutput = checkOutput;
    this.#system = system;
    this.#printLine = printLine;
  }

  /** Resolves when the command has ended or detached. */
  run(call: CommandCall, worker: Worker): Promise<Feedback> {
    return new Promise((resolve, reject) => {
      const detach = () => {
        this.#detached.add(worker);
        resolve({ lines: [] });
      };
      const end = (feedback: Feedback) => {
        if (!this.#detached.delete(worker)) resolve(feedback);
        else if (feedback.unknown || feedback.mistaken)
          this.failures.push({ command: call.line, reason: feedback.lines.join("; ") });
        else for (const line of feedback.lines) this.#printLine(line);
      };
      worker
        .runCommand((context) => this.#drive(call, this.#clientOf(call, context, worker, detach), worker))
        .then(
          (feedback) => end(feedback as Feedback),
          (problem) => {
            const feedback = feedbackOf(problem);
            if (feedback) end(feedback);
            else reject(problem);
          },
        );
    });
  }

  /** Ends the commands that have detached. */
  stopDetached(): void {
    for (const worker of this.#detached) worker.cancel();
    this.#detached.clear();
  }

  /** Runs the command's generator, and converts the way in which it ends to feedback. */
  *#drive(call: CommandCall, client: CommandClient, worker: Worker): Generator<Ask, Feedback, unknown> {
    let isWaiting = false;
    try {
      const run = call.start(client);
      if (typeof run?.next !== "function") throw new ImplementationError("the command is not a generator function");
      let next = run.next();
      while (!next.done) {
        this.#checkSender(next.value?.request?.type, client);
        isWaiting ||= next.value?.request !== undefined;
        const response = yield next.value;
        isWaiting &&= response === undefined;
        next = run.next(response);
      }
      worker.isRetired ||= next.value === undefined;
      return next.value === undefined ? noAnswer : { lines: linesOf(next.value) };
    } catch (problem) {
      if (!(problem instanceof CommandEnd)) throw problem;
      worker.isRetired ||= isWaiting;
      return problem.feedback;
    }
  }

  /** Only the model's own senders may send its messages, because a trace with another sender could not be validated. */
  #checkSender(type: string | undefined, { name, reject }: CommandClient): void {
    const senders = type === undefined ? [] : this.#system.outside.correspondents(type).senders;
    if (senders.length > 0 && !senders.includes(name))
      reject(`\`${name}\` cannot send ${type}: its senders are ${senders.join(", ")}`);
  }

  #clientOf({ user }: CommandCall, context: WorkloadContext, { session }: Worker, detach: () => void): CommandClient {
    const reject = (message: string, hint?: string): never => {
      throw new CommandEnd({ lines: [message], hint, mistaken: true });
    };
    /** A command may update a file that it has read itself. */
    const read = new Set<string>();
    const orReject = <Value>(value: Value | Failure): Value =>
      isFailure(value) ? reject(value.failure, value.hint) : value;
    return {
      ...context,
      user,
      session,
      now: () => performance.now(),
      print: (line) => this.#printLine(String(line)),
      detach,
      readFile(path) {
        read.add(path);
        return orReject(readDataFile(path));
      },
      readRecords: (path, options) => {
        read.add(path);
        return orReject(readDataRecords(path, options, this.#recordDecoder));
      },
      writeFile: (path, text) => {
        const refusal = read.has(path) ? undefined : this.#checkOutput?.(path, text);
        if (refusal) reject(refusal.message, refusal.hint);
        orReject(
          attempt("usage", `cannot write \`${path}\``, () =>
            replaceFile(path, text, read.has(path) ? "edit" : "output"),
          ),
        );
      },
      reject,
      fail(message) {
        throw new CommandEnd({ lines: [message], unknown: true });
      },
    };
  }
}

function linesOf(result: unknown): readonly string[] {
  const lines: readonly unknown[] = Array.isArray(result) ? result : [result];
  return lines.map((line) => (typeof line === "string" ? line : canonicalText(line, "the result of the command")));
}
