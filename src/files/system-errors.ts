/** Reads and describes the errors of the operating system. */
import { errorMessage, isError } from "../base/support/index.ts";

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or folder",
  EACCES: "access is denied",
  EPERM: "access is denied",
  EISDIR: "it is a folder",
  ENOTDIR: "a component of the path is not a folder",
  EEXIST: "a component of the path is a file",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "its symbolic links form a cycle",
  EBUSY: "it is in use",
  ENOSPC: "the disk is full",
  EFBIG: "the file has reached the maximum size",
  EDQUOT: "the disk quota is exceeded",
  EROFS: "the disk is read-only",
  EIO: "an I/O error occurred",
  EMFILE: "too many files are open",
  EADDRINUSE: "the address is already in use",
  EADDRNOTAVAIL: "this machine does not have that address",
  ENOTFOUND: "the host name cannot be resolved",
  ECONNREFUSED: "the connection was refused",
  ECONNRESET: "the connection was reset",
};

/** Describes an operating system error in words. */
export function reasonOf(error: unknown): string {
  const code = codeOf(error);
  return reasons[code] ?? (code === "" ? errorMessage(error) : code);
}

export const codeOf = (error: unknown): string => (isError(error) && "code" in error ? String(error.code) : "");
