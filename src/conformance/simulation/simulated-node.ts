/** A node in a simulated run: its code, its disk, which a crash leaves as it is, and its timers, which a crash ends. */
import type { TraceLog } from "../../base/log/index.ts";
import {
  type Code,
  type DiskData,
  type Ground,
  LiveNode,
  type ModelNames,
  type Outgoing,
  type Self,
  type Timer,
  type TraceNote,
  type TypedData,
} from "../protocol/runtime/index.ts";
import type { Occurrence } from "./chronicle.ts";
import type { InFlight } from "./simulated-network.ts";

export interface NodePlan {
  readonly me: Self;
  readonly code: Code;
  readonly names: ModelNames;
  /** Of a node that is several processes: by message, which of them sends it. */
  readonly senders: ReadonlyMap<string, string>;
}

/** What a node has from the run that it is in. */
export interface NodeWorld {
  readonly log: TraceLog | undefined;
  now(): number;
  send(outgoing: Outgoing, occurrence: Occurrence): void;
  /** Calls back when the timer has run out; and again a little later when the node can not take it yet. */
  startTimer(node: string, after: unknown, runOut: () => boolean): void;
  /** A step begins to be carried out, a node recovers. */
  happens(node: SimulatedNode, what: Occurrence["what"], cause?: number): Occurrence;
  /** The step has happened. */
  stepped(node: SimulatedNode, occurrence: Occurrence): void;
  /** It has crashed in the middle of a step. */
  crashed(node: SimulatedNode): void;
  lost(message: InFlight): void;
}

export class SimulatedNode implements Ground {
  readonly plan: NodePlan;
  isPaused = false;
  /** It crashes in its next step, after so many of the things that the step does. */
  crashAfter: number | undefined;
  /** Of timers: the input of one that the code has started is not given at random. */
  readonly timed = new Set<string>();
  /** Of whose failure its detector has told it. */
  readonly reported = new Set<string>();
  private readonly world: NodeWorld;
  private live: LiveNode | undefined;
  private disk: DiskData = {};
  /** By key, the number of its start: when another one runs out, that timer is gone. */
  private readonly timers = new Map<string, number>();
  private started = 0;
  private occurrence: Occurrence | undefined;

  constructor(plan: NodePlan, world: NodeWorld) {
    this.plan = plan;
    this.world = world;
  }

  get name(): string {
    return this.plan.me.name;
  }

  get condition(): "up" | "down" | "paused" {
    return !this.live ? "down" : this.isPaused ? "paused" : "up";
  }

  /** It begins, or comes back. Returns what it knows from its disk. */
  recover(): unknown {
    const { code, me, names, senders } = this.plan;
    this.live = new LiveNode(code, me, this, this.world.log && names, senders);
    return this.live.recover(this.disk);
  }

  take(input: TypedData, flight?: InFlight, cause?: number): void {
    const { live, world, name } = this;
    if (!live) return;
    const call = live.ask(input);
    const isMessage = flight !== undefined;
    const occurrence = world.happens(this, { kind: "step", call, isMessage }, flight?.cause ?? cause);
    this.occurrence = occurrence;
    // Who has heard of something comes after it, even if the message changes nothing.
    if (flight?.clock) world.log?.events(name, [], flight.clock);
    const { happened, unsent } = live.carryOut(call, isMessage);
    if (flight && !happened) world.lost(flight);
    for (const outgoing of unsent) world.lost({ ...outgoing, cause: occurrence.number });
    if (happened) world.stepped(this, occurrence);
    if (!this.live) {
      occurrence.isInterrupted = true;
      // For the trace it has not been back: a process tells of its restart with its first step.
      if (happened || isMessage || input.type !== "restart") this.befall("crash");
      world.crashed(this);
    }
  }

  /** In the trace, it befalls each process that this node is. */
  befall(fault: "crash" | "pause" | "resume"): void {
    for (const node of this.processes) this.world.log?.fault({ fault, node });
  }

  get processes(): readonly string[] {
    return Object.values(this.plan.me.names);
  }

  /** What is not on its disk is gone. */
  crash(): void {
    this.live = undefined;
    this.crashAfter = undefined;
    this.timers.clear();
    this.reported.clear();
  }

  // ------------------------------------------------------------------------------------------- what its steps do

  isUp(): boolean {
    if (this.live && this.crashAfter !== undefined && this.crashAfter-- <= 0) this.crash();
    return this.live !== undefined;
  }

  write(_change: unknown, disk: DiskData, notes: readonly TraceNote[]): void {
    this.disk = disk;
    for (const note of notes) this.note(note);
  }

  note(note: TraceNote): void {
    const { log, now } = this.world;
    if ("fault" in note) {
      log?.fault(note);
      return;
    }
    const { node, ...event } = note;
    log?.events(node, [event], log.clockOf(this.name), [now(), now()]);
    // What one of its processes does, all of them know.
    if (node !== this.name) log?.events(this.name, [], log.clockOf(node));
  }

  send(outgoing: Outgoing): void {
    const occurrence = this.occurrence as Occurrence;
    occurrence.sent.push(outgoing);
    this.world.send(outgoing, occurrence);
  }

  later({ key, input }: Timer, after: unknown): void {
    if (after === null) {
      this.timers.delete(key);
      return;
    }
    const start = ++this.started;
    const cause = this.occurrence?.number;
    this.timers.set(key, start);
    this.timed.add(input.type);
    this.world.startTimer(this.name, after, () => {
      if (this.timers.get(key) !== start) return false;
      if (this.isPaused) return true;
      this.timers.delete(key);
      this.take(input, undefined, cause);
      return false;
    });
  }
}
