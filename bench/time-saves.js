// `node bench/time-saves.js PROGRAM MODEL`: runs `--watch`, appends a comment to the model whenever all its processes are idle, and
// prints the cost of each save as JSON. It reads /proc.
import { spawn } from "node:child_process";
import { on } from "node:events";
import { appendFileSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const [program, model] = process.argv.slice(2);
const saves = 3;
/** Longer than any pause of a warm-up. */
const quietMilliseconds = 2500;

const read = (pid, name) => readFileSync(`/proc/${pid}/${name}`, "latin1").trim();
const childrenOf = (pid) => read(pid, `task/${pid}/children`).split(" ").filter(Boolean);
const sum = (pids, measure) => pids.reduce((total, pid) => total + measure(pid), 0);
const mainThreadSeconds = (pid) => Number.parseInt(read(pid, "schedstat"), 10) / 1e9;
const cpuSeconds = (pid) => sum(read(pid, "stat").split(" ").slice(13, 15), Number) / 100;
const residentMebibytes = (pid) => /VmRSS:\s*(\d+)/.exec(read(pid, "status"))[1] / 1024;

/** Makes each child print its exit code and the time of its main thread. */
const probe = `if (process.send) process.on("exit", () =>
  console.error("exit", process.exitCode, process.getBuiltinModule("fs").readFileSync("/proc/self/schedstat", "latin1")))`;
const watcher = spawn(process.execPath, [program, model, "--workers", "1", "--watch"], {
  env: { ...process.env, NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(probe)}` },
  stdio: ["ignore", "ignore", "pipe"],
});
const lines = on(createInterface(watcher.stderr), "line", { close: ["close"] });

/** Waits for the next check to end, and returns the seconds that the main thread of its process has run. */
async function nextVerdict() {
  for (;;) {
    const { value, done } = await lines.next();
    if (done) throw new Error("--watch has ended");
    const [, code, nanoseconds] = /^exit (\S+) (\d+)/.exec(value[0]) ?? [];
    if (code === "0") return nanoseconds / 1e9;
    if (code) throw new Error(`the check exited with ${code}`);
  }
}

/** Returns the children of the watcher, once they are idle. */
async function idleChildren() {
  for (let before; ; ) {
    await sleep(quietMilliseconds);
    const children = childrenOf(watcher.pid);
    const used = sum(children, mainThreadSeconds);
    if (used === before) return children;
    before = used;
  }
}

try {
  await nextVerdict();
  const results = [];
  while (results.length < saves) {
    const waiting = await idleChildren();
    const mebibytes = sum([watcher.pid, ...waiting], residentMebibytes);
    const [preparation, before] = [sum(waiting, cpuSeconds), sum(waiting, mainThreadSeconds)];
    const saved = performance.now();
    appendFileSync(model, "// saved\n");
    const cpu = (await nextVerdict()) - before;
    results.push({ wall: (performance.now() - saved) / 1000, cpu, mebibytes, preparation });
  }
  console.log(JSON.stringify(results));
} finally {
  watcher.kill("SIGINT");
}
