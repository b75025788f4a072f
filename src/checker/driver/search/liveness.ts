/**
 * Checks temporal properties after the safety search. It builds the state graph, decides each formula on it, and turns
 * a violating behaviour into a trace that the interpreter validates independently.
 */

import { InternalError } from "../../../base/support/index.ts";
import type { StepClasses } from "../../../language/ir/index.ts";
import {
  countsRepresentatives,
  type Finding,
  lastState,
  type Numbering,
  type PropertyResult,
  type Verdict,
} from "../../counterexample/index.ts";
import type { Machine, State } from "../../interpreter/index.ts";
import { type BuiltGraph, type CaseWorkers, ParallelCaseSearch, type StateGraph } from "../../search/index.ts";
import { decideAbstractFairness, fairRefinements } from "../fairness/abstract-fairness.ts";
import { withLivenessSymmetry } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { memoryFor, type SearchRequest } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import { workerCount } from "../request/worker-count.ts";
import type { AuditedRequest } from "./auditor.ts";
import { graphSize, type ImagedGraph, writeGraph } from "./graph.ts";
import { interpretedGraph } from "./interpreted-graph.ts";
import { labelling, type Naming, numberingOf } from "./numbering.ts";
import { pathToLast, TemporalChecker, unknown } from "./temporal.ts";

/**
 * Returns `verdict` extended with the results for temporal properties. They are checked only if the safety search was
 * complete, and either found no violation or `continue` is set. `graph` is the graph recorded during that search, if
 * any.
 */
export async function checkLiveness(
  machine: Machine,
  verdict: Verdict,
  graph: ImagedGraph | undefined,
  classes: StepClasses,
  request: AuditedRequest,
  watch: CheckerSupervisor,
): Promise<Verdict> {
  const { properties } = machine.model.behaviours;
  const stopped = verdict.limit !== undefined || (verdict.findings.length > 0 && !request.continue);
  if (stopped) return { ...verdict, properties: [...verdict.properties, ...properties.map(unknown)] };

  watch.enter("building the state graph");
  watch.show({ ...verdict.statistics, queue: 0, areRepresentatives: countsRepresentatives(verdict) });
  return await new LivenessChecker(machine, verdict, classes, request, watch).run(graph);
}

class LivenessChecker {
  readonly #machine: Machine;
  readonly #verdict: Verdict;
  readonly #request: AuditedRequest;
  readonly #watch: CheckerSupervisor;
  /** The supervisor's time at which the safety search began. */
  readonly #started: number;
  readonly #classes: StepClasses;
  readonly #findings: Finding[] = [];
  /** The results of the temporal properties so far, in order. */
  readonly #results: PropertyResult[] = [];
  readonly #refined = new Map<string, PropertyResult>();
  #sideBySide: ParallelCaseSearch | undefined;

  constructor(
    machine: Machine,
    verdict: Verdict,
    classes: StepClasses,
    request: AuditedRequest,
    watch: CheckerSupervisor,
  ) {
    this.#machine = machine;
    this.#verdict = verdict;
    this.#request = request;
    this.#watch = watch;
    this.#started = watch.seconds - verdict.statistics.seconds;
    this.#classes = classes;
  }

  /**
   * Decides all temporal properties. `recorded` is the graph from the safety search; if it is absent, the graph is
   * built first.
   */
  async run(recorded: ImagedGraph | undefined): Promise<Verdict> {
    try {
      return await this.#run(recorded);
    } catch (error) {
      const limit = limitOf(error);
      if (limit === undefined) throw error;
      return { ...this.#ended(limit), ...(limit === "memory" && { isAllocationRefused: true }) };
    }
  }

  async #run(recorded: ImagedGraph | undefined): Promise<Verdict> {
    const labelOf = labelling(this.#machine, this.#classes);
    const built =
      recorded ??
      (this.#request.engine === "interpreter"
        ? await interpretedGraph(
            this.#machine,
            this.#classes,
            graphSize(this.#machine.model, this.#verdict.statistics),
            this.#watch,
          )
        : await writeGraph(this.#machine, this.#classes, this.#verdict, this.#request, this.#watch));
    if (built === undefined) return this.#ended();
    if ("kind" in built) return { ...this.#ended("memory"), ...(built.ceiling && { graphCeiling: built.ceiling }) };
    const numbering = numberingOf(built, labelOf);
    if (built.failed) {
      this.#findings.push(this.#watch.cancellable(() => failingAtom(this.#machine, built, numbering)));
      return this.#ended();
    }
    await this.#request.auditor?.auditGraph(this.#machine, built, this.#watch);
    const verdict = await this.#decideAll(built, numbering).finally(() => this.#sideBySide?.end());
    return {
      ...verdict,
      ...(this.#request.storage && { statistics: this.#withGraphCollisions(verdict.statistics, built) }),
      symmetry: verdict.symmetry && withLivenessSymmetry(verdict.symmetry, built.naming?.followed.sorts ?? []),
    };
  }

  /**
   * A disk-backed search has wide fingerprints, but the graph is built with 64 bits. It has missed no state if it must
   * have as many as the search found, and does. Otherwise its chance of a collision counts too.
   */
  #withGraphCollisions(statistics: Verdict["statistics"], { graph }: ImagedGraph): Verdict["statistics"] {
    const hasSameStates = this.#machine.model.constraints.length === 0 && !this.#verdict.symmetry?.types.length;
    if (hasSameStates && graph.size === statistics.states) return statistics;
    return { ...statistics, collision: (statistics.collision ?? 0) + (graph.size * (graph.size - 1)) / 2 ** 65 };
  }

  async #decideAll({ graph, abstract, naming }: ImagedGraph, numbering: Numbering): Promise<Verdict> {
    const { behaviours } = this.#machine.model;
    const { pause, cancellable } = this.#watch;
    const findings = this.#findings;
    this.#watch.enter("behaviours");
    const isCut = this.#verdict.statistics.cut > 0;
    const workers = await this.#workersOn(graph);
    if (await pause()) return this.#ended();
    const checker = cancellable(
      () => new TemporalChecker(this.#machine, graph, numbering, this.#watch, { isCut, sideBySide: workers }),
    );
    const narrowed = behaviours.properties.map((property) => naming?.followed.narrowed(property) ?? property);
    const stopped = cancellable(() => {
      checker.foresee(narrowed);
      return checker.timelock();
    });
    if (stopped) findings.push(stopped);
    const timelockWithinBounds = stopped ? undefined : cancellable(() => checker.timelockWithinBounds());
    let open: "bounds" | "formula" | undefined;
    for (const [at, property] of behaviours.properties.entries()) {
      if ((findings.length > 0 && !this.#request.continue) || (await pause())) break;
      this.#watch.show(property.name);
      const decided = await checker.decide(narrowed[at]!);
      this.#results.push(this.#ofEach(decided.verdict, naming));
      if (decided.finding) findings.push({ ...decided.finding, property });
      open ??= decided.open;
    }
    for (const [refinement, behaviour] of abstract) {
      const isOver = this.#watch.limit !== undefined || (findings.length > 0 && !this.#request.continue);
      const isRefused = this.#verdict.properties.some(
        ({ name, verdict }) => name === refinement.name && verdict !== "holds",
      );
      if (isRefused) continue;
      const decided = isOver
        ? { verdict: { name: refinement.name, verdict: "unknown" } as const }
        : await decideAbstractFairness(this.#machine, refinement, behaviour, {
            graph,
            core: checker.core,
            numbering,
            watch: this.#watch,
            followed: naming?.followed,
            hasCuts: isCut,
            workersOn: (seen) => this.#workersOn(seen),
          });
      this.#refined.set(refinement.name, this.#ofEach(decided.verdict, naming));
      if (decided.finding) findings.push(decided.finding);
      open ??= decided.open;
    }
    return { ...this.#ended(this.#watch.limit ?? open), ...(timelockWithinBounds && { timelockWithinBounds }) };
  }

  /** Starts workers for `graph`, after stopping those for the previous graph. */
  async #workersOn(graph: StateGraph): Promise<ParallelCaseSearch | undefined> {
    await this.#sideBySide?.end();
    const workers = caseWorkersFor(graph, this.#request, this.#watch);
    this.#sideBySide = workers && new ParallelCaseSearch(workers);
    return this.#sideBySide;
  }

  /**
   * Extends `heldUp` by symmetry: if bounds cut a fairness condition for the members that were checked, they cut it
   * for all members.
   */
  #ofEach(result: PropertyResult, naming: Naming | undefined): PropertyResult {
    const { heldUp } = result;
    if (!heldUp || !naming) return result;
    const names = this.#machine.model.behaviours.fairness.map(({ name }) => name);
    const all = naming.followed.withImages(heldUp.map((name) => names.indexOf(name)));
    return { ...result, heldUp: [...new Set(names.filter((_name, at) => all.includes(at)))] };
  }

  /** A refinement with fairness is unknown while only its safety half holds. */
  #withFairness(result: PropertyResult): PropertyResult {
    const { name, verdict } = result;
    const isOpen = verdict === "holds" && fairRefinements(this.#machine.model).some((one) => one.name === name);
    return this.#refined.get(name) ?? (isOpen ? { name, verdict: "unknown" } : result);
  }

  #ended(limit: Verdict["limit"] = this.#watch.limit): Verdict {
    const { statistics } = this.#verdict;
    const cutBy = statistics.cutBy?.map(({ bound }) => bound);
    const findings = this.#findings.map((one) => (one.kind === "liveness" ? { ...one, cutBy } : one));
    const verdicts = this.#machine.model.behaviours.properties.map((one, at) => this.#results[at] ?? unknown(one));
    return {
      ...this.#verdict,
      findings: [...this.#verdict.findings, ...findings],
      ...(limit === undefined ? {} : { limit }),
      properties: [...this.#verdict.properties.map((item) => this.#withFairness(item)), ...verdicts],
      statistics: {
        ...statistics,
        seconds: this.#watch.seconds - this.#started,
        ...(this.#watch.environment.computer
          ? {
              cpuSeconds: this.#watch.environment.computer.cpuSeconds(),
              peakMemory: this.#watch.environment.computer.peakMemory(),
            }
          : {}),
      },
    };
  }
}

/** A graph with fewer steps is traversed in less time than it takes to start a worker. */
const minStepsForWorkers = 1_000_000;

/** The approximate memory of a worker: a fixed cost, plus a cost per state for the index and stacks of a traversal. */
const workerBytes = { ofWorker: 2 ** 25, ofState: 64 };

/** Returns as many workers as cores and memory allow, or undefined if the graph is too small to benefit. */
function caseWorkersFor(graph: StateGraph, request: SearchRequest, watch: CheckerSupervisor): CaseWorkers | undefined {
  const { computer } = watch.environment;
  if (!computer || graph.steps.length < (request.spreadFrom ?? minStepsForWorkers)) return undefined;
  // The graph may have to be copied into shared memory.
  const left = memoryFor(request, watch.environment) - 2 * graph.bytes;
  const ofEach = workerBytes.ofWorker + workerBytes.ofState * graph.size + (graph.orbits?.annotations.rows.bytes ?? 0);
  const count = workerCount({ ...request, cores: computer.cores }, left, ofEach);
  return count > 1 ? { count, start: computer.startWorker, sleep: computer.sleep } : undefined;
}

/**
 * Builds the model error for a predicate that cannot be evaluated in the last state of the graph, with the trace to
 * that state.
 */
function failingAtom(machine: Machine, { graph }: BuiltGraph<State>, numbering: Numbering): Finding {
  const trace = pathToLast(graph, machine, numbering);
  const state = lastState(trace);
  for (const atom of machine.model.behaviours.atoms) {
    const result = machine.evaluate(atom, state);
    if ("failure" in result) return { kind: "error", failure: result.failure, trace };
  }
  throw new InternalError("the engine and the interpreter disagree about a predicate of a property");
}
