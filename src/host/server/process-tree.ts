/**
 * Signals a server with all its descendants. The server leads a process group. A descendant that has left the group, as a
 * daemon does, is found on Linux by a variable that it has inherited.
 */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/** Its value is the check's temporary folder, joined with the name of the server. */
export const serverVariable = "LOCKSTEP_SERVER";

/** `mark` is the start of that value, and includes the final NUL to select one server. Returns whether any process got the signal. */
export function signalTrees(leaders: readonly number[], mark: string, signal: NodeJS.Signals | 0): boolean {
  if (process.platform === "win32" && signal !== 0) {
    if (signal === "SIGSTOP") throw new Error("a process cannot be paused on Windows");
    if (signal !== "SIGCONT") for (const pid of leaders) spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
    return false;
  }
  const send = (pid: number): boolean => attempt(() => process.kill(pid, signal));
  const isInGroup = leaders.filter((pid) => send(-pid)).length > 0;
  if (process.platform !== "linux") return isInGroup;
  // A zombie stays in its group until it is reaped, which may be never in a container, but it has no environment.
  const isMarked = (name: string): boolean =>
    /^\d+$/.test(name) && attempt(() => readFileSync(`/proc/${name}/environ`).includes(`${serverVariable}=${mark}`));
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
