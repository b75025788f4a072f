/**
 * Serializes a path through the product states as one label per event, and replays it. A path is saved at a divergence
 * and replayed by a saved test. Labels mention only inputs, messages and model actions, so they stay valid while the
 * code is being fixed. They are stored in users' tests: see `replayVersion` before changing them.
 */

import { messageText, shower } from "../../checker/counterexample/index.ts";
import type { Machine, Step } from "../../checker/interpreter/index.ts";
import { dataText } from "../protocol/runtime/index.ts";
import type { Successor } from "./outcome.ts";
import type { Happening, Parting, StatePair } from "./pairs.ts";
import type { Successors } from "./successors.ts";

/**
 * Returns the path to a divergence, including its last event. Undefined if the problem shows only across many calls.
 */
export function wayOf({ pair, happening, complaint, lost }: Parting, machine: Machine): readonly string[] | undefined {
  if (complaint && !happening && pair.nodes.length > 0) return undefined;
  const way: string[] = [];
  for (let at = pair; at.from; at = at.from.pair) way.unshift(textOf(at.from.happening, at.from.steps, machine));
  if (lost) return [...way, lost.text];
  return happening ? [...way, textOf(happening, [], machine)] : way;
}

function textOf(happening: Happening, steps: readonly Step[], machine: Machine): string {
  if (happening.kind === "crash") return `${happening.node.name}: crash`;
  if (happening.kind === "code") {
    const { node, input, deed } = happening;
    const { type, from, ...fields } = input;
    const content = Object.keys(fields).length === 0 ? "" : ` ${dataText(fields, type)}`;
    const part = deed?.interrupted ? `, crash after ${deed.interrupted.performed}` : "";
    return `${node.name}: ${type}${content}${from === node.name ? "" : ` from ${from}`}${part}`;
  }
  if (happening.kind === "round") {
    const received = happening.received.map(
      (one) => `${messageText(one, shower(machine))} from ${one.from} to ${one.to}`,
    );
    const failed = happening.shares.flatMap(({ node, deed }) =>
      deed.interrupted ? [`${node.name} crash after ${deed.interrupted.performed}`] : [],
    );
    return `all: round${[...received.sort(), ...failed].map((part) => `, ${part}`).join("")}`;
  }
  const { action, self, envelope, parameters } = steps[0]!.label;
  const values = parameters.map(({ value }) => machine.show(value)).join(", ");
  const message = envelope && messageText(envelope, shower(machine));
  if (message && action.kind === "handler") return `${self}: on ${message} from ${envelope.from}`;
  const what = `${action.name}${values === "" ? "" : `(${values})`}`;
  return `${self ?? "model"}: ${what}${message ? ` ${message} from ${envelope.from} to ${envelope.to}` : ""}`;
}

const textOfSuccessor = (successor: Successor, machine: Machine): string | undefined => {
  if (successor.kind === "parting") {
    const { happening } = successor.parting;
    return happening && textOf(happening, [], machine);
  }
  const steps = successor.kind === "pair" ? successor.ways[0]!.steps : [];
  const { happening } = successor;
  return happening && (happening.kind !== "model" || steps.length > 0) ? textOf(happening, steps, machine) : undefined;
};

/**
 * Replays a path. If a label matches several events, all are followed, because one model action may have several
 * outcomes. Returns only the final product states.
 */
export function retrace(
  way: readonly string[],
  first: readonly StatePair[],
  successors: Successors,
  machine: Machine,
): { readonly pairs: readonly StatePair[]; readonly parting?: Parting } {
  let pairs = first;
  for (const text of way) {
    const next: StatePair[] = [];
    const possible = new Set<string>();
    let isBeyond = false;
    for (const pair of pairs)
      for (const successor of successors.of(pair)) {
        const found = textOfSuccessor(successor, machine);
        if (found !== undefined) possible.add(found);
        if (found !== text) continue;
        if (successor.kind === "parting") return { pairs, parting: successor.parting };
        if (successor.kind === "pair") next.push(successor.pair);
        // The event no longer has any effect, so the replay continues from the same state.
        else if (successor.kind === "nothing") next.push(pair);
        else isBeyond = true;
      }
    // A step that the model allows only with larger bounds is not an error.
    if (next.length === 0 && isBeyond) return { pairs };
    if (next.length === 0)
      return { pairs, parting: { pair: pairs[0]!, lost: { text, possible: [...possible].sort() } } };
    pairs = next;
  }
  return { pairs };
}
