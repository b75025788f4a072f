/**
 * Cases of formulas on one graph, searched by workers ahead of being asked for. Whoever asks still does so in the order of the
 * text, and gets what it would have found itself: verdicts and lassos do not depend on who was faster.
 */

import type { StartWorkerFor } from "../search/worker.ts";
import { WorkerPool } from "../search/worker-pool.ts";
import type { FairCondition } from "./fairness/fair.ts";
import { caseKey, type Disjunct } from "./formulas/cases.ts";
import { Bits } from "./graph/bits.ts";
import type { Pause } from "./graph/pause.ts";
import { receiveGraph, type SharedGraph, shareGraph } from "./graph/shared-graph.ts";
import { type CaseOutcome, type FairGraph, searchCase } from "./one-case.ts";

export interface CasesTask {
  readonly kind: "cases";
  readonly graph: SharedGraph;
  readonly conditions: readonly FairCondition[];
  readonly core?: Uint32Array;
}

/** A worker's part. It is never asked to stop: it is ended. */
export function beginCases({ graph, conditions, core }: CasesTask): (disjunct: Disjunct) => Promise<CaseOutcome> {
  const fair = { graph: receiveGraph(graph), conditions, core: core && new Bits(core) };
  return (disjunct) => searchCase(fair, disjunct, async () => false);
}

export interface CaseWorkers {
  readonly count: number;
  readonly start: StartWorkerFor<CasesTask>;
  readonly sleep: (milliseconds: number) => Promise<unknown>;
}

const millisecondsBetweenPauses = 20;

export class SideBySide {
  readonly #workers: CaseWorkers;
  /** By key, in their order: those that nobody has begun. */
  #planned = new Map<string, Disjunct>();
  readonly #outcomes = new Map<string, Promise<CaseOutcome>>();
  #pool: WorkerPool<Disjunct, CaseOutcome> | undefined;
  #idle = 0;

  constructor(workers: CaseWorkers) {
    this.#workers = workers;
  }

  /** They will be asked for, before those that were planned earlier. */
  plan(cases: readonly Disjunct[]): void {
    const keyed = cases.map((disjunct) => [caseKey(disjunct), disjunct] as const);
    this.#planned = new Map([...keyed.filter(([key]) => !this.#outcomes.has(key)), ...this.#planned]);
  }

  /** Of a case that was planned. Graph and conditions are the same each time. */
  async search(fair: FairGraph, disjunct: Disjunct, stop: Pause): Promise<CaseOutcome> {
    const key = caseKey(disjunct);
    if (!this.#pool && this.#planned.size <= 1) {
      this.#planned.delete(key);
      return searchCase(fair, disjunct, stop);
    }
    this.#pool ??= this.#start(fair);
    this.#handOut(this.#pool);
    for (;;) {
      const slept = this.#workers.sleep(millisecondsBetweenPauses).then(() => undefined);
      const outcome = await Promise.race([this.#outcomes.get(key) ?? slept, slept]);
      if (outcome) return outcome;
      if (await stop()) return { kind: "stopped" };
    }
  }

  async end(): Promise<void> {
    this.#planned.clear();
    await this.#pool?.terminate();
  }

  #start({ graph, conditions, core }: FairGraph): WorkerPool<Disjunct, CaseOutcome> {
    const task: CasesTask = {
      kind: "cases",
      graph: shareGraph(graph),
      conditions: conditions.map(({ name, strength }) => ({ name, strength })),
      core: core?.words,
    };
    this.#idle = Math.min(this.#workers.count, this.#planned.size);
    return new WorkerPool(this.#idle, () => this.#workers.start(task));
  }

  /** One at a time for each worker, since nobody knows how long a case takes. */
  #handOut(pool: WorkerPool<Disjunct, CaseOutcome>): void {
    const next = () => {
      this.#idle += 1;
      this.#handOut(pool);
    };
    for (const [key, disjunct] of this.#planned) {
      if (this.#idle === 0) return;
      this.#idle -= 1;
      this.#planned.delete(key);
      const outcome = pool.ask(disjunct);
      this.#outcomes.set(key, outcome);
      outcome.then(next, next);
    }
  }
}
