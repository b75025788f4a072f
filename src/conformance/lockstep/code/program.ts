/**
 * A process whose code is another program, in any language: it answers each call, a line of JSON, with the result, another one.
 * The state travels with the question, so that there is nothing that the program has to remember.
 */

import type { Process } from "../../protocol/definition/index.ts";
import { Complaint, isRecord, partsOfStep, stepsOf } from "../../protocol/runtime/index.ts";
import { asProgramCall } from "../purity/interception.ts";
import { parseAnswer, questionText } from "./program-json.ts";

/** A program that is running. */
export interface Conversation {
  ask(line: string): Reply;
  /** Lets the program end; says what is left of its output. */
  end(): Reply;
  /** Ends the program at once. */
  kill(): void;
}

export interface Reply {
  readonly answer?: string;
  /** Why there is none. The program has been ended. */
  readonly problem?: string;
  /** Whether the problem is that it did not answer in time. */
  readonly isSilent?: boolean;
  /** What was printed beside answers. Alone, it came before the question, which was not asked. */
  readonly surplus?: string;
}

/** Ends the program that plays a process, if there is one. Another call would start it anew. */
export const endProgram = (process: object): void => (process as Partial<Disposable>)[Symbol.dispose]?.();

export const isProgram = (process: object): boolean => Symbol.dispose in process;

/** The definition may come from another copy of this package, so the symbol is a global one. */
const control = Symbol.for("lockstep.program");

interface ProgramControl {
  isSilent(): boolean;
  abandon(): void;
}

const controlOf = (process: object | undefined): ProgramControl | undefined =>
  (process as { readonly [control]?: ProgramControl } | undefined)?.[control];

/** Kills the programs among `processes` at the end of a check, however it ended. A later check starts them anew. */
export function abandonPrograms(processes: readonly (object | undefined)[]): void {
  for (const process of processes) controlOf(process)?.abandon();
}

/** Whether one of them is a program that has failed to answer in time. It is not asked again during this check. */
export const hasSilentProgram = (processes: readonly (object | undefined)[]): boolean =>
  processes.some((process) => controlOf(process)?.isSilent());

const toStderr = "what it logs belongs to stderr";

/** The first call starts the program. Copies of the process, `{ ...program("…"), shows }`, share it. */
export function programProcess(command: string, start: () => Conversation): Process & Disposable {
  let running: Conversation | undefined;
  let asked = "";
  let printed = "";
  let silence: Complaint | undefined;

  const end = (): Reply => {
    const ending = running;
    running = undefined;
    return ending?.end() ?? {};
  };
  const wrong = (what: string): Complaint => {
    end();
    return new Complaint(`\`${command}\` ${what}`, [...shown("asked", asked), ...shown("printed", printed)]);
  };
  const call = (question: object): unknown => {
    const line = questionText(question, refuseOthers);
    if (silence) throw silence;
    running ??= start();
    const { answer, problem, isSilent, surplus = "" } = running.ask(line);
    if (answer !== undefined || problem !== undefined) asked = line;
    printed = answer === undefined ? surplus : `${answer}\n${surplus}`;
    if (problem !== undefined) {
      const complaint = wrong(problem);
      if (isSilent) silence = complaint;
      throw complaint;
    }
    if (answer === undefined || surplus !== "") throw wrong(`prints more than answers; ${toStderr}`);
    try {
      return parseAnswer(answer);
    } catch {
      throw wrong(`answers with what is no JSON; ${toStderr}`);
    }
  };

  const programControl: ProgramControl = {
    isSilent: () => silence !== undefined,
    abandon() {
      running?.kill();
      running = undefined;
      silence = undefined;
    },
  };

  return {
    ...{ [control]: programControl },
    recover: asProgramCall<Process["recover"]>((disk, me) => {
      const state = call({ disk, me });
      if (state === null) throw wrong("has to answer with the state that a node begins with");
      return state;
    }),
    step: asProgramCall<Process["step"]>((state, input, me) => {
      const answer = call({ state, input, me });
      const steps = stepsOf(answer).map(withoutNulls);
      try {
        for (const step of steps) partsOfStep(step, me.name);
      } catch (problem) {
        throw problem instanceof Complaint ? wrong(`answers with no step: ${problem.message}`) : problem;
      }
      return Array.isArray(answer) ? steps : steps[0];
    }),
    [Symbol.dispose]() {
      const { surplus } = end();
      if (surplus === undefined) return;
      printed = surplus;
      throw wrong(`prints more than answers; ${toStderr}`);
    },
  };
}

/** Many languages write a member that is not there as `null`. */
const withoutNulls = (step: unknown): object =>
  isRecord(step) ? Object.fromEntries(Object.entries(step).filter(([, member]) => member !== null)) : (step as object);

/** `JSON.stringify` would leave these out, or make something else of them. */
function refuseOthers(name: string, data: unknown): unknown {
  const isOther =
    ["bigint", "function", "symbol"].includes(typeof data) ||
    (typeof data === "number" && !Number.isFinite(data)) ||
    data instanceof Map ||
    data instanceof Set;
  if (isOther) throw new Complaint(`\`${name}\` is ${String(data)}, which can't be told to a program in JSON`);
  return data;
}

const longest = 2000;

/** Under a title, as many lines as it has; nothing when it is empty. */
function shown(title: string, text: string): readonly string[] {
  if (text === "") return [];
  const rest = text.length > longest ? `… (${text.length} characters)` : "";
  const lines = `${text.slice(0, longest)}${rest}`.trimEnd().split("\n");
  return lines.map((line, at) => `${(at === 0 ? title : "").padEnd(7)}  ${line}`);
}
