/** Tests that a cluster reports oversized messages, and refuses invalid data files and changed parameters. */
// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { readDataFile } from "../../../../src/conformance/cluster/clients/data-file.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const cwd = mkdtempSync(join(tmpdir(), "lockstep-refusals-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
function write(name: string, content: string | Buffer): string {
  writeFileSync(join(cwd, name), content);
  return join(cwd, name);
}
write(
  "pair.spec",
  `model Pair
param Shards = 2
param Pause = 1
process Server as s[1..2] {
  volatile n: 0..Shards = 0
  action reset { n := 0 }
}
`,
);
write(
  "index.mjs",
  `const step = (state, { type, from }) => {
  if (type === "dump") return { send: { type: "page", to: from, text: "x".repeat(2 ** 18) } };
  if (type === "move") return { send: { type: "copy", to: "s2", text: "x".repeat(2 ** 26) } };
};
const commands = {
  read: { usage: "read FILE", help: "reads", *run([file], client) { return client.readFile(file); } },
  save: { usage: "save FILE", help: "writes", *run([file], client) { client.writeFile(file, "saved"); return "ok"; } },
};
export default { model: "pair.spec", tunable: ["Pause"], commands, processes: { Server: { recover: () => ({ n: 0 }), step, inputs: () => [{ type: "dump" }, { type: "move" }] } } };
`,
);
const cluster = (script: string, ...options: string[]) =>
  runProgram(["cluster", ".", "--do", script, ...options], { cwd });

it.each([
  ["dump s1", /s1 cannot send `page` to \S+: it has 262\d{3} bytes, and the limit is 262144/],
  ["heal; move s1", /s1 cannot send `copy` to s2: it has 67108\d{3} bytes, and the limit is 67108864/],
])("reports the oversized message of `%s`", async (script, report) => {
  const { exit, output, errors } = await cluster(script);
  expect([exit, errors, output]).toEqual([3, "", expect.stringMatching(report)]);
});

it("opens a data folder only with its parameters, except for tunable ones", async () => {
  const open = (setting: string) => cluster("wait 0", "--data", "data", "--set", setting);
  const refusal = (text: string) => ({ exit: 151, errors: expect.stringContaining(text) });
  expect(await open("Shards=2")).toMatchObject({ exit: 0, errors: "" });
  expect(await open("Shards=4")).toMatchObject(refusal("was written with Shards=2, not Shards=4"));
  expect(await open("Pause=5")).toMatchObject({ exit: 0 });
  write("data/s1/parameters.json", "{");
  expect(await open("Shards=2")).toMatchObject(refusal("parameters.json` is damaged"));
});

it("refuses a data file that is not UTF-8, with its line", async () => {
  write("latin1.txt", Buffer.from("tea\ncafé\n", "latin1"));
  expect(await cluster("read latin1.txt")).toMatchObject({
    exit: 1,
    errors: expect.stringContaining("`latin1.txt`: line 2 is not UTF-8"),
  });
});

it("reads a data file in every encoding of the input layer", () => {
  const text = "tea\r\ncafé \ufffd";
  for (const bytes of [text, `\ufeff${text}`, Buffer.from(`\ufeff${text}`, "utf16le"), gzipSync(text)])
    expect(readDataFile(write("valid.txt", bytes))).toBe(text);
});

it("does not let a command overwrite an input of the run", async () => {
  write("input.txt", "kept");
  const { errors, answers } = await cluster(
    "read input.txt; save input.txt; save pair.spec; save new.txt; save new.txt; read input.txt",
  );
  expect(errors.match(/refusing to overwrite/g)).toHaveLength(2);
  expect(answers).toEqual(["kept", "ok", "ok", "kept"]);
});
