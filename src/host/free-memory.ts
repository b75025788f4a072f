/**
 * Estimates how much memory a search can get. The system's own figure can be far too low: macOS counts only unused pages, not the
 * cache that it would give up, and a container's usage includes its file cache.
 */
import { readFileSync } from "node:fs";
import { freemem, totalmem } from "node:os";
import { posix } from "node:path";

/** The memory statistics of the machine or container, in bytes. */
export interface MemoryReport {
  /** What Node reports as available. */
  readonly available: number;
  readonly total: number;
  /** The limit of the container, if there is one. */
  readonly limit?: number | undefined;
  /** The memory that processes under that limit use and cannot release. */
  readonly used: number;
  /** What the kernel could make available, where it says so: `MemAvailable` on Linux. */
  readonly reclaimable?: number | undefined;
}

/** Outside a container, the part of the memory that is assumed to be obtainable, whatever is reported as available. */
const minShare = 0.25;

export function estimateFreeMemory({ available, total, limit, used, reclaimable = total }: MemoryReport): number {
  if (limit !== undefined) return Math.max(0, Math.min(limit - used, reclaimable));
  return Math.min(total, Math.max(available, Math.min(total * minShare, total - used, reclaimable)));
}

export function freeMemory(): number {
  const total = totalmem();
  // Without a limit, Node returns 0, undefined or 2^64, depending on its version.
  const constrained = process.constrainedMemory?.() || Number.POSITIVE_INFINITY;
  const kilobytes = numberIn(readKernelFile("/proc/meminfo"), "MemAvailable:");
  const report = {
    available: process.availableMemory?.() ?? freemem(),
    total,
    limit: constrained < total ? constrained : undefined,
    used: process.memoryUsage.rss(),
    reclaimable: kilobytes === undefined ? undefined : kilobytes * 1024,
  };
  return Math.min(estimateFreeMemory(report), estimateFreeMemory({ ...report, ...tightestCgroup(total) }));
}

/** The limit that `ulimit -v` sets on Linux, in bytes. */
export const addressSpaceLimit = (): number | undefined =>
  numberIn(readKernelFile("/proc/self/limits"), "Max address space");

/** Version 1 comes first, because a system that has both versions accounts for memory there. */
const cgroupVersions = [
  {
    membership: /^\d+:(?:\w+,)*memory(?:,\w+)*:(\/.*)$/m,
    mount: "/sys/fs/cgroup/memory",
    limits: ["memory.limit_in_bytes"],
    usage: ["total_rss", "total_shmem"],
  },
  {
    membership: /^0::(\/.*)$/m,
    mount: "/sys/fs/cgroup",
    limits: ["memory.max", "memory.high"],
    usage: ["anon", "shmem", "slab_unreclaimable"],
  },
] as const;

interface Cgroup {
  readonly limit: number;
  readonly used: number;
}

/**
 * Of the process's cgroup and its ancestors, returns the one with the least room under a limit below `total`. A container
 * may have its own cgroup mounted as the root, in which case the other folders do not exist.
 */
export function tightestCgroup(total: number, read = readKernelFile): Cgroup | undefined {
  const memberships = read("/proc/self/cgroup");
  const version = cgroupVersions.find(({ membership }) => membership.test(memberships));
  if (!version) return undefined;
  let tightest: Cgroup | undefined;
  for (let path = version.membership.exec(memberships)![1]!; ; path = posix.dirname(path)) {
    const file = (name: string) => read(posix.join(version.mount, path, name));
    const limit = Math.min(...version.limits.map((name) => Number(file(name)) || total));
    if (limit < total) {
      const statistics = file("memory.stat");
      const used = version.usage.reduce((sum, name) => sum + (numberIn(statistics, name) ?? 0), 0);
      if (!tightest || limit - used < tightest.limit - tightest.used) tightest = { limit, used };
    }
    if (path === "/") return tightest;
  }
}

function numberIn(text: string, name: string): number | undefined {
  const found = new RegExp(`^${name} +(\\d+)`, "m").exec(text);
  return found ? Number(found[1]) : undefined;
}

function readKernelFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return ""; // Not Linux, or a cgroup without this file.
  }
}
