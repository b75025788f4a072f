/**
 * One way through the pairs, as texts: one for each thing that happens. It is written when code and model part, and taken again by a
 * saved test. What does not say who the code is remains the same while it is repaired: inputs, messages and the model's actions.
 */

import { messageText, shower } from "../../checker/counterexample/index.ts";
import type { Machine, Step } from "../../checker/interpreter/index.ts";
import { dataText } from "../protocol/runtime/index.ts";
import type { Successor } from "./outcome.ts";
import type { Happening, Parting, StatePair } from "./pairs.ts";
import type { Successors } from "./successors.ts";

/** How it came to a parting, what happens there included; nothing, when it shows only in many calls. */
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
 * Takes a way again. Where a text fits several things, all of them: the model may do the same with different outcomes. `pairs`:
 * where it ends, the last ones only.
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
        // It has no effect any more: then everything else can go on.
        else if (successor.kind === "nothing") next.push(pair);
        else isBeyond = true;
      }
    // What the model can only do with larger bounds is not wrong.
    if (next.length === 0 && isBeyond) return { pairs };
    if (next.length === 0)
      return { pairs, parting: { pair: pairs[0]!, lost: { text, possible: [...possible].sort() } } };
    pairs = next;
  }
  return { pairs };
}
