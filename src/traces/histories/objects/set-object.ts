/**
 * An object that is one set, whose operations insert an element, remove one, test one, or return the whole set. The search runs it
 * without the interpreter: a state is a bit mask over the elements that the history mentions.
 */
import type { Expr, TypedObject, TypedOperation, Variable } from "../../../language/ir/index.ts";
import { canonical, type Datum, formatDatum, isList } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Effect, ObjectBehaviour } from "../sequential-object.ts";
import { narrowGrowingSet, type SetStep } from "./growing-set.ts";
import type { LoggedCall } from "./logged-call.ts";
import type { LoggedValues } from "./logged-values.ts";

const maxShown = 6;

/** Returns undefined for any other object, or if the interpreter is needed to report an invalid value. */
export function setObject(
  { fields }: TypedObject,
  calls: ReadonlyMap<Operation, LoggedCall>,
  values: LoggedValues,
  first: Datum | undefined,
): ObjectBehaviour | undefined {
  const [field, another] = fields;
  if (!field || another || field.type.kind !== "set" || field.type.max !== undefined) return undefined;
  const declared = field.initial.value;
  if (!values.open.has(field.type.item) || declared.kind !== "set" || declared.items.length > 0) return undefined;

  const elements = new Elements();
  const initial = elements.maskOf(first ?? null);
  if (initial === undefined) return undefined;
  const known = new Map<LoggedCall, { readonly step: SetStep; readonly effect: Effect }>();
  for (const call of new Set(calls.values())) {
    const step = stepOf(call, field, elements);
    if (!step) return undefined;
    known.set(call, { step, effect: effectOf(step, call.text, elements) });
  }
  return {
    initial,
    describe: (state) => (state === 0n ? "the set is empty" : `the set holds ${elements.text(state as bigint)}`),
    meaning: (operation) => known.get(calls.get(operation)!)!.effect,
    narrow(some) {
      const happened = some.filter((operation) => operation.outcome !== "fail" && calls.has(operation));
      return narrowGrowingSet(new Map(happened.map((one) => [one, known.get(calls.get(one)!)!.step])), initial);
    },
  };
}

/** Gives each element a bit. */
class Elements {
  readonly #all: Datum[] = [];
  readonly #bits = new Map<string, number>();

  bitOf(element: Datum): number {
    const key = canonical(element);
    if (!this.#bits.has(key)) this.#bits.set(key, this.#all.push(element) - 1);
    return this.#bits.get(key)!;
  }

  /** `null` is the empty set. */
  maskOf(set: Datum): bigint | undefined {
    if (set === null) return 0n;
    if (!isList(set) || set.includes(null)) return undefined;
    const bits = set.map((element) => this.bitOf(element));
    const digits = new Array<number>(this.#all.length + 1).fill(0);
    for (const bit of bits) digits[this.#all.length - bit] = 1;
    return BigInt(`0b${digits.join("")}`);
  }

  /** Formats a set as the elements that appear latest in the history, plus a count of the others. */
  text(mask: bigint): string {
    const digits = mask.toString(2);
    const last: string[] = [];
    let others = 0;
    for (let at = digits.indexOf("1"); at >= 0; at = digits.indexOf("1", at + 1)) {
      if (last.length < maxShown) last.unshift(formatDatum(this.#all[digits.length - 1 - at]!));
      else others++;
    }
    return `${last.join(", ")}${others > 0 ? ` and ${others} more` : ""}`;
  }
}

function stepOf({ operation, given, answer }: LoggedCall, field: Variable, elements: Elements): SetStep | undefined {
  const kind = kindOf(operation, field);
  const [element = null] = given;
  if (kind === undefined || (kind !== "read" && element === null)) return undefined;
  if (kind === "insert" || kind === "remove") return { kind, bit: elements.bitOf(element) };
  if (answer === undefined) return { kind: "nothing" };
  if (kind === "contains")
    return typeof answer === "boolean" ? { kind, bit: elements.bitOf(element), isIn: answer } : undefined;
  const mask = elements.maskOf(answer);
  return mask === undefined ? undefined : { kind, mask };
}

function kindOf({ body, parameters, result }: TypedOperation, field: Variable) {
  const [statement, ...rest] = body;
  if (statement?.kind !== "assign" || statement.place.path.length > 0) return undefined;
  if (rest.some(({ kind }) => kind !== "leave") || parameters.length > 1) return undefined;
  const [parameter] = parameters;
  const isField = (expr: Expr | undefined) => expr?.kind === "read" && expr.variable === field;
  const isElement = (expr: Expr | undefined) => expr?.kind === "local" && expr.local.id === parameter?.id;
  const { value, place } = statement;
  if (place.root.variable === field) {
    if (result || value.kind !== "builtin" || !isField(value.arguments[0]) || !isElement(value.arguments[1]))
      return undefined;
    return value.name === "insert" || value.name === "remove" ? value.name : undefined;
  }
  if (place.root.variable !== result) return undefined;
  if (isField(value)) return parameter ? undefined : "read";
  const isTest =
    value.kind === "setOperation" && value.operator === "in" && isElement(value.left) && isField(value.right);
  return isTest ? "contains" : undefined;
}

function effectOf(step: SetStep, text: string, elements: Elements): Effect {
  const single = (bit: number) => 1n << BigInt(bit);
  return {
    text,
    identity: () => `${step.kind} ${text}`,
    isReadOnly: step.kind !== "insert" && step.kind !== "remove",
    apply(state) {
      const mask = state as bigint;
      switch (step.kind) {
        case "insert":
          return mask | single(step.bit);
        case "remove":
          return mask & ~single(step.bit);
        case "contains":
          return ((mask & single(step.bit)) !== 0n) === step.isIn ? mask : undefined;
        case "read":
          return mask === step.mask ? mask : undefined;
        case "nothing":
          return mask;
      }
    },
    refusal(state) {
      const mask = state as bigint;
      if (step.kind !== "read")
        return step.kind === "contains"
          ? `${elements.text(single(step.bit))} is ${step.isIn ? "not " : ""}in the set`
          : "";
      const [missed, extra] = [mask & ~step.mask, step.mask & ~mask];
      return [
        ...(missed === 0n ? [] : [`the set also holds ${elements.text(missed)}`]),
        ...(extra === 0n ? [] : [`the set lacks ${elements.text(extra)}`]),
      ].join("; ");
    },
  };
}
