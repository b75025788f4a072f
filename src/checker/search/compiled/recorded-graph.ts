/**
 * Collects the state graph that the engine records during the safety search. The finished graph has the state numbers
 * that a single worker would have assigned, however many workers ran.
 */

import { type BuiltGraph, Recording } from "../liveness/index.ts";
import type { ControlBlock } from "./control-block.ts";
import type { Engine } from "./engine.ts";
import type { Explorer } from "./explorer.ts";
import { Renumbering } from "./renumbering.ts";
import { type LevelShare, numbersEndOf } from "./share.ts";

export class RecordedGraph<State> {
  readonly #engine: Engine<State>;
  readonly #explorer: Explorer;
  readonly #recording: Recording | undefined;
  /** Defined from the first level that is expanded in parallel. */
  #renumbering: Renumbering | undefined;
  /** The workers' shares of the last level, until they are merged into the graph. */
  #shares: readonly LevelShare[] = [];

  constructor(engine: Engine<State>, explorer: Explorer, control: ControlBlock) {
    this.#engine = engine;
    this.#explorer = explorer;
    const { recorded, addresses } = engine.assembly;
    if (!recorded || !addresses.recording) return;
    const recording = new Recording(
      { ...recorded, ...addresses.recording },
      (pages) => control.reserve(pages),
      (pages) => control.add("pagesLeft", pages),
    );
    explorer.onSteps = (piece, states) => recording.take(piece, states);
    this.#recording = recording;
  }

  /** Prepares for a parallel level. Returns the lowest state number that workers may assign. */
  beginParallelLevel(): number {
    const { recorded, addresses } = this.#engine.assembly;
    const { first } = this.#explorer.numbers;
    if (recorded && addresses.recording)
      this.#renumbering ??= new Renumbering(first - 1, recorded.shift, addresses.recording.atomWords);
    this.#explorer.onSteps = undefined;
    return first;
  }

  /** Call after a level has been fully expanded, with the shares that the workers recorded. */
  finishLevel(workerShares: readonly LevelShare[]): void {
    if (!this.#renumbering) return;
    this.mergePendingLevel();
    this.#shares = [this.#explorer.takeShare(), ...workerShares];
    this.#explorer.numbers = { first: numbersEndOf(this.#shares), stride: 1 };
  }

  /** Merges the last level into the graph. Best called while the workers expand the next level. */
  mergePendingLevel(): void {
    const [recording, renumbering, shares] = [this.#recording, this.#renumbering, this.#shares];
    if (!recording || !renumbering || shares.length === 0) return;
    this.#shares = [];
    if (shares.every(({ isComplete }) => isComplete))
      recording.append(shares, numbersEndOf(shares), (into, before) => renumbering.write(shares, into, before));
    else recording.abandon();
  }

  /**
   * Returns the graph, or undefined if it was not recorded, is incomplete, or an atom failed to evaluate in some state.
   */
  finish(initial: readonly State[]): BuiltGraph<State> | undefined {
    if (!this.#recording || this.#explorer.atomFailed) return undefined;
    this.mergePendingLevel();
    const numberOf = (state: State): number | undefined => {
      const words = this.#engine.encode(state);
      const given = "crowded" in words ? 0 : this.#explorer.numberOf(words);
      return (this.#renumbering?.finalOf(given) ?? given) || undefined;
    };
    const numbers = new Set(initial.flatMap((state) => numberOf(state) ?? []));
    const graph = this.#recording.finish([...numbers]);
    return graph && { graph, numberOf, failed: false };
  }
}
