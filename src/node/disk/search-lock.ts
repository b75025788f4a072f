/**
 * Prevents two searches from using one folder. A search announces itself with an empty file whose name identifies its
 * process, and only then looks for others. Of two concurrent searches at least one sees the other, so they never both
 * proceed. No file is ever shared, so removing that of a dead process cannot remove a live lock.
 *
 * The name includes the start time of the process, which exposes a reused process id.
 */
import { execFileSync } from "node:child_process";
import { createHash, randomBytes, randomInt } from "node:crypto";
import { readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { codeOf } from "../../conformance/cluster/outside/failure.ts";

/** `lock.PID.START.MACHINE.RANDOM` */
const lockName = /^lock\.([1-9]\d{0,8})\.(\w+)\.(\w+)\.\w+$/;
const unknownStart = "unknown";
/** Together about a second, in which a killed process can finish exiting, or a competitor can withdraw. */
const retries = { attempts: 20, maxMilliseconds: 100 };

export interface LockHolder {
  readonly pid: number;
  readonly path: string;
  /** Whether it is on another machine or in another container, where its process id cannot be checked. */
  readonly isRemote: boolean;
}

/** Locks `folder`. Resolves to a function that unlocks it, or to the search that holds the lock. */
export async function lockSearchFolder(folder: string): Promise<(() => void) | LockHolder> {
  const machine = machineId();
  const name = ["lock", process.pid, startOf(process.pid), machine, randomBytes(4).toString("hex")].join(".");
  const unlock = () => rmSync(join(folder, name), { force: true });
  for (let attempt = 1; ; attempt++) {
    let holder: LockHolder | undefined;
    try {
      writeFileSync(join(folder, name), "", { flag: "wx" });
      holder = otherHolder(folder, name, machine);
    } catch (error) {
      unlock();
      throw error;
    }
    if (!holder) return unlock;
    unlock();
    if (attempt === retries.attempts) return holder;
    await sleep(randomInt(retries.maxMilliseconds));
  }
}

/** Returns a live holder other than `own`, and removes the locks of dead processes. */
function otherHolder(folder: string, own: string, ownMachine: string): LockHolder | undefined {
  for (const name of readdirSync(folder)) {
    const [, pid, start, machine] = lockName.exec(name) ?? [];
    if (name === own || start === undefined) continue;
    const holder = { pid: Number(pid), path: join(folder, name), isRemote: machine !== ownMachine };
    if (holder.isRemote || isRunning(holder.pid, start)) return holder;
    rmSync(holder.path, { force: true });
  }
  return undefined;
}

function isRunning(pid: number, start: string): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (codeOf(error) !== "EPERM") return false;
  }
  const actual = startOf(pid);
  return actual !== undefined && (actual === start || actual === unknownStart || start === unknownStart);
}

/** Identifies the moment at which a process started. Undefined for a zombie, which has exited but still has its id. */
function startOf(pid: number): string | undefined {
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
  return [fields[0]!, `${readFileSync("/proc/sys/kernel/random/boot_id", "utf8")} ${fields[19]}`];
}

function statusFromPs(pid: number): readonly [state: string, start: string] {
  const options = { encoding: "utf8", env: { LC_ALL: "C", TZ: "UTC" }, stdio: "pipe" } as const;
  const line = execFileSync("/bin/ps", ["-o", "stat=", "-o", "lstart=", "-p", String(pid)], options);
  const [state = "", ...start] = line.trim().split(/\s+/);
  return [state, start.join(" ")];
}

/** Identifies the scope in which process ids are meaningful: the host and, on Linux, the PID namespace. */
function machineId(): string {
  try {
    return shortHash(`${hostname()} ${readlinkSync("/proc/self/ns/pid")}`);
  } catch {
    return shortHash(hostname());
  }
}

const shortHash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 12);
