/**
 * What most operations come to once their arguments and their answer are known: a few conditions on one value, and one simple
 * change of it. The search takes these without the interpreter, and knows shortcuts for them. Values are those of the log: an
 * option is `null` or its value, a sequence a list or a text that is not empty.
 */
import type { Json } from "../../log/index.ts";
import { isList, sameJson } from "../histories/operation.ts";
import type { Effect } from "../histories/sequential-object.ts";

export interface Need {
  /** `head`: its first item is the value. */
  readonly kind: "is" | "isNot" | "head";
  readonly value: Json;
}

export type Update =
  | { readonly kind: "keep" | "tail" }
  | { readonly kind: "set" | "append"; readonly value: Json }
  | { readonly kind: "add"; readonly value: number };

export interface Primitive {
  readonly needs: readonly Need[];
  readonly update: Update;
}

/** The value of its first need of this kind. */
export const needed = ({ needs }: Primitive, wanted: Need["kind"]): Json | undefined =>
  needs.find(({ kind }) => kind === wanted)?.value;

export const itemsIn = (state: Json): readonly Json[] =>
  isList(state) ? state : typeof state === "string" ? [...state] : [];

export function effectOfPrimitive(primitive: Primitive, text: string, refusal: Effect["refusal"]): Effect {
  const { needs, update } = primitive;
  const seen = update.kind === "keep" ? needed(primitive, "is") : undefined;
  return {
    text,
    identity: `${text} ${JSON.stringify(primitive)}`,
    observes: update.kind === "keep",
    grows: update.kind === "append" || (update.kind === "add" && update.value >= 0),
    ahead: seen === undefined ? undefined : (state) => mayGrowInto(state, seen),
    apply: (state) => (needs.every((need) => isMet(need, state)) ? updated(state, update) : undefined),
    refusal,
  };
}

function isMet({ kind, value }: Need, state: Json): boolean {
  if (kind === "head") return sameJson(itemsIn(state)[0] ?? null, value);
  return sameJson(state, value) === (kind === "is");
}

function updated(state: Json, update: Update): Json {
  switch (update.kind) {
    case "keep":
      return state;
    case "set":
      return update.value;
    case "add":
      return Number(state) + update.value;
    case "tail":
      return itemsIn(state).slice(1);
    case "append": {
      const { value } = update;
      if (typeof state === "string" && typeof value === "string") return state + value;
      if (itemsIn(state).length === 0) return value;
      return itemsIn(value).length === 0 ? state : [...itemsIn(state), ...itemsIn(value)];
    }
  }
}

/** Whether adding or appending may turn `state` into `whole`. */
function mayGrowInto(state: Json, whole: Json): boolean {
  if (typeof whole === "number") return Number(state) <= whole;
  if (typeof state === "string" && typeof whole === "string") return whole.startsWith(state);
  if (state === null) return true;
  const all = itemsIn(whole);
  return whole !== null && itemsIn(state).every((item, at) => at < all.length && sameJson(item, all[at]!));
}
