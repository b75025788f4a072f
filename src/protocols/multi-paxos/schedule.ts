/**
 * Steers a lock-step search along fixed schedules, to states that lie too deep for a search of all delivery orders. In
 * each state of a schedule, every input is still compared with the model. Only the successors of a step that leaves the
 * schedules are not explored.
 */
import type { NodeContext, PersistentMap, Process, Protocol } from "lockstep";
import { commandOf } from "./commands.ts";
import { node } from "./node.ts";
import type { State } from "./state.ts";

type Parameters = NodeContext["parameters"];
type Message = { readonly type: string; readonly [field: string]: unknown };
type Effects = { readonly state?: State; readonly send?: Message | Message[] };
export type Schedule = (run: Run) => void;

const code = node as Process;

/** One run of a cluster whose nodes all have both roles. Nodes are numbered from 1. */
export class Run {
  /** The states of all nodes, at the start and after each step. */
  readonly history: (readonly State[])[];
  readonly #contexts: readonly NodeContext[];
  readonly #sent: { readonly sender: number; readonly message: Message }[] = [];

  constructor(parameters: Parameters) {
    const named = (prefix: string) => Array.from({ length: parameters.Servers }, (_, at) => `${prefix}${at + 1}`);
    const nodes = { Server: named("p"), Acceptor: named("a") };
    this.#contexts = nodes.Server.map((name, at) => {
      const names = { Server: name, Acceptor: nodes.Acceptor[at]! };
      return { name, names, peers: nodes.Server.toSpliced(at, 1), nodes, parameters };
    });
    this.history = [this.#contexts.map((me) => code.recover({}, me))];
  }

  /** A timer of this node expires, or its client submits a command. */
  input(type: "timeout" | "heartbeat" | "propose", n: number): void {
    this.#step(n, type === "propose" ? { type, from: "client", command: commandOf(`c${n}`) } : { type, from: `p${n}` });
  }

  /** The recipient gets the sender's latest message that has this type and these fields. */
  deliver(type: string, sender: number, recipient: number, fields: object = {}): void {
    const wanted = Object.entries({ type, ...fields });
    const found = this.#sent.findLast(
      (one) => one.sender === sender && wanted.every(([field, value]) => one.message[field] === value),
    );
    if (!found) throw new Error(`node ${sender} has sent no ${type}`);
    const role = type === "Promise" || type === "Accepted" ? "a" : "p";
    this.#step(recipient, { ...found.message, from: `${role}${sender}` });
  }

  #step(n: number, input: Message): void {
    let states = this.history.at(-1)!;
    const steps = code.step(states[n - 1], input as never, this.#contexts[n - 1]!);
    for (const { state = states[n - 1]!, send = [] } of [steps ?? []].flat() as Effects[]) {
      states = states.with(n - 1, state);
      for (const message of [send].flat()) this.#sent.push({ sender: n, message });
    }
    this.history.push(states);
  }
}

/** Returns a `within` that admits the states that the schedules pass through. */
export function along(...schedules: readonly Schedule[]): NonNullable<Protocol["within"]> {
  const admitted = new Map<string, ReadonlySet<string>>();
  return (states, parameters) => {
    const key = JSON.stringify(parameters);
    if (!admitted.has(key))
      admitted.set(key, new Set(schedules.flatMap((schedule) => historyOf(schedule, parameters).map(textOf))));
    return admitted.get(key)!.has(textOf([...states.values()])) || "edge";
  };
}

function historyOf(schedule: Schedule, parameters: Parameters): readonly (readonly State[])[] {
  const run = new Run(parameters);
  try {
    schedule(run);
  } catch {
    // Faulty code may throw, or omit a message. The search reaches that step, and reports it with a trace.
  }
  return run.history;
}

const entriesOf = <Item>(map: PersistentMap<number, Item>, show: (item: Item) => string): string =>
  Array.from(map, ([slot, item]) => `${slot}:${show(item)}`)
    .sort()
    .join(" ");

/** Identifies the progress of all nodes. Values are left out, because a slot and a proposal number determine them. */
function textOf(states: readonly State[]): string {
  const summaries = states.map(({ round, phase, promises, next, promised, accepted, log, tallies }) => [
    [round, phase, promises, next, promised],
    entriesOf(accepted, ({ number }) => `${number}`),
    entriesOf(tallies, ({ number, acceptors }) => `${number}/${acceptors}`),
    entriesOf(log, () => ""),
  ]);
  return JSON.stringify(summaries);
}
