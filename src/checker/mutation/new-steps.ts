/**
 * Compares the steps of a mutant with those of the original model, breadth first, in the interpreter. All mutants share
 * the original's state graph, and each runs only the actions that its edit changes.
 */
import { cached } from "../../base/support/index.ts";
import { actionText, messageText, valueFormatter } from "../counterexample/index.ts";
import { asSearchable, type Label, type Machine, type State } from "../interpreter/index.ts";
import { changedActions } from "./changed-actions.ts";

interface Path {
  /** The values that tell its initial state from the others, if there are several. */
  readonly initial?: readonly string[];
  readonly steps: readonly string[];
}

/**
 * `unknown`: the states that were compared have no new step, but there are more. `same-counts`: likewise, and both
 * models have the same numbers of states and steps.
 */
export type StepComparison =
  | { readonly effect: "new-step"; readonly path: Path }
  | { readonly effect: "fewer-steps" | "unchanged" | "same-counts" | "unknown" };

/** A state of the original model. */
interface Node {
  readonly state: State;
  /** Its steps, once it is expanded. `action` is an id. */
  edges?: readonly { readonly action: number; readonly target: Node }[];
}

/** Limits the states of one comparison, and those that are kept for the next. */
const maxStates = 100_000;
const maxKeptStates = 150_000;

export class StepComparer {
  readonly #original: Machine;
  readonly #nodes = new Map<string, Node>();

  constructor(original: Machine) {
    this.#original = original;
  }

  /**
   * Looks for a step to a state that no step of the original leads to from there. Both models allow the earlier steps of
   * the path, and no such path is shorter. A step that changes nothing is not new.
   */
  *compare(mutant: Machine, maxSteps: number): Generator<void, StepComparison, void> {
    const original = this.#original;
    const namesOf = ({ model }: Machine): string => model.variables.map(({ name }) => name).join();
    // An edit can remove the need for a hidden variable.
    if (namesOf(mutant) !== namesOf(original)) return { effect: "unknown" };
    if (this.#nodes.size > maxKeptStates) this.#nodes.clear();
    const changed = changedActions(original.model, mutant.model);
    const unchanged = new Set(mutant.model.actions.flatMap((action) => (changed.includes(action) ? [] : action.id)));
    const { inside } = asSearchable(original);
    const convert = stateConverter(mutant);
    const parents = new Map<Node, Node | undefined>(
      original.initialStates().states.map((state) => [this.#nodeOf(state), undefined]),
    );
    const maxSize = parents.size + maxStates;
    let steps = 0;
    let hasFewer = false;
    for (const node of parents.keys()) {
      if (steps > maxSteps || parents.size > maxSize) return { effect: "unknown" };
      const isInside = inside(node.state);
      if (!("value" in isInside && isInside.value)) continue;
      node.edges ??= original
        .expand(node.state)
        .steps.map(({ label, target }) => ({ action: label.action.id, target: this.#nodeOf(target) }));
      const allowed = new Set([node]);
      const reached = new Set([node]);
      for (const { action, target } of node.edges) {
        allowed.add(target);
        if (unchanged.has(action)) reached.add(target);
      }
      for (const { target } of mutant.expand(convert(node.state), changed).steps) {
        const next = this.#nodes.get(mutant.key(target));
        if (!next || !allowed.has(next)) {
          const states = [target];
          for (let at: Node | undefined = node; at; at = parents.get(at)) states.push(convert(at.state));
          return { effect: "new-step", path: pathThrough(states.reverse(), mutant) };
        }
        reached.add(next);
      }
      for (const next of reached) if (!parents.has(next)) parents.set(next, node);
      steps += node.edges.length;
      hasFewer ||= reached.size < allowed.size;
      yield;
    }
    return { effect: hasFewer ? "fewer-steps" : "unchanged" };
  }

  #nodeOf(state: State): Node {
    return cached(this.#nodes, this.#original.key(state), () => ({ state }));
  }
}

/** Each variable, once for each member that has it. */
const slotsOf = ({ model }: Machine) =>
  model.variables.flatMap((variable) =>
    (variable.process?.members ?? [undefined]).map((member) => ({ variable, member })),
  );

/** Returns a function that makes a state of `mutant` from one of the original. */
function stateConverter(mutant: Machine): (state: State) => State {
  const { networks, messages } = mutant.model;
  const slots = slotsOf(mutant);
  return (state) =>
    mutant.assemble(
      slots.map(({ variable, member }) => state.get(variable, member)),
      networks.map((_network, at) =>
        state.envelopes(at).map((parcel) => ({
          ...parcel,
          envelope: { ...parcel.envelope, message: messages.find(({ id }) => id === parcel.envelope.message.id)! },
        })),
      ),
    );
}

function pathThrough(states: readonly State[], machine: Machine): Path {
  const show = valueFormatter(machine);
  const steps = states.slice(1).map((state, at) => {
    const key = machine.key(state);
    return stepText(
      machine.expand(states[at]!).steps.find(({ target }) => machine.key(target) === key)!.label,
      machine,
    );
  });
  const initial = slotsOf(machine).flatMap(({ variable, member }) => {
    const textIn = (state: State): string => show(state.get(variable, member), variable.type);
    const text = textIn(states[0]!);
    const varies = machine.initialStates().states.some((other) => textIn(other) !== text);
    return varies ? `${member ? `${member}.` : ""}${variable.name} = ${text}` : [];
  });
  return initial.length > 0 ? { initial, steps } : { steps };
}

function stepText(label: Label, machine: Machine): string {
  const show = valueFormatter(machine);
  const { self, envelope, action } = label;
  const verb = action.kind === "handler" ? "on" : action.name;
  const name = envelope
    ? `${verb} ${messageText(envelope, show)} from ${envelope.from}${self ? "" : ` to ${envelope.to}`}`
    : action.name;
  return `${self ? `${self}.` : ""}${actionText({ ...label, action: { ...action, name } }, show)}`;
}
