/** Formats the result of checking a log against a model as an entry of `results` in the JSON document. */

import { positionAt, type Span } from "../../../../base/source/index.ts";
import { type BlockedEvent, type Conformance, verdictOf } from "../../../../traces/logs/index.ts";
import { quorumFields } from "../../verdict/inferred-quorums.ts";
import { parametersJson } from "../../verdict/json.ts";
import { warningsJson } from "./remarks.ts";
import { sizesJson } from "./sizes.ts";
import { skippedLinesJson } from "./skipped-lines.ts";
import { invariantOutcome, logVerdict, searchLimits } from "./trace-checks.ts";
import {
  type ConformanceReport,
  inputNotes,
  itemName,
  lineFields,
  neverTaken,
  takenByName,
  unmapped,
} from "./trace-lines.ts";
import { assumedFaultsOfLog, logRemarks } from "./trace-remarks.ts";

export function conformanceJson(report: ConformanceReport) {
  const { path, conformance } = report;
  const { survey, fitted, result, damageCount, notLocal, advice, rejection, remedies, stop } = conformance;
  const limits = searchLimits(report);
  const { header } = survey;
  const { origins } = conformance;
  const { broken } = conformance.path;
  const brokenAt = broken?.place?.via?.item?.line;
  return {
    file: path,
    ...(origins.isMerged && { files: origins.paths }),
    model: fitted.whole.name,
    ...quorumFields(fitted.whole),
    config: "log",
    params: parametersJson(fitted.whole),
    verdict: logVerdict(report),
    search: verdictOf(conformance),
    ...(broken && { property: broken.property.name, ...(brokenAt && lineFields(origins, brokenAt)) }),
    ...(limits.length > 0 ? { limits } : {}),
    ...(stop ? { stopped: stop } : {}),
    whole: damageCount === 0,
    contradictsItself: conformance.isContradictory,
    input: { ...skippedLinesJson(survey.input), notes: inputNotes(report) },
    nodes: header.nodes,
    order: header.order,
    events: survey.events,
    explained: result.furthest?.explained ?? 0,
    operations: survey.operations,
    faults: Object.fromEntries(survey.faults),
    assumedFaults: assumedFaultsOfLog(report),
    ...warningsJson(logRemarks(report)),
    places: result.places,
    choices: result.choices,
    ...(conformance.path.cacheFullAfter !== undefined && { cacheFullAfter: conformance.path.cacheFullAfter }),
    ...sizesJson(fitted, conformance.path),
    oneOrderIsEnough: notLocal === undefined,
    taken: Object.fromEntries(takenByName(conformance)),
    neverTaken: neverTaken(conformance),
    unmapped: unmapped(conformance),
    ...(advice ? { advice } : {}),
    properties: properties(report),
    ...(rejection
      ? {
          rejection: {
            ...(rejection.unfinished === undefined ? {} : { unfinished: rejection.unfinished }),
            prefixes: rejection.prefixes.map((prefix) => ({
              explained: prefix.explained,
              reached: Object.fromEntries(prefix.reached.map(({ node, event }) => [node, event])),
              blocked: prefix.blocked.map((blocked) => blockedJson(blocked, conformance)),
              held: prefix.held,
            })),
            remedies,
          },
        }
      : {}),
  };
}

function properties(report: ConformanceReport) {
  return report.conformance.path.invariants.map((invariant) => {
    const { property, states, work, ending } = invariant;
    const { verdict } = invariantOutcome(report, invariant);
    const open = ending?.kind === "assumption ended" ? ending.kind : "unknown";
    return {
      name: property.name,
      verdict: verdict === "holds" || verdict === "violated" ? verdict : open,
      states,
      evaluations: work,
    };
  });
}

function blockedJson(
  { node, item, source, problem, nearest, refusals, mismatches }: BlockedEvent,
  { attempt, origins }: Conformance,
) {
  const { machine } = attempt;
  return {
    node,
    ...lineFields(origins, item.line),
    what: itemName(item, node),
    ...(source ? { source: formatLocation(source) } : {}),
    ...(problem === undefined ? {} : { problem }),
    ...(nearest ? { nearest } : {}),
    refusals: refusals.map(({ reason, span, values, label }) => ({
      action: label.action.name,
      reason,
      source: formatLocation(span),
      values: values.map(({ text, value }) => ({ text, value: machine.show(value) })),
    })),
    differences: mismatches.map(({ differences }) => differences.map(({ excess: _, ...shown }) => shown)),
  };
}

export const formatLocation = (span: Span): string => `${span.source.path}:${positionAt(span.source, span.start).line}`;
