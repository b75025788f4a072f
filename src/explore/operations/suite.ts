/** All cases of a system with `operations`: selects them, explores each on request, and sums up their results. */
import { type GeneratedColumn, ServerError, serverOf } from "../databases/index.ts";
import type { ExploreOutcome, SavedCase } from "../outcome/outcome.ts";
import { withRuntime } from "../runtime/index.ts";
import type { ExplorationInput } from "../search/exploration.ts";
import { CaseSearch } from "./case-search.ts";
import { DerivedSystems } from "./derived-systems.ts";
import { failedPrepare } from "./failed-prepare.ts";
import type { Schemas } from "./generated-values.ts";
import { caseFor, casesOf, type GivenOperations, isSameOperations, operationsProblem, prepareNode } from "./options.ts";
import type { CaseSubject, OperationCase, SystemOutcome } from "./outcome.ts";
import { OutcomeReader } from "./run-outcome.ts";
import { readSavedCase } from "./saved-case.ts";
import { SharedRuns } from "./serial-runs.ts";
import { shownSteps } from "./shown-steps.ts";
import { summaryOf } from "./summary.ts";

export interface FinishedCase {
  readonly found: OperationCase;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

/** A saved failure selects its own case. */
export function operationSuiteOf(input: ExplorationInput): OperationSuite | { readonly problem: string } {
  const given = { ...input.settings, accept: input.settings.accept.filter(Array.isArray) } as object as GivenOperations;
  const problem = operationsProblem(given, input.settings);
  if (problem !== undefined) return { problem };
  const saved = input.saved && readSavedCase(input.saved.case);
  if (saved && "problem" in saved) return saved;
  const names = saved?.operations ?? given.case;
  const only = names && caseFor(given, names);
  if (only && "problem" in only) return saved ? { problem: `in the saved failure: ${only.problem}` } : only;
  // A replay compares with the serial runs of the search that has failed.
  const delays = saved ? (saved.delays === "all" ? undefined : saved.delays) : input.settings.delays;
  const settings = { ...input.settings, delays, ...(saved && { seeds: undefined }) };
  return new OperationSuite({ ...input, settings }, given, only ? [only] : casesOf(given), saved);
}

function sameFailureFor(subject: CaseSubject, { found, thrown }: FinishedCase): FinishedCase {
  const { statistics } = found.outcome;
  const none = { ...statistics, ...Object.fromEntries(Object.keys(statistics).map((name) => [name, 0])) };
  return { found: { ...found, ...subject, outcome: { ...found.outcome, statistics: none }, seconds: 0 }, thrown };
}

export class OperationSuite {
  readonly subjects: readonly CaseSubject[];
  readonly #input: ExplorationInput;
  readonly #given: GivenOperations;
  readonly #saved: SavedCase | undefined;
  readonly #systems: DerivedSystems;
  readonly #shared = new SharedRuns();
  #schemas: Schemas | undefined;
  /** A case with an input error before the first operation. Every other case would start in the same way. */
  #failedStart: FinishedCase | undefined;

  constructor(
    input: ExplorationInput,
    given: GivenOperations,
    subjects: readonly CaseSubject[],
    saved: SavedCase | undefined,
  ) {
    this.subjects = subjects;
    this.#input = input;
    this.#given = given;
    this.#saved = saved;
    this.#systems = new DerivedSystems(input, given);
  }

  /** Earlier cases save starts of the application, but do not change the verdict. */
  async explore(subject: CaseSubject): Promise<FinishedCase> {
    if (this.#failedStart) return sameFailureFor(subject, this.#failedStart);
    const first = await this.#explore(subject);
    const { outcome } = first.found;
    if (outcome.verdict === "error" && !this.#systems.hasPrepared) this.#failedStart = first;
    if (!("cause" in outcome) || outcome.cause !== "staleReplay") return first;
    // A failure that release 0.3.0 has saved fires exactly the timers that keep its run going.
    const released = new OperationSuite(this.#input, this.#given, this.subjects, this.#saved);
    released.#systems.ending = "never";
    const second = await released.#explore(subject);
    return second.found.outcome.verdict === "violated" ? second : first;
  }

  async #explore(subject: CaseSubject): Promise<FinishedCase> {
    const began = performance.now();
    const { settings, saved } = this.#input;
    const systems = this.#systems;
    const { accept } = this.#given;
    // Another search of this thread may be using the servers.
    this.#schemas ??= await withRuntime(() => this.#readSchemas());
    const { found, thrown } = await new CaseSearch({
      subject,
      isAccepted: accept.some((names) => names.length > 1 && isSameOperations(names, subject.operations)),
      systems,
      reader: new OutcomeReader(settings.stores, this.#given, systems.twins),
      schemas: this.#schemas,
      shared: this.#shared,
      saved: saved && { ...saved, serialOrder: this.#saved?.serialOrder },
    }).run();
    const seconds = (performance.now() - began) / 1000;
    const run = { isUnfinished: systems.isPrepareUnfinished, hasDepthLimit: settings.maxDepth !== undefined };
    const failed = this.#given.prepare && failedPrepare(found.outcome, thrown, run);
    const outcome = failed ?? this.#reported(found);
    return { found: { ...found, outcome, ...(failed && { hasPrepareFailed: true }), seconds }, thrown };
  }

  /** `cases` are the results for the first of `subjects`. */
  summarize(cases: readonly OperationCase[], seconds: number): SystemOutcome {
    return summaryOf(this.#given, this.subjects, cases, seconds);
  }

  /** Marks the start-up in the trace of a failure, and adds its case to the saved form. */
  #reported({ outcome, operations, serialOrder }: Omit<OperationCase, "seconds">): ExploreOutcome {
    const nodes = operations.flatMap((name) => [name, this.#systems.twins.get(name)!]);
    if (outcome.verdict === "error") return { ...outcome, steps: shownSteps(outcome.steps, nodes) };
    if (outcome.verdict !== "violated") return outcome;
    const { delays = "all", seeds } = this.#input.settings;
    const where: SavedCase = {
      operations,
      ...(serialOrder && { serialOrder }),
      delays: seeds === undefined ? delays : 1,
    };
    const { steps, finalState, replay } = outcome.counterexample;
    const { [prepareNode]: _prepared, ...others } = finalState;
    const shown = shownSteps(steps, nodes);
    const startUp = this.#given.prepare ? shown.filter(({ isStartUp }) => isStartUp) : [];
    const counterexample = {
      ...outcome.counterexample,
      steps: shown.slice(startUp.length),
      ...(startUp.length > 0 && { startUp, finalState: others }),
      replay: { ...replay, case: where },
    };
    return { ...outcome, counterexample };
  }

  async #readSchemas(): Promise<Schemas> {
    const schemas = new Map<string, readonly GeneratedColumn[]>();
    for (const [name, store] of this.#input.settings.stores) {
      const server = serverOf(store);
      // The first search reports a server that cannot be used.
      const columns = await server?.thread.call("generatedColumns", server.port).catch((problem: unknown) => {
        if (!(problem instanceof ServerError)) throw problem;
      });
      if (columns) schemas.set(name, columns);
    }
    return schemas;
  }
}
