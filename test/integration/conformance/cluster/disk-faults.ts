/** Intercepts this process's file operations, to fill the disk or to compute what a power failure could leave. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";

export type Files = Readonly<Record<string, Buffer | undefined>>;
type Interceptor = (name: string, args: readonly unknown[], real: (...args: unknown[]) => unknown) => unknown;

const operations = "open write writeFile fsync fdatasync ftruncate rename rm mkdir".split(" ");
export const isSync = (name: string): boolean => name === "fsync" || name === "fdatasync";

/** Passes the file operations of `work` to `interceptor`. Real syncs are skipped, because they only take time. */
export function intercept<T>(work: () => T, interceptor: Interceptor = (_, args, real) => real(...args)): T {
  const originals = Object.fromEntries(operations.map((name) => [`${name}Sync`, Reflect.get(fs, `${name}Sync`)]));
  let isNested = false;
  for (const name of operations) {
    const real = isSync(name) ? () => {} : originals[`${name}Sync`];
    Reflect.set(fs, `${name}Sync`, (...args: unknown[]) => {
      if (isNested) return real(...args);
      isNested = true;
      try {
        return interceptor(name, args, real);
      } finally {
        isNested = false;
      }
    });
  }
  syncBuiltinESMExports();
  try {
    return work();
  } finally {
    Object.assign(fs, originals);
    syncBuiltinESMExports();
  }
}

/** Makes every write short, and fails all operations that need space after `count` of them. Returns whether any failed. */
export function fillDisk(count: number, work: () => void): boolean {
  let left = count;
  try {
    intercept(work, (name, args, real) => {
      const needsSpace = name !== "rm" && !(name === "open" && fs.existsSync(String(args[0])));
      if (needsSpace && left-- <= 0) throw Object.assign(new Error("ENOSPC"), { code: "ENOSPC", syscall: name });
      if (name !== "write") return real(...args);
      const [file, bytes, offset = 0, length = bytes.length - offset, at] = args as [
        number,
        Buffer,
        number?,
        number?,
        number?,
      ];
      return real(file, bytes, offset, Math.min(length, 50), at);
    });
  } catch (error) {
    if (left >= 0) throw error;
  }
  return left < 0;
}

/** The contents that a file may have if only `durable` was synced: each third of the change is written or not. */
function tornVersions(durable: Buffer, current: Buffer): readonly Buffer[] {
  const changed = [...current.keys()].filter((at) => current[at] !== durable[at]);
  if (changed.length === 0) return [durable];
  const mixtures = Array.from({ length: 8 }, (_, written) => {
    const bytes = Buffer.concat([durable], current.length);
    for (const [n, at] of changed.entries())
      if (written & (1 << Math.floor((3 * n) / changed.length))) bytes[at] = current[at]!;
    return bytes;
  });
  return [durable, current.subarray(0, (durable.length + current.length) >> 1), ...mixtures];
}

/**
 * Reports what a crash or a power failure after any operation of `work` could leave of the files `names`, in a folder
 * that starts empty. A file's name is durable once the folder is synced, and its content once the file is.
 */
export function forEachCrash(
  folder: string,
  names: readonly string[],
  work: () => void,
  report: (files: Files) => void,
): void {
  const inodes = new Map<number, { durable: Buffer; current: Buffer; handle: number }>();
  const durableNames = new Map<string, number>();
  intercept(work, (operation, args, real) => {
    const result = real(...args);
    const synced = isSync(operation) ? fs.fstatSync(args[0] as number).ino : undefined;
    const currentNames = new Map(fs.readdirSync(folder).map((name) => [name, fs.statSync(join(folder, name)).ino]));
    for (const [name, inode] of currentNames) {
      const current = fs.readFileSync(join(folder, name));
      // The open handle keeps the inode's number from being reused.
      const { durable = Buffer.alloc(0), handle = fs.openSync(join(folder, name), "r") } = inodes.get(inode) ?? {};
      inodes.set(inode, { current, durable: inode === synced ? current : durable, handle });
      if (synced === fs.statSync(folder).ino) durableNames.set(name, inode);
    }
    let images: Files[] = [{}];
    for (const name of names) {
      const versions = [...new Set([durableNames.get(name), currentNames.get(name)])]
        .map((inode) => inodes.get(inode ?? -1))
        .flatMap<Buffer | undefined>((file) => file && tornVersions(file.durable, file.current));
      images = images.flatMap((image) => versions.map((bytes) => ({ ...image, [name]: bytes })));
    }
    for (const image of images) report(image);
    return result;
  });
  for (const { handle } of inodes.values()) fs.closeSync(handle);
}
