/** Linear algebra over the integers. A form has one factor for each column of the rows. */

export type Vector = readonly number[];

/** A form with a greater factor is dropped, so that the arithmetic stays exact. */
const maxFactor = 2 ** 24;
/** Beyond this many inequalities, the longest are dropped. */
const maxRays = 48;

export function dot(form: Vector, row: Vector): number {
  let sum = 0;
  for (let at = 0; at < form.length; at++) sum += form[at]! * row[at]!;
  return sum;
}

export const negated = (form: Vector): Vector => form.map((factor) => 0 - factor);
export const columnsOf = (form: Vector): number[] => [...form.keys()].filter((at) => form[at] !== 0);

const gcd = (a: number, b: number): number => (b === 0 ? Math.abs(a) : gcd(b, a % b));
const isSmall = (form: Vector): boolean => form.every((factor) => Math.abs(factor) <= maxFactor);

/** A positive multiple of `form` plus a multiple of `pivot`, in which their values `own` and `other` cancel. */
export function cancelled(form: Vector, own: number, pivot: Vector, other: number): Vector {
  if (own === 0) return form;
  const mixed = form.map((factor, at) => factor * Math.abs(other) - pivot[at]! * own * Math.sign(other));
  const divisor = mixed.reduce(gcd, 0) || 1;
  return mixed.map((factor) => factor / divisor);
}

/** A basis of the forms over the first columns that are 0 in each row. Each expresses a column by earlier ones. */
export function equalitiesOf(rows: readonly Vector[], width: number): readonly Vector[] {
  const zeros = Array<number>(width).fill(0);
  let basis: readonly Vector[] = zeros.map((_, at) => zeros.with(at, 1));
  for (const row of rows) {
    const pivot = basis.find((form) => dot(form, row) !== 0);
    if (pivot) basis = eliminated(basis, pivot, row);
  }
  return basis;
}

const eliminated = (basis: readonly Vector[], pivot: Vector, row: Vector): readonly Vector[] =>
  basis
    .filter((form) => form !== pivot)
    .map((form) => cancelled(form, dot(form, row), pivot, dot(pivot, row)))
    .filter(isSmall);

interface Ray {
  readonly form: Vector;
  /** One bit for each row so far in which the form is 0. */
  readonly zeros: bigint;
}

/**
 * The strongest combinations of `basis` that are negative in no row, and positive in some. These are the extreme rays of
 * a cone, which the double description method finds.
 */
export function inequalitiesOf(rows: readonly Vector[], basis: readonly Vector[]): readonly Vector[] {
  let lines = basis;
  let rays: readonly Ray[] = [];
  for (const [at, row] of rows.entries()) {
    const bit = 1n << BigInt(at);
    const pivot = lines.find((form) => dot(form, row) !== 0);
    if (pivot) {
      const value = dot(pivot, row);
      lines = eliminated(lines, pivot, row);
      rays = [
        ...rays.map(({ form, zeros }) => ({ form: cancelled(form, dot(form, row), pivot, value), zeros: zeros | bit })),
        { form: value > 0 ? pivot : negated(pivot), zeros: bit - 1n },
      ];
    } else rays = cut(rays, row, bit);
    rays = rays.filter(({ form }) => isSmall(form));
  }
  return rays.map(({ form }) => form);
}

/** Replaces the rays that are negative in the row by their combinations with adjacent positive ones. */
function cut(rays: readonly Ray[], row: Vector, bit: bigint): readonly Ray[] {
  const [below, on, above] = [-1, 0, 1].map((sign) => rays.filter(({ form }) => Math.sign(dot(form, row)) === sign));
  const crossings = below!.flatMap((low) =>
    above!.flatMap((high) => {
      const zeros = low.zeros & high.zeros;
      if (rays.some((other) => other !== low && other !== high && (other.zeros & zeros) === zeros)) return [];
      return { form: cancelled(low.form, dot(low.form, row), high.form, dot(high.form, row)), zeros };
    }),
  );
  const all = [...above!, ...[...on!, ...crossings].map(({ form, zeros }) => ({ form, zeros: zeros | bit }))];
  const sizeOf = ({ form }: Ray) => form.reduce((sum, factor) => sum + Math.min(3, Math.abs(factor)), 0);
  return all.length > maxRays ? all.sort((a, b) => sizeOf(a) - sizeOf(b)).slice(0, maxRays) : all;
}
