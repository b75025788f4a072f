/** A plain reference for the loop of guided walks: it uses the interpreter, and computes each view from scratch. */
import { toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import type { Layout } from "../../../../src/checker/engine/index.ts";
import { viewLayoutOf } from "../../../../src/checker/engine/layout/views.ts";
import { asSearchable, type Machine, type State, type Step } from "../../../../src/checker/interpreter/index.ts";
import { createGenerator, type Generator } from "../../../../src/checker/search/index.ts";
import type { WalkAssignment, WalkGuide } from "../../../../src/checker/search/walks/messages.ts";
import { randomsOf } from "../../../../src/checker/search/walks/randoms.ts";
import { routeFollower } from "../../../../src/checker/search/walks/route.ts";

export interface ReferenceWalk {
  readonly choices: readonly number[];
  readonly states: readonly Uint32Array[];
  /** Each view that was entered, with the number of choices so far. */
  readonly views: readonly (readonly [view: number, length: number])[];
  /** The first failure, such as `violated 0 in a step`. */
  readonly failure: string | undefined;
}

function drawWeighted(weights: readonly number[], draw: Generator): number | undefined {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (total === 0) return undefined;
  let rest = draw(total);
  return weights.findIndex((weight) => {
    rest -= weight;
    return rest < 0;
  });
}

function mix(hash: number, value: number): number {
  const mixed = Math.imul(Math.imul(hash, 0x9e3779b1) + value, 0x85ebca6b);
  const spread = Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35);
  return spread ^ (spread >>> 13);
}

/** Returns a function that lists the views that a step enters. */
function viewsOf(layout: Layout): (before: Uint32Array, after: Uint32Array) => readonly number[] {
  const { cells, groupCount, ownerCount } = viewLayoutOf(layout);
  const fields = new Map(layout.plan.bits.map((field) => [field.cell, field]));
  const valueIn = (words: Uint32Array, cell: number): number => {
    const { low = 0, bits = 0, word = 0, shift = 0 } = fields.get(cell) ?? {};
    return (low + ((words[word]! >>> shift) % 2 ** bits)) | 0;
  };
  return (before, after) =>
    Array.from({ length: groupCount * ownerCount }, (_none, at) => {
      const [group, owner] = [Math.floor(at / ownerCount), at % ownerCount];
      const cellsOf = (whose: number) => cells.filter((one) => one.owner === whose && one.groups.includes(group));
      const sumOf = (whose: number) =>
        cellsOf(whose).reduce((sum, { cell, key, use }) => {
          const value = valueIn(after, cell);
          const size = (value >>> 0).toString(2).replaceAll("0", "").length;
          return value === 0 ? sum : (sum + mix(key + 1, use === "size" ? size : value)) | 0;
        }, 0);
      if ([...cellsOf(0), ...cellsOf(owner)].every(({ cell }) => valueIn(before, cell) === valueIn(after, cell)))
        return [];
      const hash = mix(sumOf(0), sumOf(owner)) >>> 2;
      return [hash - (hash % groupCount) + group];
    }).flat();
}

export function referenceWalk(
  machine: Machine,
  layout: Layout,
  { seed, depth, route, assembly, deadlock }: WalkAssignment,
  number: number,
  { weights, start }: WalkGuide,
): ReferenceWalk {
  const plain = asSearchable(machine);
  const { actions, processes, properties } = machine.model;
  const members = processes.flatMap((kind) => kind.members);
  const encode = (state: State) => layout.encode(toPlain(layout, state)) as Uint32Array;
  const initial = plain.initial().states;
  const draw = createGenerator(seed, number);
  const speeds = Array.from({ length: 1 + members.length }, () => [1, 3][draw(2)]!);
  const choices = [
    ...(start?.choices ?? [draw(initial.length) + (assembly.randomCount > 0 ? initial.length * number : 0)]),
  ];
  const salt = Math.floor(choices[0]! / initial.length);
  let state = initial[choices[0]! % initial.length]!;
  const expand = () => plain.expand(state, randomsOf(seed, salt, encode(state), assembly.randomCount));
  const ofAction = <T extends Pick<Step, "label">>(all: readonly T[], action: number) =>
    all.filter(({ label }) => label.action === actions[action]);
  for (const choice of choices.slice(1))
    state = ofAction(expand().steps, choice % actions.length)[Math.floor(choice / actions.length)]!.target;

  let failure: string | undefined;
  const check = (kinds: readonly string[], where: string, target: State, old?: State): void => {
    for (const [position, { kind }] of properties.entries()) {
      const result = kinds.includes(kind) ? plain.property(position, target, old) : { value: true };
      if ("failure" in result || !result.value)
        failure ??= `${"failure" in result ? "failed property" : "violated"} ${position} in a ${where}`;
    }
  };
  const isChanging = ({ target }: Step): boolean => plain.key(target) !== plain.key(state);
  /** Checks the steps of an action. */
  const run = (expansion: ReturnType<typeof expand>, action: number): readonly Step[] => {
    const steps = ofAction(expansion.steps, action);
    for (const { target } of steps.filter(isChanging)) {
      if ("failure" in plain.inside(target)) failure ??= "failed constraint 0 in a step";
      check(["step invariant", "refinement"], "step", target, state);
    }
    if (ofAction(expansion.failures, action).length > 0) failure ??= `failed action ${action} in a step`;
    return steps;
  };
  let next: { readonly choice: number; readonly target: State } | undefined;
  const drawStep = (allowed: readonly number[] = weights): boolean => {
    const [left, expansion] = [[...allowed], expand()];
    for (let action = drawWeighted(left, draw); action !== undefined && !failure; action = drawWeighted(left, draw)) {
      const steps = run(expansion, action);
      const speedOf = (step: Step) => (isChanging(step) ? speeds[1 + members.indexOf(step.label.self!)]! : 0);
      const at = drawWeighted(steps.map(speedOf), draw);
      left[action] = 0;
      if (at === undefined) continue;
      next = { choice: action + actions.length * at, target: steps[at]!.target };
      return !failure;
    }
    return false;
  };
  const taken = choices.slice(1).map((choice) => choice % actions.length);
  const nextStep = route ? routeFollower(route, weights, taken, draw, drawStep) : drawStep;
  const end = start ? Math.min(depth, choices.length + 60) : depth;
  const [states, views, entered] = [[encode(state)], [] as [number, number][], viewsOf(layout)];
  check(["invariant"], "state", state);
  while (!failure && choices.length < end && nextStep()) {
    state = next!.target;
    choices.push(next!.choice);
    states.push(encode(state));
    check(["invariant"], "state", state);
    if (!(plain.inside(state) as { value: boolean }).value) return { choices, states, views, failure };
    for (const view of entered(states.at(-2)!, states.at(-1)!)) views.push([view, choices.length]);
  }
  if (!failure && choices.length < depth) {
    const expansion = expand();
    for (const action of actions.keys()) run(expansion, action);
    const isStuck = expansion.deadlocked && !(plain.terminal(state) as { value: boolean }).value;
    if (deadlock && isStuck) failure ??= "deadlock 0 in a step";
  }
  return { choices, states, views, failure };
}
