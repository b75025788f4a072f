/** Compares the steps of a mutant with those of the original model, breadth first, in the interpreter. */
import { actionText, messageText, valueFormatter } from "../counterexample/index.ts";
import { asSearchable, type Label, type Machine, type State } from "../interpreter/index.ts";

/** `unknown`: the states that were compared have no new step, but there are more. */
export type StepComparison =
  | { readonly effect: "new-step"; readonly path: readonly string[] }
  | { readonly effect: "fewer-steps" | "unchanged" | "unknown" };

interface Visit {
  readonly state: State;
  readonly from?: { readonly visit: Visit; readonly label: Label };
}

/** Keeps the steps of the original, which all of its mutants need, for at most this many states. */
const maxCachedStates = 20_000;

export class StepComparer {
  readonly #original: Machine;
  /** The keys of the successors, by the key of a state. */
  readonly #successors = new Map<string, ReadonlySet<string>>();

  constructor(original: Machine) {
    this.#original = original;
  }

  /**
   * Looks for a step to a state that no step of the original leads to from there. Both models allow the earlier steps of
   * the path, and no such path is shorter. A step that changes nothing is not new.
   */
  *compare(mutant: Machine, maxSteps: number): Generator<void, StepComparison, void> {
    const namesOf = ({ model }: Machine): string => model.variables.map(({ name }) => name).join();
    // An edit can remove the need for a hidden variable.
    if (namesOf(mutant) !== namesOf(this.#original)) return { effect: "unknown" };
    const { inside } = asSearchable(mutant);
    const visits = new Map<string, Visit>(mutant.initialStates().states.map((state) => [mutant.key(state), { state }]));
    let steps = 0;
    let hasFewer = false;
    for (const [key, visit] of visits) {
      if (steps > maxSteps) return { effect: "unknown" };
      const isInside = inside(visit.state);
      if (!("value" in isInside && isInside.value)) continue;
      const allowed = this.#successorsOf(key, visit.state);
      const reached = new Set([key]);
      for (const { target, label } of mutant.expand(visit.state).steps) {
        const [next, targetKey] = [{ state: target, from: { visit, label } }, mutant.key(target)];
        if (!allowed.has(targetKey)) return { effect: "new-step", path: pathTo(next, mutant) };
        reached.add(targetKey);
        if (!visits.has(targetKey)) visits.set(targetKey, next);
        steps++;
      }
      hasFewer ||= reached.size < allowed.size;
      yield;
    }
    return { effect: hasFewer ? "fewer-steps" : "unchanged" };
  }

  /** The result includes `key`. `state` is the mutant's. */
  #successorsOf(key: string, state: State): ReadonlySet<string> {
    const known = this.#successors.get(key);
    if (known) return known;
    const original = this.#original;
    const { variables, networks, messages } = original.model;
    const own = original.assemble(
      variables.flatMap(
        (variable) => variable.process?.members.map((member) => state.get(variable, member)) ?? [state.get(variable)],
      ),
      networks.map((_network, at) =>
        state.envelopes(at).map((parcel) => ({
          ...parcel,
          envelope: { ...parcel.envelope, message: messages.find(({ id }) => id === parcel.envelope.message.id)! },
        })),
      ),
    );
    const keys = new Set([key, ...original.expand(own).steps.map(({ target }) => original.key(target))]);
    if (this.#successors.size < maxCachedStates) this.#successors.set(key, keys);
    return keys;
  }
}

function pathTo(last: Visit, machine: Machine): readonly string[] {
  const show = valueFormatter(machine);
  const path: string[] = [];
  for (let { from } = last; from; from = from.visit.from) {
    const { self, envelope, action } = from.label;
    const verb = action.kind === "handler" ? "on" : action.name;
    const name = envelope
      ? `${verb} ${messageText(envelope, show)} from ${envelope.from}${self ? "" : ` to ${envelope.to}`}`
      : action.name;
    path.unshift(`${self ? `${self}.` : ""}${actionText({ ...from.label, action: { ...action, name } }, show)}`);
  }
  return path;
}
