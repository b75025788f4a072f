/**
 * Signals a server with all its descendants. The server leads a process group. A descendant that has left the group, as a
 * daemon does, is found on Linux by one of two marks that it has inherited: a variable, and an open file. Neither is
 * enough, since Redis overwrites its environment, and Node passes no further files to its children.
 */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { join, sep } from "node:path";

/** Its value is the server's `markOf`, and so is the path of its descriptor 3. */
export const serverVariable = "LOCKSTEP_SERVER";

/** `home` is the check's temporary folder. */
export const markOf = (home: string, server: string): string => join(home, "marks", server);

/** Without `server`, it signals all those of `home`. Returns whether any process has got the signal. */
export function signalTrees(
  leaders: readonly number[],
  signal: NodeJS.Signals | 0,
  home: string,
  server?: string,
): boolean {
  if (process.platform === "win32" && signal !== 0) {
    if (signal === "SIGSTOP") throw new Error("a process cannot be paused on Windows");
    if (signal !== "SIGCONT") for (const pid of leaders) spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
    return false;
  }
  const send = (pid: number): boolean => attempt(() => process.kill(pid, signal));
  const isInGroup = leaders.filter((pid) => send(-pid)).length > 0;
  if (process.platform !== "linux") return isInGroup;
  // A zombie stays in its group until it is reaped, which may be never in a container, but it has no marks.
  const mark = server === undefined ? markOf(home, "") + sep : `${markOf(home, server)}\0`;
  const isMarked = (name: string): boolean =>
    /^\d+$/.test(name) &&
    (attempt(() => readFileSync(`/proc/${name}/environ`).includes(`${serverVariable}=${mark}`)) ||
      attempt(() => `${readlinkSync(`/proc/${name}/fd/3`)}\0`.startsWith(mark)));
  // Many servers take a second SIGTERM as an order to skip their cleanup.
  const sendOnce = (pid: number): boolean => attempt(() => leaders.includes(groupOf(pid))) || send(pid);
  return readdirSync("/proc").filter(isMarked).map(Number).filter(sendOnce).length > 0;
}

/** The group is the third field after the program's name, which may contain any character. */
function groupOf(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  return Number(stat.slice(stat.lastIndexOf(")")).split(" ")[3]);
}

/** A process may end at any time, or belong to another user. */
function attempt(work: () => boolean): boolean {
  try {
    return work();
  } catch {
    return false;
  }
}
