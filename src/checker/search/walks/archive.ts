/**
 * Plans guided walks. The archive keeps one state for each view, with the weights of the walk that found it. Most walks
 * inherit from an entry whose view was rarely seen. The archive changes only between rounds of walks, and in a way that
 * does not depend on which worker took which walk.
 */
import { createGenerator, type Generator } from "./generator.ts";
import type { Sighting, WalkAssignment, WalkGuide, WalkReport } from "./messages.ts";
import type { WalkRunner, WalkSource } from "./walk-runner.ts";

interface Entry {
  visits: number;
  best: NonNullable<Sighting["best"]>;
  weights: WalkGuide["weights"];
}

/** Limits the memory of the archive. */
const maxViews = 100_000;
export const walksPerRound = 128;
export const actionWeights = [1, 6, 36];
/** A walk inherits from the least visited of this many random entries. */
const tournamentSize = 32;
/** One walk in this many inherits nothing, and one inherited weight in this many is drawn anew. */
const oneIn = { freshWalk: 8, freshWeight: 5 };

export class GuidedWalks implements WalkSource {
  readonly #runner: WalkRunner;
  readonly #assignment: WalkAssignment;
  readonly #entries = new Map<number, Entry>();
  /** The entries of each group of properties. Groups are drawn equally often, so one with many views does not starve the others. */
  readonly #groups = new Map<number, Entry[]>();

  constructor(runner: WalkRunner, assignment: WalkAssignment) {
    this.#runner = runner;
    this.#assignment = assignment;
  }

  async run(from: number, to: number): Promise<readonly WalkReport[]> {
    const reports: WalkReport[] = [];
    for (let first = from; first < to && !this.#runner.watch.limit; first += walksPerRound) {
      const guides = Array.from({ length: Math.min(walksPerRound, to - first) }, (_none, at) => this.#plan(first + at));
      const guideOf = (walk: number) => guides[walk - first]!;
      const round = await this.#runner.run(first, first + guides.length, guideOf);
      reports.push(...round);
      if (round.some(({ failures, crowded }) => failures.length > 0 || crowded !== undefined)) break;
      this.#merge(
        round.flatMap(({ sightings = [] }) => sightings),
        guideOf,
      );
    }
    return reports;
  }

  terminate(): Promise<void> {
    return this.#runner.terminate();
  }

  #plan(walk: number): WalkGuide {
    const { seed, assembly } = this.#assignment;
    // The walk itself draws from the generator of its own number.
    const draw = createGenerator(seed, ~walk);
    const parent = draw(oneIn.freshWalk) > 0 ? this.#rareEntry(draw) : undefined;
    const weights: number[] = [];
    for (let action = 0; action < assembly.actionCount; action++)
      weights.push(
        parent && draw(oneIn.freshWeight) > 0 ? parent.weights[action]! : actionWeights[draw(actionWeights.length)]!,
      );
    return { weights, start: draw(2) > 0 ? parent?.best : undefined };
  }

  #rareEntry(draw: Generator): Entry | undefined {
    const groups = [...this.#groups.values()];
    if (groups.length === 0) return undefined;
    const drawEntry = (): Entry => {
      const entries = groups[draw(groups.length)]!;
      return entries[draw(entries.length)]!;
    };
    let rarest = drawEntry();
    for (let tries = 1; tries < tournamentSize; tries++) {
      const other = drawEntry();
      if (other.visits < rarest.visits) rarest = other;
    }
    rarest.visits += 1;
    return rarest;
  }

  #merge(sightings: readonly Sighting[], guideOf: (walk: number) => WalkGuide): void {
    const unknown = sightings
      .filter(({ view }) => !this.#entries.has(view))
      .sort((one, other) => one.view - other.view);
    for (const { view, group, best } of unknown) {
      if (!best || this.#entries.has(view) || this.#entries.size >= maxViews) continue;
      const entry = { visits: 0, best, weights: guideOf(best.walk).weights };
      this.#entries.set(view, entry);
      if (!this.#groups.has(group)) this.#groups.set(group, []);
      this.#groups.get(group)!.push(entry);
    }
    for (const { view, visits, best } of sightings) {
      const entry = this.#entries.get(view);
      if (!entry) continue;
      entry.visits += visits;
      if (!best || (entry.best.choices.length - best.choices.length || best.walk - entry.best.walk) <= 0) continue;
      entry.best = best;
      entry.weights = guideOf(best.walk).weights;
    }
  }
}
