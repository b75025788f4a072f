/**
 * One call of user code to the file system. Reads come from the search's snapshot, and writes are discarded. That is exact
 * as long as nothing reads what was written, so this class refuses the code as soon as something could.
 */
import { constants, lstatSync } from "node:fs";
import { devNull, constants as system } from "node:os";
import path from "node:path";
import { cached } from "../../../base/support/index.ts";
import { fileOf, packageOf, shortPath, usesFiles } from "../../../instrumentation/interception/index.ts";
import type { NodeError } from "../errors/node-error.ts";
import { callerSite, callingPackages, currentFrames, isProgramFile } from "../errors/source-lines.ts";
import { type Activity, currentActivity, outsideActivity } from "../step/activity.ts";
import type { DiskSnapshot } from "../step/disk-snapshot.ts";
import { NodeFiles, type OpenFile } from "../step/node-files.ts";
import { standInAdvice } from "../step/stand-in-advice.ts";
import { onlyEnsuresFolder, usesResultOfMkdir } from "./folder-idioms.ts";

/** These look at their own files only to rotate them, which the application does not notice. */
const loggers = /^(?:winston.*|pino.*|sonic-boom|bunyan|log4js|streamroller|file-stream-rotator|rotating-file-stream)$/;
/** These call `fs` on behalf of other packages. */
const wrappers = /^(?:graceful-fs|fs-extra|universalify|readable-stream|mkdirp)$/;
/** These files look for a folder only in order to create it. */
const folderCreators = /node_modules.(?:mkdirp|make-dir|fs-extra.lib.(?:mkdirs|output|ensure))\b/;
/** Far above real descriptors, so that one that leaves the search refers to nothing. */
const firstDescriptor = 2 ** 30;
const errorTexts = {
  EBADF: "bad file descriptor",
  EEXIST: "file already exists",
  EISDIR: "illegal operation on a directory",
  ENOENT: "no such file or directory",
  ENOTDIR: "not a directory",
};
/** The files of stores and conditions, which last for one call. */
const filesOutsideNodes = new WeakMap<Activity, NodeFiles>();

/** The names under which the entries of a folder, and those of its whole tree, are read and written. */
export const listingOf = (folder: string, isRecursive = false): string => path.join(folder, isRecursive ? "**" : "*");

/** The name under which the rotated files of a log are read and written: for `app.log`, also `app.2030-01-01.1.log`. */
export const numberedFilesOf = (file: string): string =>
  path.join(path.dirname(file), `${path.basename(file).split(".")[0]}.*`);

/** The name under which the logs in a folder are read and written. */
const logsIn = (folder: string): string => path.join(folder, "*.log");

/** The name under which the existence of a folder is read and written. */
const folderNameOf = (folder: string): string => `folder ${folder}`;

function systemError(code: keyof typeof errorTexts, syscall: string, file?: string): Error {
  const error = new Error(`${code}: ${errorTexts[code]}, ${syscall}${file === undefined ? "" : ` '${file}'`}`);
  return Object.assign(error, { errno: -system.errno[code], code, syscall }, file === undefined ? {} : { path: file });
}

/** Its methods must run outside the activity. */
export class FileCall {
  readonly disk: DiskSnapshot;
  readonly files: NodeFiles;
  readonly isByLogger: boolean;
  /** The package that makes the call. Undefined for the user's own code. */
  readonly #package: string | undefined;
  readonly #activity: Activity;
  readonly #frames: readonly NodeJS.CallSite[];

  constructor(disk: DiskSnapshot, activity: Activity, frames: readonly NodeJS.CallSite[]) {
    this.disk = disk;
    this.files = activity.node?.process.requireFiles() ?? cached(filesOutsideNodes, activity, () => new NodeFiles());
    this.#package = callingPackages(frames).find((name) => !wrappers.test(name));
    this.isByLogger = loggers.test(this.#package ?? "");
    this.#activity = activity;
    this.#frames = frames;
  }

  refuse(what: string, reason: string): NodeError {
    const advice = `${reason} ${standInAdvice(this.#activity, this.#frames)}`;
    return this.#activity.refuse("io", usesFiles, advice, callerSite(this.#frames), `It ${what}.`);
  }

  /** Returns the real path for an argument of `fs`. */
  resolve(given: unknown): string {
    const file = this.disk.realPathOf(String(ArrayBuffer.isView(given) ? Buffer.from(given as Uint8Array) : given));
    if (this.isByLogger) this.files.logs.add(file);
    return file;
  }

  /** Notes that the result depends on a file or a listing. Throws if the code may have changed it. */
  noteRead(file: string, reader: string = this.#user): void {
    if (this.isByLogger) return;
    const names = [file];
    if (/\.\d+(?:\.\w+)?$/.test(file)) names.push(numberedFilesOf(file));
    // A package that lists folders, such as glob, looks for source files and passes over the logs.
    if (path.basename(file) === "*" && this.#package === undefined) names.push(logsIn(path.dirname(file)));
    for (const name of names) {
      const writer = this.disk.recordUse(reader, "reads", name);
      if (writer !== undefined || this.files.written.has(name))
        throw this.#refuseReadBack(`reads ${shortPath(file)}, which ${writer ?? "it"} has written`);
    }
  }

  /** Notes that the code has looked for a path. Throws if it is absent, and is a folder that another node creates. */
  noteLookUp(file: string): void {
    if (this.isByLogger || this.disk.statsOf(this.backingOf(file))) return;
    this.files.missing.add(file);
    const source = this.#callerSource();
    const isEnsured =
      this.#frames.some((frame) => folderCreators.test(fileOf(frame))) ||
      this.disk.remember(`idiom ${source}`, () => onlyEnsuresFolder(source));
    if (!isEnsured) this.#useFolder("reads", file);
  }

  /** Throws the error for the removal of a path that does not exist. */
  requireExisting(given: unknown, syscall: string): void {
    const file = this.resolve(given);
    this.noteRead(file);
    this.noteLookUp(file);
    this.#requireParent(file, syscall, given);
    const entry = this.backingOf(file);
    // A symbolic link exists even if its target does not.
    if (!this.disk.remember(`entry ${entry}`, () => lstatSync(entry, { throwIfNoEntry: false })))
      throw systemError("ENOENT", syscall, String(given));
  }

  /** The path on the real disk that provides the metadata of a path: for a created folder, its nearest real parent. */
  backingOf(file: string): string {
    return this.files.folders.has(file) ? this.backingOf(path.dirname(file)) : file;
  }

  /** Returns the descriptor. */
  open(given: unknown, flags: number): number {
    const file = this.resolve(given);
    const isReadable = (flags & constants.O_WRONLY) === 0;
    const isWritable = (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
    const mayCreate = (flags & constants.O_CREAT) !== 0;
    const isExclusive = mayCreate && (flags & constants.O_EXCL) !== 0;
    const stats = this.disk.statsOf(this.backingOf(file));
    const isSink = file === devNull || (!isReadable && /^\/dev\/std(?:out|err)$/.test(String(given)));
    if (stats && !stats.isFile() && !stats.isDirectory() && !isSink)
      throw this.refuse(`opens ${given}`, "The search cannot control a device, a pipe or a socket.");
    if (!mayCreate || isExclusive) this.noteRead(file);
    if (stats && isExclusive) throw systemError("EEXIST", "open", String(given));
    if (stats?.isDirectory() && isWritable) throw systemError("EISDIR", "open", String(given));
    if (!stats && mayCreate) this.noteLookUp(path.dirname(file));
    if (!stats) this.#requireParent(file, "open", given);
    if (!stats && !mayCreate) throw systemError("ENOENT", "open", String(given));
    if ((isWritable || mayCreate) && !isSink) this.#openOutput(file, flags);
    else if (stats?.isFile()) this.disk.contentOf(file);
    const isWhole = this.#frames
      .filter((frame) => fileOf(frame).startsWith("node:"))
      .some((frame) => /^(?:read|write)File$/.test(frame.getFunctionName() ?? ""));
    const isPrompt = isWhole || this.files.logs.has(file);
    let descriptor = firstDescriptor;
    while (this.files.open.has(descriptor)) descriptor++;
    this.files.open.set(descriptor, { path: file, isReadable, isWritable, isPrompt, position: 0 });
    return descriptor;
  }

  openFileOf(descriptor: number, syscall: string): OpenFile {
    const file = this.files.open.get(descriptor);
    if (file) return file;
    if (descriptor >= firstDescriptor) throw systemError("EBADF", syscall);
    throw this.refuse(
      `calls \`${syscall}\` on the descriptor ${descriptor}, which was opened outside it`,
      "Open the file in the node, or in a module that the node gets from `load`.",
    );
  }

  /** Returns a view of the snapshot. Without a position, or with a negative one, it reads at the file's own position. */
  read(descriptor: number, length: number, position?: number | bigint | null): Buffer {
    const file = this.openFileOf(descriptor, "read");
    if (!file.isReadable) throw systemError("EBADF", "read");
    this.noteRead(file.path);
    const advances = (position ?? -1) < 0;
    const start = advances ? file.position : Number(position);
    const bytes = this.disk.contentOf(this.backingOf(file.path)).subarray(start, start + length);
    if (advances) file.position += bytes.length;
    return bytes;
  }

  /** Discards `length` bytes, and returns that number. A logger may have opened its file before the search. */
  write(descriptor: number, length: number): number {
    if (!this.isByLogger && !this.openFileOf(descriptor, "write").isWritable) throw systemError("EBADF", "write");
    return length;
  }

  /** Discards the renaming or removal of logs, which count as written from then on. */
  rotateLogs(...given: unknown[]): void {
    for (const file of given.map((one) => this.resolve(one))) {
      this.#openOutput(file, constants.O_WRONLY);
      this.files.rotated.add(file);
    }
  }

  /** Creates a folder that only this instance sees. If `isRecursive`, returns the first one that it has created. */
  createFolder(given: unknown, isRecursive: boolean): string | undefined {
    const folder = this.resolve(given);
    const stats = this.disk.statsOf(this.backingOf(folder));
    if (stats?.isDirectory() && isRecursive) return undefined;
    if (stats || this.files.written.has(folder)) throw systemError("EEXIST", "mkdir", String(given));
    const first = isRecursive ? (this.createFolder(path.dirname(folder), true) ?? folder) : undefined;
    this.#requireParent(folder, "mkdir", given);
    this.#requireOutput(folder);
    // The outcome of `mkdir` is itself a test for the folder, as in a lock.
    if (isRecursive ? usesResultOfMkdir(this.#callerSource()) : !this.files.missing.has(folder))
      this.noteLookUp(folder);
    this.#useFolder("writes", folder);
    this.#noteEntry(folder);
    this.files.folders.add(folder);
    return first;
  }

  get #user(): string {
    return this.#activity.node?.process.fileUser ?? this.#activity.who;
  }

  #useFolder(use: "reads" | "writes", folder: string): void {
    const other = this.disk.recordUse(this.#user, use, folderNameOf(folder));
    if (other === undefined) return;
    const [own, others] = use === "reads" ? ["looks for", "creates"] : ["creates", "looks for"];
    throw this.refuse(
      `${own} the folder ${shortPath(folder)}, which ${other} ${others}`,
      "A new folder is not seen by other nodes or after a crash. If it only holds output, create it before the search. A lock or a marker belongs in a store.",
    );
  }

  /** The source text from the start of the calling line, enough for a few statements. Empty if it is unknown. */
  #callerSource(): string {
    const isCaller = (file: string) => isProgramFile(file) && !wrappers.test(packageOf(file) ?? "");
    const { file, line } = callerSite(this.#frames.filter((frame) => isCaller(fileOf(frame))).slice(0, 1));
    if (!file || !line || !this.disk.statsOf(file)) return "";
    return this.disk.remember(`source ${line} ${file}`, () =>
      String(this.disk.contentOf(file))
        .split("\n")
        .slice(line - 1)
        .join("\n")
        .slice(0, 1000),
    );
  }

  #requireParent(file: string, syscall: string, given: unknown): void {
    const parent = this.disk.statsOf(this.backingOf(path.dirname(file)));
    if (!parent?.isDirectory()) throw systemError(parent ? "ENOTDIR" : "ENOENT", syscall, String(given));
  }

  #requireOutput(file: string): void {
    if (this.#activity.node?.process.fileUser === undefined)
      throw this.refuse(`writes ${shortPath(file)}`, "The search cannot control real I/O.");
  }

  #openOutput(file: string, flags: number): void {
    this.#requireOutput(file);
    // What a scenario's own top level writes is test data. The refusal makes the nodes use its first evaluation.
    const isTestData = this.#activity.node!.process.isSilent && !this.isByLogger && !(flags & constants.O_APPEND);
    if (isTestData || /\.[cm]?[jt]sx?$/.test(file))
      throw this.#refuseReadBack(`writes ${shortPath(file)}, which a node could load`);
    this.#noteWrite(file);
    this.files.rotated.delete(file);
    if (this.files.logs.has(file)) this.#noteWrite(logsIn(path.dirname(file)));
    else cached(this.disk.outputs, file, () => ({ who: this.#activity.who, site: callerSite(this.#frames) }));
    if (!this.disk.statsOf(file)) this.#noteEntry(file);
  }

  #noteWrite(file: string): void {
    this.files.written.add(file);
    const reader = this.disk.recordUse(this.#user, "writes", file);
    if (reader !== undefined) throw this.#refuseReadBack(`writes ${shortPath(file)}, which ${reader} reads`);
  }

  /** A new entry changes the listings of the folders above it. */
  #noteEntry(file: string): void {
    if (this.files.logs.has(file)) return;
    this.#noteWrite(listingOf(path.dirname(file)));
    for (let inner = file; inner !== path.dirname(inner); inner = path.dirname(inner))
      this.#noteWrite(listingOf(path.dirname(inner), true));
  }

  #refuseReadBack(what: string): NodeError {
    return this.refuse(what, "What a node writes is discarded, so data that is read back belongs in a store.");
  }
}

/** Notes that the running code reads a file by other means than `fs`. Throws if a node may have written it. */
export function noteFileRead(disk: DiskSnapshot, file: string): void {
  const activity = currentActivity();
  if (activity) outsideActivity(() => new FileCall(disk, activity, currentFrames()).noteRead(disk.realPathOf(file)));
}
