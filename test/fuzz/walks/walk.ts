/**
 * Random walks through models that are too large to search. In each state, the reference model, the interpreter and the
 * engine must agree on every step, value and property. A bug is detected where it occurs, even if it would not change a
 * verdict.
 */

import { runScenario } from "../../../src/checker/counterexample/index.ts";
import * as checker from "../../../src/checker/interpreter/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { differenceIn } from "../../unit/checker/engine/differential.ts";
import type { Label } from "../reference/actions.ts";
import type { Graph } from "../reference/explore.ts";
import { allFair } from "../reference/fairness.ts";
import { envIn, ifDecided, keyOf, type Notes, type State } from "../reference/state.ts";
import { rulesOutDeadlock, type TwinModel, textOf, twinOf } from "../reference/twin-model.ts";
import { jobIn } from "../soundness/examine.ts";
import { withImports } from "../soundness/imports.ts";
import { rewritten } from "./rewrites.ts";
import { scenarios } from "./scenarios.ts";
import { labelText, plainState, stateText } from "./texts.ts";

const maxStates = 40;
const maxSteps = 400;
/** Maximum number of steps from one state. */
const maxBranches = 120;

const newNotes = (): Notes => ({ orderShows: false, budget: { left: 500 } });

export const fuzzWalk = (seed: number, run: number, print = false) => walkThrough(twinOf(seed, run, "large"), print);
export const fuzzNetworks = (seed: number, run: number, print = false) =>
  walkThrough(twinOf(seed, run, "networks"), print);

async function walkThrough(model: TwinModel, print: boolean) {
  const { dice } = model.twin.gen;
  if (model.twin.starts().length > maxBranches) throw new NothingCompared("there are too many initial states");
  const runs = (dice.chance(25) && ifDecided(() => scenarios(model.twin, newNotes()))) || [];
  const variant = rewritten(dice, textOf(model)).replace(/^model Twin.*/m, (head) =>
    [head, ...runs.map((one) => one.text)].join("\n"),
  );
  const text = withImports(dice, variant);
  if (print) console.log(text);
  const machine = checker.createMachine(jobIn(text, "Twin").model);
  const differences = [
    ...new Walk(model, machine).differences(),
    ...runs.flatMap(({ text: scenario, passes }, at) => {
      const { failure, warnings = [] } = runScenario(machine, machine.model.runs[at]!);
      return (!failure && warnings.length === 0) === passes ? [] : [`${passes ? "fails" : "passes"}: ${scenario}`];
    }),
  ];
  return differences.length === 0 ? undefined : { differences, shrunk: async () => text };
}

/** A state or label of the reference model, paired with the checker's equivalent. */
type States = readonly [State, checker.State];
type Labels = readonly [Label, checker.Label];

class Walk {
  readonly #model: TwinModel;
  readonly #machine: checker.Machine;
  readonly #lines: string[] = [];
  readonly #labels: Labels[] = [];
  readonly #visited = new Map<string, checker.State>();
  #steps = 0;

  constructor(model: TwinModel, machine: checker.Machine) {
    this.#model = model;
    this.#machine = machine;
  }

  differences(): readonly string[] {
    const { twin } = this.#model;
    const { dice } = twin.gen;
    const machine = this.#machine;
    const waiting = this.#paired("initial states", twin.starts(), stateText, machine.initialStates().states, (state) =>
      this.#text(state),
    );
    const isNew = ([, state]: States) => !this.#visited.has(machine.key(state));
    const claims = [...this.#model.claims, ...this.#model.abstractions.flatMap((one) => one.claims)];
    this.#paired(
      "claims",
      claims,
      ({ name }) => name,
      machine.model.properties,
      ({ name }) => name,
    );
    for (const start of waiting.slice(0, 8)) ifDecided(() => this.#judge(["refinement"], start));
    let here: States | undefined;
    for (let left = maxStates; left > 0 && waiting.length > 0 && this.#steps < maxSteps; left--) {
      const from: States = here ?? dice.one(waiting);
      const found = isNew(from) ? ifDecided(() => this.#visit(from)) : [];
      if (!found) this.#steps += maxBranches;
      const steps = found ?? [];
      if (this.#lines.length > 0) return [...this.#lines, `in ${stateText(from[0])}`];
      // Choose uniformly among actions, regardless of how many steps each has.
      const onward = [...new Set(steps.map(({ name }) => name))]
        .map((name) => dice.one(steps.filter((step) => step.name === name)).to)
        .filter(isNew);
      waiting.push(...onward);
      here = onward.length > 0 && dice.chance(92) ? dice.one(onward) : undefined;
    }
    this.#compareFairness();
    if (this.#lines.length > 0) return this.#lines;
    const ofEngine = differenceIn(machine.model, [...this.#visited.values()]);
    return ofEngine ? [`engine: ${ofEngine}`] : [];
  }

  #text(state: checker.State): string {
    return stateText(plainState(this.#machine.model, state));
  }

  #same(what: string, wanted: unknown, found: unknown): void {
    if (wanted !== found) this.#lines.push(`${what}: ${wanted} by definition, ${found} found`);
  }

  /** Pairs up the items that have equal texts, and records the rest as differences. */
  #paired<A, B>(
    what: string,
    wanted: readonly A[],
    textA: (one: A) => string,
    found: readonly B[],
    textB: (one: B) => string,
  ): (readonly [A, B])[] {
    const left = found.map((one) => ({ one, text: textB(one) }));
    const pairs = wanted.flatMap((one) => {
      const text = textA(one);
      const at = left.findIndex((other) => other.text === text);
      if (at < 0) this.#lines.push(`${what}: missing ${text}`);
      return at < 0 ? [] : [[one, left.splice(at, 1)[0]!.one] as const];
    });
    this.#lines.push(...left.map(({ text }) => `${what}: too many ${text}`));
    return pairs;
  }

  #visit(here: States): readonly { readonly name: string; readonly to: States }[] {
    const [machine, model, notes] = [this.#machine, this.#model, newNotes()];
    const all = model.twin.steps(here[0], notes);
    this.#steps += all.length;
    if (all.length > maxBranches) return [];
    this.#visited.set(machine.key(here[1]), here[1]);
    // Order dependence is covered by the examinations that search exhaustively.
    if (notes.orderShows) return [];
    const { steps, cuts, failures, deadlocked } = machine.expand(here[1]);
    const own = (label: Label) => `${labelText(label)}(${Object.values(label.values)})`;
    const other = (label: checker.Label) =>
      `${labelText({ ...label, name: label.action.name })}(${label.action.kind === "action" ? label.parameters.map(({ value }) => value) : ""})`;
    const ending = (wanted: string) => all.filter(({ kind }) => kind === wanted).map(({ label }) => label);
    this.#paired("cuts", ending("cut"), own, cuts, other);
    this.#paired(
      "failures",
      ending("failed"),
      own,
      failures.map(({ label }) => label),
      other,
    );
    this.#same("deadlock", !all.map(({ label }) => label).some(rulesOutDeadlock(model)), deadlocked);
    const isSo = ({ of }: TwinModel["terminal"][number]) => of(envIn(here[0], notes));
    const searchable = checker.asSearchable(machine);
    this.#same("terminal", model.terminal.some(isSo), truthOf(searchable.terminal(here[1])));
    this.#same("inside", model.constraints.every(isSo), truthOf(searchable.inside(here[1])));
    this.#judge(["invariant", "reachable"], here);
    return this.#paired(
      "steps",
      all.filter((step) => step.kind === "to"),
      ({ label, to }) => `${own(label)} → ${stateText(to)}`,
      steps,
      ({ label, target }) => `${other(label)} → ${this.#text(target)}`,
    ).map(([{ label, to }, step]) => {
      this.#labels.push([label, step.label]);
      if (model.twin.gen.dice.chance(20))
        this.#judge(["step invariant", "refinement"], here, { label, to: [to, step.target] });
      return { name: label.name, to: [to, step.target] };
    });
  }

  /** Compares the properties of the given kinds on a graph that has only this initial state, or only this step. */
  #judge(kinds: readonly string[], [state, same]: States, step?: { readonly label: Label; readonly to: States }): void {
    const { claims, abstractions } = this.#model;
    const node = { state, depth: 1, isInside: true, edges: [], cuts: [], failures: [] };
    const nodes = step
      ? [
          { ...node, edges: [{ label: step.label, to: keyOf(state) === keyOf(step.to[0]) ? 0 : 1 }] },
          { ...node, state: step.to[0] },
        ]
      : [node];
    const graph: Graph = {
      nodes,
      starts: step ? [] : [0],
      states: 1,
      transitions: 1,
      depth: 1,
      cut: 0,
      notes: newNotes(),
    };
    for (const { name, judge } of [...claims, ...abstractions.flatMap((one) => one.claims)]) {
      const property = this.#machine.model.properties.find((one) => one.name === name && kinds.includes(one.kind));
      if (!property) continue;
      const wanted = judge({ graph, fairness: [], steps: () => [] })?.[0] === "holds";
      this.#same(
        name,
        wanted,
        truthOf(step ? this.#machine.property(property, step.to[1], same) : this.#machine.property(property, same)),
      );
    }
  }

  /** Compares the fairness conditions, identifying each by its strength and by the observed steps that it covers. */
  #compareFairness(): void {
    const counted = (strength: string, fits: (labels: Labels) => boolean) => {
      const steps = this.#labels.flatMap((labels, at) => (fits(labels) ? [at] : []));
      if (steps.length === 0) return [];
      // Strong fairness implies weak fairness.
      return ["weak", strength].map((word) => `${word} ${labelText(this.#labels[steps[0]!]![0])}, steps ${steps}`);
    };
    const wanted = allFair(this.#model.fair, this.#model.twin.gen).flatMap(({ strength, fits }) =>
      counted(strength, ([label]) => fits(label)),
    );
    const found = this.#machine.model.behaviours.fairness.flatMap(({ strength, patterns }) =>
      counted(strength, ([, label]) => patterns.some((pattern) => this.#machine.fits(pattern, label))),
    );
    this.#paired("fairness", [...new Set(wanted)], String, [...new Set(found)], String);
  }
}

const truthOf = (result: checker.Evaluation) => ("value" in result ? result.value : result.failure.message);
