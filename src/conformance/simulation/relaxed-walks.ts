/**
 * Takes the model-driven runs of a simulation. Unless the check is strict, a run that fails only because of a strict rule
 * becomes a warning, and its seed is run again without those rules.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import { fixedLimitText } from "../../traces/logs/index.ts";
import {
  abandonPrograms,
  distinctWarnings,
  explainDivergence,
  hasSilentProgram,
  mergedStatesOf,
  type ProtocolWarning,
  type StrictRule,
  StrictRules,
  strictRuleWarning,
  sumOfMergedStates,
} from "../compare/index.ts";
import type { MergedStates, Protocol } from "../protocol/definition/index.ts";
import { ImpureCodeError } from "../protocol/runtime/index.ts";
import { codeOf, type Models } from "./config.ts";
import { guessWarning } from "./guess-warning.ts";
import { longTimerWarning } from "./long-timers.ts";
import { shrinkPath } from "./shrink.ts";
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
  const { divergence } = outcome;
  if (!setup.bounds.source.grow || !divergence || divergence.implementationError) return undefined;
  for (const bounds of setup.alternatives(divergence)) {
    const other = setup.withSizes(bounds);
    if (other && !tried.has(other) && (yield* new ModelWalk(other).allows(outcome, seed))) return other;
  }
  return undefined;
}

/** Takes a walk, and repeats it with other sizes for as long as it needs them. Every walk starts from `first`. */
function* fitted(first: WalkSetup, seed: number, take: (walk: ModelWalk) => Pausable<WalkOutcome>): Pausable<Walked> {
  let setup = first;
  let outcome = yield* take(new ModelWalk(setup, true));
  const tried = new Set<WalkSetup>();
  for (;;) {
    tried.add(setup);
    const next: WalkSetup | undefined = outcome.larger ?? (yield* allowing({ setup, outcome }, seed, tried));
    if (!next) break;
    setup = next;
    outcome = yield* take(new ModelWalk(setup, true));
  }
  if (outcome.suspectedType === undefined) return { setup, outcome };
  // Only the types as they are written can show that the difference is a bug.
  const asWritten = yield* take(new ModelWalk(first));
  const isDecided = asWritten.violation || !outcome.isOutgrown;
  return {
    setup: first,
    outcome: isDecided ? asWritten : { ...asWritten, matchLimit: fixedLimitText(outcome.suspectedType) },
  };
}

/** A setup caches every state and step that its walks have met. It is replaced after this many steps, to free them. */
const maxCachedSteps = 10_000;

export class RelaxedWalks {
  /** The setup that applies every rule. */
  #strict: WalkSetup;
  /** The setups in which walks have ended, and the steps of those walks. */
  readonly #used = new Set<WalkSetup>();
  #cachedSteps = 0;
  /** The states that were merged in the setups that have been replaced. */
  #merged: readonly MergedStates[] = [];
  readonly #models: Models;
  readonly #setups = new Map<string, WalkSetup>();
  #warnings: ProtocolWarning[] = [];
  /** The sets of rules that have a warning with a trace. */
  readonly #reported = new Set<string>();

  constructor(protocol: Protocol, models: Models) {
    this.#strict = setUpModelWalk(protocol, models, new StrictRules());
    this.#models = models;
  }

  warnings(): readonly ProtocolWarning[] {
    return distinctWarnings(this.#warnings);
  }

  merged(): readonly MergedStates[] {
    const nodes = [...new Set([this.#strict, ...this.#used])].flatMap(({ sides }) => sides.nodes);
    return sumOfMergedStates([...this.#merged, ...mergedStatesOf(nodes)]);
  }

  /** Returns the walk that decides a seed. */
  *walk(seed: number): Pausable<Walked> {
    if (this.#cachedSteps >= maxCachedSteps) this.#replaceSetups();
    const { protocol, sides } = this.#strict;
    const strictly = yield* this.#walkRandomly(this.#strict, seed);
    const { outcome: first } = strictly;
    const suspects = [...sides.model.rules.relevant].sort();
    const isFinal =
      protocol.strict ||
      suspects.length === 0 ||
      !(first.violation || first.matchLimit) ||
      first.divergence?.implementationError instanceof ImpureCodeError ||
      hasSilentProgram(codeOf(protocol));
    if (isFinal) return strictly;

    const setup = this.#setupWith([]);
    if (first.violation) {
      const replayed = yield* fitted(setup, seed, (walk) => walk.replay(first.path, seed));
      if (replayed.outcome.violation) return replayed;
      yield* this.#warn(strictly, seed, suspects);
    }
    const relaxed = yield* this.#walkRandomly(setup, seed);
    if (first.matchLimit && !relaxed.outcome.matchLimit)
      this.#warnings.push(strictRuleWarning(suspects, first.matchLimit));
    return relaxed;
  }

  *#walkRandomly(setup: WalkSetup, seed: number): Pausable<Walked> {
    const walked = yield* fitted(setup, seed, (walk) => walk.walkRandomly(seed));
    const { outcome } = walked;
    this.#used.add(walked.setup);
    this.#cachedSteps += outcome.path.length;
    if (outcome.unexpiredTimer !== undefined) this.#warnings.push(longTimerWarning(outcome.unexpiredTimer));
    if (outcome.guessWarning) this.#warnings.push(guessWarning(outcome.guessWarning));
    return walked;
  }

  /** Warns of a minimal set of rules with which the path of a walk still fails. */
  *#warn(first: Walked, seed: number, suspects: readonly StrictRule[]): Pausable<void> {
    let [rules, setup, failing] = [suspects, first.setup, first.outcome];
    for (const rule of suspects) {
      const fewer = rules.filter((one) => one !== rule);
      if (fewer.length === 0) break;
      const replayed = yield* fitted(this.#setupWith(fewer), seed, (walk) => walk.replay(first.outcome.path, seed));
      if (replayed.outcome.violation) [rules, setup, failing] = [fewer, replayed.setup, replayed.outcome];
    }
    if (this.#reported.has(rules.join())) return;
    this.#reported.add(rules.join());
    const { divergence } = yield* shrinkPath(failing, (path) => new ModelWalk(setup).replay(path, seed));
    this.#warnings.push(strictRuleWarning(rules, explainDivergence(divergence!, setup.sides.nodes, setup.sides.model)));
  }

  #replaceSetups(): void {
    const { protocol, sides } = this.#strict;
    if (hasSilentProgram(codeOf(protocol))) return;
    this.#merged = this.merged();
    this.#warnings = [...this.warnings()];
    this.#used.clear();
    this.#setups.clear();
    this.#cachedSteps = 0;
    // A stateful program holds nodes for the old setups. The next call restarts it.
    abandonPrograms(codeOf(protocol));
    this.#strict = setUpModelWalk(protocol, this.#models, sides.model.rules);
  }

  #setupWith(rules: readonly StrictRule[]): WalkSetup {
    return cached(this.#setups, rules.join(), () =>
      setUpModelWalk(this.#strict.protocol, this.#models, new StrictRules(rules)),
    );
  }
}
