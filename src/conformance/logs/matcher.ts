/**
 * One event against one state: which steps of the model explain it, and if none does, why not. Whatever the event tells
 * (parameters, the message received, messages sent, variables before and after) must agree; what it does not tell is free.
 */

import {
  type EventLine,
  type HeaderLine,
  type Json,
  type MessageView,
  type Variables,
  variablesTold,
} from "../../base/log/index.ts";
import type { Envelope, Machine, Refusal, State, Step } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind, Variable } from "../../language/ir/index.ts";
import { type AskedAction, parametersMeant, parametersTold } from "./asked-action.ts";
import { byzantineIn, isForged } from "./byzantine.ts";
import { type Explanation, type Further, followCode, furtherOf, keptIn } from "./code-steps.ts";
import { Comparison, compareSent, type Difference, type Overlooked } from "./comparison.ts";
import type { Item } from "./log/items.ts";
import { MessageViews } from "./message-views.ts";
import { isIgnored, type Mapping } from "./model/mapping.ts";
import { Misread } from "./model-value.ts";
import type { ValueReader } from "./values.ts";

/** A step that the model can take, and that is not the one which the log tells of. */
export interface Mismatch {
  readonly steps: readonly Step[];
  readonly differences: readonly Difference[];
}

export interface Matches {
  readonly explanations: readonly Explanation[];
  readonly mismatches: readonly Mismatch[];
  readonly refusals: readonly Refusal[];
  /** What the log says was received is not there; these are, and can't be received either. Only when explained. */
  readonly nearest?: { readonly logged: string; readonly model: readonly string[] };
  /** Why nothing can explain it: the model has no such action, the log says something that is no value. */
  readonly problem?: string;
}

/** Whether this envelope can have been received by the event at hand, as far as clocks tell. */
type Received = (envelope: Envelope) => boolean;

interface Told {
  /** The model's actions, one after the other; several of a name are alternatives. None: the event is nothing to the model. */
  readonly sequence: readonly (readonly Action[])[];
  readonly args: Variables;
  /** What a step of code was asked for. */
  readonly asked?: AskedAction | undefined;
  readonly received?: MessageView;
  readonly sent?: readonly MessageView[];
  readonly set: readonly (readonly [Variable, Json])[];
  readonly pre: readonly (readonly [Variable, Json])[];
  /** Logged whenever they change, and not mentioned. */
  readonly unchanged: readonly Variable[];
  /** Of a step of code: what may follow as a part of it. */
  readonly further?: Further;
}

/** What a node does by itself, faults not among it. */
export const ownSteps: ReadonlySet<Action["kind"]> = new Set(["action", "step", "handler"]);

const takes = (action: Action, name: string): boolean => action.parameters.some(({ local }) => local.name === name);

export class Matcher {
  readonly machine: Machine;
  private readonly model: Model;
  private readonly header: HeaderLine;
  private readonly mapping: Mapping;
  private readonly values: ValueReader;
  private readonly told = new WeakMap<Item, Told | { readonly problem: string }>();
  /** Messages of the log as those of the model. */
  readonly views: MessageViews;
  /** By node: variables of the model that are mentioned whenever they change. */
  private readonly logged: ReadonlyMap<string, ReadonlySet<string>>;

  constructor(machine: Machine, header: HeaderLine, mapping: Mapping, values: ValueReader) {
    this.machine = machine;
    this.model = machine.model;
    this.header = header;
    this.mapping = mapping;
    this.values = values;
    this.views = new MessageViews(machine, mapping, values);
    const namesOf = (node: string) => variablesTold(header, node).flatMap((name) => this.variableName(name) ?? []);
    this.logged = new Map(header.nodes.map((node) => [node, new Set(namesOf(node))]));
  }

  /** The model's process for a node of the log. */
  member(node: string): string {
    return this.mapping.nodes?.[node] ?? node;
  }

  /** The log's actions that the mapping speaks of. */
  mappedEvents(): ReadonlySet<string> {
    return new Set(Object.keys(this.mapping.events ?? {}));
  }

  match(
    item: Extract<Item, { readonly kind: "event" | "fault" }>,
    state: State,
    received: Received,
    explained: boolean,
    overlooked?: Overlooked,
  ): Matches {
    const told = this.read(item);
    if ("problem" in told) return { explanations: [], mismatches: [], refusals: [], problem: told.problem };
    const self = this.member(item.kind === "event" ? item.event.node : item.fault.node);
    try {
      return this.explain(told, self, state, received, explained, overlooked);
    } catch (problem) {
      if (!(problem instanceof Misread)) throw problem;
      return { explanations: [], mismatches: [], refusals: [], problem: problem.message };
    }
  }

  /** What an event with this name may be: the model's actions, of which it takes one or several. */
  actionsOf(node: string, name: string | null): readonly Action[] {
    const process = this.model.processes.find(({ members }) => members.includes(this.member(node)));
    const names = this.actionNames(name);
    return this.model.actions.filter(
      (action) => action.process === process && (names?.includes(action.name) ?? ownSteps.has(action.kind)),
    );
  }

  /** Messages of which an event may receive one. */
  receivable(item: Extract<Item, { readonly kind: "event" }>): ReadonlySet<Message> {
    const told = this.read(item);
    const actions = "problem" in told ? [] : told.sequence.flat();
    return new Set(actions.flatMap(({ receives }) => (receives ? [receives.message] : [])));
  }

  /** Whether an event may receive one of several messages: then more of them may come while others go on. */
  isOpen(item: Item): boolean {
    if (item.kind === "gap") return true;
    const told = this.read(item);
    if ("problem" in told) return false;
    const receives = told.sequence.some((actions) => actions.some((action) => action.receives));
    return receives && !(told.received && this.views.isWhole(told.received));
  }

  private explain(
    told: Told,
    self: string,
    state: State,
    received: Received,
    explained: boolean,
    overlooked: Overlooked | undefined,
  ): Matches {
    const mismatches: Mismatch[] = [];
    const refusals: Refusal[] = [];
    const comparison = new Comparison(this.machine, this.values, self, overlooked, explained);
    const before = comparison.told(told.pre, state, state, "before");
    const keeps = keptIn(this.model, state);
    const isForEver = ({ message }: Envelope) => this.model.networks[message.network]?.discipline === "set";
    const isNews = (envelope: Envelope) => !keeps(envelope);
    const byzantine = byzantineIn(this.model, state);
    const sent = told.sent?.filter(({ to }) => !byzantine.has(this.member(to))).map((view) => this.views.pattern(view));
    let ways: Explanation[] = [{ steps: [], target: state }];
    let others: readonly Explanation[] = [];
    let nearest: Matches["nearest"];
    const pattern = told.received && this.views.pattern(told.received);
    const isLie = pattern !== undefined && isForged(this.model, state, pattern);
    const forgery = isLie && told.received ? this.views.envelope(told.received) : undefined;
    for (const [at, actions] of told.sequence.entries()) {
      const before = ways;
      const follow = (envelope: Received) =>
        before.flatMap(({ steps, target }) =>
          actions.flatMap((action) => {
            const attempt = this.machine.take(target, {
              action,
              self: action.process ? self : undefined,
              parameters: parametersTold(this.values, action, told.args),
              envelope,
              forgeries: forgery ? [forgery] : pattern && !isLie ? [] : undefined,
              explained,
            });
            refusals.push(...attempt.refusals);
            return attempt.steps.map((step) => ({ steps: [...steps, step], target: step.target }));
          }),
        );
      ways = follow((envelope) => (!pattern || pattern.fits(envelope)) && received(envelope));
      if (explained && pattern && ways.length === 0) {
        const there = new Set(before.flatMap(({ target }) => this.views.nearest(pattern, self, target)));
        if (there.size > 0) {
          // That there is no such message says less than what would come of the one that is there.
          refusals.length = 0;
          nearest = { logged: pattern.text(), model: [...there].map((one) => this.views.show(one)) };
          others = follow((envelope) => there.has(envelope));
        }
      }
      if (ways.length === 0 && at + 1 < told.sequence.length) break;
    }
    const show = (envelope: Envelope) => this.views.show(envelope);
    const compare = ({ steps, target }: Explanation): readonly Difference[] => [
      ...before,
      ...comparison.told(told.set, state, target, "after"),
      ...comparison.unchanged(told.unchanged, state, target),
      ...compareSent(sent, steps, explained ? show : undefined, keeps, isForEver, told.further?.isCut),
    ];
    const agreeing = (some: readonly Explanation[]) =>
      some.filter((way) => {
        const differences = compare(way);
        if (differences.length > 0) mismatches.push({ steps: way.steps, differences });
        return differences.length === 0;
      });
    // Where messages stay in the network, one that comes without any effect is still there. So is a lie.
    const isKept =
      (isLie || told.further?.isFree === true) &&
      pattern !== undefined &&
      this.member(told.received?.to ?? "") === self &&
      (isLie || keeps({ message: pattern.message, fits: (envelope) => pattern.fits(envelope) && received(envelope) }));
    const explanations = told.further
      ? followCode(
          this.machine,
          {
            ...told.further,
            isFree: isKept,
            isIdle:
              told.further.isIdle && (told.further.isFree ? isKept : this.member(told.received?.to ?? "") === self),
          },
          {
            self,
            start: state,
            opened: ways,
            received: pattern,
            sent,
            isNews,
            refusals,
            asked: told.asked,
            parametersOf: (one) => parametersMeant(this.values, one, told.args),
            isCalm: (target) => comparison.unchanged(told.unchanged, state, target).length === 0,
          },
          agreeing,
        )
      : agreeing(ways);
    for (const way of others) {
      const envelope = way.steps.find(({ label }) => label.envelope)?.label.envelope;
      if (!envelope || !nearest) continue;
      const model = this.views.show(envelope);
      const received: Difference =
        model === nearest.logged
          ? { name: "vc", when: "after", logged: "knows of no event that sent it", model: `${model} is there` }
          : { name: "received", when: "after", logged: nearest.logged, model };
      mismatches.push({ steps: way.steps, differences: [received, ...compare(way)] });
    }
    return { explanations, mismatches, refusals, ...(nearest && others.length === 0 ? { nearest } : {}) };
  }

  // ------------------------------------------------------------------------------------------------- what is told

  private read(item: Extract<Item, { readonly kind: "event" | "fault" }>): Told | { readonly problem: string } {
    let told = this.told.get(item);
    if (!told) {
      try {
        told = item.kind === "event" ? this.readEvent(item) : this.readFault(item);
        if (item.isCut && told.further)
          told = { ...told, set: [], unchanged: [], further: { ...told.further, isCut: true } };
      } catch (problem) {
        if (!(problem instanceof Misread)) throw problem;
        told = { problem: problem.message };
      }
      this.told.set(item, told);
    }
    return told;
  }

  private readEvent({ event }: Extract<Item, { readonly kind: "event" }>): Told {
    const kind = this.kindOf(event.node);
    const { logged } = this.header;
    const names = this.actionNames(event.action);
    const isStep = logged.steps === true && names === undefined;
    const sequence =
      names?.map((name) => {
        const found = this.model.actions.filter(
          (action) => action.name === name && (action.process === undefined || action.process === kind),
        );
        if (found.length === 0) throw new Misread(`\`${name}\` is no action of ${kind.name} in the model`);
        return found;
      }) ?? (isStep && !event.msg?.received ? [] : [this.anyStep(kind, event)]);
    for (const name of isStep ? [] : Object.keys(event.args ?? {}))
      if (sequence.length > 0 && !sequence.some((found) => found.some((action) => takes(action, name))))
        throw new Misread(
          `\`${name}\` is no parameter of ${names ? `\`${names.join(", ")}\`` : `any action of ${kind.name}`}`,
        );
    const sent = event.msg?.sent ?? (logged.msg && (sequence.length > 0 || isStep) ? [] : undefined);
    return {
      sequence,
      args: event.args ?? {},
      ...(event.msg?.received ? { received: event.msg.received } : {}),
      ...(sent ? { sent } : {}),
      ...this.variables(kind, event.set ?? {}, event.pre ?? {}, event.node),
      ...(isStep ? { further: this.further(kind, event.node, event), asked: this.asked(kind, event) } : {}),
    };
  }

  private further(kind: ProcessKind, node: string, { set, msg }: Pick<EventLine, "set" | "msg">): Further {
    const received = msg?.received && this.views.pattern(msg.received).message;
    return furtherOf(this.model, kind, { set, sent: msg?.sent, received, told: this.logged.get(node) });
  }

  /** The model's names for an event; undefined when it has none: then it may be any. */
  private actionNames(logged: EventLine["action"]): readonly string[] | undefined {
    if (logged === null || typeof logged === "object") return logged ?? undefined;
    const mapped = this.mapping.events?.[logged] ?? logged;
    if (isIgnored(mapped)) return [];
    return typeof mapped === "string" ? [mapped] : mapped;
  }

  /** What an event without a name may be: a step of its node's own that takes such arguments and such a message. */
  private anyStep(kind: ProcessKind, { args = {}, msg }: EventLine): readonly Action[] {
    const own = this.model.actions.filter((action) => action.process === kind && ownSteps.has(action.kind));
    const names = Object.keys(args);
    const received = msg?.received && this.views.pattern(msg.received).message;
    return own.filter(
      (action) =>
        names.every((name) => takes(action, name)) &&
        (received ? action.receives?.message === received : !(this.header.logged.msg && action.receives)),
    );
  }

  /** A crash or a restart: its own kind of action, whatever it is called. */
  private readFault({ fault }: Extract<Item, { readonly kind: "fault" }>): Told {
    const kind = this.kindOf(fault.node);
    const actions = this.model.actions.filter((action) => action.kind === fault.fault && action.process === kind);
    const restart = fault.fault === "restart" ? fault : undefined;
    const inPlace = !this.model.actions.some((action) => action.kind === "crash" && action.process === kind);
    const holdsUp = (fault.fault === "pause" || fault.fault === "resume") && actions.length === 0;
    const { logged } = this.header;
    // Where the model has no crashes, one that changes nothing is a pause; `restart` says what is there afterwards.
    const isSpared = logged.steps === true && actions.length === 0 && (!restart || restart.set !== undefined);
    // A model in which failing and coming back is one step takes it when the node is back.
    const nothing =
      holdsUp ||
      isSpared ||
      (fault.fault === "crash" &&
        inPlace &&
        this.model.actions.some((action) => action.kind === "restart" && action.process === kind));
    if (!nothing && actions.length === 0) throw new Misread(`the model has no ${fault.fault} of ${kind.name}`);
    const isStep = restart !== undefined && logged.steps === true;
    const sent = restart?.msg?.sent ?? (isStep && logged.msg ? [] : undefined);
    return {
      sequence: nothing ? [] : [actions],
      args: {},
      ...(sent ? { sent } : {}),
      ...this.variables(kind, restart?.set ?? {}, {}),
      ...(isStep ? { further: this.further(kind, fault.node, restart) } : {}),
    };
  }

  /** `teller`: the node, if it mentions whatever has changed. */
  private variables(kind: ProcessKind, set: Variables, pre: Variables, teller?: string) {
    const find = (values: Variables) =>
      Object.entries(values).flatMap(([logged, json]): readonly (readonly [Variable, Json])[] => {
        const name = this.variableName(logged);
        if (name === undefined) return [];
        const variable = this.model.variables.find((one) => one.name === name && one.process === kind);
        if (!variable) throw new Misread(`\`${logged}\` is no variable of ${kind.name} in the model`);
        return [[variable, json]];
      });
    const told = find(set);
    const mentioned = new Set(told.map(([variable]) => variable));
    const logged = teller === undefined ? undefined : this.logged.get(teller);
    const unchanged = this.model.variables.filter(
      (one) => one.process === kind && logged?.has(one.name) && !mentioned.has(one),
    );
    return { set: told, pre: find(pre), unchanged };
  }

  private variableName(logged: string): string | undefined {
    const mapped = this.mapping.variables?.[logged] ?? logged;
    return typeof mapped === "string" ? mapped : undefined;
  }

  private kindOf(node: string): ProcessKind {
    const member = this.member(node);
    const kind = this.model.processes.find(({ members }) => members.includes(member));
    if (!kind) throw new Misread(`the model has no process \`${member}\``);
    return kind;
  }

  /** The action that a step of code was asked for, if the model has it. */
  private asked(kind: ProcessKind, { input, args = {} }: EventLine): AskedAction | undefined {
    const action = this.model.actions.find(
      (one) => one.process === kind && one.kind === "action" && one.name === input,
    );
    return action && { name: action.name, parameters: parametersMeant(this.values, action, args) };
  }
}
