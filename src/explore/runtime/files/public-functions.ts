/** Substitutes for the public functions of `fs` that cannot be handled in its binding. */

import { EventEmitter, on } from "node:events";
import fs, { type Dirent, type PathLike } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseEnv } from "node:util";
import v8 from "node:v8";
import { isUrl } from "../../../base/support/index.ts";
import { packageOf } from "../../../instrumentation/interception/index.ts";
import { currentFrames } from "../errors/source-lines.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { fileBinding, isNativeImport } from "../globals/real-io.ts";
import { attempt, currentActivity, outsideActivity } from "../step/activity.ts";
import type { DiskSnapshot } from "../step/disk-snapshot.ts";
import { userRealm } from "../values/realm.ts";
import { FileCall, listingOf } from "./file-call.ts";

type Callback = (error: unknown, value?: unknown) => void;

/** Resolves when a file operation would. */
const emptyTask = (): Promise<void> => fs.promises.access(".");

/** Returns the promise, unless there is a callback for its result. */
function deliver(result: Promise<unknown>, callback: Callback | undefined): Promise<unknown> | undefined {
  if (!callback) return result;
  return void result.then(
    (value) => process.nextTick(callback, null, value),
    (error) => process.nextTick(callback, error),
  );
}

/** Stands in for `fs.Dir`. All entries are read when the folder is opened. */
class OpenFolder {
  readonly path: PathLike;
  readonly #entries: Dirent[];

  constructor(path: PathLike, entries: Dirent[]) {
    this.path = path;
    this.#entries = entries;
  }

  readSync(): Dirent | null {
    return this.#entries.shift() ?? null;
  }

  read(callback?: Callback): Promise<unknown> | undefined {
    return this.#afterTask(this.readSync(), callback);
  }

  closeSync(): void {}

  close(callback?: Callback): Promise<unknown> | undefined {
    return this.#afterTask(undefined, callback);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    for (let entry = await this.read(); entry; entry = await this.read()) yield entry;
  }

  #afterTask(value: unknown, callback: Callback | undefined): Promise<unknown> | undefined {
    const result = emptyTask().then(() => value);
    return deliver(result, callback);
  }
}

const opendirSync: Substitute = (_, path: PathLike, options: object) =>
  new OpenFolder(path, fs.readdirSync(path, { ...options, withFileTypes: true }));

const opendir: Substitute = (_, path: PathLike, ...rest: unknown[]) => {
  const callback = typeof rest.at(-1) === "function" ? (rest.pop() as Callback) : undefined;
  const entries = fs.promises.readdir(path, { ...(rest[0] as object), withFileTypes: true });
  const folder = entries.then((all) => new OpenFolder(path, all));
  return deliver(folder, callback);
};

/** Lists all matches in one operation, so that the search does not interleave the reads of single folders. */
const globMatches = (given: readonly unknown[]): Promise<readonly unknown[]> =>
  emptyTask().then(() => Reflect.apply(Reflect.get(fs, "globSync"), fs, given));

const glob: Substitute = (_, ...given: unknown[]) => deliver(globMatches(given.slice(0, -1)), given.at(-1) as Callback);

const globIterator: Substitute = async function* (_, ...given: unknown[]) {
  yield* await globMatches(given);
};

/** Returns a `Blob` that is read without Node's native reader, which the search does not control. */
function blobOf(content: Uint8Array<ArrayBuffer>, type: string | undefined): Blob {
  const bytes = () => emptyTask().then(() => content.slice());
  async function pull(controller: ReadableStreamDefaultController): Promise<void> {
    controller.enqueue(await bytes());
    controller.close();
  }
  return Object.assign(new Blob([content], { type }), {
    bytes,
    arrayBuffer: async () => (await bytes()).buffer,
    text: async () => new TextDecoder().decode(await bytes()),
    stream: () => new ReadableStream({ pull }),
    slice: (start?: number, end?: number, partType?: string) => blobOf(content.slice(start, end), partType),
  });
}

/** Returns a watcher that never reports a change. A write that it would report is refused. */
function watcherOf(disk: DiskSnapshot, path: PathLike, options: unknown): EventEmitter {
  const activity = currentActivity()!;
  outsideActivity(() => {
    const call = new FileCall(disk, activity, currentFrames());
    const file = call.resolve(isUrl(path) ? fileURLToPath(path) : path);
    for (const watched of [file, listingOf(file, Object(options).recursive)]) call.noteRead(watched, "a watcher");
  });
  const watcher = new EventEmitter();
  const close = () => process.nextTick(() => watcher.emit("close"));
  return Object.assign(watcher, { close, ref: () => watcher, unref: () => watcher });
}

/** A read of an installed package's file, such as a Lua script, completes like a `setImmediate`. Saved failures rely on it. */
const readPackageFile =
  (key: "readFile" | "readdir", hasCallback: boolean): Substitute =>
  ({ activity, original }, ...given: unknown[]) => {
    const callback = hasCallback ? given.pop() : undefined;
    const [file, options] = given;
    const isConstant = /^[^.]/.test(packageOf(resolve(String(file))) ?? "") && (Object(options).flag ?? "r") === "r";
    if (!activity.node || !isConstant || isNativeImport(currentFrames())) return original();
    const read = attempt(() => Reflect.apply(fs[`${key}Sync`], fs, given));
    const { Promise: UserPromise, setImmediate } = userRealm();
    if (hasCallback)
      return void setImmediate(
        callback as (...results: unknown[]) => void,
        ...(read.ok ? [null, read.value] : [read.error]),
      );
    return new UserPromise((fulfil, reject) => setImmediate(() => (read.ok ? fulfil(read.value) : reject(read.error))));
  };

/** The `WriteFileJob` of Node 26 does not show its flags. With `flush`, Node opens and writes the file in separate calls. */
const writeWithoutJob: Substitute = ({ original }, file, data, ...rest: unknown[]) => {
  const options = typeof rest[0] === "function" ? undefined : rest.shift();
  const settings = typeof options === "string" ? { encoding: options } : Object(options);
  return original([file, data, { ...settings, flush: true }, ...rest]);
};

/** Node 20 reads a web stream in native code, unless its type is "bytes". Later versions have only that type. */
const open: Substitute = async ({ original }) => {
  const handle = (await original()) as { readableWebStream(options: object): unknown };
  const { readableWebStream } = handle;
  handle.readableWebStream = (options) => readableWebStream.call(handle, { ...options, type: "bytes" });
  return handle;
};

/** Node's own function reads the file in native code. */
const loadEnvFile: Substitute = (_, file: PathLike | undefined) => {
  const { env } = userRealm().process;
  for (const [name, value] of Object.entries(parseEnv(fs.readFileSync(file ?? ".env", "utf8")))) env[name] ??= value;
};

/** Stands in for a function that writes a diagnostic file in native code, and returns its name. */
const writeDiagnostics =
  (defaultName: string): Substitute =>
  (_, given: unknown) => {
    const file = typeof given === "string" ? given : defaultName;
    fs.writeFileSync(file, "");
    return file;
  };

export function hookPublicFunctions(patches: Patches, disk: DiskSnapshot): void {
  patches.hookAll(process, { loadEnvFile });
  patches.hook(process.report, "writeReport", writeDiagnostics("report.json"));
  patches.hook(v8, "writeHeapSnapshot", writeDiagnostics("Heap.heapsnapshot"));
  for (const owner of [fs, fs.promises]) {
    for (const key of ["readFile", "readdir"] as const) patches.hook(owner, key, readPackageFile(key, owner === fs));
    patches.hookAll(owner, { opendir, opendirSync });
    if (fileBinding?.WriteFileJob) patches.hookAll(owner, { writeFile: writeWithoutJob, appendFile: writeWithoutJob });
  }
  patches.hookAll(fs.promises, { open, glob: globIterator });
  const watch: Substitute = (_, path, options) => watcherOf(disk, path, options);
  patches.hookAll(fs, {
    glob,
    watch,
    watchFile: watch,
    openAsBlob: async (_, path: PathLike, options) =>
      blobOf(new Uint8Array(fs.readFileSync(path)), Object(options).type),
  });
  patches.hook(fs.promises, "watch", (_, path, options) => on(watcherOf(disk, path, options), "change", options));
}
