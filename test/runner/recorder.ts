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

export class Recorder implements Reporter {
  /** The files that have started. */
  readonly started = new Set<string>();
  readonly #running = new Map<string, number>();
  readonly #unhandled = new Map<string, string>();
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
    if (this.#running.has(pathOf(module))) this.#end(pathOf(module), failuresOf(module));
  }

  onTestRunEnd(): void {
    for (const file of this.#running.keys()) this.#end(file, ["Its process exited before the tests had ended."]);
  }

  /** Fails the file in which an error escaped. Vitest fails only the run, so a resumed run would pass. */
  recordUnhandled({ VITEST_TEST_PATH: moduleId, message }: { VITEST_TEST_PATH?: string; message: string }): void {
    if (!moduleId || !this.#isRecording) return;
    const [file, failure] = [pathOf({ moduleId }), `Unhandled error: ${message}`];
    this.#unhandled.set(file, failure);
    if (this.#results.hasPassed(file)) this.#results.set(file, [failure], this.#results.get(file)!.seconds);
  }

  #end(file: string, failures: readonly string[]): void {
    const seconds = Math.round(performance.now() - this.#running.get(file)!) / 1000;
    this.#running.delete(file);
    this.#results.set(file, failures.concat(this.#unhandled.get(file) ?? []), seconds);
  }
}
