/**
 * Tests that `check merge` reads through the input layer, and that the `end` line it writes does not hide damage in its
 * inputs.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-merge-"));
afterAll(() => rmSync(folder, { recursive: true }));

const logged = { variables: [], args: true, msg: false, pre: false, faults: true };
const fields = { trace: "lockstep/1", model: "M", constants: {}, nodes: ["a", "b"], logged, order: ["ts"] };
const header = JSON.stringify(fields);
const event = (node: string, time: string): string => `{"node":"${node}","i":1,"action":"x","ts":[${time},${time}]}`;
const [late, early] = [event("a", "1740816000000000002"), event("b", "1740816000000000001")];

async function merge(a: string | Uint8Array) {
  const out = join(folder, "out.jsonl");
  const b = `${JSON.stringify(fields, null, 2)}\n${early.replaceAll(',"', ',\n  "')}\n{"end":{"b":1}}\n`;
  const host = createFakeHost(new Map(Object.entries({ a, b })), { columns: 200 });
  const exit = await main(["merge", "a", "b", "--out", out], host);
  const output = host.written.map(({ text }) => text).join("");
  return { exit, said: output, lines: exit === 0 ? readFileSync(out, "utf8").trimEnd().split("\n").slice(1) : [] };
}

it("merges prefixed and indented files by exact timestamps, and reports skipped lines", async () => {
  const text = ["starting", header, late, '{"end":{"a":1}}'].map((line) => `a-1  | ${line}\r\n`).join("");
  const { lines, said: output } = await merge(Buffer.from(`\ufeff${text}`, "utf16le"));
  expect(lines).toEqual([early, late, '{"end":{"a":1,"b":1}}']);
  expect(output).toContain("a: skipped 1 of 4 lines: 1 plain text (line 1)");
});

it("reports that it omits a truncated last line", async () => {
  expect(await merge(`${header}\n${late}\n{"node":"a","i":2,"ac`)).toMatchObject({
    exit: 0,
    said: expect.stringContaining("a: skipped line 3, which is truncated"),
  });
});

it.each([
  [[header, late, '{"end":{"a":2}}'], "`end` counts 2 events of a, but the file has 1"],
  [[header, '{"end":{}}', late], "unexpected line after `end`"],
  [[header, late, header], "unexpected second header"],
  [[header, late.replace('"i":1', '"i":"1"')], "`i` must be a positive integer"],
  [[header, `{"a":${"[".repeat(1000)}`], "nested deeper than the limit"],
])("rejects a damaged file %#", async (lines, message) => {
  expect(await merge(`${lines.join("\n")}\n`)).toMatchObject({ exit: 151, said: expect.stringContaining(message) });
});
