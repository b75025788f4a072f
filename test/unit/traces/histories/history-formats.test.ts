/** Tests `history` on files as Jepsen, Maelstrom and loggers write them. No part of a file may be dropped silently. */
import { describe, expect, it } from "vitest";
import { readXml } from "../../output/report/xml.ts";
import { calls, event, op, runHistory } from "./history-command.ts";

type Row = readonly [process: string, type: string, f: string, value: string];

/** Two writes and a read, which is stale if it returns 4. */
const rows = (read: string, reader = "1"): readonly Row[] => [
  ["0", "invoke", "write", "4"],
  ["0", "ok", "write", "4"],
  ["0", "invoke", "write", "45"],
  ["0", "ok", "write", "45"],
  [reader, "invoke", "read", "nil"],
  [reader, "ok", "read", read],
];
const asEdn = ([process, type, f, value]: Row) => event(type, f, value, process);
const asJson = ([process, type, f, value]: Row) =>
  `{"process":${process},"type":"${type}","f":"${f}","value":${value.replace("nil", "null")}}`;
const asText =
  (prefix: string, gap = "\t") =>
  (row: Row) =>
    `${prefix}${[row[0], `:${row[1]}`, `:${row[2]}`, row[3]].join(gap)}\n`;
const halves = (all: readonly Row[], write: (some: readonly Row[]) => string) =>
  write(all.slice(0, 4)) + write(all.slice(4));

const formats: Record<string, (read: string) => string | Uint8Array> = {
  "two EDN vectors": (read) => halves(rows(read), (some) => `[${some.map(asEdn).join("")}]`),
  "an EDN list followed by top-level maps": (read) =>
    `(${rows(read).slice(0, 2).map(asEdn).join("")})${rows(read).slice(2).map(asEdn).join("")}`,
  "EDN after a banner": (read) => `[INFO] starting (pid 7)\n\n${rows(read).map(asEdn).join("")}done\n`,
  "EDN from docker compose": (read) =>
    rows(read)
      .map((row) => `jepsen-1  | ${asEdn(row)}`)
      .join(""),
  "EDN after a logger's prefix": (read) =>
    rows(read)
      .map((row) => `12:00:01 INFO op ${asEdn(row)}`)
      .join(""),
  "EDN with a keyword as the process": (read) => rows(read, ":reader").map(asEdn).join(""),
  "EDN with a very large process number": (read) => rows(read, "18446744073709551617").map(asEdn).join(""),
  "EDN in UTF-16": (read) => Buffer.from(`\ufeff${rows(read).map(asEdn).join("")}`, "utf16le"),
  "two JSON arrays": (read) => halves(rows(read), (some) => `[${some.map(asJson)}]`),
  "JSON with a named process": (read) => rows(read, '"r"').map(asJson).join("\r\n"),
  "JSON between other records": (read) => rows(read).map(asJson).join('\n{"level":"info","msg":"tick","process":77}\n'),
  "history.txt": (read) => rows(read).map(asText("", "   \t")).join(""),
  "history.txt with a named process": (read) => rows(read, "c7").map(asText("")).join(""),
  "a log with spaces": (read) => rows(read).map(asText("INFO  jepsen.util - ", "  ")).join(""),
  "a log with a named process and spaces": (read) => rows(read, ":r").map(asText("INFO  jepsen.util - ", " ")).join(""),
  "a log with mixed line endings": (read) =>
    rows(read)
      .map(asText("[INFO] worker 0 - jepsen.util "))
      .map((line, at) => line.replace("\n", ["\r\n", "\n", "\r"][at % 3]!))
      .join(""),
  "jepsen.log with its test map and analysis": (read) =>
    `2024-03-01 09:00:00,000{GMT}\tINFO\t[main] jepsen.cli: Test options:\n{:concurrency 5\n :generator ({:type :info, :f :start} {:type :invoke :f :read})\n :nodes ["n1"]}\n${rows(
      read,
    )
      .map(asText("2024-03-01 09:00:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: "))
      .join(
        "",
      )}{:valid? true,\n :last-op {:process 1, :type :ok, :f :read, :value 4},\n :stats {:count 3 :ok :all}}\n\nEverything looks good!`,
};

describe.each(Object.entries(formats))("%s", (_, write) => {
  it("is read completely", async () => {
    expect(await runHistory(write("45"))).toMatchObject({ exit: 0, text: expect.stringContaining("6 events") });
    expect((await runHistory(write("4"))).exit).toBe(12);
  });
});

describe("skipped lines", () => {
  const nemesis = '{:process :nemesis, :type :info, :f :skew,\n :value {:by ##-Inf, :at #object[a.B 0x1f "c"]}}\n';
  const text = `; a run\n${nemesis}${op("write", "1")}\n`;

  it("are counted, with their reasons, in the text and in JSON", async () => {
    expect((await runHistory(text)).text).toContain(
      "left out 4 of 6 lines: 1 comment (line 1), 2 nemesis (line 2), 1 blank (line 6)",
    );
    const { input } = JSON.parse((await runHistory(text, ["--json"])).output).results[0];
    expect(input).toMatchObject({ lines: 6, used: 2, skipped: 4, damaged: 0 });
    expect(input.skippedBecause[1]).toMatchObject({ reason: "nemesis", lines: 2, entries: 1 });
  });
});

describe("a damaged file", () => {
  const good = rows("45").slice(0, 4);
  const [edn, json, log] = [
    good.map(asEdn).join(""),
    `${good.map(asJson).join("\n")}\n`,
    good.map(asText("jepsen.util - ")).join(""),
  ];

  it.each([
    ["the end of an EDN map", `${edn}ype :invoke, :f :read, :value nil}\n`],
    ["the last characters of an EDN map", `${edn}il}\n`],
    ["an unclosed EDN vector", `[${edn}`],
    ["JSON after EDN", edn + json],
    ["EDN after JSON", json + edn],
    ["EDN after a log", log + edn],
    ["a log after JSON", json + log],
    ["a misspelt type", `${json}{"process":1,"type":"invok","f":"read"}\n`],
    ["a duplicate field", `${json}{"process":1,"type":"invoke","f":"write","value":1,"value":2}\n`],
    ["operations inside a field", `${json}{"history":[${asJson(good[0]!)}]}\n`],
    ["a misspelt type in a log", `${log}jepsen.util - 1\t:okk\t:read\t4\n`],
    ["a log line without a value", `${log}jepsen.util - 1\t:invoke\t:read\n`],
    ["two log lines run together", `${log}jepsen.util - :nemesis\t:info\t:sjepsen.util - 1\t:invoke\t:read\tnil\n`],
    ["a possibly truncated number", `${log}1\t:invoke\t:read\tnil\n1\t:ok\t:read\t45`],
    ["a truncated prefix", `${log}jepsen.ut`],
  ])("with %s is undecided in every output", async (_, text) => {
    const run = await runHistory(text, ["--svg", "h.svg", "--junit", "h.xml"]);
    expect(run.exit).toBe(151);
    expect(run.output).toMatch(/^\? the check of h as a register is inconclusive/);
    expect(run.files.get("h.svg")).toContain("h was not shown to be linearizable");
    const cases = readXml(String(run.files.get("h.xml"))).children.flatMap(({ children }) => children);
    expect(cases.filter(({ name, children }) => name === "testcase" && children.length === 0)).toEqual([]);
    expect(JSON.parse((await runHistory(text, ["--json"])).output).results[0].verdict).toBe("unknown");
  });

  it.each([
    ["JSON", `${json}{"value":${"[".repeat(200_000)}`],
    ["EDN", `${edn}{:value ${"[".repeat(200_000)}`],
    ["a log", `${log}1\t:invoke\t:write\t${"[".repeat(200_000)}\n`],
  ])("is rejected when nested too deeply in %s", async (_, text) => {
    expect(await runHistory(text)).toMatchObject({
      exit: 151,
      text: expect.stringContaining("nested deeper than the limit"),
    });
  });
});

describe("a history in which nothing completed", () => {
  it.each(["info", "fail"])("is undecided when every operation ends with %s", async (type) => {
    const run = await runHistory(event("invoke", "write", "1") + event(type, "write", "1"));
    expect(run).toMatchObject({ exit: 3, text: expect.stringContaining("no operation completed") });
  });
});

describe("integers beyond 2^53", () => {
  const [a, b] = ["36893488147419103233", "36893488147419103234"];
  const write = (key: string, value: string) => [`{"kind":"put","key":${key},"value":${value}}`] as const;
  const get = (key: string, value: string) => [`{"kind":"get","key":${key}}`, value] as const;
  const counter = (total: string) =>
    op("add", "9007199254740991") + op("add", "2") + op("add", a) + op("add", `-${a}`) + op("read", "nil", total);
  const spec =
    "theory T\nobject Twice {\n state n: Int = 1\n op times(by: Int) { n := n * by }\n op read(): Int { return n }\n}";

  it.each<[string, string, number, string[]?]>([
    ["values differ", calls(write("1", `[${a}]`), write("1", `[${b}]`), get("1", `[${a}]`)), 12],
    ["keys differ", calls(write(a, "1"), write(b, "2"), get(a, "1")), 0],
    ["processes differ", event("invoke", "write", "1", a) + op("write", "2", "2", b), 0],
    ["--initial is exact", calls(get("1", a)), 0, ["--initial", a]],
    ["--initial differs", calls(get("1", b)), 12, ["--initial", a]],
    ["a counter adds exactly", counter("9007199254740993"), 0],
    ["a counter is off by one", counter("9007199254740992"), 12],
    ["a counter returns its sum", op("add", "1", b), 0, ["--initial", a]],
    ["a set contains them", op("add", a) + op("read", "nil", `#{${b}}`), 12],
    ["an interpreted object is given such an integer", op("times", a), 151, ["--object", "t.spec"]],
    [
      "an interpreted object returns such an integer",
      op("times", "2") + op("read", "nil", a),
      151,
      ["--object", "t.spec"],
    ],
    [
      "an interpreted object computes such an integer",
      op("times", "4000000000") + op("times", "4000000000"),
      151,
      ["--object", "t.spec"],
    ],
  ])("%s", async (_, text, exit, options) => {
    expect((await runHistory(text, options, { files: { "t.spec": spec } })).exit).toBe(exit);
  });

  it("are not blamed for a condition whose comment mentions an overflow", async () => {
    const guarded = spec.replace("n := n * by", "require by < // avoids integer overflow: see above\n 9; n := n * by");
    const run = await runHistory(op("times", "10"), ["--object", "t.spec"], { files: { "t.spec": guarded } });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining("not linearizable") });
  });

  it("that an operation computes are an error, not a linearizability violation", async () => {
    const text = op("times", "4000000000") + op("times", "4000000000");
    const run = (...more: string[]) => runHistory(text, ["--object", "t.spec", ...more], { files: { "t.spec": spec } });
    const { exit, text: printed } = await run();
    expect(exit).toBe(151);
    expect(printed).not.toContain("not linearizable");
    const { results, checks, diagnostics } = JSON.parse((await run("--json")).output);
    expect(results).toEqual([]);
    expect(checks).not.toContainEqual(expect.objectContaining({ verdict: "violated" }));
    expect(diagnostics).toMatchObject([
      { rule: "history-operation", message: expect.stringMatching(/integer overflow: .* up to 9007199254740991$/) },
    ]);
  });

  it("are not blamed for a violation among small integers", async () => {
    const text = op("times", "4000000000") + op("read", "nil", "3");
    const run = await runHistory(text, ["--object", "t.spec"], { files: { "t.spec": spec } });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining("not linearizable") });
  });

  it("keep their digits in JSON and in the hint", async () => {
    const [result] = JSON.parse((await runHistory(calls(get(a, b)), ["--json"])).output).results;
    expect([result.partitions[0].key, result.firstValue.value]).toEqual([a, b]);
    expect((await runHistory(calls(get(a, b)))).text).toContain(`--initial ${b}`);
  });
});

it("writes well-formed SVG for values with any characters", async () => {
  const { files } = await runHistory(op("write", '"a\\uffff\\ufffe\\u0001\\ud800<b"'), ["--svg", "h.svg"]);
  expect(files.get("h.svg")).toContain("&lt;b");
  expect(String(files.get("h.svg"))).not.toMatch(/[\ufffe\uffff\p{Cs}]|[^\P{Cc}\n]/u);
});
