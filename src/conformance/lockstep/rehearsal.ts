/**
 * Some calls before anything is explored: all that may come to a node, whether it can come now or not, and again in the states that
 * this leads to. Whoever keeps something outside of the state is told so first, and not of differences that come from it.
 */
import { Complaint, NoFunction } from "../protocol/runtime/index.ts";
import type { Core } from "./code/core.ts";
import { actionInputs } from "./code/inputs.ts";
import type { CodeNode, Input } from "./code/node.ts";
import type { Sides } from "./outcome.ts";

const mostCalls = 100;

export function rehearse(node: CodeNode, { model, values }: Pick<Sides, "model" | "values">): void {
  // One that ends when it is asked what can't come would have to be started time and again.
  if (node.isProgram) return;
  const [state] = model.machine.initialStates().states;
  const names = node.parts.map(({ name }) => name);
  const inputs = [
    ...((node.ownInputs() ?? actionInputs(model, state!, node, values)) as readonly Input[]),
    ...model.mail.examples(state!, names).map((envelope) => node.inputOf(envelope)),
  ];
  const core = node.separateCore();
  const memories = [core.recover({})];
  let calls = 0;
  for (const memory of memories)
    for (const input of inputs) if (calls++ < mostCalls) memories.push(...memoriesAfter(core, memory, input));
  core.repeat();
  // The calls that started the node were made before these, and may answer differently now.
  node.repeat();
}

function memoriesAfter(core: Core, memory: unknown, input: Input): readonly unknown[] {
  try {
    return core.partsOf(core.steps(memory, input)).flatMap((effect) => (effect.kind === "state" ? [effect.state] : []));
  } catch (problem) {
    // What can't come may be too much for it.
    if (problem instanceof NoFunction || !(problem instanceof Complaint)) throw problem;
    return [];
  }
}
