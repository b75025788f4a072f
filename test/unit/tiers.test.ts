/** Tests the division of the tests into tiers, samples and shards, and the guard against empty comparisons. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compareGenerated, NothingCompared } from "../comparisons.ts";
import { requireProgram } from "../programs.ts";
import { isAbout, isInShard, parseShard } from "../runner/selection.ts";
import { extendedSample, standardSample } from "../sample.ts";
import { tierFolders } from "../tiers.ts";

const files = readdirSync("test", { recursive: true, encoding: "utf8" })
  .map((name) => `test/${name.replaceAll("\\", "/")}`)
  .filter((file) => !file.includes("/node_modules/"));
const testFiles = files.filter((file) => file.endsWith(".test.ts"));
const names = Array.from({ length: 300 }, (_, at) => `case ${at}`);

describe("the tiers", () => {
  it("contain each test file once", () => {
    const folders = Object.values(tierFolders).flat();
    expect(testFiles.filter((file) => folders.filter((one) => file.startsWith(`${one}/`)).length !== 1)).toEqual([]);
  });

  it("have file names that are not glob patterns", () => {
    expect(testFiles.filter((file) => /[^\w./-]/.test(file))).toEqual([]);
  });

  it("run each suite once with each sample", () => {
    const suites = files
      .filter((file) => file.endsWith(".suite.ts"))
      .map((file) => /function (\w+)\(sample: Sample\)/.exec(readFileSync(file, "utf8"))![1]);
    const calls = testFiles.flatMap((file) =>
      [...readFileSync(file, "utf8").matchAll(/(\w+)\((standard|extended)Sample\)/g)].map(
        ([, suite, sample]) => `${suite} ${sample} ${file.startsWith("test/extended/")}`,
      ),
    );
    expect(calls.sort()).toEqual(suites.flatMap((one) => [`${one} standard false`, `${one} extended true`]).sort());
  });

  it("name a missing program", () => {
    expect(() => requireProgram("no-such-program")).toThrow("needs `no-such-program`");
  });
});

describe("the two samples", () => {
  it("divide the cases between them, and share no seed", () => {
    const both = [standardSample, extendedSample];
    expect(both.flatMap((sample) => sample.cases(names, 5)).sort()).toEqual(names.toSorted());
    expect(new Set(both.flatMap((sample) => sample.seeds(20_000))).size).toBe(40_000);
  });

  it("keep their cases when one is added", () => {
    const chosen = standardSample.cases(["new", ...names], 5);
    expect(chosen.filter((name) => name !== "new")).toEqual(standardSample.cases(names, 5));
  });

  it("are never empty", () => expect(() => extendedSample.cases(names, 1)).toThrow("none of 300 cases"));
});

describe("extended tests", () => {
  it("are each in one shard", () => {
    const shards = ["1/3", "2/3", "3/3"].map((text) => names.filter((name) => isInShard(name, parseShard(text)!)));
    expect(shards.flat().sort()).toEqual(names.toSorted());
    expect(Math.min(...shards.map(({ length }) => length))).toBeGreaterThan(70);
  });

  it.each(["0/3", "4/3", "3", "1/x", "1.5/3", ""])("have no shard %j", (text) =>
    expect(parseShard(text)).toBeUndefined(),
  );

  it.each(["raft", "raft.spec", "models/raft.spec", "src/protocols/raft/"])("are selected by %s", (subject) => {
    const tests = ["a.test.ts > models/raft.spec deep", "protocols/raft.test.ts > b", "models/raft-membership.spec"];
    expect(tests.map((name) => isAbout(name, subject))).toEqual([true, true, false]);
  });
});

describe("a comparison of generated inputs", () => {
  const every = (step: number) => (run: number) => {
    if (run % step !== 0) throw new NothingCompared("too large");
    return run;
  };

  it("counts only the inputs that it compared", async () => {
    expect(await compareGenerated(3, every(4))).toEqual([0, 4, 8]);
  });

  it("fails if it compares almost nothing, or finds a difference", async () => {
    await expect(compareGenerated(3, every(1000))).rejects.toThrow("only 1 of 111");
    await expect(compareGenerated(3, () => expect.fail("differs"))).rejects.toThrow("differs");
  });
});
