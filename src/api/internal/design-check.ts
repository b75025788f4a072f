/**
 * Checks the invariants and assertions of the model to which code has been found to conform, with the same settings.
 * Lock-step itself runs without them, and without the ghosts that they read.
 */
import type { Runner, Stop } from "../../base/row-search/index.ts";
import { explainFinding } from "../../checker/counterexample/index.ts";
import { checkInvariants, fairRefinements, isListed, type Job } from "../../checker/driver/index.ts";
import { createMachine, isEvaluatorLimit } from "../../checker/interpreter/index.ts";
import { isCutStep } from "../../conformance/compare/index.ts";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { expectedViolations, type Model } from "../../language/ir/index.ts";
import {
  type ComparisonResult,
  comparisonResult,
  type DesignResult,
  designWarnings,
  hasAssertions,
} from "../../output/report/conformance/index.ts";
import { splitTemporalProperty } from "../../traces/logs/index.ts";
import { choicesOf, isLarge } from "../../traces/matching/index.ts";
import { nestedEnvironment } from "./nested-environment.ts";

/** The limits on model states. A comparison is usually narrowed because the whole model is out of reach. */
const minStates = { whole: 1_000_000, narrowed: 20_000 };
const statesPerProductState = 4;
const maxTinyProduct = 500;

export async function withDesignCheck(
  result: ComparisonResult,
  job: Job,
  { maxStates = 0 }: Pick<Protocol, "maxStates">,
  runner: Runner,
): Promise<ComparisonResult> {
  const { statistics, asked } = result;
  const whole = job.model;
  const parts = whole.behaviours.properties.map((one) => ({ name: one.name, ...splitTemporalProperty(one, whole) }));
  const safety = [
    ...whole.properties.filter(({ kind }) => kind !== "reachable"),
    ...parts.flatMap(({ invariant }) => invariant ?? []),
  ];
  const expected = safety.filter(({ name }) => isListed(name, expectedViolations(job.configuration) ?? []));
  const properties = safety.filter((property) => !expected.includes(property));
  const model = { ...whole, properties, behaviours: noBehaviours };
  const isNarrowed = statistics.isNarrowed || asked.isPartial || asked.isReplay;
  const scope: DesignResult = {
    properties: properties.map(({ name }) => name),
    expected: expected.map(({ name }) => name),
    temporal: [...parts.filter(({ rest }) => rest), ...fairRefinements(model)].map(({ name }) => name),
    excluded: job.excluded,
    isNarrowed,
  };
  if (properties.length === 0 && !hasAssertions(model)) return comparisonResult({ ...result, design: scope });

  let stop: Stop | undefined;
  const machine = createMachine(model);
  const search = {
    maxStates: isNarrowed
      ? Math.max(minStates.narrowed, statesPerProductState * statistics.pairs)
      : Math.max(minStates.whole, statesPerProductState * statistics.pairs, maxStates),
    mayBeTiny: statistics.pairs <= maxTinyProduct && !model.actions.flatMap(choicesOf).some(isLarge),
    isIgnored: isCutStep,
  };
  const environment = nestedEnvironment(runner, (reached) => {
    stop = reached;
  });
  const { findings, limit, found } = await checkInvariants(job, machine, search, environment);
  const finding = findings.find((one) => one.kind !== "error" || !isEvaluatorLimit(one.failure));
  const violation = finding && explainFinding(finding, machine);
  const design: DesignResult = {
    ...scope,
    violation: violation?.title ?? found?.[0],
    limit: limit === undefined && (finding || findings.length === 0) ? undefined : (stop?.limit ?? "size"),
  };
  const warnings = designWarnings(result, design, violation);
  return comparisonResult({
    ...result,
    design,
    statistics: { ...statistics, warnings: [...(statistics.warnings ?? []), ...warnings] },
  });
}

const noBehaviours: Model["behaviours"] = { properties: [], atoms: [], events: [], goals: [], fairness: [] };
