/** Tests that every line of a service's log reaches `read`, or is counted as damaged by itself. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Mapping } from "../../../../../src/index.ts";
import { Ledger } from "../../../../../src/traces/input/index.ts";
import { readLogLines } from "../../../../../src/traces/logs/keys/log-lines.ts";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { sourceOf } from "../../../../unit/traces/input/read.ts";
import { orderModel } from "../../../../unit/traces/logs/keys/order-logs.ts";

/** Reads a log whose characters are its bytes. Returns what became of each entry, and checks the count of lines. */
function entriesOf(text: string) {
  const ledger = new Ledger();
  const entries = [];
  for (const entry of readLogLines({ path: "log", open: sourceOf(Buffer.from(text, "latin1")) }, ledger))
    entries.push({ line: entry.line, value: "value" in entry ? entry.value : "damaged" });
  const { lines, used, skipped, damaged } = ledger.summary();
  const expected = text.replace(/(?:\r\n|\r|\n)$/, "").split(/\r\n|\r|\n/).length;
  expect([lines, used + skipped + damaged]).toEqual([expected, expected]);
  return entries;
}

const record = { msg: "paid", items: [{ id: 1 }, [2, "}"]], user: { name: 'a "b"' } };
const [compact, indented] = [JSON.stringify(record), JSON.stringify(record, null, 2)];
const docker = (log: string) => JSON.stringify({ log: `${log}\n`, stream: "stdout" });
const prefixed = (text: string) => text.replace(/^/gm, "web-1  | ");

/** Each is one record or one message. */
const units = [
  ...[compact, indented, prefixed(compact), prefixed(indented), docker(compact), docker("job 1 begin"), "{}"],
  ...["10:00:02 INFO job 1 begin", "INFO: job 1 begin", "[INFO] job 1 begin", "[] job 1", "[{main}] job 1", ""],
  ...['"GET /" 200', '"quoted"', "42", "  true", "[1, 2]", `body: ${compact}`, "caf\xe9 opened", "\0\0\0\0"],
  ...["STATEMENT: SELECT '{\n\t\"a\": [1,\n\t2' FROM jobs", '{"items": [1, 2 ... (shortened)', '{"items": [', '{"a":'],
];

it("reads the other lines in the same way, however one line is cut or damaged", () => {
  const inserted = fc.constantFrom("", "{", "[", '"', ",", ":", "\\", '{"a":', '{"a":[', "\0", "\xff", "\r ");
  const log = fc.array(fc.constantFrom(...units), { minLength: 2, maxLength: 8 });
  const damage = fc.record({ line: fc.nat(), at: fc.nat(), inserted, isCut: fc.boolean(), isEnded: fc.boolean() });
  fc.assert(
    fc.property(log, damage, (parts, { inserted, isCut, isEnded, ...position }) => {
      const lines = [...parts, "end"].flatMap((part, unit) => part.split("\n").map((text) => ({ text, unit })));
      const index = position.line % (lines.length - 1);
      const { text, unit } = lines[index]!;
      const at = position.at % (text.length + 1);
      const changed = (text.slice(0, at) + inserted + (isCut ? "" : text.slice(at))).split("\r");
      const others = (all: typeof lines) =>
        entriesOf(all.map((one) => one.text).join("\n") + (isEnded ? "\n" : ""))
          .map(({ line, value }) => ({ unit: all[line - 1]!.unit, value }))
          .filter((entry) => entry.unit !== unit);
      expect(others(lines.toSpliced(index, 1, ...changed.map((text) => ({ text, unit }))))).toEqual(others(lines));
    }),
    { seed: 66, numRuns: 1000 },
  );
});

it.each<[string, readonly unknown[]]>([
  [`{"a":\n${compact}\n${compact}\n`, ["damaged", record, record]],
  [`{"a":[\n${indented}\n`, ["damaged", record]],
  ["{\nINFO: up\n", ["{", "INFO: up"]],
  ["[\nup\n", ["damaged", "up"]],
  ["[] up\n[{main}] up\n", ["[] up", "[{main}] up"]],
  [`[${compact},{"a":\nup\n`, [record, "damaged", "up"]],
  [`[\n${compact},\n"b":1},\n${compact}\n]\n`, [record, "damaged", '"b":1},', record]],
  [`${compact} up\n`, [record, "up"]],
])("reads %j", (text, values) => {
  expect(entriesOf(text).map(({ value }) => value)).toEqual(values);
});

it.each(['{"a":\n', '{"a": [1,\n', '{"a": [1,\nup\n'])("takes linear time for thousands of %j", (lines) => {
  const entries = entriesOf(`${lines.repeat(5000)}${indented}\nup\n`);
  expect(entries.filter(({ value }) => value === "damaged")).toHaveLength(5000);
  expect(entries.slice(-2).map(({ value }) => value)).toEqual([record, "up"]);
});

describe("a declared loss", () => {
  const read: Mapping["read"] = (line) => /^\w+$/.test(line) && { action: line };
  const check = (text: string, lost: number) =>
    conformWithOfferedGrow(orderModel, { text }, { mapping: { required: false, read, lost } });

  it("does not hide a violation after an unclosed brace", async () => {
    const { failures, events } = await check('create\n{"items": [1, 2\npay\nship\nship\n', 1);
    expect([events, failures[0]?.lines]).toEqual([4, ["log:5"]]);
  });

  it("is counted in lines", async () => {
    const text = 'create\n{\n  "a": 1,\n  "b": 2,\npay\n';
    expect((await check(text, 1)).report).toContain("3 damaged lines");
    expect(await check(text, 3)).toMatchObject({ report: "", events: 2 });
  });
});

describe("a record without its beginning", () => {
  const read: Mapping["read"] = (line) => line.msg !== undefined && { action: line.msg, time: line.time };
  const check = (lines: readonly string[], more: Partial<Mapping> = {}) =>
    conformWithOfferedGrow(
      orderModel,
      { text: `${lines.join("\n")}\n` },
      { mapping: { required: false, read, lag: 0, ...more } },
    );
  const [create, pay] = ['{"time":1000,"msg":"create"}', '{"time":2000,"msg":"pay"}'];
  const last = '{"time":3000,"user":{"id":1},"msg":"pay"}';

  it.each([1, 9, last.indexOf('{"id"'), last.indexOf('"msg"')])("is damaged if %i characters are lost", async (at) => {
    const { verdict, report } = await check([create, pay, last.slice(at)]);
    expect([verdict, report]).toEqual(["unknown", expect.stringContaining("only the end of a JSON object")]);
  });

  it("may begin an excerpt, but no whole log", async () => {
    const lines = [last.slice(9), create, pay];
    expect((await check(lines)).verdict).toBe("unknown");
    expect((await check(lines, { window: 10 })).verdict).toBe("accepted");
  });

  it("is noticed after noise that leaves a brace open", async () => {
    const lines = [create, 'body={"a":1,"b":', pay.slice(9)];
    expect((await check(lines, { noise: /^body=/ })).verdict).toBe("unknown");
  });

  it.each(['body=...4999,"currency":"eur"}', '{"body":[1, 2 ... (shortened)'])("may be noise: %s", async (line) => {
    const lines = [create, line, line, pay];
    expect((await check(lines)).report).toContain("`noise:");
    expect((await check(lines, { noise: /body/g })).report).toBe("");
    expect((await check([...lines, last.slice(9)], { noise: /body/ })).verdict).toBe("unknown");
  });

  it("keeps the events that `noise` matches, and refuses a string", async () => {
    expect((await check([create, pay], { noise: /./ })).events).toBe(2);
    await expect(check([create], { noise: "body" as never })).rejects.toThrow("must be a regular expression");
  });

  it.each([".", "Running tests... ", "10:00:02 INFO "])("hides no event behind the text %j", async (text) => {
    const { verdict, report } = await check([create, pay, text + last]);
    expect([verdict, report]).toEqual(["unknown", expect.stringContaining("text before a JSON record")]);
    expect((await check([create, pay, `${text}{"port":3000}`])).verdict).toBe("accepted");
  });

  it.each([`.${last}.`, `.{ ${last.slice(1)}`, `.${JSON.stringify(JSON.parse(last), null, 2)}`])(
    "hides no event in %j",
    async (text) => expect((await check([create, pay, text])).report).toContain("text before a JSON record"),
  );

  it("skips text with a record for which `read` names no action", async () => {
    const read = (line) => (typeof line === "string" ? undefined : { action: line.msg, time: line.time });
    expect((await check([create, 'listening with {"port":3000}', pay], { read })).verdict).toBe("accepted");
  });

  it("skips an event that noise quotes, and a record in a log of text", async () => {
    expect((await check([create, pay, `sending ${pay}`], { noise: /^sending/ })).verdict).toBe("accepted");
    const read = (line) => line.match(/^\w+$/) && { action: line };
    expect((await check(["create", `sending ${pay}`, "pay"], { read })).verdict).toBe("accepted");
  });

  it("is damaged after a line of text too", async () => {
    expect((await check([create, pay, "Listening on 3000", last.slice(9)])).verdict).toBe("unknown");
  });

  it.each([
    ['INFO settings {"a": 1,', '  "b": 2}'],
    ['INFO settings {"a": 1,', '{"level":"debug"}', '  "b": 2}'],
    [`error: Expected property name or '}' at position 1 {"method":"GET","path":"/orders"}`],
    ['INFO body: ...,"a":1,"b":2}'],
    ['error: unexpected "}": check the text before }'],
  ])("is not seen in the message %j", async (...lines) => {
    expect((await check([create, ...lines, pay])).verdict).toBe("accepted");
  });
});
