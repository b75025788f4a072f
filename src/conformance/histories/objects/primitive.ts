/**
 * Primitives are what most operations reduce to once their arguments and result are known: a few preconditions on one
 * value, and one simple update. The search applies them without the interpreter and has pruning rules for them.
 *
 * Values use the log's representation: an option is `null` or its value, and a sequence is a list or a non-empty
 * string.
 */
import { addIntegers, canonical, type Datum, type Integer, isInteger, isList, sameDatum } from "../datum.ts";
import type { Effect, QueueStep } from "../sequential-object.ts";

export interface Need {
  /** `head` requires the state's first item to equal the value. */
  readonly kind: "is" | "isNot" | "head";
  readonly value: Datum;
}

export type Update =
  | { readonly kind: "keep" | "tail" }
  | { readonly kind: "set" | "append"; readonly value: Datum }
  | { readonly kind: "add"; readonly value: Integer };

export interface Primitive {
  readonly needs: readonly Need[];
  readonly update: Update;
}

/** Returns the value of the first precondition of this kind. */
export const needed = ({ needs }: Primitive, wanted: Need["kind"]): Datum | undefined =>
  needs.find(({ kind }) => kind === wanted)?.value;

export const itemsIn = (state: Datum): readonly Datum[] =>
  isList(state) ? state : typeof state === "string" ? [...state] : [];

/** A key that is equal for equal preconditions. */
export const needsText = (needs: readonly Need[]): string =>
  needs.map(({ kind, value }) => `${kind} ${canonical(value)}`).join();

export type PrimitiveEffect = Effect & Primitive;

/** A long history has an effect per operation, so all effects share their methods instead of allocating closures. */
export function effectOfPrimitive(primitive: Primitive, text: string, refusal: Effect["refusal"]): PrimitiveEffect {
  const { needs, update } = primitive;
  return {
    needs,
    update,
    text,
    identity,
    observes: update.kind === "keep",
    grows: update.kind === "append" || (update.kind === "add" && update.value >= 0),
    ahead: update.kind === "keep" && needed(primitive, "is") !== undefined ? ahead : undefined,
    queueStep: queueStepOf(primitive),
    apply,
    refusal,
  };
}

function identity(this: PrimitiveEffect): string {
  const { text, needs, update } = this;
  return [text, needsText(needs), update.kind, "value" in update ? canonical(update.value) : ""].join(" ");
}

function ahead(this: Primitive, state: Datum): boolean {
  return mayGrowInto(state, needed(this, "is")!);
}

function apply(this: Primitive, state: Datum): Datum | undefined {
  return this.needs.every((need) => isMet(need, state)) ? updated(state, this.update) : undefined;
}

function accepts(this: Pick<Primitive, "needs">, head: Datum): boolean {
  return this.needs.every(({ kind, value }) => kind !== "head" || sameDatum(head, value));
}

const findEmpty: QueueStep = { kind: "findEmpty" };

function queueStepOf({ needs, update }: Primitive): QueueStep | undefined {
  if (update.kind === "append") {
    const { value } = update;
    return needs.length === 0 && isList(value) && value.length === 1 ? { kind: "enqueue", item: value[0]! } : undefined;
  }
  const comparesWithEmpty = (wanted: Need["kind"], { kind, value }: Need) => kind === wanted && sameDatum(value, []);
  if (update.kind === "keep")
    return needs.length > 0 && needs.every((need) => comparesWithEmpty("is", need)) ? findEmpty : undefined;
  if (update.kind !== "tail" || !needs.every((need) => need.kind === "head" || comparesWithEmpty("isNot", need)))
    return undefined;
  const step = { kind: "dequeue", needs, accepts } as const;
  return step;
}

function isMet({ kind, value }: Need, state: Datum): boolean {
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
