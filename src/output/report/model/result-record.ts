/**
 * The result of one configuration of a model, as plain data. `--json` prints it, the library returns it, and MCP selects
 * from it. The first two add its traces, each in its own format. Counts follow TLC: `states` counts distinct states,
 * `transitions` includes the initial states, and an initial state has `depth` 1.
 */

import type { Span } from "../../../base/source/index.ts";
import {
  explainFinding,
  fullNetworkHint,
  fullNetworkOf,
  type SymmetryUse,
  verdictKind,
} from "../../../checker/counterexample/index.ts";
import { hasShortestTraces, type JobResult } from "../../../checker/driver/index.ts";
import type { Failure } from "../../../checker/interpreter/index.ts";
import { type Model, namedOrders } from "../../../language/ir/index.ts";
import { type Checked, fileOf, lineOf } from "../checks/checked.ts";
import { conclusionOf } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import type { JudgedWarnings } from "../checks/warnings.ts";
import { growthFields } from "../growth/data.ts";
import { agreeingWith, type ResultRecord, withAcceptedWarnings } from "../summary/summary.ts";
import { rounded } from "../text/numbers.ts";
import { resultVerdict } from "../verdict/checks.ts";
import { expectationOf } from "../verdict/expectation.ts";
import { imageJson } from "../verdict/image.ts";
import { quorumFields } from "../verdict/inferred-quorums.ts";
import { judgedFields, parametersJson, position } from "../verdict/json.ts";
import { causeJson } from "../verdict/origins.ts";
import { scenarioJson } from "../verdict/scenarios.ts";
import { compactBoundsText } from "../verdict/verdict-line.ts";
import { coverageJson } from "./coverage.ts";
import { diskJson, memoryAdvice } from "./disk.ts";
import { profileJson } from "./profile.ts";
import { type ResultWording, summarizeResult } from "./result-summary.ts";
import { simulationJson, smallerViolationOf } from "./simulation.ts";

export type ModelRecord = ReturnType<typeof resultRecord>;

/** Hundreds of expected counterexamples of a family would bury an unexpected one. */
export const omitsTraces = ({ job, expectation }: JobResult): boolean =>
  job.member.length > 0 && expectation?.met === true;

export function resultRecord(result: JobResult, judged: JudgedWarnings, wording: ResultWording = {}) {
  const { job, verdict, machine, simulation, guidedWalks } = result;
  const { model } = job;
  const [first] = verdict.findings;
  const property = first && "property" in first ? first.property : undefined;
  const isExplained = first && (property?.kind === "refinement" || !omitsTraces(result));
  const explanation = isExplained ? explainFinding(first, machine) : undefined;
  const image = explanation && imageJson(explanation);
  const expectation = expectationOf(result);
  const smaller = smallerViolationOf(result);
  const found = new Map(verdict.properties.map((item) => [item.name, item]));
  return {
    file: job.path,
    model: model.name,
    config: job.configuration.name,
    ...(job.member.length > 0 && { member: job.member }),
    params: parametersJson(model),
    verdict: resultVerdict(verdict, judged.checks),
    search: verdictKind(verdict),
    ...(property && { property: property.name }),
    ...(image && { image }),
    ...(verdict.limit && { limit: verdict.limit }),
    ...(verdict.limit === "memory" && { hint: memoryAdvice(result, wording, wording.syntax) }),
    ...(verdict.found && { found: verdict.found }),
    ...(first?.kind === "error" && { error: errorJson(first.failure, model) }),
    ...searchFields(result),
    within: compactBoundsText(model, verdict.statistics),
    ...scopeFields(result),
    properties: [...model.properties, ...model.behaviours.properties].map(({ name, kind, span, cites }) => {
      const { verdict = "unknown", heldUp, ifStops } = found.get(name) ?? {};
      const conditions = { ...(heldUp && { heldUp }), ...(ifStops && { ifStops }) };
      return { name, kind, verdict, ...conditions, source: source(span), cites: cites.map(({ texts }) => texts) };
    }),
    runs: result.runs.map(scenarioJson),
    ...(expectation && { expectation }),
    ...(result.profile && { profile: profileJson(model, result.profile) }),
    ...(result.coverage && { coverage: coverageJson(result.coverage) }),
    ...(simulation && { simulation: simulationJson(model, simulation, wording.smaller) }),
    ...(guidedWalks && { guidedWalks: simulationJson(model, guidedWalks, wording.smaller) }),
    ...(smaller && {
      smaller: { ...(smaller.property && { property: smaller.property }), set: smaller.set, only: smaller.only },
    }),
    ...growthFields(result),
    ...(explanation && causeJson(explanation)),
    warnings: [],
    ...judgedFields(judged),
    summary: withAcceptedWarnings(summarizeResult(result, judged.checks, wording), judged.warnings),
  };
}

/** `agreeingWith` for the results of models. */
export const agreeingModels = <Result extends ResultRecord>(
  checks: readonly Checked[],
  results: readonly Result[],
): readonly Result[] =>
  agreeingWith(checks, results, conclusionOf(checks).exit === exitCodes.warning ? "warning" : "inconclusive");

/** How the search has worked, and how far it has got. */
function searchFields(result: JobResult) {
  const { verdict, disk } = result;
  const { states, transitions, depth, queue, seconds, cpuSeconds, peakMemory, bytesPerState } = verdict.statistics;
  const { collision, cut, cutBy, fullNetworks } = verdict.statistics;
  return {
    ...(verdict.fallback && { interpreterFallback: verdict.fallback }),
    ...(verdict.outOfMemoryAt !== undefined && { restart: { reason: "memory", states: verdict.outOfMemoryAt } }),
    ...(disk && { disk: diskJson(disk) }),
    ...(verdict.fromScenario && { fromScenario: verdict.fromScenario }),
    ...(verdict.isRetraced && { retraced: true }),
    ...{ states, transitions, depth, ...(queue && { queue }), seconds: rounded(seconds) },
    ...(cpuSeconds !== undefined && { cpuSeconds: rounded(cpuSeconds) }),
    ...(peakMemory !== undefined && { peakMemory }),
    ...(bytesPerState !== undefined && { bytesPerState: rounded(bytesPerState, 2) }),
    ...(collision !== undefined && { collision }),
    ...(verdict.symmetry && { symmetry: symmetryJson(verdict.symmetry) }),
    ...(verdict.reduced && { reduced: verdict.reduced }),
    ...(verdict.partialOrder && { partialOrder: verdict.partialOrder }),
    ...(verdict.partialOrderUnused && { partialOrderUnused: verdict.partialOrderUnused }),
    ...(verdict.partialGraph && { partialGraph: { states: verdict.partialGraph.states } }),
    ...(verdict.audit && { audit: verdict.audit }),
    ...(!hasShortestTraces(result) && { shortest: false }),
    cut,
    ...(cutBy?.length ? { cutBy } : {}),
    ...(fullNetworks?.length ? { fullNetworks } : {}),
  };
}

/** What the model or the selection leaves out. */
function scopeFields({ job, cannotFail, vacuous = [] }: JobResult) {
  const { model, otherConfigurations: others, proofsNotRun } = job;
  const orders = namedOrders(model).map(({ what, span }) => ({ what, source: source(span) }));
  const exceptions = model.exceptions.map(({ theory, axiom, because }) => ({ theory, axiom, because }));
  const removed = model.removed.map(({ name, model: base, because }) => ({ name, model: base, because }));
  return {
    ...(orders.length > 0 && { namedOrders: orders }),
    ...(others.length > 0 && { otherConfigurations: others.map(({ name }) => name) }),
    ...(proofsNotRun && { proofsNotRun }),
    ...(cannotFail && { cannotFail }),
    ...(vacuous.length > 0 && { vacuous }),
    ...quorumFields(model),
    ...(exceptions.length > 0 && { exceptions }),
    ...(removed.length > 0 && { removed }),
  };
}

function errorJson(failure: Failure, model: Model) {
  const network = fullNetworkOf(failure, model);
  const { rule, message, span } = failure;
  return { rule, message, ...position(span), ...(network && { hint: fullNetworkHint(network), network }) };
}

const symmetryJson = ({ types, refused, exact }: SymmetryUse): object => ({
  types,
  ...(types.length > 0 && { exact }),
  refused: refused.map(({ type, reason, span }) => ({
    ...(type !== undefined && { type }),
    reason,
    ...(span && { source: source(span) }),
  })),
});

const source = (span: Span): string => `${fileOf(span)}:${lineOf(span)}`;
