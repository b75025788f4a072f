/** Builds the state graph for liveness checking with the interpreter. */

import type { Model, StepClasses } from "../../../language/ir/index.ts";
import { AbstractMachine } from "../../counterexample/index.ts";
import { asSearchable, type Machine, type State, type Step } from "../../interpreter/index.ts";
import {
  type AbstractBehaviour,
  buildGraph,
  type GraphSize,
  type PartWalks,
  walkedStates,
} from "../../search/index.ts";
import { fairRefinements } from "../fairness/abstract-fairness.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { atomsOf, type ImagedGraph, labelsOf } from "./graph.ts";
import { labelling } from "./numbering.ts";

/** Returns undefined if the caller stopped it. A partial graph starts with the states of `walks`, if they are given. */
export async function interpretedGraph(
  machine: Machine,
  classes: StepClasses,
  size: GraphSize,
  watch: CheckerSupervisor,
  walks?: PartWalks,
): Promise<ImagedGraph | undefined> {
  const { model } = machine;
  const atoms = atomsOf(model);
  // Each abstract image of a state is stored as a 32-bit number after the state's predicate bits.
  const first = 32 * Math.ceil(atoms.length / 32);
  const images = fairRefinements(machine.model).map((refinement) => new AbstractMachine(machine, refinement));
  const isTrue = (state: State) => (formula: Model["constraints"][number]) => {
    const result = machine.evaluate(formula, state);
    return "value" in result && result.value;
  };
  const inside = (state: State) => model.constraints.every(isTrue(state));
  const all = labelsOf(model, classes, size.isPartial);
  const labelOf = labelling(machine, classes);
  const actionOf = ({ label }: Step) => model.actions.indexOf(label.action);
  const built = await buildGraph(
    {
      start: () =>
        walks
          ? walkedStates(asSearchable(machine), model.actions.length, actionOf, walks)
          : { initial: machine.initialStates().states },
      expand: (state) => {
        const { steps, cuts, failures } = machine.expand(state);
        const isUnknown = failures.length > 0 && (size.isPartial || !inside(state));
        return {
          steps: steps.map((step) => ({ target: step.target, label: labelOf(state, step) })),
          cuts: [...cuts.map((label) => labelOf(state, { label })), ...(isUnknown ? [all.length - 1] : [])],
        };
      },
      key: (state) => machine.key(state),
      inside,
      atom: (position, state) => {
        if (position >= first) {
          const number = images[(position - first) >>> 5]?.numberOf(state);
          return number === undefined ? undefined : ((number >>> (position & 31)) & 1) === 1;
        }
        if (position >= atoms.length) return false;
        const result = machine.evaluate(atoms[position]!, state);
        return "value" in result ? result.value : undefined;
      },
    },
    size,
    all,
    images.length === 0 ? atoms.length : first + 32 * images.length,
    watch,
  );
  if (!built) return undefined;
  const abstract = fairRefinements(machine.model).map((refinement, at) => {
    const image = images[at]!;
    const behaviour: AbstractBehaviour = {
      imageOf: (valuation) => built.graph.valuations[valuation]?.[first / 32 + at] ?? 0,
      enabled: (number) => image.enabled(number),
      taken: (before, after) => image.taken(before, after),
    };
    return [refinement, behaviour] as const;
  });
  return { ...built, abstract: new Map(abstract) };
}
