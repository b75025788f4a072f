/**
 * Stored searches and traces need the text that each bundled `.spec` file had in their release. So a file is copied to
 * `released` before it is edited, moved or deleted. `test/compat/fixtures/RELEASE/files.json` has each release's digests.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import type { Library } from "../../src/language/ir/index.ts";
import { parseBundledPath, releasedPath, releasesWithVariants } from "../../src/language/ir/program/released-texts.ts";
import { releases } from "../compat/releases.ts";

type Digests = Readonly<Record<string, string>>;

const digestOf = (text: string): string =>
  createHash("sha256").update(text.replaceAll("\r\n", "\n")).digest("hex").slice(0, 16);

const newest = releasesWithVariants.at(-1)!;

function copyCommand(file: string): string {
  const copy = `released/${newest}/${file}`;
  return `mkdir -p ${posix.dirname(copy)} && git show ${newest}:${file} > ${copy}`;
}

/** `texts` has the `.spec` files by path, and `shipped` the digests of each release. */
function problemsOf(texts: ReadonlyMap<string, string>, shipped: ReadonlyMap<string, Digests>): readonly string[] {
  const library: Library = { resolve: (use) => use, load: (path) => (texts.has(path) ? { failed: false } : undefined) };
  const problems = new Set<string>();
  for (const [release, digests] of shipped)
    for (const [file, recorded] of Object.entries(digests)) {
      const kept = file.startsWith("released/") ? file : releasedPath(file, release, library);
      const text = texts.get(kept);
      if (text !== undefined && digestOf(text) === recorded) continue;
      problems.add(
        kept.startsWith("released/")
          ? `${kept} is missing, or is not the text of its release. Restore it.`
          : `${file} was edited, moved or deleted. Keep its released text: ${copyCommand(file)}`,
      );
    }
  for (const path of texts.keys()) {
    if (!path.startsWith("released/") || path in shipped.get(newest)!) continue;
    const { release, file = "" } = parseBundledPath(path) ?? {};
    if (release !== newest || !shipped.get(newest)![file])
      problems.add(`${path} is not a file of the last release, ${newest}. Remove it.`);
  }
  return [...problems];
}

it("the text of every released file is kept", () => {
  const texts = new Map(
    ["examples", "models", "released", "spec"].flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(".spec"))
        .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
        .map((path) => [path, readFileSync(path, "utf8")] as const),
    ),
  );
  const digestsOf = (one: string): Digests =>
    JSON.parse(readFileSync(`test/compat/fixtures/${one}/files.json`, "utf8"));
  // 7ab3765 had no checkpoints, so its texts may differ from ours in comments and checks.
  expect(problemsOf(texts, new Map(releasesWithVariants.slice(1).map((one) => [one, digestsOf(one)])))).toEqual([]);
});

it("the linker knows every release after the first, which had no variants", () => {
  expect(releasesWithVariants).toEqual(releases.slice(1));
});

describe("the rule", () => {
  const [file, kept, earlier] = ["models/a.spec", `released/${newest}/models/a.spec`, "released/7ab3765/models/a.spec"];
  const shipped = new Map([[newest, { [file]: digestOf("model A\n"), [earlier]: digestOf("model Old\n") }]]);
  const command = `mkdir -p released/${newest}/models && git show ${newest}:${file} > ${kept}`;

  function problemsAfter(edits: Record<string, string | undefined>): readonly string[] {
    const all = Object.entries({ [file]: "model A\n", [earlier]: "model Old\n", ...edits });
    return problemsOf(new Map(all.flatMap(([path, text]) => (text ? [[path, text]] : []))), shipped);
  }

  it.each([
    ["a new file", { "models/b.spec": "model B\n" }],
    ["other line endings", { [file]: "model A\r\n" }],
    ["an edit with a copy", { [file]: "model B\n", [kept]: "model A\n" }],
    ["a deletion with a copy", { [file]: undefined, [kept]: "model A\n" }],
  ])("allows %s", (_title, edits) => {
    expect(problemsAfter(edits)).toEqual([]);
  });

  it.each([
    ["a new comment without a copy", { [file]: "model A // a\n" }, command],
    ["a move without a copy", { [file]: undefined, "models/b.spec": "model A\n" }, command],
    ["a deletion without a copy", { [file]: undefined }, command],
    ["a copy of the edited text", { [file]: "model B\n", [kept]: "model B\n" }, "not the text of its release"],
    ["an edit of an earlier text", { [earlier]: "model New\n" }, "not the text of its release"],
    ["the deletion of an earlier text", { [earlier]: undefined }, "is missing"],
    ["a copy of a file that is not released", { [`released/${newest}/models/b.spec`]: "model B\n" }, "Remove it"],
    ["a copy in the folder of an earlier release", { "released/e7064343/models/a.spec": "model A\n" }, "Remove it"],
  ])("refuses %s", (_title, edits, advice) => {
    expect(problemsAfter(edits)).toEqual([expect.stringContaining(advice)]);
  });
});
