/** Lists what the check of logs key by key has assumed or left out. */

import type { KeyEvent } from "../../../../traces/logs/keys/index.ts";
import { plural } from "../../text/numbers.ts";
import { crop } from "../../text/width.ts";
import { type AssumedFaultItem, faultCountsText, faultItemOf, faultPlacesText } from "./assumptions.ts";
import { eventPlace, type KeysReport, someKeys } from "./keys-examples.ts";
import type { LogRemark } from "./remarks.ts";
import { unevaluatedRemarks } from "./unevaluated.ts";

const maxKeysShown = 5;

const placeOf = ({ file, line }: KeyEvent) => ({ file: file.path, line });

/** Every assumed fault of every key. */
export function assumedFaultsOf({ conformance, mapping }: KeysReport): readonly AssumedFaultItem[] {
  return [...conformance.results.assumedFaults].flatMap(([key, faults]) =>
    faults.map((fault) => ({ key, ...faultItemOf(fault, mapping, ({ file, line }) => `${file.path}:${line}`) })),
  );
}

export function keysRemarks(report: KeysReport): readonly LogRemark[] {
  const kinds = [
    filesWithoutEvents,
    undefinedArguments,
    repeatedFields,
    faultAssumption,
    excuseAssumption,
    orderAssumption,
    delayAssumption,
    copyAssumption,
    versionAssumption,
    modelRemarks,
  ];
  return kinds.flatMap((remarksOf) => remarksOf(report) ?? []);
}

/** If no file has an event, one check says so for all. */
const filesWithoutEvents = ({ conformance: { log } }: KeysReport): readonly LogRemark[] =>
  (log.events === 0 ? [] : log.filesWithoutEvents).map((file) => ({
    rule: "no-events",
    name: `events in ${file}`,
    text: `\`read\` found no event in the lines of ${file}; adapt it to their format, or leave the file out; for an idle replica, return an event for its start-up line and \`ignore\` it in \`events\``,
    place: { file, line: 1 },
  }));

const undefinedArguments = ({ conformance: { log } }: KeysReport): readonly LogRemark[] =>
  [...log.withUndefinedArgs].map((action) => ({
    rule: "mapping",
    name: `defined arguments of ${action}`,
    text: `\`args\` of \`${action}\` is undefined, so its message's fields are not checked; look for a renamed field, or leave \`args\` out`,
  }));

const repeatedFields = ({ conformance: { log } }: KeysReport): readonly LogRemark[] =>
  [...log.repeatedFields].map(([field, place]) => ({
    rule: "mapping",
    name: `one value of ${field} in each line`,
    text: `\`${field}\` has several values in ${place.file}:${place.line}, and \`read\` got only the last; rename one of the fields in the service, or take the value from \`source.text\``,
    place,
  }));

const modelRemarks = ({ conformance, mapping }: KeysReport): readonly LogRemark[] =>
  conformance.results.conforming === 0 ? [] : unevaluatedRemarks(conformance.fitted, mapping);

function delayAssumption(report: KeysReport): LogRemark | undefined {
  const { delayed, longestDelay } = report.conformance.results;
  const [first] = delayed.values();
  if (!first) return undefined;
  return {
    name: "no time that goes backwards",
    text: `times contradict \`ordered\` by more than \`lag\`, so the order between files or nodes is not fully checked: ${someKeys(report, [...delayed.keys()])}; correct the times, or raise \`lag\` in the mapping`,
    accept: `lag: ${Math.ceil(longestDelay)}`,
    lines: [`${first.file.path}:${first.line} has an earlier time than a line before it`],
    place: placeOf(first),
  };
}

function faultAssumption(report: KeysReport): LogRemark | undefined {
  const { log, results } = report.conformance;
  const all = assumedFaultsOf(report);
  if (all.length === 0) return undefined;
  const keys = [...results.assumedFaults.keys()];
  const lines = keys
    .slice(0, maxKeysShown)
    .map(
      (key) => (log.hasKeys ? `key ${crop(key, 60)}: ` : "") + faultPlacesText(all.filter((one) => one.key === key)),
    );
  if (keys.length > maxKeysShown) lines.push(`and ${plural(keys.length - maxKeysShown, "more key")}, listed by --json`);
  return {
    name: "no unlogged fault",
    text: `assumed ${faultCountsText(all)} that no line shows${log.hasKeys ? `, in ${plural(keys.length, "key")}` : ""}`,
    isDeclared: true,
    lines,
  };
}

function excuseAssumption(report: KeysReport): LogRemark | undefined {
  const { excusedWithFaults } = report.conformance.results;
  if (excusedWithFaults.length === 0) return undefined;
  return {
    name: "no unlogged fault in a key that is not checked",
    text: `excused only together with unlogged faults: ${someKeys(report, excusedWithFaults)}`,
    isDeclared: true,
  };
}

function orderAssumption(report: KeysReport): LogRemark | undefined {
  const { log, results } = report.conformance;
  const { lag, ordered } = report.mapping;
  const [first] = results.reordered;
  if (!first) return undefined;
  const [key, moved] = first;
  const { size } = results.reordered;
  const extent =
    results.neededLag > 0
      ? `by up to ${results.neededLag} ms (\`lag\` is ${lag})`
      : `between lines with equal ${moved.version === undefined ? "times" : "versions"}`;
  const advice = ordered ? "" : '; if each file is in order, add `ordered: "file"` to the mapping';
  const subject = log.hasKeys ? `${size > 1 ? "such as " : ""}key ${crop(key, 60)}: ` : "";
  return {
    name: "no reordering",
    text: `${log.hasKeys ? plural(size, "key") : "the events"} needed reordering, ${extent}${advice}`,
    lines: [`${subject}${eventPlace(moved)} was moved earlier`],
    isDeclared: true,
  };
}

function copyAssumption(report: KeysReport): LogRemark | undefined {
  const { assumedCopies, repeated } = report.conformance.results;
  const parts = [
    ...(repeated > 0 ? [`ignored ${plural(repeated, "repeated event")}`] : []),
    ...(assumedCopies.length > 0
      ? [`conforming only if repeated lines are copies: ${someKeys(report, assumedCopies)}`]
      : []),
  ];
  return parts.length === 0 ? undefined : { name: "no assumed copy", text: parts.join("; "), isDeclared: true };
}

function versionAssumption({ conformance: { results }, mapping: { lost = 0 } }: KeysReport): LogRemark | undefined {
  const { missingVersions, lostLines } = results;
  if (missingVersions === 0 || lostLines <= lost) return undefined;
  return {
    name: "no lost line",
    text: `conforming keys lack ${plural(missingVersions, "version")}; return an event for each, or declare them as lost in the mapping`,
    accept: `lost: ${lostLines}`,
  };
}
