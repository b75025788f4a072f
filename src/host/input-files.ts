/**
 * Keeps the outputs of a run from replacing its inputs. Files are compared by device and inode, which sees through links
 * and other spellings of a path.
 */
import { realpathSync, statSync } from "node:fs";
import { extname, resolve } from "node:path";
import type { Diagnostic } from "../base/source/index.ts";
import { isReplacingFiles } from "../files/index.ts";

const scripts = /^\.[cm]?[jt]sx?$/;
const otherSources = /^\.(?:py|go|rs|java|kt|scala|rb|php|lua|pl|exs?|erl|clj|hs|ml|cs|swift|zig|sh|c|cc|cpp|h|hpp)$/;

/** The runs in progress. */
const recording = new Set<InputFiles>();

/** Adds a file to the inputs of the runs in progress. It need not exist. */
export function noteInput(path: string): void {
  if (!isReplacingFiles()) for (const inputs of recording) inputs.add(path);
}

export class InputFiles {
  readonly #paths = new Set<string>();

  add(path: string): void {
    this.#paths.add(resolve(path));
  }

  /** Collects the files that are noted while `work` runs. */
  async record<T>(work: () => Promise<T>): Promise<T> {
    recording.add(this);
    try {
      return await work();
    } finally {
      recording.delete(this);
    }
  }

  /** Returns an error if writing `path` would replace one of the files. */
  refusalOf(path: string): Diagnostic | undefined {
    const identity = identityOf(path);
    if (identity === undefined || ![...this.#paths].some((input) => identityOf(input) === identity)) return undefined;
    return overwriteError(`\`${path}\`, which is an input of this run`);
  }
}

/**
 * Returns an error if `path` is an existing model or source file, because the imports of another program or of a test
 * runner cannot be observed. An output that `isScript` may replace JavaScript and TypeScript.
 */
export function refusalOfSource(path: string, isScript = false): Diagnostic | undefined {
  if (identityOf(path) === undefined) return undefined;
  const extension = extname(realPathOf(path));
  if (extension === ".spec") return overwriteError(`the model \`${path}\``);
  const isSource = otherSources.test(extension) || (!isScript && scripts.test(extension));
  return isSource ? overwriteError(`the source file \`${path}\``) : undefined;
}

export const overwriteError = (what: string): Diagnostic => ({
  rule: "usage",
  message: `refusing to overwrite ${what}`,
  hint: "choose another output file",
});

/** Undefined unless `path` is a regular file: writing to a terminal or a pipe loses nothing. */
function identityOf(path: string): string | undefined {
  try {
    const status = statSync(path, { bigint: true });
    if (!status.isFile()) return undefined;
    return status.ino === 0n ? realPathOf(path) : `${status.dev} ${status.ino}`;
  } catch {
    return undefined; // It cannot be opened either.
  }
}

export function realPathOf(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path; // `/dev/stdout` may stand for a deleted file.
  }
}
