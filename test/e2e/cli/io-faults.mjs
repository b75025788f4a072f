/**
 * Loaded with `--import` to inject one fault into the file operations of a `--disk` search. The environment variable
 * `IO_FAULT` is JSON: `{ fault, call, file, skip }`. The fault strikes at the first operation after `skip` others whose
 * function and path match the patterns `call` and `file`. It is an error code, after which all writes fail, or a signal.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { isMainThread } from "node:worker_threads";

const { fault, call = "", file = "", skip = 0 } = JSON.parse(process.env.IO_FAULT);
const original = { ...fs };
const paths = new Map();
let matches = 0;

function strike(name, args) {
  if (name === "writeSync" && !["SIGINT", "SIGTERM", "SIGSTOP"].includes(fault)) {
    const [descriptor, bytes, offset = 0, length = bytes.length - offset, position] = args;
    original.writeSync(descriptor, bytes, offset, length >> 1, position);
  }
  if (!fault.startsWith("SIG")) throw Object.assign(new Error(fault), { code: fault, syscall: name });
  original.writeSync(2, `${fault} at ${name}\n`);
  process.kill(process.pid, fault);
}

const names = ["openSync", "readSync", "writeSync", "fsyncSync", "renameSync", "rmSync", "truncateSync"];
for (const name of isMainThread ? names : []) {
  fs[name] = (...args) => {
    const path = typeof args[0] === "number" ? (paths.get(args[0]) ?? "") : String(args[0]);
    if (path.includes("lockstep-search")) {
      const isMatch = new RegExp(call).test(name) && new RegExp(file).test(path);
      const isBroken = matches > skip && name === "writeSync" && !fault.startsWith("SIG");
      if ((isMatch && matches++ === skip) || isBroken) strike(name, args);
    }
    const result = original[name](...args);
    if (name === "openSync") paths.set(result, path);
    return result;
  };
}
syncBuiltinESMExports();
