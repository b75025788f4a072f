/** Tests which cgroup determines the default memory. */
import { expect, it } from "vitest";
import { tightestCgroup } from "../../../src/host/free-memory.ts";

const job = { "memory.stat": "anon 900", "a/b/memory.max": "100\n", "a/b/memory.stat": "anon 10\nfile 90\nshmem 5" };
const version1 = (path: string) => ({
  [`memory/${path}memory.limit_in_bytes`]: "100\n",
  [`memory/${path}memory.stat`]: "total_cache 80\ntotal_rss 20",
});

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
  ["none without a limit", "0::/other\n", job, undefined],
  ["none outside Linux", "", {}, undefined],
])("the cgroup of a process is %s", (_, memberships, files, expected) => {
  const read = (path: string) =>
    path === "/proc/self/cgroup" ? memberships : (files[path.replace("/sys/fs/cgroup/", "")] ?? "");
  expect(tightestCgroup(1000, read)).toEqual(expected);
});
