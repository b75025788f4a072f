/** A cluster without sockets, files or real time. Its nodes validate, encode, limit and log their data as real ones do. */
import type { Protocol } from "lockstep";
import { files } from "../../../src/api/model-file.ts";
import { DataLimit, maxMessageSize } from "../../../src/conformance/cluster/node/data-limit.ts";
import { InputValidator } from "../../../src/conformance/cluster/node/input-validator.ts";
import { type System, type SystemNode, systemOf } from "../../../src/conformance/cluster/node/system.ts";
import { systemSources } from "../../../src/conformance/cluster/node/system-sources.ts";
import {
  type ClientAction,
  LiveNode,
  type NodeBackend,
  type ObjectOperation,
  type Outgoing,
  type StepCall,
  type TypedData,
  WorkloadClient,
  waitOf,
} from "../../../src/conformance/protocol/runtime/index.ts";
import { disk } from "../../../src/host/host.ts";
import { protocolModels } from "../../../src/runs/protocol-runs.ts";
import { modelPathOf } from "../../unit/conformance/simulation/simulators.ts";

const systems = new Map<string, System>();

export async function systemOfBundled(name: string) {
  const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
  if (!systems.has(name)) {
    const definition = { model: modelPathOf(protocol), protocol };
    systems.set(name, systemOf(protocol, protocolModels(definition, { set: [], fault: [] }, { ...files, ...disk })));
  }
  return { protocol, system: systems.get(name)! };
}

interface Node {
  readonly live: LiveNode;
  readonly validator: InputValidator;
  readonly limit: DataLimit | undefined;
}

export class MemoryCluster {
  /** What a real node would report: a failed step, a rejected or oversized message, or its own end. */
  readonly problems = new Set<string>();
  /** The requests that the workload has sent. */
  readonly sent: Outgoing[] = [];
  readonly #protocol: Protocol;
  readonly #maxData: number;
  readonly #nodes = new Map<string, Node>();
  readonly #disks = new Map<string, Record<string, unknown[]>>();
  /** The events of each millisecond. */
  readonly #events = new Map<number, (() => void)[]>();
  #system: System;
  #onAnswer: (answer: Outgoing) => void = () => {};
  #now = 0;
  #seed = 1;
  #clients = 0;

  constructor(protocol: Protocol, system: System, maxData = 2 ** 24) {
    this.#protocol = protocol;
    this.#system = system;
    this.#maxData = maxData;
    this.restart();
  }

  stateOf = (name: string): unknown => this.#nodes.get(name)?.live.state;

  kill = (name: string): boolean => this.#nodes.delete(name);

  /** Restarts all nodes from their disks. */
  restart(system = this.#system): void {
    this.#system = system;
    this.#events.clear();
    for (const own of system.nodes) this.#start(own);
    this.run(1500);
  }

  run(duration: number, isDone = () => false): void {
    for (const end = this.#now + duration; this.#now < end && !isDone(); this.#events.delete(this.#now++))
      for (const event of this.#events.get(this.#now) ?? []) event();
  }

  /** Returns the error that the client gets, if any. */
  request({ to, message }: Outgoing): string | undefined {
    const node = this.#nodes.get(this.#system.nodeCalled(to)!.me.name);
    const received = node?.validator.request({ client: message.from, request: { message } });
    return received && (received.problem ?? received.mismatch ?? this.#take(node, received.input, "request"));
  }

  /** Sends a request, and returns its error or the first answer. */
  ask(to: string, message: Outgoing["message"]): unknown {
    let first: unknown;
    this.#onAnswer = (answer) => {
      first ??= answer.message;
    };
    first = this.request({ to, message });
    this.run(5000, () => first !== undefined);
    return first;
  }

  /** Runs the workload once, as a new client. Returns its result, or undefined if it has none within a minute. */
  perform(operation?: ObjectOperation): unknown {
    const { nodes, parameters } = this.#system.nodes[0]!.me;
    const client = new WorkloadClient({
      ...{ name: `user${++this.#clients}`, workload: this.#protocol.workload!, operations: 1, nodes, parameters },
      ...{ recipients: [...this.#nodes.keys()], random: this.#random, fresh: () => 0 },
      operationSource: operation && { next: () => operation, ended() {} },
    });
    let latest: ClientAction;
    const act = (action: ClientAction | undefined) => {
      if (!action) return;
      latest = action;
      if (action.within !== undefined) this.#after(action.within, () => latest === action && act(client.timeOut()));
      if (!action.ask) return;
      this.sent.push(action.ask);
      this.request(JSON.parse(JSON.stringify(action.ask)));
    };
    this.#onAnswer = (answer) => act(client.receive(answer));
    act(client.begin());
    this.run(60_000, () => client.isDone);
    client.abandon(false);
    return latest.historyLines.at(-1)?.result;
  }

  #random = (): number => {
    this.#seed = (this.#seed * 48271) % (2 ** 31 - 1);
    return this.#seed / 2 ** 31;
  };

  #after(delay: number, event: () => void): void {
    const time = this.#now + Math.ceil(delay);
    if (!this.#events.get(time)?.push(event)) this.#events.set(time, [event]);
  }

  #start(own: SystemNode): void {
    const { capacity, codec, nodes, waits } = this.#system;
    const maxData = this.#maxData;
    const me = { ...own.me, maxMessageSize: maxMessageSize(maxData, capacity ? nodes.length : 1) };
    const type = this.#disks.has(me.name) ? "restart" : "start";
    const stored = this.#disks.get(me.name) ?? {};
    this.#disks.set(me.name, stored);
    const timers = new Map<string, object>();
    const backend: NodeBackend = {
      sources: { ...systemSources(), random: this.#random },
      isUp: () => true,
      note() {},
      misaddressed: ({ message }) => void this.problems.add(message),
      write({ fields, items }) {
        codec.store({ fields, items });
        Object.assign(stored, fields);
        for (const [name, added] of Object.entries(items)) stored[name] = [...(stored[name] ?? []), ...added];
      },
      send: (outgoing) => this.#send(me.name, outgoing, me.maxMessageSize),
      later: (timer, after) => {
        timers.set(timer.key, timer);
        if (after === null) return;
        const [least, most] = waitOf(after, waits);
        const fire = () => timers.get(timer.key) === timer && this.#take(node, timer.input, "timer");
        this.#after(least + this.#random() * (most - least), fire);
      },
    };
    const node: Node = {
      live: new LiveNode(own.code, me, backend, own.names, own.senders),
      validator: new InputValidator(this.#system, own, me.maxMessageSize),
      limit: capacity && new DataLimit({ capacity, me, maxData, hasRestarted: false, now: () => 0, printLine() {} }),
    };
    this.#nodes.set(me.name, node);
    node.live.recover(JSON.parse(JSON.stringify(stored)));
    this.#take(node, { type, from: me.name }, "timer");
  }

  #send(from: string, { to, message }: Outgoing, maxSize: number): void {
    const receiver = this.#system.nodeCalled(to);
    const text = JSON.stringify(this.#system.codec.send(receiver?.kinds[1] ? { ...message, to } : message));
    this.#after(1, () => {
      if (!receiver) return this.#onAnswer({ to, message: JSON.parse(text) });
      const node = this.#nodes.get(receiver.me.name);
      const isTooLarge = Buffer.byteLength(text) > maxSize;
      const received = isTooLarge ? "too large" : node?.validator.message({ message: JSON.parse(text) }, from);
      if (typeof received === "string") this.problems.add(`${message.type} is lost: ${received}`);
      else if (node) this.#take(node, received.input, "message");
    });
  }

  #take(node: Node, input: TypedData, origin: "request" | "message" | "timer"): string | undefined {
    const { live, limit } = node;
    if (this.#nodes.get(live.me.name) !== node) return undefined;
    let call: StepCall | undefined;
    try {
      call = live.computeStep(input);
      const refusal = origin === "request" && limit?.admit(call);
      if (refusal) return refusal.reason;
      limit?.follow(call);
      live.apply(call, origin === "message");
    } catch ({ message }) {
      if (!call && origin === "request") return message;
      if (call) this.kill(live.me.name);
      this.problems.add(`${input.type} ${call ? "ends a node" : "fails"}: ${message}`);
    }
    return undefined;
  }
}
