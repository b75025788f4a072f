/**
 * A process implemented by an external program in any language. Each request is one line of JSON, and the program
 * responds with one line. A stateless program gets the state with every request. A stateful program keeps its nodes in
 * memory, and says so in its first answer.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Cancellable } from "../../../base/support/index.ts";
import { asProgramCall, isProgramCall } from "../../../instrumentation/interception/index.ts";
import { type Process, type Processes, programControlKey } from "../../protocol/definition/index.ts";
import { isRecord, type Self } from "../../protocol/runtime/index.ts";
import { LiveNodes } from "./live-nodes.ts";
import { ProgramChannel, type ProgramConnection } from "./program-channel.ts";
import { questionText } from "./program-json.ts";
import { stepsIn } from "./program-steps.ts";
import { isGreeting, StatefulSession } from "./session.ts";
import { StateGraph } from "./state-graph.ts";

/** Stops the program that implements a process, if there is one. The next call restarts it. */
export const endProgram = (process: object): void => (process as Partial<Disposable>)[Symbol.dispose]?.();

export const isProgram = (process: object): boolean => Symbol.dispose in process;

const replaced = Symbol("replaced code");

/** Returns the code whose place a program has taken in `withReplacedCode`. */
export const codeReplacedBy = (process: object): Processes[string] | undefined =>
  (process as { readonly [replaced]?: Processes[string] })[replaced];

/**
 * Replaces the code of some process types. A program cannot declare `readings`, `uncompared`, `assumeValid` or
 * `matching`, so it keeps those of the code it replaces.
 */
export const withReplacedCode = (own: Processes, others: Processes): Processes => ({
  ...own,
  ...Object.fromEntries(
    Object.entries(others).map(([kind, code]) => {
      const { readings, uncompared, assumeValid, matching } = own[kind] ?? {};
      const kept = {
        ...(readings && { readings }),
        ...(uncompared && { uncompared }),
        ...(assumeValid && { assumeValid }),
        ...(matching && { matching }),
        ...(own[kind] && { [replaced]: own[kind] }),
      };
      return [kind, isRecord(code) && isProgram(code) ? { ...kept, ...code } : code];
    }),
  ),
});

interface ProgramControl {
  isSilent(): boolean;
  abandon(): void;
  /** The following are absent in a program from an older copy of this package. */
  startFailure?(): Diagnostic | undefined;
  branch?(me: Self): () => StateGraph | undefined;
  dropNodes?(): void;
  readonly launch?: { readonly command: string; readonly start: StartProgram };
}

/** `seconds` replaces the default time limit of each answer, and a long wait for one runs in `cancellable`. */
type StartProgram = (seconds?: number, cancellable?: Cancellable) => ProgramConnection;

const controlOf = (process: object | undefined): ProgramControl | undefined =>
  (process as { readonly [programControlKey]?: ProgramControl } | undefined)?.[programControlKey];

/** Kills the programs among `processes` at the end of a check, however it ended. A later check restarts them. */
export function abandonPrograms(processes: readonly (object | undefined)[]): void {
  for (const process of processes) controlOf(process)?.abandon();
}

/** The errors of the programs that did not start in this check. If there are any, its results are void. */
export const startFailuresOf = (processes: readonly (object | undefined)[]): readonly Diagnostic[] => [
  ...new Set(processes.flatMap((process) => controlOf(process)?.startFailure?.() ?? [])),
];

/** Whether one of them is a program that has timed out or did not start. It is not called again during this check. */
export const hasSilentProgram = (processes: readonly (object | undefined)[]): boolean =>
  processes.some((process) => controlOf(process)?.isSilent());

/**
 * Announces that the node `me` will be stepped from any of its states, not only from the latest. Returns a function that
 * gives the graph of these states, once the process has turned out to be a stateful program.
 */
export const allowBranching = (process: object, me: Self): (() => StateGraph | undefined) =>
  controlOf(process)?.branch?.(me) ?? (() => undefined);

/** Lets a stateful program forget the nodes that run forward only, at once. */
export const dropProgramNodes = (process: object): void => controlOf(process)?.dropNodes?.();

/**
 * Returns a process that runs its own instance of the same program, with a time limit for each answer. Returns undefined
 * if the given one has been wrapped, or comes from an older copy of this package.
 */
export function separateProgram(
  process: Pick<Process, "recover" | "step">,
  seconds: number,
  cancellable: Cancellable,
): Process | undefined {
  const launch = controlOf(process)?.launch;
  const isPlain = [process.recover, process.step].every((one) => typeof one === "function" && isProgramCall(one));
  return launch && isPlain ? programProcess(launch.command, () => launch.start(seconds, cancellable)) : undefined;
}

/** The first call starts the program. Copies of the process, `{ ...program("…"), shows }`, share it. */
export function programProcess(command: string, start: StartProgram): Process & Disposable {
  const channel = new ProgramChannel(command, start);
  const branching = new WeakSet<Self>();
  const graphs = new WeakMap<Self, StateGraph>();
  let stateful: { readonly session: StatefulSession; readonly live: LiveNodes } | undefined;

  const statefulNode = (me: Self): StateGraph | LiveNodes | undefined => {
    if (!stateful || !branching.has(me)) return stateful?.live;
    if (!graphs.has(me)) graphs.set(me, new StateGraph(stateful.session, me));
    return graphs.get(me);
  };
  const ask = (question: object): unknown => channel.exchange([questionText(question)], (answer) => answer)[0];
  const programControl: ProgramControl = {
    isSilent: () => channel.isSilent,
    abandon: () => channel.abandon(),
    startFailure: () => channel.startFailure,
    branch(me) {
      branching.add(me);
      return () => graphs.get(me);
    },
    dropNodes: () => stateful?.live.dropAll(),
    launch: { command, start },
  };

  return {
    ...{ [programControlKey]: programControl },
    recover: asProgramCall<Process["recover"]>((disk, me) => {
      if (!stateful) {
        if (Object.keys(disk).length > 0) channel.hasStarted = true;
        const state = ask({ disk, me });
        if (state === null) throw channel.failure("must answer with the node's initial state");
        if (!isGreeting(state)) return state;
        const session = new StatefulSession(channel, questionText({ disk: {}, me }), state);
        stateful = { session, live: new LiveNodes(session) };
      }
      return statefulNode(me)!.recover(disk, me);
    }),
    step: asProgramCall<Process["step"]>((state, input, me) => {
      if (stateful) return statefulNode(me)!.step(state, input, me);
      const answer = ask({ state, input, me });
      const steps = stepsIn(answer, me.name, channel);
      return Array.isArray(answer) ? steps : steps[0];
    }),
    [Symbol.dispose]: () => channel.close(),
  };
}
