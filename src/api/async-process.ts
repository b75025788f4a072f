/** The `asyncProcess` function: a process implemented by an unchanged async class or function. */

import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { requireNode } from "../base/source/index.ts";
import type { Process } from "../conformance/protocol/definition/index.ts";
import type { Reading } from "../conformance/protocol/runtime/index.ts";
import { serviceProcess } from "../explore/async-process/index.ts";
import { programOf } from "../host/program.ts";
import { callerOf, errorAt } from "./caller.ts";
import { files } from "./model-file.ts";
import { readOptions } from "./options.ts";

/** Options of {@link asyncProcess}. */
export interface AsyncProcessOptions {
  /** The name under which the module exports its `AsyncService` (default: its default export). */
  readonly export?: string;
  /**
   * Whether lock-step merges states in which the service is idle and holds the same data (default `true`). The verdict
   * names this assumption. Otherwise a state is the whole history of its inputs.
   */
  readonly mergeIdle?: boolean;
  /**
   * The number of inputs that lock-step gives a node before it must reach a state that can be merged (default 5). Steps
   * beyond that are cut, and the verdict counts them.
   */
  readonly maxHistory?: number;
  /**
   * The time that `Date.now()` and `performance.now()` count in lock-step, as in `readings`: a clock of the model,
   * `{ clock: "now", unit: 1000 }`, or a list of instants, `{ clock: [0, 5000] }`. By default, only timers move it.
   */
  readonly time?: Extract<Reading, { readonly clock: unknown }>;
}

/**
 * Creates a process from an unchanged async class or function, for `lockstep`, `simulate` and clusters. `file` is a
 * JavaScript or TypeScript module that exports an {@link AsyncService}, relative to the calling file. It is loaded in a
 * child process, where timers, clocks and random sources are virtual.
 *
 * Throws if the file does not exist or an option is invalid.
 *
 * @example
 * await lockstep("lock.spec", { Server: asyncProcess("./server.mjs") });
 */
export function asyncProcess(file: string | URL, options: AsyncProcessOptions = {}): Process {
  requireNode("`asyncProcess`");
  const caller = callerOf(asyncProcess);
  if (typeof file !== "string" && typeof Object(file).href !== "string")
    throw errorAt(caller, "`asyncProcess` takes the path of a module that exports `{ start, receive, shows }`");
  const {
    export: name = "default",
    mergeIdle = true,
    maxHistory = 5,
    time,
  } = readOptions("asyncProcess", options, caller);
  const folder = caller.file === undefined ? resolve(".") : dirname(caller.file);
  const path = String(file).startsWith("file:") ? fileURLToPath(String(file)) : resolve(folder, String(file));
  if (!existsSync(path)) throw errorAt(caller, `cannot find the service's module ${path}`);
  const host = join(files.packageFolder, "dist", "service-host.js");
  const words = [process.execPath, host, path, name, String(mergeIdle)] as const;
  return serviceProcess(programOf(basename(path), words, resolve(".")), maxHistory, time);
}
