/**
 * The `process.argv` of an instance that has a main module: that of `node FILE`. It exists only in the instance's steps.
 * The real array is changed in place, because modules may have imported or kept it.
 */
import { userRealm } from "../runtime/index.ts";

export class NodeArguments {
  readonly #argv = userRealm().process.argv;
  /** Between steps, the instance's arguments. During a step, those that they hide. */
  #swapped: string[];

  /** Call `swap` next. */
  constructor(mainFile: string) {
    this.#swapped = [process.execPath, mainFile];
  }

  /** Between steps: the arguments, which the instance may have changed. */
  get values(): readonly string[] {
    return this.#swapped;
  }

  /** Called at the start and at the end of each step. */
  swap(): void {
    this.#swapped = this.#argv.splice(0, this.#argv.length, ...this.#swapped);
  }
}
