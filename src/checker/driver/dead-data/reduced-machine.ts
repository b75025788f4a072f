/** Gives the interpreter the states and steps of a compiled search that removes dead data, so that it can follow its paths. */
import { asSearchable, type Machine, type State, type Step } from "../../interpreter/index.ts";
import type { Engine } from "../../search/index.ts";

/** Thrown if only a search without the reduction can give the verdict. */
export class ReductionAbandoned extends Error {}

/** `remove` removes the dead data of a packed state. */
export function withoutDeadData(
  machine: Machine,
  { encode, decode }: Required<Engine<State>>,
  remove: (words: Uint32Array) => Uint32Array,
): ReturnType<typeof asSearchable> {
  const reduced = (state: State): State => {
    const words = encode(state);
    // The engine reports the overflow when it meets this state.
    return "crowded" in words ? state : decode(remove(words));
  };
  // Most steps are not on the path, so their targets are never needed.
  const reducedStep = (step: Step): Step => {
    let target: State | undefined;
    return {
      ...step,
      get target() {
        target ??= reduced(step.target);
        return target;
      },
    };
  };
  return {
    ...asSearchable(machine),
    initial(onProgress) {
      const { states, failures } = machine.initialStates(onProgress);
      return { states: states.map(reduced), failures };
    },
    expand(state) {
      const expansion = machine.expand(state, undefined, { reduced });
      return { ...expansion, steps: expansion.steps.map(reducedStep) };
    },
  };
}
