/**
 * Runs one node in an operating system process. Network messages, timers and client requests become inputs to its code,
 * one at a time. Whatever a step stores is durable, and recorded in the trace, before any message leaves the node.
 */
import type { VectorClock } from "../../../base/log/index.ts";
import {
  type DiskData,
  ImplementationError,
  LiveNode,
  type NodeBackend,
  type Outgoing,
  type StepPart,
  type Timer,
  type TraceNote,
  type TypedData,
  type Wait,
  waitOf,
} from "../../protocol/runtime/index.ts";
import type { DurableLine, Identity, NodeLog, Start } from "../disk/node-log.ts";
import type { Address } from "../network/addresses.ts";
import { Link } from "../network/link.ts";
import { type Answer, NodeServer } from "../network/node-server.ts";
import { type Failure, failureOf } from "../outside/failure.ts";
import type { NodeTraces } from "../traces/node-traces.ts";
import { ClientRegistry } from "./client-registry.ts";
import { ConnectionResets, isResetFrame } from "./connection-resets.ts";
import type { CrashPoint } from "./crash-point.ts";
import { DurableData, type Written } from "./durable-data.ts";
import { InputValidator, type ReceivedInput } from "./input-validator.ts";
import { RequestTracker } from "./request-tracker.ts";
import type { System, SystemNode } from "./system.ts";
import { systemSources } from "./system-sources.ts";
import { Timers } from "./timers.ts";

/** The resources and settings that a node runs with. */
export interface NodeResources {
  readonly system: System;
  readonly own: SystemNode;
  readonly identity: Identity;
  /** The shared key that peers and clients need in order to connect. */
  readonly key: Uint8Array;
  readonly addresses: ReadonlyMap<string, Address>;
  readonly log: NodeLog<Written>;
  readonly trace: NodeTraces | undefined;
  readonly start: Start;
  readonly waits: { readonly [name: string]: Wait };
  readonly crashPoint: CrashPoint;
  /** Receives status lines for the user. */
  printLine(line: string): void;
}

export class ProcessNode implements NodeBackend {
  /** Resolves when the node has stopped, with the failure that stopped it, if any. Rejects on an internal error. */
  readonly ended: Promise<Failure | undefined>;
  readonly sources = systemSources();
  readonly #resources: NodeResources;
  readonly #name: string;
  readonly #live: LiveNode;
  readonly #validator: InputValidator;
  readonly #data: DurableData;
  readonly #timers: Timers;
  /** The input to deliver when a timer fires, by timer key. */
  readonly #timerInputs = new Map<string, TypedData>();
  readonly #entrance: NodeServer;
  readonly #links = new Map<string, Link>();
  /** By peer, for the connections to which the model's `fault disconnect` applies. */
  readonly #resets = new Map<string, ConnectionResets>();
  readonly #clients = new ClientRegistry();
  readonly #requests = new RequestTracker();
  readonly #reported = new Set<string>();
  #end: (failure: Failure | undefined) => void = () => {};
  #fail: (error: unknown) => void = () => {};
  #hasBegun = false;
  #stopped = false;

  /** Throws an `ImplementationError` if the log cannot be decoded. */
  constructor(resources: NodeResources) {
    const { own, identity, key, system, log, trace, printLine } = resources;
    this.#resources = resources;
    this.#name = own.me.name;
    this.#live = new LiveNode(own.code, own.me, this, trace && own.names, own.senders);
    this.#validator = new InputValidator(system, own);
    this.#data = new DurableData(log, system.codec);
    this.ended = new Promise((resolve, reject) => {
      this.#end = resolve;
      this.#fail = reject;
    });
    this.#timers = new Timers((key) => {
      const input = this.#timerInputs.get(key);
      this.#timerInputs.delete(key);
      if (input) this.#requests.runTimer(key, () => this.#take({ input }, false));
    });
    this.#entrance = new NodeServer(identity, key, {
      message: (from, value) => this.#onPeerMessage(from, value),
      request: (value, answer) => {
        const received = this.#validator.request(value);
        if (!received) return false;
        if ("problem" in received) answer({ client: received.client, answer: { problem: received.problem } });
        else this.#onClientRequest(received, answer);
        return true;
      },
      connected: (answer) => this.#clients.addConnection(answer),
      disconnected: (answer) => this.#clients.removeConnection(answer),
      lost: (peer) => this.#reportFailure(peer),
      printLine,
    });
  }

  /** Starts listening, recovers the state from disk, and connects to the other nodes. */
  async begin(): Promise<Failure | undefined> {
    const { addresses, log, start, system } = this.#resources;
    const address = addresses.get(this.#name);
    const failure = address ? await this.#entrance.listen(address) : undefined;
    if (failure) return failure;
    const type = log.starts.length > 0 ? "restart" : "start";
    try {
      this.#live.recover(this.#data.content);
      // Record the start only now: a node that failed to listen or recover has not run.
      log.begin(start);
      for (const { me } of system.nodes) {
        const other = addresses.get(me.name);
        if (me.name !== this.#name && other) this.#links.set(me.name, this.#call(me.name, other));
        const notices = me.name === this.#name ? undefined : system.resetNotices(this.#resources.own.me, me);
        const notify = () => {
          for (const input of notices ?? []) this.#take({ input }, true);
        };
        if (notices) this.#resets.set(me.name, new ConnectionResets(type === "restart", notify));
      }
      this.#hasBegun = true;
      this.#live.apply(this.#live.computeStep({ type, from: this.#name }));
      return undefined;
    } catch (problem) {
      return this.#failureOf(problem);
    }
  }

  /** Shuts down cleanly. Nothing needs to be synced, because no message depends on data that is not yet durable. */
  stop(failure?: Failure): void {
    if (this.#stopped) return;
    this.#disconnect();
    try {
      this.#resources.trace?.close();
      this.#resources.log.close();
      this.#end(failure);
    } catch (error) {
      this.#end(failure ?? failureOf("trace", `${this.#name} cannot finish its trace`, error));
    }
  }

  /** Stops as if the process were killed, without writing or closing anything. */
  crash(): void {
    this.#disconnect();
    this.#end(undefined);
  }

  #disconnect(): void {
    this.#stopped = true;
    this.#timers.stopAll();
    this.#entrance.close();
    for (const link of this.#links.values()) link.close();
  }

  #call(peer: string, address: Address): Link {
    const { identity, key, printLine } = this.#resources;
    const { protocol, nodes } = identity;
    const hello = { protocol, nodes, from: this.#name, to: peer };
    return new Link(address, key, hello, {
      up: () => {
        printLine(`is connected to ${peer}`);
        this.#resets.get(peer)?.opened(this.#links.get(peer)!);
      },
      down: () => {
        printLine(`has lost its connection to ${peer}`);
        this.#resets.get(peer)?.closed();
        this.#reportFailure(peer);
      },
      refused: (reason) => printLine(`was rejected by ${peer}: ${reason}`),
    });
  }

  // ------------------------------------------------------------------------------------------------------ inputs

  #onPeerMessage(from: string, value: unknown): boolean {
    if (this.#resets.has(from) && isResetFrame(value)) {
      this.#resets.get(from)!.notify();
      return true;
    }
    const received = this.#validator.message(value, from);
    if (typeof received === "string") this.#reportOnce(`rejects a message from ${from}: ${received}`);
    else this.#take(received, true);
    return typeof received !== "string";
  }

  #onClientRequest(received: ReceivedInput, answer: Answer): void {
    const { input, confirm, id } = received;
    this.#clients.remember(input.from, answer);
    const step = () => this.#take(received, this.#resources.system.outside.isMessage(input.type));
    const report = (progress: object) => {
      if (confirm && !this.#stopped) answer({ client: input.from, answer: { taken: true, id, ...progress } });
    };
    if (id !== undefined) this.#requests.runRequest(report, step);
    else report({ problem: step() });
  }

  /**
   * Notifies the code's failure detector of a closed connection. A dead process closes its connections, whereas a slow
   * one does not. Either direction counts, because it may be the only one established so far.
   */
  #reportFailure(peer: string): void {
    const report = this.#resources.own.code.detector?.(peer);
    if (report) this.#take({ input: { ...report, from: this.#name } }, false);
  }

  /**
   * Delivers an input to the code. Inputs are ignored until the node has started. Returns the error message if the code
   * threw.
   */
  #take(
    { input, clock }: ReceivedInput | { readonly input: TypedData; readonly clock?: VectorClock },
    isMessage: boolean,
  ): string | undefined {
    if (this.#stopped || !this.#hasBegun) return undefined;
    // Receiving a message establishes causality, even if it changes nothing.
    if (clock) this.#resources.trace?.mergeClock(clock);
    let call: ReturnType<LiveNode["computeStep"]> | undefined;
    try {
      call = this.#live.computeStep(input);
      if (call.after !== call.before) this.#requests.noteEffect();
      this.#live.apply(call, isMessage);
    } catch (problem) {
      if (!call && problem instanceof ImplementationError) {
        // The step had no effect, so treat the input as lost.
        this.#reportOnce([this.#withoutNodeName(problem), ...problem.details].join("; "));
        return this.#withoutNodeName(problem);
      }
      this.#halt(problem);
    }
    return undefined;
  }

  /** Stops the node immediately. After a disk error, it must not continue as if the write were durable. */
  #halt(problem: unknown): void {
    this.#disconnect();
    try {
      this.#end(this.#failureOf(problem));
    } catch (internalError) {
      this.#fail(internalError);
    }
  }

  #failureOf(problem: unknown): Failure {
    if (problem instanceof ImplementationError)
      return { about: "protocol", failure: problem.message, hint: problem.details.join("; ") || undefined };
    if (problem instanceof Error && "syscall" in problem)
      return failureOf("data", `${this.#name} cannot write its data`, problem);
    throw problem;
  }

  /** Removes the node's name from the start of a message, because status lines already show it. */
  #withoutNodeName({ message }: ImplementationError): string {
    const name = this.#name;
    const own = [`${name}: `, `${name} `].find((beginning) => message.startsWith(beginning)) ?? "";
    return message.slice(own.length);
  }

  /** Reports each distinct message only once, so that a repeated error does not flood the terminal. */
  #reportOnce(text: string): void {
    if (!this.#reported.has(text)) this.#resources.printLine(text);
    this.#reported.add(text);
  }

  // ------------------------------------------------------------------------------------------------ step effects

  isUp(): boolean {
    if (!this.#stopped && this.#resources.crashPoint()) this.crash();
    return !this.#stopped;
  }

  write(change: StepPart & { readonly kind: "store" }, disk: DiskData, notes: readonly TraceNote[]): void {
    const lines = notes.flatMap((note) => this.#stamp(note));
    this.#requests.noteEffect();
    this.#data.write(change, disk, lines);
    if (lines.length > 0 && this.isUp()) this.#resources.trace?.write(lines);
  }

  note(note: TraceNote): void {
    this.#resources.trace?.write(this.#stamp(note));
  }

  send({ to, message }: Outgoing): void {
    const { system, trace } = this.#resources;
    const node = system.nodeCalled(to);
    // A node that implements several processes needs to know which one is the receiver.
    const reported = node && node.kinds.length > 1 ? { ...message, to } : message;
    const packed = { message: system.codec.send(reported), ...(trace ? { clock: trace.clock } : {}) };
    const receiver = node?.me.name;
    this.#requests.noteEffect();
    if (node) this.#requests.noteMessageToNode();
    if (receiver === undefined) this.#clients.answer(to, packed);
    else if (receiver === this.#name) setImmediate(() => this.#onPeerMessage(receiver, packed));
    else {
      const link = this.#links.get(receiver);
      if (link && !link.send(packed)) this.#resets.get(receiver)?.dropped(link);
    }
  }

  later({ key, input }: Timer, after: unknown): void {
    if (after === null) {
      this.#timerInputs.delete(key);
      this.#timers.stop(key);
      this.#requests.noteTimer(key, undefined);
      return;
    }
    this.#timerInputs.set(key, input);
    const wait = waitOf(after, this.#resources.waits);
    this.#timers.start(key, wait);
    this.#requests.noteTimer(key, wait[1]);
  }

  #stamp(note: TraceNote): readonly DurableLine[] {
    const { trace, log } = this.#resources;
    return trace?.stamp(note, log.starts.length + 1) ?? [];
  }
}
