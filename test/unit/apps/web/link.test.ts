/** Tests the encoding of shared links, and the handling of corrupt or malicious ones. */
import { deflateSync } from "node:zlib";
import { expect, it } from "vitest";
import {
  linkVersion,
  packContent,
  readLink,
  unpackContent,
  validateVersion,
  writeLink,
} from "../../../../src/apps/web/app/link.ts";

const file = "模型/a b&c.spec";
const files = new Map([
  [file, "model M // ∀ 😀\n"],
  ["__proto__", ""],
]);
const content = {
  files,
  overrides: { set: ["N=2"], fault: [] },
  trace: { name: "a.itf.json", text: "{}", model: "M" },
  watched: ["n + 1"],
};
const unpack = (json: string, v?: string) =>
  unpackContent({ v, file: "a", text: deflateSync(json).toString("base64url") });

it("round-trips the content, the check and the step", async () => {
  const link = { v: linkVersion, file, check: "M.三", at: "1.2.7", text: await packContent(content) };
  expect(readLink(new URL(writeLink(link), "https://example.org").hash)).toEqual(link);
  expect(await unpackContent(link)).toEqual(content);
});

it("is rejected wherever it is truncated or altered", async () => {
  const text = await packContent(content);
  for (let at = 0; at < text.length - 1; at += 7)
    for (const wrong of [text.slice(0, at), text.slice(0, at) + (text[at] === "A" ? "z" : "A") + text.slice(at + 1)])
      expect(await unpackContent({ v: linkVersion, file, text: wrong })).toMatch(/corrupt/);
});

it.each(["null", "{}", "[1]", '[["a",1]]', '[["b",""]]', '[["a",""],[{},""]]', '[["a",""],["\\u202e",""]]'])(
  "is rejected if it contains %s",
  async (json) => expect(await unpack(json)).toMatch(/corrupt/),
);

it.each([
  '"overrides":{"set":"N=1"}',
  '"overrides":{"fault":[1]}',
  '"trace":{"name":"a"}',
  '"trace":0',
  '"watched":[{}]',
])("is rejected if it has %s", async (field) =>
  expect(await unpack(`{"files":[["a",""]],${field}}`, "2")).toMatch(/corrupt/),
);

it("is not unpacked beyond a megabyte", async () => {
  expect(await unpack(`[["a","${" ".repeat(5e6)}"]]`)).toMatch(/more than a megabyte/);
});

it("rejects a newer format version, and treats a link without a version as version 1", () => {
  expect(validateVersion(readLink("#file=a.spec"))).toBeUndefined();
  expect(validateVersion(readLink(writeLink({ file: "a.spec", v: linkVersion })))).toBeUndefined();
  expect(validateVersion(readLink("#file=a.spec&v=3"))).toContain("format version 3");
});
