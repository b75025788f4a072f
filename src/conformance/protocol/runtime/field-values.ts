/** Summarizes a node's state as a flat list of fields, from which a search can tell which of them keep growing. */
import { isDate, isNativeMap, isNativeSet, isPlainObject } from "../../../base/support/index.ts";
import { isPersistentMap } from "./plain-data.ts";

/** A path, such as `jobs[…].tries` or `jobs.length`, and a value there. The items of a collection share one path. */
export type FieldValue = readonly [path: string, value: number | string];

/** What an object holds. A value without a name gets the path of the object. */
export type Members = readonly (readonly [name: string | undefined, value: unknown])[];

const maxValues = 500;
const maxObjects = 2000;
const maxItems = 8;
const maxTextLength = 40;

/** Lists the numbers, strings and sizes below `roots`, nearest first. `membersOf` is undefined for an object to skip. */
export function fieldValuesOf(
  roots: Members,
  membersOf: (object: object) => Members | undefined,
): readonly FieldValue[] {
  const values: FieldValue[] = [];
  const paths = new Map<object, string>();
  const add = (path: string, value: unknown): void => {
    if (typeof value === "string")
      values.push([
        path,
        value.length > maxTextLength ? `…${value.slice(-maxTextLength)} (${value.length} characters)` : value,
      ]);
    else if (Number.isFinite(value) || typeof value === "bigint" || isDate(value)) values.push([path, Number(value)]);
    else if (Object(value) === value && !paths.has(value as object) && paths.size < maxObjects)
      paths.set(value as object, path);
  };
  for (const [name = "", value] of roots) add(name, value);
  for (const [object, path] of paths) {
    if (values.length >= maxValues) break;
    const members = membersOf(object);
    if (!members) continue;
    if (Array.isArray(object) || isNativeMap(object) || isNativeSet(object) || isPersistentMap(object)) {
      const items = [...object.values()];
      add(joined(path, Array.isArray(object) ? "length" : "size"), items.length);
      for (const item of items.slice(-maxItems)) add(`${path}[…]`, item);
    } else {
      if (isPlainObject(object)) add(`Object.keys(${path || "state"}).length`, Object.keys(object).length);
      for (const [name, value] of members.slice(0, maxValues)) add(joined(path, name), value);
    }
  }
  return values;
}

const joined = (path: string, name = ""): string => (path && name ? `${path}.${name}` : path + name);
