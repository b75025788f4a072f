/**
 * Chooses the runs to validate against the model. Validating an event costs about twenty times as much as simulating
 * it, so the sample prefers runs with kinds of steps that have not been validated yet, and ends a long run after the
 * last of them. The choice depends only on the runs, never on time.
 */
import type { StepKinds } from "./step-kinds.ts";

export interface Candidate {
  readonly seed: number;
  /** The number of events in the run. */
  readonly events: number;
  readonly kinds: StepKinds;
}

/** A run, and the number of its events to validate. */
export type Choice = Pick<Candidate, "seed" | "events">;

/** The fixed cost of one validation, which is mostly that of lowering the model, as a number of events. */
export const validationOverhead = 40;
/** A run is not cut below this length. */
const minEvents = 150;
/** The number of events to validate after the last new kind of step. A wrong step may show only in a later one. */
const trailingEvents = 30;

export class ValidationSample {
  #candidates: Candidate[] = [];
  readonly #covered = new Set<string>();

  /** Replaces the runs to choose from. The kinds of steps that earlier choices covered are remembered. */
  offer(candidates: readonly Candidate[]): void {
    this.#candidates = [...candidates];
  }

  /** Removes and returns the run with the most new kinds of steps per event, if any run is left. */
  take(maxEvents: number): Choice | undefined {
    let best = this.#best(maxEvents);
    if (best?.score === 0) {
      this.#covered.clear();
      best = this.#best(maxEvents);
    }
    if (!best) return undefined;
    const { candidate, events } = best;
    this.#candidates.splice(this.#candidates.indexOf(candidate), 1);
    for (const [kind, first] of candidate.kinds) if (first <= events) this.#covered.add(kind);
    return { seed: candidate.seed, events };
  }

  #best(maxEvents: number) {
    const limit = Math.max(minEvents, maxEvents);
    let best: { readonly candidate: Candidate; readonly events: number; readonly score: number } | undefined;
    for (const candidate of this.#candidates) {
      let [gain, last] = [0, 0];
      for (const [kind, first] of candidate.kinds)
        if (first <= limit && !this.#covered.has(kind)) [gain, last] = [gain + 1, Math.max(last, first)];
      const events = Math.min(candidate.events, Math.max(minEvents, last + trailingEvents));
      const score = gain / (validationOverhead + events);
      if (!best || score > best.score) best = { candidate, events, score };
    }
    return best;
  }
}
