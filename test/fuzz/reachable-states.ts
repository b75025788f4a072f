/** Lists the states of a small model with the interpreter, for tests that must know all of them. */
import { asSearchable, type Expansion, type Machine, type State } from "../../src/checker/interpreter/index.ts";

/** Yields each reachable state once, breadth first. A state outside the model's constraint is not expanded. */
export function* reachableStates(machine: Machine): Generator<{ state: State; expansion: Expansion | undefined }> {
  const { inside } = asSearchable(machine);
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  for (const state of states.values()) {
    const expansion = (inside(state) as { value?: boolean }).value ? machine.expand(state) : undefined;
    yield { state, expansion };
    for (const { target } of expansion?.steps ?? []) states.set(machine.key(target), target);
  }
}
