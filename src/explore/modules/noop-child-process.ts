/** The stand-in `"noop"` for `node:child_process`: every command exits with 0 and prints nothing. */
import { EventEmitter } from "node:events";
import { PassThrough } from "node:stream";
import { promisify } from "node:util";
import { completeLater, noop, noopWith } from "./noop-module.ts";

function spawn(...given: unknown[]): EventEmitter {
  const callback = given.at(-1);
  const [stdin, stdout, stderr] = [new PassThrough().resume(), new PassThrough(), new PassThrough()];
  const methods = { kill: noop, send: noop, disconnect: noop, ref: noop, unref: noop };
  const child = Object.assign(new EventEmitter(), methods, { stdin, stdout, stderr, exitCode: null as number | null });
  process.nextTick(() => child.emit("spawn"));
  completeLater(() => {
    stdout.end();
    stderr.end();
    child.exitCode = 0;
    child.emit("exit", 0, null);
    if (typeof callback === "function") callback(null, "", "");
    child.emit("close", 0, null);
  });
  return child;
}

const exec = Object.assign((...given: unknown[]) => spawn(...given), {
  [promisify.custom]: () => new Promise((resolve) => completeLater(() => resolve({ stdout: "", stderr: "" }))),
});

const execSync = (...given: unknown[]): string | Buffer =>
  (Object(given.at(-1)).encoding ?? "buffer") === "buffer" ? Buffer.alloc(0) : "";

const spawnSync = (...given: unknown[]): object => ({
  status: 0,
  signal: null,
  stdout: execSync(...given),
  stderr: execSync(...given),
});

const functions = { spawn, fork: spawn, exec, execFile: exec, execSync, execFileSync: execSync, spawnSync };

export const noopChildProcess: object = noopWith((name) =>
  name === "default" ? noopChildProcess : Reflect.get(functions, name),
);
