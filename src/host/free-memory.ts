/**
 * Estimates how much memory a search can get. The system's own figure can be far too low: macOS counts only unused pages, not the
 * cache that it would give up, and a container's usage includes its file cache.
 */
import { freemem, totalmem } from "node:os";
import { isMemoryReservation, numberIn, readKernelFile, tightestCgroup } from "./kernel-limits.ts";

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

export function freeMemory(read = readKernelFile): number {
  const total = totalmem();
  // Without a limit, Node returns 0, undefined or 2^64, depending on its version.
  const constrained = process.constrainedMemory?.() || Number.POSITIVE_INFINITY;
  // Node takes a reservation for a limit, in both of its figures.
  const isReservation = constrained < total && isMemoryReservation(constrained, read);
  const kilobytes = numberIn(read("/proc/meminfo"), "MemAvailable:");
  const report = {
    available: isReservation ? freemem() : (process.availableMemory?.() ?? freemem()),
    total,
    limit: constrained < total && !isReservation ? constrained : undefined,
    used: process.memoryUsage.rss(),
    reclaimable: kilobytes === undefined ? undefined : kilobytes * 1024,
  };
  return Math.min(estimateFreeMemory(report), estimateFreeMemory({ ...report, ...tightestCgroup(total, read) }));
}
