/** Lists the warnings about a log in Lockstep's format. Each is a failure with `--strict`. */

import {
  type AssumedFault,
  byzantineNodes,
  declarationHint,
  type Item,
  isAlwaysLogged,
  looseMatchText,
} from "../../../../traces/logs/index.ts";
import { plural } from "../../text/numbers.ts";
import { type AssumedFaultItem, faultCountsText, faultItemOf, faultPlacesText } from "./assumptions.ts";
import type { ConformanceReport } from "./trace-lines.ts";
import { unevaluatedWarnings } from "./unevaluated.ts";
import type { LogWarning } from "./warnings.ts";

function unloggedFaults({ conformance }: ConformanceReport): readonly AssumedFault<Item>[] {
  const { path, survey, result, attempt, fitted } = conformance;
  if (!result.last) return [];
  const isDeclared = survey.header.byzantine || fitted.declaredFaults.some(({ who }) => who);
  const byzantine = isDeclared ? [] : [...byzantineNodes(attempt.machine.model, result.last.state)];
  // Unless messages are logged in full, a `loss` line may stand for any of them.
  const isVague = !survey.header.logged.msg || attempt.moves.context.messages.faults.hasVagueLosses;
  const isAnyLossLogged = isVague && isAlwaysLogged("loss", survey);
  return [
    ...byzantine.map((member) => ({ kind: "byzantine" as const, member, before: undefined })),
    ...path.faults.filter(({ kind }) => kind !== "loss" || !isAnyLossLogged),
  ];
}

export const assumedFaultsOfLog = (report: ConformanceReport): readonly AssumedFaultItem[] =>
  unloggedFaults(report).map((fault) => faultItemOf(fault, report.mapping, ({ line }) => `${report.path}:${line}`));

export const logWarnings = (report: ConformanceReport): readonly LogWarning[] =>
  [requestWarnings, faultWarnings, uncheckedWarnings, gapWarnings, propertyWarnings].flatMap((warningsOf) =>
    warningsOf(report),
  );

/** Without `--strict`, gaps are only named as not checked. */
const gapWarnings = ({ strict, conformance: { path } }: ConformanceReport): readonly LogWarning[] =>
  strict && path.gaps > 0 ? [{ name: "no lost line", text: `the log has ${plural(path.gaps, "gap")}` }] : [];

function propertyWarnings({ conformance: { fitted, result, path } }: ConformanceReport): readonly LogWarning[] {
  if (result.verdict !== "accepted") return [];
  return unevaluatedWarnings(fitted, path);
}

const uncheckedWarnings = ({ path: file, conformance }: ConformanceReport): readonly LogWarning[] =>
  conformance.attempt.unchecked.map(({ text, lines }) => ({
    rule: "unchecked-log-data",
    name: "no unchecked data",
    text,
    ...(lines && {
      lines: [`${file}:${lines.first}${lines.count > 1 ? `, and ${plural(lines.count - 1, "more line")}` : ""}`],
      place: { file, line: lines.first },
    }),
  }));

function requestWarnings({ path, conformance: { looseEvent } }: ConformanceReport): readonly LogWarning[] {
  if (!looseEvent) return [];
  const { line } = looseEvent;
  const text = `line ${line}: ${looseMatchText(looseEvent)}; ${declarationHint(looseEvent, "the mapping")}`;
  return [{ rule: "own-action", name: "each request matches its own action", text, place: { file: path, line } }];
}

function faultWarnings(report: ConformanceReport): readonly LogWarning[] {
  const faults = assumedFaultsOfLog(report);
  if (faults.length === 0) return [];
  const { before } = unloggedFaults(report)[0]!;
  return [
    {
      name: "no unlogged fault",
      text: `assumed ${faultCountsText(faults)} that no line shows; \`logged.faults\` in the header names the faults that are always logged`,
      lines: [faultPlacesText(faults)],
      place: before && { file: report.path, line: before.line },
    },
  ];
}
