/**
 * Checks the logs of a real etcd cluster with `examples/etcd-logs`: unchanged, and with planted damages. Every shard
 * with one of these tests has to run the cluster, so the damages are not separate tests.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFailed } from "vitest";
import { mapping } from "../../../../examples/etcd-logs/etcd.map.mjs";
import type { ConformOptions } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { installedProject } from "../../../e2e/installed/package.ts";
import { Cluster } from "./cluster.ts";
import { type Logs, type Planted, plantDamages, withSplitVote } from "./damages.ts";

const [model, mappingFile] = ["election.spec", "etcd.map.mjs"].map((name) => resolve("examples/etcd-logs", name));
const minRounds = 2;
const maxRounds = 10;

let folder: string;
let real: Logs;
let damages: ReadonlyMap<string, Planted>;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "lockstep-etcd-"));
  await Cluster.run(folder, async (cluster) => {
    // Timing decides who votes in each election, so a damage may have no place after the first rounds.
    for (let round = 1; ; round++) {
      await cluster.disrupt();
      real = await cluster.logs();
      const planted = plantDamages(real);
      damages = planted.damages;
      if (round >= minRounds && planted.unplaced.length === 0) return;
      if (round === maxRounds) throw new Error(`The logs have no place for ${planted.unplaced.join(", ")}.`);
    }
  });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function runCommand(program: string, logs: Logs, ...options: readonly string[]) {
  const cwd = mkdtempSync(join(folder, "logs-"));
  for (const [file, text] of logs) writeFileSync(join(cwd, file), text);
  const words = [program, "conform", model, ...logs.keys(), "--map", mappingFile, ...options];
  return spawnSync(process.execPath, words, { cwd, encoding: "utf8", env: {} });
}

const check = (logs: Logs, options: ConformOptions) =>
  conformResult(
    model,
    [...logs].map(([file, text]) => ({ file, text })),
    options,
  );

/**
 * The report must mark the culprit with ✗. The exception is a missing message: its sender may in turn wait for the
 * receiver, and if the clocks do not tell which of the two lines came first, the culprit may be the one that is listed
 * second.
 */
function expectCulprit(name: string, { file, line, lacksMessage }: Planted, report: string): void {
  const blamed = lacksMessage ? /^ +(?:✗ .*|Also blocked:) (\w+\.log:\d+)/gm : /^ +✗ .* (\w+\.log:\d+)/gm;
  const places = [...report.matchAll(blamed)].map(([, place]) => place);
  expect.soft(places, `${name}\n${report}`).toContain(`${file}:${line}`);
}

/** No seed repeats a run of the cluster, so a failing test leaves its logs behind. */
function keepLogsOnFailure(): void {
  onTestFailed(() => {
    const kept = mkdtempSync(join(tmpdir(), "lockstep-etcd-logs-"));
    for (const [file, text] of real) writeFileSync(join(kept, file), text);
    console.error(`The undamaged logs are in ${kept}.`);
  });
}

it("the real logs conform, and the command reports each damage at its line", async () => {
  keepLogsOnFailure();
  const program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
  const passed = runCommand(program, real, "--json");
  expect(passed.status, passed.stdout + passed.stderr).toBe(0);
  const [{ taken, neverTaken, assumedFaults }] = JSON.parse(passed.stdout).results;
  expect({ neverTaken, assumedFaults }).toEqual({ neverTaken: [], assumedFaults: [] });
  expect(taken["Member.becomeLeader"]).toBeGreaterThanOrEqual(4 * minRounds);
  expect(runCommand(program, withSplitVote(real)).status).toBe(0);

  expect(damages.size).toBe(17);
  for (const [name, damage] of damages) {
    const { status, stdout, stderr } = runCommand(program, damage.logs);
    expect.soft(status, name).toBe(12);
    expectCulprit(name, damage, stdout + stderr);
  }
});

it("each damage is reported at its line if that member's clock is ahead, within the lag", async () => {
  keepLogsOnFailure();
  const ahead = (text: string) =>
    text.replace(/(?<="ts":")[^"]+/g, (time) => new Date(Date.parse(time) + mapping.lag / 2).toISOString());
  for (const [name, damage] of damages) {
    const { logs, file } = damage;
    const { verdict, report } = await check(new Map(logs).set(file, ahead(logs.get(file)!)), { mapping });
    expect.soft(verdict, name).toBe("rejected");
    expectCulprit(name, damage, report);
  }
});

it("no damage passes silently if the mapping promises neither order nor logged faults", async () => {
  keepLogsOnFailure();
  const loose = { read: mapping.read, lag: mapping.lag, grow: mapping.grow, loggedFaults: false };
  expect(await check(real, { mapping: loose })).toMatchObject({ verdict: "accepted", assumedFaults: [] });
  for (const [name, { logs }] of damages) {
    const { verdict, report, assumedFaults, reorderedKeys } = await check(logs, { mapping: loose });
    // The mapping allows a reordering and a fault, which the result lists.
    if (verdict === "rejected" || reorderedKeys.length > 0 || assumedFaults.length > 0) continue;
    expect.soft(verdict, name).toBe("unknown");
    // The logged restarts have used up the model's total, so a damage that needs another one is undecided.
    expect.soft(report, name).toMatch(/restart\.total=\d+/);
  }
});
