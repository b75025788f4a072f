/** Opens the log or history that a command names: a file, a pipe, or `-` for the standard input. */

import type { Diagnostic } from "../base/source/index.ts";
import { InputError, ReadingStopped, type StopCheck } from "../traces/input/index.ts";
import type { Host } from "./host.ts";
import type { Snapshot } from "./spool.ts";

export type InputHost = Pick<Host, "kind" | "read" | "snapshot">;

export type OpenedInput =
  | Snapshot
  | { readonly diagnostic: Diagnostic; readonly isMissing?: boolean }
  | { readonly stopped: string };

/** `stop` is polled while the input is read, also while a pipe is silent. The caller closes the snapshot. */
export async function openInput(host: InputHost, path: string, stop?: StopCheck): Promise<OpenedInput> {
  const unreadable = (failure: string) => ({ diagnostic: new InputError("unreadable-file", failure).diagnostic(path) });
  if (path !== "-" && host.kind(path) === "folder") return unreadable("it is a folder");
  try {
    const read = host.snapshot ? await host.snapshot(path, stop) : host.read(path);
    if ("failure" in read) return { ...unreadable(read.failure), isMissing: read.isMissing };
    return "open" in read ? read : { open: () => [read], close: () => {} };
  } catch (error) {
    if (error instanceof ReadingStopped) return { stopped: error.message };
    if (error instanceof InputError) return { diagnostic: error.diagnostic(path) };
    throw error;
  }
}
