/**
 * The functions of Node's native `fs` binding, in their synchronous form, on top of `FileCall`. Every public interface of
 * `fs` is built on them. A function that is missing here, such as `rename`, is refused.
 */
import path from "node:path";
import { shortPath } from "../../../instrumentation/interception/index.ts";
import { fileBinding } from "../globals/real-io.ts";
import { bytesOf } from "../http/messages.ts";
import { type FileCall, listingOf } from "./file-call.ts";

export type FileOperation = (call: FileCall, ...given: never[]) => unknown;
type StatFields = Float64Array | BigInt64Array;
type Position = number | bigint | null;

const sizeField = 8;

/** Copies a result of the binding, which reuses its arrays, and whose callers change them. */
function copyOf<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(copyOf) as Value;
  if (Buffer.isBuffer(value)) return Buffer.from(value) as Value;
  return ArrayBuffer.isView(value) ? ((value as unknown as StatFields).slice() as Value) : value;
}

/** Calls the real function once in a search. */
function remembered(call: FileCall, name: string, target: unknown, ...rest: unknown[]): unknown {
  const real = fileBinding![name] as (...given: unknown[]) => unknown;
  return copyOf(call.disk.remember(`${name} ${rest} ${target}`, () => copyOf(real.call(fileBinding, target, ...rest))));
}

function lookUp(call: FileCall, name: string, given: unknown, ...rest: unknown[]): unknown {
  const file = call.resolve(given);
  call.noteRead(file);
  // The empty path gives the result for an absent file. Otherwise a logger would rotate a full log forever.
  if (call.files.rotated.has(file)) return remembered(call, name, "", ...rest);
  call.noteLookUp(file);
  return remembered(call, name, call.files.folders.has(file) ? call.backingOf(file) : given, ...rest);
}

const stat =
  (name: string) =>
  (call: FileCall, given: unknown, isBig: boolean, _request?: unknown, throwsIfAbsent?: boolean): unknown => {
    const fields = lookUp(call, name, given, isBig, undefined, throwsIfAbsent !== false);
    // The file may have changed on the real disk since its content was read.
    const size = name === "stat" ? call.disk.statsOf(call.resolve(given))?.size : undefined;
    if (fields && size !== undefined) Reflect.set(fields as StatFields, sizeField, isBig ? BigInt(size) : size);
    // `realpathSync` reads the binding's own array instead of the result.
    if (fields) (fileBinding![isBig ? "bigintStatValues" : "statValues"] as StatFields).set(fields as never);
    return fields;
  };

const list =
  (name: string, isRecursive: boolean): FileOperation =>
  (call, given, encoding, withTypes: boolean) => {
    const folder = call.resolve(given);
    call.noteRead(listingOf(folder, isRecursive));
    call.noteLookUp(folder);
    if (call.files.folders.has(folder)) return withTypes ? [[], [], [], []] : [];
    return remembered(call, name, given, encoding, withTypes);
  };

/** Calls `use` with a descriptor. A path is opened for that call only. */
function withFile<Result>(call: FileCall, given: unknown, flags: number, use: (descriptor: number) => Result): Result {
  if (typeof given === "number") return use(given);
  const descriptor = call.open(given, flags);
  try {
    return use(descriptor);
  } finally {
    call.files.open.delete(descriptor);
  }
}

const readAll = (call: FileCall, given: unknown, flags: number): Buffer =>
  withFile(call, given, flags, (descriptor) => call.read(descriptor, Number.POSITIVE_INFINITY));

const lengthOf = (views: readonly ArrayBufferView[]): number => views.reduce((sum, one) => sum + one.byteLength, 0);

const flush: FileOperation = (call, descriptor: number) => {
  if (!call.isByLogger) call.openFileOf(descriptor, "fsync");
};

const remove =
  (name: string): FileOperation =>
  (call, given) => {
    call.requireExisting(given, name);
    throw call.refuse(`calls \`${name}\` on ${shortPath(String(given))}`, "Nodes cannot change the real disk.");
  };

export const fileOperations: Readonly<Record<string, FileOperation>> = {
  access: (call, given, mode) => lookUp(call, "access", given, mode),
  existsSync: (call, given) => lookUp(call, "existsSync", given),
  readlink: (call, given, encoding) => lookUp(call, "readlink", given, encoding),
  statfs: (call, given, isBig) => lookUp(call, "statfs", given, isBig),
  realpath: (call, given, encoding) =>
    call.files.folders.has(call.resolve(given)) ? call.resolve(given) : lookUp(call, "realpath", given, encoding),
  stat: stat("stat"),
  lstat: stat("lstat"),
  fstat(call, descriptor: number, isBig) {
    if (descriptor <= 2) return remembered(call, "fstat", descriptor, isBig, undefined, false);
    const file = call.openFileOf(descriptor, "fstat").path;
    const isNewLog = call.isByLogger && !call.disk.statsOf(file);
    return stat("stat")(call, isNewLog ? path.dirname(file) : file, isBig);
  },
  readdir: list("readdir", false),
  readdirRecursive: list("readdirRecursive", true),
  mkdir: (call, given, _mode, isRecursive: boolean) => call.createFolder(given, isRecursive),
  unlink: remove("unlink"),
  rmdir: remove("rmdir"),

  open: (call, given, flags: number) => call.open(given, flags),
  close(call, descriptor: number) {
    call.openFileOf(descriptor, "close");
    call.files.open.delete(descriptor);
  },
  read: (call, descriptor: number, view: ArrayBufferView, offset: number, length: number, position: Position) =>
    call.read(descriptor, length, position).copy(bytesOf(view), offset),
  readBuffers(call, descriptor: number, views: ArrayBufferView[], position: Position) {
    const bytes = call.read(descriptor, lengthOf(views), position);
    return views.reduce((start, view) => start + bytes.copy(bytesOf(view), 0, start), 0);
  },
  readFileUtf8: (call, given, flags: number) => readAll(call, given, flags).toString(),
  /** Stands for the `ReadFileJob` of Node 26. */
  readFile: (call, given) => Buffer.from(readAll(call, given, 0)),

  writeBuffer: (call, descriptor: number, view: ArrayBufferView, offset: number | null, length: number | null) =>
    call.write(descriptor, length ?? view.byteLength - (offset ?? 0)),
  writeBuffers: (call, descriptor: number, views: ArrayBufferView[]) => call.write(descriptor, lengthOf(views)),
  writeString: (call, descriptor: number, text: string, _position, encoding: BufferEncoding) =>
    call.write(descriptor, Buffer.byteLength(text, encoding)),
  writeFileUtf8: (call, given, _text, flags: number) =>
    void withFile(call, given, flags, (descriptor) => call.write(descriptor, 0)),
  ftruncate: (call, descriptor: number) => void call.write(descriptor, 0),
  fsync: flush,
  fdatasync: flush,
};

/** What a logging package may also do, in order to rotate its files. */
export const logOperations: Readonly<Record<string, FileOperation>> = {
  rename: (call, from, to) => call.rotateLogs(from, to),
  symlink: (call, _target, link) => call.rotateLogs(link),
  unlink: (call, given) => call.rotateLogs(given),
};
