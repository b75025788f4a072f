/** Computes what the value of an expression can depend on: its free locals, and the state. */
import { boundBy, type Expr, partsOf } from "../../../language/ir/index.ts";

/** A use of a free local. If only one field is used, as in `entry.term`, `fields` is the path to it. */
interface LocalUse {
  readonly id: number;
  readonly fields: readonly string[];
}

export interface Inputs {
  readonly locals: readonly LocalUse[];
  /** Used only to decide where caching is worthwhile. Actual reads are recorded at run time. */
  readonly readsState: boolean;
  readonly readsPast: boolean;
}

const noInputs: Inputs = { locals: [], readsState: false, readsPast: false };

const known = new WeakMap<Expr, Inputs>();

export function inputsOf(expr: Expr): Inputs {
  const inputs = known.get(expr) ?? findInputs(expr);
  known.set(expr, inputs);
  return inputs;
}

function findInputs(expr: Expr): Inputs {
  const use = localUse(expr);
  if (use) return { ...noInputs, locals: [use] };
  const parts = union(partsOf(expr).map(inputsOf));
  const bound = boundBy(expr).map(({ id }) => id);
  if (bound.length > 0) return without(parts, bound);
  switch (expr.kind) {
    case "apply": {
      const parameters = expr.define.parameters.map(({ id }) => id);
      return union([parts, without(inputsOf(expr.define.body), parameters)]);
    }
    case "old":
      return { ...parts, readsPast: true };
    case "read":
    case "sent":
    case "enabled":
    case "urgent":
      return { ...parts, readsState: true };
    default:
      // The rest get locals and the past only from their parts. `inbox` occurs in no formula.
      return parts;
  }
}

function localUse(expr: Expr): LocalUse | undefined {
  if (expr.kind === "local") return { id: expr.local.id, fields: [] };
  if (expr.kind !== "field") return undefined;
  const whole = localUse(expr.record);
  return whole && { id: whole.id, fields: [...whole.fields, expr.name] };
}

export const without = (inputs: Inputs, bound: readonly number[]): Inputs => ({
  ...inputs,
  locals: inputs.locals.filter(({ id }) => !bound.includes(id)),
});

export function union(all: readonly Inputs[]): Inputs {
  const uses = all.flatMap(({ locals }) => locals).sort((a, b) => a.id - b.id || a.fields.length - b.fields.length);
  const covers = (whole: LocalUse, part: LocalUse) =>
    whole.id === part.id && whole.fields.every((name, at) => name === part.fields[at]);
  return {
    locals: uses.filter((use, at) => uses.findIndex((other) => covers(other, use)) === at),
    readsState: all.some(({ readsState }) => readsState),
    readsPast: all.some(({ readsPast }) => readsPast),
  };
}
