/**
 * A node that runs: the code of a process with its memory and its disk. It carries out what steps ask for, in their order,
 * and has no disk, network or clock itself: those are of its ground, a simulation or a process.
 */
import { Complaint, complaintOf, dataText, isRecord, refuseDeferred } from "./plain-data.ts";
import { diskAfter, partsOfStep, type StepPart, stepsOf, type TypedData } from "./step-parts.ts";
import { type ModelNames, notesOfStep, type Outgoing, type TraceNote } from "./trace-note.ts";

/** What a node is made of: a `Process` of the library. */
export interface Code {
  recover(disk: never, me: never): unknown;
  step(state: never, input: never, me: never): unknown;
  readonly detector?: (failed: string) => TypedData;
  readonly shows?: { readonly [variable: string]: ((state: never) => unknown) | undefined };
}

/** Who a node is: its `me`. */
export interface Self {
  readonly name: string;
  readonly peers: readonly string[];
  readonly parameters: { readonly [name: string]: unknown };
  readonly nodes: { readonly [kind: string]: readonly string[] };
  /** Its name in each kind that it is. */
  readonly names: { readonly [kind: string]: string };
}

export interface DiskData {
  readonly [field: string]: unknown;
}

/** One call of the code's `step`, and what the memory is when all of it is done. */
export interface StepCall {
  readonly me: Self;
  readonly before: unknown;
  readonly input: TypedData;
  readonly steps: readonly object[];
  readonly after: unknown;
}

export interface Timer {
  /** Equal for equal inputs: a timer that runs already starts anew. */
  readonly key: string;
  /** What comes to the node when it has run out. */
  readonly input: TypedData;
}

/** Where a node runs. */
export interface Ground {
  /** Asked before each thing that a step does: whether the node is still there to do it. */
  isUp(): boolean;
  /**
   * Makes a change of the disk durable, whole or not at all, and the line of the trace in the same record, if there is one;
   * then writes that line. `disk`: all of it afterwards.
   */
  write(change: StepPart & { readonly kind: "store" }, disk: DiskData, notes: readonly TraceNote[]): void;
  /** Writes the line of a step that leaves the disk as it is. */
  note(note: TraceNote): void;
  send(outgoing: Outgoing): void;
  /** Starts a timer, or stops it when `after` is null. */
  later(timer: Timer, after: unknown): void;
}

/** What became of a call when the node has crashed amidst of it. */
export interface CarriedOut {
  /** Whether the first step has happened: else it is as if the input had never come. */
  readonly happened: boolean;
  /** Messages of a step that has happened, which have not left. */
  readonly unsent: readonly Outgoing[];
}

interface PreparedStep {
  readonly parts: readonly StepPart[];
  readonly outgoing: readonly Outgoing[];
  /** Afterwards. */
  readonly memory: unknown;
  readonly notes: readonly TraceNote[];
}

export class LiveNode {
  readonly me: Self;
  private readonly code: Code;
  private readonly ground: Ground;
  /** Without one, there is no trace. */
  private readonly names: ModelNames | undefined;
  /** Of a node that is several processes: by message, which of them sends it. */
  private readonly senders: ReadonlyMap<string, string>;
  private memory: unknown;
  private disk: DiskData = {};
  /** Of the last call, which is carried out next as a rule. */
  private asked: { readonly steps: readonly object[]; readonly parts: readonly (readonly StepPart[])[] } | undefined;

  constructor(
    code: Code,
    me: Self,
    ground: Ground,
    names?: ModelNames,
    senders: ReadonlyMap<string, string> = new Map(),
  ) {
    this.code = code;
    this.me = me;
    this.ground = ground;
    this.names = names;
    this.senders = senders;
  }

  get state(): unknown {
    return this.memory;
  }

  /** What it knows from its disk. After that `start` has to come to it, or `restart`. */
  recover(disk: DiskData): unknown {
    this.disk = disk;
    this.memory = this.guarded("recover", disk, () => this.code.recover(disk as never, this.me as never));
    return this.memory;
  }

  /** What the code wants done. Nothing of it is done yet. */
  ask(input: TypedData): StepCall {
    const { me, memory: before } = this;
    const answer = this.guarded("step", input, () => this.code.step(before as never, input as never, me as never));
    const steps = stepsOf(answer) as readonly object[];
    if (steps.length === 0) return { me, before, input, steps, after: before };
    // Nothing of a call is done when something in it is no step.
    this.asked = { steps, parts: this.partsOf(steps) };
    const last = steps.findLast((step) => isRecord(step) && step.state !== undefined);
    return { me, before, input, steps, after: isRecord(last) ? last.state : before };
  }

  /** Does it, until all is done or the node is gone. `isMessage`: the input has come from another node. */
  carryOut(call: StepCall, isMessage = false): CarriedOut {
    // Most messages are repetitions, which do nothing.
    if (call.steps.length === 0 && !this.names) return { happened: this.ground.isUp(), unsent: [] };
    for (const [at, step] of this.prepare(call, isMessage).entries()) {
      const unsent = this.carryOutStep(step);
      if (unsent) return { happened: at > 0 || unsent !== notHappened, unsent };
    }
    return { happened: true, unsent: [] };
  }

  private partsOf(steps: readonly object[]): readonly (readonly StepPart[])[] {
    if (steps === this.asked?.steps) return this.asked.parts;
    const { name } = this.me;
    const all = steps.map((step) => partsOfStep(step, name));
    if (all.some((parts) => parts.some(({ kind }) => kind === "share")))
      throw new Complaint(`${name} writes to memory that others read (\`share\`), and nodes that run have none`);
    return all;
  }

  /** Its steps, each with its line for the trace. All but the last line say that the call goes on. */
  private prepare({ input, steps, before }: StepCall, isMessage: boolean): readonly PreparedStep[] {
    const { names } = this;
    const all = this.partsOf(steps);
    let memory = before;
    // An input that does nothing may be a step of the model all the same: it takes the message.
    const prepared = (steps.length === 0 ? [{}] : steps).map((step, at): PreparedStep => {
      const parts = all[at] ?? [];
      const outgoing: Outgoing[] = [];
      for (const part of parts) if (part.kind === "send") outgoing.push(...this.outgoing(part.message));
      const was = memory;
      for (const part of parts) if (part.kind === "state") memory = part.state;
      const cause = at === 0 ? { input, isMessage } : undefined;
      const happened = { shows: this.code.shows, cause, step, before: was, after: memory, outgoing };
      return { parts, outgoing, memory, notes: names ? notesOfStep(names, happened) : [] };
    });
    if (prepared.length === 1) return prepared;
    const goesOn = ({ node }: TraceNote, at: number) =>
      prepared.slice(at + 1).some(({ notes }) => notes.some((later) => later.node === node));
    return prepared.map((step, at) => ({
      ...step,
      notes: step.notes.map((note) => (goesOn(note, at) ? { ...note, continues: true } : note)),
    }));
  }

  /** Returns the messages that have not left when the node is gone. */
  private carryOutStep({ parts, outgoing, memory, notes }: PreparedStep): readonly Outgoing[] | undefined {
    const { ground, me } = this;
    if (!ground.isUp()) return notHappened;
    this.memory = memory;
    const change = parts.find((part) => part.kind === "store");
    if (change) {
      this.disk = diskAfter(this.disk, change);
      ground.write(change, this.disk, notes);
    } else for (const note of notes) ground.note(note);
    for (const [at, one] of outgoing.entries()) {
      if (!ground.isUp()) return outgoing.slice(at);
      ground.send(one);
    }
    for (const part of parts) {
      if (part.kind !== "later") continue;
      if (!ground.isUp()) return [];
      const key = dataText(part.input, `a timer of ${me.name}`);
      ground.later({ key, input: Object.assign({}, part.input, { from: me.name }) }, part.after);
    }
    return undefined;
  }

  private outgoing({ to, ...message }: TypedData): readonly Outgoing[] {
    const receivers: readonly unknown[] = Array.isArray(to) ? to : [to];
    const { me, senders } = this;
    const isOwn = typeof message.from === "string" && Object.values(me.names).includes(message.from);
    const from = isOwn ? (message.from as string) : (senders.get(message.type as string) ?? me.name);
    // Spread and then added to, each message would be an object of a shape of its own, which slows all who read it.
    const sent = Object.assign(message as TypedData, { from });
    return receivers.map((receiver) => {
      if (typeof receiver !== "string")
        throw new Complaint(`${from} sends ${message.type} to ${dataText(receiver, "`to`")}, which is no name`);
      return { to: receiver, message: sent };
    });
  }

  private guarded<Answer>(name: "recover" | "step", given: object, call: () => Answer): Answer {
    try {
      const answer = call();
      refuseDeferred(answer, name === "step" ? "what `step` returns" : "what `recover` returns");
      return answer;
    } catch (problem) {
      throw complaintOf(this.me.name, problem, `${name}(${dataText(given, `an argument of \`${name}\``)})`);
    }
  }
}

/** The node was gone before the step. */
const notHappened: readonly Outgoing[] = [];
