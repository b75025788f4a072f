/** Stores the result of each test file of a run, as one JSON file each, so that runs can share a folder. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

export interface FileResult {
  /** The name and error of each test that failed. The file has passed if there is none. */
  readonly failures: readonly string[];
  /** The failures that were stored before this result. */
  readonly earlierFailures: readonly string[];
  /**
   * The errors that escaped while the file ran, which are among its failures. A timer of an earlier file may have thrown
   * them, so a later attempt at this file does not clear them.
   */
  readonly unhandled: readonly string[];
  readonly seconds: number;
}

/** The environment variables that change what the tests do. */
export const testVariables = () =>
  Object.entries(process.env)
    .filter(([name]) => /^(?:LOCKSTEP_.*|UPDATE_.*|NODE_OPTIONS|NODE_ENV|TZ|CHROMIUM|NVIM_PROGRAM)$/.test(name))
    .sort();

export class Results {
  readonly folder: string;

  /** A result counts only for the same commit, version of Node, test variables and `settings`. */
  constructor(commit: string, command: string, settings: unknown) {
    const digest = createHash("sha256")
      .update(JSON.stringify([testVariables(), settings]))
      .digest("hex");
    this.folder = resolve(".test-results", commit, `${command}-${process.version}-${digest.slice(0, 8)}`);
  }

  /** Returns undefined if the file has no result, or if a crash has left only a part of it. */
  get(file: string): FileResult | undefined {
    try {
      const result = JSON.parse(readFileSync(this.#pathOf(file), "utf8"));
      return [result.failures, result.earlierFailures, result.unhandled].every(Array.isArray) ? result : undefined;
    } catch {
      return undefined;
    }
  }

  hasPassed(file: string): boolean {
    return this.get(file)?.failures.length === 0;
  }

  set(file: string, failures: readonly string[], seconds: number): void {
    const { failures: earlierFailures = [], unhandled = [] } = this.get(file) ?? {};
    this.#write(file, { failures: [...failures, ...unhandled], earlierFailures, unhandled, seconds });
  }

  addUnhandled(file: string, error: string): void {
    const { failures = [], earlierFailures = [], unhandled = [], seconds = 0 } = this.get(file) ?? {};
    if (!unhandled.includes(error))
      this.#write(file, { failures: [...failures, error], earlierFailures, unhandled: [...unhandled, error], seconds });
  }

  #write(file: string, result: FileResult): void {
    mkdirSync(dirname(this.#pathOf(file)), { recursive: true });
    writeFileSync(this.#pathOf(file), `${JSON.stringify(result, undefined, 2)}\n`);
  }

  delete(file: string): void {
    rmSync(this.#pathOf(file), { force: true });
  }

  #pathOf(file: string): string {
    return join(this.folder, `${file}.json`);
  }
}
