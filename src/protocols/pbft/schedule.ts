/**
 * Steers a lock-step search along fixed schedules, to states that lie too deep for a search of all delivery orders. In
 * each state of a schedule, every input is still compared with the model: each message sent so far, each forged
 * message, each timer and each crash. Only the successors of a step that leaves the schedules are not explored.
 */
import type { NodeContext, Process, Protocol } from "lockstep";
import { forgery } from "./abstraction.ts";
import { everyOrder } from "./bounds.ts";
import { type Client, client } from "./client.ts";
import { invocation } from "./invocations.ts";
import { replica } from "./replica.ts";
import { requestOf } from "./service.ts";

type Parameters = NodeContext["parameters"];
type States = ReadonlyMap<string, object>;
type Message = { readonly type: string; readonly [field: string]: unknown };
type Effects = { readonly state?: object; readonly send?: Message | Message[]; readonly later?: Message | Message[] };
export type Schedule = (run: Run) => void;

/** One run of the implementation. Lists of nodes are separated by spaces, as in `"r1 r2"`. */
export class Run {
  /** The states of all nodes, at the start and after each step. */
  readonly history: States[];
  readonly #nodes: { readonly Client: readonly string[]; readonly Replica: readonly string[] };
  readonly #parameters: Parameters;
  readonly #sent: Message[] = [];

  constructor(parameters: Parameters) {
    this.#parameters = parameters;
    this.#nodes = { Client: ["client"], Replica: Array.from({ length: 3 * parameters.F + 1 }, (_, at) => `r${at}`) };
    const names = Object.values(this.#nodes).flat();
    this.history = [new Map(names.map((name) => [name, codeOf(name).recover({}, this.#contextOf(name))]))];
  }

  get states(): States {
    return this.history.at(-1)!;
  }

  /** The client sends its nth request, and these replicas receive it. */
  request(n: number, recipients = ""): void {
    this.#step("client", { type: "invoke", from: "client", ...invocation(n) });
    this.deliver("RequestMessage", "client", recipients, { request: requestOf(invocation(n)) });
  }

  /** Each recipient gets the latest message of each other sender that has this type and these fields. */
  deliver(type: string, senders: string, recipients: string, fields: object = {}): void {
    for (const to of namesIn(recipients))
      for (const from of namesIn(senders).filter((name) => name !== to)) {
        const wanted = Object.entries({ type, from, ...fields });
        const message = this.#sent.findLast((one) => wanted.every(([field, value]) => one[field] === value));
        if (!message) throw new Error(`${from} has sent no ${type} for ${to}`);
        this.#step(to, message);
      }
  }

  /** A Byzantine replica sends a message, given in the form of the model. */
  forge(type: string, from: string, recipients: string, fields: object): void {
    const overheard = (wanted: string) => this.#sent.filter((one) => one.type === wanted);
    for (const to of namesIn(recipients))
      this.#step(to, { type, from, ...forgery!({ type, ...fields }, overheard, this.#contextOf(from)) });
  }

  /** The view-change timer of each replica expires once. */
  suspect(replicas: string): void {
    for (const from of namesIn(replicas)) this.#step(from, { type: "suspect", from });
  }

  #step(name: string, input: Message): void {
    const step = codeOf(name).step(this.states.get(name), input as never, this.#contextOf(name));
    for (const { state = this.states.get(name)!, send = [], later = [] } of [step ?? []].flat() as Effects[]) {
      this.history.push(new Map(this.states).set(name, state));
      for (const { to: _, ...message } of [send].flat()) this.#sent.push({ ...message, from: name });
      if ([later].flat().some(({ type }) => type === "proceed")) this.#step(name, { type: "proceed", from: name });
    }
  }

  #contextOf(name: string): NodeContext {
    const kind = name === "client" ? "Client" : "Replica";
    const peers = this.#nodes[kind].filter((other) => other !== name);
    return { name, names: { [kind]: name }, peers, nodes: this.#nodes, parameters: this.#parameters };
  }
}

const codeOf = (name: string) => (name === "client" ? client : replica) as Process;
const namesIn = (list: string): readonly string[] => list.match(/\w+/g) ?? [];

/** Returns a `within` that admits the states that the schedules pass through. */
export function along(...schedules: readonly Schedule[]): NonNullable<Protocol["within"]> {
  const admitted = new Map<string, (states: States) => boolean>();
  return (states, parameters) => {
    if (!everyOrder(states, parameters)) return false;
    const key = `${parameters.F} ${parameters.Period}`;
    if (!admitted.has(key)) admitted.set(key, oneOf(schedules.flatMap((schedule) => historyOf(schedule, parameters))));
    return admitted.get(key)!(states) || "edge";
  };
}

function historyOf(schedule: Schedule, parameters: Parameters): readonly States[] {
  const run = new Run(parameters);
  try {
    schedule(run);
  } catch {
    // Faulty code may throw, or omit a message. The search reaches that step, and reports it with a trace.
  }
  return run.history;
}

/** Returns a test of whether the correct nodes are in one of these combinations of states. */
function oneOf(history: readonly States[]): (states: States) => boolean {
  /** For a node's state, the bit set of the positions in the history at which the node has it. */
  const known = new WeakMap<object, bigint>();
  const positionsOf = (name: string, state: object): bigint => {
    let positions = 0n;
    let isSame = false;
    for (const [at, states] of history.entries()) {
      if (states.get(name) !== history[at - 1]?.get(name)) isSame = isEqual(state, states.get(name));
      if (isSame) positions |= 1n << BigInt(at);
    }
    known.set(state, positions);
    return positions;
  };
  return (states) =>
    [...states].reduce((common, [name, state]) => common & (known.get(state) ?? positionsOf(name, state)), -1n) !== 0n;
}

function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (!one || !other || typeof one !== "object" || typeof other !== "object") return false;
  if ("believed" in one) {
    // The client's map of accepted results only grows, and `open` says which requests are not in it.
    const [own, others] = [one, other] as [Client["state"], Client["state"]];
    return own.believed.size === others.believed.size && isEqual(own.open, others.open);
  }
  const entries = Object.entries(one);
  return (
    entries.length === Object.keys(other).length &&
    entries.every(([key, value]) => isEqual(value, Reflect.get(other, key)))
  );
}
