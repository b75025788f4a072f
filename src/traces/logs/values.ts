/**
 * Converts JSON to model values according to the model's types. Members of a symmetric type have no meaningful names,
 * so each distinct logged value is assigned a fresh member in order of first appearance. By symmetry, any other
 * assignment is equivalent.
 */

import type { Json } from "../../base/log/index.ts";
import type { ImmutableSet, List, MapValue, Value } from "../../checker/interpreter/index.ts";
import { declaredSizeOf, type SymmetricType, type Type } from "../../language/ir/index.ts";
import { exactInteger, isBigInteger, showJson } from "../input/index.ts";
import type { OpenModel } from "../matching/index.ts";
import { canonical } from "./log/canonical-json.ts";
import { isObject } from "./log/parse-line.ts";
import { extendedMembers } from "./model/further-members.ts";
import {
  ConversionError,
  type NameResolver,
  readEntries,
  readItems,
  throwTypeMismatch,
  toModelValue,
  withEntries,
} from "./model-value.ts";
import { ruleText } from "./sizes/sized-types.ts";

/** Thrown if the log has more distinct values than the type has members, so the model must be enlarged. */
export class TooFewMembers extends Error {
  override readonly name = "TooFewMembers";
  readonly type: SymmetricType;
  readonly members: number;

  constructor(type: SymmetricType) {
    super(`the log has more than ${type.members.length} values of ${type.name}`);
    this.type = type;
    this.members = type.members.length;
  }
}

export class ValueReader {
  /** For each symmetric type, maps logged values to members. */
  readonly members = new Map<string, Map<string, string>>();
  readonly #resolver: NameResolver;

  readonly #source: "log" | "model" | "code";
  /** If set, it collects the types that have too few members, and their further ids are read as invalid. */
  deferred: SymmetricType[] | undefined;
  readonly #isRule: OpenModel["isRule"];

  /**
   * `nodes` maps the log's node names to model processes. In data from the `model`, members of symmetric types have
   * their model names. Data from `code` may have those names or other values, and may omit fields that are `None`.
   */
  constructor(
    nodes: ReadonlyMap<string, string>,
    source: "log" | "model" | "code" = "log",
    isRule?: OpenModel["isRule"],
  ) {
    this.#isRule = isRule;
    this.#source = source;
    this.#resolver = {
      process: (name) => nodes.get(name) ?? name,
      member: (type, given) => this.#memberOf(type, given as Json),
      absentIsNone: source === "code",
    };
  }

  /** Returns the logged value, as JSON, that each member of a symmetric type stands for. */
  loggedNames(): ReadonlyMap<string, string> {
    return new Map([...this.members.values()].flatMap((known) => [...known].map(([text, member]) => [member, text])));
  }

  read(type: Type, json: unknown): Value {
    return toModelValue(type, json, this.#resolver);
  }

  /** Reads a value that is logged either in full or as a delta from `before`. */
  readChange(type: Type, json: Json, before: Value): Value {
    if (!isObject(json)) return this.read(type, json);
    if (type.kind === "seq" && typeof json["#keep"] === "number") {
      const list = before as List<Value>;
      const keep = json["#keep"];
      if (keep > list.size) throw new ConversionError(`cannot keep ${keep} items: the sequence has only ${list.size}`);
      return list.slice(0, keep).concat(this.#readList(type.item, json["#append"]));
    }
    if (type.kind === "set" && (json["#insert"] !== undefined || json["#remove"] !== undefined))
      return (before as ImmutableSet<Value>)
        .union(this.#readList(type.item, json["#insert"]))
        .subtract(this.#readList(type.item, json["#remove"]));
    if (type.kind === "map" && json["#put"] !== undefined)
      return withEntries(type, before as MapValue, readEntries(type, { "#map": json["#put"] }, this.#resolver));
    return this.read(type, json);
  }

  #readList(item: Type, json: Json | undefined): readonly Value[] {
    return readItems(item, json ?? [], this.#resolver);
  }

  /** For an id beyond a type that is a rule, code gets a value outside the type, which its caller reports. */
  #excess(type: SymmetricType, id: string): string {
    if (!this.#isRule?.(type, "high")) {
      if (!this.deferred) throw new TooFewMembers(type);
      this.deferred.push(type);
    }
    if (this.#source === "code") return id;
    const excess = `the run has more than ${type.members.length} values of ${type.name}`;
    throw new ConversionError(declaredSizeOf(type) ? `${excess}; ${ruleText(type)}` : excess);
  }

  #memberOf(type: SymmetricType, json: Json): string {
    if (type.ordered || this.#source === "model") {
      if (typeof json === "string" && type.members.includes(json)) return json;
      if (this.#source !== "model" && extendedMembers(type).includes(json as string))
        return this.#excess(type, json as string);
      return throwTypeMismatch(json, type.members.join(", "));
    }
    let known = this.members.get(type.name);
    if (!known) {
      known = new Map();
      this.members.set(type.name, known);
    }
    if (json === undefined) return throwTypeMismatch(json, `a value of ${type.name}`);
    const isFromCode = this.#source === "code";
    const text = canonical(isFromCode && isIdentifiedByText(json) ? String(json?.valueOf()) : json);
    let member = known.get(text) ?? known.get(otherSpellingOf(json) ?? text);
    if (member === undefined) {
      const used = new Set(isFromCode ? known.values() : []);
      const free = isFromCode ? type.members.filter((one) => !used.has(one)) : [type.members[known.size]];
      member = free.find((one) => one === json) ?? free[0];
      if (member === undefined) return this.#excess(type, text);
      known.set(text, member);
    }
    return member;
  }
}

/** Whether an id in code is a primitive, or an object without public fields, such as a date or a URL. */
const isIdentifiedByText = (id: Json): boolean =>
  typeof id !== "object" || (id !== null && "valueOf" in id && !Array.isArray(id) && Object.keys(id).length === 0);

/**
 * Returns the JSON text of an integer as a string, or of such a string as an integer. Both are the same id, because the
 * key of an object and a capture of a regular expression are always strings.
 */
function otherSpellingOf(json: Json): string | undefined {
  if (typeof json === "string") return /^(?:0|-?[1-9]\d*)$/.test(json) ? canonical(exactInteger(json)) : undefined;
  return Number.isInteger(json) || isBigInteger(json) ? `"${showJson(json)}"` : undefined;
}

/** Whether a value is logged as a delta. */
export const isChange = (json: Json): boolean =>
  isObject(json) && ["#keep", "#insert", "#remove", "#put"].some((name) => name in json);

/** Returns what a delta adds, in the form of a whole value. Any other value is returned as it is. */
export function addedBy(json: Json): Json {
  if (!isObject(json) || !isChange(json)) return json;
  return json["#put"] === undefined ? (json["#append"] ?? json["#insert"] ?? []) : { "#map": json["#put"] };
}
