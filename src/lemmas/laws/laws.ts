/**
 * Finds the laws that fit some measurements: equalities, inequalities whose two sides no step brings closer, and
 * equalities that hold in one case. Like any other candidate, a law may be false.
 *
 * The equalities are the null space of the measured rows. The inequalities are the extreme rays of the forms that start
 * at 0 and that no measured step lowers. So a law is missed if the runs never take a step that decides its form, and an
 * inequality is missed if it holds only because of a guard.
 */
import { allCodeIn, type Message, type Variable } from "../../language/ir/index.ts";
import { condition, fixed, type Names, type Relation, type Sorts } from "../clauses/index.ts";
import type { Place } from "../vocabulary/index.ts";
import { calculates, countersOf, factorsOf } from "./factors.ts";
import { comparisonText, type Summand, summandsOf } from "./law-text.ts";
import { cancelled, columnsOf, equalitiesOf, inequalitiesOf, negated, type Vector } from "./linear.ts";
import { type MeasurementRequest, type Measurements, measure } from "./measurements.ts";
import { type Family, familiesOf, type Quantity } from "./quantities.ts";

interface Law {
  readonly form: Vector;
  /** Otherwise the form is at least 0. */
  readonly isEquality: boolean;
  readonly premise?: string;
}

const [maxLaws, maxSummands] = [40, 8];
/** A case must occur in this many rows. */
const minRows = 4;

/** Relations without arguments, the most promising first. Each mentions a counter among `detailed`. */
export async function lawsOf(
  places: readonly Place[],
  detailed: readonly Place[],
  sorts: Sorts,
  names: Names,
  request: MeasurementRequest,
): Promise<readonly Relation[]> {
  const { model } = request.job;
  const counters: ReadonlySet<Variable | Message | undefined> = countersOf(model, detailed);
  // A law comes before clauses, and is worth measuring in a large model, only for a claim that calculates too.
  const claims = model.properties.filter(({ name }) => request.checked.includes(name));
  const isClaimNumeric = allCodeIn(claims.map(({ formula }) => formula)).some(calculates);
  if (counters.size === 0 || (detailed.length < places.length && !isClaimNumeric)) return [];
  const families = familiesOf(model, factorsOf(model, places, sorts), sorts, names);
  const measurements = await measure(families, request);
  // A proof lets such a network drop any message, which a run seldom does.
  const isLossy = ({ quantity: { source } }: Summand) =>
    !!source && "network" in source && model.networks[source.network]!.overflow === "drop";
  const found = families.flatMap((family, at) => {
    const { key, quantities } = family;
    const weakened = (law: Law): readonly Law[] => {
      const lost = law.isEquality && summandsOf(law.form, quantities).find(isLossy);
      return [lost ? { ...law, form: lost.factor > 0 ? negated(law.form) : law.form, isEquality: false } : law];
    };
    return fitted(family, measurements[at]!)
      .flatMap(weakened)
      .flatMap((law) => {
        const { form, isEquality, premise } = law;
        const summands = summandsOf(form, quantities);
        const counter = summands.find(({ quantity }) => counters.has(quantity.source))?.quantity.source;
        if (!counter || !isPlausible(law, summands, family)) return [];
        const prefix = `${key ? `∀ ${key.name} ∈ ${key.sort.name}: ` : ""}${premise ? `${premise} → ` : ""}`;
        const text = prefix + comparisonText(summands, isEquality);
        const rank = (premise ? 2 : isEquality ? 0 : 1) * maxSummands + summands.length;
        return { rank, text, subject: counter.name, isEquality, isPreferred: isClaimNumeric && isEquality && !premise };
      });
  });
  return found
    .sort((a, b) => a.rank - b.rank)
    .slice(0, maxLaws)
    .map(({ rank: _, ...law }) => ({ ...condition(fixed(`(${law.text})`)), law }));
}

function fitted({ quantities }: Family, { initial, reached, changes }: Measurements): readonly Law[] {
  const rows = [...reached.values()];
  const width = quantities.filter(({ isPart }) => !isPart).length;
  const equalities = equalitiesOf(rows, quantities.length);
  const lastOf = (form: Vector) => columnsOf(form).at(-1)!;
  /** Adds multiples of the equalities between the columns before `end`, as long as that removes summands. */
  const shortened = (form: Vector, end: number): Vector => {
    const { length } = summandsOf(form, quantities);
    for (const other of equalities.filter((one) => lastOf(one) < end))
      for (const at of columnsOf(other).filter((column) => form[column] !== 0)) {
        const mixed = cancelled(form, form[at]!, other, other[at]!);
        if (summandsOf(mixed, quantities).length < length) return shortened(mixed, end);
      }
    return form;
  };
  const sizeOf = (row: Vector) => row.reduce((sum, value) => sum + Math.abs(value), 0);
  const steps = [...changes.values()].sort((a, b) => sizeOf(a) - sizeOf(b));
  const inequalities = inequalitiesOf(steps, equalitiesOf([...initial.values()], width));
  const known = new Set(equalities.map(lastOf));
  const conditional = quantities.slice(0, width).flatMap(({ binders, conditions, cases }, at) => {
    const own = cases.length > 0 && binders.length === 0 ? rows.filter((row) => row[at] === 1) : [];
    const forms = own.length < minRows ? [] : equalitiesOf(own, width).filter((form) => !known.has(lastOf(form)));
    const premise = [...conditions, ...cases].join(" ∧ ");
    return forms.map((form) => ({ form: shortened(form, lastOf(form)), isEquality: true, premise }));
  });
  return [
    ...equalities.map((form) => ({ form: shortened(form, lastOf(form)), isEquality: true })),
    ...inequalities.map((form) => ({ form: shortened(form, width), isEquality: false })),
    ...conditional,
  ];
}

/** Rejects what is trivial, what a clause says better, and what is probably a coincidence of small sizes. */
function isPlausible({ isEquality, premise }: Law, summands: readonly Summand[], { key }: Family): boolean {
  const measured = summands.filter(({ quantity }) => quantity.source);
  const quantities = measured.map(({ quantity }) => quantity);
  if (
    summands.length > maxSummands ||
    (key && !quantities.some(({ hasKey, value, binders }) => hasKey && (value || binders[0])))
  )
    return false;
  if (!(isEquality && !premise) && measured.some(({ factor }) => Math.abs(factor) > 1)) return false;
  if (summands.every(({ factor }) => factor > 0) || !quantities.some(({ value }) => value)) return false;
  // The cases of a number add up to it. A law about them must relate them to another whole number.
  const parts = quantities.filter(({ isPart }) => isPart);
  const isOther = ({ value, isPart }: Quantity) => value && !isPart && !parts.some((part) => part.value === value);
  if (!quantities.some(isOther)) return false;
  return measured.length > 1 || (summands.length > 1 && (!!premise || quantities[0]!.binders.length > 0));
}
