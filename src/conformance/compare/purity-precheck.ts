/**
 * Makes some trial calls before the search: every input that a node could ever receive, whether or not it is possible
 * yet, and again in the resulting states. Code that keeps data outside its state is thus reported as impure first,
 * rather than through the divergences that this causes.
 */
import { ImplementationError, ImpureCodeError } from "../protocol/runtime/index.ts";
import type { Implementation } from "./code/implementation.ts";
import { actionInputs } from "./code/inputs.ts";
import type { CodeNode, Input } from "./code/node.ts";
import { nothingRead } from "./code/node-readings.ts";
import type { Sides } from "./product/outcome.ts";

const maxCalls = 100;

export function runPurityPrecheck(node: CodeNode, { model, values }: Pick<Sides, "model" | "values">): void {
  // Skip external programs: one that exits on an impossible input would have to be restarted repeatedly.
  if (node.isProgram) return;
  const [state] = model.machine.initialStates().states;
  const names = node.parts.map(({ name }) => name);
  const inputs = [
    ...((node.ownInputs() ?? actionInputs(model, state!, node, values)) as readonly Input[]),
    ...model.inFlightMessages.examples(state!, names).map((envelope) => node.inputOf(envelope)),
  ].map((input) => ({ ...input, ...node.readings.choices(input.type, nothingRead, state!)[0] }));
  const implementation = node.separateImplementation();
  const memories = [implementation.recover({})];
  let calls = 0;
  for (const memory of memories)
    for (const input of inputs) if (calls++ < maxCalls) memories.push(...memoriesAfter(implementation, memory, input));
  implementation.repeat();
  // The calls that started the node were made before these, and may return different results now.
  node.repeat();
}

function memoriesAfter(implementation: Implementation, memory: unknown, input: Input): readonly unknown[] {
  try {
    return implementation
      .partsOf(implementation.steps(memory, input))
      .flatMap((effect) => (effect.kind === "state" ? [effect.state] : []));
  } catch (problem) {
    // The code may legitimately fail on an input that cannot occur.
    if (problem instanceof ImpureCodeError || !(problem instanceof ImplementationError)) throw problem;
    return [];
  }
}
