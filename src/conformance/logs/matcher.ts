/**
 * Matches one event against one model state: finds the model steps that explain the event, or the reasons why none
 * does. Everything that the event records (parameters, the received message, sent messages, variables before and after)
 * must agree with the step; anything omitted is unconstrained.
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

/** A step sequence that the model can take but that differs from the logged event. */
export interface Mismatch {
  readonly steps: readonly Step[];
  readonly differences: readonly Difference[];
}

export interface Matches {
  readonly explanations: readonly Explanation[];
  readonly mismatches: readonly Mismatch[];
  readonly refusals: readonly Refusal[];
  /**
   * Set if the logged received message is not in flight and the most similar in-flight messages cannot be received
   * either. Computed only if an explanation was requested.
   */
  readonly nearest?: { readonly logged: string; readonly model: readonly string[] };
  /** Why no step can ever match, for example an unknown action or a logged value of the wrong type. */
  readonly problem?: string;
}

/** Whether the vector clocks allow the current event to have received this envelope. */
type Received = (envelope: Envelope) => boolean;

interface Told {
  /**
   * The model actions to take, in order; actions that share a name are alternatives. Empty if the event is a no-op in
   * the model.
   */
  readonly sequence: readonly (readonly Action[])[];
  readonly args: Variables;
  /** For an implementation step, the action that its input requested. */
  readonly asked?: AskedAction | undefined;
  readonly received?: MessageView;
  readonly sent?: readonly MessageView[];
  readonly set: readonly (readonly [Variable, Json])[];
  readonly pre: readonly (readonly [Variable, Json])[];
  /** Variables that are logged whenever they change and that this event does not mention. */
  readonly unchanged: readonly Variable[];
  /** For an implementation step, the follow-up actions that may be part of it. */
  readonly further?: Further;
}

/** The kinds of action that a node performs itself, as opposed to faults. */
export const ownSteps: ReadonlySet<Action["kind"]> = new Set(["action", "step", "handler"]);

const takes = (action: Action, name: string): boolean => action.parameters.some(({ local }) => local.name === name);

export class Matcher {
  readonly machine: Machine;
  readonly #model: Model;
  readonly #header: HeaderLine;
  readonly #mapping: Mapping;
  readonly #values: ValueReader;
  readonly #told = new WeakMap<Item, Told | { readonly problem: string }>();
  /** Translates logged messages to model messages. */
  readonly views: MessageViews;
  /** For each node, the model variables that it logs whenever they change. */
  readonly #logged: ReadonlyMap<string, ReadonlySet<string>>;

  constructor(machine: Machine, header: HeaderLine, mapping: Mapping, values: ValueReader) {
    this.machine = machine;
    this.#model = machine.model;
    this.#header = header;
    this.#mapping = mapping;
    this.#values = values;
    this.views = new MessageViews(machine, mapping, values);
    const namesOf = (node: string) => variablesTold(header, node).flatMap((name) => this.#variableName(name) ?? []);
    this.#logged = new Map(header.nodes.map((node) => [node, new Set(namesOf(node))]));
  }

  /** Returns the model process that corresponds to a node in the log. */
  member(node: string): string {
    return this.#mapping.nodes?.[node] ?? node;
  }

  /** Returns the logged action names that the mapping covers. */
  mappedEvents(): ReadonlySet<string> {
    return new Set(Object.keys(this.#mapping.events ?? {}));
  }

  match(
    item: Extract<Item, { readonly kind: "event" | "fault" }>,
    state: State,
    received: Received,
    explained: boolean,
    overlooked?: Overlooked,
  ): Matches {
    const told = this.#read(item);
    if ("problem" in told) return { explanations: [], mismatches: [], refusals: [], problem: told.problem };
    const self = this.member(item.kind === "event" ? item.event.node : item.fault.node);
    try {
      return this.#explain(told, self, state, received, explained, overlooked);
    } catch (problem) {
      if (!(problem instanceof Misread)) throw problem;
      return { explanations: [], mismatches: [], refusals: [], problem: problem.message };
    }
  }

  /** Returns the model actions that an event with this name may take. */
  actionsOf(node: string, name: string | null): readonly Action[] {
    const process = this.#model.processes.find(({ members }) => members.includes(this.member(node)));
    const names = this.#actionNames(name);
    return this.#model.actions.filter(
      (action) => action.process === process && (names?.includes(action.name) ?? ownSteps.has(action.kind)),
    );
  }

  /** Returns the message types that the event may receive. */
  receivable(item: Extract<Item, { readonly kind: "event" }>): ReadonlySet<Message> {
    const told = this.#read(item);
    const actions = "problem" in told ? [] : told.sequence.flat();
    return new Set(actions.flatMap(({ receives }) => (receives ? [receives.message] : [])));
  }

  /**
   * Whether the event could receive one of several messages, so that more candidates may arrive as other nodes advance.
   */
  isOpen(item: Item): boolean {
    if (item.kind === "gap") return true;
    const told = this.#read(item);
    if ("problem" in told) return false;
    const receives = told.sequence.some((actions) => actions.some((action) => action.receives));
    return receives && !(told.received && this.views.isWhole(told.received));
  }

  #explain(
    told: Told,
    self: string,
    state: State,
    received: Received,
    explained: boolean,
    overlooked: Overlooked | undefined,
  ): Matches {
    const mismatches: Mismatch[] = [];
    const refusals: Refusal[] = [];
    const comparison = new Comparison(this.machine, this.#values, self, overlooked, explained);
    const before = comparison.told(told.pre, state, state, "before");
    const keeps = keptIn(this.#model, state);
    const isForEver = ({ message }: Envelope) => this.#model.networks[message.network]?.discipline === "set";
    const isNews = (envelope: Envelope) => !keeps(envelope);
    const byzantine = byzantineIn(this.#model, state);
    const sent = told.sent?.filter(({ to }) => !byzantine.has(this.member(to))).map((view) => this.views.pattern(view));
    let ways: Explanation[] = [{ steps: [], target: state }];
    let others: readonly Explanation[] = [];
    let nearest: Matches["nearest"];
    const pattern = told.received && this.views.pattern(told.received);
    const isLie = pattern !== undefined && isForged(this.#model, state, pattern);
    const forgery = isLie && told.received ? this.views.envelope(told.received) : undefined;
    for (const [at, actions] of told.sequence.entries()) {
      const before = ways;
      const follow = (envelope: Received) =>
        before.flatMap(({ steps, target }) =>
          actions.flatMap((action) => {
            const attempt = this.machine.take(target, {
              action,
              self: action.process ? self : undefined,
              parameters: parametersTold(this.#values, action, told.args),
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
          // Showing what the closest message would do is more useful than saying that the logged one is missing.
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
    // If the network retains messages, a message that is delivered without effect is still available. So is a forged
    // one.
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
            parametersOf: (one) => parametersMeant(this.#values, one, told.args),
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
          ? {
              name: "vc",
              when: "after",
              logged: "includes no event that sent the message",
              model: `${model} is in flight`,
            }
          : { name: "received", when: "after", logged: nearest.logged, model };
      mismatches.push({ steps: way.steps, differences: [received, ...compare(way)] });
    }
    return { explanations, mismatches, refusals, ...(nearest && others.length === 0 ? { nearest } : {}) };
  }

  // ------------------------------------------------------------------------------------------------- parsing events

  #read(item: Extract<Item, { readonly kind: "event" | "fault" }>): Told | { readonly problem: string } {
    let told = this.#told.get(item);
    if (!told) {
      try {
        told = item.kind === "event" ? this.#readEvent(item) : this.#readFault(item);
        if (item.isCut && told.further)
          told = { ...told, set: [], unchanged: [], further: { ...told.further, isCut: true } };
      } catch (problem) {
        if (!(problem instanceof Misread)) throw problem;
        told = { problem: problem.message };
      }
      this.#told.set(item, told);
    }
    return told;
  }

  #readEvent({ event }: Extract<Item, { readonly kind: "event" }>): Told {
    const kind = this.#kindOf(event.node);
    const { logged } = this.#header;
    const names = this.#actionNames(event.action);
    const isStep = logged.steps === true && names === undefined;
    const sequence =
      names?.map((name) => {
        const found = this.#model.actions.filter(
          (action) => action.name === name && (action.process === undefined || action.process === kind),
        );
        if (found.length === 0) throw new Misread(`\`${name}\` is not an action of ${kind.name} in the model`);
        return found;
      }) ?? (isStep && !event.msg?.received ? [] : [this.#anyStep(kind, event)]);
    for (const name of isStep ? [] : Object.keys(event.args ?? {}))
      if (sequence.length > 0 && !sequence.some((found) => found.some((action) => takes(action, name))))
        throw new Misread(
          `\`${name}\` is not a parameter of ${names ? `\`${names.join(", ")}\`` : `any action of ${kind.name}`}`,
        );
    const sent = event.msg?.sent ?? (logged.msg && (sequence.length > 0 || isStep) ? [] : undefined);
    return {
      sequence,
      args: event.args ?? {},
      ...(event.msg?.received ? { received: event.msg.received } : {}),
      ...(sent ? { sent } : {}),
      ...this.#variables(kind, event.set ?? {}, event.pre ?? {}, event.node),
      ...(isStep ? { further: this.#further(kind, event.node, event), asked: this.#asked(kind, event) } : {}),
    };
  }

  #further(kind: ProcessKind, node: string, { set, msg }: Pick<EventLine, "set" | "msg">): Further {
    const received = msg?.received && this.views.pattern(msg.received).message;
    return furtherOf(this.#model, kind, { set, sent: msg?.sent, received, told: this.#logged.get(node) });
  }

  /** Returns the model action names for a logged action, or undefined if the event is unnamed and may be any action. */
  #actionNames(logged: EventLine["action"]): readonly string[] | undefined {
    if (logged === null || typeof logged === "object") return logged ?? undefined;
    const mapped = this.#mapping.events?.[logged] ?? logged;
    if (isIgnored(mapped)) return [];
    return typeof mapped === "string" ? [mapped] : mapped;
  }

  /**
   * Returns the candidates for an unnamed event: the node's own actions that accept its arguments and its received
   * message.
   */
  #anyStep(kind: ProcessKind, { args = {}, msg }: EventLine): readonly Action[] {
    const own = this.#model.actions.filter((action) => action.process === kind && ownSteps.has(action.kind));
    const names = Object.keys(args);
    const received = msg?.received && this.views.pattern(msg.received).message;
    return own.filter(
      (action) =>
        names.every((name) => takes(action, name)) &&
        (received ? action.receives?.message === received : !(this.#header.logged.msg && action.receives)),
    );
  }

  /** Parses a node fault such as a crash or restart. Model actions are selected by kind, not by name. */
  #readFault({ fault }: Extract<Item, { readonly kind: "fault" }>): Told {
    const kind = this.#kindOf(fault.node);
    const actions = this.#model.actions.filter((action) => action.kind === fault.fault && action.process === kind);
    const restart = fault.fault === "restart" ? fault : undefined;
    const inPlace = !this.#model.actions.some((action) => action.kind === "crash" && action.process === kind);
    const holdsUp = (fault.fault === "pause" || fault.fault === "resume") && actions.length === 0;
    const { logged } = this.#header;
    // If the model has no crashes, a crash that changes nothing acts as a pause; the `restart` line gives the state
    // afterwards.
    const isSpared = logged.steps === true && actions.length === 0 && (!restart || restart.set !== undefined);
    // If the model treats crash and recovery as one step, that step is taken at the restart.
    const nothing =
      holdsUp ||
      isSpared ||
      (fault.fault === "crash" &&
        inPlace &&
        this.#model.actions.some((action) => action.kind === "restart" && action.process === kind));
    if (!nothing && actions.length === 0) throw new Misread(`the model has no ${fault.fault} fault for ${kind.name}`);
    const isStep = restart !== undefined && logged.steps === true;
    const sent = restart?.msg?.sent ?? (isStep && logged.msg ? [] : undefined);
    return {
      sequence: nothing ? [] : [actions],
      args: {},
      ...(sent ? { sent } : {}),
      ...this.#variables(kind, restart?.set ?? {}, {}),
      ...(isStep ? { further: this.#further(kind, fault.node, restart) } : {}),
    };
  }

  /**
   * Resolves logged variables. Pass `loggingNode` if that node logs every change, so that unmentioned variables must be
   * unchanged.
   */
  #variables(kind: ProcessKind, set: Variables, pre: Variables, teller?: string) {
    const find = (values: Variables) =>
      Object.entries(values).flatMap(([logged, json]): readonly (readonly [Variable, Json])[] => {
        const name = this.#variableName(logged);
        if (name === undefined) return [];
        const variable = this.#model.variables.find((one) => one.name === name && one.process === kind);
        if (!variable) throw new Misread(`\`${logged}\` is not a variable of ${kind.name} in the model`);
        return [[variable, json]];
      });
    const told = find(set);
    const mentioned = new Set(told.map(([variable]) => variable));
    const logged = teller === undefined ? undefined : this.#logged.get(teller);
    const unchanged = this.#model.variables.filter(
      (one) => one.process === kind && logged?.has(one.name) && !mentioned.has(one),
    );
    return { set: told, pre: find(pre), unchanged };
  }

  #variableName(logged: string): string | undefined {
    const mapped = this.#mapping.variables?.[logged] ?? logged;
    return typeof mapped === "string" ? mapped : undefined;
  }

  #kindOf(node: string): ProcessKind {
    const member = this.member(node);
    const kind = this.#model.processes.find(({ members }) => members.includes(member));
    if (!kind) throw new Misread(`the model has no process \`${member}\``);
    return kind;
  }

  /** Returns the action that an implementation step's input requested, if the model has it. */
  #asked(kind: ProcessKind, { input, args = {} }: EventLine): AskedAction | undefined {
    const action = this.#model.actions.find(
      (one) => one.process === kind && one.kind === "action" && one.name === input,
    );
    return action && { name: action.name, parameters: parametersMeant(this.#values, action, args) };
  }
}
