/** Parts that the text and the JSON of a log's verdict share: what an item of the log is called, what was never done. */

import { spanText } from "../../../base/source/index.ts";
import type {
  Conformance,
  ConformancePhase,
  InvariantReport,
  Item,
  LogPosition,
  Stop,
  TraceMapping,
} from "../../../conformance/logs/index.ts";
import type { Action } from "../../../language/ir/index.ts";

export interface ConformanceAccount {
  readonly path: string;
  readonly conformance: Conformance;
  readonly mapping: TraceMapping;
  /** The time limit, in seconds. */
  readonly maxTime?: number | undefined;
}

const phaseTexts: Readonly<Record<ConformancePhase, string>> = {
  loading: "while loading the model",
  reading: "while reading the log",
  fitting: "while fitting the model's bounds to the log",
  search: "during the search",
  invariants: "while evaluating invariants",
  explanation: "while explaining the rejection",
  remedies: "while trying what would make the log acceptable",
};

/** `5 seconds were over during the search`. */
export const stopText = ({ limit, phase }: Stop, maxTime: number | undefined): string =>
  `${limit === "time" ? `${maxTime ?? "the"} seconds were over` : "interrupted"} ${phaseTexts[phase]}`;

/** `does not hold after line 40`. */
export const violationText = ({ failure, place }: NonNullable<InvariantReport["ending"]>): string =>
  `${failure ? `can't be evaluated: ${failure.message}` : "does not hold"} after ${placeName(place)}`;

/** `event 30 of s1, on Vote`. */
export function itemName(item: Item, node: string): string {
  switch (item.kind) {
    case "event":
      return `event ${item.event.i} of ${node}${namesText(item.event.action)}`;
    case "fault":
      return `the ${item.fault.fault} of ${node} after its event ${item.fault.i}`;
    case "gap":
      return `the gap of ${node} from event ${item.from}${item.to === undefined ? "" : ` to ${item.to}`}`;
  }
}

const namesText = (action: string | readonly string[] | null): string =>
  action === null ? "" : `, \`${[action].flat().join(", ")}\``;

/** Where on the path something happened: `line 40`, `the start`. */
export function placeName(place: LogPosition | undefined): string {
  const item = place?.via?.item;
  if (item) return `line ${item.line}`;
  return place === undefined ? "the start" : "a silent step";
}

const environment = new Set<Action["kind"]>([
  "crash",
  "restart",
  "loss",
  "duplication",
  "partition",
  "heal",
  "pause",
  "resume",
]);

/** `Server.timeout`, `restart`. */
const actionName = ({ name, process }: Action): string => (process ? `${process.name}.${name}` : name);

/** How often each action was taken, by name. */
export function takenByName({ path, fitted }: Conformance): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const action of fitted.whole.actions) {
    const name = actionName(action);
    counts.set(name, (counts.get(name) ?? 0) + (path.taken.get(action.id) ?? 0));
  }
  return counts;
}

/** Characters of a guard that are shown. */
const longestGuard = 40;

/**
 * Actions of the processes that the log never exercises. Of several with one name, each counts by itself: they are told
 * apart by their guards.
 */
export function neverTaken(conformance: Conformance): readonly string[] {
  const { path, fitted } = conformance;
  const byName = takenByName(conformance);
  const own = fitted.whole.actions.filter(({ kind }) => !environment.has(kind));
  const names = own.flatMap((action) => {
    if ((path.taken.get(action.id) ?? 0) > 0) return [];
    const name = actionName(action);
    if (byName.get(name) === 0) return [name];
    const guard = action.guard && spanText(action.guard.span).replace(/\s+/g, " ");
    if (guard === undefined) return [`${name} without a guard`];
    return [`${name} when ${guard.length > longestGuard ? `${guard.slice(0, longestGuard - 1)}…` : guard}`];
  });
  return [...new Set(names)];
}

/** Names of the log that stand for nothing in the model, with the line of the first. */
export function unmapped({
  survey,
  fitted,
  attempt,
}: Conformance): readonly { readonly action: string; readonly count: number; readonly line: number }[] {
  const known = new Set(fitted.whole.actions.map(({ name }) => name));
  const mapped = attempt.moves.around.matcher.mappedEvents();
  return [...survey.actions]
    .filter(([action]) => !known.has(action) && !mapped.has(action))
    .map(([action, { count, line }]) => ({ action, count, line }));
}
