/**
 * Lists the events that can happen in a state of a walk, without running the code or the model. A walk can then choose
 * one, and pay for that alone.
 */
import type { CodeNode, ProductState, Sides, Successor, Successors, Trigger } from "../compare/index.ts";
import { type MeanDelays, meanDelayOf, type Paces } from "./mean-delays.ts";

export interface PendingEvent {
  /** Names the event without its data, such as `s1 input clientRequest client`. */
  readonly name: string;
  /** Whether it is an input of the code, or an action of the model. */
  readonly isRequest?: boolean;
  /** Set if the event is one of this node's. */
  readonly node?: CodeNode;
  /** Set if the event is a timer of the code. */
  readonly timer?: { readonly at: number; readonly input: object };
  /** Returns the mean time until the event happens, or undefined if it never does. */
  meanDelay(delays: MeanDelays, paces: Paces): number | undefined;
  /** Runs the event, whole and with a crash at each point in it, and matches it with the model. */
  run(pair: ProductState): Iterable<Successor>;
  /** Set once the event has turned out to have no effect. */
  isIdle: boolean;
}

interface Product {
  readonly sides: Pick<Sides, "model" | "nodes">;
  readonly successors: Successors;
}

/**
 * Lists the events of one state after another. A step often changes nothing, as when a message that the network retains is
 * answered again. The events then stay the same, and so do those that are known to be idle.
 */
export class PendingEvents {
  readonly #product: Product;
  #last: { readonly pair: ProductState; readonly events: readonly PendingEvent[] | undefined } | undefined;

  constructor(product: Product) {
    this.#product = product;
  }

  /** Returns undefined for a model with rounds or urgent actions, where only all successors together decide a state. */
  in(pair: ProductState): readonly PendingEvent[] | undefined {
    if (!this.#last || !isSameState(this.#last.pair, pair))
      this.#last = { pair, events: eventsIn(this.#product, pair) };
    return this.#last.events;
  }
}

const areIdentical = (these: readonly unknown[], those: readonly unknown[]): boolean =>
  these.length === those.length && these.every((one, at) => one === those[at]);

export const isSameState = (one: ProductState, other: ProductState): boolean =>
  areIdentical(one.states, other.states) &&
  areIdentical(one.nodes, other.nodes) &&
  areIdentical(one.waiting, other.waiting) &&
  one.payload === other.payload;

function eventsIn(product: Product, pair: ProductState): readonly PendingEvent[] | undefined {
  const triggers = product.successors.pendingTriggers(pair);
  if (!triggers) return undefined;
  const isRestarting = triggers.some((_own, at) => product.successors.isRestarting(pair, at));
  return [
    ...(isRestarting ? [] : eventsOfModel(product, pair)),
    ...triggers.flatMap((own, at) => eventsOfNode(product, at, own)),
  ];
}

function eventsOfModel({ sides: { model }, successors }: Product, { states }: ProductState): readonly PendingEvent[] {
  const state = states[0]!;
  return model.moveSources.map((source): PendingEvent => {
    const run = (pair: ProductState) => successors.ofAdversary(pair, source);
    if ("node" in source) {
      const kind = model.isPaused(state, source.node) ? "resume" : "pause";
      return {
        name: `${source.node.name} ${kind}`,
        run,
        meanDelay: (delays) => meanDelayOf(kind, delays),
        isIdle: false,
      };
    }
    const { action, self = "" } = source;
    const meanDelay: PendingEvent["meanDelay"] = (delays, paces) => {
      if (action.kind === "action") return paces.ofInput(action.name);
      const mean = meanDelayOf(action.kind, delays);
      if (mean === undefined || (action.kind !== "loss" && action.kind !== "duplication")) return mean;
      // The fault may hit any message.
      const { length } = model.inFlightMessages.inFlight(state);
      return length === 0 ? undefined : mean / length;
    };
    return {
      name: `${self} ${action.kind} ${action.name}`,
      isRequest: action.kind === "action",
      run,
      meanDelay,
      isIdle: false,
    };
  });
}

function eventsOfNode(
  { sides, successors }: Product,
  at: number,
  triggers: readonly Trigger[],
): readonly PendingEvent[] {
  const node = sides.nodes[at]!.name;
  const names = triggers.map((trigger) => `${node} ${triggerName(trigger)}`);
  const counts = new Map<string, number>();
  for (const [index, name] of names.entries())
    if ("input" in triggers[index]!) counts.set(name, (counts.get(name) ?? 0) + 1);
  return triggers.map((trigger, index): PendingEvent => {
    const name = names[index]!;
    const meanDelay: PendingEvent["meanDelay"] = (delays, paces) => {
      switch (trigger.kind) {
        case "crash":
          return delays.crash;
        case "restart":
          return delays.recovery;
        case "start":
          return delays.delivery;
        case "message":
          return paces.ofLink(trigger.envelope.from, node);
        // Inputs that differ only in their parameters are no more likely together than a single one.
        case "input":
          return paces.ofInput(trigger.input.type) * counts.get(name)!;
        case "timer":
          return delays.delivery * counts.get(name)!;
      }
    };
    const timer = trigger.kind === "timer" ? { at, input: trigger.input } : undefined;
    return {
      name,
      node: sides.nodes[at]!,
      timer,
      isRequest: trigger.kind === "input",
      meanDelay,
      run: (pair) => successors.after(pair, at, trigger),
      isIdle: false,
    };
  });
}

function triggerName(trigger: Trigger): string {
  if (trigger.kind === "message") return `message ${trigger.envelope.message.name} ${trigger.envelope.from}`;
  return "input" in trigger ? `${trigger.kind} ${trigger.input.type} ${trigger.input.from}` : trigger.kind;
}
