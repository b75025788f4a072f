/**
 * Prevents two searches or nodes from using one folder. A process announces itself with an empty file whose name
 * identifies it, and only then looks for others. Of two concurrent processes at least one sees the other, so they never
 * both proceed. The name includes the start time of the process, which exposes a reused process id.
 *
 * Node has no `flock`. With one shared file, two processes could both remove a stale lock, the second removing the
 * first one's new lock. A lease would expire while a search is suspended.
 */

import { randomBytes, randomInt } from "node:crypto";
import { readdirSync, rmSync, statfsSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { privateFileMode } from "./make-folder.ts";
import { bootTime, isRunning, machineIds, startOf } from "./process-identity.ts";

/** `lock.PID.START.MACHINE.RANDOM`. MACHINE is `SCOPE_INSTALLATION_BOOT`, or `SCOPE` in release e7064343. */
const lockName = /^lock\.([1-9]\d{0,8})\.(\w+)\.(\w+)\.\w+$/;
/** Together about a second, in which a killed process can finish exiting, or a competitor can withdraw. */
const retries = { attempts: 20, maxMilliseconds: 100 };
/** The types in statfs(2) of NFS, SMB, SMB2, CIFS, Ceph, 9P, FUSE and Lustre. */
const networkFileSystems = [0x6969, 0x517b, 0xfe534d42, 0xff534d42, 0xc36400, 0x1021997, 0x65735546, 0xbd00bd0];

export interface LockHolder {
  readonly pid: number;
  readonly path: string;
  /** Whether it is on another machine or in another container, where its process id cannot be checked. */
  readonly isRemote: boolean;
}

export const holderText = ({ pid, isRemote }: LockHolder): string =>
  `process ${pid}${isRemote ? " on another machine or in another container" : ""}`;

/** Locks the folder of a search. Resolves to a function that unlocks it, or to the holder of the lock. */
export async function lockSearchFolder(folder: string): Promise<(() => void) | LockHolder> {
  for (let attempt = 1; ; attempt++) {
    const lock = tryLock(folder);
    if (typeof lock === "function" || attempt === retries.attempts) return lock;
    await sleep(randomInt(retries.maxMilliseconds));
  }
}

/** Makes one attempt. Returns a function that unlocks the folder, or the holder of the lock. */
export function tryLock(folder: string): (() => void) | LockHolder {
  const name = ["lock", process.pid, startOf(process.pid), machineIds().join("_"), randomBytes(4).toString("hex")].join(
    ".",
  );
  const unlock = () => rmSync(join(folder, name), { force: true });
  try {
    writeFileSync(join(folder, name), "", { flag: "wx", mode: privateFileMode });
    const holder = otherHolder(folder, name);
    if (holder) unlock();
    return holder ?? unlock;
  } catch (error) {
    unlock();
    throw error;
  }
}

/** Returns a live holder other than `own`, and removes the locks of dead processes. */
function otherHolder(folder: string, own: string): LockHolder | undefined {
  for (const name of readdirSync(folder)) {
    const [, pid, start, machine] = lockName.exec(name) ?? [];
    if (name === own || machine === undefined) continue;
    const path = join(folder, name);
    const holder = { pid: Number(pid), path, isRemote: !isFromThisMachine(machine, folder, path) };
    if (holder.isRemote || isRunning(holder.pid, start!)) return holder;
    rmSync(path, { force: true });
  }
  return undefined;
}

function isFromThisMachine(machine: string, folder: string, path: string): boolean {
  const [scope, installation, boot] = machine.split("_");
  const [ownScope, ownInstallation, ownBoot] = machineIds();
  if (scope !== ownScope) return false;
  if (boot === undefined || boot === ownBoot) return true;
  // Either this machine has rebooted, or another one has the same name.
  return (
    installation === ownInstallation &&
    writeTimeOf(path) < bootTime() &&
    !networkFileSystems.includes(statfsSync(folder).type)
  );
}

const writeTimeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
