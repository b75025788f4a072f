/**
 * Groups explored states into columns by level and into bands by another criterion, and maps each resulting fold back
 * to its states.
 */
import { plural, qualifiedName } from "../../report/index.ts";
import type { Band, Chart, Fold, Grouping } from "./data.ts";
import { type ExploredGraph, maxNodes } from "./explored-graph.ts";
import type { Valuation } from "./valuation.ts";

const maxColumns = 64;
const maxBands = 12;

export interface Banding {
  readonly bands: readonly Pick<Band, "name" | "steps">[];
  of(state: number): number;
}

export const byLevel: Banding = { bands: [{ name: "visited" }], of: () => 0 };

export function byAction({ layout: { model }, actions, stepsByAction }: ExploredGraph): Banding {
  const bands = model.actions.map((action, at) => ({ name: qualifiedName(action, model), steps: stepsByAction[at] }));
  return { bands: [{ name: "start" }, ...bands], of: (state) => actions[state]! + 1 };
}

/**
 * Groups by value. Numbers are sorted in ascending order, and other values by first occurrence. The rarest values share
 * one band.
 */
export function byValue({ names, values }: Valuation): Banding {
  const all = [...names].map(([name, value]) => ({ name, value, states: 0 }));
  for (const value of values) all[value]!.states += 1;
  const kept = all.length > maxBands ? all.toSorted((a, b) => b.states - a.states).slice(0, maxBands - 1) : all;
  const areNumbers = kept.every(({ name }) => /^-?\d+$/.test(name));
  kept.sort((a, b) => (areNumbers ? Number(a.name) - Number(b.name) : a.value - b.value));
  const bandOf = all.map(() => kept.length);
  for (const [band, { value }] of kept.entries()) bandOf[value] = band;
  const others = kept === all ? [] : [{ name: plural(all.length - kept.length, "other") }];
  return { bands: [...kept.map(({ name }) => ({ name })), ...others], of: (state) => bandOf[values[state]!]! };
}

export class Folds {
  readonly chart: Chart;
  readonly #banding: Banding;
  /** The first state of each column, followed by the end of the last column. */
  readonly #starts: readonly number[];

  constructor(
    { extent, title, layout, levels, flaws, parents, successors }: ExploredGraph,
    by: Grouping,
    banding: Banding,
  ) {
    const isGraph = extent.states <= maxNodes;
    const levelsPerColumn = Math.max(1, Math.ceil(levels.length / maxColumns));
    const columns = levels.filter((_, level) => level % levelsPerColumn === 0);
    this.#banding = banding;
    this.#starts = [...columns, extent.states];
    const zeros = () => columns.map(() => 0);
    const bands = banding.bands.map((band) => ({ ...band, states: 0, counts: zeros(), flawed: zeros() }));
    for (const [column, first] of columns.entries())
      for (let state = first; state < this.#starts[column + 1]!; state++) {
        const band = bands[banding.of(state)]!;
        band.states += 1;
        band.counts[column]! += 1;
        if (flaws[state]) band.flawed[column]! += 1;
      }
    const node = (targets: ReadonlyMap<number, number>, state: number) => ({
      level: levels.findLastIndex((first) => first <= state),
      band: banding.of(state),
      parent: parents[state]! < 0 ? undefined : parents[state],
      successors: [...targets.keys()].filter((target) => target < extent.states),
      actions: [...targets].flatMap(([target, action]) =>
        target < extent.states ? layout.model.actions[action]!.name : [],
      ),
      flaw: flaws[state],
    });
    const variables = layout.model.variables
      .filter(({ role }) => role === "field")
      .flatMap(({ name, process }) => process?.members.map((member) => `${member}.${name}`) ?? name);
    this.chart = {
      extent,
      title,
      variables,
      by,
      bands,
      levelsPerColumn,
      graph: isGraph ? successors.map(node) : undefined,
    };
  }

  /** Returns the fold of a state, or undefined if the state is not in the chart. */
  foldOf(state: number): Fold | undefined {
    if (state >= this.chart.extent.states) return undefined;
    return { band: this.#banding.of(state), column: this.#starts.findLastIndex((first) => first <= state) };
  }

  statesOf({ band, column }: Fold): readonly number[] {
    const states: number[] = [];
    for (let state = this.#starts[column] ?? 0; state < (this.#starts[column + 1] ?? 0); state++)
      if (this.#banding.of(state) === band) states.push(state);
    return states;
  }
}
