/**
 * Serializes a path through the product states as one label per event, and replays it. A path is saved at a divergence
 * and replayed by a saved test. Labels mention only inputs, messages and model actions, so they stay valid while the
 * code is being fixed. They are stored in users' tests: see `replayVersion` before changing them.
 */

import { messageText, valueFormatter } from "../../checker/counterexample/index.ts";
import type { Machine, Step } from "../../checker/interpreter/index.ts";
import { canonicalText, serviceEventText } from "../protocol/runtime/index.ts";
import { isInjected } from "./model/in-flight-messages.ts";
import { afterIdleEvent, type Successor } from "./product/outcome.ts";
import type { Divergence, ProductEvent, ProductState } from "./product/product-state.ts";
import type { Successors } from "./product/successors.ts";
import { readingsText, roundReadingsText } from "./trace-rows.ts";

export interface SavedPath {
  readonly steps: readonly string[];
  /** Hides secrets. A saved step may be masked, so it is compared with the masked labels. */
  readonly mask: (text: string) => string;
}

/**
 * Returns the path to a divergence, including its last event. Undefined if the problem shows only across many calls.
 */
export function pathTo(
  { pair, event, implementationError, lost }: Divergence,
  machine: Machine,
): readonly string[] | undefined {
  if (implementationError && !event && pair.nodes.length > 0) return undefined;
  const path: string[] = [];
  for (let at = pair; at.from; at = at.from.pair) path.unshift(textOf(at.from.event, at.from.steps, machine));
  if (lost) return [...path, lost.text];
  return event ? [...path, textOf(event, [], machine)] : path;
}

function textOf(event: ProductEvent, steps: readonly Step[], machine: Machine): string {
  if (event.kind === "crash") return `${event.node.name}: crash`;
  if (event.kind === "code") {
    const { node, input, readings, effects } = event;
    // A label has the canonical form of a message, so that it stays valid if the sender's form changes.
    const { type, from, ...fields } = { ...input, ...(event.received && node.canonicalFieldsOf(event.received)) };
    const content = Object.keys(fields).length === 0 ? "" : ` ${canonicalText(fields, type)}`;
    const part = effects?.interrupted ? `, crash after ${effects.interrupted.performed}` : "";
    const forged = event.received && isInjected(event.received) ? "forged " : "";
    const what = serviceEventText(input, false) ?? `${type}${content}`;
    return `${node.name}: ${forged}${what}${from === node.name ? "" : ` from ${from}`}${readingsText(readings)}${part}`;
  }
  if (event.kind === "round") {
    const received = event.received.map(
      (one) => `${messageText(one, valueFormatter(machine))} from ${one.from} to ${one.to}`,
    );
    const failed = event.shares.flatMap(({ node, effects }) =>
      effects.interrupted ? [`${node.name} crash after ${effects.interrupted.performed}`] : [],
    );
    return `all: round${[...received.sort(), ...failed].map((part) => `, ${part}`).join("")}${roundReadingsText(event.shares)}`;
  }
  const { action, self, envelope, parameters } = steps[0]!.label;
  const values = parameters.map(({ value }) => machine.show(value)).join(", ");
  const message = envelope && messageText(envelope, valueFormatter(machine));
  if (message && action.kind === "handler") return `${self}: on ${message} from ${envelope.from}`;
  const what = `${action.name}${values === "" ? "" : `(${values})`}`;
  return `${self ?? "model"}: ${what}${message ? ` ${message} from ${envelope.from} to ${envelope.to}` : ""}`;
}

const textOfSuccessor = (successor: Successor, machine: Machine): string | undefined => {
  if (successor.kind === "divergence") {
    const { event } = successor.divergence;
    return event && textOf(event, [], machine);
  }
  const steps = successor.kind === "pair" ? successor.ways[0]!.steps : [];
  const { event } = successor;
  return event && (event.kind !== "model" || steps.length > 0) ? textOf(event, steps, machine) : undefined;
};

/**
 * Replays a path. If a label matches several events, all are followed, because one model action may have several
 * outcomes. Returns only the final product states.
 */
export function replayPath(
  { steps, mask }: SavedPath,
  first: readonly ProductState[],
  successors: Successors,
  machine: Machine,
): { readonly pairs: readonly ProductState[]; readonly divergence?: Divergence } {
  let pairs = first;
  for (const text of steps.map(mask)) {
    const next: ProductState[] = [];
    const possible = new Set<string>();
    let isBeyond = false;
    for (const pair of pairs)
      for (const successor of successors.of(pair)) {
        const label = textOfSuccessor(successor, machine);
        const found = label && mask(label);
        if (found !== undefined) possible.add(found);
        if (found !== text) continue;
        if (successor.kind === "divergence") return { pairs, divergence: successor.divergence };
        if (successor.kind === "pair") next.push(successor.pair);
        // The event has no effect, so the replay continues from the same state.
        else if (successor.kind === "nothing") next.push(afterIdleEvent(pair, successor.event));
        else isBeyond = true;
      }
    // A step that the model allows only with larger bounds is not an error.
    if (next.length === 0 && isBeyond) return { pairs };
    if (next.length === 0)
      return { pairs, divergence: { pair: pairs[0]!, lost: { text, possible: [...possible].sort() } } };
    pairs = next;
  }
  // The path to a message that is held forever, or to an overdue action, ends with a state and not with an event.
  for (const pair of pairs.filter(({ nodes }) => successors.hasUrgent || nodes.some(({ held }) => held)))
    for (const successor of successors.of(pair))
      if (successor.kind === "divergence" && !successor.divergence.event)
        return { pairs, divergence: successor.divergence };
  return { pairs };
}
