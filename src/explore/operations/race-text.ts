/** Words the violation of an outcome that no serial run has. */

import { excerpts } from "../databases/index.ts";
import type { Violation } from "../outcome/outcome.ts";
import { listText } from "../outcome/remarks.ts";
import { cropped, maxValueLength } from "./differing-parts.ts";
import type { CaseSubject, OutcomeDifference, Race } from "./outcome.ts";

const maxDifferences = 8;

export const orderText = (order: readonly string[]): string =>
  order.length > 1 ? order.join(", then ") : order.length === 1 ? `${order[0]} alone` : "no operation";

/** The statuses of results that have no HTTP status. */
const endings: Readonly<Record<string, string>> = {
  returns: "a normal result",
  throws: "an exception",
  unfinished: "a pending result",
};

/** Long values that begin alike are shown from their first difference. */
function contrastText(actual: string, serial: string): string {
  const isHidden = actual.startsWith(serial.slice(0, maxValueLength / 2));
  const isCropped = Math.max(actual.length, serial.length) > maxValueLength;
  return (isCropped && isHidden ? excerpts([actual, serial]) : [actual, serial].map((text) => cropped(text))).join(
    ", not ",
  );
}

const isStatus = ({ ignore, contradicts }: OutcomeDifference): boolean =>
  ignore === undefined && contradicts === undefined;

function differenceText(difference: OutcomeDifference): string {
  const { path, effect, contradicts, excerpt } = difference;
  const { actual, serial } = excerpt ?? difference;
  const isInBoth = difference.actual !== undefined && difference.serial !== undefined;
  const isItem = difference.isItem || (isInBoth && (actual === undefined || serial === undefined));
  if (effect !== undefined) {
    const content = actual ?? serial!;
    const text = content === '""' ? effect : `${effect} with ${cropped(content)}`;
    return actual === undefined ? `one ${text} is missing` : `an extra ${text} is sent`;
  }
  if (contradicts !== undefined)
    return `the latest in ${path} is ${cropped(actual!)}, but ${contradicts} is ${cropped(serial!)}`;
  if (isItem)
    return actual === undefined ? `${path} lacks ${cropped(serial!)}` : `${path} has an extra ${cropped(actual)}`;
  if (actual === undefined || serial === undefined)
    return `${path} is ${cropped(actual ?? "absent")}, not ${cropped(serial ?? "absent")}`;
  if (actual === serial) return `${path} is ${cropped(actual)} in both, but is linked to other data`;
  if (!isStatus(difference)) return `${path} is ${contrastText(actual, serial)}`;
  return `${path} ends with ${endings[actual] ?? cropped(actual)}, not ${endings[serial] ?? cropped(serial)}`;
}

const summaryOf = (differences: readonly OutcomeDifference[]): string =>
  differences
    .toSorted((one, other) => Number(isStatus(other)) - Number(isStatus(one)))
    .slice(0, 3)
    .map(differenceText)
    .join("; ");

/** The options that would let the outcome pass. */
function remedyOf({ kind, operations }: CaseSubject, { differences }: Race): string {
  const paths = differences.map(({ ignore }) => ignore);
  const outermost = (all: readonly string[]) =>
    all.filter((path) => !all.some((other) => path.startsWith(`${other}.`)));
  const ignore = paths.every((path) => path !== undefined)
    ? [`add ignore: ${listText(outermost([...new Set(paths)]))}`]
    : [];
  const other =
    kind === "pair"
      ? `add accept: [${listText(operations)}]`
      : `remove ${JSON.stringify(operations[0])} from idempotent`;
  return `if that is intended, ${[...ignore, other].join(", or ")}`;
}

/** Offers `caches` if the outcome only lacks keys of stores. */
function cacheRemedyOf({ differences }: Race): readonly string[] {
  if (differences.some(({ actual, isItem, ignore }) => actual !== undefined || isItem || ignore!.endsWith(".body")))
    return [];
  const paths = new Set(differences.map(({ ignore }) => ignore!.replace(/\.\(expiry\)$/, "")));
  const hasValue = differences.some(({ ignore }) => paths.has(ignore!));
  return hasValue ? [`if that is only a copy in a cache, add caches: ${listText([...paths])}`] : [];
}

/** `isEarly` says that the runs have ended before the work of an endless timer. */
export function violationOf(subject: CaseSubject, race: Race, isEarly: boolean): Violation {
  const lines = race.differences.map(differenceText);
  const isPair = subject.kind === "pair";
  const message = [
    isPair ? `compared with the nearest serial order (${orderText(race.nearest)}):` : "compared with a single run:",
    ...lines.slice(0, maxDifferences),
    ...(lines.length > maxDifferences ? [`and ${lines.length - maxDifferences} more`] : []),
    ...(race.resultDifferences ? [`in another schedule, ${summaryOf(race.resultDifferences)}`] : []),
    ...(isEarly ? ["a timer later removes this difference; set `until` to compare at a later time"] : []),
    ...cacheRemedyOf(race),
    remedyOf(subject, race),
  ].join("\n");
  const title = isPair
    ? `${subject.name}: no serial order gives this outcome`
    : `${subject.operations[0]} is not idempotent`;
  return { kind: "atEnd", title, message };
}

/** One line for a list of checks. */
export const raceSummary = ({ differences, resultDifferences }: Race): string =>
  summaryOf(differences) + (resultDifferences ? `; in another schedule, ${summaryOf(resultDifferences)}` : "");
