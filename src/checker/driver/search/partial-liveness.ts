/**
 * Looks for a violation of a temporal property in a part of the state graph. Each state of the part is expanded in full,
 * and a step that leaves the part counts as cut off, and so as enabled. A lasso that is fair in the part is therefore
 * fair in the model. Finding none decides nothing.
 */
import type { StepClasses } from "../../../language/ir/index.ts";
import type { Finding } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { decideAbstractFairness } from "../fairness/abstract-fairness.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchRequest } from "../request/request.ts";
import { type GraphPart, type ImagedGraph, writePartialGraph } from "./graph.ts";
import { interpretedGraph } from "./interpreted-graph.ts";
import { labelling, numberingOf } from "./numbering.ts";
import { TemporalChecker } from "./temporal.ts";

export interface SearchedPart {
  readonly states: number;
  readonly steps: number;
  /** At most one, unless the request has `continue`. */
  readonly findings: readonly Finding[];
}

/** Returns undefined if the part does not fit in memory, or if a limit is reached while it is built. */
export async function searchPart(
  machine: Machine,
  classes: StepClasses,
  part: GraphPart,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<SearchedPart | undefined> {
  const built = await buildPart(machine, classes, part, request, watch);
  if (!built) return undefined;
  const { graph, abstract, naming } = built;
  const numbering = numberingOf(built, labelling(machine, classes));
  const facts = { isCut: true, part: part.walks ? "walks" : "first states" } as const;
  const checker = watch.cancellable(() => new TemporalChecker(machine, graph, numbering, watch, facts));
  const timelock = watch.cancellable(() => checker.timelock());
  const findings = timelock ? [timelock] : [];
  const isOver = async () => (findings.length > 0 && !request.continue) || (await watch.pause());
  for (const property of machine.model.behaviours.properties) {
    if (await isOver()) break;
    const finding = await checker.refute(naming?.followed.narrowed(property) ?? property);
    if (finding) findings.push({ ...finding, property });
  }
  const context = { graph, core: checker.core, numbering, watch, followed: naming?.followed };
  for (const [refinement, behaviour] of abstract) {
    if (await isOver()) break;
    const { finding } = await decideAbstractFairness(machine, refinement, behaviour, context);
    if (finding) findings.push(finding);
  }
  return { states: graph.size, steps: graph.steps.length, findings };
}

/** A part ends before the first state in which a predicate fails to evaluate. */
async function buildPart(
  machine: Machine,
  classes: StepClasses,
  part: GraphPart,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<ImagedGraph | undefined> {
  const built = await (request.engine === "interpreter"
    ? interpretedGraph(machine, classes, part.size, watch, part.walks)
    : writePartialGraph(machine, classes, part, request, watch));
  if (!built?.failed) return built;
  const size = { ...part.size, states: built.graph.size - 1 };
  return size.states > 0 ? buildPart(machine, classes, { ...part, size }, request, watch) : undefined;
}
