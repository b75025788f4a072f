/** A Vitest reporter that stores the result of each file as soon as it ends. */
import { relative } from "node:path";
import type { Reporter, TestModule } from "vitest/node";
import { withSlashes } from "../paths.ts";
import type { Results } from "./results.ts";

export const pathOf = ({ moduleId }: { readonly moduleId: string }): string => withSlashes(relative(".", moduleId));

function failuresOf(module: TestModule): readonly string[] {
  const failures = [
    ...[module, ...module.children.allSuites()].flatMap((suite) => suite.errors().map(({ message }) => message)),
    ...[...module.children.allTests("failed")].map((test) => `${test.fullName}: ${test.result().errors?.[0]?.message}`),
  ];
  return failures.length > 0 || module.ok() ? failures : ["The file failed without a message."];
}

interface UnhandledError {
  readonly message: string;
  readonly type?: string;
  readonly VITEST_TEST_PATH?: string;
}

export class Recorder implements Reporter {
  /** The files that have started. */
  readonly started = new Set<string>();
  /** The number of tests in each file whose tests were selected by position. */
  readonly testCounts = new Map<string, number>();
  readonly #running = new Map<string, number>();
  readonly #results: Results;
  /** False while Vitest only collects the tests, which it reports like a run. */
  #isRecording = false;

  constructor(results: Results) {
    this.#results = results;
  }

  onTestRunStart(): void {
    this.#isRecording = true;
  }

  onTestModuleQueued(module: TestModule): void {
    if (!this.#isRecording) return;
    this.started.add(pathOf(module));
    this.#running.set(pathOf(module), performance.now());
  }

  onTestModuleEnd(module: TestModule): void {
    const [file, count] = [pathOf(module), [...module.children.allTests()].length];
    if (!this.#running.has(file)) return;
    const expected = this.testCounts.get(file) ?? count;
    const changes =
      count === expected ? [] : [`It had ${expected} tests when they were selected, and now has ${count}.`];
    this.#end(file, [...failuresOf(module), ...changes]);
  }

  onTestRunEnd(): void {
    for (const file of this.#running.keys()) this.#end(file, ["Its process exited before the tests had ended."]);
  }

  /** Fails the file in which an error escaped. Vitest fails only the run, so a resumed run would pass. */
  recordUnhandled({ VITEST_TEST_PATH: moduleId, type, message }: UnhandledError): void {
    // This type is for the crash of a worker, whose file fails anyway.
    if (!this.#isRecording || type === "Unhandled Error") return;
    // A thrown string has no path.
    const suspects = this.#running.size > 0 ? [...this.#running.keys()] : [...this.started].slice(-1);
    for (const file of moduleId ? [pathOf({ moduleId })] : suspects)
      this.#results.addUnhandled(
        file,
        `Unhandled error, perhaps from another file; only --fresh clears it: ${message}`,
      );
  }

  #end(file: string, failures: readonly string[]): void {
    const seconds = Math.round(performance.now() - this.#running.get(file)!) / 1000;
    this.#running.delete(file);
    this.#results.set(file, failures, seconds);
  }
}
