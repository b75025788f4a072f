/** Finds out where a write to a path would go, and what is there now. */
import { lstatSync, readlinkSync, readSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import { withFile } from "./durable-files.ts";
import { reasonOf } from "./system-errors.ts";

/** `identity` is equal for all names of a file, such as its links. A `stream` has no content to lose. */
export type Destination =
  | { readonly type: "stream" | "folder" }
  | { readonly type: "missing"; readonly identity: string }
  | { readonly type: "file"; readonly identity: string; start(): string | { readonly failure: string } };

const startBytes = 256 * 1024;

export function destinationOf(path: string): Destination {
  try {
    // After a plain stat of a pipe, Node's `require` stops following symbolic links, because they share a buffer.
    const status = statSync(path, { bigint: true, throwIfNoEntry: false });
    if (status?.isDirectory()) return { type: "folder" };
    const target = followLinks(path);
    if (status?.isFile() === false || descriptorOf(target) !== undefined || path.startsWith("\\\\.\\"))
      return { type: "stream" };
    if (!status) return { type: "missing", identity: futureRealPath(target) };
    const identity = status.ino === 0n ? realPathOf(path) : `${status.dev} ${status.ino}`;
    return { type: "file", identity, start: () => startOf(path) };
  } catch {
    return { type: "missing", identity: path }; // The write fails for the same reason, and reports it.
  }
}

function startOf(path: string): string | { readonly failure: string } {
  try {
    const bytes = Buffer.alloc(startBytes);
    const length = withFile(path, "r", (file) => readSync(file, bytes));
    return bytes.toString("utf8", 0, length);
  } catch (error) {
    return { failure: reasonOf(error) };
  }
}

/** The descriptor of this process that a path such as `/dev/fd/3` names. */
export function descriptorOf(path: string): number | undefined {
  const digits = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Unlike `realpath`, this also follows a link to a missing file. The links must not form a cycle. */
export function followLinks(path: string): string {
  if (descriptorOf(path) !== undefined) return path;
  if (!lstatSync(path, { bigint: true, throwIfNoEntry: false })?.isSymbolicLink()) return path;
  const link = readlinkSync(path);
  // The path is not normalized: `..` after a symbolic link is not the folder before it.
  return followLinks(isAbsolute(link) ? link : path.slice(0, path.lastIndexOf(basename(path))) + link);
}

/** The real path that a file will have once it and its folders exist. */
function futureRealPath(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(futureRealPath(dirname(path)), basename(path));
  }
}

/** Returns `path` itself if it cannot be resolved. */
export function realPathOf(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
