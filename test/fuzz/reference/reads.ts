/** Lists the expressions that are readable in a scope: variables, fields of named processes, and their components. */
import type { Value } from "./state.ts";
import { int, type Type } from "./types.ts";
import type { GenContext, Kind, Known, Scope, World } from "./world.ts";

export function reads(gen: GenContext, scope: Scope): readonly Known[] {
  const { world } = gen;
  const inCode = scope.mode === "code";
  const state = world.state
    .filter(({ storage }) => !inCode || storage !== "ghost")
    .map(({ name, type }): Known => ({ text: name, type, of: ({ state: { at } }) => at[name]! }));
  const own = (scope.self?.fields ?? [])
    .filter(({ storage }) => !inCode || storage !== "ghost")
    .map(({ name, type }): Known => ({ text: name, type, of: ({ state: { at }, self }) => at[`${self}.${name}`]! }));
  const processesInScope = [...scope.known, ...namedMembers(world)].filter(({ text }) => text !== "self");
  const others = processesInScope.flatMap((owner) =>
    (kindOf(world, owner.type)?.fields ?? [])
      .filter(({ storage }) => !inCode || storage === "shared")
      .map(({ name, type }): Known => fieldOf(owner, name, type)),
  );
  if (world.rounds !== undefined)
    state.push({ text: "round", type: int(0, world.rounds), of: ({ state: { at } }) => at.round! });
  return [...scope.known, ...state, ...own, ...others].flatMap((whole) => [whole, ...partsOf(gen, scope, whole)]);
}

export const fieldOf = (owner: Known, name: string, type: Type): Known => ({
  text: `${owner.text}.${name}`,
  type,
  of: (env) => env.state.at[`${owner.of(env)}.${name}`]!,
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

function partsOf({ world }: GenContext, scope: Scope, whole: Known): readonly Known[] {
  const { type, text } = whole;
  if (type.kind === "record")
    return Object.entries(type.fields).map(([name, field]) => ({
      text: `${text}.${name}`,
      type: field,
      of: (env) => (whole.of(env) as { readonly [name: string]: Value })[name]!,
    }));
  if (type.kind === "map")
    return [...scope.known, ...namedMembers(world)]
      .filter((key) => key.type.kind === "member" && key.type.sort === type.sort)
      .map((key) => ({
        text: `${text}[${key.text}]`,
        type: type.item,
        of: (env) => (whole.of(env) as { readonly [name: string]: Value })[key.of(env) as string]!,
      }));
  return [];
}

/** A random readable expression whose type satisfies `wanted`. */
export function read(gen: GenContext, scope: Scope, wanted: (type: Type) => boolean): Known | undefined {
  const found = reads(gen, scope).filter(({ type }) => wanted(type));
  return found.length === 0 ? undefined : gen.dice.one(found);
}

/** The process-valued expressions in scope, for use in predicates such as `up(p)`. */
export const processesInScope = (gen: GenContext, scope: Scope): readonly Known[] =>
  [...scope.known, ...namedMembers(gen.world)].filter(({ type }) => kindOf(gen.world, type) !== undefined);
