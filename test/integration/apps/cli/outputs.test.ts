/** Tests that an output never replaces a file of another kind, for every option in the table. */
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { type FileKind, optionsOf, optionTable } from "../../../../src/base/options/index.ts";
import { disk } from "../../../../src/host/host.ts";
import { dataFileCheck, refusalOfFile } from "../../../../src/host/outputs.ts";
import { explore, prove } from "../../../../src/index.ts";
import { project } from "../../../e2e/editors/project.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const header = `{"trace":"lockstep/1","model":"One","constants":{},"nodes":["p"],"logged":{"variables":[],"args":true,"msg":false,"pre":false,"faults":true},"order":["lines"]}`;
const inputs = {
  "one.spec": "model One\nprocess P as p {\n  durable n: 0..1 = 0\n  action go { n := 1 }\n}\nterminal when True\n",
  "bad.spec": "model Bad\nstate n: 0..1 = 0\naction go { n := 1 }\ninvariant Zero: n = 0\n",
  "wrong.mjs":
    'export default { model: "one.spec", processes: { P: { recover: () => ({ n: 0 }), step: () => ({ state: { n: 7 } }) } } };',
  "race.mjs": "export default { nodes: { a: async () => 1 }, atEnd: () => false };",
  "node.jsonl": `${header}\n{"node":"p","i":1,"action":"go"}\n`,
  "history.jsonl":
    '{"process":1,"type":"invoke","f":"write","value":1}\n{"process":1,"type":"ok","f":"write","value":1}\n',
};
/** Files of users and of other tools, in the formats that Lockstep writes. */
const foreign = [
  '<!doctype html>\n<html lang="en">\n<meta charset="utf-8">\n<title>Lockstep</title>\n<p>My notes',
  '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="vitest tests"></testsuites>',
  '<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"><title>Logo</title></svg>',
  '{ "version": "2.1.0", "runs": [{ "tool": { "driver": { "name": "ESLint" } } }] }',
  '{ "#meta": { "format": "ITF", "description": "Created by Quint" }, "states": [] }',
  "TN:\nSF:src/index.js\nend_of_record\n",
  "TN:unit\nSF:src/a.c\nend_of_record\n",
  '/**\n * Saved by Lockstep. This test fails:\n */\ntest("saved", f);\nfor (const n of all) {\n  test(n, g);\n}\n',
  'import { test } from "node:test";\n',
  '/**\n * Saved by Lockstep. This test fails until the code is fixed:\n */\ntest("saved", f);\ntest("mine", g);\n',
  inputs["node.jsonl"],
  inputs["one.spec"],
];

let folder: string;
beforeEach(() => {
  folder = project(inputs);
});
const at = (name: string) => join(folder, name);
const read = (name: string) => fs.readFileSync(at(name), "utf8");

/** A word that starts with `@` is a path in the test's folder. */
async function run(line: string) {
  const host = { ...createFakeHost(new Map(), { columns: 1000 }), ...disk, packageFolder: process.cwd() };
  const exit = await main(
    line.split(" ").map((word) => word.replace(/@/, `${folder}/`)),
    host,
  );
  return { exit, text: host.written.map(({ text }) => text.replaceAll(`${folder}/`, "")).join("") };
}

const rows = Object.keys(optionTable).flatMap((command) =>
  Object.values(optionsOf(command)).map((spec) => ({ command, long: /--[\w-]+/.exec(spec.flag ?? "")?.[0], ...spec })),
);
const folderKinds = ["site", "queries", "logs"];
const outputs = rows.filter(({ writes }) => writes && writes !== "state");

it("every option that names a path says whether it is read or written", () => {
  const unmarked = rows.filter(
    ({ flag = "", library, reads, writes }) =>
      (/[<[](file|folder|dir|path)/.test(flag) || library?.expected === "a path or a file URL") && !reads && !writes,
  );
  // These folders are only searched.
  expect(unmarked.map(({ flag }) => flag)).toEqual(["--models <folder>", "--protocols <folder>"]);
});

it.each(outputs)("`$command $long` keeps every other file, before it reads its input", async (row) => {
  const operands = { conform: "@no.spec @no.log", code: "@no.mjs --model @no.spec" }[row.command] ?? "@no.spec";
  for (const text of foreign) {
    fs.writeFileSync(at("mine"), text);
    expect(await run(`${row.command} ${operands} ${row.long}=@mine`)).toEqual({
      exit: 151,
      text: expect.stringMatching(
        new RegExp(`^error.*\`${row.long}\`: refusing to overwrite \`mine\`, which is not a`),
      ),
    });
    expect(read("mine")).toBe(text);
  }
});

describe("an earlier output", () => {
  const writers: readonly (readonly [FileKind, string, number])[] = [
    ["html", "@bad.spec --html", 12],
    ["junit", "@bad.spec --junit", 12],
    ["sarif", "@bad.spec --sarif", 12],
    ["counterexample", "@bad.spec --trace-out", 12],
    ["lcov", "@one.spec --coverage", 0],
    ["svg", "history @history.jsonl --object register --svg", 0],
    ["failure", "explore @race.mjs --trace-out", 12],
    ["test", "compare @wrong.mjs --test-out", 12],
    ["types", "types @one.spec --out", 0],
    ["types", "types @one.spec --mapping --out", 0],
    ["merged log", "merge @node.jsonl --out", 0],
    ["simulated log", "simulate @wrong.mjs --seed 1 --trace-out", 12],
  ];
  const kinds = [...new Set(writers.map(([kind]) => kind))];

  it("is tested for every kind", () => {
    const written = outputs.flatMap(({ writes }) => (folderKinds.includes(writes!) ? [] : writes));
    expect(new Set(kinds)).toEqual(new Set(written));
  });

  it.each(writers)(
    "of the kind %s (`%s`) is replaced only by that kind",
    { tags: "slow" },
    async (kind, line, exit) => {
      fs.writeFileSync(at("out"), "");
      for (const _ of ["over an empty file", "over its own output"])
        expect(await run(`${line}=@out`)).toEqual({ exit, text: expect.not.stringContaining("refusing") });
      const accepting = () => kinds.filter((one) => !refusalOfFile(at("out"), one, disk));
      expect(accepting()).toEqual([kind]);
      fs.writeFileSync(at("out"), read("out").replaceAll("\n", "\r\n"));
      expect(accepting()).toEqual([kind]);
    },
  );

  it.each([
    ["counterexample", /\.itf\.json$/],
    ["failure", /explore.failures.*\.json$/],
    ["merged log", /traces.trace\.jsonl$/],
  ] as const)("of the kind %s from any release is recognized", (kind, pattern) => {
    const names = fs.readdirSync("test/compat/fixtures", { recursive: true, encoding: "utf8" });
    const paths = names.filter((name) => pattern.test(name)).map((name) => join("test/compat/fixtures", name));
    expect(paths).not.toEqual([]);
    expect(paths.filter((path) => refusalOfFile(path, kind, disk))).toEqual([]);
  });

  it("is kept if it is an input", async () => {
    await run("merge @node.jsonl --out @all.jsonl");
    fs.symlinkSync("all.jsonl", at("link"));
    const refused = { exit: 151, text: expect.stringContaining("which is an input of this run") };
    expect(await run("merge @all.jsonl --out @link")).toEqual(refused);
    await run("@bad.spec -w 1 --trace-out @t.json");
    expect(await run("--replay @t.json --trace-out @t.json")).toEqual(refused);
  });
});

it("keeps the first log if the shell makes it the output", async () => {
  fs.copyFileSync(at("node.jsonl"), at("other.jsonl"));
  for (const start of ["conform @one.spec --html", "merge --out"])
    expect([(await run(`${start} @node.jsonl @other.jsonl`)).exit, read("node.jsonl")]).toEqual([
      151,
      inputs["node.jsonl"],
    ]);
});

it("refuses two outputs with one file, under any name", async () => {
  fs.symlinkSync(".", at("here"));
  fs.symlinkSync("new/report", at("link"));
  for (const other of ["new/report", "here/new/report", "link"])
    expect(await run(`@one.spec --junit @new/report --sarif @${other}`)).toEqual({
      exit: 151,
      text: expect.stringMatching(/^error.*`--junit` would write to the same file as `--sarif`/),
    });
  expect(fs.existsSync(at("new"))).toBe(false);
});

it("refuses a folder, and still writes the other reports", async () => {
  expect(await run("@one.spec --junit @. --sarif @r.sarif")).toMatchObject({ exit: 151 });
  expect(read("r.sarif")).toContain("which is a folder");
});

it.skipIf(process.platform === "win32")("writes through a link, to a device and to a named pipe", async () => {
  expect((await run("@one.spec --junit /dev/null --sarif /dev/null")).exit).toBe(0);
  fs.symlinkSync("real.xml", at("link"));
  execFileSync("mkfifo", [at("pipe")]);
  const reader = fs.openSync(at("pipe"), fs.constants.O_RDONLY | fs.constants.O_NONBLOCK);
  for (const _ of [1, 2]) expect((await run("@one.spec --junit @link --sarif @pipe")).exit).toBe(0);
  expect([fs.readlinkSync(at("link")), read("real.xml"), fs.readFileSync(reader, "utf8")]).toEqual([
    "real.xml",
    expect.stringContaining("<testsuites"),
    expect.stringContaining('"runs"'),
  ]);
  fs.closeSync(reader);
});

it("keeps a user's file among saved queries, in the command and in the library", async () => {
  fs.writeFileSync(at("One.default.Claim.go.smt2"), "; my experiment\n");
  const message = /refusing to overwrite `.*One.default.Claim.go.smt2`/s;
  expect(await run("prove @no.spec --smt2 @.")).toEqual({ exit: 151, text: expect.stringMatching(message) });
  await expect(prove(at("no.spec"), { smt2: folder })).rejects.toThrow(/refusing to overwrite/);
});

it("keeps a user's page in the folder of an earlier site", { tags: "slow" }, async () => {
  for (const _ of [1, 2]) expect((await run("view @one.spec --out @site")).exit).toBe(0);
  fs.writeFileSync(at("site/index.html"), "<p>Mine");
  expect([(await run("view @one.spec --out @site")).exit, read("site/index.html")]).toEqual([151, "<p>Mine"]);
});

it.each(["html", "traceOut"])("`explore` rejects a user's file for `%s` before it runs any code", async (option) => {
  let runs = 0;
  const system = { nodes: { a: async () => runs++ }, atEnd: () => false };
  for (const path of [at("one.spec"), pathToFileURL(at("one.spec"))])
    await expect(explore({ ...system, [option]: path })).rejects.toThrow(`\`${option}\`: refusing to overwrite`);
  expect([runs, read("one.spec")]).toEqual([0, inputs["one.spec"]]);
});

it("a cluster's shell replaces only its own data, or the same text", () => {
  const check = dataFileCheck(disk);
  expect(check(at("one.spec"), "rows\n")?.message).toContain("refusing to overwrite");
  expect(check(at("out.txt"), "rows\n")).toBeUndefined();
  fs.writeFileSync(at("out.txt"), "rows\n");
  expect(check(at("out.txt"), "more rows\n")).toBeUndefined();
  expect(dataFileCheck(disk)(at("out.txt"), "rows\n")).toBeUndefined();
  expect(dataFileCheck(disk)(at("out.txt"), "rows\nand more\n")).toBeDefined();
});
