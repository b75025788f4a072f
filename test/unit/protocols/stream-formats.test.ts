/** Tests the input formats of `stream`. The binary files were written by other libraries; see their `generate.py`. */
import { readFileSync } from "node:fs";
import { constants, deflateRawSync, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { createRandom } from "../../../src/conformance/simulation/random.ts";
import { ByteReader } from "../../../src/protocols/stream/formats/bytes.ts";
import { gunzip, inflate, unsnappy } from "../../../src/protocols/stream/formats/compression.ts";
import { readEvents } from "../../../src/protocols/stream/input.ts";

const fixture = (name: string) => readFileSync(`test/fixtures/stream-formats/${name}`);

/** Returns the events of a file with this name and content, or the message of the usage error. */
function read(name: string, content: string | Uint8Array = fixture(name), format?: string) {
  const shell = {
    nodes: { Source: ["s1", "s2"] },
    readFile: () => String(content),
    readBytes: () => Buffer.from(content),
    reject(message: string): never {
      throw message;
    },
  };
  try {
    return readEvents(name, format, shell);
  } catch (problem) {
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
  ...["default", "plain", "gzip-pages", "delta", "checksums"].map((name) => `${name}.parquet`),
];

describe("every format gives the same events", () => {
  it.each(binaryFiles)("%s", (name) => expect(read(name)).toEqual(events));

  it.each([
    ["events.txt", words],
    ["words.csv", words],
    ["array.json", JSON.stringify(records, null, 2)],
    ["lines.JSONL.gz", linesOf((record) => JSON.stringify({ value: null, other: [1], ...record }))],
    [
      "events.csv",
      `key, source,note,time,value\n${linesOf(({ source, time, key, value = "" }) => `"${key}",${source},"x,\n""",${time},${value}`)}\n\n`,
    ],
  ])("%s", (name, text) => expect(read(name, text)).toEqual(events));

  it("takes the format from the command rather than from the name", () => {
    expect(read("part-0.csv", fixture("default.parquet"), "parquet")).toEqual(events);
    expect(read("a", 'source,time,key\ns1,1,"a,""b"', "csv")).toEqual([["s1", { time: 1, key: 'a,"b' }]]);
    expect(read("a", "", "xml")).toBe("`xml` is not a format");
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
    ["a.avro", event, "a.avro: this is not an Avro container file"],
    ["a.parquet", event, "a.parquet: this is not a Parquet file"],
    ["bzip2.avro", undefined, 'the codec "bzip2" is not supported'],
    ["zstd.parquet", undefined, "the codec Zstandard is not supported"],
    ["decimal.parquet", undefined, "the type of the column `value` is not supported"],
    ["list.parquet", undefined, "the type of the column `value` is not supported"],
  ])("%s %j", (name, content, message) => expect(read(name, content)).toContain(message));

  it.each(binaryFiles)("%s gives an error or all its rows after any damage", (name) => {
    const [bytes, random] = [fixture(name), createRandom(1)];
    for (let round = 0; round < 60; round++) {
      const at = random.between(0, bytes.length - 1);
      const changed = Buffer.from(bytes);
      changed[at] ^= random.between(1, 255);
      const result = read(name, changed);
      if (typeof result !== "string") expect(result).toHaveLength(events.length);
      // Avro has no footer, so a file that is cut at the end of a block is valid.
      const rest = bytes.subarray(0, at);
      if (!String(rest).endsWith("0123456789abcdef")) expect(read(name, rest)).toBeTypeOf("string");
    }
  });

  it.each(["snappy.avro", "checksums.parquet"])("%s has checksums that reveal a changed key", (name) => {
    const bytes = fixture(name);
    bytes[bytes.indexOf("状") + 2] ^= 1;
    expect(read(name, bytes)).toContain("a checksum does not match");
  });
});

describe("decompression", () => {
  const random = createRandom(1);
  const noise = Buffer.from(Array.from({ length: 20_000 }, () => random.between(0, random.between(0, 255))));
  const copies = Array.from({ length: 260 }, (_, length) => noise.subarray(length * 75, length * 76));
  const data = Buffer.concat([noise, ...copies, Buffer.alloc(1000)]);

  it.each([{ level: 0 }, { level: 9 }, { strategy: constants.Z_FIXED }])("agrees with zlib for %j", (options) => {
    expect(data.equals(inflate(new ByteReader(deflateRawSync(data, options))))).toBe(true);
  });

  it("joins the members of a gzip stream", () => {
    expect(String(Buffer.from(gunzip(Buffer.concat([gzipSync("ab"), gzipSync("cd")]))))).toBe("abcd");
  });

  it("expands each kind of Snappy's copies, also if they overlap their own output", () => {
    const compressed = Uint8Array.of(9, 4, 97, 98, 1, 2, 6, 3, 0, 3, 8, 0, 0, 0);
    expect(String(Buffer.from(unsnappy(compressed)))).toBe("abababbaa");
  });
});
