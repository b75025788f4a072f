/**
 * Released models, theories and example models are frozen, because users' variants and checkpoints depend on their exact
 * text. `test/compat/fixtures/RELEASE/files.json` has the digests of the `.spec` files that a release shipped.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { gainedParameters, type Library } from "../../src/language/ir/index.ts";
import { parseBundledPath, releasedPath, releasesWithVariants } from "../../src/language/ir/program/released-texts.ts";
import { releases } from "../compat/releases.ts";

type Digests = Readonly<Record<string, string>>;

/** An entry of `released/corrections.json`. */
interface Correction {
  readonly file: string;
  /** The last release with the error. */
  readonly release: string;
  /** The digest of the corrected text, so that an entry permits one edit only. */
  readonly digest: string;
  readonly reason: string;
}

const digestOf = (text: string): string =>
  createHash("sha256").update(text.replaceAll("\r\n", "\n")).digest("hex").slice(0, 16);

const newest = releases.at(-1)!;
const guide = 'See "Released models are frozen" in CONTRIBUTING.md.';

const changedAdvice = (file: string, digest: string): string =>
  `${file} is released, and has changed. Restore it, and put new behaviour in a variant in a new file. ` +
  `Only to correct an error, copy its released text to released/${newest}/${file}, and add this entry, with its reason, ` +
  `to released/corrections.json: ${JSON.stringify({ file, release: newest, digest, reason: "" })}. ${guide}`;

/** `texts` has the `.spec` files by path, and `shipped` the digests of each release. */
function problemsOf(
  texts: ReadonlyMap<string, string>,
  shipped: ReadonlyMap<string, Digests>,
  corrections: readonly Correction[],
): readonly string[] {
  const library: Library = { resolve: (use) => use, load: (path) => (texts.has(path) ? { failed: false } : undefined) };
  const digestAt = (path: string): string => digestOf(texts.get(path)!);
  const problems = new Map<string, string>();
  for (const [release, digests] of shipped)
    for (const [file, recorded] of Object.entries(digests)) {
      const kept = parseBundledPath(file)?.release ? file : releasedPath(file, release, library);
      if (!texts.has(file))
        problems.set(file, `${file} is released, and was moved or deleted. Restore it: users name its path. ${guide}`);
      else if (digestAt(kept) === recorded) continue;
      else if (parseBundledPath(kept)?.release)
        problems.set(kept, `${kept} is not the text of its release. Restore it: nothing may edit it. ${guide}`);
      else problems.set(file, changedAdvice(file, digestAt(file)));
    }
  const latest = shipped.get(newest)!;
  for (const path of texts.keys()) {
    if (!path.startsWith("released/") || path in latest) continue;
    const { release = "", file = "" } = parseBundledPath(path) ?? {};
    if (!shipped.get(release)?.[file]) problems.set(path, `${path} is not a file of its release. Remove it. ${guide}`);
    else if (release === newest && texts.has(file)) {
      const digest = digestAt(file);
      const isRecorded = corrections.some(
        (one) => one.file === file && one.release === newest && one.digest === digest && one.reason.trim() !== "",
      );
      if (digest === latest[file]) problems.set(path, `${path} is not needed while ${file} is unchanged. Remove it.`);
      else if (!isRecorded) problems.set(file, changedAdvice(file, digest));
    }
  }
  return [...problems.values()];
}

const texts: ReadonlyMap<string, string> = new Map(
  ["examples", "models", "released", "spec"].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".spec"))
      .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
      .map((path) => [path, readFileSync(path, "utf8")] as const),
  ),
);

it("no released file has changed, moved or gone", () => {
  // The first two releases had no checkpoints, so their texts may differ from ours in comments and checks.
  const shipped = new Map<string, Digests>(
    releases.slice(2).map((one) => [one, JSON.parse(readFileSync(`test/compat/fixtures/${one}/files.json`, "utf8"))]),
  );
  expect(problemsOf(texts, shipped, JSON.parse(readFileSync("released/corrections.json", "utf8")))).toEqual([]);
});

it("a `use` can select every release after the first, which had no variants", () => {
  expect(releasesWithVariants).toEqual(releases.slice(1));
});

it("lists every parameter that a model has gained since one of its released texts", () => {
  const parametersIn = (path: string): readonly string[] => texts.get(path)!.match(/(?<=^param )\w+/gm) ?? [];
  const gained: Record<string, readonly string[]> = {};
  for (const path of texts.keys()) {
    const { release, file } = parseBundledPath(path)!;
    const added = release ? parametersIn(file).filter((name) => !parametersIn(path).includes(name)) : [];
    if (added.length > 0) gained[file] = [...new Set([...(gained[file] ?? []), ...added])];
  }
  expect(gainedParameters).toEqual(gained);
});

describe("the rule", () => {
  const [file, kept, earlier] = ["models/a.spec", `released/${newest}/models/a.spec`, "released/7ab3765/models/a.spec"];
  const shipped = new Map([[newest, { [file]: digestOf("model A\n"), [earlier]: digestOf("model Old\n") }]]);
  const correction: Correction = {
    file,
    release: newest,
    digest: digestOf("model B\n"),
    reason: "The name was wrong.",
  };
  const corrected = { [file]: "model B\n", [kept]: "model A\n" };

  function problemsAfter(edits: Record<string, string | undefined>, corrections: readonly Correction[]): unknown {
    const all = Object.entries({ [file]: "model A\n", [earlier]: "model Old\n", ...edits });
    return problemsOf(new Map(all.flatMap(([path, text]) => (text ? [[path, text]] : []))), shipped, corrections);
  }

  it.each([
    ["a new file", { "models/b.spec": "model B\n" }, []],
    ["other line endings", { [file]: "model A\r\n" }, []],
    ["a recorded correction", corrected, [correction]],
  ])("allows %s", (_title, edits, corrections) => {
    expect(problemsAfter(edits, corrections)).toEqual([]);
  });

  it.each([
    ["a new comment", { [file]: "model A // a\n" }, [], "variant in a new file"],
    ["a move", { [file]: undefined, "models/b.spec": "model A\n" }, [], "moved or deleted"],
    ["a deletion that keeps a copy", { ...corrected, [file]: undefined }, [correction], "moved or deleted"],
    ["an edit of an earlier text", { [earlier]: "model New\n" }, [], "nothing may edit it"],
    ["the deletion of an earlier text", { [earlier]: undefined }, [], "moved or deleted"],
    ["an invented earlier text", { "released/7ab3765/models/b.spec": "model B\n" }, [], "not a file of its release"],
    ["a copy without a correction", { [kept]: "model A\n" }, [], "not needed"],
    ["a correction without an entry", corrected, [], correction.digest],
    ["a correction without a reason", corrected, [{ ...correction, reason: " " }], "with its reason"],
    ["a correction that loses the earlier text", { [file]: "model B\n" }, [correction], `text to ${kept}`],
    ["a correction that keeps another text", { ...corrected, [kept]: "model C\n" }, [correction], "not the text"],
    ["an edit after a correction", { ...corrected, [file]: "model C\n" }, [correction], "has changed"],
  ])("refuses %s", (_title, edits, corrections, advice) => {
    expect(problemsAfter(edits, corrections)).toEqual([expect.stringContaining(advice)]);
  });
});
