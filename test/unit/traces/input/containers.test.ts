/** Tests logs as Kubernetes, Docker and journald store them, and the bytes in them that are not UTF-8. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { afterAll, describe, expect, it } from "vitest";
import type { Mapping } from "../../../../src/index.ts";
import { readHistory } from "../../../../src/traces/histories/index.ts";
import { readOutput } from "../../../../src/traces/input/index.ts";
import { conformWithOfferedGrow } from "../../../conform-result.ts";
import { orderModel } from "../logs/keys/order-logs.ts";
import { read, sourceOf } from "./read.ts";

// In the logs of this file, each character stands for one byte.
const utf8 = (text: string): string => Buffer.from(text).toString("latin1");
const fileOf = (lines: readonly string[]): Buffer => Buffer.from(`${lines.join("\n")}\n`, "latin1");

const time = "2026-03-01T08:00:00.000000001Z";
type Layout = (line: string, size?: number, stream?: string) => string[];
const partsOf = (text: string, size: number): string[] => text.match(new RegExp(`[^]{1,${size}}`, "g")) ?? [""];
const kubernetes: Layout = (line, size = 7, stream = "stdout") =>
  partsOf(line, size).map((part, at, { length }) => `${time} ${stream} ${at < length - 1 ? "P" : "F"} ${part}`);
const docker: Layout = (line, size = 7, stream = "stdout") =>
  partsOf(`${line}\n`, size).map((log) => JSON.stringify({ log, stream, time }));
const entry = (fields: object): string => JSON.stringify({ __CURSOR: "s=1", ...fields });
const journal: Layout = (line) => [entry({ MESSAGE: [...Buffer.from(`\x1b[32m${line}\x1b[0m`, "latin1")] })];

const histories = {
  JSON: [
    '{"process":0,"type":"invoke","f":"write","value":"日本"}',
    '{"process":0,"type":"ok","f":"write","value":"日本"}',
  ],
  EDN: ['{:process 0 :type :invoke :f :write :value "日本"}', '{:process 0 :type :ok :f :write :value "日本"}'],
  "Jepsen's log": ['0\t:invoke\t:write\t"日本"', '0\t:ok\t:write\t"日本"'],
};
const historyOf = (lines: readonly string[]) => readHistory("h", fileOf(lines), {});

const folder = mkdtempSync(join(tmpdir(), "lockstep-containers-"));
const path = join(folder, "service.log");
afterAll(() => rmSync(folder, { recursive: true }));

function conform(lines: readonly string[], read: Mapping["read"], more: Partial<Mapping> = {}) {
  writeFileSync(path, fileOf(lines));
  return conformWithOfferedGrow(orderModel, path, { mapping: { required: false, read, ...more } });
}

describe.each(Object.entries({ kubernetes, docker }))("a line that %s has split", (_name, layout) => {
  it("is joined wherever it is cut, around the lines of the other stream", () => {
    const record = { op: 'é 日本 😀 \n \\n "stream":"stdout"}', other: "\ufffd" };
    const [line, other] = [utf8(JSON.stringify(record)), '{"op":"other"}'];
    for (let size = 1; size < line.length; size++) {
      const [out, error] = [layout(line, size), layout(other, 9, "stderr")];
      const lines = [error[0]!, out[0]!, error[1]!, ...out.slice(1)];
      expect(read(fileOf(lines), 5)).toMatchObject({
        values: [{ op: "other" }, record],
        lines: [3, lines.length],
        summary: { lines: lines.length, used: lines.length },
      });
    }
  });

  it("is damaged without its last part", async () => {
    const lines = [...layout("create", 99), layout("pay and more", 3)[0]!, ...layout("up", 99, "stderr")];
    expect(read(fileOf(lines)).problems).toEqual([expect.stringContaining("split line that begins at line 2")]);
    const { verdict, report } = await conform(lines, (line) => line.endsWith("create") && { action: "create" });
    expect([verdict, report]).toEqual(["unknown", expect.stringContaining("1 damaged line")]);
  });

  it.each(["T10:00:00", "T08:00:05", "T07:00:00"])("is damaged if its next part comes at %s", (next) => {
    const late = layout('{"op":1}', 99).map((line) => line.replace("T08:00:00", next));
    expect(read(fileOf([layout("pay and more", 3)[0]!, ...late]))).toMatchObject({
      values: [{ op: 1 }],
      problems: [expect.stringContaining("begins at line 1 is missing")],
    });
  });

  it("may have a CR in a part", () => {
    for (let size = 1; size < 20; size++) {
      const lines = [...layout("up"), ...layout('{"op":1}\r\r{"op":\r2}', size)];
      expect(read(fileOf(lines))).toMatchObject({ values: [{ op: 1 }, { op: 2 }], problems: [] });
    }
    const afterText = [...layout("up"), ...layout("50%\rcreate", 4)];
    expect([...readOutput(sourceOf(fileOf(afterText)))].at(-1)?.text).toMatch(/(?:^| )create$/);
  });

  it("is joined in a file that was converted to CRLF, and if its parts are milliseconds apart", () => {
    const lines = layout('{"op":"abcdef"}', 4).map((line, at) => `${line.replace(":00.0", `:00.${at}`)}\r`);
    expect(read(fileOf(lines))).toMatchObject({ values: [{ op: "abcdef" }], problems: [] });
  });

  it("may be an array that begins the log", async () => {
    const lines = layout('[{"msg":"create"},{"msg":"pay"}]');
    expect(await conform(lines, ({ msg }) => ({ action: msg }))).toMatchObject({ verdict: "accepted", events: 2 });
  });

  it("is matched against `noise` without its envelope", async () => {
    const lines = [...layout("create", 99), layout("bye bye", 3)[0]!];
    expect((await conform(lines, () => ({ action: "create" }), { noise: /^bye/ })).verdict).toBe("accepted");
  });

  it("reaches a mapping whole", async () => {
    for (const format of [(action: string) => `order ${action}`, (msg: string) => JSON.stringify({ msg })]) {
      const check = (...actions: string[]) =>
        conform(
          actions.flatMap((action) => layout(format(action))),
          (line) => ({ action: line.msg ?? line.split(" ").at(-1) }),
        );
      expect(await check("create", "pay", "ship")).toMatchObject({ verdict: "accepted", events: 3 });
      const { failures } = await check("create", "ship");
      const line = ["create", "ship"].flatMap((action) => layout(format(action))).length;
      expect(failures[0]?.example.steps.at(-1)).toMatchObject({ action: "ship", line });
    }
  });
});

describe.each(Object.entries(histories))("a history in %s", (format, lines) => {
  it.each(Object.entries({ kubernetes, docker, journal }))("is read from %s", (_name, layout) => {
    const found = historyOf(lines.map(utf8).flatMap((line) => layout(line)));
    expect(found).toMatchObject({ format, diagnostics: [], history: { events: 2 }, input: { skipped: 0 } });
    expect(inspect(found.history.operations, { depth: 5 })).toContain("日本");
    const invalid = lines.flatMap((line) => layout(line.replace("日本", "\xc8\xe2")));
    expect(historyOf(invalid).diagnostics[0]?.message).toBe("this line is not UTF-8");
  });

  it("has an error for a journal entry without its whole message", () => {
    for (const fields of [{ MESSAGE: null }, {}, { MESSAGE: ["a", "b"] }, { MESSAGE: "a", _LINE_BREAK: "line-max" }]) {
      const { diagnostics } = historyOf([...lines.map(utf8).flatMap((line) => journal(line)), entry(fields)]);
      expect(diagnostics.map(({ message }) => message)).toEqual([expect.stringContaining("`MESSAGE`")]);
    }
  });
});

it("gives a mapping the message of a journal entry as a string, and counts a missing one as damage", async () => {
  const lines = [...journal("create"), entry({ MESSAGE: "pay" })];
  const read: Mapping["read"] = ({ MESSAGE }) => ({ action: MESSAGE });
  expect(await conform(lines, read)).toMatchObject({ verdict: "accepted", events: 2 });
  expect((await conform([...lines, entry({ MESSAGE: null })], read)).verdict).toBe("unknown");
});

it.each([
  '\x1b[32m{"msg":"ship"}\x1b[0m',
  ' {"msg":"ship"}',
  '\xef\xbb\xbf{"msg":"ship"}',
  '\r{"msg":"ship"}',
  '{\n "msg": "ship"\n}',
  '{ "msg":"sh',
  '{"msg":"pay"}{"msg":"ship"}',
])("gives a mapping the same for %j in Docker's file as in a plain one", async (output) => {
  const seen = async (lines: readonly string[]) => {
    const given: unknown[] = [];
    const { verdict } = await conform(lines, (line) => {
      given.push(JSON.stringify(line));
      return line.msg && { action: line.msg };
    });
    return { verdict, given };
  };
  const lines = ['{"msg":"create"}', ...output.split("\n")];
  const reordered = lines.flatMap((line) =>
    partsOf(`${line}\n`, 5).map((log) => JSON.stringify({ time, stream: "stdout", log })),
  );
  const plain = await seen(lines);
  expect(await seen(lines.flatMap((line) => docker(line, 99)))).toEqual(plain);
  expect(await seen(reordered)).toEqual(plain);
});

describe("a record with `log` and `stream`", () => {
  const jsonOf = (records: readonly object[]) => records.map((record) => JSON.stringify(record));
  const given = async (records: readonly object[]) => {
    const lines: unknown[] = [];
    await conform(jsonOf(records), (line) => void lines.push(typeof line === "string" ? line : { ...line }));
    return lines;
  };

  it.each([{ msg: "ship" }, { time, kubernetes: { pod_name: "a" } }, { time, _p: "F" }, { time: 5 }, { attrs: "a" }])(
    "reaches a mapping whole if it also has %j",
    async (more) => {
      const records = ["a", "b\n", '{"c":1}'].map((log) => ({ log, stream: "stdout", ...more }));
      expect(await given(records)).toEqual(records);
    },
  );

  it("is a whole line if it has no time", async () => {
    expect(await given(["a", "b\n", '{"c":1}'].map((log) => ({ log, stream: "stdout" })))).toEqual([
      "a",
      "b",
      { c: 1 },
    ]);
  });

  it("is joined only with those that have the same `attrs`", async () => {
    const part = (log: string, tag: string) => ({ log, stream: "stdout", attrs: { tag }, time });
    expect(await given([part("cre", "a"), part("ship\n", "b"), part("ate\n", "a")])).toEqual(["ship", "create"]);
  });

  it.each([{ _p: "P" }, { logtag: "P" }, { partial_message: "true" }])("is damaged if it has %j", async (tag) => {
    const record = (log: string, pod: string, more = {}) => ({ time, stream: "stdout", log, pod, ...more });
    const check = async (...records: object[]) =>
      (await conform(jsonOf(records), ({ log }) => /^(create|ship)$/.test(log) && { action: log })).verdict;
    expect(await check(record("create", "a"), record("sh", "a", tag), record("ip", "a"))).toBe("unknown");
    expect(await check(record("create", "a"), record("ship", "b"))).toBe("rejected");
  });

  it("holds an operation of a history, whatever else it has", () => {
    const lines = jsonOf(histories.JSON.map((log) => ({ log, stream: "stdout", time, kubernetes: {} }))).map(utf8);
    expect(historyOf(lines)).toMatchObject({ diagnostics: [], history: { events: 2 } });
  });
});

it("does not require every action because of a blank line", async () => {
  const read: Mapping["read"] = (line) => line === "create" && { action: line };
  const check = async (other: string) => (await conform(["create", other], read, { required: undefined })).verdict;
  expect([await check(""), await check(" \t"), await check("paid")]).toEqual(["accepted", "accepted", "unknown"]);
});

it("gives a mapping Docker's time as the prefix", async () => {
  const prefixes = new Set<string>();
  await conform([...docker("up"), ...docker('{"a":1}')], (_line, { prefix }) => void prefixes.add(prefix));
  expect([...prefixes]).toEqual([`${time} `]);
});

it("knows Docker's escape sequence for an invalid byte", () => {
  const problemOf = (log: string) => [...readOutput(sourceOf(`{"log":"${log}\\n","stream":"stdout"}\n`))][0]?.problem;
  expect(["\\ufffd", "\\\\ufffd", "\ufffd"].map(problemOf)).toEqual(["this line is not UTF-8", undefined, undefined]);
});

describe("invalid bytes in a service's log", () => {
  const [ivan, oleg] = ["\xc8\xe2\xe0\xed", "\xce\xeb\xe5\xe3"];
  const records = [
    `{"msg":"create","user":{"id":1,"name":"${ivan}"}}`,
    `{"msg":"pay","user":{"id":1,"name":"${oleg}"}}`,
  ];
  const indented = records.map((line) => line.replaceAll(",", ",\n  "));
  const texts = [`create 1 ${ivan}`, `pay 1 ${oleg}`];

  it.each<[string, readonly string[], Mapping["read"]]>([
    ["a key", records, ({ msg, user }) => ({ action: msg, key: user.name })],
    ["a value that is converted", indented, ({ msg, user }) => ({ action: msg, key: encodeURI(user.name) })],
    ["a key in text", texts, (line) => ({ action: line.split(" ")[0], key: line.split(" ")[2] })],
    ["a key in a URL", texts, (line) => ({ action: line.split(" ")[0], key: new URL(line, "http://a").pathname })],
    ["the record's text", records, ({ msg }, { text }) => ({ action: msg, key: encodeURI(text) })],
    ["a field's name", [`{"${ivan}":1}`], (line) => ({ action: "create", key: encodeURI(Object.keys(line)[0]!) })],
    ["an id in text", texts, (line) => ({ action: line.split(" ")[0], id: line.split(" ")[2] })],
  ])("are damage in %s", async (_name, lines, read) => {
    const { verdict, report } = await conform(lines, read);
    expect([verdict === "accepted", report]).toEqual([false, expect.stringContaining("not UTF-8")]);
  });

  it.each<[string, readonly string[], Mapping["read"]]>([
    ["records", records, ({ msg, user }) => ({ action: msg, key: user.id })],
    ["indented records", indented, ({ msg, user }) => ({ action: msg, key: user.id })],
    ["text", texts, (line) => ({ action: line.split(" ")[0], key: line.split(" ")[1] })],
  ])("do no harm in unused fields of %s", async (_name, lines, read) => {
    expect(await conform(lines, read)).toMatchObject({ verdict: "accepted", events: 2 });
  });

  it("do not make two keys equal that a mapping keeps for later lines", async () => {
    let key = "";
    const read: Mapping["read"] = (line) => {
      if (!line.startsWith("user")) return { action: line, key };
      key = encodeURI(line);
      return undefined;
    };
    expect((await conform([`user ${ivan}`, "create", "pay"], read)).verdict).toBe("accepted");
    expect((await conform([`user ${ivan}`, "create", `user ${oleg}`, "pay"], read)).verdict).toBe("rejected");
  });

  it("do not make two lines repeats of each other", async () => {
    const read: Mapping["read"] = (line) => ({ action: line.split(" ")[0], time: line.startsWith("pay") ? 2 : 1 });
    const check = async (name: string) =>
      (await conform([...texts, `pay 1 ${name}`], read, { lag: 0, repeats: true })).verdict;
    expect([await check(oleg), await check(ivan)]).toEqual(["accepted", "rejected"]);
  });

  it("are not confused with a valid U+FFFD", async () => {
    const read: Mapping["read"] = ({ key }) => ({ action: "create", key });
    expect((await conform([utf8('{"key":"\ufffd"}')], read)).verdict).toBe("accepted");
  });
});
