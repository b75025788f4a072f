/**
 * The package still has every declaration of the models, theories and examples that a release shipped: in the current
 * file, or else in `released`. Each `declarations.json` has the digests of that release's files.
 */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createLibrary } from "../../src/host/files.ts";
import { disk } from "../../src/host/host.ts";
import { releasedPath, releasesWithVariants } from "../../src/language/ir/program/released-texts.ts";
import { createSession } from "../e2e/docs/session.ts";
import { digestOfDeclarations } from "./declarations.ts";
import { releases } from "./releases.ts";

const library = createLibrary({ ...disk, packageFolder: "." });

it("falls back to every release after the first, which had no variants", () => {
  expect(releasesWithVariants).toEqual(releases.slice(1));
});

it.each(releasesWithVariants)("no file has lost, changed or gained a declaration since %s", (release) => {
  const recorded = JSON.parse(readFileSync(`test/compat/${release}/declarations.json`, "utf8"));
  const changed = Object.keys(recorded).filter(
    (file) =>
      !disk.kind(file) ||
      digestOfDeclarations(readFileSync(releasedPath(file, release, library), "utf8")) !== recorded[file],
  );
  expect(
    changed,
    `users' variants depend on these files; keep their released text in released/${releases.at(-1)}`,
  ).toEqual([]);
});

it("every released text compiles with the files of its release", async () => {
  const files = readdirSync("released", { recursive: true, encoding: "utf8" }).filter((name) =>
    /models.*\.spec$/.test(name),
  );
  expect(files).not.toEqual([]);
  for (const file of files)
    expect(await createSession().run(["types", `released/${file}`]), file).toMatchObject({ code: 0 });
});

describe("the digest", () => {
  const text =
    "model M\nparam N = 2\ndefine size(a: Int) = a + N\ndefine R = size(1)\ncheck default { } expect holds\n";

  it.each([
    ["a lost declaration", "define R = size(1)\n", ""],
    ["a new name, which a variant may have declared", "define R", "param Users = 1\ndefine R"],
    ["another signature", "a: Int", "a: Int, b: Int"],
    ["another body", "a + N", "a - N"],
    ["another default", "N = 2", "N = 3"],
  ])("changes with %s", (_title, before, after) => {
    expect(digestOfDeclarations(text.replace(before, after))).not.toBe(digestOfDeclarations(text));
  });

  it("ignores comments, citations and checks", () => {
    const edited = text.replace("model M", '/// A model.\nmodel M cites "a", "b"').replace("{ }", "{ N = 3 }");
    expect(digestOfDeclarations(edited)).toBe(digestOfDeclarations(text));
  });
});
