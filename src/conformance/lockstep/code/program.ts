/**
 * A process implemented by an external program in any language. Each call is one line of JSON, and the program responds
 * with one line. The state is part of every request, so the program can be stateless.
 */

import type { Process, Processes } from "../../protocol/definition/index.ts";
import { ImplementationError, isRecord, partsOfStep, stepsOf } from "../../protocol/runtime/index.ts";
import { asProgramCall } from "../purity/interception.ts";
import { parseAnswer, questionText } from "./program-json.ts";

/** A connection to a running program. */
export interface ProgramConnection {
  ask(line: string): Reply;
  /** Lets the program exit, and returns its remaining output. */
  end(): Reply;
  /** Kills the program immediately. */
  kill(): void;
}

export interface Reply {
  readonly answer?: string;
  /** Why there is no answer. The program has been terminated. */
  readonly problem?: string;
  /** Whether the problem is a timeout. */
  readonly isSilent?: boolean;
  /**
   * Output other than the answer. If there is no answer, it was printed before the request, which was then not sent.
   */
  readonly surplus?: string;
}

/** Stops the program that implements a process, if there is one. The next call restarts it. */
export const endProgram = (process: object): void => (process as Partial<Disposable>)[Symbol.dispose]?.();

export const isProgram = (process: object): boolean => Symbol.dispose in process;

/** Replaces the code of some process types. A program cannot declare `readings`, so it keeps those of the code it replaces. */
export const withReplacedCode = (own: Processes, others: Processes): Processes => ({
  ...own,
  ...Object.fromEntries(
    Object.entries(others).map(([kind, code]) => {
      const readings = own[kind]?.readings;
      return [kind, readings && isRecord(code) && isProgram(code) ? { readings, ...code } : code];
    }),
  ),
});

/** The definition may come from another copy of this package, so the symbol is a global one. */
const control = Symbol.for("lockstep.program");

interface ProgramControl {
  isSilent(): boolean;
  abandon(): void;
}

const controlOf = (process: object | undefined): ProgramControl | undefined =>
  (process as { readonly [control]?: ProgramControl } | undefined)?.[control];

/** Kills the programs among `processes` at the end of a check, however it ended. A later check restarts them. */
export function abandonPrograms(processes: readonly (object | undefined)[]): void {
  for (const process of processes) controlOf(process)?.abandon();
}

/** Whether one of them is a program that has timed out. It is not called again during this check. */
export const hasSilentProgram = (processes: readonly (object | undefined)[]): boolean =>
  processes.some((process) => controlOf(process)?.isSilent());

const toStderr = "write logs to stderr instead";

/** The first call starts the program. Copies of the process, `{ ...program("…"), shows }`, share it. */
export function programProcess(command: string, start: () => ProgramConnection): Process & Disposable {
  let running: ProgramConnection | undefined;
  let asked = "";
  let printed = "";
  let timeoutError: ImplementationError | undefined;

  const end = (): Reply => {
    const ending = running;
    running = undefined;
    return ending?.end() ?? {};
  };
  const failure = (what: string): ImplementationError => {
    end();
    return new ImplementationError(`\`${command}\` ${what}`, [...shown("asked", asked), ...shown("printed", printed)]);
  };
  const call = (question: object): unknown => {
    const line = questionText(question, rejectNonJson);
    if (timeoutError) throw timeoutError;
    running ??= start();
    const { answer, problem, isSilent, surplus = "" } = running.ask(line);
    if (answer !== undefined || problem !== undefined) asked = line;
    printed = answer === undefined ? surplus : `${answer}\n${surplus}`;
    if (problem !== undefined) {
      const error = failure(problem);
      if (isSilent) timeoutError = error;
      throw error;
    }
    if (answer === undefined || surplus !== "") throw failure(`printed something other than answers; ${toStderr}`);
    try {
      return parseAnswer(answer);
    } catch {
      throw failure(`answered with invalid JSON; ${toStderr}`);
    }
  };

  const programControl: ProgramControl = {
    isSilent: () => timeoutError !== undefined,
    abandon() {
      running?.kill();
      running = undefined;
      timeoutError = undefined;
    },
  };

  return {
    ...{ [control]: programControl },
    recover: asProgramCall<Process["recover"]>((disk, me) => {
      const state = call({ disk, me });
      if (state === null) throw failure("must answer with the node's initial state");
      return state;
    }),
    step: asProgramCall<Process["step"]>((state, input, me) => {
      const answer = call({ state, input, me });
      const steps = stepsOf(answer).map(withoutNulls);
      try {
        for (const step of steps) partsOfStep(step, me.name);
      } catch (problem) {
        throw problem instanceof ImplementationError
          ? failure(`answered with an invalid step: ${problem.message}`)
          : problem;
      }
      return Array.isArray(answer) ? steps : steps[0];
    }),
    [Symbol.dispose]() {
      const { surplus } = end();
      if (surplus === undefined) return;
      printed = surplus;
      throw failure(`printed something other than answers; ${toStderr}`);
    },
  };
}

/** Many languages write an absent member as `null`. */
const withoutNulls = (step: unknown): object =>
  isRecord(step) ? Object.fromEntries(Object.entries(step).filter(([, member]) => member !== null)) : (step as object);

/** Rejects values that `JSON.stringify` would drop or alter. */
function rejectNonJson(name: string, data: unknown): unknown {
  const isOther =
    ["bigint", "function", "symbol"].includes(typeof data) ||
    (typeof data === "number" && !Number.isFinite(data)) ||
    data instanceof Map ||
    data instanceof Set;
  if (isOther)
    throw new ImplementationError(`\`${name}\` is ${String(data)}, which cannot be sent to a program as JSON`);
  return data;
}

const maxShownLength = 2000;

/** Formats text as labelled detail lines, or as no lines if it is empty. */
function shown(title: string, text: string): readonly string[] {
  if (text === "") return [];
  const rest = text.length > maxShownLength ? `… (${text.length} characters)` : "";
  const lines = `${text.slice(0, maxShownLength)}${rest}`.trimEnd().split("\n");
  return lines.map((line, at) => `${(at === 0 ? title : "").padEnd(7)}  ${line}`);
}
