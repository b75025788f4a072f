/**
 * A running node: the code of a process together with its in-memory state and its disk. It applies the effects of each
 * step in order. Disk, network and clock are supplied by its environment, which is a simulation or an OS process.
 */
import { isRecord } from "../../../base/support/index.ts";
import { type HeldDuringCall, HeldLog, type HeldMessage, withHeldMessages } from "./held-log.ts";
import { assertSynchronous, canonicalText, ImplementationError, UncheckableError, wrapThrown } from "./plain-data.ts";
import {
  type DeclaredReadings,
  type FieldReadings,
  readingsByInput,
  resolveReadings,
  type Sources,
  takeReadings,
} from "./readings.ts";
import { partsOfStep, type StepPart, type StorePart, stepsOf, type TypedData } from "./step-parts.ts";
import { type ModelNames, notesOfStep, type Outgoing, type TraceNote } from "./trace-note.ts";

/**
 * The key of readings that replace those of a process in a running node. The process may come from another
 * copy of this package, so the symbol is a global one.
 */
export const runningReadings: unique symbol = Symbol.for("lockstep.runningReadings");

/** The implementation that a node runs: a `Process` of the public API. */
export interface Code {
  recover(disk: never, me: never): unknown;
  step(state: never, input: never, me: never): unknown;
  readonly readings?: DeclaredReadings | undefined;
  readonly [runningReadings]?: DeclaredReadings;
  readonly detector?: (failed: string) => TypedData;
  holds?(state: never): unknown;
  status?(state: never, me: never): unknown;
  readonly shows?: { readonly [variable: string]: ((state: never) => unknown) | undefined };
}

/** A node's identity, passed to its code as `me`. */
export interface Self {
  readonly name: string;
  readonly peers: readonly string[];
  readonly parameters: { readonly [name: string]: unknown };
  readonly nodes: { readonly [kind: string]: readonly string[] };
  /** The node's name in each of its roles. */
  readonly names: { readonly [kind: string]: string };
}

export interface DiskData {
  readonly [field: string]: unknown;
}

/** One call of the code's `step`, and the in-memory state after all its effects. */
export interface StepCall {
  readonly me: Self;
  readonly before: unknown;
  /** The input with its readings. */
  readonly input: TypedData;
  /** The input as it was delivered, if readings were added to it. */
  readonly delivered?: TypedData;
  readonly steps: readonly object[];
  readonly after: unknown;
  /** The node has lost its disk, so the trace does not know the state before the call. */
  readonly isAfterWipe?: boolean;
}

export interface Timer {
  /** Identifies the timer by its input. Setting a timer that is already running restarts it. */
  readonly key: string;
  /** The input that the node receives when the timer expires. */
  readonly input: TypedData;
}

/** The environment that a node runs in. */
export interface NodeBackend {
  readonly sources: Sources;
  /** Whether the node is still running. Checked before each effect. */
  isUp(): boolean;
  /** Atomically makes a disk change durable, in one record with its trace events, and then logs those events. */
  write(change: StorePart, notes: readonly TraceNote[]): void;
  /** Logs the event of a step that does not write to the disk. */
  note(note: TraceNote): void;
  send(outgoing: Outgoing): void;
  /** Receives the error for a message whose recipient is not a name, which is then lost. By default, it is thrown. */
  misaddressed?(error: ImplementationError): void;
  /** Starts a timer, or stops it when `after` is null. */
  later(timer: Timer, after: unknown): void;
}

/** How far a call got before the node crashed. */
export interface ApplyResult {
  /** Whether the first step took effect. If not, the input counts as never delivered. */
  readonly happened: boolean;
  /** The messages of an applied step that were not sent. */
  readonly unsent: readonly Outgoing[];
}

interface PreparedStep {
  readonly parts: readonly StepPart[];
  readonly outgoing: readonly Outgoing[];
  /** The in-memory state after the step. */
  readonly memory: unknown;
  readonly notes: readonly TraceNote[];
}

export class LiveNode {
  readonly me: Self;
  readonly #code: Code;
  readonly #backend: NodeBackend;
  /** Absent if no trace is written. */
  readonly #names: ModelNames | undefined;
  /** For a node with several roles: the process that sends each message type. */
  readonly #senders: ReadonlyMap<string, string>;
  readonly #readingsOf: (type: string) => FieldReadings;
  readonly #held: HeldLog | undefined;
  #memory: unknown;
  /** The parsed steps of the last call, which is usually applied next. */
  #lastParsed: { readonly steps: readonly object[]; readonly parts: readonly (readonly StepPart[])[] } | undefined;

  constructor(
    code: Code,
    me: Self,
    backend: NodeBackend,
    names?: ModelNames,
    senders: ReadonlyMap<string, string> = new Map(),
  ) {
    this.#code = code;
    this.me = me;
    this.#backend = backend;
    this.#names = names;
    this.#senders = senders;
    this.#readingsOf = readingsByInput(resolveReadings(code[runningReadings] ?? code.readings, me));
    this.#held = code.holds && new HeldLog(code, me.name, Object.keys(me.names).length > 1);
  }

  /** The messages that the node has received and is still working on. */
  get heldMessages(): readonly HeldMessage[] {
    return this.#held?.messages ?? [];
  }

  get state(): unknown {
    return this.#memory;
  }

  /** Rebuilds the in-memory state from `disk`. The caller must then deliver `start` or `restart`. */
  recover(disk: DiskData): unknown {
    this.#memory = this.#guarded("recover", disk, () => this.#code.recover(disk as never, this.me as never));
    return this.#memory;
  }

  /** Calls the code's `step` and returns its effects without applying them. */
  computeStep(delivered: TypedData): StepCall {
    const fields = this.#readingsOf(delivered.type);
    if (fields.length === 0) return this.#call(delivered);
    return { ...this.#call({ ...delivered, ...takeReadings(fields, this.#backend.sources) }), delivered };
  }

  #call(input: TypedData): StepCall {
    const { me } = this;
    const before = this.#memory;
    const answer = this.#guarded("step", input, () => this.#code.step(before as never, input as never, me as never));
    const steps = stepsOf(answer) as readonly object[];
    if (steps.length === 0) return { me, before, input, steps, after: before };
    // Validate all steps first, so that an invalid one prevents the whole call.
    this.#lastParsed = { steps, parts: this.#partsOf(steps) };
    const last = steps.findLast((step) => isRecord(step) && step.state !== undefined);
    return { me, before, input, steps, after: isRecord(last) ? last.state : before };
  }

  /**
   * Applies the effects of a call, until they are done or the node crashes. `isMessage` says whether the input came
   * from another node.
   */
  apply(call: StepCall, isMessage = false): ApplyResult {
    const held = this.#held?.advance(isMessage ? (call.delivered ?? call.input) : undefined, call.after);
    // Fast path: most messages are retransmissions, which have no effect.
    if (call.steps.length === 0 && !this.#names) return { happened: this.#backend.isUp(), unsent: [] };
    for (const [at, step] of this.#prepare(call, isMessage, held).entries()) {
      const unsent = this.#applyStep(step);
      if (unsent) return { happened: at > 0 || unsent !== notHappened, unsent };
    }
    return { happened: true, unsent: [] };
  }

  #partsOf(steps: readonly object[]): readonly (readonly StepPart[])[] {
    if (steps === this.#lastParsed?.steps) return this.#lastParsed.parts;
    const { name } = this.me;
    const all = steps.map((step) => partsOfStep(step, name));
    if (all.some((parts) => parts.some(({ kind }) => kind === "share")))
      throw new UncheckableError(
        `${name} writes to shared memory (\`share\`), which is not available to running nodes`,
      );
    return all;
  }

  /**
   * Prepares the steps of a call with their trace events. All events of a process but its last are marked `continues`.
   */
  #prepare(
    { input, delivered = input, steps, before, isAfterWipe }: StepCall,
    isMessage: boolean,
    held: HeldDuringCall | undefined,
  ): readonly PreparedStep[] {
    const names = this.#names;
    const all = this.#partsOf(steps);
    let memory = before;
    // An input without effects may still be a step of the model, because it consumes the message.
    const prepared = (steps.length === 0 ? [{}] : steps).map((step, at): PreparedStep => {
      const parts = all[at] ?? [];
      const outgoing: Outgoing[] = [];
      for (const part of parts) if (part.kind === "send") outgoing.push(...this.#outgoing(part.message));
      const was = memory;
      for (const part of parts) if (part.kind === "state") memory = part.state;
      const cause = at === 0 && !(held && isMessage) ? { input: delivered, isMessage, isAfterWipe } : undefined;
      const happened = { shows: this.#code.shows, cause, step, before: was, after: memory, outgoing };
      return { parts, outgoing, memory, notes: names ? notesOfStep(names, happened) : [] };
    });
    if (held && names) {
      const notes = prepared.map((step) => step.notes);
      prepared[0] = { ...prepared[0]!, notes: withHeldMessages(names, notes, held) };
    }
    if (prepared.length === 1) return prepared;
    const continuesAfter = ({ node }: TraceNote, at: number) =>
      prepared.slice(at + 1).some(({ notes }) => notes.some((later) => later.node === node));
    return prepared.map((step, at) => ({
      ...step,
      notes: step.notes.map((note) => (continuesAfter(note, at) ? { ...note, continues: true } : note)),
    }));
  }

  /** Applies one step. Returns the unsent messages if the node crashed during it, and otherwise `undefined`. */
  #applyStep({ parts, outgoing, memory, notes }: PreparedStep): readonly Outgoing[] | undefined {
    const { me } = this;
    const backend = this.#backend;
    if (!backend.isUp()) return notHappened;
    this.#memory = memory;
    const change = parts.find((part) => part.kind === "store");
    if (change) backend.write(change, notes);
    else for (const note of notes) backend.note(note);
    for (const [at, one] of outgoing.entries()) {
      if (!backend.isUp()) return outgoing.slice(at);
      backend.send(one);
    }
    for (const part of parts) {
      if (part.kind !== "later") continue;
      if (!backend.isUp()) return [];
      const key = canonicalText(part.input, `a timer of ${me.name}`);
      backend.later({ key, input: Object.assign({}, part.input, { from: me.name }) }, part.after);
    }
    return undefined;
  }

  #outgoing({ to, ...message }: TypedData): readonly Outgoing[] {
    const receivers: readonly unknown[] = Array.isArray(to) ? to : [to];
    const { me } = this;
    const senders = this.#senders;
    const isOwnSender = typeof message.from === "string" && Object.values(me.names).includes(message.from);
    const from = isOwnSender ? (message.from as string) : (senders.get(message.type as string) ?? me.name);
    // Spreading and then adding a field would give each message its own hidden class, which slows down every reader.
    const sent = Object.assign(message as TypedData, { from });
    const outgoing: Outgoing[] = [];
    for (const receiver of receivers) {
      if (typeof receiver === "string") outgoing.push({ to: receiver, message: sent });
      else {
        const error = new ImplementationError(
          `${from} sends ${message.type} to ${canonicalText(receiver, "`to`")}, which is not a node name`,
        );
        if (!this.#backend.misaddressed) throw error;
        this.#backend.misaddressed(error);
      }
    }
    return outgoing;
  }

  #guarded<Answer>(name: "recover" | "step", given: object, call: () => Answer): Answer {
    try {
      const answer = call();
      assertSynchronous(answer, name === "step" ? "the result of `step`" : "the result of `recover`");
      return answer;
    } catch (problem) {
      throw wrapThrown(this.me.name, problem, `${name}(${canonicalText(given, `an argument of \`${name}\``)})`);
    }
  }
}

/** Marks a step that did not start because the node had crashed. */
const notHappened: readonly Outgoing[] = [];
