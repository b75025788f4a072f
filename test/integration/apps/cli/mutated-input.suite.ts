/**
 * Fuzzes the CLI with random files, and with models whose tokens or subtrees are changed. Every input must
 * produce a verdict or diagnostics, never an internal error (exit code 70).
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { examples } from "../../../fuzz/lowering/examples.ts";
import { mutatorOf } from "../../../fuzz/lowering/mutations.ts";
import { placedExpressions, validPositions } from "../../../fuzz/lowering/positions.ts";
import { textOf, twinOf } from "../../../fuzz/reference/twin-model.ts";
import { rolled } from "../../../fuzz/soundness/dice.ts";
import { modelIn, NotAModel } from "../../../fuzz/soundness/examine.ts";
import type { Sample } from "../../../sample.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const root = join(import.meta.dirname, "../../../..");
const fine = [0, 1, 3, 10, 11, 12, 13, 14, 75, 150, 151];

async function check(
  text: string | Uint8Array,
  ...options: readonly string[]
): Promise<{ readonly code: number; readonly errors: string }> {
  const host = createFakeHost(new Map([["x.spec", text], ...theories]), { tick: 0.02 });
  const code = await main(["x.spec", "--max-states", "12", "--max-time", "1", ...options], host);
  return { code, errors: host.written.map((item) => item.text).join("") };
}

/** The files that the models import, from their own folder and from the package. */
const theories: [string, string][] = ["spec", "test/fixtures/models"].flatMap((folder) =>
  readdirSync(join(root, folder))
    .filter((name) => name.endsWith(".spec"))
    .map((name): [string, string] => [
      folder === "spec" ? `package/spec/${name}` : name,
      readFileSync(join(root, folder, name), "utf8"),
    ]),
);

async function answers(text: string | Uint8Array): Promise<void> {
  const { code, errors } = await check(text);
  expect(fine, errors).toContain(code);
  expect(errors).not.toMatch(/\n\s+at .*:\d+:\d+/);
}

/** Requires that each text is rejected, or else passes the verifier and gets an answer, and that both are common. */
async function rejectsOrAnswers(texts: readonly string[]): Promise<void> {
  let accepted = 0;
  for (const text of texts) {
    try {
      const { code, errors } = await check(text, "--model", modelIn(text).name);
      expect(fine, errors).toContain(code);
      accepted += 1;
    } catch (cause) {
      if (!(cause instanceof NotAModel)) throw new Error(`failed on:\n${text}`, { cause });
    }
  }
  expect(Math.min(accepted, texts.length - accepted)).toBeGreaterThan(texts.length / 10);
}

export function mutatedInputTests(sample: Sample): void {
  const runs = { numRuns: sample.isExtended ? 1500 : 60, seed: sample.seed(1121) };

  describe("no input causes an internal error", () => {
    test("random text", async () => {
      await fc.assert(fc.asyncProperty(fc.string({ unit: "grapheme", maxLength: 200 }), answers), runs);
    });
    test("random bytes", async () => {
      await fc.assert(fc.asyncProperty(fc.uint8Array({ maxLength: 300 }), answers), runs);
    });
    test("models with a subtree changed", async () => {
      const generated = sample.seeds(sample.isExtended ? 20 : 1).map((seed) => textOf(twinOf(seed, 0)));
      const mutators = [...Object.values(examples), ...generated].map(mutatorOf);
      await rejectsOrAnswers(
        Array.from({ length: 2 * runs.numRuns }, (_, run) => rolled(mutators[run % mutators.length]!, runs.seed, run)),
      );
    });
    test("unusual expressions in every position", async () => {
      for (const text of validPositions) modelIn(text);
      await rejectsOrAnswers(sample.cases(placedExpressions, 40, ({ name }) => name).map(({ text }) => text));
    });
    const folder = join(root, "test/fixtures/models");
    const sources = [
      "twophase",
      "raft",
      "dining",
      "ewd840",
      "lease-lock",
      "mapreduce",
      "om1",
      "causal-store",
      "partitioned-register",
    ].map((name) => readFileSync(join(folder, `${name}.spec`), "utf8"));
    const words = (text: string) => text.split(/(?<=[\s(){}[\],.:;])|(?=[\s(){}[\],.:;])/);
    const change = fc.record({
      kind: fc.constantFrom("drop", "double", "swap", "take", "cut"),
      at: fc.nat(),
      other: fc.nat(),
    });
    test("models with a few words changed", async () => {
      await fc.assert(
        fc.asyncProperty(
          fc.constantFrom(...sources),
          fc.constantFrom(...sources),
          fc.array(change, { minLength: 1, maxLength: 4 }),
          async (source, donor, changes) => {
            const list = words(source);
            const others = words(donor);
            for (const { kind, at, other } of changes) {
              const place = at % list.length;
              if (kind === "drop") list.splice(place, 1);
              else if (kind === "double") list.splice(place, 0, list[place] ?? "");
              else if (kind === "swap") list[place] = list[other % list.length] ?? "";
              else if (kind === "take") list[place] = others[other % others.length] ?? "";
              else if (other % 5 === 0) list.length = place + 1;
            }
            await answers(list.join(""));
          },
        ),
        runs,
      );
    });
  });
}
