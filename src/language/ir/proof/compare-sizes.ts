/**
 * A safety net for a dependency on a parameter that lowering neither records nor pins. The model is lowered again with
 * a nearby value, and both results must describe the same family of models.
 */
import { cached } from "../../../base/support/index.ts";
import type { Expr, Model, Sizes } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import { evaluateSize } from "../program/size-expressions.ts";
import { checksItsType, provedParts } from "./finish-sizes.ts";

type Values = ReadonlyMap<string, number>;

const arbitraryValues = ({ parameters }: Sizes): Values =>
  new Map(parameters.flatMap((one) => (one.kind === "arbitrary" ? [[one.name, one.value] as const] : [])));

/** The arbitrary parameters that must be pinned, with the reasons. `lowerWith` lowers the model with changed values. */
export function unrecordedParameters(
  model: Model,
  lowerWith: (changes: Values) => Model | undefined,
): ReadonlyMap<string, string> {
  const { assumptions } = model.sizes!;
  const values = arbitraryValues(model.sizes!);
  const reasonToPin = (name: string): string | undefined => {
    for (const changes of nearby(name, values)) {
      const changed = new Map([...values, ...changes]);
      if (!assumptions.every(({ condition }) => evaluateSize(condition, changed) === true)) continue;
      const other = lowerWith(changes);
      // A value that pins, such as a budget of 0, gives another family.
      if (!other || arbitraryValues(other.sizes!).size < values.size) continue;
      return areAlike(model, other) ? undefined : "the structure of the model depends on its value";
    }
    return "the model allows no nearby value";
  };
  const reasons = new Map<string, string>();
  for (const name of values.keys()) {
    const reason = reasonToPin(name);
    if (reason) reasons.set(name, reason);
  }
  return reasons;
}

/** Changes to `name`: first alone, and then with other parameters, to which assumptions may tie it. */
function* nearby(name: string, values: Values): Generator<Values> {
  const moved = (one: string, by: number) => [one, values.get(one)! + by] as const;
  const steps = [1, 2, -1, 3, 4, -2];
  for (const by of steps) yield new Map([moved(name, by)]);
  for (const other of values.keys())
    if (other !== name)
      for (const by of steps) for (const also of steps) yield new Map([moved(name, by), moved(other, also)]);
  yield new Map([...values.keys()].map((one) => moved(one, 1)));
}

/** Texts for people, and what may differ between sizes without an effect on safety. */
const ignored: ReadonlySet<string> = new Set(["span", "id", "blocked", "members", "fair"]);

function areAlike(one: Model, other: Model): boolean {
  const compared = new Map<object, Set<object>>();
  const alike = (a: unknown, b: unknown): boolean => {
    if (typeof a !== "object" || typeof b !== "object" || !a || !b) return typeof a === "function" || a === b;
    const partners = cached(compared, a, () => new Set());
    if (partners.has(b)) return true;
    partners.add(b);
    const [left, right] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
    if (left.kind === "literal" && right.kind === "literal")
      return alike(one.sizes!.ofLiteral(a as Expr) ?? left.value, other.sizes!.ofLiteral(b as Expr) ?? right.value);
    if (!alike(one.sizes!.boundsOf(a as Type), other.sizes!.boundsOf(b as Type))) return false;
    // Expressions, locals and places have inferred types. Fields have no `kind`, `id` or `root`.
    const isInferred = !checksItsType(a) && ("kind" in a || "id" in a || "root" in a);
    const isBound = (key: string) => "kind" in a && /^(?:low|high|max)$/.test(key) && typeof left[key] === "number";
    return Object.keys({ ...a, ...b }).every(
      (key) => ignored.has(key) || (key === "type" && isInferred) || isBound(key) || alike(left[key], right[key]),
    );
  };
  const partsOf = (model: Model) => [
    provedParts(model),
    model.processes,
    model.networks.map(({ discipline, handshake, rounds }) => [discipline, handshake, rounds]),
    model.faults.map(({ kind }) => [kind, model.sizes!.ofFault(kind)]),
  ];
  return alike(partsOf(one), partsOf(other));
}
