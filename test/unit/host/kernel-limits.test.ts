/** Tests which cgroup determines the default memory and the number of cores. */
import { expect, it, onTestFinished, vi } from "vitest";
import { freeMemory } from "../../../src/host/free-memory.ts";
import { cpuQuota, tightestCgroup } from "../../../src/host/kernel-limits.ts";

const job = { "memory.stat": "anon 900", "a/b/memory.max": "100\n", "a/b/memory.stat": "anon 10\nfile 90\nshmem 5" };
const version1 = (path: string) => ({
  [`memory/${path}memory.limit_in_bytes`]: "100\n",
  [`memory/${path}memory.stat`]: "total_cache 80\ntotal_rss 20",
});

const reader = (memberships, files) => (path) =>
  path === "/proc/self/cgroup" ? memberships : (files[path.replace("/sys/fs/cgroup/", "")] ?? "");

it.each<[string, string, Record<string, string>, object | undefined]>([
  ["its own, without the file cache", "0::/a/b\n", job, { limit: 100, used: 15 }],
  ["an ancestor with a limit", "0::/a/b/c\n", { ...job, "a/b/c/memory.max": "max\n" }, { limit: 100, used: 15 }],
  [
    "an ancestor with less room",
    "0::/a/b\n",
    { ...job, "a/memory.high": "500", "a/memory.stat": "anon 490" },
    { limit: 500, used: 490 },
  ],
  ["that of version 1", "4:memory:/a\n0::/\n", version1("a/"), { limit: 100, used: 20 }],
  ["a container's, mounted as the root", "4:cpu,memory:/docker/a\n", version1(""), { limit: 100, used: 20 }],
  [
    "an ancestor that a container cannot see",
    "4:memory:/ecs/task/a\n",
    {
      "memory/memory.limit_in_bytes": "9223372036854771712\n",
      "memory/memory.stat": "hierarchical_memory_limit 512\ntotal_rss 20",
    },
    { limit: 512, used: 20 },
  ],
  ["none without a limit", "0::/other\n", job, undefined],
  ["none outside Linux", "", {}, undefined],
])("the cgroup of a process is %s", (_, memberships, files, expected) => {
  expect(tightestCgroup(1000, reader(memberships, files))).toEqual(expected);
});

it.each([30, 100])("a reservation of %i leaves the room under the hard limit free", (reserved) => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(process, "constrainedMemory").mockReturnValue(reserved);
  vi.spyOn(process, "availableMemory").mockReturnValue(0);
  const files = { ...version1(""), "memory/memory.soft_limit_in_bytes": `${reserved}\n` };
  expect(freeMemory(reader("4:memory:/docker/a\n", files))).toBe(80);
});

const quota1 = (time) => ({ "cpu/cpu.cfs_quota_us": `${time}\n`, "cpu/cpu.cfs_period_us": "100000\n" });

it.each([
  ["rounded up", "0::/\n", { "cpu.max": "150000 100000\n" }, 2],
  ["at least one core", "0::/\n", { "cpu.max": "1000 100000\n" }, 1],
  ["an ancestor's, if lower", "0::/a/b\n", { "a/cpu.max": "300 100\n", "a/b/cpu.max": "800 100\n" }, 3],
  ["that of version 1", "3:cpuset:/b\n2:cpu,cpuacct:/docker/a\n0::/\n", quota1(400000), 4],
  ["unlimited in version 1", "1:cpu:/\n", quota1(-1), Infinity],
  ["unlimited in version 2", "0::/\n", { "cpu.max": "max 100000\n" }, Infinity],
  ["unlimited outside Linux", "", {}, Infinity],
])("the CPU quota is %s", (_, memberships, files, expected) => {
  expect(cpuQuota(reader(memberships, files))).toBe(expected);
});
