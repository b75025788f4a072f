/**
 * Audits a complete safety search. On a sample of states, the module that searched must agree with the interpreter:
 *
 * - **Properties.** The interpreter finds no violation, model error or deadlock that the search has not reported.
 * - **Steps.** Both have the same successors, and cut the same number of steps.
 * - **Packing.** Unpacking a packed state gives that state.
 * - **Removal.** The code that removes dead data changes only what the analysis has found dead.
 * - **Merging.** States with one fingerprint differ only in the names of members, and have the same successors. A
 *   renamed state has the fingerprint of the original.
 * - **Completeness.** Every state that the sample has seen is in the search's visited table.
 * - **Mixtures.** An invariant that was compiled as `True` would agree in nearly every reachable state. So invariants
 *   are also compared in mixtures of two states, which are usually unreachable, and in which they can be false.
 */

import type { SlicedWork } from "../../../base/support/index.ts";
import { isStepProperty, type Property } from "../../../language/ir/index.ts";
import { asSearchable, type Evaluation, type Expansion, type State, type Step } from "../../interpreter/index.ts";
import {
  createGenerator,
  type PackedExpansion,
  type PackedState,
  type Generator as Random,
  Stepper,
} from "../../search/index.ts";
import type { AuditedSearch } from "./audited-search.ts";
import { abandonAtLimit, type Budget } from "./budget.ts";
import { disagree, evaluationText, stepText } from "./disagreement.ts";
import { outlineOf, rotated } from "./orbits.ts";
import { wronglyRemoved } from "./removal.ts";
import { chooseAtMost, Sample, sameWords } from "./sample.ts";

/** How the budget is divided. */
const shares = { initial: 0.05, states: 0.75, merged: 0.05, renamed: 0.05, mixtures: 0.1 };
/** The engine's transitions for choosing the sample: a minimum, and a number for each unit of the budget. */
const sampleTransitions = { min: 200, perUnit: 1 / 8 };
const maxInitialStates = 16;
/** If a state has more steps, a random choice of them is compared. */
export const maxComparedSteps = 64;
/**
 * Step properties, unpacking and merging are expensive to compare. That is done for each action's first step, and for one
 * in up to `maxInterval` of the others. In a model with at most `transitions`, it is done for all.
 */
const thoroughSteps = { maxInterval: 8, transitions: 200 };

/** The work of packing or unpacking a state. */
export const packingWork = (wordCount: number): number => 50 + 15 * wordCount;

export class SearchAudit {
  readonly #search: AuditedSearch;
  readonly #searchable: ReturnType<typeof asSearchable>;
  readonly #budget: Budget;
  readonly #stepper: Stepper;
  readonly #random: Random;
  readonly #sample: Sample;
  /** The invariants that the search found true in every state, and the `reachable` claims that it found true in none. */
  readonly #ofStates: readonly Property[];
  /** The properties that it found true of every step. */
  readonly #ofSteps: readonly Property[];
  /** Whether it found no model error or failed assertion. */
  readonly #deniesFailures: boolean;
  readonly #deniesDeadlock: boolean;
  readonly #comparedActions = new Set<Step["label"]["action"]>();

  constructor(search: AuditedSearch, budget: Budget) {
    const { machine, engine, outcome, seed } = search;
    this.#search = search;
    this.#searchable = asSearchable(machine);
    this.#budget = budget;
    this.#stepper = new Stepper(engine.assembly, seed);
    this.#random = createGenerator(seed, 0);
    this.#sample = new Sample(this.#stepper, this.#random);
    const claimed = machine.model.properties.filter(
      ({ kind }, at) => outcome.properties[at]!.verdict === (kind === "reachable" ? "unreached" : "holds"),
    );
    this.#ofStates = claimed.filter((property) => !isStepProperty(property));
    this.#ofSteps = claimed.filter(isStepProperty);
    const found = outcome.kind === "violated" ? outcome.violations.map(({ kind }) => kind) : [];
    this.#deniesFailures = !found.includes("error") && !found.includes("assertion");
    this.#deniesDeadlock = search.deadlock && !found.includes("deadlock");
  }

  /** Returns the sampled states, and how many of them were compared. Throws a `DisagreementError`. */
  *run(
    initialStates: readonly State[],
    minStates: number,
  ): SlicedWork<{ readonly sampled: readonly PackedState[]; readonly compared: number }> {
    const budget = this.#budget;
    const { ofLevels, outcome, sorts } = this.#search;
    const initial: PackedState[] = [];
    const enter = (state: State): void => {
      if (this.#isInside(state)) initial.push(this.#stepper.identify(this.#pack(state, true)));
      else this.#compareProperties(this.#ofStates, state);
    };
    yield* budget.each(chooseAtMost(maxInitialStates, initialStates, this.#random), shares.initial, enter, 1);
    const transitions = sampleTransitions.min + sampleTransitions.perUnit * budget.total;
    const sampled = this.#sample.explore(initial, ofLevels, outcome.statistics.depth, transitions);
    const compared = yield* budget.each(sampled, shares.states, (state) => this.#compareState(state), minStates);
    if (this.#isCanonical) {
      yield* budget.each(this.#sample.merged, shares.merged, (state) => this.#compareMerged(state));
      if (sorts.length > 0)
        yield* budget.each(sampled, shares.renamed, (state) => this.#compareRenamed(state), minStates);
      this.#requireVisited();
    }
    const mix = (state: PackedState): void => this.#compareMixture(state, sampled[this.#random(sampled.length)]!);
    if (this.#ofStates.length > 0) yield* budget.each(sampled, shares.mixtures, mix);
    return { sampled, compared };
  }

  /** Whether each orbit has had one id so far. */
  get #isCanonical(): boolean {
    return !this.#search.isApproximate && !this.#stepper.isApproximate;
  }

  #compareState(packed: PackedState): void {
    const state = this.#unpack(packed.words);
    this.#compareProperties(this.#ofStates, state);
    const expected = this.#search.machine.expand(state);
    const found = this.#stepper.expand(packed.words);
    this.#compareOutcome(state, expected);
    this.#compareSuccessors(state, packed, expected.steps, found);
    if (found.transitions !== expected.steps.length || found.cut !== expected.cut)
      disagree(this.#search.machine, state, {
        subject: "the number of steps",
        interpreter: [`${expected.steps.length} taken, ${expected.cut} cut`],
        engine: [`${found.transitions} taken, ${found.cut} cut`],
      });
  }

  /** Looks for failed steps and for a deadlock. */
  #compareOutcome(state: State, { failures, deadlocked }: Expansion): void {
    const { machine } = this.#search;
    for (const { label, failure } of failures) {
      abandonAtLimit(failure);
      if (this.#deniesFailures)
        disagree(machine, state, {
          subject: `the step ${stepText(machine, label)}`,
          interpreter: [evaluationText({ failure })],
          engine: ["no step fails"],
        });
    }
    if (deadlocked && this.#deniesDeadlock && !this.#isConsistent(this.#searchable.terminal(state), true))
      disagree(machine, state, { subject: "a deadlock", interpreter: ["deadlock"], engine: ["no deadlock"] });
  }

  #compareSuccessors(state: State, packed: PackedState, steps: readonly Step[], { successors }: PackedExpansion): void {
    const { machine, engine } = this.#search;
    const chosen = chooseAtMost(maxComparedSteps, steps, this.#random);
    const expected = chosen.flatMap((step) => {
      const words = this.#packTarget(state, step);
      return words ? [{ step, isStuttering: sameWords(words.own, packed.words), ...words.stored }] : [];
    });
    if (!successors) return;
    const ids = new Set(successors.map(({ id }) => id));
    const missing = expected.find(({ id, isStuttering }) => !isStuttering && !ids.has(id));
    const isExpected = (one: PackedState): boolean =>
      expected.some(({ id, words }) => id === one.id && sameWords(words, one.words));
    const extra = chosen.length === steps.length ? successors.find((one) => !isExpected(one)) : undefined;
    if (missing || extra)
      disagree(machine, state, {
        subject: missing ? `the step ${stepText(machine, missing.step.label)}` : "the successors of a state",
        interpreter: missing ? ["has the successor", missing.step.target] : ["has no such successor"],
        engine: extra ? ["has the successor", engine.decode(extra.words)] : ["has no such successor"],
      });
  }

  /** Checks a step, and returns its target, packed and as it is stored. Returns undefined if it fails the constraints. */
  #packTarget(state: State, { label, target }: Step): { own: Uint32Array; stored: PackedState } | undefined {
    const { transitions } = this.#search.outcome.statistics;
    const interval = Math.min(thoroughSteps.maxInterval, Math.ceil(transitions / thoroughSteps.transitions));
    const isThorough = !this.#comparedActions.has(label.action) || this.#random(interval) === 0;
    this.#comparedActions.add(label.action);
    if (isThorough) this.#compareProperties(this.#ofSteps, target, state);
    if (!this.#isInside(target)) {
      this.#compareProperties(this.#ofStates, target);
      return undefined;
    }
    const own = this.#pack(target, isThorough);
    const stored = this.#stepper.identify(own);
    if (isThorough) this.#requireOneOrbit(own, (this.#sample.seen.get(stored.id) ?? stored).words);
    return { own, stored };
  }

  #compareProperties(properties: readonly Property[], state: State, old?: State): void {
    const { machine } = this.#search;
    for (const property of properties) {
      const [result, value] = [machine.property(property, state, old), property.kind !== "reachable"];
      if (!this.#isConsistent(result, value))
        disagree(machine, old ?? state, {
          subject: `the property \`${property.name}\``,
          interpreter: old ? [`${evaluationText(result)}, for the step to`, state] : [evaluationText(result)],
          engine: [evaluationText({ value })],
        });
    }
  }

  /** Whether the interpreter's result is `value`, or is a failure in a model for which the search has reported one. */
  #isConsistent(result: Evaluation, value: boolean): boolean {
    if ("value" in result) return result.value === value;
    abandonAtLimit(result.failure);
    return !this.#deniesFailures;
  }

  #isInside(state: State): boolean {
    const result = this.#searchable.inside(state);
    if ("value" in result) return result.value;
    if (this.#isConsistent(result, false)) return false;
    const found = { subject: "a constraint", interpreter: [evaluationText(result)], engine: ["does not fail"] };
    return disagree(this.#search.machine, state, found);
  }

  #requireOneOrbit(words: Uint32Array, otherWords: Uint32Array): void {
    if (sameWords(words, otherWords)) return;
    const { machine, sorts } = this.#search;
    const [state, other] = [this.#unpack(words), this.#unpack(otherWords)];
    const outline = outlineOf(machine.model, sorts, state);
    if (sorts.length === 0 || outline !== outlineOf(machine.model, sorts, other))
      this.#disagreeOnMerge(state, other, "the other state is not a renaming of it");
    this.#budget.spend(outline.length / 2);
  }

  /** The engine checks this alone, so it is cheap. */
  #compareMerged(merged: PackedState): void {
    const first = this.#sample.seen.get(merged.id)!;
    const successorsOf = ({ id, words }: PackedState): ReadonlySet<PackedState["id"]> | undefined => {
      const { successors, transitions } = this.#stepper.expand(words);
      this.#budget.spend(10 + 2 * transitions);
      return successors && new Set([id, ...successors.map((one) => one.id)]);
    };
    const [one, other] = [successorsOf(merged), successorsOf(first)];
    if (!one || !other || !this.#isCanonical) return;
    if (one.size === other.size && [...one].every((id) => other.has(id))) return;
    const { decode } = this.#search.engine;
    this.#disagreeOnMerge(decode(merged.words), decode(first.words), "the other state has different successors");
  }

  /** An engine that renames too much or too little shows that in most states, but merges wrongly in only a few. */
  #compareRenamed({ id, words }: PackedState): void {
    const { machine, engine, sorts } = this.#search;
    const state = this.#unpack(words);
    const other = sorts.reduce((image, sort) => rotated(machine, sort, image), state);
    const otherWords = engine.encode(other);
    if ("crowded" in otherWords || this.#stepper.identify(otherWords).id === id || !this.#isCanonical) return;
    disagree(machine, state, {
      subject: "whether two states are equivalent",
      interpreter: ["renames it to", other],
      engine: ["does not merge the two"],
      isOfSymmetry: true,
    });
  }

  #disagreeOnMerge(state: State, other: State, reason: string): never {
    return disagree(this.#search.machine, state, {
      subject: "whether two states are equivalent",
      interpreter: [reason],
      engine: ["merges it with", other],
      isOfSymmetry: this.#search.sorts.length > 0,
    });
  }

  #requireVisited(): void {
    const { machine, engine, sorts, wasVisited } = this.#search;
    for (const { id, words } of this.#sample.seen.values())
      if (typeof id === "bigint" && wasVisited?.(id) === false)
        disagree(machine, engine.decode(words), {
          subject: "whether a state is reachable",
          interpreter: ["a step from a sampled state leads to it"],
          engine: ["has not visited it"],
          isOfSymmetry: sorts.length > 0,
        });
  }

  #compareMixture(...parents: readonly [PackedState, PackedState]): void {
    const { machine, engine } = this.#search;
    const { variables, networks, properties } = machine.model;
    const states = parents.map(({ words }) => this.#unpack(words));
    const either = (): State => states[this.#random(2)]!;
    const mixture = machine.assemble(
      variables.flatMap((one) => (one.process?.members ?? [undefined]).map((owner) => either().get(one, owner))),
      networks.map(({ id }) => either().envelopes(id)),
    );
    // An invariant may take much longer in an unreachable state. The interpreter goes first, since it has a budget.
    const violated = this.#ofStates.filter((property) => {
      const result = machine.property(property, mixture);
      if ("failure" in result) abandonAtLimit(result.failure);
      return property.kind === "invariant" && "value" in result && !result.value;
    });
    const words = violated.length > 0 && engine.encode(mixture);
    if (!words || "crowded" in words) return;
    const events = this.#stepper.check(words);
    const missed = violated.find((property) => !events.some(({ id }) => properties[id] === property));
    if (missed && events.every(({ notice }) => notice !== "crowded"))
      disagree(machine, mixture, {
        subject: `the property \`${missed.name}\`, in a state that need not be reachable`,
        interpreter: ["False"],
        engine: ["True"],
      });
  }

  /** Packs a state and removes its dead data. */
  #pack(state: State, checksInverse: boolean): Uint32Array {
    const { machine, engine } = this.#search;
    const differ = (...result: readonly (string | State)[]): never =>
      disagree(machine, state, { subject: "how to store a state", interpreter: ["keeps it as is"], engine: result });
    this.#budget.spend(packingWork(engine.assembly.wordCount));
    const words = engine.encode(state);
    if ("crowded" in words) return differ("has no room for it");
    const unpacked = checksInverse && this.#unpack(words);
    if (unpacked && machine.key(unpacked) !== machine.key(state)) return differ("reads it back as", unpacked);
    return this.#withoutDeadData(state, words);
  }

  #withoutDeadData(state: State, words: Uint32Array): Uint32Array {
    const { machine, deadData, removeDeadData } = this.#search;
    const kept = removeDeadData?.(words) ?? words;
    if (!deadData || sameWords(kept, words)) return kept;
    const reduced = this.#unpack(kept);
    const live = wronglyRemoved(deadData, state, reduced);
    if (live !== undefined)
      disagree(machine, state, {
        subject: "which data is dead",
        interpreter: [`keeps ${live}`],
        engine: ["reduces it to", reduced],
      });
    return kept;
  }

  #unpack(words: Uint32Array): State {
    this.#budget.spend(packingWork(words.length));
    return this.#search.engine.decode(words);
  }
}
