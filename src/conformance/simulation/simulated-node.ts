/** A node in a simulated run: its implementation, its disk, which survives a crash, and its timers, which do not. */
import type { TraceLog } from "../../base/log/index.ts";
import { type Call, effectsOf } from "../protocol/definition/index.ts";
import {
  type Code,
  canonicalText,
  type DiskData,
  diskAfter,
  type HeldMessage,
  ImplementationError,
  LiveNode,
  type ModelNames,
  type NodeBackend,
  type Outgoing,
  type Self,
  type Sources,
  type StepCall,
  type StorePart,
  type Timer,
  type TraceNote,
  type TypedData,
  variablesText,
} from "../protocol/runtime/index.ts";
import type { RunEvent } from "./event-log.ts";
import { LivelockDetector } from "./livelock-detector.ts";
import type { InFlight } from "./simulated-network.ts";

export interface NodePlan {
  readonly me: Self;
  readonly code: Code;
  readonly names: ModelNames;
  /** For a node that implements several processes: which of them sends each message type. */
  readonly senders: ReadonlyMap<string, string>;
}

/** The services that the simulation provides to a node. */
export interface NodeEnvironment {
  readonly log: TraceLog | undefined;
  now(): number;
  /** The virtual clock and the seeded random source, for the readings of the code. */
  readonly sources: Sources;
  send(outgoing: Outgoing, runEvent: RunEvent): void;
  /**
   * Calls `runOut` when the timer expires, and retries shortly afterwards as long as it returns true (the node cannot
   * handle it yet). Returns the longest delay that the timer could have had.
   */
  startTimer(node: string, after: unknown, runOut: () => boolean): number;
  /** Records the start of a step in the event log. */
  recordEvent(node: SimulatedNode, what: RunEvent["what"], cause?: number): RunEvent;
  /** Called before a step that a crash after `effects` of its effects would tear without losing a message. */
  mayTear(node: SimulatedNode, effects: number): void;
  /** Called after a step has taken effect. */
  stepped(node: SimulatedNode, runEvent: RunEvent): void;
  /** Called if a traced step has modified a variable of the model, or stored data, in place. */
  modified(node: SimulatedNode, input: TypedData, what: "variable" | "disk"): void;
  /** Called if the node crashed in the middle of a step. */
  crashed(node: SimulatedNode): void;
  lost(message: Outgoing): void;
  /** Whether the model allows a crash to lose a held message. `isUnhandled` is true if the trace can show the loss. */
  mayLoseHeld(type: string, isUnhandled: boolean): boolean;
}

interface RunningTimer {
  readonly type: string;
  maxDelay: number;
  /** False once the timer has expired, or has been restarted, cancelled or lost in a crash. */
  isRunning(): boolean;
}

/**
 * Finds a write that follows a write or a message of the same call, and that no message follows. Returns the number of
 * effects before it, as `isUp` counts them.
 */
function effectsBeforeLateWrite({ steps }: Pick<Call, "steps">): number | undefined {
  const at = steps.findLastIndex(({ store, append }) => store || append);
  if (at <= 0 || effectsOf({ steps: steps.slice(at) }).sent.length > 0) return undefined;
  const { sent, written, timers } = effectsOf({ steps: steps.slice(0, at) });
  return sent.length + written.length > 0 ? at + sent.length + timers.length : undefined;
}

export class SimulatedNode implements NodeBackend {
  readonly plan: NodePlan;
  readonly sources: Sources;
  isPaused = false;
  /** If set, the node crashes during its next step, after this many effects. */
  crashAfter: number | undefined;
  /** The input types for which the code has started a timer. They are not injected at random. */
  readonly timed = new Set<string>();
  /** The nodes that the failure detector has reported to this node. */
  readonly reported = new Set<string>();
  readonly #environment: NodeEnvironment;
  #live: LiveNode | undefined;
  #disk: DiskData = {};
  /** In a traced run, the text of the disk as it was last written. */
  #diskText: string | undefined;
  /** For each timer key, its latest start. The expiry of any other start is stale. */
  readonly #timers = new Map<string, RunningTimer>();
  /** The keys of the running timers that have no delay, in the order of their expiry. */
  readonly #immediate = new Set<string>();
  readonly #livelock = new LivelockDetector();
  #runEvent: RunEvent | undefined;
  /** The messages that the node held when its current step began. */
  #heldBefore: readonly HeldMessage[] = [];

  constructor(plan: NodePlan, environment: NodeEnvironment) {
    this.plan = plan;
    this.sources = environment.sources;
    this.#environment = environment;
  }

  get name(): string {
    return this.plan.me.name;
  }

  get condition(): "up" | "down" | "paused" {
    return !this.#live ? "down" : this.isPaused ? "paused" : "up";
  }

  get heldMessages(): readonly HeldMessage[] {
    return this.#live?.heldMessages ?? [];
  }

  get timers(): readonly Readonly<RunningTimer>[] {
    return [...this.#timers.values()];
  }

  /** Starts or restarts the node. Returns the state recovered from its disk. */
  recover(): unknown {
    const { code, me, names, senders } = this.plan;
    this.#live = new LiveNode(code, me, this, this.#environment.log && names, senders);
    return this.#live.recover(this.#disk);
  }

  /** `isImmediate` says that the input is a timer without a delay. */
  take(input: TypedData, flight?: InFlight, cause?: number, isImmediate = false): void {
    const { name } = this;
    const live = this.#live;
    const environment = this.#environment;
    if (!live) return;
    const variables = this.#tracedVariables(live.state);
    this.#diskText ??= this.#tracedDisk();
    const call = live.computeStep(input);
    if (variables !== this.#tracedVariables(call.before)) environment.modified(this, input, "variable");
    else if (environment.log && this.#diskText !== this.#tracedDisk()) environment.modified(this, input, "disk");
    const isMessage = flight !== undefined;
    const runEvent = environment.recordEvent(
      this,
      { kind: "step", call, isMessage, isForged: flight?.isForged },
      flight?.cause ?? cause,
    );
    this.#runEvent = runEvent;
    if (isImmediate) this.#checkProgress(call);
    else this.#livelock.reset();
    // Merge the sender's clock even if the message changes nothing, to preserve happens-before.
    if (flight?.clock) environment.log?.events(name, [], flight.clock);
    this.#heldBefore = live.heldMessages;
    const effects = call.steps.length > 1 ? effectsBeforeLateWrite(call as Call) : undefined;
    if (effects !== undefined && this.crashAfter === undefined && !this.plan.code.holds)
      environment.mayTear(this, effects);
    const { happened, unsent } = live.apply(call, isMessage);
    if (flight && !flight.isForged && !happened) environment.lost(flight);
    for (const outgoing of unsent) environment.lost(outgoing);
    if (happened) environment.stepped(this, runEvent);
    if (!this.#live) {
      runEvent.isInterrupted = true;
      // A restart is traced with the first step. If that step never took effect, the trace still shows the node as
      // down.
      if (happened || isMessage || input.type !== "restart") this.traceFault("crash");
      environment.crashed(this);
    }
  }

  #tracedVariables(state: unknown): string | undefined {
    return this.#environment.log && variablesText(this.plan.names, this.plan.code.shows, state);
  }

  /** The disk shares its objects with the memory, since copying them for every write would slow down all runs. */
  #tracedDisk(): string | undefined {
    try {
      return this.#environment.log && canonicalText(this.#disk, "the disk");
    } catch (problem) {
      // A disk may hold values that have no text, for a definition's own `encoding`.
      if (problem instanceof ImplementationError) return undefined;
      throw problem;
    }
  }

  #checkProgress({ input, before }: StepCall): void {
    const stateOf = () => [input, before, [...this.#immediate], this.heldMessages.map(({ message }) => message)];
    if (this.#livelock.repeats(this.#environment.now(), stateOf))
      throw new ImplementationError(
        `${this.name} repeats a state without time advancing: a timer is repeatedly started with a delay of 0 ms`,
      );
  }

  /** Writes the fault to the trace for each process that this node implements. */
  traceFault(fault: "crash" | "pause" | "resume"): void {
    for (const node of this.processes) this.#environment.log?.fault({ fault, node });
  }

  get processes(): readonly string[] {
    return Object.values(this.plan.me.names);
  }

  /** Discards everything that is not on disk. */
  crash(): void {
    this.#live = undefined;
    this.crashAfter = undefined;
    this.#timers.clear();
    this.#immediate.clear();
    this.reported.clear();
  }

  // ------------------------------------------------------------------------------------------------- step effects

  isUp(): boolean {
    if (this.#live && this.crashAfter !== undefined && this.#mayBeInterrupted && this.crashAfter-- <= 0) this.crash();
    return this.#live !== undefined;
  }

  get #mayBeInterrupted(): boolean {
    const held = [...this.#heldBefore, ...this.heldMessages];
    return held.every(({ message }) => this.#environment.mayLoseHeld(message.type, false));
  }

  write(change: StorePart, notes: readonly TraceNote[]): void {
    this.#disk = diskAfter(this.#disk, change);
    this.#diskText = undefined;
    for (const note of notes) this.note(note);
  }

  note(note: TraceNote): void {
    const { log, now } = this.#environment;
    if ("fault" in note) {
      log?.fault(note);
      return;
    }
    const { node, ...event } = note;
    log?.events(node, [event], log.clockOf(this.name), [now(), now()]);
    // The processes of one node share their causal history.
    if (node !== this.name) log?.events(this.name, [], log.clockOf(node));
  }

  send(outgoing: Outgoing): void {
    const runEvent = this.#runEvent as RunEvent;
    runEvent.sent.push(outgoing);
    this.#environment.send(outgoing, runEvent);
  }

  later({ key, input }: Timer, after: unknown): void {
    this.#immediate.delete(key);
    if (after === null) {
      this.#timers.delete(key);
      return;
    }
    const timer: RunningTimer = { type: input.type, maxDelay: 0, isRunning: () => this.#timers.get(key) === timer };
    const cause = this.#runEvent?.number;
    this.#timers.set(key, timer);
    this.timed.add(input.type);
    timer.maxDelay = this.#environment.startTimer(this.name, after, () => {
      if (!timer.isRunning()) return false;
      if (this.isPaused) return true;
      this.#timers.delete(key);
      this.take(input, undefined, cause, this.#immediate.delete(key));
      return false;
    });
    if (timer.maxDelay === 0) this.#immediate.add(key);
  }
}
