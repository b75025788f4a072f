/**
 * Lists the expressions that are readable in a scope: variables, fields of named processes, and their components. All
 * of them are defined in every state. Callers must guard partial reads, such as a sequence element or an option's
 * value.
 */
import type { Dice } from "./dice.ts";
import { count, type Members, type Shape, write } from "./shapes.ts";
import { value } from "./values.ts";
import type { Field, Kind, Known, Scope, World } from "./world.ts";

/** The context passed to every generator. */
export interface GenContext {
  readonly dice: Dice;
  readonly world: World;
}

interface Read {
  readonly shape: Shape;
  /** Returns undefined if no key can be generated in this scope. */
  readonly text: () => string | undefined;
}

const deepest = 3;

/** A random readable expression whose type satisfies `wanted`. */
export function read(gen: GenContext, scope: Scope, wanted: (shape: Shape) => boolean): Known | undefined {
  let candidates = reads(gen, scope).filter(({ shape }) => wanted(shape));
  while (candidates.length > 0) {
    const chosen = gen.dice.one(candidates);
    const text = chosen.text();
    if (text !== undefined) return { text, shape: chosen.shape };
    candidates = candidates.filter((candidate) => candidate !== chosen);
  }
  return undefined;
}

export const canRead = (gen: GenContext, scope: Scope, wanted: (shape: Shape) => boolean): boolean =>
  reads(gen, scope).some(({ shape }) => wanted(shape));

function reads(gen: GenContext, scope: Scope): Read[] {
  const roots = [...scope.known, ...ownedFields(gen.world, scope), ...inboxes(scope)];
  return roots.flatMap(({ text, shape }) => partsOf(gen, scope, { shape, text: () => text }, deepest));
}

/** `p.field` for every process `p` that can be named: all fields in formulas, and only shared fields in code. */
function ownedFields(world: World, scope: Scope): Known[] {
  if (scope.mode === "initial") return [];
  const named = [...scope.known.filter(({ text }) => text !== "self"), ...literals(world)];
  return named.flatMap(({ text, shape }) => {
    const kind = kindOf(world, shape);
    if (!kind) return [];
    const visible = (field: Field) => scope.mode !== "code" || field.storage === "shared";
    return kind.fields.filter(visible).map((field) => ({ text: `${text}.${field.name}`, shape: field.shape }));
  });
}

/** Singleton processes and members of ordered types can be named anywhere. */
function literals(world: World): Known[] {
  return world.kinds.flatMap(({ members }) =>
    members.ordered || members.single ? members.names.map((text) => ({ text, shape: members as Shape })) : [],
  );
}

export function kindOf(world: World, shape: Shape): Kind | undefined {
  return shape.kind === "members" && shape.process
    ? world.kinds.find(({ members }) => members.name === shape.name)
    : undefined;
}

/** `inbox(M)` maps each possible sender to an option of the message's fields. */
function inboxes(scope: Scope): Known[] {
  if (scope.past) return [];
  return (scope.inboxes ?? []).map((message) => ({
    text: `inbox(${message.name})`,
    shape: {
      kind: "map",
      key: together(message.from),
      value: { kind: "option", item: { kind: "record", fields: message.fields } },
    },
  }));
}

/** The union of several process types. */
export function together(kinds: readonly Kind[]): Members {
  const [only] = kinds;
  if (only && kinds.length === 1) return only.members;
  return {
    kind: "members",
    name: kinds.map(({ members }) => members.name).join(" | "),
    names: kinds.flatMap(({ members }) => members.names),
    ordered: false,
    single: false,
    process: true,
    first: 0,
  };
}

function partsOf(gen: GenContext, scope: Scope, whole: Read, depth: number): Read[] {
  if (depth === 0) return [whole];
  // A key may itself be a map lookup, so limit the nesting.
  const deep = (scope.keys ?? 0) >= 2;
  const keyed: Scope = { ...scope, keys: (scope.keys ?? 0) + 1 };
  const inside = (shape: Shape, suffix: () => string | undefined): Read[] =>
    partsOf(
      gen,
      scope,
      {
        shape,
        text: () => {
          const base = whole.text();
          const end = suffix();
          return base === undefined || end === undefined ? undefined : base + end;
        },
      },
      depth - 1,
    );
  switch (whole.shape.kind) {
    case "record":
      return [whole, ...whole.shape.fields.flatMap(({ name, shape }) => inside(shape, () => `.${name}`))];
    case "tuple":
      return [whole, ...whole.shape.items.flatMap((shape, at) => inside(shape, () => `.${at}`))];
    case "map": {
      const { key, value: item } = whole.shape;
      return deep ? [whole] : [whole, ...inside(item, () => bracketed(value(gen, key, keyed, 0)))];
    }
    case "bag": {
      const { item, max } = whole.shape;
      if (deep) return [whole];
      return [whole, ...inside({ kind: "int", low: 0, high: max }, () => bracketed(value(gen, item, keyed, 0)))];
    }
    default:
      return [whole];
  }
}

const bracketed = (text: string | undefined): string | undefined => (text === undefined ? undefined : `[${text}]`);

/** The expression for the set of all values of a type, if it has one. */
export function domainName(shape: Shape): string | undefined {
  if (shape.kind === "members" && !shape.name.includes("|")) return shape.name;
  if (shape.kind === "bool" || shape.kind === "int") return write(shape);
  // An inline type is written out only if it is small, because callers enumerate its values.
  const isInline =
    ["option", "set", "seq", "bag", "map"].includes(shape.kind) && count(shape) <= 9 && !write(shape).includes("|");
  return shape.alias ?? (shape.kind === "variant" ? shape.name : isInline ? write(shape) : undefined);
}
