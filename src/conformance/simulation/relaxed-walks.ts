/**
 * Takes the model-driven runs of a simulation. Unless the check is strict, a run that fails only because of a strict rule
 * becomes a warning, and its seed is run again without those rules.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  distinctWarnings,
  explainDivergence,
  hasSilentProgram,
  type ProtocolWarning,
  type StrictRule,
  StrictRules,
  strictRuleWarning,
} from "../compare/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";
import { ImpureCodeError } from "../protocol/runtime/index.ts";
import { codeOf, type Models, setUpModelWalk } from "./config.ts";
import { longTimerWarning } from "./long-timers.ts";
import { shrinkPath } from "./shrink.ts";
import { ModelWalk, type WalkOutcome, type WalkSetup } from "./walk.ts";
import { widenedTypeWarning } from "./widened-type-warning.ts";

export class RelaxedWalks {
  /** The setup that applies every rule. */
  readonly strict: WalkSetup;
  readonly #models: Models;
  readonly #setups = new Map<string, WalkSetup>();
  readonly #warnings: ProtocolWarning[] = [];
  /** The sets of rules that have a warning with a trace. */
  readonly #reported = new Set<string>();

  constructor(protocol: Protocol, models: Models) {
    this.strict = setUpModelWalk(protocol, models, new StrictRules());
    this.#models = models;
  }

  warnings(): readonly ProtocolWarning[] {
    return distinctWarnings(this.#warnings);
  }

  /** Returns the walk that decides a seed. */
  *walk(seed: number): Pausable<{ readonly setup: WalkSetup; readonly outcome: WalkOutcome }> {
    const { protocol, sides } = this.strict;
    const first = yield* this.#walkRandomly(this.strict, seed);
    const suspects = [...sides.model.rules.relevant].sort();
    const isFinal =
      protocol.strict ||
      suspects.length === 0 ||
      !(first.violation || first.matchLimit) ||
      first.divergence?.implementationError instanceof ImpureCodeError ||
      hasSilentProgram(codeOf(protocol));
    if (isFinal) return { setup: this.strict, outcome: first };

    const setup = this.#setupWith([]);
    if (first.violation) {
      const replayed = yield* new ModelWalk(setup).replay(first.path, seed);
      if (replayed.violation) return { setup, outcome: replayed };
      yield* this.#warn(first, seed, suspects);
    }
    const outcome = yield* this.#walkRandomly(setup, seed);
    if (first.matchLimit && !outcome.matchLimit) this.#warnings.push(strictRuleWarning(suspects, first.matchLimit));
    return { setup, outcome };
  }

  *#walkRandomly(setup: WalkSetup, seed: number): Pausable<WalkOutcome> {
    const outcome = yield* new ModelWalk(setup).walkRandomly(seed);
    if (outcome.unexpiredTimer !== undefined) this.#warnings.push(longTimerWarning(outcome.unexpiredTimer));
    const widened = widenedTypeWarning(setup.sides.model.machine.model, outcome.exceededTypes);
    if (widened) this.#warnings.push(widened);
    return outcome;
  }

  /** Warns of a minimal set of rules with which the path of a walk still fails. */
  *#warn(walk: WalkOutcome, seed: number, suspects: readonly StrictRule[]): Pausable<void> {
    let [rules, setup, failing] = [suspects, this.strict, walk];
    for (const rule of suspects) {
      const fewer = rules.filter((one) => one !== rule);
      if (fewer.length === 0) break;
      const replayed = yield* new ModelWalk(this.#setupWith(fewer)).replay(walk.path, seed);
      if (replayed.violation) [rules, setup, failing] = [fewer, this.#setupWith(fewer), replayed];
    }
    if (this.#reported.has(rules.join())) return;
    this.#reported.add(rules.join());
    const { divergence } = yield* shrinkPath(failing, (path) => new ModelWalk(setup).replay(path, seed));
    this.#warnings.push(strictRuleWarning(rules, explainDivergence(divergence!, setup.sides.nodes, setup.sides.model)));
  }

  #setupWith(rules: readonly StrictRule[]): WalkSetup {
    return cached(this.#setups, rules.join(), () =>
      setUpModelWalk(this.strict.protocol, this.#models, new StrictRules(rules)),
    );
  }
}
