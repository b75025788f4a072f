/** The relations between the groups of a model that hold in every state. Each list is computed on first use. */
import { cached } from "../../base/support/index.ts";
import { canFail, coverageMarksOf, type Model } from "../../language/ir/index.ts";
import type { State } from "../interpreter/index.ts";
import { type Cell, CellIndex, cellOf, channelOf, nameOf, networkOf, poolOf, type Route } from "./cells.ts";
import { contextOf } from "./constants.ts";
import type { Analysis, Write } from "./footprints.ts";
import { type Part, partsOfFormula } from "./formula-parts.ts";
import { type Group, Groups, type Test, testOf } from "./groups.ts";
import { TestChanges } from "./test-changes.ts";

/** A part of a formula about single states. The search must not miss a state in which it has `sought` or fails. */
export interface Goal extends Part {
  /** For a `reachable` claim: its index among the properties. The part is irrelevant once the claim is met. */
  readonly claim?: number;
  /** For the antecedent of an implication: its coverage mark. The part is irrelevant once the mark is set. */
  readonly mark?: number;
}

interface Observers {
  readonly groups: readonly Group[];
  readonly goals: readonly Goal[];
}

/** The groups that may send or remove some messages. */
export interface Traffic {
  readonly senders: readonly Group[];
  readonly removers: readonly Group[];
}

/** The traffic of one route, of its channel, and of the pool of messages that share its capacity. */
export interface RouteTraffic {
  readonly cell: Cell;
  readonly route: Traffic;
  readonly channel: Traffic;
  readonly pool: Traffic & { readonly name: string };
}

export class Dependencies {
  readonly groups: Groups;
  readonly #analysis: Analysis;
  readonly #model: Model;
  readonly #readers = new CellIndex<{ readonly group: Group; readonly test?: Test }>();
  readonly #writers = new CellIndex<{ readonly group: Group; readonly write: Write }>();
  readonly #senders = new CellIndex<Group>();
  readonly #removers = new CellIndex<Group>();
  readonly #goals = new CellIndex<Goal>();
  /** For each group, the cells of the constraints and step properties that it can change. They count as its reads. */
  readonly #checked = new Map<Group, Set<readonly Cell[]>>();
  readonly #changers = new Map<Cell, readonly Group[]>();
  readonly #inputs = new Map<Group, readonly Group[]>();
  readonly #rivals = new Map<Group, readonly Group[]>();
  readonly #observers = new Map<Cell, Observers>();
  /** By the value, as a number. */
  readonly #turners = [new Map<Cell, readonly Group[]>(), new Map<Cell, readonly Group[]>()];
  readonly #traffic = new Map<string, RouteTraffic>();
  readonly #changes: TestChanges;

  constructor(analysis: Analysis, start: State) {
    this.#analysis = analysis;
    this.#model = analysis.machine.model;
    this.#changes = new TestChanges(analysis, start);
    this.groups = new Groups(analysis);
    for (const group of this.groups.all) {
      for (const cell of group.reads) this.#readers.add(cell, { group });
      for (const test of group.tests) for (const cell of test.reads) this.#readers.add(cell, { group, test });
      for (const write of group.writes) this.#writers.add(write, { group, write });
      for (const route of group.sends) this.#senders.add(cellOf(route), group);
      if (this.removes(group)) this.#removers.add(cellOf(group.route!), group);
    }
    for (const { reads } of stepTestsOf(analysis))
      for (const group of this.changersOf(reads)) cached(this.#checked, group, () => new Set()).add(reads);
    for (const goal of goalsOf(analysis)) for (const cell of goal.reads) this.#goals.add(cell, goal);
  }

  /** Whether the steps of a group remove a message from its network. */
  removes({ route }: Group): boolean {
    return route !== undefined && networkOf(this.#model, route).discipline !== "set";
  }

  /** The groups that may change one of these cells. */
  changersOf(cells: readonly Cell[]): readonly Group[] {
    return this.#groupsFor(cells, (cell) => cached(this.#changers, cell, () => this.#changersOf(cell, () => true)));
  }

  /** The groups that may turn the result of `test` into `value` or an error, by changing one of these cells of it. */
  turnersOf(test: Test, value: boolean, cells = test.reads): readonly Group[] {
    const mayTurn = (write: Write) => this.#changes.mayTurn(test, write, value);
    // No two tests share a cell object.
    const known = this.#turners[Number(value)]!;
    return this.#groupsFor(cells, (cell) => cached(known, cell, () => this.#changersOf(cell, mayTurn)));
  }

  /** The groups that may change what `group` reads, unless they can only keep its tests true. */
  inputsOf(group: Group): readonly Group[] {
    return cached(this.#inputs, group, () => [
      ...this.changersOf([group.reads, ...(this.#checked.get(group) ?? [])].flat()),
      ...group.tests.flatMap((test) => this.turnersOf(test, false)),
    ]);
  }

  /** The groups with a write that does not commute with one of `group`. */
  rivalsOf(group: Group): readonly Group[] {
    const rivalsOfOne = (own: Write) =>
      this.#writers.overlapping([own]).filter(({ write }) => own.kind === undefined || own.kind !== write.kind);
    return cached(this.#rivals, group, () => [...new Set(group.writes.flatMap(rivalsOfOne).map((one) => one.group))]);
  }

  /** The groups that a change of this cell may affect or disable, and the goals whose sought value it may undo. */
  observersOf(cell: Cell | Write): Observers {
    const mayTurn = (test: Test, value: boolean) => !("variable" in cell) || this.#changes.mayTurn(test, cell, value);
    return cached(this.#observers, cell, () => ({
      groups: this.#readers
        .overlapping([cell])
        .filter(({ test }) => !test || mayTurn(test, false))
        .map(({ group }) => group),
      goals: this.#goals.overlapping([cell]).filter((goal) => mayTurn(goal, !goal.sought)),
    }));
  }

  trafficOf(route: Route): RouteTraffic {
    const of = (cells: readonly Cell[]) => ({
      senders: this.#senders.overlapping(cells),
      removers: this.#removers.overlapping(cells),
    });
    return cached(this.#traffic, `${route.message.id} ${route.from}>${route.to}`, () => {
      const pool = poolOf(this.#model, route);
      return {
        cell: cellOf(route),
        route: of([cellOf(route)]),
        channel: of(channelOf(this.#model, route)),
        pool: { ...of(pool), name: pool.map(nameOf).join() },
      };
    });
  }

  #changersOf(cell: Cell, counts: (write: Write) => boolean): readonly Group[] {
    const writers = this.#writers.overlapping([cell]).filter(({ write }) => counts(write));
    return [
      ...writers.map(({ group }) => group),
      ...this.#senders.overlapping([cell]),
      ...this.#removers.overlapping([cell]),
    ];
  }

  #groupsFor(cells: readonly Cell[], groupsOf: (cell: Cell) => readonly Group[]): readonly Group[] {
    const all = cells.flatMap(groupsOf);
    this.#analysis.budget.spend(all.length);
    return [...new Set(all)];
  }
}

/**
 * The formulas that judge each step: constraints, step invariants, claims about a step and refinement mappings. All
 * groups that can change one of them depend on each other, so the reduction keeps the order of their steps.
 */
function stepTestsOf(analysis: Analysis): readonly Test[] {
  const { constraints, properties } = analysis.machine.model;
  const formulasOf = (wanted: string) => properties.filter(({ kind }) => kind === wanted).map(({ formula }) => formula);
  return [
    ...[...constraints, ...formulasOf("step invariant")].flatMap((formula) => partsOfFormula(analysis, formula, false)),
    ...properties.flatMap(({ formula, isStepClaim }) => (isStepClaim ? partsOfFormula(analysis, formula, true) : [])),
    ...formulasOf("refinement").map((mapping) => testOf(analysis, mapping, contextOf())),
  ];
}

function goalsOf(analysis: Analysis): readonly Goal[] {
  const { model } = analysis.machine;
  const ofProperties = model.properties.flatMap(({ kind, formula, isStepClaim }, claim): readonly Goal[] => {
    if (kind === "invariant") return partsOfFormula(analysis, formula, false);
    if (kind !== "reachable" || isStepClaim) return [];
    // The full search may find an error in a claim before the state that meets it, so that claim stays relevant.
    if (canFail(formula)) return [{ ...testOf(analysis, formula, contextOf()), sought: true }];
    return partsOfFormula(analysis, formula, true).map((part) => ({ ...part, claim }));
  });
  const ofAntecedents = coverageMarksOf(model)
    .conditions.filter(({ property }) => model.properties[property]!.kind === "invariant")
    .flatMap(({ formulas, mark }) =>
      formulas.flatMap((formula) => partsOfFormula(analysis, formula, true)).map((part) => ({ ...part, mark })),
    );
  return [...ofProperties, ...ofAntecedents];
}
