/**
 * Runs one node in an operating system process. Network messages, timers and client requests become inputs to its code,
 * one at a time. Whatever a step stores is durable, and recorded in the trace, before any message leaves the node.
 */

import type { VectorClock } from "../../../base/log/index.ts";
import { errorText, isError } from "../../../base/support/index.ts";
import {
  ImplementationError,
  LiveNode,
  LostStateError,
  type NodeBackend,
  type Outgoing,
  partsOfStep,
  type StepCall,
  type StorePart,
  type Timer,
  type TraceNote,
  type TypedData,
  type Wait,
  waitOf,
} from "../../protocol/runtime/index.ts";
import type { DurableLine, NodeLog, Start } from "../disk/node-log.ts";
import { flushChannels } from "../network/channel.ts";
import { type Answer, type ConnectionHandlers, NodeServer, quotasFor } from "../network/node-server.ts";
import { type Failure, failureOf } from "../outside/failure.ts";
import type { NodeTraces } from "../traces/node-traces.ts";
import { ClientRegistry } from "./client-registry.ts";
import { type ControlRequest, controlShape, type NodeReport, StateSnapshot, statusOf } from "./control.ts";
import { DataLimit, type Refusal } from "./data-limit.ts";
import { DurableData, type Written } from "./durable-data.ts";
import { EffectQueue } from "./effect-queue.ts";
import { GroupCommit } from "./group-commit.ts";
import { InputValidator, type ReceivedInput } from "./input-validator.ts";
import { type PeerLinkSettings, PeerLinks } from "./peer-links.ts";
import { RequestTracker } from "./request-tracker.ts";
import { systemSources } from "./system-sources.ts";
import { Timers } from "./timers.ts";

/** Injects a crash for tests, between two effects or between an effect and a message. */
export interface CrashPoint {
  /** The number of effects and messages before the crash. */
  readonly dieAfter?: number | undefined;
  /** Kills the process. Without it, only this node stops. */
  die?(): void;
}

/** The resources and settings that a node runs with. */
export interface NodeResources extends PeerLinkSettings, CrashPoint {
  readonly log: NodeLog<Written>;
  readonly trace: NodeTraces | undefined;
  readonly start: Start;
  readonly waits: { readonly [name: string]: Wait };
  readonly maxData: number;
}

/** The status line that follows the first error that has cost the node an input. A cluster counts it as a failure. */
export const lostInputLine = "has lost an input because of this error";

const peerHint = "restart every node with a larger `--max-data`, and with a longer `--wait` if they then time out";

export class ProcessNode implements NodeBackend {
  /** Resolves when the node has stopped, with the failure that stopped it, if any. Rejects on an internal error. */
  readonly ended: Promise<Failure | undefined>;
  readonly sources = systemSources();
  readonly #resources: NodeResources;
  readonly #name: string;
  readonly #live: LiveNode;
  readonly #validator: InputValidator;
  readonly #data: DurableData;
  /** Absent if the protocol has no `capacity`, or the node is Byzantine. */
  readonly #limit: DataLimit | undefined;
  /** The last warning of `#limit` that each client connection has received. */
  readonly #warned = new WeakMap<Answer, string>();
  readonly #timers: Timers;
  /** The input to deliver when a timer fires, by timer key. Each start of a timer has its own entry. */
  readonly #timerInputs = new Map<string, { readonly input: TypedData }>();
  readonly #entrance: NodeServer;
  readonly #links: PeerLinks;
  readonly #batch: GroupCommit;
  /** Every call of `#batch` that a step causes goes through this queue. */
  readonly #effects = new EffectQueue((problem) => this.#halt(problem));
  readonly #clients = new ClientRegistry();
  readonly #requests = new RequestTracker();
  readonly #snapshot = new StateSnapshot();
  readonly #reported = new Set<string>();
  #end: (failure: Failure | undefined) => void = () => {};
  #fail: (error: unknown) => void = () => {};
  #effectCount = 0;
  #hasBegun = false;
  #stopped = false;

  /** Throws an `ImplementationError` if the log cannot be decoded. */
  constructor(resources: NodeResources) {
    const { own, identity, key, system, log, trace, maxData, maxMessageSize, printLine } = resources;
    this.#resources = resources;
    this.#name = own.me.name;
    const me = { ...own.me, maxMessageSize };
    this.#live = new LiveNode(own.code, me, this, trace && own.names, own.senders);
    this.#validator = new InputValidator(system, own, maxMessageSize);
    this.#data = new DurableData(log, system.codec, system.dataVersion);
    const capacity = own.names.parts.length > 0 ? system.capacity : undefined;
    const hasRestarted = log.starts.length > 0;
    const now = () => performance.now();
    this.#limit = capacity && new DataLimit({ capacity, me: own.me, maxData, hasRestarted, now, printLine });
    this.#links = new PeerLinks(resources, {
      reached: (peer, size) => this.#limit?.notePeer(peer, size),
      lost: (peer) => this.#reportFailure(peer),
      notice: (input) => this.#take({ input }, true),
    });
    this.#batch = new GroupCommit({
      sync: () => {
        flushChannels(); // Earlier messages need not wait for this sync.
        this.#data.sync();
      },
      log: (lines) => trace?.write(lines),
      fail: (problem) => this.#halt(problem),
    });
    this.ended = new Promise((resolve, reject) => {
      this.#end = resolve;
      this.#fail = reject;
    });
    this.#timers = new Timers((key) => {
      const timer = this.#timerInputs.get(key);
      // A timer waits for the earlier effects, or a periodic one could add to them faster than they are performed.
      this.#effects.run(() => {
        if (!timer || this.#timerInputs.get(key) !== timer) return; // It was stopped or restarted while it waited.
        this.#timerInputs.delete(key);
        this.#limit?.noteExpiry(key);
        this.#requests.runTimer(key, () => this.#take({ input: timer.input }, false));
      });
    });
    const handlers: ConnectionHandlers = {
      message: (from, value) => this.#onPeerMessage(from, value),
      request: (value, answer) => {
        const asked = controlShape(value);
        if (asked) {
          this.#onControl(asked.client, asked.request, answer);
          return true;
        }
        const received = this.#validator.request(value);
        if (!received) return false;
        if ("problem" in received) answer({ client: received.client, answer: { problem: received.problem } });
        else this.#onClientRequest(received, answer);
        return true;
      },
      connected: (answer) => this.#clients.addConnection(answer),
      disconnected: (answer) => this.#clients.removeConnection(answer),
      lost: (peer) => this.#reportFailure(peer),
      isCut: this.#links.isCut,
      size: () => this.#limit?.size,
      printLine,
    };
    this.#entrance = new NodeServer(identity, key, handlers, quotasFor(maxMessageSize));
  }

  /** Whether this is the first start since `wipe` erased the node's data. */
  get isWiped(): boolean {
    return this.#data.isWiped;
  }

  /** Starts listening, recovers the state from disk, and connects to the other nodes. */
  async begin(): Promise<Failure | undefined> {
    const { addresses, log, start, own } = this.#resources;
    const address = addresses.get(this.#name);
    const failure = address ? await this.#entrance.listen(address) : undefined;
    if (failure) return failure;
    const { isWiped } = this;
    const type = log.starts.length > 0 && !isWiped ? "restart" : "start";
    try {
      this.#live.recover(this.#data.content);
      // Record the start only now: a node that failed to listen or recover has not run.
      log.begin(start);
      this.#links.open(log.starts.length > 0);
      this.#hasBegun = true;
      // To the model, a wiped node restarts with its old data, and then takes a step that changes every variable.
      if (isWiped) for (const { process } of own.names.parts) this.note({ fault: "restart", node: process });
      const call = this.#live.computeStep({ type, from: this.#name });
      this.#limit?.follow(call);
      this.#live.apply({ ...call, isAfterWipe: isWiped });
      this.#effects.run(() => this.#batch.commit());
      return this.#stopped ? this.ended : undefined;
    } catch (problem) {
      this.#effects.discard();
      this.#batch.discard();
      return this.#failureOf(problem);
    }
  }

  /** Shuts down cleanly. `ended` resolves when that is done. */
  stop(): void {
    this.#finish(() => {
      this.#disconnect();
      try {
        this.#resources.trace?.close();
        this.#resources.log.close();
        this.#end(undefined);
      } catch (error) {
        this.#end(failureOf("trace", `${this.#name} cannot finish its trace`, error));
      }
    });
  }

  /** Stops as if the process were killed, without writing or closing anything. */
  crash(): void {
    this.#disconnect();
    this.#end(undefined);
  }

  /** Takes no more steps, completes all effects so far, and then calls `end`. A disk error halts the node instead. */
  #finish(end: () => void): void {
    if (this.#stopped) return;
    this.#stopped = true;
    try {
      this.#endBatch();
      this.#effects.run(end);
    } catch (problem) {
      this.#halt(problem);
    }
  }

  #disconnect(): void {
    this.#stopped = true;
    this.#effects.discard();
    this.#batch.discard();
    this.#timers.stopAll();
    this.#entrance.close();
    this.#links.close();
  }

  // ------------------------------------------------------------------------------------------------------ inputs

  #onPeerMessage(from: string, value: unknown): boolean {
    if (this.#links.handleReset(from, value)) return true;
    const received = this.#validator.message(value, from);
    if (typeof received === "string") this.#reportLostInput(`rejects a message from ${from}: ${received}`);
    else {
      if (from !== this.#name) this.#limit?.notePeer(from, received.size);
      this.#take(received, true);
    }
    return typeof received !== "string";
  }

  #onClientRequest(received: ReceivedInput, answer: Answer): void {
    const { input, confirm, id, attempt, mismatch } = received;
    this.#clients.remember(input.from, answer);
    const isMessage = this.#resources.system.outside.isMessage(input.type);
    if (mismatch !== undefined && !confirm) {
      const refusal: Refusal = { reason: mismatch, isTemporary: false };
      answer({ client: input.from, answer: attempt === undefined ? { problem: mismatch } : { attempt, refusal } });
    }
    const step = () => this.#take(received, isMessage, (call) => this.#admit(call, received, answer));
    const report = (progress: object) => {
      if (confirm && !this.#stopped)
        this.#deliver(() => answer({ client: input.from, answer: { taken: true, id, ...progress } }));
    };
    if (mismatch !== undefined) report({ problem: mismatch, refused: true });
    else if (id !== undefined) this.#requests.runRequest(report, step);
    else report({ problem: step() });
  }

  /** Checks the step of a client's request against the data limit, and tells the client what it needs to know. */
  #admit(call: StepCall, { input, attempt }: ReceivedInput, answer: Answer): Refusal | undefined {
    const limit = this.#limit;
    const refusal = limit?.admit(call);
    if (attempt === undefined) return refusal;
    const tell = (notice: object) => this.#deliver(() => answer({ client: input.from, answer: notice }));
    const warning = limit?.warning;
    if (warning !== undefined && this.#warned.get(answer) !== warning) {
      this.#warned.set(answer, warning);
      tell({ warning });
    }
    if (refusal || this.#onlyAnswers(call)) tell({ attempt, refusal });
    return refusal;
  }

  /** Whether the only effects of a call are messages to the client that asked, as in a redirect. */
  #onlyAnswers({ input, before, after, steps }: StepCall): boolean {
    if (after !== before) return false;
    return steps
      .flatMap((step) => partsOfStep(step, this.#name))
      .every(
        (part) =>
          part.kind === "state" || (part.kind === "send" && [part.message.to].flat().every((to) => to === input.from)),
      );
  }

  #onControl(client: string, { control, peers, offset = 0 }: ControlRequest, answer: Answer): void {
    const { own, identity } = this.#resources;
    const links = this.#links;
    for (const peer of identity.nodes.filter((node) => node !== this.#name && peers.includes(node))) {
      if (control === "heal") links.heal(peer);
      if (control !== "cut") continue;
      links.cut(peer);
      this.#entrance.dropPeer(peer);
    }
    const status = control === "status" ? statusOf(own, this.#live.state) : {};
    const snapshot = control === "state" ? this.#snapshot.pieceAt(offset, own, this.#live.state) : {};
    const report: NodeReport = { cut: links.cutPeers, connected: links.connectedPeers, ...status, ...snapshot };
    this.#deliver(() => answer({ client, answer: { report } }));
  }

  /**
   * Notifies the code's failure detector of a closed connection. A dead process closes its connections, whereas a slow
   * one does not. Either direction counts, because it may be the only one established so far.
   */
  #reportFailure(peer: string): void {
    let report: TypedData | undefined;
    try {
      report = this.#resources.own.code.detector?.(peer);
    } catch (problem) {
      this.#reportLostInput(`\`detector\` throws ${errorText(problem)}`);
    }
    if (report) this.#take({ input: { ...report, from: this.#name } }, false);
  }

  /**
   * Delivers an input to the code. Inputs are ignored until the node has started. Returns the error message if the code
   * threw, or the reason if `admit` has refused the step.
   */
  #take(
    { input, clock }: ReceivedInput | { readonly input: TypedData; readonly clock?: VectorClock },
    isMessage: boolean,
    admit?: (call: StepCall) => Refusal | undefined,
  ): string | undefined {
    if (this.#stopped || !this.#hasBegun) return undefined;
    // Receiving a message establishes causality, even if it changes nothing.
    if (clock) this.#resources.trace?.mergeClock(clock);
    let call: ReturnType<LiveNode["computeStep"]> | undefined;
    try {
      call = this.#live.computeStep(input);
      const refusal = admit?.(call);
      if (refusal) return refusal.reason;
      this.#limit?.follow(call);
      if (call.after !== call.before) this.#requests.noteEffect();
      this.#live.apply(call, isMessage);
    } catch (problem) {
      if (!call && problem instanceof ImplementationError && !(problem instanceof LostStateError)) {
        // The step had no effect, so treat the input as lost.
        this.#reportLostInput([this.#withoutNodeName(problem), ...problem.details].join("; "));
        return this.#withoutNodeName(problem);
      }
      // The earlier steps of the batch are not at fault.
      if (problem instanceof ImplementationError) this.#finish(() => this.#halt(problem));
      else this.#halt(problem);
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
    if (isError(problem) && "syscall" in problem)
      return failureOf("data", `${this.#name} cannot write its data`, problem);
    throw problem;
  }

  /** Removes the node's name from the start of a message, because status lines already show it. */
  #withoutNodeName({ message }: ImplementationError): string {
    const name = this.#name;
    const own = [`${name}: `, `${name} `].find((beginning) => message.startsWith(beginning)) ?? "";
    return message.slice(own.length);
  }

  #reportLostInput(error: string): void {
    this.#reportOnce(error);
    this.#reportOnce(lostInputLine);
  }

  /** Reports each distinct message only once, so that a repeated error does not flood the terminal. */
  #reportOnce(text: string, key = text): void {
    if (!this.#reported.has(key)) this.#resources.printLine(text);
    this.#reported.add(key);
  }

  // ------------------------------------------------------------------------------------------------ step effects

  isUp(): boolean {
    const { dieAfter = Number.POSITIVE_INFINITY, die } = this.#resources;
    if (this.#effectCount++ >= dieAfter) this.#finish(die ?? (() => this.crash()));
    return !this.#stopped;
  }

  write(change: StorePart, notes: readonly TraceNote[]): void {
    const lines = notes.flatMap((note) => this.#stamp(note));
    this.#requests.noteEffect();
    const record = this.#data.encode(change);
    this.#effects.run(() => this.#data.write(change, [...this.#batch.noteWrite(lines), ...lines], record));
    if (lines.length > 0 && this.isUp()) this.#log(lines);
  }

  note(note: TraceNote): void {
    this.#log(this.#stamp(note));
  }

  send({ to, message }: Outgoing): void {
    const { system, trace } = this.#resources;
    const node = system.nodeCalled(to);
    const receiver = node?.me.name;
    const isPeer = receiver !== undefined && receiver !== this.#name;
    const isReliable = !system.mayLose(message.type);
    this.#requests.noteEffect();
    if (node) this.#requests.noteMessageToNode();
    // Messages for a peer that is down tend to be large, because it lags behind, so they are not even encoded.
    if (isPeer && this.#links.dropsMessage(receiver, isReliable)) return;
    // A node that implements several processes needs to know which one is the receiver.
    const reported = node && node.kinds.length > 1 ? { ...message, to } : message;
    const packed = {
      message: system.codec.send(reported),
      clock: trace?.clock,
      size: isPeer ? this.#limit?.size : undefined,
    };
    const onOversized = (reason: string) => {
      const text = `cannot send \`${message.type}\` to ${to}: ${reason}; ${node ? peerHint : "send the data in pieces"}`;
      this.#reportOnce(text, `oversized ${message.type} ${receiver}`);
      if (!node) this.#clients.answer(to, { oversized: text, type: message.type });
    };
    if (isPeer) this.#deliver(this.#links.prepareSend(receiver, packed, isReliable, onOversized));
    else if (node) setImmediate(() => this.#effects.run(() => this.#onPeerMessage(this.#name, packed)));
    else this.#deliver(() => this.#clients.answer(to, packed, onOversized));
    // A crash loses all messages of a batch, even if its later writes survive, and a held message could cross a reset.
    if (isReliable || (isPeer && this.#links.reportsResets(receiver))) this.#endBatch();
  }

  /** A request that was stored before `requests` were declared may name no client, and is replayed at every start. */
  misaddressed(error: ImplementationError): void {
    if (!this.#resources.system.requests) throw error;
    if (this.#resources.log.starts.length > 0) this.#reportOnce(this.#withoutNodeName(error));
    else this.#reportLostInput(this.#withoutNodeName(error));
  }

  later({ key, input }: Timer, after: unknown): void {
    if (after === null) {
      this.#timerInputs.delete(key);
      this.#timers.stop(key);
      this.#requests.noteTimer(key, undefined);
      return;
    }
    this.#timerInputs.set(key, { input });
    const declared = waitOf(after, this.#resources.waits);
    const wait = this.#limit?.extended(key, after, declared) ?? declared;
    this.#timers.start(key, wait);
    this.#requests.noteTimer(key, wait[1]);
  }

  #log(lines: readonly DurableLine[]): void {
    if (lines.length > 0) this.#effects.run(() => this.#batch.log(lines));
  }

  /** Calls `send` once all earlier writes are durable. */
  #deliver(send: () => void): void {
    this.#effects.run(() => this.#batch.send(send));
  }

  /** Completes the effects so far. Later ones wait until the operating system has the messages. */
  #endBatch(): void {
    this.#effects.run(() => {
      this.#batch.commit();
      flushChannels();
      this.#effects.pause();
    });
  }

  #stamp(note: TraceNote): readonly DurableLine[] {
    const { trace, log } = this.#resources;
    return trace?.stamp(note, log.starts.length + 1) ?? [];
  }
}
