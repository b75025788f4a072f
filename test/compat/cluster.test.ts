/**
 * The data folders, traces and keys of the first two releases keep opening. The folders under `RELEASE/data` were written by
 * that release's build with the commands below, and are never regenerated.
 *
 * 0f38c42  raft             put tea green; put count 1; cas count 1 2; put code 007; kill s3; put late yes; kill s1; start s1;
 *                           cas flag - true; put price 1.0    (the stale `lock` of s3 was removed)
 *          raft-single      --nodes 1: put tea black
 *          commit           prepare; wait
 *          commit-in-doubt  --nodes 4: prepare r1; refuse r2
 * 7ab3765  raft             --nodes 2: put tea green; put count 1; cas count 1 2; kill s1; start s1; put late yes
 *          commit           --nodes 2: prepare r1; prepare r2; run
 */
import { chmodSync, cpSync, existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { newFolder } from "./fixtures.ts";
import { declarationsOf } from "./upgrades.ts";

const modelOf = (name: string) => path.resolve(import.meta.dirname, `../../models/${name}.spec`);
const outcomesOf = (nodes: readonly string[]): string => nodes.map((node) => `outcome ${node}`).join("; ");

/**
 * Copies a release's data into a temporary folder, and returns functions to run the program there and read its files.
 */
function copyOf(release: "0f38c42" | "7ab3765") {
  const fixtures = path.join(import.meta.dirname, "fixtures", release, "data");
  const cwd = newFolder();
  cpSync(fixtures, cwd, { recursive: true });
  // Git does not keep this permission.
  for (const key of ["raft/key", "commit/key"])
    if (existsSync(path.join(cwd, key))) chmodSync(path.join(cwd, key), 0o600);
  const run = (words: string, script?: string) =>
    runProgram([...words.split(" "), ...(script === undefined ? [] : ["--do", script])], { cwd });
  return {
    run,
    now: (file: string) => readFileSync(path.join(cwd, file)),
    original: (file: string) => readFileSync(path.join(fixtures, file)),
  };
}

describe("release 0f38c42:", () => {
  it("Raft's data opens with every acknowledged write, and its traces and history are continued", {
    tags: "slow",
  }, async () => {
    const { run, now, original } = copyOf("0f38c42");
    const script = "get tea; get count; get code; get late; get flag; get price; cas count 2 3; cas flag true false";
    const { exit, answers, errors } = await run("cluster raft --nodes 3 --data raft --trace-dir raft-traces", script);
    const expected = ["green", "2", "007", "yes", "true", "1.0", "swapped", "swapped"];
    expect([exit, errors, answers.slice(0, 8)]).toEqual([0, "", expected]);
    const traces = ["s1", "s2", "s3", "clients", "trace"].map((name) => `raft-traces/${name}.jsonl`);
    for (const file of ["raft/s1/log", "raft/s2/log", "raft/s3/log", ...traces])
      expect(now(`${file}.legacy`).equals(original(file)), file).toBe(true);
    const history = await run("history raft-traces/clients.jsonl --object kv");
    expect([history.exit, history.output]).toEqual([0, expect.stringContaining("15 operations")]);
    expect((await run(`conform ${modelOf("raft")} raft-traces/trace.jsonl`)).exit).toBe(0);
  });

  it("a single Raft server keeps its data", { tags: "slow" }, async () => {
    const { run } = copyOf("0f38c42");
    const script = "get tea; put tea white; kill s1; start s1; get tea";
    const { exit, answers } = await run("cluster raft --nodes 1 --data raft-single", script);
    expect([exit, answers]).toEqual([0, ["black", "written", "white"]]);
  });

  it("a committed transaction stays committed, with the number of nodes taken from the data folder", async () => {
    const { run } = copyOf("0f38c42");
    const folders = "--data commit --trace-dir commit-traces";
    const { exit, answers } = await run(
      `cluster two-phase-commit ${folders}`,
      `run; ${outcomesOf(["coordinator", "r1", "r2"])}`,
    );
    expect([exit, answers.filter((line) => line.includes("outcome="))]).toEqual([
      0,
      ["coordinator", "r1", "r2"].map((node) => `${node}: outcome outcome="Committed"`),
    ]);
    expect((await run(`conform ${modelOf("two-phase-commit")} commit-traces/trace.jsonl`)).exit).toBe(0);
  });

  it("a transaction in doubt is aborted", { tags: "slow" }, async () => {
    const { run } = copyOf("0f38c42");
    const nodes = ["coordinator", "r1", "r2", "r3"];
    const { exit, answers } = await run(
      "cluster two-phase-commit --nodes 3 --data commit-in-doubt",
      `chooseToAbort r2; run; ${outcomesOf(nodes)}`,
    );
    expect([exit, answers.slice(-4)]).toEqual([0, nodes.map((node) => `${node}: outcome outcome="Aborted"`)]);
  });

  it("its traces merge", { tags: "slow" }, async () => {
    const files = ["clients", "coordinator", "r1", "r2"].map((name) => `commit-traces/${name}.jsonl`);
    const { exit, output } = await copyOf("0f38c42").run(`merge ${files.join(" ")} --out merged.jsonl`);
    expect([exit, output]).toEqual([0, expect.stringContaining("merged 7 events and 2 operation lines")]);
  });
});

describe("release 7ab3765:", () => {
  it("Raft's data, key and traces are reused without migration", { tags: "slow" }, async () => {
    const { run, now, original } = copyOf("7ab3765");
    const script = "get tea; get late; cas count 2 3";
    const { exit, answers, errors } = await run("cluster raft --nodes 2 --data raft --trace-dir raft-traces", script);
    expect([exit, errors, answers.slice(0, 3)]).toEqual([0, "", ["green", "yes", "swapped"]]);
    for (const file of ["raft/s1/log", "raft/s2/log", "raft/key"])
      expect(now(file).subarray(0, original(file).length).equals(original(file)), file).toBe(true);
    expect((await run("history raft-traces/clients.jsonl --object kv")).exit).toBe(0);
    // A continued trace keeps its header, which has no `grow`.
    const declared = (await declarationsOf("raft", newFolder())).join(" ");
    expect((await run(`conform ${modelOf("raft")} raft-traces/trace.jsonl ${declared}`)).exit).toBe(0);
  });

  it("a committed transaction stays committed", async () => {
    const script = "outcome coordinator; outcome r2";
    const { exit, answers } = await copyOf("7ab3765").run("cluster two-phase-commit --nodes 2 --data commit", script);
    expect([exit, answers]).toEqual([0, ["coordinator", "r2"].map((node) => `${node}: outcome outcome="Committed"`)]);
  });
});
