/** Lists what the check of a log in Lockstep's format has assumed or left out. */

import { type AssumedFault, byzantineNodes, type Item, isAlwaysLogged } from "../../../../traces/logs/index.ts";
import { plural } from "../../text/numbers.ts";
import { type AssumedFaultItem, faultCountsText, faultItemOf, faultPlacesText } from "./assumptions.ts";
import type { LogRemark } from "./remarks.ts";
import type { ConformanceReport } from "./trace-lines.ts";
import { unevaluatedRemarks } from "./unevaluated.ts";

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
  unloggedFaults(report).map((fault) =>
    faultItemOf(fault, report.mapping, ({ line }) => report.conformance.origins.placeText(line)),
  );

export const logRemarks = (report: ConformanceReport): readonly LogRemark[] =>
  [faultAssumptions, uncheckedData, modelRemarks].flatMap((remarksOf) => remarksOf(report));

const modelRemarks = ({ conformance: { fitted, result }, mapping }: ConformanceReport): readonly LogRemark[] =>
  result.verdict === "accepted" ? unevaluatedRemarks(fitted, mapping) : [];

const uncheckedData = ({ conformance }: ConformanceReport): readonly LogRemark[] =>
  conformance.attempt.unchecked.map(({ text, lines }) => ({
    rule: "unchecked-log-data",
    name: "no unchecked data",
    text,
    ...(lines && {
      lines: [
        `${conformance.origins.placeText(lines.first)}${lines.count > 1 ? `, and ${plural(lines.count - 1, "more line")}` : ""}`,
      ],
      place: conformance.origins.placeOf(lines.first),
    }),
  }));

/** Every header declares in `logged.faults` which faults may have no line. It need not name the Byzantine nodes. */
function faultAssumptions(report: ConformanceReport): readonly LogRemark[] {
  const faults = assumedFaultsOfLog(report);
  if (faults.length === 0) return [];
  const byzantine = faults.flatMap(({ fault, node }) => (fault === "byzantine" ? JSON.stringify(node) : []));
  const isDeclared = byzantine.length === 0;
  const advice = isDeclared
    ? "`logged.faults` in the header names the faults that are always logged"
    : "name the Byzantine nodes in the header";
  return [
    {
      name: "no unlogged fault",
      text: `assumed ${faultCountsText(faults)} that no line shows; ${advice}`,
      lines: [faultPlacesText(faults)],
      isDeclared,
      accept: `"byzantine":[${byzantine.join()}]`,
    },
  ];
}
