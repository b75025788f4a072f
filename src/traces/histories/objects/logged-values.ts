/**
 * Converts logged values to values of an object's types. Conversions return undefined for a value of the wrong type.
 */
import {
  bagValue,
  ImmutableMap,
  ImmutableSet,
  List,
  mapValue,
  none,
  some,
  type Value,
  variant,
} from "../../../checker/interpreter/index.ts";
import { cardinality, type Field, type Type } from "../../../language/ir/index.ts";
import { type Datum, isFields, isList } from "../datum.ts";
import { fullText } from "./logged-call.ts";

/** `:w` and `"w"` are the case `W`. */
const isWord = (json: Datum | undefined, name: string): boolean =>
  typeof json === "string" && json.replace(/^:/, "").toLowerCase() === name.toLowerCase();

const allDefined = <Item>(items: readonly (Item | undefined)[]): Item[] | undefined =>
  items.includes(undefined) ? undefined : (items as Item[]);

export class LoggedValues {
  /** The values seen so far for each open type, by type name. */
  readonly members = new Map<string, Set<string>>();
  /** The fields of converted records and variants that their types do not have, with their values. */
  readonly unknownFields: [name: string, value: Datum][] = [];

  /** If `hasTexts` is set, a string given for a sequence is its characters rather than its only item. */
  constructor(
    readonly open: ReadonlySet<Type>,
    readonly hasStrings: boolean,
  ) {}

  /** Converts to the representation that primitives use. For unbounded types only. */
  plain(type: Type, json: Datum): Datum | undefined {
    if (this.open.has(type)) return json;
    if (type.kind === "int" && typeof json === "bigint") return json;
    if (type.kind === "option") return json === null ? null : this.plain(type.item, json);
    if (type.kind === "seq") return this.hasStrings && typeof json === "string" ? json || [] : this.#items(json);
    return this.value(type, json) === undefined ? undefined : json;
  }

  /** Converts to the interpreter's representation. */
  value(type: Type, json: Datum): Value | undefined {
    switch (type.kind) {
      case "bool":
        return typeof json === "boolean" ? json : undefined;
      case "int":
        return typeof json === "number" && Number.isSafeInteger(json) && type.low <= json && json <= type.high
          ? json
          : undefined;
      case "symmetric":
        if (!this.open.has(type)) return type.members.find((member) => isWord(json, member));
        if (json === null) return undefined;
        this.members.set(type.name, (this.members.get(type.name) ?? new Set<string>()).add(fullText(json)));
        return fullText(json);
      case "process":
        return type.kinds.flatMap(({ members }) => members).find((member) => isWord(json, member));
      case "option": {
        if (json === null) return none;
        const item = this.value(type.item, json);
        return item === undefined ? undefined : some(item);
      }
      case "variant": {
        const [tag, ...rest] = isFields(json) ? [json.kind] : isList(json) ? json : [json];
        const index = type.cases.findIndex(({ name }) => isWord(tag, name));
        const found = type.cases[index];
        const items = found && this.#fields(found.fields, isFields(json) ? json : (rest as Datum[]), "kind");
        return items && variant(found.name, index, items);
      }
      case "record": {
        const items = this.#fields(type.fields, json);
        return items && ImmutableMap(type.fields.map(({ name }, at) => [name, items[at]!]));
      }
      case "tuple": {
        const items = this.#fields(
          type.items.map((item, at) => ({ name: String(at), type: item })),
          json,
        );
        return items && List(items);
      }
      case "seq":
      case "set":
      case "bag": {
        const items = allDefined(this.#items(json).map((item) => this.value(type.item, item)));
        if (!items || items.length > (type.max ?? items.length)) return undefined;
        if (type.kind === "bag") return bagValue(List(items).countBy((item) => item));
        return type.kind === "seq" ? List(items) : ImmutableSet(items);
      }
      case "map":
        return this.#map(type, json);
      case "never":
        return undefined;
    }
  }

  #items(json: Datum): readonly Datum[] {
    if (json === null || isList(json)) return json ?? [];
    return this.hasStrings && typeof json === "string" ? [...json] : [json];
  }

  /** Reads fields by name from a record, or by position from a list. The caller has read the field `tag`. */
  #fields(fields: readonly Field[], json: Datum, tag?: string): Value[] | undefined {
    if (isFields(json))
      for (const [name, value] of Object.entries(json))
        if (value !== null && name !== tag && !fields.some((field) => field.name === name))
          this.unknownFields.push([name, value]);
    const given = isFields(json) ? fields.map(({ name }) => json[name] ?? null) : json;
    if (!isList(given) || given.length !== fields.length) return undefined;
    return allDefined(fields.map(({ type }, at) => this.value(type, given[at]!)));
  }

  /**
   * Reads a map from pairs or from a record, with `null` for omitted keys. Any other value becomes the value of every
   * key.
   */
  #map(type: Extract<Type, { kind: "map" }>, json: Datum): Value | undefined {
    const keyOf = (name: string): Datum => (type.key.kind === "int" ? Number(name) : name);
    const pairs = isFields(json)
      ? Object.entries(json).map(([name, value]) => [keyOf(name), value])
      : isList(json)
        ? json
        : undefined;
    const entries = allDefined(
      (pairs ?? []).map(
        (pair) => this.value({ kind: "tuple", items: [type.key, type.value] }, pair) as List<Value> | undefined,
      ),
    );
    if (!entries) return undefined;
    const other = this.value(type.value, pairs ? null : json);
    const keys = other !== undefined && type.key.kind === "symmetric" ? type.key.members : [];
    const all = ImmutableMap<Value, Value>(keys.map((key) => [key, other!])).merge(
      entries.map((pair) => pair.toArray() as [Value, Value]),
    );
    return all.size === cardinality(type.key) ? mapValue(all) : undefined;
  }
}
