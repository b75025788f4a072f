/** Reads the limits that Linux sets for this process. On other systems there are none. */
import { readFileSync } from "node:fs";
import { posix } from "node:path";

/** The limit that `ulimit -v` sets on Linux, in bytes. */
export const addressSpaceLimit = (): number | undefined =>
  numberIn(readKernelFile("/proc/self/limits"), "Max address space");

/** Returns the text of a file, or "" if there is no such file. */
type ReadFile = (name: string) => string;

/**
 * Returns a reader for the folder of the process's cgroup, and one for each ancestor. A system with both versions of
 * cgroups applies a controller in version 1 if it is listed there. A container may have its own cgroup mounted as the
 * root, in which case the other folders do not exist.
 */
function cgroupFolders(controller: "memory" | "cpu", read: ReadFile): ReadFile[] {
  const memberships = read("/proc/self/cgroup");
  const version1 = new RegExp(`^\\d+:(?:\\w+,)*${controller}(?:,\\w+)*:/(.*)$`, "m").exec(memberships);
  const own = (version1 ?? /^0::\/(.*)$/m.exec(memberships))?.[1];
  if (own === undefined) return [];
  const parts = [`/sys/fs/cgroup/${version1 ? controller : ""}`, ...own.split("/").filter(Boolean)];
  return parts.map((_, depth) => (name) => read(posix.join(...parts.slice(0, depth + 1), name)));
}

/** The names in version 1, followed by those in version 2. A cgroup has only one kind. */
const memoryLimits = ["memory.limit_in_bytes", "memory.max", "memory.high"];
const memoryUsages = [
  ["total_rss", "total_shmem"],
  ["anon", "shmem", "slab_unreclaimable"],
];

interface Cgroup {
  readonly limit: number;
  readonly used: number;
}

/** Of the process's cgroup and its ancestors, returns the one with the least room under a memory limit below `total`. */
export function tightestCgroup(total: number, read = readKernelFile): Cgroup | undefined {
  let tightest: Cgroup | undefined;
  for (const file of cgroupFolders("memory", read)) {
    const statistics = file("memory.stat");
    // In version 1, this includes the limits of ancestors that a container cannot see.
    const inherited = numberIn(statistics, "hierarchical_memory_limit") || total;
    const limit = Math.min(inherited, ...memoryLimits.map((name) => Number(file(name)) || total));
    if (limit >= total) continue;
    const usage = memoryUsages.find(([first]) => numberIn(statistics, first!) !== undefined) ?? [];
    const used = usage.reduce((sum, name) => sum + (numberIn(statistics, name) ?? 0), 0);
    if (!tightest || limit - used < tightest.limit - tightest.used) tightest = { limit, used };
  }
  return tightest;
}

/** Whether `bytes` is a soft limit of version 1: a reservation, which the process may exceed. */
export const isMemoryReservation = (bytes: number, read = readKernelFile): boolean =>
  cgroupFolders("memory", read).some((file) => Number(file("memory.soft_limit_in_bytes")) === bytes);

/** The lowest CPU quota of the process's cgroup and its ancestors, rounded up to whole cores. Infinity if there is none. */
export function cpuQuota(read = readKernelFile): number {
  const quotas = cgroupFolders("cpu", read).map((file) => {
    const [time, period] = (file("cpu.max") || `${file("cpu.cfs_quota_us")} ${file("cpu.cfs_period_us")}`).split(" ");
    return Math.ceil(Number(time) / Number(period));
  });
  // Without a quota, the time is "max" or -1.
  return Math.min(...quotas.filter((cores) => cores > 0));
}

export function numberIn(text: string, name: string): number | undefined {
  const found = new RegExp(`^${name} +(\\d+)`, "m").exec(text);
  return found ? Number(found[1]) : undefined;
}

export function readKernelFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return ""; // Not Linux, or a cgroup without this file.
  }
}
