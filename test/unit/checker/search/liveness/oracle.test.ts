/**
 * Tests the liveness verdicts of published TLA+ modules (tlaplus/Examples), as stated by their authors and checked by
 * TLC: termination detection (ewd840, and AsyncTerminationDetection from ewd998), leader election, dining philosophers,
 * and readers and writers. Each property is violated without the module's fairness.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { check, summary } from "./check.ts";

const folder = path.resolve(import.meta.dirname, "../../../../../models/from-tla");
const textOf = (file: string) => readFileSync(path.join(folder, file), "utf8");
const unfair = (text: string) => text.replaceAll(/^fair .*$/gm, "");

/** Properties that hold with the module's fairness and are violated without it. */
const published: readonly (readonly [file: string, property: string])[] = [
  ["ewd840.spec", "Liveness"],
  ["async-termination-detection.spec", "Live"],
  ["chang-roberts.spec", "Liveness"],
  ["dining-philosophers.spec", "NobodyStarves"],
  ["acp-nb.spec", "AC3_2"],
  ["acp-nb.spec", "AC5"],
];

describe("published modules", () => {
  it.each(published)("%s: %s holds because of its fairness", async (file, property) => {
    const fair = await check(textOf(file));
    expect(fair.verdict.properties.find(({ name }) => name === property)?.verdict).toBe("holds");
    const other = await check(unfair(textOf(file)));
    expect(other.verdict.properties.find(({ name }) => name === property)?.verdict).toBe("violated");
  });

  it("readers and writers: no actor starves if fairness applies to each actor", async () => {
    const text = textOf("readers-writers.spec").replace("param Actors = 3", "param Actors = 2");
    expect(summary(await check(text))).toBe("Safety: holds, Liveness: holds");
    const forOne = text.replaceAll(" for each actor", "");
    const { verdict } = await check(forOne);
    expect(verdict.properties.find(({ name }) => name === "Liveness")?.verdict).toBe("violated");
  });

  it("EWD840: Liveness holds, and FalseLiveness and QuietNodesStop are violated", async () => {
    const text = textOf("../../test/fixtures/models/ewd840.spec");
    const { verdict } = await check(text);
    const verdicts = Object.fromEntries(verdict.properties.map(({ name, verdict: found }) => [name, found]));
    expect(verdicts).toMatchObject({ Liveness: "holds", FalseLiveness: "violated", QuietNodesStop: "violated" });
  });
});
