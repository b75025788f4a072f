/**
 * Node preloads this into each process of a server. It logs the file operations within the check's folder, and holds one
 * when the check orders that. Another call or a kill then falls exactly between two operations.
 *
 * It wraps Node's internal binding, through which callbacks, promises, streams and synchronous calls all go, and in which
 * `writeFile` consists of its real steps.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { setTimeout } from "node:timers";
import { type HoldOrder, type LogEntry, logFile, orderLength, ordersFile } from "./operation-files.ts";
import { serverVariable } from "./process-tree.ts";

type Native = (...args: unknown[]) => unknown;
type Binding = Record<string, Native> & { readonly kUsePromises: unknown };
/** The last argument of an operation with a callback. */
type Request = { oncomplete(...results: unknown[]): void };
type Job = { run(path: string): unknown; ondone(...results: unknown[]): void };
type WriteOptions = Exclude<fs.WriteFileOptions, string | null>;

/** The functions of the binding, by the name that a trace gives them. */
const writes = {
  write: ["writeBuffer", "writeBuffers", "writeString"],
  truncate: ["ftruncate"],
  rename: ["rename"],
  copy: ["copyFile", "cpSyncOverrideFile", "cpSyncCopyDir"],
  link: ["link", "symlink"],
  remove: ["unlink", "rmdir", "rmSync"],
  mkdir: ["mkdir", "mkdtemp"],
  touch: ["utimes", "futimes"],
};
const others = {
  open: ["open", "openFileHandle"],
  read: ["read", "readBuffers", "readFileUtf8", "readdir", "readdirRecursive", "readlink"],
  stat: ["stat", "lstat", "access", "existsSync"],
  sync: ["fsync", "fdatasync"],
};
const withTwoPaths = ["rename", "copy", "link"];

const mark = process.env[serverVariable] ?? "";
const [home, server] = [dirname(dirname(mark)), basename(mark)];
let binding: Binding;
let orders: number;
let log: number;
const { readSync, writeSync, writeFileSync, constants } = fs;
const buffer = Buffer.alloc(orderLength);
/** The paths of the open files. */
const paths = new Map<unknown, string | undefined>();
let counted = { id: 0, operations: 0 };

const report = (entry: LogEntry): unknown => writeSync(log, `${JSON.stringify(entry)}\n`);

function currentOrder(): HoldOrder | null {
  try {
    return JSON.parse(buffer.toString("utf8", 0, readSync(orders, buffer, 0, orderLength, 0)));
  } catch {
    // It was being overwritten.
    return null;
  }
}

/** Returns the path within the folder of its server, or undefined if it is outside the check's folder. */
function pathOf(file: unknown): string | undefined {
  if (typeof file === "number") return paths.get(file);
  const path = resolve(String(file));
  return path.startsWith(home + sep) ? relative(home, path).split(sep).slice(2).join("/") || "." : undefined;
}

/** Counts an operation, and returns the order to hold it, if there is one. */
function orderFor(isWrite: boolean): HoldOrder | undefined {
  report({ server, isWrite });
  const order = currentOrder();
  if (!order?.servers.includes(server) || (order.kind === "write" && !isWrite)) return undefined;
  if (counted.id !== order.id) counted = { id: order.id, operations: 0 };
  return ++counted.operations === order.number ? order : undefined;
}

function block({ id }: HoldOrder, place: string): void {
  report({ heldFor: id, place });
  while (currentOrder()?.id === id) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
}

async function wait({ id }: HoldOrder, place: string): Promise<void> {
  report({ heldFor: id, place });
  while (currentOrder()?.id === id) await new Promise((done) => setTimeout(done, 1));
}

/** Calls a function of the binding in any of its three styles. A gate may delay its start, or else its result. */
function callWith(
  native: Native,
  args: unknown[],
  onResult: (result: unknown) => void,
  gate?: { readonly order: HoldOrder; readonly place: string },
): unknown {
  const [before, after] = gate?.order.kind === "after" ? [undefined, gate] : [gate, undefined];
  const call = (): unknown => native.apply(binding, args);
  const request = args.find((one): one is Request => typeof (one as Request | undefined)?.oncomplete === "function");
  if (request) {
    const { oncomplete } = request;
    request.oncomplete = (...results) => {
      onResult(results[1]);
      const complete = (): void => oncomplete.apply(request, results);
      // An exception of the callback must not become a rejection.
      if (after) void wait(after.order, after.place).then(() => process.nextTick(complete));
      else complete();
    };
    if (!before) return call();
    return void wait(before.order, before.place)
      .then(call)
      .catch((error) => oncomplete.call(request, error));
  }
  if (args.includes(binding.kUsePromises)) {
    const promise = (before ? wait(before.order, before.place).then(call) : call()) as Promise<unknown>;
    promise.then(onResult, () => {});
    return after ? promise.finally(() => wait(after.order, after.place)) : promise;
  }
  if (before) block(before.order, before.place);
  try {
    const result = call();
    onResult(result);
    return result;
  } finally {
    if (after) block(after.order, after.place);
  }
}

function wrap(operation: string, native: Native): Native {
  return (...args) => {
    const files = args.slice(0, withTwoPaths.includes(operation) ? 2 : 1).map(pathOf);
    const isOpen = operation === "open";
    const onResult = (file: unknown): unknown => isOpen && paths.set((file as { fd?: number })?.fd ?? file, files[0]);
    if (files.every((one) => one === undefined))
      return isOpen ? callWith(native, args, onResult) : native.apply(binding, args);
    const flags = isOpen ? Number(args[1]) : 0;
    const name = flags & constants.O_TRUNC ? "open and truncate" : flags & constants.O_CREAT ? "create" : operation;
    const order = orderFor(name !== operation || operation in writes);
    const place = `${order?.kind === "after" ? "after" : "before"} ${name} ${files.map((one) => one ?? "…").join(" to ")}`;
    return callWith(native, args, onResult, order && { order, place });
  };
}

/** A newer Node opens, writes and closes a file in one native job, although a kill can fall between these steps. */
function splitWriteJobs(): void {
  const { writeFile, open, close } = fs;
  const inSteps = (
    path: fs.PathLike,
    data: string | NodeJS.ArrayBufferView,
    options: WriteOptions,
    done: fs.NoParamCallback,
  ): void =>
    open(path, options.flag || "w", options.mode, (error, file) =>
      error ? done(error) : writeFile(file, data, options, (failure) => close(file, (other) => done(failure ?? other))),
    );
  // The promises look up the class at each call.
  Reflect.set(binding, "WriteFileJob", function (this: Job, path: string, flag: string, mode: number, data: Buffer) {
    this.run = () => inSteps(path, data, { flag, mode }, (error) => this.ondone(error));
  });
  const split: Native = (...args) => {
    const [path, data, given, done] = args[3] === undefined ? [args[0], args[1], undefined, args[2]] : args;
    const isPlain = typeof path !== "number" && (typeof data === "string" || ArrayBuffer.isView(data));
    const options = (typeof given === "string" ? { encoding: given } : { ...(given as object) }) as WriteOptions;
    return isPlain && typeof done === "function" && !options.signal?.aborted
      ? inSteps(path as string, data as string, options, done as fs.NoParamCallback)
      : (writeFile as Native)(...args);
  };
  fs.writeFile = split as typeof writeFile;
  syncBuiltinESMExports();
}

/** It also reads a file in one job. That counts as one operation. */
function wrapReadJobs({ prototype }: { readonly prototype: Job }): void {
  const { run } = prototype;
  prototype.run = function (path) {
    const { ondone } = this;
    const request: Request = { oncomplete: (...results) => ondone.apply(this, results) };
    this.ondone = (...results) => request.oncomplete(...results);
    return wrap("read", () => run.call(this, path))(path, request);
  };
}

/** A copy empties its target before it writes, and a kill can fall between the two. */
function splitCopy(copy: Native): Native {
  return (...args) => {
    const [from, to, mode = 0] = args as [string, string, number | undefined];
    try {
      const source = mode & constants.COPYFILE_EXCL || pathOf(to) === undefined ? undefined : fs.statSync(from);
      // The copy must be able to open the target again. It then sets the source's permissions.
      if (source?.isFile() && source.ino !== fs.statSync(to, { throwIfNoEntry: false })?.ino)
        fs.closeSync(fs.openSync(to, "w", source.mode | constants.S_IWUSR));
    } catch {
      // The copy reports its own error.
    }
    return copy(...args);
  };
}

function install(): void {
  const { noDeprecation } = process;
  // With `--pending-deprecation`, it would warn or throw. With `--no-deprecation`, the property is read-only.
  Reflect.set(process, "noDeprecation", true);
  binding = (process as unknown as { binding(name: string): Binding }).binding("fs");
  Reflect.set(process, "noDeprecation", noDeprecation);
  [orders, log] = [fs.openSync(join(home, ordersFile), "r"), fs.openSync(join(home, logFile), "a")];
  for (const [operation, names] of Object.entries({ ...writes, ...others }))
    for (const name of names) if (binding[name]) binding[name] = wrap(operation, binding[name]);
  for (const name of ["copyFile", "cpSyncOverrideFile"]) if (binding[name]) binding[name] = splitCopy(binding[name]);
  if (binding.WriteFileJob) splitWriteJobs();
  if (binding.ReadFileJob) wrapReadJobs(binding.ReadFileJob);
  // This shortcut truncates and writes a file in one call, but a kill can fall between the two.
  binding.writeFileUtf8 = (file, text, flag, mode) =>
    writeFileSync(file as string, Buffer.from(text as string), { flag: flag as string, mode: mode as number });
}

// Node's permission model forbids the binding, and a child may have been given only a part of the environment.
if (mark && !process.permission) install();
