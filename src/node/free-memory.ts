/**
 * Estimates how much memory a search can get. The system's own figure can be far too low: macOS counts only unused pages, not the
 * cache that it would give up, and a container's usage includes its file cache.
 */
import { readFileSync } from "node:fs";
import { freemem, totalmem } from "node:os";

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

/** The part of the memory that is assumed to be obtainable, whatever is reported as available. */
const minShare = 0.25;

export function estimateFreeMemory({
  available,
  total,
  limit = total,
  used,
  reclaimable = total,
}: MemoryReport): number {
  const size = Math.min(total, limit);
  const floor = Math.min(size * minShare, limit - used, reclaimable);
  return Math.min(size, Math.max(available, floor));
}

export function freeMemory(): number {
  // Without a limit, Node returns 0, undefined or 2^64, depending on its version.
  const constrained = process.constrainedMemory?.() || Number.POSITIVE_INFINITY;
  const limit = constrained < totalmem() ? constrained : undefined;
  const usedInContainer = () =>
    numberIn("/sys/fs/cgroup/memory.stat", "anon") ?? numberIn("/sys/fs/cgroup/memory/memory.stat", "total_rss");
  const kilobytes = numberIn("/proc/meminfo", "MemAvailable:");
  return estimateFreeMemory({
    available: process.availableMemory?.() ?? freemem(),
    total: totalmem(),
    limit,
    used: (limit === undefined ? undefined : usedInContainer()) ?? process.memoryUsage.rss(),
    reclaimable: kilobytes === undefined ? undefined : kilobytes * 1024,
  });
}

/** The number after `name` in a file of the Linux kernel. */
function numberIn(file: string, name: string): number | undefined {
  try {
    const found = new RegExp(`^${name} +(\\d+)`, "m").exec(readFileSync(file, "utf8"));
    return found ? Number(found[1]) : undefined;
  } catch {
    return undefined; // Not Linux.
  }
}
