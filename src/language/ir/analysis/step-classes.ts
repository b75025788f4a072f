/**
 * Builds the tables that classify a step: which fairness conditions and which `taken` events it matches. That depends
 * on the action and, if a pattern constrains them, on the acting member and parameter values. Each combination has a
 * slot in the action's table, so generated code can find it by index arithmetic.
 */
import { cuttingBoundsOf } from "../analysis/cutting-bounds.ts";
import type { StepPattern } from "../model/behaviours.ts";
import { canBeFair } from "../model/declarations.ts";
import type { Action, Expr, Local, Model } from "../model/model.ts";
import { mayChangeOnlyMarks } from "../model/network-room.ts";
import { constantText } from "../model/type-values.ts";

/** The indices of the fairness conditions and events that a step matches. */
export interface StepLabel {
  readonly fair: readonly number[];
  readonly events: readonly number[];
  /** Set if the step satisfies its fairness conditions when it is taken, but does not enable them. */
  readonly isAided?: true;
  /** The kind of fault that the step is, if any. */
  readonly fault?: string;
  /** What a verdict calls the step, if no fairness requires it and the model has bounds. */
  readonly name?: string;
}

/** The kind of fault that a step of `action` is, if any. `isForged` says whether it receives a forged message. */
export function faultOf(action: Action, isForged: boolean): string | undefined {
  if (isForged || action.isForgery) return "forgery";
  return canBeFair(action) ? undefined : action.kind;
}

interface ActionClasses {
  /** Whether the label depends on the acting member. */
  readonly bySelf: boolean;
  /** The parameters that affect the label, each with the values that patterns mention. */
  readonly dimensions: readonly { readonly local: Local; readonly values: readonly Expr[] }[];
  /**
   * Indices into `labels`, in row-major order by member and then by each dimension. Each dimension has one extra slot,
   * at the end, for all other values.
   */
  readonly table: readonly number[];
  /** The corresponding table for steps that receive a forged message. */
  readonly forged: readonly number[];
  /** The corresponding table for aided steps (see `Action.unaided`). */
  readonly aided: readonly number[];
  /** If a step can change only the marks of duplicates: the labels that `asStuttering` changes, and what they become. */
  readonly stuttering: ReadonlyMap<number, number>;
}

export interface StepClasses {
  /** The distinct labels. The first is the empty label. */
  readonly labels: readonly StepLabel[];
  /** Indexed by action id. */
  readonly actions: readonly ActionClasses[];
}

interface Named {
  readonly pattern: StepPattern;
  readonly of: "fair" | "events";
  readonly position: number;
}

export function stepClasses(model: Model): StepClasses {
  const { actions, behaviours } = model;
  const named: Named[] = [
    ...behaviours.fairness.flatMap(({ patterns }, position) =>
      patterns.map((pattern): Named => ({ pattern, of: "fair", position })),
    ),
    ...behaviours.events.flatMap((patterns, position) =>
      patterns.map((pattern): Named => ({ pattern, of: "events", position })),
    ),
  ];
  const labels: StepLabel[] = [{ fair: [], events: [] }];
  const numbers = new Map([[labelKey({ fair: [], events: [] }), 0]]);
  const numberOf = (label: StepLabel): number => {
    const key = labelKey(label);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, labels.length);
    return labels.push(label) - 1;
  };
  const classes = actions.map((action): ActionClasses => {
    const own = named.filter(({ pattern }) => pattern.action === action);
    const dimensions = dimensionsOf(own);
    const bySelf = own.some(({ pattern }) => pattern.self !== undefined);
    const members = bySelf ? (action.process?.members ?? []) : [undefined];
    const rows = dimensions.reduce<readonly (readonly (Expr | undefined)[])[]>(
      (all, { values }) => all.flatMap((row) => [...values, undefined].map((value) => [...row, value])),
      [[]],
    );
    const tableOf = (counted: readonly Named[], isForged = false) =>
      members.flatMap((self) =>
        rows.map((row) => {
          const fitting = counted.filter(({ pattern }) => fits(pattern, self, dimensions, row));
          const positions = (of: Named["of"]) => [
            ...new Set(fitting.filter((item) => item.of === of).map(({ position }) => position)),
          ];
          const label = { fair: positions("fair"), events: positions("events"), fault: faultOf(action, isForged) };
          return numberOf(namedIfUnfair(label, action, model));
        }),
      );
    const table = tableOf(own.filter(({ pattern }) => !pattern.needsForgery));
    const forged = action.receives
      ? tableOf(
          own.filter(({ pattern }) => !pattern.honest),
          true,
        )
      : table;
    const aided = action.unaided
      ? tableOf(own).map((number) => numberOf(namedIfUnfair(asAided(labels[number]!), action, model)))
      : table;
    const used = mayChangeOnlyMarks(model, action) ? [...table, ...forged, ...aided] : [];
    const fair = used.filter((number) => labels[number]!.fair.length > 0);
    const stuttering = new Map(fair.map((number) => [number, numberOf(asStuttering(labels[number]!))]));
    return { bySelf, dimensions, table, forged, aided, stuttering };
  });
  return { labels, actions: classes };
}

/** The label of an aided step that otherwise has this label. */
export const asAided = (label: StepLabel): StepLabel =>
  label.fair.length > 0 ? { ...label, isAided: true, fault: label.fault ?? "forgery" } : label;

/** A step that changes only marks leads to another state of the graph, so its label must hide it from fairness. */
export const asStuttering = (label: StepLabel): StepLabel =>
  label.fair.length > 0 ? { fair: [], events: label.events, fault: label.fault } : label;

/** Adds the name by which a verdict can say that it rests on a bound of this step. */
export function namedIfUnfair(label: StepLabel, { name, process }: Action, model: Model): StepLabel {
  const isFair = label.fair.length > 0 && !label.isAided;
  if (isFair || cuttingBoundsOf(model).bounds.length === 0) return label;
  return { ...label, name: label.fault ?? (process ? `${process.name}.${name}` : name) };
}

/** A string that uniquely identifies a label. */
export const labelKey = ({ fair, events, isAided, fault = "", name = "" }: StepLabel): string =>
  `${fair.join()}|${events.join()}|${fault}|${name}${isAided ? "|aided" : ""}`;

function dimensionsOf(named: readonly Named[]): ActionClasses["dimensions"] {
  const found = new Map<Local, Map<string, Expr>>();
  for (const { pattern } of named) {
    for (const { local, value } of pattern.where) {
      const values = found.get(local) ?? new Map<string, Expr>();
      values.set(constantText(value), value);
      found.set(local, values);
    }
  }
  return [...found].map(([local, values]) => ({ local, values: [...values.values()] }));
}

function fits(
  { self, where }: StepPattern,
  member: string | undefined,
  dimensions: ActionClasses["dimensions"],
  row: readonly (Expr | undefined)[],
): boolean {
  if (self !== undefined && self !== member) return false;
  return where.every(({ local, value }) => {
    const given = row[dimensions.findIndex((dimension) => dimension.local === local)];
    return given !== undefined && constantText(given) === constantText(value);
  });
}
