/** The relations between the groups of a model that hold in every state. Each list is computed when it is first needed. */
import { cached } from "../../base/support/index.ts";
import { canFail, coverageMarksOf, type Model } from "../../language/ir/index.ts";
import type { State } from "../interpreter/index.ts";
import { type Cell, CellIndex, cellOf, channelOf, nameOf, networkOf, poolOf, type Route } from "./cells.ts";
import { contextOf } from "./constants.ts";
import type { Analysis, Write } from "./footprints.ts";
import { partsOfFormula } from "./formula-parts.ts";
import { type Group, Groups, type Test, testOf } from "./groups.ts";

/** A part of a formula about single states. The search must not miss any result that it can have. */
export interface Goal extends Test {
  /** For a `reachable` claim: its index among the properties. The part is irrelevant once the claim is met. */
  readonly claim?: number;
  /** For the antecedent of an implication: its coverage mark. The part is irrelevant once the mark is set. */
  readonly mark?: number;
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
  readonly #readers = new CellIndex<Group>();
  readonly #writers = new CellIndex<{ readonly group: Group; readonly write: Write }>();
  readonly #senders = new CellIndex<Group>();
  readonly #removers = new CellIndex<Group>();
  readonly #goals = new CellIndex<Goal>();
  /** For each group, the cells of the constraints and step properties that it can change. They count as its reads. */
  readonly #checked = new Map<Group, Set<readonly Cell[]>>();
  readonly #changers = new Map<Cell, readonly Group[]>();
  readonly #inputs = new Map<Group, readonly Group[]>();
  readonly #rivals = new Map<Group, readonly Group[]>();
  readonly #observers = new Map<Cell, { readonly readers: readonly Group[]; readonly goals: readonly Goal[] }>();
  readonly #enablers = new Map<Test, readonly Group[] | false>();
  readonly #traffic = new Map<string, RouteTraffic>();
  readonly #start: State;

  constructor(analysis: Analysis, start: State) {
    this.#analysis = analysis;
    this.#model = analysis.machine.model;
    this.#start = start;
    this.groups = new Groups(analysis);
    for (const group of this.groups.all) {
      for (const cell of group.reads) this.#readers.add(cell, group);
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
    const changersOfOne = (cell: Cell) => [
      ...this.#writers.overlapping([cell]).map(({ group }) => group),
      ...this.#senders.overlapping([cell]),
      ...this.#removers.overlapping([cell]),
    ];
    const all = cells.flatMap((cell) => cached(this.#changers, cell, () => changersOfOne(cell)));
    this.#analysis.budget.spend(all.length);
    return [...new Set(all)];
  }

  /** The groups that may change what `group` reads. */
  inputsOf(group: Group): readonly Group[] {
    return cached(this.#inputs, group, () =>
      this.changersOf([group.reads, ...(this.#checked.get(group) ?? [])].flat()),
    );
  }

  /** The groups with a write that does not commute with one of `group`. */
  rivalsOf(group: Group): readonly Group[] {
    const rivalsOfOne = (own: Write) =>
      this.#writers.overlapping([own]).filter(({ write }) => own.kind === undefined || own.kind !== write.kind);
    return cached(this.#rivals, group, () => [...new Set(group.writes.flatMap(rivalsOfOne).map((one) => one.group))]);
  }

  /** The groups and goals that may read a cell. */
  observersOf(cell: Cell) {
    return cached(this.#observers, cell, () => ({
      readers: this.#readers.overlapping([cell]),
      goals: this.#goals.overlapping([cell]),
    }));
  }

  /**
   * For a test that reads a single variable: the groups that may give it a value for which the test is not false. So
   * `phase := Done` does not enable `phase = Idle`. False for any other test.
   */
  enablersOf(test: Test): readonly Group[] | false {
    return cached(this.#enablers, test, () => {
      const writers = this.#writers.overlapping(test.reads);
      if (test.reads.length !== 1 || writers.length === 0) return false;
      const mayEnable = ({ write }: { readonly write: Write }) =>
        write.value === undefined || this.#valueAfter(write, test) !== false;
      return [...new Set(writers.filter(mayEnable).map(({ group }) => group))];
    });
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

  /** Evaluates `test` in the first initial state, as changed by a write of a constant. */
  #valueAfter(write: Write, { formula, context }: Test) {
    const { machine, budget } = this.#analysis;
    const values = this.#model.variables.map((variable) =>
      (variable.process?.members ?? [undefined]).map((owner) =>
        variable === write.variable && owner === write.owner ? write.value! : this.#start.get(variable, owner),
      ),
    );
    budget.spend(values.flat().length);
    return machine.value(formula, machine.stateWith(values, []), undefined, context.locals, context.self);
  }
}

/**
 * The formulas that judge each step: constraints, step invariants and refinement mappings. All groups that can change
 * one of them depend on each other, so the reduction keeps the order of their steps.
 */
function stepTestsOf(analysis: Analysis): readonly Test[] {
  const { constraints, properties } = analysis.machine.model;
  const formulasOf = (wanted: string) => properties.filter(({ kind }) => kind === wanted).map(({ formula }) => formula);
  return [
    ...[...constraints, ...formulasOf("step invariant")].flatMap((formula) => partsOfFormula(analysis, formula, false)),
    ...formulasOf("refinement").map((mapping) => testOf(analysis, mapping, contextOf())),
  ];
}

function goalsOf(analysis: Analysis): readonly Goal[] {
  const { model } = analysis.machine;
  const ofProperties = model.properties.flatMap(({ kind, formula }, claim): readonly Goal[] => {
    if (kind === "invariant") return partsOfFormula(analysis, formula, false);
    if (kind !== "reachable") return [];
    // The full search may find an error in a claim before the state that meets it, so that claim stays relevant.
    if (canFail(formula)) return [testOf(analysis, formula, contextOf())];
    return partsOfFormula(analysis, formula, true).map((part) => ({ ...part, claim }));
  });
  const ofAntecedents = coverageMarksOf(model)
    .implications.filter(({ property }) => model.properties[property]!.kind === "invariant")
    .flatMap(({ formulas, mark }) =>
      formulas.flatMap((formula) => partsOfFormula(analysis, formula, true)).map((part) => ({ ...part, mark })),
    );
  return [...ofProperties, ...ofAntecedents];
}
