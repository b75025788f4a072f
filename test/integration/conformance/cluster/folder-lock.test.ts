/** Tests the lock of a `--disk` or data folder against locks that other processes hold or have left behind. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { lockFolder } from "../../../../src/conformance/cluster/disk/node-lock.ts";
import { lockSearchFolder } from "../../../../src/files/folder-lock.ts";
import { machineIds } from "../../../../src/files/process-identity.ts";

const root = mkdtempSync(join(tmpdir(), "lockstep-lock-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** Returns a folder with a lock of this process, in whose name some parts are replaced. */
async function lockedBy(other: { pid?: number; start?: string; machine?: string }): Promise<string> {
  const folder = mkdtempSync(join(root, "folder-"));
  const unlock = (await lockSearchFolder(folder)) as () => void;
  const [, pid, start, machine] = readdirSync(folder)[0]!.split(".");
  unlock();
  const parts = Object.values({ pid, start, machine, ...other });
  writeFileSync(join(folder, `lock.${parts.join(".")}.0`), "");
  return folder;
}

const deadPid = () => spawnSync(process.execPath, ["--version"]).pid;

test.concurrent("a running process keeps its lock", async () => {
  const folder = await lockedBy({});
  expect(await lockSearchFolder(folder)).toMatchObject({ pid: process.pid, isRemote: false });
  expect(readdirSync(folder)).toHaveLength(1);
});

test.concurrent("the lock of another machine is never taken over", { tags: "slow" }, async () => {
  expect(await lockSearchFolder(await lockedBy({ pid: deadPid(), machine: "other" }))).toMatchObject({
    isRemote: true,
  });
});

test.skipIf(process.platform === "win32")("a lock whose process id has been reused is taken over", async () => {
  expect(await lockSearchFolder(await lockedBy({ start: "earlier" }))).toBeTypeOf("function");
});

test.concurrent("one of several searches takes over the lock of a dead process", { tags: "slow" }, async () => {
  const folder = await lockedBy({ pid: deadPid() });
  const results = await Promise.all([1, 2, 3].map(() => lockSearchFolder(folder)));
  const winners = results.filter((result) => typeof result === "function");
  expect(winners).toHaveLength(1);
  winners[0]!();
  expect(readdirSync(folder)).toEqual([]);
});

const [scope, installation] = machineIds();
const backdate = (folder: string) => utimesSync(join(folder, readdirSync(folder)[0]!), 1, 1);
const remote = { failure: expect.stringContaining("on another machine") };

test("a machine with the same host name keeps its lock, and an earlier boot does not", async () => {
  const other = await lockedBy({ start: "other", machine: `${scope}_other_other` });
  backdate(other);
  expect(lockFolder(other)).toMatchObject(remote);
  const clone = await lockedBy({ start: "other", machine: `${scope}_${installation}_other` });
  expect(lockFolder(clone)).toMatchObject(remote);
  backdate(clone);
  expect(lockFolder(clone)).toBeTypeOf("function");
});

test("a search's lock of release e7064343 holds while its process runs", async () => {
  expect(lockFolder(await lockedBy({ machine: scope }))).toHaveProperty("failure");
  expect(lockFolder(await lockedBy({ machine: scope, pid: deadPid() }))).toBeTypeOf("function");
});

test("a data folder opens with the PID files that a killed node has left", () => {
  const folder = mkdtempSync(join(root, "node-"));
  for (const name of ["lock", `lock.${process.ppid}`]) writeFileSync(join(folder, name), `${process.ppid}\n`);
  expect(lockFolder(folder)).toBeTypeOf("function");
});
