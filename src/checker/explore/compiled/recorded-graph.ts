/**
 * The graph that a search writes down while it visits the states for the first time: what the engine hands over is collected,
 * and in the end there is a graph with the numbers that one worker gives.
 */

import { type BuiltGraph, Recording } from "../liveness/index.ts";
import type { Control } from "./control.ts";
import type { Engine } from "./engine.ts";
import type { Explorer } from "./explorer.ts";
import { Renumbering } from "./renumbering.ts";
import { type LevelShare, numbersEndOf } from "./share.ts";

export class RecordedGraph<State> {
  readonly #engine: Engine<State>;
  readonly #explorer: Explorer;
  readonly #recording: Recording | undefined;
  /** From the first level on that is shared out. */
  #renumbering: Renumbering | undefined;
  /** Of the last level, until they are in the graph. */
  #shares: readonly LevelShare[] = [];

  constructor(engine: Engine<State>, explorer: Explorer, control: Control) {
    this.#engine = engine;
    this.#explorer = explorer;
    const { recorded, places } = engine.assembly;
    if (!recorded || !places.recording) return;
    const recording = new Recording(
      { ...recorded, ...places.recording },
      (pages) => control.reserve(pages),
      (pages) => control.add("pagesLeft", pages),
    );
    explorer.onSteps = (piece, states) => recording.take(piece, states);
    this.#recording = recording;
  }

  /** Before a level is shared out: the least number that workers may give. */
  shareOut(): number {
    const { recorded, places } = this.#engine.assembly;
    const { first } = this.#explorer.numbers;
    if (recorded && places.recording)
      this.#renumbering ??= new Renumbering(first - 1, recorded.shift, places.recording.atomWords);
    this.#explorer.onSteps = undefined;
    return first;
  }

  /** After a level that was expanded to its end, with what a team has written of it. */
  finishLevel(ofTeam: readonly LevelShare[]): void {
    if (!this.#renumbering) return;
    this.catchUp();
    this.#shares = [this.#explorer.takeShare(), ...ofTeam];
    this.#explorer.numbers = { first: numbersEndOf(this.#shares), stride: 1 };
  }

  /** Puts the last level into the graph: best while workers expand the next one. */
  catchUp(): void {
    const [recording, renumbering, shares] = [this.#recording, this.#renumbering, this.#shares];
    if (!recording || !renumbering || shares.length === 0) return;
    this.#shares = [];
    if (shares.every(({ isWhole }) => isWhole))
      recording.append(shares, numbersEndOf(shares), (room, before) => renumbering.write(shares, room, before));
    else recording.giveUp();
  }

  /** Undefined where nothing was written down, or not all of it, or a predicate has no value somewhere. */
  finish(initial: readonly State[]): BuiltGraph<State> | undefined {
    if (!this.#recording || this.#explorer.atomFailed) return undefined;
    this.catchUp();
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
