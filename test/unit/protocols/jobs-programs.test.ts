/** Tests the programs of the jobs protocol against independent implementations, in one process and in a cluster. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createRandom, type Random } from "../../../src/conformance/simulation/random.ts";
import { programs, runSequentially } from "../../../src/protocols/jobs/programs.ts";
import { includesSlow, isFull } from "../../sample.ts";
import { runProgram } from "../conformance/cluster/run-program.ts";

function linesOf(name: string, text: string, tasks = 3, argument?: string): readonly string[] {
  const program = programs.get(name)!;
  const { splits, context } = program.split(text, tasks, argument);
  return program.format(runSequentially(program, splits), context);
}

const oddWords = ["__proto__", "constructor", "日本語", "😀", '"quoted"', "back\\slash", "\u0001"];

function randomText(random: Random, words: number): string {
  const word = () => (random.chance(0.1) ? random.pick(oddWords) : `w${random.between(0, random.between(0, words))}`);
  return Array.from({ length: words }, () => `${word()}${random.pick([" ", " ", "\t", "\r\n", " \n\n"])}`).join("");
}

function wordCounts(text: string): readonly string[] {
  const counts = new Map<string, number>();
  for (const word of text.split(/[ \t\r\n]/)) if (word) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].map((entry) => entry.join(" ")).sort();
}

type Edge = readonly [from: string, to: string, weight: number];

function randomEdges(random: Random, vertices: number, count: number): readonly Edge[] {
  const vertex = () => `v${random.between(1, vertices)}`;
  return Array.from({ length: count }, () => [vertex(), vertex(), random.between(0, 300) / 10]);
}

const edgeText = (edges: readonly Edge[]): string => edges.map((edge) => edge.join(" ")).join("\n");

/** The algorithm of Bellman and Ford, from the first vertex. */
function distances(edges: readonly Edge[]): readonly string[] {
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

describe("in one process", () => {
  it("counts the words of random texts with any number of tasks", () => {
    const random = createRandom(1);
    for (let words = 0; words < 100; words++) {
      const text = randomText(random, words);
      expect(linesOf("wordcount", text, random.between(1, 7)).toSorted()).toEqual(wordCounts(text));
    }
  });

  it("lists frequent words first, and never cuts a word", () => {
    expect(linesOf("wordcount", "\uFEFFb a\r\nb")).toEqual(["b 2", "a 1"]);
    expect(linesOf("wordcount", "x".repeat(100_000))).toEqual([`${"x".repeat(100_000)} 1`]);
  });

  it("finds the shortest paths in random graphs with any number of tasks", () => {
    const random = createRandom(2);
    for (let count = 1; count < 150; count++) {
      const edges = randomEdges(random, random.between(1, 40), count);
      expect(linesOf("shortest-paths", edgeText(edges), random.between(1, 7)).toSorted()).toEqual(distances(edges));
    }
  });

  it.each([
    ["# from to\r\n\r\n__proto__\tb\r\nb c 2.5\r\n% end", undefined, ["__proto__ 0", "b 1", "c 3.5"]],
    ["a,b,4\nb, c, 1e1\n", "b", ["b 0", "c 10", "a unreachable"]],
    ["c a comment\np sp 3 2\na 1 2 7\na 2 3 1\n", undefined, ["1 0", "2 7", "3 8"]],
  ])("reads the graph %j", (text, source, expected) => {
    expect(linesOf("shortest-paths", text, 2, source)).toEqual(expected);
  });

  it.each([
    ["a b 1\nc\n", "line 2: expected `FROM TO [WEIGHT]`, but found `c`"],
    ["a b 1 2", "line 1: expected `FROM TO [WEIGHT]`"],
    ["a,,1", "line 1: expected `FROM TO [WEIGHT]`"],
    ["p sp 2 1\n1 2 3", "line 2: expected `a FROM TO [WEIGHT]`"],
    ["\n\na b far", "line 3: the weight `far` is not a number"],
    ["a b -1", "line 1: the weight `-1` is negative"],
    ["a b 1e999", "line 1: the weight `1e999` is above the limit"],
    ["# nothing", "the graph has no edges"],
  ])("rejects the graph %j", (text, message) => {
    expect(() => linesOf("shortest-paths", text)).toThrow(message);
  });

  it("adds integers exactly, and names the line of anything else", () => {
    expect(linesOf("sum", "9007199254740993 +2\r\n-1\n")).toEqual(["9007199254740994"]);
    expect(() => linesOf("sum", "1\n2\n3\n4\n5 x\n")).toThrow("line 5: `x` is not an integer");
  });
});

describe.runIf(isFull)("in a cluster", () => {
  async function cluster(files: Readonly<Record<string, string>>, script: string, ...options: readonly string[]) {
    const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-jobs-"));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);
    const ended = await runProgram(["cluster", "jobs", ...options, "--do", script], { cwd });
    return {
      ...ended,
      linesIn: (name: string) => readFileSync(path.join(cwd, name), "utf8").split("\n").slice(0, -1).sort(),
    };
  }

  it("gives the sequential answers while workers and the master are killed", async () => {
    const random = createRandom(3);
    const text = randomText(random, includesSlow ? 1_000_000 : 100_000);
    const edges = includesSlow ? randomEdges(random, 50_000, 250_000) : randomEdges(random, 2000, 8000);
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

  it("explains bad commands and bad input, and retries a task that fails", async () => {
    const files = { empty: "", numbers: "1\nx\n", graph: "a b 1\nb" };
    const script = [
      "result; submit count empty; submit wordcount absent; submit shortest-paths graph",
      "submit wordcount empty; result; submit sum numbers; result; result 3; discard 1; result 1; jobs",
    ].join("; ");
    const { exit, output, errors } = await cluster(files, script, "--set", "Workers=1");
    expect(exit).not.toBe(0);
    for (const message of [
      "no job has been submitted",
      "there is no program `count`",
      "cannot read `absent`",
      "graph: line 2: expected",
      "job 1 (wordcount) succeeded after 2 stages: 0 lines",
      "failed in every attempt: line 2: `x` is not an integer",
      "there is no job 3",
      "job 1 has no result, or it was discarded",
    ])
      expect(`${output}${errors}`).toContain(message);
  });
});
