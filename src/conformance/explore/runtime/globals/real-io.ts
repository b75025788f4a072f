/** Refuses real I/O before it happens. Printing is allowed, and so is reading files while a module loads, or those of a package. */
import fs, { constants } from "node:fs";
import { resolve } from "node:path";
import {
  hasFrame,
  ioFunctions,
  isSourceRead,
  isStandardOutput,
  packageOf,
  usesFiles,
} from "../../../interception/index.ts";
import type { NodeError } from "../errors/node-error.ts";
import { callerSite, currentFrames } from "../errors/source-lines.ts";
import { type Activity, attempt, outsideActivity } from "../step/activity.ts";
import { userRealm } from "../values/realm.ts";
import { printBytes } from "./output.ts";
import type { Patches, Substitute } from "./patches.ts";

const asynchronousLoader =
  /^node:internal\/modules\/esm\/|[\\/]vite(?:st|-node)?[\\/]dist[\\/].*(?:module|client|execute)/;
const importAdvice =
  "Node's own loader does real I/O. Get this code with the node's `load`, in which `import()` works, or import the module at the top of the file.";
const storeAdvice = "Put it behind a store, and pass the store's handle to the code in its place.";

/** Advice for particular callers, by a file in the stack. */
const callerAdvice: readonly (readonly [RegExp, string])[] = [
  [/[\\/](?:pg|postgres)[\\/]/, "Add `await postgres({ setup })` to the stores, and give the client its `url`."],
  [/[\\/](?:io|@)?(?:redis|valkey)[\\/]/, "Add `await redis()` to the stores, and give the client its `url`."],
  [/^node:internal\/http2\//, "HTTP/2 is not supported: use HTTP/1.1 in the search."],
  [/[\\/](?:undici|ws)[\\/]/, "WebSockets and the package undici are not supported: use the global `fetch`."],
  [/^node:_http_client/, "Send the HTTP request without the option `createConnection`."],
  [/[\\/](?:thread-stream|sonic-boom)[\\/]/, "Log to the standard output, without a transport or a file."],
];

function adviceFor({ node }: Activity, what: string, frames: readonly NodeJS.CallSite[]): string {
  if (!node || node.targets.length === 0)
    return "Stores and conditions must keep their state in memory: write an object with the methods that the code calls.";
  if (what === usesFiles && node.process.modules?.isLoading)
    return "A module that is loading may only read files, and only synchronously, as with `readFileSync`.";
  if (what === "listens on a port")
    return "Raw TCP and TLS servers are not supported. Use an HTTP server, or return an object with methods from the node.";
  return callerAdvice.find(([file]) => hasFrame(frames, file))?.[1] ?? storeAdvice;
}

export function refuseIo(activity: Activity, what: string): NodeError {
  const frames = currentFrames();
  return hasFrame(frames, asynchronousLoader)
    ? activity.refuse("io", "loads a module with `import()`", importAdvice, activity.importSite)
    : activity.refuse("io", what, `The search cannot control real I/O. ${adviceFor(activity, what, frames)}`);
}

/** Called for each new promise. A loader creates its first one while the line that imports is still running. */
export function noteImport(activity: Activity): void {
  const frames = currentFrames();
  if (hasFrame(frames, asynchronousLoader)) activity.importSite = outsideActivity(() => callerSite(frames));
}

const refusing =
  (what: string): Substitute =>
  ({ activity }) => {
    throw refuseIo(activity, what);
  };

const writeFlags = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;

/** An asynchronous call passes a request object, or a symbol that asks for a promise. */
function isSynchronousRead(name: string, given: readonly unknown[]): boolean {
  if (given.some((one) => typeof one === "symbol" || "oncomplete" in Object(one))) return false;
  if (name === "open" || name === "readFileUtf8") return (Number(given[1]) & writeFlags) === 0;
  return /^(?:access|close|existsSync|[fl]?stat|read|readdir|readlink|realpath)$/.test(name);
}

const fileAccess =
  (name: string): Substitute =>
  ({ activity, original }, ...given: unknown[]) => {
    if (activity.node?.process.modules?.isLoading && isSynchronousRead(name, given)) return outsideActivity(original);
    const frames = currentFrames();
    const [descriptor, data, offset, length] = given;
    if (isStandardOutput(descriptor) && frames.some((frame) => frame.getFunctionName() === "writeSync"))
      return printBytes(activity, descriptor, data, offset, length);
    if (isSourceRead(frames)) return outsideActivity(original);
    throw refuseIo(activity, usesFiles);
  };

/** detect-libc, which the loaders of native add-ons use, reads synchronously but closes with a callback. */
const closeFile: Substitute = ({ activity, original }, descriptor: number, done: (error: null) => void = () => {}) => {
  if (!activity.node?.process.modules?.isLoading) return original();
  fs.closeSync(descriptor);
  return process.nextTick(done, null);
};

/**
 * The files of installed packages, such as Lua scripts, are constant, like their code. A read completes like a
 * `setImmediate`: as tasks of the thread pool, the reads of one folder would complete in too many orders.
 */
const readPackageFile =
  (key: "readFile" | "readdir", hasCallback: boolean): Substitute =>
  ({ activity, original }, ...given: unknown[]) => {
    const callback = hasCallback ? given.pop() : undefined;
    const [file, options] = given;
    const isConstant = /^[^.]/.test(packageOf(resolve(String(file))) ?? "") && (Object(options).flag ?? "r") === "r";
    if (!activity.node || !isConstant || hasFrame(currentFrames(), asynchronousLoader)) return original();
    const read = outsideActivity(() => attempt(() => Reflect.apply(fs[`${key}Sync`], fs, given)));
    const { Promise: UserPromise, setImmediate } = userRealm();
    if (hasCallback)
      return void setImmediate(
        callback as (...results: unknown[]) => void,
        ...(read.ok ? [null, read.value] : [read.error]),
      );
    return new UserPromise((fulfil, reject) => setImmediate(() => (read.ok ? fulfil(read.value) : reject(read.error))));
  };

export function hookRealIo(patches: Patches): void {
  for (const owner of [fs, fs.promises])
    for (const key of ["readFile", "readdir"] as const) patches.hook(owner, key, readPackageFile(key, owner === fs));
  patches.hook(fs, "close", closeFile);
  for (const { owner, key, what } of ioFunctions())
    patches.hook(owner, key, what === usesFiles ? fileAccess(key) : refusing(what));
}
