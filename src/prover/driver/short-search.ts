/**
 * Searches one instance with the interpreter, for a fixed amount of work. The checker's searches cannot do that: they list
 * all initial states, finish each level, and stop at a model error that no claim excludes.
 */
import type { Finding } from "../../checker/counterexample/index.ts";
import {
  createMachine,
  isEvaluatorLimit,
  type Machine,
  type State,
  type Step,
} from "../../checker/interpreter/index.ts";
import type { Generator } from "../../checker/search/index.ts";
import type { Model, Property } from "../../language/ir/index.ts";

/** A state, and how it was reached. */
interface Node {
  readonly state: State;
  readonly from?: { readonly node: Node; readonly step: Step };
}

/** The work of building or visiting a state, in evaluated expressions. */
const workPerState = 20;
const maxWalkLength = 100;
const stop = Symbol("the search has ended");

export class ShortSearch {
  readonly machine: Machine;
  /** The first finding that `matters`. */
  finding: Finding | undefined;
  readonly #matters: (finding: Finding) => boolean;
  /** The steps from each visited state, by its key. */
  readonly #steps = new Map<string, readonly Step[]>();
  #work: number;

  constructor(model: Model, work: number, matters: (finding: Finding) => boolean) {
    this.machine = createMachine(model);
    this.#work = work;
    this.#matters = matters;
  }

  /** The keys of the visited states. */
  get visited(): Iterable<string> {
    return this.#steps.keys();
  }

  /** Returns whether it has visited every state. */
  breadthFirst(): boolean {
    return this.#run(() => {
      const queue = this.#starts();
      for (const node of queue) {
        const { steps, isNew } = this.#visit(node);
        if (isNew) for (const step of steps) queue.push({ state: step.target, from: { node, step } });
      }
    });
  }

  /** Takes random walks. Each action is equally likely, however many steps it has. */
  walk(random: Generator): void {
    const oneOf = <T>(items: readonly T[]): T | undefined => items[random(items.length)];
    this.#run(() => {
      for (;;) {
        let [node] = this.#starts(random);
        for (let length = 0; node && length < maxWalkLength; length++) {
          const { steps } = this.#visit(node);
          const action = oneOf([...new Set(steps.map(({ label }) => label.action))]);
          const step = oneOf(steps.filter(({ label }) => label.action === action));
          node = step && { state: step.target, from: { node, step } };
        }
      }
    });
  }

  #run(search: () => void): boolean {
    const { machine } = this;
    const abstract = machine.model.properties.flatMap((one) => (one.abstraction ? machine.image(one).machine : []));
    const working = (amount: number): void => this.#spend(amount);
    const once = (): void => this.#spend(1);
    for (const one of [machine, ...abstract]) one.watch({ evaluated: once, executed: once, listed: working, working });
    try {
      search();
      return true;
    } catch (problem) {
      if (problem !== stop) throw problem;
      return false;
    } finally {
      for (const one of [machine, ...abstract]) one.watch(undefined);
    }
  }

  #spend(work: number): void {
    this.#work -= work;
    if (this.#work < 0) throw stop;
  }

  #report(finding: Finding): void {
    if (!this.#matters(finding)) return;
    this.finding = finding;
    throw stop;
  }

  #starts(random?: Generator): Node[] {
    this.#spend(workPerState);
    const { states, failures } = this.machine.initialStates(() => this.#spend(1000 * workPerState), random);
    for (const failure of failures) if (failure.rule !== "no-initial-state") this.#report({ kind: "error", failure });
    return states.map((state) => ({ state }));
  }

  #visit(node: Node): { readonly steps: readonly Step[]; readonly isNew: boolean } {
    const { machine } = this;
    const { state, from } = node;
    const key = machine.key(state);
    this.#spend(workPerState + key.length / 8);
    const known = this.#steps.get(key);
    for (const property of machine.model.properties) {
      if (property.kind === "invariant" ? known : property.kind === "step invariant" && !from) continue;
      const result = machine.property(property, state, from?.node.state);
      if ("failure" in result) this.#report({ kind: "error", ...result, property, trace: this.#traceTo(node) });
      else if (!result.value && !this.#lacksAbstractSteps(property, node))
        this.#report({ kind: "violated", property, trace: this.#traceTo(node) });
    }
    const steps = known ?? this.#expand(node);
    this.#steps.set(key, steps);
    return { steps, isNew: !known };
  }

  /** Whether a refinement may be false only because the abstract model has too many steps to list. */
  #lacksAbstractSteps(property: Property, { from }: Node): boolean {
    if (!property.abstraction || !from) return false;
    const image = this.machine.image(property);
    const before = image.of(from.node.state);
    return (
      "value" in before && image.machine.expand(before.value).failures.some((one) => isEvaluatorLimit(one.failure))
    );
  }

  #expand(node: Node): readonly Step[] {
    const { machine } = this;
    for (const constraint of machine.model.constraints) {
      const result = machine.evaluate(constraint, node.state);
      if ("failure" in result) this.#report({ kind: "error", ...result, trace: this.#traceTo(node) });
      if (!("value" in result && result.value)) return [];
    }
    const { steps, failures } = machine.expand(node.state);
    for (const failed of failures) this.#report({ kind: "error", ...failed, trace: this.#traceTo(node) });
    this.#spend(workPerState * (steps.length + failures.length));
    return steps;
  }

  #traceTo(last: Node): Extract<Finding, { kind: "violated" }>["trace"] {
    const steps: Step[] = [];
    let node = last;
    for (; node.from; node = node.from.node) steps.push(node.from.step);
    return { model: this.machine.model, initial: node.state, steps: steps.reverse() };
  }
}
