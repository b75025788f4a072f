/** Checks that an example removes its servers and their folder, however the program ends. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, vi } from "vitest";

interface Servers {
  readonly folder: string;
  /** The ids of the servers, and of the process that looks after them. */
  readonly pids: readonly number[];
}

/** Lists the live processes that match `test`. */
function processes(test: (process: { pid: number; parent: number; command: string }) => boolean) {
  const { stdout } = spawnSync("ps", ["-eww", "-o", "pid=,ppid=,stat=,args="], { encoding: "utf8" });
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +[^Z ]\S* +(.*)$/gm)]
    .map(([, pid, parent, command]) => ({ pid: Number(pid), parent: Number(parent), command: command! }))
    .filter(test);
}

function serversOf(root: number, folderPattern: RegExp): Servers {
  const below = (pid: number): ReturnType<typeof processes> =>
    processes(({ parent }) => parent === pid).flatMap((child) => [child, ...below(child.pid)]);
  const all = below(root);
  return {
    folder: folderPattern.exec(all.map(({ command }) => command).join("\n"))![0],
    pids: all.map(({ pid }) => pid),
  };
}

/**
 * Runs `simulate` on the default export of `module` until it has made a call, and then sends a signal to the
 * process group, as a terminal does. `folderPattern` finds the temporary folder in a server's command line.
 */
export async function expectNoLeftovers(module: string, folderPattern: RegExp, signal: NodeJS.Signals): Promise<void> {
  const project = mkdtempSync(join(tmpdir(), "lockstep-leftovers-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const [definition, mark] = [join(project, "marked.mjs"), join(project, "started")];
  writeFileSync(
    definition,
    `import { writeFileSync } from "node:fs";
    import example from ${JSON.stringify(pathToFileURL(module))};
    const marked = (handler) => (...args) => (writeFileSync(${JSON.stringify(mark)}, ""), handler(...args));
    const actions = Object.fromEntries(Object.entries(example.system.actions).map(([name, one]) => [name, marked(one)]));
    export default { ...example, system: { ...example.system, actions } };`,
  );
  const args = [resolve("dist/cli.js"), "simulate", definition, "--seeds", "100000"];
  const child = spawn(process.execPath, args, { detached: true, stdio: "ignore" });
  onTestFinished(() => void child.kill("SIGKILL"));
  await vi.waitFor(() => readFileSync(mark), { timeout: 60_000, interval: 10 });
  const { folder, pids } = serversOf(child.pid!, folderPattern);
  expect(existsSync(folder)).toBe(true);
  process.kill(-child.pid!, signal);
  await once(child, "exit");
  const left = () => processes(({ pid, command }) => pids.includes(pid) || command.includes(folder));
  await vi.waitFor(() => expect([left(), existsSync(folder)]).toEqual([[], false]), { timeout: 30_000 });
}
