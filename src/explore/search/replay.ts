/** Takes the steps of a saved failure again. */
import type { Pausable } from "../../base/row-search/index.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { Run } from "../trace/run.ts";
import { Counts, type Finding, type Search } from "./findings.ts";

/** After the saved steps, a run continues without faults for at most this many, so that `atEnd` is checked too. */
const maxFurtherSteps = 1000;

export class Replay implements Search {
  readonly counts = new Counts();
  readonly #run: Run;
  readonly #labels: readonly string[];
  readonly #isFirstFormat: boolean;
  readonly #mask: (text: string) => string;

  constructor(checked: CheckedSystem, labels: readonly string[], isFirstFormat = false, mask = (text: string) => text) {
    this.#mask = mask;
    this.#isFirstFormat = isFirstFormat;
    this.#run = new Run(checked);
    this.#labels = labels;
  }

  *run(): Pausable<Finding | undefined> {
    const { counts } = this;
    const run = this.#run;
    const { enabled, clock } = run.checked.system;
    /** The numbers of the further steps after which the run was stalled. */
    const stalls: number[] = [];
    for (let [at, further] = [0, 0]; ; at++) {
      Object.assign(counts, { states: at + 1, transitions: at, depth: at });
      const failure = run.examine();
      if (failure) return { failure, run };
      counts.addProgress(run.checked);
      const label = this.#labels[at];
      if (label === undefined && enabled.isStalled(run.row)) stalls.push(at - this.#labels.length);
      if (label !== undefined) {
        if (label.startsWith("disconnect ") && !run.moves.some((move) => run.labelOf(move) === label))
          run.addDisconnects();
        if (!this.#take(this.#isFirstFormat ? run.upgradeLabel(label) : label)) {
          // Older saved failures lack the timers that only a connection keeps firing, and the advances to them.
          const timer = run.moves.find(({ kind, owner }) => kind === "timer" && !owner!.valueIn(run.row).state.isAlive);
          if (!timer || further++ >= maxFurtherSteps) return this.#stale(at, label);
          at -= run.steps.at(-1)!.move.kind === "advance" ? 2 : 1;
          run.take(timer);
        }
      } else if (run.regularCount > 0 && further++ < maxFurtherSteps) {
        // A run waits for `unref`ed timers only for a limited time.
        if (run.moves[0] === clock.advance && !enabled.hasWorkLeft(run.row)) further = 0;
        run.take(run.moves[0]!);
      } else {
        const deadlock = run.checked.stalls.savedDeadlockIn(run.row, at - this.#labels.length, stalls);
        return deadlock && { failure: deadlock, run };
      }
      yield;
    }
  }

  *current(): Pausable<Run> {
    yield;
    return this.#run;
  }

  /** The code may spell a secret otherwise than its variable does, as in a URL, so the masked labels count too. */
  #take(label: string): boolean {
    const run = this.#run;
    if (run.takeLabelled(label)) return true;
    const wanted = this.#mask(label);
    // A saved label may start with another verb, such as `pause`, and end with choices, such as random numbers.
    return run.moves
      .map((move) => run.labelOf(move).replace(/^\w+ /, ""))
      .map((subject) => wanted.replace(this.#mask(subject), () => subject))
      .some((spelled) => spelled !== wanted && run.takeLabelled(spelled));
  }

  #stale(at: number, label: string): Finding {
    const possible = this.#run.moves.map((move) => `"${this.#run.labelOf(move)}"`);
    const instead =
      possible.length === 0
        ? "the run has ended"
        : `possible are ${possible.slice(0, 6).join(", ")}${possible.length > 6 ? ", …" : ""}`;
    return {
      cause: "staleReplay",
      reason: `the saved failure no longer fits the code or the options: step ${at + 1}, "${label}", cannot be taken; ${instead}`,
      advice: "run the search without `replay`, and delete the saved failure if it passes",
    };
  }
}
