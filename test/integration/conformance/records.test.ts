/** Tests the child process that decodes files of records, and that nothing else loads its libraries. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { decodeInChild } from "../../../src/conformance/records/index.ts";

const content = readFileSync("test/fixtures/stream-formats/wide.parquet");
const file = { path: "a.parquet", content, format: "parquet", required: ["key"], optional: ["other"] } as const;

it("returns the wanted fields with their places", () => {
  expect(decodeInChild("dist/record-decoder.js", file)).toEqual({
    records: [2n ** 53n + 1n, 2n ** 63n - 1n, -(2n ** 63n)].map((key, at) => ({
      place: `a.parquet: record ${at + 1}`,
      fields: { key },
    })),
  });
});

it.each([
  ["for (;;);", 0.2, "was stopped after 0.2 s"],
  ["process.exit(134);", undefined, "crashed"],
])("reports a decoder that runs `%s`", (code, seconds, outcome) => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-records-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "decoder.js"), code);
  expect(decodeInChild(join(folder, "decoder.js"), file, seconds).problem).toBe(
    `a.parquet: the file is damaged or too large: its decoder ${outcome}`,
  );
});

it("has the only bundle with the libraries", () => {
  const scripts = readdirSync("dist", { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".js"));
  const hasLibrary = (name: string) =>
    /node_modules\/(avsc|csv-parse|hyparquet)/.test(readFileSync(`dist/${name}`, "utf8"));
  expect(scripts.filter(hasLibrary)).toEqual(["record-decoder.js"]);
});
