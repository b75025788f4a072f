/** Lists the warnings about logs that were checked key by key. Each is a failure with `--strict`. */

import type { KeyEvent } from "../../../../traces/logs/keys/index.ts";
import { plural } from "../../text/numbers.ts";
import { crop } from "../../text/width.ts";
import { type AssumedFaultItem, faultCountsText, faultItemOf, faultPlacesText } from "./assumptions.ts";
import { eventPlace, type KeysReport, someKeys } from "./keys-examples.ts";
import { unevaluatedWarnings } from "./unevaluated.ts";
import type { LogWarning } from "./warnings.ts";

const maxKeysShown = 5;

const placeOf = ({ file, line }: KeyEvent) => ({ file: file.path, line });

/** Every assumed fault of every key. */
export function assumedFaultsOf({ conformance, mapping }: KeysReport): readonly AssumedFaultItem[] {
  return [...conformance.results.assumedFaults].flatMap(([key, faults]) =>
    faults.map((fault) => ({ key, ...faultItemOf(fault, mapping, ({ file, line }) => `${file.path}:${line}`) })),
  );
}

/** Without `--strict`, lost lines are only named as not checked. */
export function keysWarnings(report: KeysReport): readonly LogWarning[] {
  const kinds = [
    fileWarnings,
    argumentWarnings,
    repeatedFieldWarnings,
    faultAssumption,
    excuseAssumption,
    orderAssumption,
    delayAssumption,
    copyAssumption,
    propertyWarnings,
  ];
  return (report.strict ? [...kinds, lostLinesAssumption] : kinds).flatMap((warningsOf) => warningsOf(report) ?? []);
}

/** If no file has an event, the check is undecided instead. */
const fileWarnings = ({ conformance: { log } }: KeysReport): readonly LogWarning[] =>
  (log.events === 0 ? [] : log.filesWithoutEvents).map((file) => ({
    rule: "no-events",
    name: `events in ${file}`,
    text: `\`read\` found no event in the lines of ${file}; adapt it to their format, or leave the file out; for an idle replica, return an event for its start-up line and \`ignore\` it in \`events\``,
    place: { file, line: 1 },
  }));

const argumentWarnings = ({ conformance: { log } }: KeysReport): readonly LogWarning[] =>
  [...log.withUndefinedArgs].map((action) => ({
    rule: "mapping",
    name: `defined arguments of ${action}`,
    text: `\`args\` of \`${action}\` is undefined, so its message's fields are not checked; look for a renamed field, or leave \`args\` out`,
  }));

const repeatedFieldWarnings = ({ conformance: { log } }: KeysReport): readonly LogWarning[] =>
  [...log.repeatedFields].map(([field, place]) => ({
    rule: "mapping",
    name: `one value of ${field} in each line`,
    text: `\`${field}\` has several values in ${place.file}:${place.line}, and \`read\` got only the last; rename one of the fields in the service, or take the value from \`source.text\``,
    place,
  }));

const propertyWarnings = ({ conformance }: KeysReport): readonly LogWarning[] =>
  conformance.results.conforming === 0 ? [] : unevaluatedWarnings(conformance.fitted, conformance);

function delayAssumption(report: KeysReport): LogWarning | undefined {
  const { delayed } = report.conformance.results;
  const [first] = delayed.values();
  if (!first) return undefined;
  return {
    name: "no time that goes backwards",
    text: `times contradict \`ordered\` by more than \`lag\`, so the order between files or nodes is not fully checked: ${someKeys(report, [...delayed.keys()])}; correct the times, or raise \`lag\``,
    lines: [`${first.file.path}:${first.line} has an earlier time than a line before it`],
    place: placeOf(first),
  };
}

function faultAssumption(report: KeysReport): LogWarning | undefined {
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
  const before = results.assumedFaults.get(keys[0]!)![0]!.before;
  return {
    name: "no unlogged fault",
    text: `assumed ${faultCountsText(all)} that no line shows${log.hasKeys ? `, in ${plural(keys.length, "key")}` : ""}; if the logs show every fault, add \`loggedFaults: true\` to the mapping`,
    lines,
    place: before && placeOf(before),
  };
}

function excuseAssumption(report: KeysReport): LogWarning | undefined {
  const { excusedWithFaults } = report.conformance.results;
  if (excusedWithFaults.length === 0) return undefined;
  return {
    name: "no unlogged fault in a key that is not checked",
    text: `excused only together with unlogged faults: ${someKeys(report, excusedWithFaults)}`,
  };
}

function orderAssumption(report: KeysReport): LogWarning | undefined {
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
    place: placeOf(moved),
  };
}

function copyAssumption(report: KeysReport): LogWarning | undefined {
  const { assumedCopies } = report.conformance.results;
  if (assumedCopies.length === 0) return undefined;
  return {
    name: "no assumed copy",
    text: `conforming only if repeated lines are copies: ${someKeys(report, assumedCopies)}; if your logs never repeat a line, add \`repeats: false\` to the mapping`,
  };
}

/** The lines that the logs lack, or that cannot be read. The verdict names them as not checked. */
function lostLinesAssumption(report: KeysReport): LogWarning | undefined {
  const { log, results } = report.conformance;
  const excused = results.unchecked.get("lost lines");
  const parts = [
    excused && `lost lines excuse ${someKeys(report, excused)}`,
    log.damaged > 0 &&
      log.damaged <= (report.mapping.lost ?? 0) &&
      `\`lost\` excuses ${plural(log.damaged, "damaged line")}`,
    log.cutOff > 0 && `\`window\` excuses ${plural(log.cutOff, "line")} that the end of a file cuts off`,
    results.missingVersions > 0 && `conforming keys lack ${plural(results.missingVersions, "version")}`,
  ].filter(Boolean);
  return parts.length === 0 ? undefined : { name: "no lost line", text: parts.join("; "), place: log.firstDamaged };
}
