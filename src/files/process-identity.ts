/** Identifies processes and machines, so that a folder's lock can tell whether its holder still runs. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, readlinkSync } from "node:fs";
import { hostname, uptime } from "node:os";
import { codeOf } from "./system-errors.ts";

const unknownStart = "unknown";
const bootIdFile = "/proc/sys/kernel/random/boot_id";

/** Whether the process exists, and is the one that started then. */
export function isRunning(pid: number, start: string): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (codeOf(error) !== "EPERM") return false;
  }
  const actual = startOf(pid);
  return actual !== undefined && (actual === start || actual === unknownStart || start === unknownStart);
}

/** Identifies the moment at which a process started. Undefined for a zombie, which has exited but still has its id. */
export function startOf(pid: number): string | undefined {
  if (process.platform === "win32") return unknownStart;
  try {
    const [state, start] = process.platform === "linux" ? statusFromProc(pid) : statusFromPs(pid);
    return /^[ZX]/.test(state) ? undefined : shortHash(start);
  } catch {
    return unknownStart;
  }
}

function statusFromProc(pid: number): readonly [state: string, start: string] {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // These are fields 3 and 22 of proc(5). The command's name before them may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return [fields[0]!, `${readFileSync(bootIdFile, "utf8")} ${fields[19]}`];
}

function statusFromPs(pid: number): readonly [state: string, start: string] {
  const options = { encoding: "utf8", env: { LC_ALL: "C", TZ: "UTC" }, stdio: "pipe" } as const;
  const line = execFileSync("/bin/ps", ["-o", "stat=", "-o", "lstart=", "-p", String(pid)], options);
  const [state = "", ...start] = line.trim().split(/\s+/);
  return [state, start.join(" ")];
}

/** In milliseconds since 1970. */
export const bootTime = (): number => Date.now() - uptime() * 1000;

/**
 * Hashes of where this process runs. `scope` covers the host name and the PID namespace, which two machines can have in
 * common. `installation` survives a reboot, and `boot` differs even between clones. Only Linux has these two.
 */
export function machineIds(): readonly [scope: string, installation: string, boot: string] {
  const hashOfFile = (path: string) => shortHash(orEmpty(() => readFileSync(path, "utf8")));
  const scope = hostname() + orEmpty(() => ` ${readlinkSync("/proc/self/ns/pid")}`);
  return [shortHash(scope), hashOfFile("/etc/machine-id"), hashOfFile(bootIdFile)];
}

function orEmpty(read: () => string): string {
  try {
    return read();
  } catch {
    return "";
  }
}

const shortHash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 12);
