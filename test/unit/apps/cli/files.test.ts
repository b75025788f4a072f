/** Tests files that are not UTF-8 text, and the suggestions for misspelled paths and subcommands. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { subcommands } from "../../../../src/apps/cli/commands/index.ts";
import { expandPaths, readSource, subcommandNames } from "../../../../src/host/files.ts";
import { createFakeHost } from "./fake-host.ts";

const model = "model Small\nstate x: 0..3 = 0\n";

/** Returns the text of a file with these bytes, or the diagnostic if it is rejected. */
function read(bytes: Uint8Array): string {
  const result = readSource(createFakeHost(new Map([["a.spec", bytes]])), "a.spec");
  return "source" in result ? result.source.text : `${result.diagnostic.rule}: ${result.diagnostic.message}`;
}

function swapped(bytes: Buffer): Buffer {
  return Buffer.from(bytes).swap16();
}

test("UTF-16 with a BOM is read in both byte orders", () => {
  const marked = Buffer.from(`\ufeff${model}`, "utf16le");
  for (const bytes of [marked, swapped(marked)]) expect(read(bytes)).toBe(model);
  expect(read(marked.subarray(0, -1))).toBe("not-text: `a.spec` is not valid UTF-16LE");
});

test("UTF-8 is read with or without a BOM, and other bytes are rejected", () => {
  expect(read(Buffer.from(model))).toBe(model);
  expect(read(Buffer.from(`\ufeff${model}`))).toBe(model);
  expect(read(Buffer.from("model 名字\n"))).toBe("model 名字\n");
  expect(read(Buffer.from([0x6d, 0xe9, 0x0a]))).toBe("not-text: `a.spec` is not valid UTF-8");
  expect(read(Buffer.from(Array.from({ length: 600 }, (_, at) => (at * 37) % 256)))).toMatch(
    /^not-text: .* is not valid UTF-8/,
  );
});

test("JSON is text, whichever characters its strings have", () => {
  const json = JSON.stringify("\u007f\u0085\ufffd\0".repeat(20));
  expect(read(Buffer.from(json))).toBe(json);
});

test("a huge model is refused before it is decoded", () => {
  expect(read(Buffer.alloc(13e6))).toBe("file-size: `a.spec` is larger than the limit of 4 million characters");
});

test.each(["a", "long".repeat(8), "long".repeat(20)])("a suggestion does not depend on the folder %s", (folder) => {
  const host = createFakeHost(new Map([[`${folder}/counter.spec`, model]]));
  const hintFor = (name: string) => expandPaths(host, [join(folder, name)]).diagnostics[0]?.hint;
  expect(hintFor("cuonter.spec")).toBe(`did you mean \`${join(folder, "counter.spec")}\`?`);
  expect(hintFor("nowhere.spec")).toBeUndefined();
});

test("every subcommand name is a candidate for spelling suggestions", () => {
  expect([...subcommandNames].sort()).toEqual([...subcommands.keys()].sort());
});
