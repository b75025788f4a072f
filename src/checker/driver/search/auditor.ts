/**
 * Audits what the compiled engine reports as true. The interpreter replays every violation, but it is too slow to
 * repeat a whole search. So it compares a sample of states, with the user's own model and sizes. That makes the audit
 * an alarm for bugs in the engine, and not a proof that there are none.
 *
 * The engine chooses layouts and algorithms by the size of a model, so a bug may appear only at a user's sizes. The
 * audit runs the very module that searched, since one that was compiled for it could lack the bug. A disagreement is an
 * internal error, because either evaluator may be wrong. Auxiliary searches are not audited, as no pass rests on them.
 *
 * The audit cannot find faults in what both evaluators share: parsing, lowering, the initial states, and the analyses
 * for symmetry and dead data. Nor does it check the search for fair cycles. The fuzzers cover those.
 */
import { isOutOfMemoryError, type SlicedWork, type Supervisor } from "../../../base/support/index.ts";
import type { LabelledStep, Verdict } from "../../counterexample/index.ts";
import type { Machine, State } from "../../interpreter/index.ts";
import type { PackedState } from "../../search/index.ts";
import type { AuditedSearch } from "../audit/audited-search.ts";
import { Budget } from "../audit/budget.ts";
import { GraphAudit } from "../audit/graph-audit.ts";
import { SearchAudit } from "../audit/search-audit.ts";
import { confirmWitnesses } from "../audit/witnesses.ts";
import type { SearchRequest } from "../request/request.ts";
import { atomsOf, type ImagedGraph } from "./graph.ts";
import { stepLabelOf } from "./numbering.ts";

/** This many states are compared even if they exceed the budget. In a family, each member gets at least one. */
const minStates = 3;

/** A request whose result is reported. An auxiliary search, such as one for a shorter trace, has no auditor. */
export type AuditedRequest = SearchRequest & { readonly auditor?: Auditor };

/** The audit of one check. Its methods throw a `DisagreementError`, or `Cancelled` if `watch` stops them. */
export class Auditor {
  /** Undefined until a complete search has been audited. */
  counts: Verdict["audit"];
  readonly #familySize: number;
  readonly #minStates: number;
  /** What the audit of the graph takes over from that of the search. */
  #sample: { readonly sampled: readonly PackedState[]; readonly engine: AuditedSearch["engine"] } | undefined;

  constructor(familySize = 1) {
    this.#familySize = familySize;
    this.#minStates = Math.ceil(minStates / familySize);
  }

  /** Confirms the witnesses of a search, and audits it if it is complete. */
  async auditSearch(search: AuditedSearch, watch: Supervisor): Promise<void> {
    const { machine, engine, outcome, witnesses, isComplete } = search;
    const skippedClaims =
      witnesses.length === 0 ? [] : await this.#run(machine, 0, watch, (budget) => confirmWitnesses(search, budget));
    if (!isComplete) return;
    const ofClaims = skippedClaims.length > 0 && { skippedClaims };
    const initial = machine.initialStates().states;
    try {
      const { sampled, compared } = await this.#run(machine, outcome.statistics.transitions, watch, (budget) =>
        new SearchAudit(search, budget).run(initial, this.#minStates),
      );
      this.counts = { states: compared, ...ofClaims };
      this.#sample = { sampled, engine };
    } catch (error) {
      // The system may refuse the memory of one more instance. The verdict then says that no state was compared.
      if (!isOutOfMemoryError(error)) throw error;
      this.counts = { states: 0, ...ofClaims };
    }
  }

  /** Audits the state graph, on the states that were sampled from the search. */
  async auditGraph(machine: Machine, built: ImagedGraph, watch: Supervisor): Promise<void> {
    if (!this.#sample || !this.counts) return;
    const { sampled, engine } = this.#sample;
    const states = sampled.map((one) => () => engine.decode(one.words));
    const labelOf = (from: State, step: LabelledStep) => stepLabelOf(machine, from, step);
    const audited = { ...built, atoms: atomsOf(machine.model), labelOf, wordCount: engine.assembly.wordCount };
    const graphStates = await this.#run(machine, built.graph.steps.length, watch, (budget) =>
      new GraphAudit(machine, audited, budget).run(states, this.#minStates),
    );
    this.counts = { ...this.counts, graphStates };
  }

  /** Runs `work` in cancellable slices, and charges what the interpreter does meanwhile to its budget. */
  async #run<T>(
    machine: Machine,
    transitions: number,
    watch: Supervisor,
    work: (budget: Budget) => SlicedWork<T>,
  ): Promise<T> {
    const budget = new Budget(transitions, this.#familySize, () => {
      watch.show("auditing");
      return watch.pauseOrThrow();
    });
    const refinements = machine.model.properties.filter(({ abstraction }) => abstraction);
    const machines = [machine, ...refinements.map((refinement) => machine.image(refinement).machine)];
    for (const one of machines) one.watch(budget.observer);
    try {
      return await watch.runInSlices(work(budget));
    } finally {
      for (const one of machines) one.watch(undefined);
    }
  }
}
