/** Reads an Avro object container file: a header with the schema, and blocks of records. */
import { ByteReader, hasText, textOf } from "./bytes.ts";
import { checkCrc32, inflate, unsnappy } from "./compression.ts";
import { damaged, FormatError, type Row, recordPlace } from "./rows.ts";

type Decoder = (input: ByteReader, depth: number) => unknown;

const maxDepth = 200;

const bytesOf = (input: ByteReader): Uint8Array => input.take(Number(input.zigzag()));
const stringOf = (input: ByteReader): string => textOf(bytesOf(input));

/** Reads the items of an array or a map. They come in blocks, and a negative count is followed by the block's size. */
function itemsOf<Item>(input: ByteReader, next: () => Item): readonly Item[] {
  const items: Item[] = [];
  for (let count = Number(input.zigzag()); count !== 0; count = Number(input.zigzag())) {
    if (count < 0) input.zigzag();
    if (Math.abs(count) > input.left) throw damaged("a list has more items than bytes");
    for (let left = Math.abs(count); left > 0; left--) items.push(next());
  }
  return items;
}

function choiceOf<Choice>(input: ByteReader, choices: readonly Choice[]): Choice {
  const choice = choices[Number(input.zigzag())];
  if (choice === undefined) throw damaged("a value is not one of its union or enum");
  return choice;
}

const primitives = (): Map<string, Decoder> =>
  new Map<string, Decoder>([
    ["null", () => null],
    ["boolean", (input) => input.byte() !== 0],
    ["int", (input) => input.zigzag()],
    ["long", (input) => input.zigzag()],
    ["float", (input) => input.view(4).getFloat32(0, true)],
    ["double", (input) => input.view(8).getFloat64(0, true)],
    ["bytes", bytesOf],
    ["string", stringOf],
  ]);

/** Translates a schema into a decoder. `known` has the primitive types, and gets the named ones by their full names. */
function decoderOf(schema: unknown, known: Map<string, Decoder>, outer: string, level: number): Decoder {
  if (level > maxDepth) throw new FormatError(`the schema has more than ${maxDepth} levels`);
  if (typeof schema === "string") {
    const found = known.get(`${outer}.${schema}`) ?? known.get(schema) ?? known.get(`.${schema}`);
    if (!found) throw damaged(`its schema has the unknown type ${JSON.stringify(schema)}`);
    return found;
  }
  if (Array.isArray(schema)) {
    const branches = schema.map((branch) => decoderOf(branch, known, outer, level + 1));
    return (input, depth) => choiceOf(input, branches)(input, depth);
  }
  const { type, name, namespace, fields, symbols, items, values, size } = Object(schema);
  const local = typeof name === "string" ? name : "";
  const fullName = local.includes(".") ? local : `${typeof namespace === "string" ? namespace : outer}.${local}`;
  const named = (decoder: Decoder): Decoder => known.set(fullName, decoder).get(fullName)!;
  if (type === "record" && Array.isArray(fields)) {
    // The record is known before its fields are, because they may refer to it.
    const record = named((input, depth) => {
      if (depth > maxDepth) throw new FormatError(`a record has more than ${maxDepth} levels`);
      return Object.fromEntries(decoders.map(([field, decode]) => [field, decode(input, depth + 1)]));
    });
    const inner = fullName.slice(0, fullName.lastIndexOf("."));
    const decoders = fields.map((field): readonly [string, Decoder] => {
      if (typeof field?.name !== "string") throw damaged("its schema has a field without a name");
      return [field.name, decoderOf(field.type, known, inner, level + 1)];
    });
    return record;
  }
  if (type === "enum" && Array.isArray(symbols)) return named((input) => choiceOf(input, symbols));
  if (type === "fixed" && Number.isInteger(size)) return named((input) => input.take(size));
  if (type === undefined) throw damaged("its schema lacks a type");
  const inner = decoderOf(type === "array" ? items : type === "map" ? values : type, known, outer, level + 1);
  if (type === "array") return (input, depth) => itemsOf(input, () => inner(input, depth));
  if (type === "map") return (input, depth) => itemsOf(input, () => [stringOf(input), inner(input, depth)]);
  return inner;
}

function parseSchema(bytes: Uint8Array | undefined): unknown {
  try {
    return JSON.parse(textOf(bytes ?? new Uint8Array()));
  } catch {
    throw damaged("its schema is not JSON");
  }
}

function decompress(codec: string, block: Uint8Array): Uint8Array {
  if (codec === "null") return block;
  if (codec === "deflate") return inflate(new ByteReader(block));
  if (codec !== "snappy")
    throw new FormatError(
      `the codec ${JSON.stringify(codec)} is not supported`,
      "write the file with null, deflate or snappy",
    );
  const input = new ByteReader(block);
  const bytes = unsnappy(input.take(block.length - 4));
  checkCrc32(bytes, input.view(4).getUint32(0));
  return bytes;
}

export function readAvro(bytes: Uint8Array): readonly Row[] {
  if (!hasText(bytes, 0, "Obj\x01")) throw new FormatError("this is not an Avro container file");
  const input = new ByteReader(bytes, 4);
  const header = new Map(itemsOf(input, () => [stringOf(input), bytesOf(input)] as const));
  const decode = decoderOf(parseSchema(header.get("avro.schema")), primitives(), "", 0);
  const codec = header.has("avro.codec") ? textOf(header.get("avro.codec")!) : "null";
  const marker = input.take(16).join();
  const rows: Row[] = [];
  while (input.left > 0) {
    const [count, stored] = [Number(input.zigzag()), bytesOf(input)];
    if (input.take(16).join() !== marker) throw damaged("a block does not end with the file's marker");
    const block = new ByteReader(decompress(codec, stored));
    if (count > block.left) throw damaged("a block has more records than bytes");
    for (let left = count; left > 0; left--) rows.push({ place: recordPlace(rows.length), fields: decode(block, 0) });
    if (block.left > 0) throw damaged("a block has more data than its records");
  }
  return rows;
}
