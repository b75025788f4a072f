/**
 * Primitives are what most operations reduce to once their arguments and result are known: a few preconditions on one
 * value, and one simple update. The search applies them without the interpreter and has pruning rules for them.
 *
 * Values use the log's representation: an option is `null` or its value, and a sequence is a list or a non-empty
 * string.
 */
import { addIntegers, canonical, type Datum, type Integer, isInteger, isList, sameDatum } from "../datum.ts";
import type { Effect, QueueStep } from "../sequential-object.ts";

export interface Precondition {
  /** `head` requires the state's first item to equal the value. */
  readonly kind: "is" | "isNot" | "head";
  readonly value: Datum;
}

export type Update =
  | { readonly kind: "keep" | "tail" }
  | { readonly kind: "set" | "append"; readonly value: Datum }
  | { readonly kind: "add"; readonly value: Integer };

export interface Primitive {
  readonly preconditions: readonly Precondition[];
  readonly update: Update;
}

/** Returns the value of the first precondition of this kind. */
export const requiredValue = ({ preconditions }: Primitive, wanted: Precondition["kind"]): Datum | undefined =>
  preconditions.find(({ kind }) => kind === wanted)?.value;

export const itemsIn = (state: Datum): readonly Datum[] =>
  isList(state) ? state : typeof state === "string" ? [...state] : [];

/** A key that is equal for equal preconditions. */
export const preconditionsKey = (preconditions: readonly Precondition[]): string =>
  preconditions.map(({ kind, value }) => `${kind} ${canonical(value)}`).join();

export type PrimitiveEffect = Effect & Primitive;

/** A long history has an effect per operation, so all effects share their methods instead of allocating closures. */
export function effectOfPrimitive(primitive: Primitive, text: string, refusal: Effect["refusal"]): PrimitiveEffect {
  const { preconditions, update } = primitive;
  const readsState = update.kind === "keep" && requiredValue(primitive, "is") !== undefined;
  return {
    preconditions,
    update,
    text,
    identity,
    isReadOnly: update.kind === "keep",
    grows: update.kind === "append" || (update.kind === "add" && update.value >= 0),
    canBecomeValid: readsState ? canBecomeValid : undefined,
    registerStep: readsState ? "read" : update.kind === "set" ? "write" : undefined,
    queueStep: queueStepOf(primitive),
    apply,
    refusal,
  };
}

function identity(this: PrimitiveEffect): string {
  const { text, preconditions, update } = this;
  return [text, preconditionsKey(preconditions), update.kind, "value" in update ? canonical(update.value) : ""].join(
    " ",
  );
}

function canBecomeValid(this: Primitive, state: Datum): boolean {
  return mayGrowInto(state, requiredValue(this, "is")!);
}

function apply(this: Primitive, state: Datum): Datum | undefined {
  return this.preconditions.every((need) => isMet(need, state)) ? updated(state, this.update) : undefined;
}

function accepts(this: Pick<Primitive, "preconditions">, head: Datum): boolean {
  return this.preconditions.every(({ kind, value }) => kind !== "head" || sameDatum(head, value));
}

const findEmpty: QueueStep = { kind: "findEmpty" };

function queueStepOf({ preconditions, update }: Primitive): QueueStep | undefined {
  if (update.kind === "append") {
    const { value } = update;
    return preconditions.length === 0 && isList(value) && value.length === 1
      ? { kind: "enqueue", item: value[0]! }
      : undefined;
  }
  const comparesWithEmpty = (wanted: Precondition["kind"], { kind, value }: Precondition) =>
    kind === wanted && sameDatum(value, []);
  if (update.kind === "keep")
    return preconditions.length > 0 && preconditions.every((need) => comparesWithEmpty("is", need))
      ? findEmpty
      : undefined;
  if (
    update.kind !== "tail" ||
    !preconditions.every((need) => need.kind === "head" || comparesWithEmpty("isNot", need))
  )
    return undefined;
  const step = { kind: "dequeue", preconditions, accepts } as const;
  return step;
}

function isMet({ kind, value }: Precondition, state: Datum): boolean {
  if (kind === "head") return sameDatum(itemsIn(state)[0] ?? null, value);
  return sameDatum(state, value) === (kind === "is");
}

function updated(state: Datum, update: Update): Datum {
  switch (update.kind) {
    case "keep":
      return state;
    case "set":
      return update.value;
    case "add":
      return addIntegers(state as Integer, update.value);
    case "tail":
      return itemsIn(state).slice(1);
    case "append": {
      const { value } = update;
      if (typeof state === "string" && typeof value === "string") return state + value;
      if (itemsIn(state).length === 0) return value;
      return itemsIn(value).length === 0 ? state : itemsIn(state).concat(itemsIn(value));
    }
  }
}

/** Whether adding or appending may turn `state` into `whole`. */
function mayGrowInto(state: Datum, whole: Datum): boolean {
  if (isInteger(whole)) return (isInteger(state) ? state : 0) <= whole;
  if (typeof state === "string" && typeof whole === "string") return whole.startsWith(state);
  if (state === null) return true;
  const all = itemsIn(whole);
  return whole !== null && itemsIn(state).every((item, at) => at < all.length && sameDatum(item, all[at]!));
}
