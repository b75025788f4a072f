/**
 * One node with code: its memory, its disk and its timers; what its steps make of them; and what all that looks like to the
 * model, whose variables must be equal.
 */

import { cached } from "../../../base/source/index.ts";
import { type Envelope, equal, is, type Value } from "../../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind } from "../../../language/ir/index.ts";
import { type AskedAction, Misread } from "../../logs/index.ts";
import type { Me, Processes, Step } from "../../protocol/definition/index.ts";
import {
  Complaint,
  dataText,
  fieldsSeen,
  type StepPart,
  shownBy,
  type TypedData,
} from "../../protocol/runtime/index.ts";
import { SharedVariables, type Writes } from "../model/shared-variables.ts";
import type { HiddenState } from "../purity/hidden-state.ts";
import { type ComparedFields, comparedFields } from "./compared-fields.ts";
import { Core, type ModelView } from "./core.ts";
import { askedBy, comesAnyway } from "./inputs.ts";
import type { Membership } from "./membership.ts";
import { NeedlessTimers } from "./needless-timers.ts";
import { isProgram } from "./program.ts";
import { Sender, type SentEnvelope } from "./sender.ts";
import type { Values } from "./values.ts";

/** A node in one of its states. */
export interface NodeState {
  readonly up: boolean;
  /** Nothing while it is down. */
  readonly memory: unknown;
  readonly disk: { readonly [field: string]: unknown };
  /** Inputs that are to come, of those that the model does not know. */
  readonly timers: readonly object[];
  /** What it has sent to itself on networks that keep messages: the model may have sent more, of which the code knows nothing. */
  readonly told: readonly Envelope[];
  /** Equal for equal states of a node: these are one object. */
  readonly id: number;
  /** The model's variables as the code has them; of a node that is down, as its disk will make them. */
  readonly shown: readonly (Value | undefined)[];
  /** The same if it crashed now and came back: what is durable must be there already. */
  readonly kept: readonly (Value | undefined)[];
}

/** A message, a timer or anything else that comes to a node. */
export interface Input {
  readonly type: string;
  readonly from: string;
  readonly [field: string]: unknown;
}

/** What a step comes to, or a part of it when a crash ends it. */
export interface Deed {
  readonly after: NodeState;
  /** As the code says it. */
  readonly steps: readonly Step[];
  readonly sent: readonly SentEnvelope[];
  /** Of a crash: all that the whole step sends. A network that is a set may have it, as if it were late. */
  readonly meant?: readonly SentEnvelope[];
  /** Answers to clients that the model does not have. */
  readonly answers: readonly string[];
  /** To memory that others read. */
  readonly writes: Writes;
  /** Timers that it has started, by name, with how long they run. */
  readonly started: ReadonlyMap<string, unknown>;
  readonly asked?: AskedAction | undefined;
  /** Of a crash: after so many of its writes and messages. */
  readonly interrupted?: { readonly performed: number; readonly of: number };
}

/** A process of the model that a node is. */
interface Part {
  readonly name: string;
  readonly kind: ProcessKind;
}

export class CodeNode {
  readonly name: string;
  /** One, or with `also` several; the first one is called like the node. */
  readonly parts: readonly Part[];
  private readonly core: Core;
  private readonly model: Model;
  private readonly values: Values;
  private readonly memory: SharedVariables;
  private readonly compared: ComparedFields;
  private readonly actions: readonly Action[];
  private readonly needless: NeedlessTimers;
  private readonly sender: Sender;
  /** Equal states are one object. */
  private readonly known = new Map<string, NodeState>();
  /** What the model sees, by the class of a memory. */
  private readonly looks = new Map<number, NodeState["shown"]>();
  private isWalked = false;

  constructor(process: Processes[string], { me }: Membership, model: Model, values: Values, hiddenState?: HiddenState) {
    this.core = new Core(process, me, values.payloads, (part) => this.modelView(part), hiddenState);
    this.name = me.name;
    this.parts = Object.entries(me.names).map(([kind, name]) => ({
      name: name as string,
      kind: model.processes.find((one) => one.name === kind)!,
    }));
    this.model = model;
    this.values = values;
    this.memory = new SharedVariables(model, this.uses);
    this.compared = comparedFields(model, this);
    this.sender = new Sender(this, model, values);
    const kinds = this.parts.map(({ kind }) => kind);
    this.actions = model.actions.filter((one) => one.process && kinds.includes(one.process));
    const textOf = ({ from: _whoever, ...input }: object & { readonly from?: unknown }) => dataText(input, "an input");
    const own = this.ownInputs()?.map(textOf);
    this.needless = new NeedlessTimers(
      (timer) => own?.includes(textOf(timer)) ?? comesAnyway(timer, this.actions, values),
      (memory, input) => {
        const [one, other] = [input, { ...input, from: this.name }].map((each) => this.core.steps(memory, each));
        return dataText(one, "a step") === dataText(other, "a step") && this.core.isEquivalent(one, other);
      },
    );
  }

  /** Variables of the whole model that the code reads and writes. */
  get uses(): readonly string[] {
    return this.core.process.uses ?? [];
  }

  get isProgram(): boolean {
    return isProgram(this.core.process);
  }

  /** Whether it does something when it starts after others have written to the memory that they share. */
  startsLater = false;

  /** How much has turned out that the states reached before do not take into account. */
  get lessons(): number {
    const exact = Number(this.core.domain.isExact) + Number(this.values.payloads.domain.isExact);
    return this.needless.toldApart.size + exact + Number(this.startsLater);
  }

  /** For a walk, which cannot start again when variants turn out to differ, and gains nothing by merging them. */
  keepExactStates(): void {
    this.isWalked = true;
    this.core.domain.makeExact();
  }

  /** Whether a step has left the node as it was. In a walk, rewriting the same data in another order does not count. */
  isUnchanged(before: NodeState, after: NodeState): boolean {
    if (before === after || !this.isWalked) return before === after;
    const textOf = ({ memory, disk, timers, told }: NodeState) =>
      `${dataText([memory, disk, timers], "a state")}${this.toldText(told)}`;
    return textOf(before) === textOf(after);
  }

  /** Equal for inputs that may count as the same. */
  keyOf(input: object): string {
    return this.values.payloads.of(input).key;
  }

  /** See `Core.uncachedSteps`. */
  uncachedSteps(memory: unknown, input: object): readonly Step[] {
    return this.core.uncachedSteps(memory, input);
  }

  /** Requires `holds` of what a step does with every other variant of its arguments. */
  requireOfVariants(...given: Parameters<Core["requireOfVariants"]>): void {
    this.core.requireOfVariants(...given);
  }

  isCalled(name: string): boolean {
    return this.parts.some((part) => part.name === name);
  }

  /** With nothing on its disk yet. */
  first(): NodeState {
    return this.state(this.core.recover({}), {}, [], []);
  }

  recovered({ disk, told }: Pick<NodeState, "disk" | "told">): NodeState {
    return this.state(this.core.recover(disk), disk, [], told);
  }

  crashed({ disk, told }: Pick<NodeState, "disk" | "told">): NodeState {
    return this.once(`down ${this.core.idOf(disk, "the disk")}${this.toldText(told)}`, () => {
      const { shown } = this.recovered({ disk, told });
      return { up: false, memory: undefined, disk, timers: [], told, shown, kept: shown };
    });
  }

  get me(): Me {
    return this.core.me;
  }

  /** What the user says may come at any moment; undefined when it is the model's actions. */
  ownInputs(): readonly object[] | undefined {
    const { process, me } = this.core;
    return process.inputs?.(me);
  }

  /** The same, with what its detector reports: of the model's actions as inputs, which know who has failed. */
  inputs(ofModel: () => readonly { readonly type: string }[]): readonly object[] {
    const own = this.ownInputs();
    const report = this.core.process.detector?.(this.name);
    return own && report ? [...own, ...ofModel().filter(({ type }) => type === report.type)] : (own ?? ofModel());
  }

  /** The whole step, and each part of it that a crash leaves and that can be told from a crash before or after it. */
  step(before: NodeState, input: Input): { readonly whole: Deed; readonly parts: readonly Deed[] } {
    const steps = this.core.steps(before.memory, input);
    if (input.from !== this.name) this.needless.see(before.memory, input);
    const effects = this.core.partsOf(steps).flatMap(oneByOne);
    const lasting = effects.filter(({ kind }) => kind !== "state" && kind !== "later").length;
    let { memory, disk, timers, told } = before;
    const sent: SentEnvelope[] = [];
    const answers: string[] = [];
    let writes: Writes = new Map();
    const parts: Deed[] = [];
    let performed = 0;
    for (const effect of effects) {
      if (effect.kind === "state") memory = effect.state;
      else if (effect.kind === "later") timers = this.timersAfter(timers, effect);
      else {
        if (effect.kind === "store") disk = this.core.stored(disk, effect);
        else if (effect.kind === "share") writes = new Map([...writes, ...this.writesOf(effect.writes)]);
        else {
          const envelopes = this.sender.envelopesOf(effect.message);
          sent.push(...envelopes);
          told = this.toldAfter(told, envelopes);
          if (envelopes.length === 0) answers.push(answerText(this.name, effect.message));
        }
        performed++;
        if (performed < lasting)
          parts.push({
            after: this.crashed({ disk, told }),
            steps,
            sent: [...sent],
            meant: sent,
            answers: [],
            writes,
            started: new Map(),
            interrupted: { performed, of: lasting },
          });
      }
    }
    const started = new Map(
      effects.flatMap((effect) =>
        effect.kind === "later" && effect.after !== null ? [[effect.input.type, effect.after]] : [],
      ),
    );
    const asked = askedBy(input, this.actions, this.values);
    const after = effects.length === 0 ? before : this.state(memory, disk, timers, told);
    return { whole: { after, steps, sent, answers, writes, started, asked }, parts };
  }

  /** What the code wants done, whether the model has room for it or not. */
  ask(memory: unknown, input: Input): { readonly steps: readonly Step[]; readonly effects: readonly StepPart[] } {
    const steps = this.core.steps(memory, input);
    return { steps, effects: this.core.partsOf(steps) };
  }

  /** A message as it leaves: with values as the model has them, where it does. */
  outgoing({ type, to, ...given }: TypedData): { readonly to: readonly string[]; readonly message: Input } {
    const message = this.model.messages.find(({ name }) => name === type);
    const { from, fields } = this.sender.sent(message, given);
    return {
      to: (Array.isArray(to) ? to : [to]) as readonly string[],
      message: { type, from, ...this.written(message, fields) },
    };
  }

  private written(message: Message | undefined, fields: object): object {
    if (!message || message.name in this.values.views) return fields;
    try {
      return this.values.writeFields(message.fields, this.values.readFields(message.fields, fields));
    } catch (problem) {
      if (problem instanceof Misread) return fields;
      throw problem;
    }
  }

  /** The same with these timers only. */
  without({ memory, disk, told }: NodeState, timers: readonly object[]): NodeState {
    return this.state(memory, disk, timers, told);
  }

  /** A message as the code gets it; a node of several kinds is told which of its processes it goes to. */
  inputOf({ message, from, to, fields }: Envelope, content?: object): Input {
    const receiver = this.parts.length > 1 ? { to } : {};
    return { type: message.name, from, ...receiver, ...(content ?? this.values.writeFields(message.fields, fields)) };
  }

  /** See `Core.separate`. */
  separateCore(): Core {
    return this.core.separate();
  }

  repeat(): void {
    this.core.repeat();
  }

  end(): void {
    this.core.end();
  }

  /** Equal for memories that may count as the same. */
  textOf = (memory: unknown): string => `${this.core.idOf(memory, `the state of ${this.name}`)}`;

  private state(
    memory: unknown,
    disk: NodeState["disk"],
    timers: readonly object[],
    told: readonly Envelope[],
  ): NodeState {
    const own = `${this.textOf(memory)} ${this.core.idOf(disk, "the disk")}`;
    const text = `${own} ${timers.map((timer) => this.keyOf(timer)).join()}${this.toldText(told)}`;
    return this.once(text, () => {
      const kept = this.look(this.core.recover(disk));
      return { up: true, memory, disk, timers, told, shown: this.look(memory), kept };
    });
  }

  private once(text: string, create: () => Omit<NodeState, "id">): NodeState {
    return cached(this.known, text, () => Object.assign(create(), { id: this.known.size }));
  }

  private toldAfter(told: readonly Envelope[], sent: readonly Envelope[]): readonly Envelope[] {
    const kept = sent.filter(
      ({ message, to }) => this.isCalled(to) && this.model.networks[message.network]?.discipline === "set",
    );
    return [...told, ...kept.filter((one) => !told.some((other) => isSame(one, other)))];
  }

  private toldText(told: readonly Envelope[]): string {
    const texts = told.map(({ message, from, to, fields }) => {
      const content = dataText(this.values.writeFields(message.fields, fields), message.name);
      return `${message.name} ${from} ${to} ${content}`;
    });
    return texts.length === 0 ? "" : ` ${texts.sort().join(" ")}`;
  }

  /** Every variant of the memory must look the same. */
  private look(memory: unknown): NodeState["shown"] {
    const variant = this.core.domain.variantOf(memory, `the state of ${this.name}`);
    return cached(this.looks, variant.of.id, () => {
      const { variants } = this.values;
      try {
        const shown = this.variablesOf(memory);
        variants.require([variant], (other) => this.variablesOf(other).every((value, at) => is(value, shown[at])));
        return shown;
      } catch (problem) {
        variants.separate([variant]);
        throw problem;
      }
    });
  }

  /** A set that the model reads as a sequence, for example, makes a difference between variants. */
  private modelView(part: Parameters<ModelView>[0]): string {
    try {
      if (part.kind === "share") {
        const writes = this.writesOf(part.writes);
        const written = this.memory.places.filter(({ name }) => writes.has(name));
        return dataText(
          written.map(({ name, variable }) => this.values.write(variable.type, writes.get(name)!)),
          "a write",
        );
      }
      const { type, to: _receivers, ...given } = part.message;
      const message = this.model.messages.find(({ name }) => name === type);
      if (!message) return "";
      const seen = fieldsSeen(this.values.views, type, this.sender.sent(message, given).fields);
      return dataText(this.values.writeFields(message.fields, this.values.readFields(message.fields, seen)), type);
    } catch (problem) {
      if (problem instanceof Misread || problem instanceof Complaint) return "no value of the model";
      throw problem;
    }
  }

  private variablesOf(memory: unknown): NodeState["shown"] {
    return this.compared.map((_field, at) => {
      const value = this.lookAt(memory, at);
      return value instanceof Misread ? undefined : value;
    });
  }

  /** What it has where a variable of the model should be, when that is no value of its type. */
  misreading(memory: unknown, at: number): string | undefined {
    const value = this.lookAt(memory, at);
    return value instanceof Misread ? value.message : undefined;
  }

  private lookAt(memory: unknown, at: number): Value | Misread {
    const { name, type, process } = this.compared[at]!.variable;
    try {
      return this.values.read(type, shownBy(this.core.process.shows, name, memory, process?.name));
    } catch (problem) {
      if (problem instanceof Misread) return problem;
      throw problem;
    }
  }

  private timersAfter(timers: readonly object[], { input, after }: StepPart & { readonly kind: "later" }) {
    if (this.needless.has(input)) return timers;
    const text = dataText(input, "a timer");
    const others = timers.filter((timer) => dataText(timer, "a timer") !== text);
    return after === null ? others : [...others, input].sort((a, b) => (dataText(a, "") < dataText(b, "") ? -1 : 1));
  }

  private writesOf(given: { readonly [name: string]: unknown }): Writes {
    const data = new Map<string, unknown>();
    for (const [name, value] of Object.entries(given))
      if (!this.model.processes.some(({ members }) => members.includes(name))) data.set(name, value);
      else for (const [field, inner] of Object.entries(value as object)) data.set(`${name}.${field}`, inner);
    const writes = new Map<string, Value>();
    for (const [name, value] of data) {
      const place = this.memory.places.find((one) => one.name === name);
      const what = `${this.name} shares ${name}`;
      if (!place)
        throw new Complaint(`${what}, which others do not read`, [
          `there are  ${this.memory.places.map((one) => one.name).join(", ")}`,
          "why        it is declared `shared` in a process, or a variable of the whole model that the code says it `uses`",
        ]);
      try {
        writes.set(name, this.values.read(place.variable.type, value));
      } catch (problem) {
        if (problem instanceof Misread) throw new Complaint(`${what} with a wrong value: ${problem.message}`);
        throw problem;
      }
    }
    return writes;
  }
}

/** `s1 ─notLeader { sequence: 1 }→ c1`. */
export function answerText(node: string, { type, to, from: _itself, ...fields }: TypedData): string {
  const content = Object.keys(fields).length === 0 ? "" : ` ${dataText(fields, type)}`;
  return `${node} ─${type}${content}→ ${String(to)}`;
}

/** Whether the code has sent this message to itself, where the network keeps it. */
export const hasTold = ({ told }: NodeState, envelope: Envelope): boolean =>
  told.some((other) => isSame(envelope, other));

/** Of a message to several, some may have left when the node crashes. */
function oneByOne(part: StepPart): readonly StepPart[] {
  if (part.kind !== "send" || !Array.isArray(part.message.to) || part.message.to.length < 2) return [part];
  return part.message.to.map((to) => ({ kind: "send", message: { ...part.message, to } }));
}

const isSame = (one: Envelope, other: Envelope): boolean =>
  one.message === other.message && one.from === other.from && one.to === other.to && equal(one.fields, other.fields);
