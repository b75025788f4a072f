/**
 * Converts between model values and implementation values: numbers, strings, arrays and objects, as in a log. Sets are
 * arrays and `None` is `null`. A member of a symmetric type is its name, or the value that the user defines for the
 * n-th member, or the n-th id that the code generates.
 */

import {
  type ImmutableMap,
  type ImmutableSet,
  List,
  type MapValue,
  type Value,
  type Variant,
} from "../../../checker/interpreter/index.ts";
import type { Field, SymmetricType, Type } from "../../../language/ir/index.ts";
import {
  extendedMembers,
  type NameResolver,
  readFields,
  throwTypeMismatch,
  toModelValue,
} from "../../../traces/logs/index.ts";
import type { Options } from "../../protocol/definition/index.ts";
import { canonicalText, type Projections } from "../../protocol/runtime/index.ts";
import { Variants } from "../purity/variants.ts";
import type { GeneratedIds } from "./generated-ids.ts";
import { MessageForms } from "./message-forms.ts";
import { Payloads } from "./payloads.ts";

export class Values {
  readonly views: Projections;
  /** The variants of the data of all nodes. */
  readonly variants = new Variants();
  readonly payloads = new Payloads(this.variants);
  readonly forms = new MessageForms(this.payloads);
  readonly #given: Options["values"];
  readonly #generated: GeneratedIds | undefined;
  readonly #resolver: NameResolver;
  readonly #exactResolver: NameResolver;

  constructor(given: Options["values"] = {}, views: Projections = {}, generated?: GeneratedIds) {
    this.#generated = generated;
    this.views = views;
    this.#given = given;
    this.#resolver = {
      process: (name) => name,
      member: (type, data) => {
        const text = canonicalText(data, type.name);
        const member =
          type.members.find((name, at) => canonicalText(this.#memberOf(type.name, name, at), name) === text) ??
          this.#furtherMember(type, text);
        if (member === undefined) generated?.addUnknown(type, data);
        return member ?? throwTypeMismatch(data, type.members.join(", "));
      },
      absentIsNone: true,
    };
    this.#exactResolver = { ...this.#resolver, refusesRepeats: true, refusesHugeCollections: true };
  }

  /** Throws `ConversionError` if the data is not a value of the type. */
  read(type: Type, data: unknown): Value {
    return toModelValue(type, data, this.#resolver);
  }

  /** Like `read`, but a list with a repeated item is no set, and a huge collection is not read. */
  readExactly(type: Type, data: unknown): Value {
    return toModelValue(type, data, this.#exactResolver);
  }

  readFields(fields: readonly Field[], data: object): List<Value> {
    return List(readFields(fields, data, this.#resolver));
  }

  write(type: Type, value: Value): unknown {
    switch (type.kind) {
      case "symmetric":
        return this.#memberOf(type.name, value as string, extendedMembers(type).indexOf(value as string));
      case "variant": {
        const { tag, index, arguments: given } = value as Variant;
        const fields = type.cases[index]?.fields ?? [];
        return fields.length === 0 ? tag : { [tag]: fields.map((field, at) => this.write(field.type, given.get(at)!)) };
      }
      case "option": {
        const [item] = (value as Variant).arguments;
        if (item === undefined) return null;
        const written = this.write(type.item, item);
        return type.item.kind === "option" ? { Some: [written] } : written;
      }
      case "record":
        return this.writeFields(
          type.fields,
          type.fields.map(({ name }) => (value as ImmutableMap<string, Value>).get(name)!),
        );
      case "tuple":
        return type.items.map((item, at) => this.write(item, (value as List<Value>).get(at)!));
      case "seq":
        return (value as List<Value>).toArray().map((item) => this.write(type.item, item));
      case "set":
        return (value as ImmutableSet<Value>)
          .toArray()
          .map((item) => this.write(type.item, item))
          .sort(byText);
      case "bag":
        return [...(value as MapValue).entries]
          .flatMap(([item, count]) => Array.from({ length: count as number }, () => this.write(type.item, item)))
          .sort(byText);
      case "map": {
        const pairs = [...(value as MapValue).entries]
          .map(([key, item]) => [this.write(type.key, key), this.write(type.value, item)] as const)
          .sort(byText);
        const isNamed = pairs.every(([key]) => ["string", "number", "boolean"].includes(typeof key));
        return isNamed ? Object.fromEntries(pairs) : { "#map": pairs };
      }
      default:
        return value;
    }
  }

  writeFields(fields: readonly Field[], values: Iterable<Value>): { readonly [name: string]: unknown } {
    return Object.fromEntries([...values].map((value, at) => [fields[at]!.name, this.write(fields[at]!.type, value)]));
  }

  /** Like a number beyond its range, a member beyond its type equals a value only in the widened model. */
  #furtherMember(type: SymmetricType, text: string): string | undefined {
    try {
      return extendedMembers(type).find(
        (name, at) => canonicalText(this.#memberOf(type.name, name, at), name) === text,
      );
    } catch {
      return undefined; // The definition's `values` need not cover further members. The caller reports the mismatch.
    }
  }

  #memberOf(type: string, name: string, at: number): unknown {
    return this.#given?.[type]?.(at + 1) ?? this.#generated?.at(type, at) ?? name;
  }
}

const byText = (one: unknown, other: unknown): number => {
  if (typeof one === "number" && typeof other === "number") return one - other;
  const [a, b] = [canonicalText(one, ""), canonicalText(other, "")];
  return a < b ? -1 : a > b ? 1 : 0;
};
