/**
 * Tests `--max-data` with each bundled protocol that has a `capacity`: a full cluster refuses to grow and survives a
 * restart, and a larger limit recovers a folder that is too large.
 */
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Protocol } from "lockstep";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Sample } from "../../../sample.ts";
import { type ProgramResult, runProgram } from "../../../unit/conformance/cluster/run-program.ts";
import { modelPathOf } from "../../../unit/conformance/simulation/simulators.ts";
import { subjects } from "../../../unit/protocols/subjects.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

interface Case {
  readonly options?: string;
  /** Tries to store more than 32 KiB (default: concurrent writes). */
  readonly fill?: string;
  /** Bounds of the model that the log of `fill` needs. */
  readonly bounds?: { readonly [name: string]: number };
  /** Stores more than fits in a message with a limit of 16 KiB. */
  readonly large?: string;
  /** Makes room again. */
  readonly shrink?: string;
  /** The node that misses the large data, and needs it in one message. */
  readonly lagging: string;
  /** Makes the cluster send that message, if starting it does not. */
  readonly provoke?: { readonly script: string; readonly options: string };
}

const puts = (count: number, size: number) =>
  Array.from({ length: count }, (_, at) => `put k${at + 1} ${"x".repeat(size)}`).join("; ");
const concurrentPuts = `${puts(8, 7000).replaceAll(";", " &;")}; wait`;
const deletes = "delete k1; delete k2; delete k3; delete k4; delete k5; delete k6; delete k7; delete k8";
const largePuts = puts(24, 30_000);
/** Each client's session keeps the value that it read. */
const concurrentGets = (count: number, size: number) => `${puts(1, size)}; ${"get k1 &; ".repeat(count)}wait`;

const cases: { readonly [protocol: string]: Case } = {
  zab: { options: "--wait silence=3000..5000", lagging: "s3" },
  "raft-compaction": { shrink: deletes, lagging: "s3" },
  registry: { options: "--set Agents=1", shrink: deletes, lagging: "s3" },
  "multi-paxos": { lagging: "p3", provoke: { script: "heal; timeout p3", options: "--wait election=60000" } },
  "multi-primary": { fill: `${concurrentPuts}; wait 2`, lagging: "p3" },
  "primary-backup": { large: `${largePuts}; kill r1; get first; start r1`, lagging: "r3" },
  "chain-replication": { lagging: "s3" },
  pbft: {
    options: "--set Sequences=24 --wait resend=1000 --wait patience=20000",
    fill: puts(6, 7000),
    bounds: { Requests: 12 },
    large: puts(12, 20_000),
    lagging: "r3",
  },
  recovery: { options: "--set Interval=1000", shrink: "checkpoint", lagging: "r3" },
  "sharded-store": {
    options: "--set Nodes=2 --set Founders=2 --set Shards=1 --set PartSize=1",
    fill: concurrentGets(14, 4000),
    bounds: { Clients: 16 },
    large: concurrentGets(9, 30_000),
    lagging: "n2",
  },
};

/** Returns a function that runs a script on the same data folder each time. */
function clusterOf(name: string, options = "") {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-limit-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const run = (input: string, more = ""): Promise<ProgramResult> =>
    runProgram(`cluster ${name} --data data ${options} ${more}`.trim().split(/ +/), {
      cwd,
      input: `${input.replaceAll("; ", "\n")}\n`,
    });
  return { cwd, run };
}

async function expectConformingLog(name: string, cwd: string): Promise<void> {
  const { default: protocol }: { default: Protocol } = await import(`../../../../src/protocols/${name}/index.ts`);
  const trace = readFileSync(path.join(cwd, "run/trace.jsonl"), "utf8");
  const bounds = { ...subjects[name]!.cluster.bounds, ...cases[name]?.bounds };
  expect(verdictOf(checkLog(modelPathOf(protocol), trace, { startSizes: bounds }))).toBe("accepted");
  // Commands are not part of the client history.
  if (!protocol.object || protocol.commands?.put) return;
  expect(readFileSync(path.join(cwd, "run/clients.jsonl"), "utf8")).toContain('"operation":"fail"');
  if (!protocol.linearizable)
    expect(await runProgram(["history", "run/clients.jsonl", "--object", "kv"], { cwd })).toMatchObject({ exit: 0 });
}

const grow = `put last ${"y".repeat(14_000)}`;
const warning = /^\S+ warns: the .* has [\d.]+ KiB, and requests that add to it are refused beyond 32 KiB/m;
const refusal =
  /^refused by \S+: the .* would have [\d.]+ KiB, but the limit is 32 KiB.*`--max-data \d+KiB`\nnothing was changed$/m;
const oversized = /cannot send `\w+` to \S+: it has \d+ bytes, .*`--max-data`.*`--wait`/;
const poll = { timeout: 200_000, interval: 1 };

function keyValueTests(
  name: string,
  { options, fill = concurrentPuts, large = largePuts, shrink, lagging, provoke }: Case,
): void {
  it("refuses to grow, also after a restart", async () => {
    const { cwd, run } = clusterOf(name, `${options ?? ""} --max-data 32KiB`);
    const filled = await run(`put first 41; ${fill}; ${grow}; get first`, "--trace-dir run");
    expect(filled).toMatchObject({ exit: 3, errors: "", output: expect.stringMatching(refusal) });
    expect(filled.output).toMatch(warning);
    expect(filled.output).toMatch(/^41$/m);
    expect(filled.output).not.toMatch(/no answer|cannot send/);
    await expectConformingLog(name, cwd);

    const restarted = await run(`${grow}; get first`);
    expect(restarted).toMatchObject({ exit: 3, output: expect.stringMatching(refusal) });
    expect(restarted.output).toMatch(/^41$/m);
    if (shrink)
      expect(await run(`${shrink}; put last 42; get last`)).toMatchObject({
        exit: 0,
        output: expect.stringMatching(/^42$/m),
      });
  });

  it("recovers a folder that is too large", async () => {
    const { cwd, run } = clusterOf(name, options);
    const journalSize = () => statSync(path.join(cwd, "data", lagging, "log")).size;
    expect(await run(`put first 41; wait 0.5; kill ${lagging}; ${large}`)).toMatchObject({ exit: 0 });
    const tooSmall = async () =>
      (await run(`${provoke?.script ?? "heal"}; wait 3`, `--max-data 16KiB ${provoke?.options ?? ""}`)).output;
    await expect.poll(tooSmall, poll).toMatch(oversized);
    expect(journalSize()).toBeLessThan(100_000);

    const recover = async () => {
      const { exit, output } = await run("get first; put last 42; get last; wait 3", "--max-data 2MiB");
      return { exit, output, hasCaughtUp: journalSize() > 150_000 };
    };
    await expect
      .poll(recover, poll)
      .toEqual({ exit: 0, output: expect.stringMatching(/^41$[\s\S]*^42$/m), hasCaughtUp: true });
  });
}

function streamTests(): void {
  const events = (count: number) =>
    Array.from({ length: count }, (_, at) => `s1 1 ${String(at).padStart(100, "k")}\n`).join("");
  const keysIn = (cwd: string) => readFileSync(path.join(cwd, "windows.txt"), "utf8").match(/k\d+=1\b/g)?.length;

  it.each(["False", "True"])("refuses to grow until the windows are complete, with Parallel=%s", async (isParallel) => {
    const { cwd, run } = clusterOf("stream", `--max-data 32KiB --set DetectsIdle=False --set Parallel=${isParallel}`);
    // One long key keeps the log short.
    const append = `append producer=p sequence=1 events=[{"time":1,"key":"${"k".repeat(20_000)}1"}] s1`;
    writeFileSync(path.join(cwd, "more.txt"), events(160).replaceAll("s1 1", "s2 51"));
    const filled = await run(`${append}; windows; ingest more.txt`, "--trace-dir run");
    expect(filled.output).toMatch(warning);
    expect(filled).toMatchObject({ exit: 3, errors: "", output: expect.stringMatching(refusal) });
    await expectConformingLog("stream", cwd);

    const restarted = await run(
      "windows; ingest more.txt; emit s1 50 a; emit s2 50 a; windows windows.txt; ingest more.txt",
    );
    expect(restarted.output).toMatch(/^refused by s2[\s\S]*^appended 160 events$/m);
    expect(keysIn(cwd)).toBe(1);
  });

  it("recovers a folder that is too large", async () => {
    const { cwd, run } = clusterOf("stream", "--set DetectsIdle=False");
    writeFileSync(path.join(cwd, "events.txt"), events(2000));
    expect(await run("ingest events.txt; windows")).toMatchObject({ exit: 0 });
    await expect.poll(async () => (await run("wait 2", "--max-data 16KiB")).output, poll).toMatch(oversized);
    expect(await run("close; windows windows.txt", "--max-data 2MiB")).toMatchObject({ exit: 0 });
    expect(keysIn(cwd)).toBe(2000);
  });
}

export function dataLimitTests(sample: Sample): void {
  for (const [name, one] of Object.entries(cases))
    if ((name === "zab") !== sample.isExtended) describe(name, () => keyValueTests(name, one));
  if (sample.isExtended) describe("stream", streamTests);
}
