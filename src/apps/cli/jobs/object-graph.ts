/**
 * Converts a result to JSON and back without losing anything that reports depend on: `undefined`, infinities, the
 * interpreter's values and states, and the identity of objects. The client and the worker lower the same model, so a part
 * of the model, such as an action or a span, is sent as its path from a root that both sides have.
 */
import * as z from "zod/v4";
import { ImmutableMap, ImmutableSet, List, type Machine, type Parcel } from "../../../checker/interpreter/index.ts";
import { StoredState } from "../../../checker/interpreter/states/state.ts";
import { CaseValue, MapOrBag, type Value, variant } from "../../../checker/interpreter/values/values.ts";

/** A JSON primitive stands for itself, and `[n]` for the value of node `n`. */
const itemSchema = z.union([z.null(), z.boolean(), z.number(), z.string(), z.tuple([z.int()])]);
type Item = z.infer<typeof itemSchema>;

/** Each node has a kind and its parts, and refers only to earlier nodes. */
export const objectGraphSchema = z.object({
  nodes: z.array(z.tuple([z.string(), z.array(itemSchema)])),
  value: itemSchema,
});
export type ObjectGraph = z.infer<typeof objectGraphSchema>;

/** A property name, or a position among the children of a `Map` or `Set`. */
type Key = string | number;

function childrenOf(object: object): readonly (readonly [Key, unknown])[] {
  if (object instanceof Map) return [...[...object].flat().entries()];
  if (object instanceof Set) return [...[...object].entries()];
  return ArrayBuffer.isView(object) ? [] : Object.entries(object);
}

/** Returns a function that gives the shortest path from `root` to an object, if there is one. */
function pathsFrom(root: object): (object: object) => readonly Key[] | undefined {
  const parents = new Map<object, readonly [object, Key] | undefined>([[root, undefined]]);
  // The map grows during iteration, which makes this a breadth-first search.
  for (const parent of parents.keys())
    for (const [key, child] of childrenOf(parent))
      if (typeof child === "object" && child !== null && !parents.has(child)) parents.set(child, [parent, key]);
  return (object) => {
    if (!parents.has(object)) return undefined;
    const path: Key[] = [];
    for (let edge = parents.get(object); edge; edge = parents.get(edge[0])) path.unshift(edge[1]);
    return path;
  };
}

function follow(root: object, path: readonly unknown[]): unknown {
  return path.reduce<unknown>((parent, key) => {
    const child = childrenOf(Object(parent)).find(([name]) => name === key);
    if (!child) throw new Error(`the model has no part \`${path.join(".")}\``);
    return child[1];
  }, root);
}

/** Returns the kind and the parts of a value that JSON has no primitive for. */
function nodeOf(value: unknown): readonly [string, readonly unknown[]] {
  if (value === undefined) return ["undefined", []];
  if (typeof value === "number") return ["number", [String(value)]];
  if (Array.isArray(value)) return ["array", value];
  if (value instanceof Uint8Array) return ["bytes", [Buffer.from(value).toString("base64")]];
  if (value instanceof Map) return ["map", [...value]];
  if (value instanceof Set) return ["set", [...value]];
  if (value instanceof StoredState) return ["state", [value.slots, value.networks]];
  if (value instanceof CaseValue) return ["case", [value.tag, value.index, ...value.arguments]];
  if (value instanceof MapOrBag) return ["map or bag", [value.kind, value.entries]];
  if (List.isList(value)) return ["immutable list", value.toArray()];
  if (ImmutableSet.isSet(value)) return ["immutable set", value.toArray()];
  if (ImmutableMap.isMap(value)) return ["immutable map", value.toArray()];
  if (typeof value === "object" && Object.getPrototypeOf(value) === Object.prototype)
    return ["object", Object.entries(value as object).flat()];
  throw new Error(`a result cannot contain a ${Object(value).constructor?.name ?? typeof value}`);
}

function valueOfNode(kind: string, parts: readonly unknown[], root: object, machine: Machine | undefined): unknown {
  const [first, second, ...rest] = parts;
  switch (kind) {
    case "path":
      return follow(root, parts);
    case "undefined":
      return undefined;
    case "number":
      return Number(first);
    case "array":
      return parts;
    case "bytes":
      return new Uint8Array(Buffer.from(String(first), "base64"));
    case "map":
      return new Map(parts as [unknown, unknown][]);
    case "set":
      return new Set(parts);
    case "state":
      if (!machine) break;
      return machine.assemble(first as Value[], second as Parcel[][]);
    case "case":
      return variant(String(first), Number(second), rest as Value[]);
    case "map or bag":
      return new MapOrBag(first as MapOrBag["kind"], second as MapOrBag["entries"]);
    case "immutable list":
      return List(parts);
    case "immutable set":
      return ImmutableSet(parts);
    case "immutable map":
      return ImmutableMap(parts as [unknown, unknown][]);
    case "object":
      return Object.fromEntries(parts.flatMap((key, at) => (at % 2 === 0 ? [[key, parts[at + 1]]] : [])));
  }
  throw new Error(`unexpected \`${kind}\``);
}

/** Encodes `value`, which must have no cycles outside `root`. Throws if it contains a function or another class. */
export function encodeGraph(value: unknown, root: object = {}): ObjectGraph {
  const pathTo = pathsFrom(root);
  const nodes: ObjectGraph["nodes"] = [];
  const numbers = new Map<unknown, number>();
  const itemOf = (part: unknown): Item => {
    if (part === null || typeof part === "boolean" || typeof part === "string") return part;
    if (typeof part === "number" && Number.isFinite(part)) return part;
    if (!numbers.has(part)) {
      const path = typeof part === "object" ? pathTo(part) : undefined;
      const [kind, parts] = path ? ["path", path] : nodeOf(part);
      numbers.set(part, nodes.push([kind, Array.from(parts, itemOf)]) - 1);
    }
    return [numbers.get(part)!];
  };
  return { value: itemOf(value), nodes };
}

/** Decodes a value. `root` corresponds to the encoder's, and `machine` builds the states. Throws if the graph is invalid. */
export function decodeGraph({ nodes, value }: ObjectGraph, root: object = {}, machine?: Machine): unknown {
  const values: unknown[] = [];
  const valueOfItem = (item: Item): unknown => {
    if (!Array.isArray(item)) return item;
    if (!(item[0] in values)) throw new Error(`there is no node ${item[0]}`);
    return values[item[0]];
  };
  for (const [kind, parts] of nodes) values.push(valueOfNode(kind, parts.map(valueOfItem), root, machine));
  return valueOfItem(value);
}
