/**
 * Checks the invariants and assertions of the model to which code has been found to conform, with the same settings.
 * Lock-step itself runs without them, and without the ghosts that they read.
 *
 * Evaluating invariants on product states would miss those that read ghosts, and the states between the actions of one
 * step. A model can be much larger than its product with the code, so the search has a limit that grows with the
 * comparison. It has no audit and no vacuity warnings, and does not replace `check`.
 */
import { explainFinding, invariantsThatCannotFail, vacuityOf } from "../checker/counterexample/index.ts";
import { type CheckerSupervisor, checkInvariants, fairRefinements, type Job } from "../checker/driver/index.ts";
import { createMachine, isEvaluatorLimit } from "../checker/interpreter/index.ts";
import { isCutStep } from "../conformance/compare/index.ts";
import type { Protocol, SharedSettings } from "../conformance/protocol/definition/index.ts";
import type { DesignScope } from "../conformance/simulation/index.ts";
import { bundledOriginalOf } from "../host/model-path.ts";
import { expectedViolations, type Model } from "../language/ir/index.ts";
import {
  type ComparisonResult,
  comparisonResult,
  type DesignResult,
  declaredProperties,
  designViolation,
  designWarnings,
  hasAssertions,
  withCodeWarnings,
} from "../output/report/conformance/index.ts";
import { logProperties, splitTemporalProperty } from "../traces/logs/index.ts";
import { choicesOf, isLarge } from "../traces/matching/index.ts";
import { modelSupervisor } from "./code-supervisor.ts";

/** The limits on model states. */
const minStates = { whole: 1_000_000, partial: 20_000 };
const statesPerProductState = 4;
const maxTinyProduct = 500;

/** Returns an error message if `unchecked` names no property. A list inherited from a bundled protocol may do so. */
export function validateUnchecked({ model }: Job, protocol: SharedSettings): string | undefined {
  const { unchecked = [] } = protocol;
  if (unchecked === "all" || bundledOriginalOf(protocol)) return undefined;
  if (!Array.isArray(unchecked)) return '`unchecked` must be a list of names of properties, or "all"';
  const names = [...declaredProperties(model).map(({ name }) => name), ...(model.excluded?.names ?? [])];
  const unknown = unchecked.find((one) => !names.includes(one));
  if (unknown === undefined) return undefined;
  return `\`unchecked\`: ${model.name} has no property ${unknown}; it has ${names.join(", ") || "none"}`;
}

export async function withDesignCheck(
  result: ComparisonResult,
  job: Job,
  { maxStates = 0, unchecked = [], partialDesign = false }: Omit<Protocol, "processes">,
  runner: CheckerSupervisor,
): Promise<ComparisonResult> {
  const { statistics } = result;
  const isNarrowedByUser = result.asked.isReplay || (!result.system && result.asked.isPartial);
  const { model, ...names } = selectProperties(job, unchecked);
  const isPartial = partialDesign && (isNarrowedByUser || (!result.system && result.statistics.isNarrowed));
  const scope: DesignResult = { ...names, mayBeUnfinished: isPartial };
  if (scope.properties.length === 0 && !scope.hasAssertions) return comparisonResult({ ...result, design: scope });

  const machine = createMachine(model);
  const search = {
    maxStates: Math.max(
      isPartial ? minStates.partial : Math.max(minStates.whole, maxStates),
      statesPerProductState * statistics.pairs,
    ),
    mayBeTiny: statistics.pairs <= maxTinyProduct && !model.actions.flatMap(choicesOf).some(isLarge),
    isIgnored: isCutStep,
  };
  const verdict = await checkInvariants(job, machine, search, modelSupervisor(runner));
  const { findings, limit, found } = verdict;
  const trivial = limit || findings[0] ? [] : invariantsThatCannotFail(model).map(({ name }) => name);
  const reached = limit === "time" ? limit : limit === "interrupted" ? (runner.limit ?? "memory") : "size";
  const finding = findings.find((one) => one.kind !== "error" || !isEvaluatorLimit(one.failure));
  const violation = finding && explainFinding(finding, machine);
  const design: DesignResult = {
    ...scope,
    untested: [...new Set([...trivial, ...(vacuityOf(machine, verdict).vacuous ?? [])])],
    violation: violation
      ? designViolation(violation, result.file)
      : found?.[0] === undefined
        ? undefined
        : { title: found[0] },
    limit: limit === undefined && (finding || findings.length === 0) ? undefined : reached,
  };
  const warnings = designWarnings(result, design, isNarrowedByUser ? "note" : "warning");
  return comparisonResult(withCodeWarnings({ ...result, design }, [...(statistics.warnings ?? []), ...warnings]));
}

/** Returns what simulated runs evaluate of the design. */
export function designScopeOf(job: Job, { unchecked = [] }: Pick<Protocol, "unchecked">): DesignScope {
  const { model } = job;
  const { expected } = selectProperties(job, unchecked);
  const listed = declaredProperties(model).filter(({ name }) => unchecked === "all" || unchecked.includes(name));
  const ignored = [...listed.map(({ name }) => name), ...expected, ...(model.excluded?.names ?? [])];
  const { evaluated, unevaluated } = logProperties(model, ignored);
  return {
    ignored,
    evaluated: evaluated.map(({ name }) => name),
    unevaluated: unevaluated.flatMap(({ property: { kind, name }, cause }) =>
      kind === "reachable" || cause === "ignored" ? [] : name,
    ),
    hasAssertions: unchecked !== "all",
  };
}

const noBehaviours: Model["behaviours"] = { properties: [], atoms: [], events: [], goals: [], fairness: [] };

/** Returns the model with only the properties to evaluate, and accounts for the others. */
export function selectProperties(
  { model: whole, configuration }: Job,
  unchecked: NonNullable<Protocol["unchecked"]>,
): Omit<DesignResult, "mayBeUnfinished"> & { readonly model: Model } {
  const names = declaredProperties(whole).map(({ name }) => name);
  const expected = names.filter((name) => (expectedViolations(configuration) ?? []).includes(name));
  const listed = names.filter((name) => unchecked === "all" || unchecked.includes(name));
  const isWanted = ({ name }: { readonly name: string }) =>
    names.includes(name) && !expected.includes(name) && !listed.includes(name);
  const parts = whole.behaviours.properties
    .filter(isWanted)
    .map((one) => ({ name: one.name, ...splitTemporalProperty(one, whole) }));
  const properties = [...whole.properties.filter(isWanted), ...parts.flatMap(({ invariant }) => invariant ?? [])];
  const model = { ...whole, properties, behaviours: noBehaviours };
  return {
    model,
    properties: properties.map(({ name }) => name),
    hasAssertions: unchecked !== "all" && hasAssertions(model),
    temporal: [...parts.filter(({ rest }) => rest), ...fairRefinements(model)].map(({ name }) => name),
    expected,
    unchecked: unchecked === "all" ? ["the design"] : listed,
  };
}
