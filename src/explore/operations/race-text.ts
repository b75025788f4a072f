/** Words the violation of an outcome that no serial run has. */
import type { Violation } from "../outcome/outcome.ts";
import type { CaseSubject, OutcomeDifference, Race } from "./outcome.ts";

const maxDifferences = 8;
const maxValueLength = 160;

const shown = (value: string): string => (value.length > maxValueLength ? `${value.slice(0, maxValueLength)}…` : value);
const listText = (items: readonly string[]): string => `[${items.map((item) => JSON.stringify(item)).join(", ")}]`;

export const orderText = (order: readonly string[]): string =>
  order.length > 1 ? order.join(", then ") : order.length === 1 ? `${order[0]} alone` : "no operation";

function differenceText({ path, actual, serial, isItem, effect, ignore }: OutcomeDifference): string {
  if (effect !== undefined) {
    const content = actual ?? serial!;
    const text = content === '""' ? effect : `${effect} with ${shown(content)}`;
    return actual === undefined ? `one ${text} is missing` : `an extra ${text} is sent`;
  }
  if (isItem) return actual === undefined ? `${path} lacks ${shown(serial!)}` : `${path} has an extra ${shown(actual)}`;
  if (actual === undefined || serial === undefined)
    return `${path} is ${shown(actual ?? "absent")}, not ${shown(serial ?? "absent")}`;
  if (actual === serial) return `${path} is ${shown(actual)} in both, but is linked to other data`;
  return `${path} ${ignore === undefined ? "ends with" : "is"} ${shown(actual)}, not ${shown(serial)}`;
}

/** The options that would let the outcome pass. */
function remedyOf({ kind, operations }: CaseSubject, { differences }: Race): string {
  const paths = differences.map(({ ignore }) => ignore);
  const ignore = paths.every((path) => path !== undefined) ? [`add ignore: ${listText([...new Set(paths)])}`] : [];
  const other =
    kind === "pair"
      ? `add accept: [${listText(operations)}]`
      : `remove ${JSON.stringify(operations[0])} from idempotent`;
  return `if that is intended, ${[...ignore, other].join(", or ")}`;
}

export function violationOf(subject: CaseSubject, race: Race): Violation {
  const lines = race.differences.map(differenceText);
  const isPair = subject.kind === "pair";
  const message = [
    isPair ? `compared with the nearest serial order (${orderText(race.nearest)}):` : "compared with a single run:",
    ...lines.slice(0, maxDifferences),
    ...(lines.length > maxDifferences ? [`and ${lines.length - maxDifferences} more`] : []),
    remedyOf(subject, race),
  ].join("\n");
  const title = isPair
    ? `${subject.name}: no serial order gives this outcome`
    : `${subject.operations[0]} is not idempotent`;
  return { kind: "atEnd", title, message };
}

/** One line for a list of checks. */
export const raceSummary = ({ differences }: Race): string => differences.slice(0, 3).map(differenceText).join("; ");
