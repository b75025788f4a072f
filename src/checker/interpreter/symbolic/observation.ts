/** What is known about a step of running code, from which the choices of a model's step are solved. */
import { Set as ImmutableSet, type List } from "immutable";
import type { Local, Type } from "../../../language/ir/index.ts";
import type { Observation, State, StepFilter } from "../states/steps.ts";
import { CaseValue, equal, MapOrBag, type Value } from "../values/values.ts";
import { sparseOf } from "./terms.ts";

/** The choices to solve instead of enumerating. Each says which ends of its integer types a value may lie beyond. */
export type SolvedChoices = ReadonlyMap<Local, (type: Type, end: "low" | "high") => boolean>;

export interface ObservedStep {
  readonly state: State;
  readonly filter: StepFilter;
  readonly observation: Observation | undefined;
}

/** The integers in a step's messages, and in the parts of its targets that differ from the state before it. */
export function newIntegersOf({ state, observation }: ObservedStep): readonly number[] {
  const found = new Set<number>();
  const visit = (value: Value | undefined, before?: Value): void => {
    if (value === undefined || (before !== undefined && equal(value, before))) return;
    if (typeof value === "number") found.add(value);
    else if (value instanceof CaseValue) visit(value.arguments);
    else if (value instanceof MapOrBag)
      for (const [key, item] of value.entries) {
        const earlier = (before as MapOrBag | undefined)?.entries.get(key);
        if (earlier === undefined || !equal(item, earlier)) visit(key);
        visit(item, earlier);
      }
    else if (typeof value === "object")
      for (const [key, item] of (value as List<Value>).entries()) visit(item, (before as List<Value>)?.get(key));
  };
  for (const { variable, owner, value } of observation?.targets ?? [])
    visit(value, state.get(variable, owner) || undefined);
  for (const { fields } of observation?.messages ?? []) for (const field of fields) visit(field);
  return [...found];
}

/** The integer keys whose values are unusual in a map, at any depth. */
export function unusualKeysIn(value: Value | undefined): readonly number[] {
  if (typeof value !== "object" || ImmutableSet.isSet(value)) return [];
  if (value instanceof CaseValue) return unusualKeysIn(value.arguments);
  if (!(value instanceof MapOrBag)) return [...(value as List<Value>).values()].flatMap(unusualKeysIn);
  if (value.entries.size === 0) return [];
  const { usual, keys } = sparseOf(value);
  const items = [usual, ...keys.map((key) => value.entries.get(key))];
  return [...keys.filter((key) => typeof key === "number"), ...items.flatMap(unusualKeysIn)];
}
