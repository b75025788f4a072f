/**
 * Makes some trial calls before the search: every input that a node could ever receive, whether or not it is possible
 * yet, and again in the resulting states. Code that keeps data outside its state is thus reported as impure first,
 * rather than through the divergences that this causes.
 */
import { Complaint, NoFunction } from "../protocol/runtime/index.ts";
import type { Core } from "./code/core.ts";
import { actionInputs } from "./code/inputs.ts";
import type { CodeNode, Input } from "./code/node.ts";
import type { Sides } from "./outcome.ts";

const mostCalls = 100;

export function rehearse(node: CodeNode, { model, values }: Pick<Sides, "model" | "values">): void {
  // Skip external programs: one that exits on an impossible input would have to be restarted repeatedly.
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
  // The calls that started the node were made before these, and may return different results now.
  node.repeat();
}

function memoriesAfter(core: Core, memory: unknown, input: Input): readonly unknown[] {
  try {
    return core.partsOf(core.steps(memory, input)).flatMap((effect) => (effect.kind === "state" ? [effect.state] : []));
  } catch (problem) {
    // The code may legitimately fail on an input that cannot occur.
    if (problem instanceof NoFunction || !(problem instanceof Complaint)) throw problem;
    return [];
  }
}
