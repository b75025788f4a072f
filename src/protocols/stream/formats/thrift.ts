/** Reads structs in Thrift's compact protocol, in which Parquet stores its metadata. */
import { type ByteReader, textOf } from "./bytes.ts";
import { damaged } from "./rows.ts";

const maxDepth = 30;

/** Fields by their numbers. Each accessor reports a missing field, or one of another type, as damage. */
export class Struct {
  readonly #fields = new Map<number, unknown>();

  constructor(input: ByteReader, depth = 0) {
    for (let id = 0, head = input.byte(); head !== 0; head = input.byte()) {
      id = head >> 4 === 0 ? Number(input.zigzag()) : id + (head >> 4);
      // The type of a boolean field is also its value.
      const type = head & 15;
      this.#fields.set(id, type === 1 || type === 2 ? Number(type === 1) : readValue(input, type, depth + 1));
    }
  }

  has(id: number): boolean {
    return this.#fields.has(id);
  }

  #get<Value>(id: number, isValid: (value: unknown) => boolean, fallback?: Value): Value {
    const value = this.#fields.get(id) ?? fallback;
    if (!isValid(value)) throw damaged("its metadata is incomplete");
    return value as Value;
  }

  /** A boolean is 0 or 1. */
  integer(id: number, fallback?: number): number {
    return this.#get(id, Number.isSafeInteger, fallback);
  }

  text(id: number): string {
    return textOf(this.#get(id, (value) => value instanceof Uint8Array));
  }

  struct(id: number): Struct {
    return this.#get(id, isStruct);
  }

  structs(id: number): readonly Struct[] {
    return this.#get(id, (value) => Array.isArray(value) && value.every(isStruct));
  }
}

const isStruct = (value: unknown): boolean => value instanceof Struct;

function readValue(input: ByteReader, type: number, depth: number): unknown {
  if (depth > maxDepth) throw damaged("its metadata is nested too deeply");
  if (type >= 1 && type <= 3) return input.byte();
  if (type >= 4 && type <= 6) return Number(input.zigzag());
  if (type === 7) return input.view(8).getFloat64(0, true);
  if (type === 8) return input.take(Number(input.varint()));
  if (type === 12) return new Struct(input, depth);
  if (type !== 9 && type !== 10) throw damaged("its metadata has an unknown type");
  const head = input.byte();
  const items: unknown[] = [];
  for (let left = head >> 4 === 15 ? Number(input.varint()) : head >> 4; left > 0; left--)
    items.push(readValue(input, head & 15, depth + 1));
  return items;
}
