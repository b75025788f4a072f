/** Decodes Avro values with `avsc`, configured for exact 64-bit integers and for input that may be damaged. */
import avsc, { type Schema, type Type } from "avsc";
import { damaged } from "./record-file.ts";

/** Decodes the value at `start`, and returns it with the offset of its end. */
export type Decoder = (bytes: Buffer, start: number) => ReturnType<Type["decode"]>;

/** The library's own `long` is a number, which cannot hold 64 bits. */
const exactLong = avsc.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer(value: bigint) {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(value);
    return bytes;
  },
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === "bigint",
  compare: (a: bigint, b: bigint) => Number(a > b) - Number(a < b),
});

/** The library trusts the length of an array or a map, and reads on past the end. So each item is wrapped in this type. */
const countedItem = "lockstep-counted-item";
const counted = (type: unknown) => ({ type: "record", logicalType: countedItem, fields: [{ name: "item", type }] });

function typeHook(schema: Schema): Type | undefined {
  const { type = schema, fields = [], items, values } = Object(schema);
  if (type === "array") Object.assign(schema, { items: counted(items) });
  if (type === "map") Object.assign(schema, { values: counted(values) });
  // Reading needs no defaults, and the library rejects some that other writers allow.
  for (const field of fields) field.default = undefined;
  return type === "long" ? (exactLong as unknown as Type) : undefined;
}

/** `schema` is JSON text, and `what` names a value in error messages. */
export function decoderOf(schema: string, what: string): Decoder {
  let itemsLeft = 0;
  class CountedItem extends avsc.types.LogicalType {
    protected override _fromValue({ item }: { readonly item: unknown }): unknown {
      if (--itemsLeft < 0) throw damaged(`${what} has more items than bytes`);
      return item;
    }
  }
  const logicalTypes = { [countedItem]: CountedItem };
  const type = avsc.Type.forSchema(JSON.parse(schema), { typeHook, logicalTypes, assertLogicalTypes: true });
  return (bytes, start) => {
    itemsLeft = bytes.length - start;
    const decoded = type.decode(bytes, start);
    if (decoded.offset < start) throw damaged(`${what} is incomplete`);
    return decoded;
  };
}
