/** Takes the model-driven run of each seed at the sizes that it needs, and collects what the runs have in common. */
import type { Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  abandonPrograms,
  hasSilentProgram,
  mergedStatesOf,
  type ProtocolWarning,
  sumOfMergedStates,
  unsentWarnings,
} from "../compare/index.ts";
import type { MergedStates, Protocol } from "../protocol/definition/index.ts";
import { codeOf, type Models } from "./config.ts";
import { longTimerWarning } from "./long-timers.ts";
import { ModelWalk, type WalkOutcome, type WalkSetup } from "./walk.ts";
import { setUpModelWalk } from "./walk-setups.ts";

interface Walked {
  readonly setup: WalkSetup;
  readonly outcome: WalkOutcome;
}

/** Returns an untried setup in which other values of the parameters in `grow` allow a walk that has failed. */
function* allowing(
  { setup, outcome }: Walked,
  seed: number,
  tried: ReadonlySet<WalkSetup>,
): Pausable<WalkSetup | undefined> {
  const { divergence, broken } = outcome;
  if (!divergence || divergence.implementationError) return undefined;
  for (const bounds of setup.alternatives(divergence, broken?.property)) {
    const other = setup.withSizes(bounds);
    if (other && !tried.has(other) && (yield* new ModelWalk(other).allows(outcome, seed))) return other;
  }
  return undefined;
}

/** Takes a walk, and repeats it with other sizes for as long as it needs them. Every walk starts from `first`. */
function* fitted(first: WalkSetup, seed: number): Pausable<Walked> {
  let setup = first;
  let outcome = yield* new ModelWalk(setup, true).walkRandomly(seed);
  const tried = new Set<WalkSetup>();
  for (;;) {
    tried.add(setup);
    const next: WalkSetup | undefined = outcome.larger ?? (yield* allowing({ setup, outcome }, seed, tried));
    if (!next) break;
    setup = next;
    outcome = yield* new ModelWalk(setup, true).walkRandomly(seed);
  }
  return { setup, outcome };
}

/** A setup caches every state and step that its walks have met. It is replaced after this many steps, to free them. */
const maxCachedSteps = 10_000;

export class SeededWalks {
  /** The setup from which every walk starts. */
  #first: WalkSetup;
  /** The setups in which walks have ended, and the steps of those walks. */
  readonly #used = new Set<WalkSetup>();
  #cachedSteps = 0;
  /** The states that were merged in the setups that have been replaced. */
  #merged: readonly MergedStates[] = [];
  readonly #models: Models;
  readonly #warnings = new Map<string, ProtocolWarning>();
  /** Keeps the first warning about each subject, as their reasons vary from run to run. */
  readonly #warn = (warning: ProtocolWarning): void =>
    void cached(
      this.#warnings,
      warning.rule === "incomplete-simulation" ? `${warning.severity} ${warning.call}` : warning.message,
      () => warning,
    );

  constructor(protocol: Protocol, models: Models) {
    this.#first = setUpModelWalk(protocol, models);
    this.#models = models;
  }

  warnings(): readonly ProtocolWarning[] {
    return [...this.#warnings.values()];
  }

  merged(): readonly MergedStates[] {
    const nodes = [...new Set([this.#first, ...this.#used])].flatMap(({ sides }) => sides.nodes);
    return sumOfMergedStates([...this.#merged, ...mergedStatesOf(nodes)]);
  }

  /** Returns the walk that decides a seed. */
  *walk(seed: number): Pausable<Walked> {
    if (this.#cachedSteps >= maxCachedSteps) this.#replaceSetups();
    const walked = yield* fitted(this.#first, seed);
    const { outcome } = walked;
    this.#used.add(walked.setup);
    this.#cachedSteps += outcome.path.length;
    if (outcome.unexpiredTimer !== undefined) this.#warn(longTimerWarning(outcome.unexpiredTimer));
    for (const one of outcome.unevaluated ?? []) this.#warn(one);
    for (const one of unsentWarnings(walked.setup.sides.model)) this.#warn(one);
    return walked;
  }

  #replaceSetups(): void {
    const { protocol } = this.#first;
    if (hasSilentProgram(codeOf(protocol))) return;
    this.#merged = this.merged();
    this.#used.clear();
    this.#cachedSteps = 0;
    // A stateful program holds nodes for the old setups. The next call restarts it.
    abandonPrograms(codeOf(protocol));
    this.#first = setUpModelWalk(protocol, this.#models);
  }
}
