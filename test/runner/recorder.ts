/** A Vitest reporter that stores the result of each file as soon as it ends. */
import { relative } from "node:path";
import type { Reporter, TestCase, TestModule } from "vitest/node";
import { withSlashes } from "../paths.ts";
import type { Results } from "./results.ts";

export const pathOf = ({ moduleId }: { readonly moduleId: string }): string => withSlashes(relative(".", moduleId));

export const testNamesOf = (module: TestModule): string =>
  [...module.children.allTests()].map(({ fullName }) => fullName).join("\n");

function failuresOf(module: TestModule): readonly string[] {
  const failures = [
    ...[module, ...module.children.allSuites()].flatMap((suite) =>
      suite.errors().map(({ message }) => String(message)),
    ),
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
  /** The names of the tests in each file whose tests were selected by position. */
  readonly testNames = new Map<string, string>();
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

  /** Stores a failure at once, in case the run is interrupted before the file ends. */
  onTestCaseResult(test: TestCase): void {
    const file = pathOf(test.module);
    if (!test.ok() && this.#running.has(file)) this.#results.set(file, failuresOf(test.module), 0);
  }

  onTestModuleEnd(module: TestModule): void {
    const file = pathOf(module);
    if (!this.#running.has(file)) return;
    const hasChanged = this.testNames.has(file) && this.testNames.get(file) !== testNamesOf(module);
    this.#end(file, failuresOf(module).concat(hasChanged ? "Its tests have changed since they were selected." : []));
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
        `Unhandled error, perhaps from another file; repeat the whole run with --fresh: ${message}`,
      );
  }

  #end(file: string, failures: readonly string[]): void {
    const seconds = Math.round(performance.now() - this.#running.get(file)!) / 1000;
    this.#running.delete(file);
    this.#results.set(file, failures, seconds);
  }
}
