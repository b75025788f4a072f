/** Tests the input formats of `stream`. The binary files were written by other libraries; see their `generate.py`. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { decodeRecords } from "../../../src/conformance/records/decode.ts";
import { isBinaryFormat } from "../../../src/conformance/records/index.ts";
import { createRandom } from "../../../src/conformance/simulation/random.ts";
import { readEvents } from "../../../src/protocols/stream/input.ts";

const fixture = (name: string) => readFileSync(`test/fixtures/stream-formats/${name}`);

/**
 * Returns the events of a file with this name and content, or the message of the usage error. To decode the file without
 * a child process, it interrupts `readEvents` at `readRecords`, waits for the result, and starts again.
 */
async function read(name: string, content: string | Uint8Array = fixture(name), format?: string, decoded?) {
  const shell = {
    nodes: { Source: ["s1", "s2"] },
    readFile: () => String(content),
    readRecords(path, options) {
      if (decoded) return decoded.records ?? shell.reject(decoded.problem);
      const bytes = Buffer.from(content);
      throw decodeRecords({ ...options, path, content: isBinaryFormat(options.format) ? bytes : String(bytes) });
    },
    reject(message: string): never {
      throw message;
    },
  };
  try {
    return readEvents(name, format, shell);
  } catch (problem) {
    if (problem instanceof Promise) return read(name, content, format, await problem);
    if (typeof problem !== "string") throw problem;
    return problem;
  }
}

const records = Array.from({ length: 150 }, (_, at) => ({
  source: `s${(at % 2) + 1}`,
  time: 1_700_000_000_000 + ((at * 7) % 100),
  key: ["a", "ab", "状态"][at % 3],
  ...(at % 4 > 0 && { value: at + 1 }),
}));
const events = records.map(({ source, ...event }) => [source, event]);
const linesOf = (format: (record: (typeof records)[number]) => string) => records.map(format).join("\r\n");
const words = linesOf((record) => Object.values(record).join(" "));

const binaryFiles = [
  ...["null", "deflate", "snappy"].map((name) => `${name}.avro`),
  ...["default", "plain", "gzip-pages", "delta", "checksums", "zstd", "brotli", "lz4"].map((name) => `${name}.parquet`),
];

describe("every format gives the same events", () => {
  it.each(binaryFiles)("%s", async (name) => expect(await read(name)).toEqual(events));

  it.each([
    ["events.txt", words],
    ["words.csv", words],
    ["array.json", JSON.stringify(records, null, 2)],
    ["lines.JSONL.gz", linesOf((record) => JSON.stringify({ value: null, other: [1], ...record }))],
    [
      "events.csv",
      `key, source,note,time,value\n${linesOf(({ source, time, key, value = "" }) => `"${key}",${source},"x,\n""",${time},${value}`)}\n,,,,\n\n`,
    ],
  ])("%s", async (name, text) => expect(await read(name, text)).toEqual(events));

  it.each(["wide.avro", "wide.parquet"])("%s has exact 64-bit integers and timestamps", async (name) => {
    const keys = ["9007199254740993", "9223372036854775807", "-9223372036854775808"];
    expect(await read(name)).toEqual(keys.map((key) => ["s1", { time: 1001, key, value: 5 }]));
  });

  it("scales a decimal of Parquet", async () => {
    expect(await read("decimal.parquet")).toEqual([["s1", { ...events[0][1], value: 5 }]]);
  });

  it("takes the format from the command rather than from the name", async () => {
    expect(await read("part-0.csv", fixture("default.parquet"), "parquet")).toEqual(events);
    expect(await read("a", 'source,time,key\ns1,1,"a,""b"', "csv")).toEqual([["s1", { time: 1, key: 'a,"b' }]]);
    expect(await read("a", "", "xml")).toBe("`xml` is not a format");
  });
});

describe("malformed input", () => {
  const event = '{"source":"s1","time":1,"key":"a"}';

  it.each([
    ["a.txt", "s1 1 a\n\ns1 1", "a.txt:3: expected SOURCE TIME KEY [VALUE]"],
    ["a.txt", "s3 1 a", "a.txt:1: the source must be one of s1, s2"],
    ["a.json", `${event}\n{"source":`, "a.json:2: invalid JSON"],
    ["a.json", `[${event},`, "a.json: invalid JSON"],
    ["a.json", `[${event},null]`, "a.json: record 2: expected a record"],
    ["a.json", '{"source":"s1","key":"a"}', "a.json:1: the field `time` is missing"],
    ["a.json", event.replace(":1", ":1.5"), "a.json:1: the time must be a non-negative integer"],
    ["a.json", event.replace('"a"', '["a"]'), "a.json:1: the key must be a word"],
    ["a.json", event.replace('"a"', "9007199254740993"), "a.json:1: the key must be a word"],
    ["a.json", event.replace("}", ',"value":0}'), "a.json:1: the value must be an integer from 1"],
    ["a.csv", "s1,1,a", "a.csv:1: the header has no column `source`"],
    ["a.csv", "source,time,key,key", "a.csv:1: the header has more than one column `key`"],
    ["a.csv", 'source,time,key,x\ns1,1,a,"\n"\ns1,1,a', "a.csv:4: expected 4 cells, as in the header, not 3"],
    ["a.csv", 'source,time,key\ns1,1,"a', "a.csv:2: a quotation mark is misplaced or not closed"],
    ["a.csv", "source,time,key\ns1,1,a b", "a.csv:2: the key must be a word"],
    ["a.csv", 'source,time,key,x\r\ns1,1,a,"\r\n"\r\n\r\ns1,1,a"b,', "a.csv:5: a quotation mark is misplaced"],
    ["a.csv", "source,time,key\ns1,,a", "a.csv:2: the field `time` is missing"],
    ["a.avro", event, "a.avro: this is not an Avro container file"],
    ["a.parquet", event, "a.parquet: this is not a Parquet file"],
    ["bzip2.avro", undefined, 'the codec "bzip2" is not supported'],
    ["list.parquet", undefined, "list.parquet: record 1: the value must be an integer"],
  ])("%s %j", async (name, content, message) => expect(await read(name, content)).toContain(message));

  it.each(binaryFiles)("%s gives an error or all its rows after any damage", async (name) => {
    const [bytes, random] = [fixture(name), createRandom(1)];
    for (let round = 0; round < 60; round++) {
      const at = random.between(0, bytes.length - 1);
      const changed = Buffer.from(bytes);
      changed[at] ^= random.between(1, 255);
      const result = await read(name, changed);
      if (typeof result !== "string") expect(result).toHaveLength(events.length);
      // Avro has no footer, so a file that is cut at the end of a block is valid.
      const rest = bytes.subarray(0, at);
      if (!String(rest).endsWith("0123456789abcdef")) expect(await read(name, rest)).toBeTypeOf("string");
    }
  });

  /** Changes the last byte of the first key that is not ASCII. */
  function withChangedKey(name: string, mask: number) {
    const bytes = fixture(name);
    bytes[bytes.indexOf("状") + 2] ^= mask;
    return read(name, bytes);
  }

  it.each(["snappy.avro", "checksums.parquet"])("%s has checksums that reveal a changed key", async (name) => {
    expect(await withChangedKey(name, 1)).toContain("a checksum does not match");
  });

  it.each([
    ["null.avro", "null.avro: record 3: the file is damaged: a string is not UTF-8"],
    ["plain.parquet", "plain.parquet: row group 1: the file is damaged"],
  ])("%s with invalid UTF-8", async (name, message) => expect(await withChangedKey(name, 0x80)).toContain(message));

  it.each([
    ["null.avro", /^null.avro: record \d+: the file is damaged: a block is incomplete$/],
    ["default.parquet", /^default.parquet: the file is damaged: its footer is missing$/],
  ])("%s without its last byte", async (name, message) => {
    expect(await read(name, fixture(name).subarray(0, -1))).toMatch(message);
  });

  it("is an Avro array or map that is longer than its file", async () => {
    const marker = "0123456789abcdef";
    const huge = Buffer.from([0xfe, 0xff, 0xff, 0xff, 0x0f]);
    const header = fixture("null.avro");
    const [list, map] = [header.indexOf(marker) + marker.length + 3, "Obj\x01".length];
    for (const [at, message] of [
      [list, "a.avro: record 1: the file is damaged: the record has more items than bytes"],
      [map, "a.avro: the file is damaged: its header has more items than bytes"],
    ] as const)
      expect(await read("a.avro", fixture("null.avro").fill(huge, at, at + huge.length))).toBe(message);
  });

  it("is a Parquet file without any of the columns", async () => {
    const file = { path: "a", content: fixture("default.parquet"), format: "parquet", required: ["x"], optional: [] };
    expect((await decodeRecords(file)).problem).toBe("a: record 1: the field `x` is missing");
  });
});
