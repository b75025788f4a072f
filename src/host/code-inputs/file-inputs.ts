/** What user code can read from the file system, and digests by which two machines can compare it. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { createRequire } from "node:module";

/** `module` and `file` stand for the content, `status` for the type and size, and `require` for what a name resolves to. */
export const fileInputKinds = ["module", "file", "status", "folder", "tree", "link", "require"] as const;

export interface FileInput {
  readonly kind: (typeof fileInputKinds)[number];
  /** As the code gave it, so it may be relative to the working directory. For `require`, the calling module. */
  readonly path: string;
  /** The argument of `require`. */
  readonly request?: string;
}

export interface RecordedFile extends FileInput {
  readonly digest: string;
  /** Whether it was first read after the protocol had loaded. */
  readonly isLazy: boolean;
}

export const keyOfInput = ({ kind, path, request }: FileInput): string => JSON.stringify([kind, path, request]);

/** The digest of a pipe or a device. Reading it would take the data away from the code. */
export const streamDigest = "stream";

const sha256 = (data: string | Uint8Array): string => createHash("sha256").update(data).digest("hex");

/** If the input cannot be read, its digest is the error code, which user code can observe too. */
export function digestOf({ kind, path, request = "" }: FileInput): string {
  try {
    if (kind === "require") return digestOfModule(createRequire(path).resolve(request));
    if (kind === "link") return sha256(readlinkSync(path));
    if (kind === "folder" || kind === "tree") {
      const names = readdirSync(path, { recursive: kind === "tree", encoding: "utf8" });
      const folders = readdirSync(path, { withFileTypes: true }).flatMap((one) => (one.isDirectory() ? one.name : []));
      return sha256(JSON.stringify([names.sort(), folders.sort()]));
    }
    const status = statSync(path);
    if (status.isDirectory()) return "folder";
    if (kind === "status") return `${status.size} bytes`;
    return status.isFile() ? sha256(readFileSync(path)) : streamDigest;
  } catch (error) {
    return String(Object(error).code);
  }
}

export const digestOfModule = (path: string): string => digestOf({ kind: "module", path });
