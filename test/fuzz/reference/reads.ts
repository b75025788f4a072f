/** Lists the expressions that are readable in a scope: variables, fields of named processes, and their components. */
import type { Value } from "./state.ts";
import { int, type Type } from "./types.ts";
import type { Hand, Kind, Known, Scope, World } from "./world.ts";

export function reads(hand: Hand, scope: Scope): readonly Known[] {
  const { world } = hand;
  const inCode = scope.mode === "code";
  const state = world.state
    .filter(({ storage }) => !inCode || storage !== "ghost")
    .map(({ name, type }): Known => ({ text: name, type, of: ({ state: { at } }) => at[name]! }));
  const own = (scope.self?.fields ?? [])
    .filter(({ storage }) => !inCode || storage !== "ghost")
    .map(({ name, type }): Known => ({ text: name, type, of: ({ state: { at }, self }) => at[`${self}.${name}`]! }));
  const people = [...scope.known, ...namedMembers(world)].filter(({ text }) => text !== "self");
  const others = people.flatMap((person) =>
    (kindOf(world, person.type)?.fields ?? [])
      .filter(({ storage }) => !inCode || storage === "shared")
      .map(({ name, type }): Known => fieldOf(person, name, type)),
  );
  if (world.rounds !== undefined)
    state.push({ text: "round", type: int(0, world.rounds), of: ({ state: { at } }) => at.round! });
  return [...scope.known, ...state, ...own, ...others].flatMap((whole) => [whole, ...partsOf(hand, scope, whole)]);
}

export const fieldOf = (person: Known, name: string, type: Type): Known => ({
  text: `${person.text}.${name}`,
  type,
  of: (place) => place.state.at[`${person.of(place)}.${name}`]!,
});

/** The members that can be named: those of ordered types, and singleton processes. */
export const namedMembers = ({ kinds, sorts }: World): readonly Known[] =>
  [...kinds.map(({ sort }) => sort), ...sorts].flatMap((sort) =>
    sort.ordered || sort.single
      ? sort.members.map((name): Known => ({ text: name, type: { kind: "member", sort }, of: () => name }))
      : [],
  );

export const kindOf = ({ kinds }: World, type: Type): Kind | undefined =>
  type.kind === "member" ? kinds.find(({ sort }) => sort === type.sort) : undefined;

function partsOf({ world }: Hand, scope: Scope, whole: Known): readonly Known[] {
  const { type, text } = whole;
  if (type.kind === "record")
    return Object.entries(type.fields).map(([name, field]) => ({
      text: `${text}.${name}`,
      type: field,
      of: (place) => (whole.of(place) as { readonly [name: string]: Value })[name]!,
    }));
  if (type.kind === "map")
    return [...scope.known, ...namedMembers(world)]
      .filter((key) => key.type.kind === "member" && key.type.sort === type.sort)
      .map((key) => ({
        text: `${text}[${key.text}]`,
        type: type.item,
        of: (place) => (whole.of(place) as { readonly [name: string]: Value })[key.of(place) as string]!,
      }));
  return [];
}

/** A random readable expression whose type satisfies `wanted`. */
export function read(hand: Hand, scope: Scope, wanted: (type: Type) => boolean): Known | undefined {
  const found = reads(hand, scope).filter(({ type }) => wanted(type));
  return found.length === 0 ? undefined : hand.dice.one(found);
}

/** The process-valued expressions in scope, for use in predicates such as `up(p)`. */
export const people = (hand: Hand, scope: Scope): readonly Known[] =>
  [...scope.known, ...namedMembers(hand.world)].filter(({ type }) => kindOf(hand.world, type) !== undefined);
