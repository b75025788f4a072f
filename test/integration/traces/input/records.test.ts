/** Tests the input layer on specific inputs: encodings, layouts, unrelated output, damage, numbers and limits. */
import { describe, expect, it } from "vitest";
import { lineText, positionAt } from "../../../../src/base/source/index.ts";
import { skippedLines } from "../../../../src/output/report/traces/logs/skipped-lines.ts";
import { exactInteger, lineSpan, parseJson, parseTimestamp, showJson } from "../../../../src/traces/input/index.ts";
import { encodings, read } from "../../../unit/traces/input/read.ts";

const records = [{ op: 1, text: 'é 日本 😀 "}' }, { op: 2, list: [{ a: null }] }, { op: 3 }];
const lines = records.map((record) => JSON.stringify(record));
const [first = "", second = "", third = ""] = lines;
const indented = records.map((record) => JSON.stringify(record, null, 2));
const each = (change: (line: string) => string, of = lines): string => of.map((line) => `${change(line)}\n`).join("");
const plain = each((line) => line);

describe("encodings", () => {
  it.each(Object.entries(encodings))("%s, including two concatenated files", (_name, encode) => {
    for (const end of ["\n", "\r\n", "\r"])
      for (const chunkSize of [1, 3, 4096]) {
        const file = encode(plain.replaceAll("\n", end).repeat(3));
        const { values, problems, summary } = read(Buffer.concat([file, file]), chunkSize);
        expect([values, problems, summary.lines]).toEqual([Array(6).fill(records).flat(), [], 18]);
      }
  });

  it("that change within a file are an error, so that no part is skipped as text", () => {
    const [utf8, little, big] = ["UTF-8", "UTF-16LE with a BOM", "UTF-16BE with a BOM"].map((name) => encodings[name]!);
    const text = `${third}\n`.repeat(40);
    for (const utf16 of [little!(text), big!(text)]) {
      expect(read(Buffer.concat([utf8!(text), utf16])).problems[0]).toMatch(/^41: .*another encoding/);
      for (const appended of ["a", "up", "order A shipped\n", "order AB shipped\n", "Олег\r\n", text])
        expect(() => read(Buffer.concat([utf16, utf8!(appended)])), appended).toThrow("another encoding");
    }
    expect(() => read(Buffer.concat([little!(text), big!(text)]))).toThrow("another encoding");
    for (const between of ["order A shipped\n", "order AB shipped\n", text])
      for (const chunkSize of [1, 4096])
        expect(() => read(Buffer.concat([little!(text), utf8!(between), little!(text)]), chunkSize)).toThrow(
          "another encoding",
        );
  });

  it.each(["UTF-16LE with a BOM", "UTF-16BE with a BOM"])("tell UTF-8 inside %s from Chinese", (name) => {
    const encode = (text: string) => encodings[name]!(text);
    const more = encode("done\n").subarray(2);
    for (const text of ["pay\n", "order=B refund \n", "order=B refund\n", '{\n "order": "B"\n}\n', "Олег paid\r\n"]) {
      const twice = Buffer.concat([encode("up\n"), Buffer.from(text), more, Buffer.from(text), more]);
      for (const size of [1, 4096]) expect(() => read(twice, size), text).toThrow("another encoding");
    }
    expect(read(encode("警告 数据紊乱\n上一步 数据上传\nਪੰਜਾਬੀ ગુજરાત\n完成")).problems).toEqual([]);
  });

  it("do not mistake other scripts in UTF-16 for a change", () => {
    const op = "订单已经上传 ありがとうございました上 “ਪੰਜਾਬੀ” ગુજરાતી 😊😊";
    expect(read(Buffer.from(`\ufeff${op}\n{"op":"${op}"}\nконец`, "utf16le")).values).toEqual([{ op }]);
  });

  it("reject invalid bytes in a record, but not in a banner", () => {
    const latin = (text: string) => read(Buffer.from(text, "latin1"));
    expect(latin('café\n{"op":1}\n')).toMatchObject({ values: [{ op: 1 }], problems: [] });
    expect(latin('{"op":"é"}\n{"op":1}\n')).toMatchObject({ lines: [2], problems: ["1: this line is not UTF-8"] });
    expect(read('{"op":"\ufffd"}\n').problems).toEqual([]);
  });

  it("reject UTF-16 without a byte order mark", () => {
    expect(read(Buffer.from(third, "utf16le")).problems).toEqual([expect.stringContaining("NUL bytes")]);
  });

  it("name an unsupported compression format", () => {
    expect(() => read(Buffer.from([0x28, 0xb5, 0x2f, 0xfd, 1, 2]))).toThrow("it is compressed with zstd");
  });
});

describe("layouts", () => {
  it.each<[string, string]>([
    ["no final newline", plain.trimEnd()],
    ["a compact array", JSON.stringify(records)],
    ["an indented array", JSON.stringify(records, null, "\t")],
    ["two arrays", `[${first}][]\n[${second},\n${third}]`],
    ["an array of arrays", JSON.stringify([records.slice(0, 2), records.slice(2)], null, 1)],
    ["indented after a logger's prefix", each((text) => `INFO trace ${text}`, indented)],
    [
      "an interleaved stack trace",
      `${first}\n    at main (a.js:1:1) {\n  errno: -2\n}\n${second}\nif (a) {\nb\n${third}`,
    ],
    ["an array, then lines", `[${first}]\n${second}\n${third}\n`],
    ["indented objects", indented.join("\n")],
    ["objects without separators", indented.join("")],
    ["RFC 7464", each((line) => `\x1e${line}`)],
    ["docker compose", each((line) => `\x1b[36mweb-1  |\x1b[0m ${line}`)],
    ["indented after a docker compose prefix", each((line) => `db_1 | ${line}`, indented.join("\n").split("\n"))],
    ["kubectl", each((line) => `[pod/web-5d8/app] 2025-03-01T08:00:00.123456789Z ${line}`)],
    ["a container runtime", each((line) => `2025-03-01T08:00:00.1+01:00 stdout F ${line}`)],
    ["a logger's prefix", each((line) => `[12:00:01] INFO\ttrace\t${line}`)],
    ["Docker's json-file", each((line) => JSON.stringify({ log: `${line}\n`, stream: "stdout" }))],
    ["winston without a message", each((line) => `{"level":"info","message":${line}}`)],
    ["jq's colours", each((line) => line.replace('"op"', '\x1b[34;1m"op"\x1b[0m'))],
    [
      "interleaved objects printed by Node",
      `${first}\n{\n  port: 80,\n  a: [\n    1\n  ]\n}\n${second}\n{ a: 1 }\n${third}`,
    ],
  ])("%s", (_name, text) => {
    const { values, problems, summary } = read(text);
    expect([values, problems]).toEqual([records, []]);
    expect(summary.used + summary.skipped).toBe(text.trimEnd().split("\n").length);
  });
});

describe("the ledger", () => {
  it("counts each reason", () => {
    const { summary } = read(`> start\n\n${first}\n{\n "a": 1\n}\n[INFO] up\n${second}\n  \n`);
    expect(summary).toMatchObject({ lines: 9, used: 2, skipped: 7, damaged: 0 });
    expect(skippedLines(summary)?.join(": ")).toBe(
      "7 of 9 lines: 2 plain text (first at line 1), 2 blank (first at line 2), 3 unrelated JSON (line 4)",
    );
    expect(skippedLines(read(plain).summary)).toBeUndefined();
  });

  it("reports a skipped record that shares its line with used ones", () => {
    expect(skippedLines(read(`[${first},{"a":1}]`).summary)?.join(": ")).toBe("1 record: 1 unrelated JSON (line 1)");
  });
});

describe("damage is reported, and the lines after it are read", () => {
  it.each<[string, string]>([
    ["truncated in a string", '{"level":"in'],
    ["truncated after a colon", '{"level":'],
    ["truncated after a comma", '{"level":30,'],
    ["only the first character", "{"],
    ["without its start", 'l":30,"op":2}'],
    ["two interleaved writes", `{"a":1,"o${third}`],
    ["a trailing comma", '{"op":2,}'],
    ["after a prefix", 'web-1  | {"level":30,"ti'],
    ["after a logger's prefix", 'INFO {"op":2'],
    ["in an envelope", JSON.stringify({ log: '{"op":2,"a' })],
    ["a duplicate nested key", '{"op":2,"a":{"x":1,"x":2}}'],
  ])("%s", (_name, line) => {
    const found = read(`${first}\n${line}\n${second}\n${third}\n`);
    expect(found).toMatchObject({ values: records, summary: { lines: 4, used: 3, damaged: 1 } });
    expect(found.problems).toEqual([expect.stringMatching(/^2: /)]);
  });

  it("if they are text, have a prefix or are indented", () => {
    const found = read(`{"level":[\n\nstarting\nINFO ${first}\n{"level":\n${indented[1]}\nweb-1  | ${third}`);
    expect(found).toMatchObject({ values: records, summary: { skipped: 2, damaged: 2 } });
    expect(found.problems).toEqual(["1: this line is not JSON", "5: this line is not JSON"]);
  });

  it("wherever the file is truncated", () => {
    for (const text of [second, JSON.stringify(records), JSON.stringify(records, null, 1), indented[1] ?? ""])
      for (let length = 1; length < text.length; length++)
        expect(read(text.slice(0, length)).problems, text.slice(0, length)).not.toEqual([]);
  });
});

describe("JSON values", () => {
  const value = (text: string) => {
    const parsed = parseJson(text);
    return "value" in parsed ? parsed.value : parsed.problem;
  };

  it("keep integers of any size, distinct from strings of the same digits", () => {
    const text = `[9007199254740991,9007199254740993,-9223372036854775808,"9223372036854775808",${"7".repeat(400)},0.5]`;
    expect(showJson(value(text))).toBe(text);
    expect(value("[1e21,9007199254740993.0]")).toEqual([exactInteger(10n ** 21n), exactInteger("+09007199254740993")]);
    expect(value("1e99999")).toContain("too large");
  });

  it("keep all values of a duplicate key", () => {
    expect(parseJson('{"msg":"a","msg" : {"b":1},"msg":3}')).toEqual({
      value: { msg: 3 },
      duplicates: new Map([["msg", ["a", { b: 1 }, 3]]]),
    });
  });

  it("have timestamps with nanosecond precision, in any time zone", () => {
    const times = ["1970-01-01T00:00:01.000000002Z", "1970-01-01 01:00:01,000000002+0100", "soon"];
    expect(times.map(parseTimestamp)).toEqual([1_000_000_002n, 1_000_000_002n, undefined]);
  });
});

describe("limits", () => {
  it.each([
    `{"op":${"[".repeat(200_000)}${"]".repeat(200_000)}}`,
    `{"op":${"[".repeat(600)}${"]".repeat(600)}}`,
    "[".repeat(200_000),
    "[\n".repeat(200_000),
    '{"a":\n'.repeat(200_000),
    `[${'{"a":'.repeat(200_000)}`,
  ])("on nesting %#", (text) => {
    expect(() => read(text)).toThrow("nested deeper than the limit of 500 levels");
  });

  it("on a record, but not on an array of records", { tags: "slow" }, () => {
    const large = `{"op":"${"x".repeat(1 << 20)}"}`;
    expect(read(`[${Array(34).fill(large).join()}]`).values).toHaveLength(34);
    expect(() => read(`{"op":[\n${`${large},\n`.repeat(34)}`)).toThrow("line 1 is longer than the limit of 32 MB");
  });

  it("allow a diagnostic at a huge line number at no extra cost", () => {
    const { source, start } = lineSpan("a.log", 2_000_000_000, "text", 1);
    expect(positionAt(source, start)).toEqual({ line: 2_000_000_000, column: 2 });
    expect([lineText(source, 2_000_000_000), source.reveal?.()]).toEqual(["    ", "text"]);
  });
});
