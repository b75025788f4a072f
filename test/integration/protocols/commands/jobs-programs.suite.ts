/** Compares the answers of a `jobs` cluster, whose nodes are killed, with those of sequential programs. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import type { Sample } from "../../../sample.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const oddWords = ["__proto__", "constructor", "日本語", "😀", '"quoted"', "back\\slash", "\u0001"];

export function randomText(random: Random, words: number): string {
  const word = () => (random.chance(0.1) ? random.pick(oddWords) : `w${random.between(0, random.between(0, words))}`);
  return Array.from({ length: words }, () => `${word()}${random.pick([" ", " ", "\t", "\r\n", " \n\n"])}`).join("");
}

export function wordCounts(text: string): readonly string[] {
  const counts = new Map<string, number>();
  for (const word of text.split(/[ \t\r\n]/)) if (word) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].map((entry) => entry.join(" ")).sort();
}

type Edge = readonly [from: string, to: string, weight: number];

export function randomEdges(random: Random, vertices: number, count: number): readonly Edge[] {
  const vertex = () => `v${random.between(1, vertices)}`;
  return Array.from({ length: count }, () => [vertex(), vertex(), random.between(0, 300) / 10]);
}

export const edgeText = (edges: readonly Edge[]): string => edges.map((edge) => edge.join(" ")).join("\n");

/** The algorithm of Bellman and Ford, from the first vertex. */
export function distances(edges: readonly Edge[]): readonly string[] {
  const best = new Map(edges.flatMap(([from, to]) => [from, to].map((name) => [name, Number.POSITIVE_INFINITY])));
  best.set(edges[0]![0], 0);
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const [from, to, weight] of edges)
      if (best.get(from)! + weight < best.get(to)!) {
        best.set(to, best.get(from)! + weight);
        hasChanged = true;
      }
  }
  return [...best].map(([name, distance]) => `${name} ${Number.isFinite(distance) ? distance : "unreachable"}`).sort();
}

export async function cluster(files: Readonly<Record<string, string>>, script: string, ...options: readonly string[]) {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-jobs-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);
  const ended = await runProgram(["cluster", "jobs", ...options, "--do", script], { cwd });
  return {
    ...ended,
    linesIn: (name: string) => readFileSync(path.join(cwd, name), "utf8").split("\n").slice(0, -1).sort(),
  };
}

export function jobsClusterTests(sample: Sample): void {
  describe("in a cluster", () => {
    it("gives the sequential answers while workers and the master are killed", { tags: "slow" }, async () => {
      const random = createRandom(sample.seed(3));
      const text = randomText(random, sample.isExtended ? 1_000_000 : 100_000);
      const edges = sample.isExtended ? randomEdges(random, 50_000, 250_000) : randomEdges(random, 2000, 8000);
      // Neither job can end before the kills, because its first stage has a task on the paused worker.
      const script = [
        "pause w1; submit wordcount words.txt; submit shortest-paths graph.txt; wait 0.3",
        "kill w2; kill master; start master; kill w1; start w2; result 1 counts; kill w3; result 2 distances; verify",
      ].join("; ");
      const files = { "words.txt": text, "graph.txt": edgeText(edges) };
      const { exit, output, linesIn } = await cluster(files, script, "--wait", "backup=600000");
      expect([exit, output]).toEqual([0, expect.stringContaining("✓ final output: equals the sequential answer")]);
      expect(linesIn("counts").join("\n")).toBe(wordCounts(text).join("\n"));
      expect(linesIn("distances").join("\n")).toBe(distances(edges).join("\n"));
    });
  });
}
