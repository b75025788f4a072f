/** Tests what depends on the user's shell: patterns in arguments, and printed commands and paths that are copied. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { shellQuote } from "../../../../src/base/options/index.ts";
import { filesBelow } from "../../../../src/host/files.ts";
import { disk } from "../../../../src/host/host.ts";
import { expandPattern } from "../../../../src/host/path-pattern.ts";
import { wrap } from "../../../../src/output/report/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const model = (value: number): string =>
  `model A\nstate x: 0..1 = ${value}\ninvariant Low: x = 0\nterminal when True\n`;
const good = ["w/a1.spec", "w/a2.spec", "w/.hidden.spec", "w/[id]/c.spec", "w/node_modules/d.spec"];
const createHost = () =>
  createFakeHost(
    new Map([...good.map((path) => [path, model(0)] as const), ["w/my (new)/b.spec", model(1)], ["w/run.jsonl", "{}"]]),
  );

async function run(line: string) {
  const host = createHost();
  let text = "";
  const errors = { ...host.errors, write: (part: string) => (text += part) };
  return { exit: await main(line.split(" "), { ...host, errors }), text, files: host.files };
}

it.each([
  ["w/*.spec", ["w/a1.spec", "w/a2.spec"]],
  ["w/?[!1].spec", ["w/a2.spec"]],
  ["w/.*", ["w/.hidden.spec"]],
  ["w/[id]/*", ["w/[id]/c.spec"]],
  ["w/my (*)/b.spec", ["w/my (new)/b.spec"]],
  ["w/**/?.spec", ["w/[id]/c.spec", "w/my (new)/b.spec"]],
  ["w/[z-a]*", []],
])("expands %s", (pattern, paths) => expect(expandPattern(createHost(), pattern).paths).toEqual(paths));

it("visits a folder once, although links lead back to it", () => {
  const root = mkdtempSync(join(tmpdir(), "lockstep-cycles-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ["a", "b"]) {
    mkdirSync(join(root, name));
    symlinkSync("..", join(root, name, "up"));
  }
  const file = join(root, "a/m.spec");
  writeFileSync(file, "");
  expect(expandPattern(disk, join(root, "**/*.spec")).paths).toEqual([file]);
  expect(filesBelow(disk, root, () => true).files).toEqual([file]);
});

it("reports a folder that may hide a match", () => {
  const host = createHost();
  const list: typeof host.list = (path, onFailure) => {
    if (path === "w/[id]") onFailure?.("access is denied");
    return host.list(path);
  };
  expect(expandPattern({ ...host, list }, "w/**/*.spec").diagnostics).toMatchObject([{ rule: "unreadable-file" }]);
});

it.each([
  ["w/*.spec", 0],
  ["w/**/*.spec", 12],
  ["eval w/*1.spec 2*3", 0],
  ["eval w/*.spec 1", 151],
])("`%s` exits with %i", async (line, exit) => expect(await run(line)).toMatchObject({ exit }));

it.each([
  ..."prove view fmt show eval explore types compare simulate cluster --replay".split(" "),
  "w/a1.spec",
  "conform w/a1.spec w/run.jsonl",
  "conform w/a1.spec w/run.jsonl --map",
  "code --model w/a1.spec",
  "merge --out all.jsonl",
  "history --object kv",
])("`%s` rejects a pattern that matches nothing", async (line) => {
  expect(await run(`${line} w/z*`)).toMatchObject({ exit: 151, text: expect.stringContaining("matches `w/z*`") });
});

it.each([
  ["C:\\models\\a.spec", "C:\\models\\a.spec"],
  ["my model.spec", '"my model.spec"'],
  ["my models\\", '"my models\\\\"'],
  ['{"a":"b&c"}', '"{""a"":""b&c""}"'],
  ["a%PATH%", '"a"%"PATH"%'],
  ["", '""'],
])("quotes %j for cmd.exe", (text, quoted) => expect(shellQuote(text, "cmd")).toBe(quoted));

it.each([
  "`/var/my own states/lockstep-search/lock.2.aaaaaaaaaaaa`",
  "`my first model.spec`",
  "C:\\Program Files (x86)\\Ann Lee\\my model.spec:3:1",
  "app/[id]/date=1,2/a-long-name.ts:12",
  "`npx lockstep explain --help`",
])("never wraps %s", (whole) => {
  for (let width = 8; width < 70; width++)
    expect(wrap(`first look at ${whole}, and then go on`, width).join("\n")).toContain(whole);
});

it("keeps the place of a heading whole", () => {
  expect(wrap("0 steps    My Models/lock.spec:4", 24).at(-1)).toContain("My Models/lock.spec:4");
});
