/** Resolves the names in a logged event or fault to the model's processes, actions and variables. */

import {
  type EventLine,
  type HeaderLine,
  type Json,
  loggedVariablesOf,
  type MessageView,
  type Variables,
} from "../../base/log/index.ts";
import { cached } from "../../base/support/index.ts";
import type { Envelope } from "../../checker/interpreter/index.ts";
import type { Action, Model, ProcessKind, Variable } from "../../language/ir/index.ts";
import type { HeldEnvelopes } from "./held-events.ts";
import { type FollowUps, followUpsOf } from "./implementation-steps.ts";
import type { Item } from "./log/items.ts";
import { namingInputOf } from "./log/survey.ts";
import type { MessageViews } from "./message-views.ts";
import { actionNamesOf, type Mapping } from "./model/mapping.ts";
import { ConversionError } from "./model-value.ts";
import { compatibleParameters, type RequestedAction } from "./requested-action.ts";
import type { ValueReader } from "./values.ts";

export interface ParsedEvent {
  /**
   * The model actions to take, in order; actions that share a name are alternatives. Empty if the event is a no-op in
   * the model.
   */
  readonly sequence: readonly (readonly Action[])[];
  readonly args: Variables;
  /** For an implementation step, the type of its input. */
  readonly input?: string | undefined;
  /** For an implementation step, the action that its input requested. */
  readonly asked?: RequestedAction | undefined;
  readonly received?: MessageView;
  /** For an implementation step of a node that holds messages: those that it may handle, instead of `received`. */
  readonly held?: HeldEnvelopes;
  readonly sent?: readonly MessageView[];
  readonly set: readonly (readonly [Variable, Json])[];
  readonly pre: readonly (readonly [Variable, Json])[];
  /** Variables that are logged whenever they change and that this event does not mention. */
  readonly unchanged: readonly Variable[];
  /** For an implementation step, the follow-up actions that may be part of it. */
  readonly followUps?: FollowUps;
}

/** The kinds of action that a node performs itself, as opposed to faults. */
export const nodeActionKinds: ReadonlySet<Action["kind"]> = new Set(["action", "step", "handler"]);

const hasParameter = (action: Action, name: string): boolean =>
  action.parameters.some(({ local }) => local.name === name);

const scopeName = (kind: ProcessKind | undefined): string => (kind ? `${kind.name} in the model` : "the model");

export class EventParser {
  readonly #model: Model;
  readonly #header: HeaderLine;
  readonly #mapping: Mapping;
  readonly #values: ValueReader;
  readonly #parsed = new WeakMap<Item, ParsedEvent | { readonly problem: string }>();
  readonly #views: MessageViews;
  readonly #variablesByKind = new Map<ProcessKind | undefined, ReadonlyMap<string, Variable>>();
  /** For each node, the model variables that it logs whenever they change. */
  readonly #logged: ReadonlyMap<string, ReadonlySet<string>>;

  constructor(model: Model, header: HeaderLine, mapping: Mapping, values: ValueReader, views: MessageViews) {
    this.#model = model;
    this.#header = header;
    this.#mapping = mapping;
    this.#values = values;
    this.#views = views;
    const namesOf = (node: string) => loggedVariablesOf(header, node).flatMap((name) => this.#variableName(name) ?? []);
    this.#logged = new Map(header.nodes.map((node) => [node, new Set(namesOf(node))]));
  }

  /** Returns the model process that corresponds to a node in the log. */
  member(node: string): string {
    return this.#mapping.nodes?.[node] ?? node;
  }

  /** Whether a node logs every change of every variable that its steps depend on. */
  logsAllVariables(node: string): boolean {
    const kind = this.#processOf(node);
    return kind !== undefined && !this.#followUps(kind, node, {}).hasUnloggedVariables;
  }

  /** Returns the model actions that an event with this name may take. */
  actionsOf(node: string, name: string | null): readonly Action[] {
    const process = this.#processOf(node);
    const names = this.#actionNames(name);
    return this.#model.actions.filter(
      (action) => action.process === process && (names?.includes(action.name) ?? nodeActionKinds.has(action.kind)),
    );
  }

  parse(item: Extract<Item, { readonly kind: "event" | "fault" }>): ParsedEvent | { readonly problem: string } {
    let parsed = this.#parsed.get(item);
    if (!parsed) {
      try {
        parsed = item.kind === "event" ? this.#readEvent(item) : this.#readFault(item);
        if (item.isCut && parsed.followUps)
          parsed = {
            ...parsed,
            set: item.keepsSet ? parsed.set : [],
            unchanged: [],
            followUps: { ...parsed.followUps, isCut: true },
          };
      } catch (problem) {
        if (!(problem instanceof ConversionError)) throw problem;
        parsed = { problem: problem.message };
      }
      this.#parsed.set(item, parsed);
    }
    return parsed;
  }

  #readEvent({ event }: Extract<Item, { readonly kind: "event" }>): ParsedEvent {
    const { logged } = this.#header;
    const input = namingInputOf(event, this.#header);
    const isIgnored = input !== undefined && actionNamesOf(this.#mapping, input).length === 0;
    const names = isIgnored ? [] : this.#actionNames(event.action);
    // An event that names neither an action nor a variable would let a misspelt node take any top-level action.
    const needsProcess = !names && Object.keys(event.set ?? {}).length === 0 && this.#model.processes.length > 0;
    const kind = needsProcess ? this.#kindOf(event.node) : this.#processOf(event.node);
    const isStep = kind !== undefined && logged.steps === true && names === undefined;
    const held = isStep ? this.#heldOf(event) : undefined;
    const sequence =
      names?.map((name) => {
        const found = this.#model.actions.filter(
          (action) => action.name === name && (action.process === undefined || action.process === kind),
        );
        if (found.length === 0) throw new ConversionError(`\`${name}\` is not an action of ${scopeName(kind)}`);
        return found;
      }) ?? (held || (isStep && !event.msg?.received) ? [] : [this.#candidateActions(kind, event)]);
    // The `args` of a step of code are the fields of its input, which may be more than the action's parameters.
    const isRequested = logged.steps === true && event.input !== undefined && names?.includes(event.input) === true;
    for (const name of isStep || isRequested ? [] : Object.keys(event.args ?? {}))
      if (sequence.length > 0 && !sequence.some((found) => found.some((action) => hasParameter(action, name))))
        throw new ConversionError(
          `\`${name}\` is not a parameter of ${names ? `\`${names.join(", ")}\`` : `any action of ${kind?.name ?? scopeName(kind)}`}`,
        );
    const sent = event.msg?.sent ?? (logged.msg && (sequence.length > 0 || isStep) ? [] : undefined);
    return {
      sequence,
      args: event.args ?? {},
      ...(held ? { held } : event.msg?.received ? { received: event.msg.received } : {}),
      ...(sent ? { sent } : {}),
      ...this.#variables(kind, event.set ?? {}, event.pre ?? {}, event.node),
      ...(isStep ? { followUps: this.#followUps(kind, event.node, event) } : {}),
      ...(isStep || isRequested ? { asked: this.#asked(kind, event) } : {}),
      ...(logged.steps && event.input !== undefined ? { input: event.input } : {}),
    };
  }

  #heldOf({ msg }: EventLine): HeldEnvelopes | undefined {
    if (!msg?.held && !msg?.finished && !msg?.released) return undefined;
    const envelopeOf = (view: MessageView): Envelope => {
      const { message } = this.#views.pattern(view);
      const envelope = this.#views.envelope(view);
      if (!envelope) throw new ConversionError(`an event with held messages must log every field of ${message.name}`);
      return envelope;
    };
    const { received = [], finished = [], released = [], held = [] } = msg;
    return {
      finished: [received, finished].flat().map(envelopeOf),
      released: released.map(envelopeOf),
      unfinished: held.map(envelopeOf),
    };
  }

  #followUps(kind: ProcessKind, node: string, { set, msg }: Pick<EventLine, "set" | "msg">): FollowUps {
    const received = msg?.received && this.#views.pattern(msg.received).message;
    return followUpsOf(this.#model, kind, this.member(node), {
      set,
      sent: msg?.sent,
      received,
      loggedVariables: this.#logged.get(node),
    });
  }

  /** Returns the model action names for a logged action, or undefined if the event is unnamed and may be any action. */
  #actionNames(logged: EventLine["action"]): readonly string[] | undefined {
    if (logged === null || typeof logged === "object") return logged ?? undefined;
    return actionNamesOf(this.#mapping, logged);
  }

  /**
   * Returns the candidates for an unnamed event: the node's own actions that accept its arguments and its received
   * message.
   */
  #candidateActions(kind: ProcessKind | undefined, { args = {}, msg }: EventLine): readonly Action[] {
    const own = this.#model.actions.filter((action) => action.process === kind && nodeActionKinds.has(action.kind));
    const names = Object.keys(args);
    const received = msg?.received && this.#views.pattern(msg.received).message;
    return own.filter(
      (action) =>
        names.every((name) => hasParameter(action, name)) &&
        (received ? action.receives?.message === received : !(this.#header.logged.msg && action.receives)),
    );
  }

  /** Parses a node fault such as a crash or restart. Model actions are selected by kind, not by name. */
  #readFault({ fault }: Extract<Item, { readonly kind: "fault" }>): ParsedEvent {
    const kind = this.#kindOf(fault.node);
    const actions = this.#model.actions.filter((action) => action.kind === fault.fault && action.process === kind);
    const restart = fault.fault === "restart" ? fault : undefined;
    const inPlace = !this.#model.actions.some((action) => action.kind === "crash" && action.process === kind);
    const isPauseOnly = (fault.fault === "pause" || fault.fault === "resume") && actions.length === 0;
    const { logged } = this.#header;
    // If the model has no crashes, a crash that changes nothing acts as a pause; the `restart` line gives the state
    // afterwards.
    const isUnmodelled = logged.steps === true && actions.length === 0 && (!restart || restart.set !== undefined);
    // If the model treats crash and recovery as one step, that step is taken at the restart.
    const isNoOp =
      isPauseOnly ||
      isUnmodelled ||
      (fault.fault === "crash" &&
        inPlace &&
        this.#model.actions.some((action) => action.kind === "restart" && action.process === kind));
    if (!isNoOp && actions.length === 0)
      throw new ConversionError(`the model has no ${fault.fault} fault for ${kind.name}`);
    const isStep = restart !== undefined && logged.steps === true;
    const sent = restart?.msg?.sent ?? (isStep && logged.msg ? [] : undefined);
    return {
      sequence: isNoOp ? [] : [actions],
      args: {},
      ...(sent ? { sent } : {}),
      ...this.#variables(kind, restart?.set ?? {}, {}),
      ...(isStep ? { followUps: this.#followUps(kind, fault.node, restart) } : {}),
    };
  }

  /**
   * Resolves logged variables. Pass `loggingNode` if that node logs every change, so that unmentioned variables must be
   * unchanged.
   */
  #variables(kind: ProcessKind | undefined, set: Variables, pre: Variables, loggingNode?: string) {
    const find = (values: Variables) =>
      Object.keys(values)
        .filter((logged) => this.#variableName(logged) !== undefined)
        .map((logged) => [this.#variableOf(kind, logged), values[logged]!] as const);
    const parsed = find(set);
    const mentioned = new Set(parsed.map(([variable]) => variable));
    const logged = loggingNode === undefined ? undefined : this.#logged.get(loggingNode);
    const unchanged: Variable[] = [];
    for (const [name, variable] of this.#variablesOf(kind))
      if (logged?.has(name) && !mentioned.has(variable)) unchanged.push(variable);
    return { set: parsed, pre: find(pre), unchanged };
  }

  /** A variable of the process hides a top-level one with the same name. */
  #variablesOf(kind: ProcessKind | undefined): ReadonlyMap<string, Variable> {
    return cached(this.#variablesByKind, kind, () => {
      const of = (owner: ProcessKind | undefined) => this.#model.variables.filter(({ process }) => process === owner);
      return new Map([...of(undefined), ...of(kind)].map((one) => [one.name, one]));
    });
  }

  #variableOf(kind: ProcessKind | undefined, logged: string): Variable {
    const variable = this.#variablesOf(kind).get(this.#variableName(logged)!);
    if (!variable) throw new ConversionError(`\`${logged}\` is not a variable of ${scopeName(kind)}`);
    return variable;
  }

  #variableName(logged: string): string | undefined {
    const mapped = this.#mapping.variables?.[logged] ?? logged;
    return typeof mapped === "string" ? mapped : undefined;
  }

  /** Undefined for a node that is no process of the model, and so can perform only top-level actions. */
  #processOf(node: string): ProcessKind | undefined {
    const member = this.member(node);
    return this.#model.processes.find(({ members }) => members.includes(member));
  }

  #kindOf(node: string): ProcessKind {
    const kind = this.#processOf(node);
    if (!kind) throw new ConversionError(`the model has no process \`${this.member(node)}\``);
    return kind;
  }

  /** Returns the action that an implementation step's input requested, if the model has it. */
  #asked(kind: ProcessKind | undefined, { input, args = {} }: EventLine): RequestedAction | undefined {
    const action = this.#model.actions.find(
      (one) => one.process === kind && one.kind === "action" && one.name === input,
    );
    return action && { name: action.name, parameters: compatibleParameters(this.#values, action, args) };
  }
}
