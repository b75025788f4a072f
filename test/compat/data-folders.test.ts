/**
 * The data folders in `RELEASE/clusters` keep opening. That release wrote them with the options below and these commands.
 *
 * 39a60717:
 * gateway          add 7
 * raft             put a 1; put b 2
 * raft-compaction  put a 1; put b 2; put a 3
 * raft-membership  put a 1; join s4; put b 2
 * registry         set limit 5; metrics
 * stream           emit s1 1 a 5; emit s2 2 a 2; windows
 * zab              put a 1; put b 2
 *
 * fca27e01:
 * compacted       note a; note b; pad; note c; kill server; start server; note d
 * wiped           note a; kill server; wipe server; start server; note b; note c
 * primary-backup  put a 1; put b 2; put a 3
 *
 * 9312cc89:
 * pbft, sharded-store  put a [1]; cas a [1] 2; put b 3
 * raft                 put a [1]; cas a [1] 2; kill s1; start s1; put b 3; put c 4; put d 5
 * recovery             put a [1]; checkpoint; cas a [1] 2; put b 3
 * registry             set a [1]; cas a [1] 2; set b 3
 *
 * a2a68938, each with its `--trace-dir` in `NAME-traces`:
 * commit   prepare r1; run
 * gateway  add 7
 * raft     put a [1]; cas a [1] 2; kill s1; start s1; put b 3
 */
import { appendFileSync, chmodSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, it } from "vitest";
import { slowIf } from "../tiers.ts";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";

it.each([
  ["wiped", "encoded.mjs", "notes", ["b,c last=c"]],
  ["primary-backup", "primary-backup --nodes 2", "get a; get b", ["3", "2"]],
])("the data folder `%s` of fca27e01 opens", { tags: "slow" }, async (name, options, script, answers) => {
  const ended = await runProgram(["cluster", ...options.split(" "), "--data", name, "--do", script], {
    cwd: copyOfFixture("fca27e01/clusters"),
  });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});

it("a compacted journal of fca27e01 opens after a torn write, and again after a further write", {
  tags: "slow",
}, async () => {
  const cwd = copyOfFixture("fca27e01/clusters");
  const journal = join(cwd, "compacted/server/log");
  appendFileSync(journal, readFileSync(journal).subarray(0, 24));
  const script = "notes; note e; kill server; start server; notes";
  const ended = await runProgram(["cluster", "notes.mjs", "--data", "compacted", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: ["a,b,c,d last=d", "Done", "a,b,c,d,e last=e"] });
});

it.each([
  ["gateway --set Backends=1", "read", ["7"]],
  ["raft --set BatchSize=2", "get a; get b", ["1", "2"]],
  ["raft-compaction", "get a; get b", ["3", "2"]],
  ["raft-membership", "get a; get b", ["1", "2"]],
  ["registry --set Agents=1", "get limit", ["5"]],
  ["stream --set Sums=True --set DetectsIdle=False", "close; windows", ["0..9 a=7"]],
  ["zab --max-data 64KiB", "get a; get b", ["1", "2"]],
])("the data of `%s` of 39a60717 opens", { tags: "slow" }, async (command, script, answers) => {
  const words = command.split(" ");
  const cwd = copyOfFixture(`39a60717/clusters/${words[0]}`);
  const ended = await runProgram(["cluster", ...words, "--data", ".", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});

// All have sync markers. The `dataVersion` of Raft is 2, and that of the others is 3.
for (const command of [
  "pbft",
  "raft --nodes 2",
  "recovery --nodes 2",
  "registry --set Agents=1",
  "sharded-store --nodes 2 --set Founders=1",
])
  it(`the data of \`${command}\` of 9312cc89 opens`, slowIf(!/^(?:raft|sharded-store) /.test(command)), async () => {
    const words = command.split(" ");
    const cwd = copyOfFixture(`9312cc89/clusters/${words[0]}`);
    const ended = await runProgram(["cluster", ...words, "--data", ".", "--do", "get a; get b"], { cwd });
    expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(["2", "3"]) });
  });

// Both were written with `prepare r1; run`. The keys protect nothing else.
it.each(["9312cc89/key-file", "a2a68938/clusters/commit"])("the key/1 of %s is reused", async (fixture) => {
  const cwd = copyOfFixture(fixture);
  const key = join(cwd, "key");
  const original = readFileSync(key, "utf8");
  // Git does not keep this permission.
  chmodSync(key, 0o600);
  const words = "cluster two-phase-commit --nodes 1 --data .".split(" ");
  const ended = await runProgram([...words, "--do", "outcome coordinator"], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: ['coordinator: outcome outcome="Committed"'] });
  expect(readFileSync(key, "utf8")).toBe(original);
});

it.each([
  ["raft", "--nodes 2", "get a; get b", ["2", "3"]],
  ["gateway", "--set Backends=1", "read", ["7"]],
])(
  "the data of `%s` of a2a68938 opens, and its continued trace conforms",
  { tags: "slow" },
  async (name, options, script, answers) => {
    const cwd = copyOfFixture("a2a68938/clusters");
    const words = `cluster ${name} ${options} --data ${name} --trace-dir ${name}-traces`.split(" ");
    const ended = await runProgram([...words, "--do", script], { cwd });
    expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
    const checked = await runProgram(["conform", resolve(`models/${name}.spec`), `${name}-traces/trace.jsonl`], {
      cwd,
    });
    expect(checked.exit, checked.output + checked.errors).toBe(0);
  },
);
