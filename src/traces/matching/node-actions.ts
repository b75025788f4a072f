/**
 * The actions that may be part of one step of a node's code, and how they depend on each other. It selects the actions
 * that can still help to explain a step.
 */
import { cached } from "../../base/support/index.ts";
import type { Action, Message, Model, Variable } from "../../language/ir/index.ts";
import { type ActionSummary, excludesSelf, summaryOf } from "./action-summary.ts";
import { combined, type Trend } from "./trends.ts";

/** An action of one process. */
export interface NodeAction extends ActionSummary {
  readonly action: Action;
  readonly self: string | undefined;
  /** The message types that it may send to a process of the same node. */
  readonly internal: ReadonlySet<Message>;
}

/** What remains to be explained. */
export interface Remainder {
  /** The compared variables that differ from the code's, and those that agree. */
  readonly differing: readonly Variable[];
  readonly agreeing: readonly Variable[];
  /** The types of the messages that must still be sent. */
  readonly required: readonly Message[];
  /** The variables that are not compared, but whose values matter. */
  readonly watched: ReadonlySet<Variable>;
  /** Actions that matter whatever they do. */
  readonly forced: readonly NodeAction[];
}

type Process = { readonly name: string; readonly kind: { readonly name: string } };

export class NodeActions {
  readonly all: readonly NodeAction[];
  /** The combined trend of each variable that an action writes. */
  readonly trends = new Map<Variable, Trend>();
  /** Whether an action has dependencies or effects that its summary omits. Nothing is inferred in that case. */
  readonly isOpaque: boolean;
  readonly #selections = new WeakMap<Remainder["watched"], Map<string, readonly NodeAction[]>>();

  /**
   * The spontaneous actions of these processes and, if requested, the handlers of the messages among them, or all of
   * their handlers.
   */
  static of(model: Model, processes: readonly Process[], handlesInternal: boolean, handlesAll = false): NodeActions {
    const actionsOf = (what: readonly Action["kind"][]) =>
      processes.flatMap(({ name: self, kind }) =>
        what
          .flatMap((one) => model.actions.filter((action) => action.kind === one && action.process?.name === kind.name))
          .map((action) => nodeAction(action, self, handlesInternal ? processes : [])),
      );
    const [found, handlers] = [actionsOf(["action", "step"]), actionsOf(["handler"])];
    if (handlesAll) return new NodeActions(model, [...handlers, ...found]);
    for (const one of found) found.push(...handlers.filter((other) => triggers(one, other) && !found.includes(other)));
    return new NodeActions(model, found);
  }

  constructor({ networks }: Model, all: readonly NodeAction[]) {
    this.all = all;
    this.isOpaque = all.some(
      ({ isOpaque, action, messages }) =>
        isOpaque ||
        action.rounds ||
        action.affectedMessages ||
        [...messages].some(({ network }) => networks[network]?.handshake),
    );
    for (const { writes } of this.isOpaque ? [] : all)
      for (const [variable, trend] of writes) this.trends.set(variable, combined(this.trends.get(variable), trend));
  }

  /**
   * Returns the actions without which some match would be missed. Unless `isTolerant`, there are none if the remainder
   * is impossible to explain.
   */
  select(remainder: Remainder, isTolerant: boolean): readonly NodeAction[] {
    if (this.isOpaque) return this.all;
    const { differing, agreeing, required, watched, forced } = remainder;
    const ids = [differing, agreeing, required].map((list) => list.map(({ id }) => id).join());
    const key = `${ids.join(" ")} ${forced.map((one) => this.all.indexOf(one))} ${isTolerant}`;
    const known = cached(this.#selections, watched, () => new Map<string, readonly NodeAction[]>());
    return cached(known, key, () => this.#select(remainder, isTolerant));
  }

  #select({ differing, agreeing, required, watched, forced }: Remainder, isTolerant: boolean): readonly NodeAction[] {
    const isFinal = (variable: Variable) =>
      this.trends.get(variable) !== "any" && agreeing.includes(variable) && !differing.includes(variable);
    const usable = this.all.filter(({ advances }) => isTolerant || !advances.some(isFinal));
    const isPossible =
      differing.every((variable) => usable.some(({ writes }) => writes.has(variable))) &&
      required.every((message) => usable.some(({ messages }) => messages.has(message)));
    if (!isPossible && !isTolerant) return [];
    const relevant = new Set(
      usable.filter(
        (one) =>
          forced.includes(one) ||
          required.some((message) => one.messages.has(message)) ||
          [...one.writes.keys()].some((variable) => differing.includes(variable) || watched.has(variable)),
      ),
    );
    const restores = (one: NodeAction, other: NodeAction) =>
      agreeing.some((variable) => one.writes.has(variable) && other.writes.has(variable));
    for (const other of relevant)
      for (const one of usable)
        if (affects(one, other) || triggers(other, one) || restores(one, other)) relevant.add(one);
    return usable.filter((one) => relevant.has(one));
  }
}

/** `processes` are those among which messages are internal. */
export function nodeAction(action: Action, self: string | undefined, processes: readonly Process[] = []): NodeAction {
  const summary = summaryOf(action);
  const internal = summary.sends.filter((send) => {
    const type = send.to.type.kind === "set" ? send.to.type.item : send.to.type;
    const kinds = type.kind === "process" ? type.kinds : send.message.to.kinds;
    return processes.some(
      ({ name }) =>
        kinds.some(({ members }) => members.includes(name)) && (name !== self || !excludesSelf(action, send)),
    );
  });
  return { ...summary, action, self, internal: new Set(internal.map(({ message }) => message)) };
}

const triggers = (one: NodeAction, { action: { receives } }: NodeAction): boolean =>
  receives !== undefined && one.internal.has(receives.message);

/** Whether taking `one` may enable or disable `other`, or change what it does. */
export function affects(one: NodeAction, other: NodeAction): boolean {
  for (const variable of one.writes.keys()) if (other.reads.has(variable)) return true;
  for (const message of other.queries)
    if (one.messages.has(message) || one.action.receives?.message === message) return true;
  return triggers(one, other);
}
