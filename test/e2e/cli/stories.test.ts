/**
 * Replays the golden transcripts in test/fixtures/golden and src/protocols. To update them, run `LOCKSTEP_REWRITE=1 npx
 * vitest run test/e2e/cli/stories.test.ts`.
 */
// @module-tag essential
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { replayTranscript } from "./story.ts";

const golden = "test/fixtures/golden";
const protocols = "src/protocols";

function testTranscript(path: string, given: ReadonlyMap<string, string>): void {
  test(path, async () => {
    const saved = readFileSync(path, "utf8");
    const actual = await replayTranscript(saved, given);
    if (process.env.LOCKSTEP_REWRITE) writeFileSync(path, actual);
    else expect(actual).toBe(saved);
  });
}

const storiesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".story"))
    .map((name) => join(folder, name));
const specsIn = (folder: string): readonly string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".spec"))
    .map((name) => join(folder, name));

describe("stories", () => {
  const given = new Map<string, string>();
  const models = ["raft", "replicated-log", "two-phase-commit", "transaction-commit"];
  for (const path of [...specsIn("spec"), ...models.map((name) => `models/${name}.spec`)])
    given.set(join("package", path), readFileSync(path, "utf8"));
  for (const path of storiesIn(golden)) testTranscript(path, given);
});

describe("stories of protocols", () => {
  /** Protocols look up their models by relative or absolute path. */
  const given = new Map<string, string>();
  for (const path of [...specsIn("spec"), ...specsIn("spec/objects"), ...specsIn("models")])
    for (const place of [relative(".", path), resolve(path)]) given.set(place, readFileSync(path, "utf8"));
  for (const path of storiesIn(protocols)) testTranscript(path, given);
});
