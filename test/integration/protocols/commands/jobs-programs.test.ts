/** Tests the programs of the jobs protocol against independent implementations, in one process and in a cluster. */
import { describe, expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import { programs, runSequentially } from "../../../../src/protocols/jobs/programs.ts";
import { standardSample } from "../../../sample.ts";
import {
  cluster,
  distances,
  edgeText,
  jobsClusterTests,
  randomEdges,
  randomText,
  wordCounts,
} from "./jobs-programs.suite.ts";

function linesOf(name: string, text: string, tasks = 3, argument?: string): readonly string[] {
  const program = programs.get(name)!;
  const { splits, context } = program.split(text, tasks, argument);
  return program.format(runSequentially(program, splits), context);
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

describe("in a cluster", { tags: "slow" }, () => {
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

jobsClusterTests(standardSample);
