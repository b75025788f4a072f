/** Tests the child process that `--watch`, the language server and MCP start ahead of a request. It reads /proc. */
// @module-tag slow
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { getPriority } from "node:os";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import { requireProgram } from "../../programs.ts";
import { isRunning, until } from "../queue/processes.ts";
import { counter, eventually, large, program, project } from "./project.ts";

const proc = (pid: number, name: string) => readFileSync(`/proc/${pid}/${name}`, "latin1");
const childrenOf = (pid: number) => proc(pid, `task/${pid}/children`).split(" ").filter(Boolean).map(Number);

/** Waits until no thread of the process has run for longer than a warm-up ever sleeps. */
async function becomesIdle(pid: number): Promise<void> {
  const runs = () => readdirSync(`/proc/${pid}/task`).map((thread) => proc(pid, `task/${thread}/schedstat`));
  await until(async () => {
    const before = runs().join();
    await sleep(2500);
    return runs().join() === before;
  });
}

/** Starts the program as the leader of a process group, as a shell does. */
function start(args: readonly string[], { folder = project({ "a.spec": counter }), file = program, env = {} } = {}) {
  const parent = spawn(process.execPath, [file, ...args], {
    cwd: folder,
    detached: true,
    env: { ...process.env, ...env },
  });
  onTestFinished(() => void parent.kill("SIGKILL"));
  let unread = "";
  for (const stream of [parent.stdout, parent.stderr])
    stream.setEncoding("utf8").on("data", (text) => (unread += text));
  const send = (method: string, params: object) => {
    const text = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    parent.stdin.write(args[0] === "lsp" ? `Content-Length: ${text.length}\r\n\r\n${text}` : `${text}\n`);
  };
  async function prints(text: string): Promise<string> {
    await eventually(() => expect(unread).toContain(text));
    const printed = unread;
    unread = "";
    return printed;
  }
  async function onlyChild(): Promise<number> {
    await eventually(() => expect(childrenOf(parent.pid!)).toHaveLength(1));
    return childrenOf(parent.pid!)[0]!;
  }
  return { parent, folder, send, prints, onlyChild, exit: once(parent, "exit") };
}

async function withWaitingChild(command: string, options?: Parameters<typeof start>[1]) {
  const started = start(command === "--watch" ? [command, "a.spec"] : [command], options);
  if (command === "--watch") await started.prints("Watching");
  if (command === "lsp") started.send("initialize", { rootUri: null, capabilities: {} });
  return { ...started, child: await started.onlyChild() };
}

describe.runIf(existsSync("/proc/self/schedstat"))("a waiting child", () => {
  it.each([
    ...["--watch", "lsp", "mcp"].flatMap((command) => ["SIGKILL", "SIGTERM", "Ctrl-C"].map((end) => [command, end])),
    ["lsp", "closed stdin"],
    ["mcp", "closed stdin"],
  ])("of %s ends with its parent after %s", async (command, end) => {
    const { parent, child, exit } = await withWaitingChild(command);
    if (end === "closed stdin") parent.stdin.end();
    else if (end === "Ctrl-C") process.kill(-parent.pid!, "SIGINT");
    else parent.kill(end as NodeJS.Signals);
    await exit;
    await until(() => !isRunning(child));
  });

  it("uses no CPU once it is warm, fills the code cache, and still ends with its parent", async () => {
    const cache = project({});
    const { parent, child } = await withWaitingChild("lsp", { env: { XDG_CACHE_HOME: cache } });
    await becomesIdle(child);
    const inodes = () =>
      readdirSync(join(cache, "lockstep")).map((name) => statSync(join(cache, "lockstep", name)).ino);
    const written = inodes();
    expect(written).toHaveLength(1);
    parent.kill("SIGKILL");
    await until(() => !isRunning(child));
    // If V8 had rejected the bytecode, the next child would replace the file.
    await becomesIdle((await withWaitingChild("mcp", { env: { XDG_CACHE_HOME: cache } })).child);
    expect(inodes()).toEqual(written);
  }, 180_000);

  it("searches at the priority of its parent, and ends with it during the search", async () => {
    const { parent, folder, child, prints, onlyChild } = await withWaitingChild("--watch");
    writeFileSync(join(folder, "a.spec"), counter + large);
    await prints("Small violated");
    expect(await onlyChild()).toBe(child);
    expect(getPriority(child)).toBe(getPriority(parent.pid));
    parent.kill("SIGKILL");
    await until(() => !isRunning(child));
  });

  it("serves one call, with the files and the working folder as they are by then", async () => {
    const outer = project({});
    cpSync(project({ "a.spec": counter }), join(outer, "old"), { recursive: true });
    const { child, send, prints, onlyChild } = await withWaitingChild("mcp", { folder: join(outer, "old") });
    await becomesIdle(child);
    renameSync(join(outer, "old"), join(outer, "new"));
    writeFileSync(join(outer, "new/b.spec"), counter.replaceAll("Small", "Tiny"));
    writeFileSync(join(outer, "new/a.spec"), 'use "b.spec"\nmodel Variant from Counter\n');
    send("tools/call", { name: "check", arguments: { path: "a.spec", suggestSeconds: 0 } });
    expect(await prints("structuredContent")).toMatch(/"verdict":"violated".*Tiny/);
    expect(isRunning(child)).toBe(false);
    expect(await onlyChild()).not.toBe(child);
  }, 180_000);

  it("is replaced if it has died", async () => {
    const { folder, child, prints } = await withWaitingChild("--watch");
    process.kill(child, "SIGKILL");
    await until(() => !isRunning(child));
    writeFileSync(join(folder, "a.spec"), counter.replaceAll("Small", "Tiny"));
    await prints("Tiny violated");
  });

  it("is replaced after an upgrade", async () => {
    const installed = project({ "package.json": '{ "type": "module" }' });
    cpSync(dirname(program), join(installed, "dist"), { recursive: true, filter: (path) => !path.endsWith(".map") });
    const { folder, child, prints } = await withWaitingChild("--watch", { file: join(installed, "dist/cli.js") });
    await becomesIdle(child);
    const script = join(installed, "dist/child-check.js");
    writeFileSync(script, readFileSync(script, "latin1").replace('"use strict";', '$& console.log("upgraded");'));
    writeFileSync(join(folder, "a.spec"), `${counter}\n`);
    expect(await prints("Watching")).toContain("upgraded");
  }, 180_000);

  it("uses the colours of the terminal, and the width that it has at the request", async () => {
    // The terminal is not the controlling one, so no process gets a signal when its size changes.
    const terminal = `
import os, pty, subprocess, sys, termios
master, slave = pty.openpty()
termios.tcsetwinsize(slave, (24, 200))
watcher = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL, stdout=slave, stderr=slave)
def until_watching():
    text = b""
    while b"Watching" not in text: text += os.read(master, 65536)
    return text
try:
    until_watching()
    print(watcher.pid, flush=True)
    sys.stdin.readline()
    termios.tcsetwinsize(slave, (24, 50))
    open("a.spec", "a").write("\\n")
    sys.stdout.buffer.write(until_watching())
finally: watcher.kill()`;
    const cwd = project({ "a.spec": counter });
    const env = { PATH: process.env.PATH, TERM: "xterm" };
    const python = spawn(requireProgram("python3"), ["-c", terminal, process.execPath, program, "--watch", "a.spec"], {
      cwd,
      env,
    });
    onTestFinished(() => void python.kill("SIGINT"));
    const watcher = Number(await once(python.stdout, "data"));
    await until(() => childrenOf(watcher).length > 0);
    await becomesIdle(childrenOf(watcher)[0]!);
    python.stdin.end("\n");
    const printed = Buffer.concat(await python.stdout.toArray()).toString();
    expect(printed).toContain("\u001b[31m");
    const at = (COLUMNS: string) =>
      spawnSync(process.execPath, [program, "a.spec"], { cwd, env: { COLUMNS }, encoding: "utf8" }).stdout.split("\n");
    const wide = at("200");
    const onlyNarrow = at("50").filter((line) => !wide.includes(line) && !/\d s\b/.test(line));
    expect(onlyNarrow).not.toEqual([]);
    expect(stripVTControlCharacters(printed).split(/\r+\n?/)).toEqual(expect.arrayContaining(onlyNarrow));
  }, 180_000);
});

it("leaves to the modules only what a child's script does not support", () => {
  const script = readFileSync(join(dirname(program), "child-check.js"), "latin1");
  const withoutSubcommands = script.replace(/^\/\/ src\/apps\/cli\/commands\/index\.ts$.*?^\/\/ /gms, "");
  const imported = [...withoutSubcommands.matchAll(/\bimport\("(.*?)"\)/g)].map(([, path]) => basename(path!, ".ts"));
  // These imports would fail. Before you add one, make sure that no option listed in `fast-start.ts` reaches it.
  expect([...new Set(imported)].sort()).toEqual([
    "disk-folder",
    "dot",
    "implementation-repair",
    "mutate",
    "queued",
    "snapshot",
    "stored-searches",
    "watch",
  ]);
});
