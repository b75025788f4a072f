/** The real disk as one search sees it, and which nodes have read and written each path. Use it outside an activity. */
import { readFileSync, realpathSync, type Stats, statSync } from "node:fs";
import path from "node:path";
import { cached } from "../../../base/support/index.ts";
import type { CallSite } from "../../../instrumentation/interception/index.ts";

export class DiskSnapshot {
  /** What the verdict says about files. */
  readonly assumptions = new Set<string>();
  /** Whether the top level of a scenario has used a file asynchronously in a node. */
  isAwaitedByScenario = false;
  /** The first use of each file that a node has opened for writing, apart from the files of logging packages. */
  readonly outputs = new Map<string, { readonly who: string; readonly site: CallSite }>();
  readonly #results = new Map<string, { readonly value: unknown } | { readonly error: Error }>();
  readonly #users = { reads: new Map<string, Set<string>>(), writes: new Map<string, Set<string>>() };

  /** Returns the first result of `read` for this key, or throws a copy of its error. The caller must not change the result. */
  remember<Value>(key: string, read: () => Value): Value {
    const result = cached(this.#results, key, () => {
      try {
        return { value: read() };
      } catch (error) {
        return { error: error as Error };
      }
    });
    if ("error" in result) throw Object.assign(new Error(result.error.message), result.error);
    return result.value as Value;
  }

  /** The absolute path without symbolic links, also for a file that does not exist. */
  realPathOf(file: string): string {
    const absolute = path.resolve(file);
    return this.remember(`real path ${absolute}`, () => {
      try {
        return realpathSync.native(absolute);
      } catch {
        const parent = path.dirname(absolute);
        return parent === absolute ? absolute : path.join(this.realPathOf(parent), path.basename(absolute));
      }
    });
  }

  /** Undefined if the file does not exist or cannot be reached. */
  statsOf(file: string): Stats | undefined {
    try {
      return this.remember(`stats ${file}`, () => statSync(file));
    } catch {
      return undefined;
    }
  }

  contentOf(file: string): Buffer {
    return this.remember(`content ${file}`, () => readFileSync(file));
  }

  /** Records a use of a path. Returns another user that has made the opposite use in any run, if there is one. */
  recordUse(user: string, use: "reads" | "writes", file: string): string | undefined {
    cached(this.#users[use], file, () => new Set<string>()).add(user);
    return [...(this.#users[use === "reads" ? "writes" : "reads"].get(file) ?? [])].find((other) => other !== user);
  }
}
