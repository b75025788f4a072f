/**
 * Measures which branches of an implementation the explored steps took. The searches only collect their calls of the
 * code; these are repeated at the end, while nothing else runs, and V8's counts are mapped to the original files.
 */
import { resolve } from "node:path";
import { setFlagsFromString } from "node:v8";
import type { ExploredCalls } from "../../conformance/compare/index.ts";
import type { Processes } from "../../conformance/protocol/definition/index.ts";
import type { CoveredFile } from "../../output/report/conformance/index.ts";
import { ImplementationCode } from "./implementation-code.ts";
import { walkImplementation } from "./implementation-functions.ts";
import { Profiler } from "./profiler.ts";

export class CoverageRecorder {
  readonly #profiler: Profiler;
  readonly #calls: ExploredCalls[] = [];

  /** Call this before loading the code. Returns undefined if Node has no inspector. */
  static start(): CoverageRecorder | undefined {
    const profiler = Profiler.start();
    return profiler && new CoverageRecorder(profiler);
  }

  private constructor(profiler: Profiler) {
    this.#profiler = profiler;
  }

  /** Adds the calls of one search. */
  readonly add = (calls: ExploredCalls): void => void this.#calls.push(calls);

  /** Measures the calls that were added since the last measurement. `definition` is the file that defines the protocol. */
  measure(processes: readonly Processes[string][], definition: string): readonly CoveredFile[] {
    const searches = this.#calls.splice(0);
    const count = (which: keyof ExploredCalls) =>
      this.#profiler.count(() => {
        for (const calls of searches) for (const call of calls[which]) repeat(call);
      });
    const counts = { compared: count("compared"), cut: count("cut") };
    const file = resolve(definition);
    const code = new ImplementationCode(this.#profiler, file);
    walkImplementation(processes, (location) => code.include(location));
    code.includeCalled(counts.compared);
    return code.coveredFiles(counts);
  }

  /** For `measureLoadedFiles`. Optimized code does not count its calls, so this turns the optimizers off for the process. */
  countFromNow(): void {
    setFlagsFromString("--no-turbofan --no-maglev");
  }

  /** Measures all that has run since the start, in the user's files. `entry` is the file that the command was given. */
  measureLoadedFiles(entry: string): readonly CoveredFile[] {
    const counts = { compared: this.#profiler.takeAll(), cut: new Map() };
    const file = resolve(entry);
    const code = new ImplementationCode(this.#profiler, file);
    code.includeFiles(counts.compared);
    return code.coveredFiles(counts);
  }

  close(): void {
    this.#profiler.close();
  }
}

function repeat(call: () => void): void {
  try {
    call();
  } catch {
    // Only impure code can fail now, and the search has reported that.
  }
}
