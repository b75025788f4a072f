/**
 * Helpers shared by the text and JSON reports of a log: names for log entries, and the actions that were never taken.
 */

import {
  actionName,
  type Conformance,
  type ConformancePhase,
  type InvariantReport,
  type Item,
  isIgnored,
  type Mapping,
  type SearchNode,
  type Stop,
  untakenActionNames,
} from "../../../../traces/logs/index.ts";
import type { Merged } from "../../../../traces/logs/merge/index.ts";
import type { Omission } from "../../checks/checked.ts";
import type { Warning } from "../../checks/warnings.ts";
import type { Verbosity } from "../../summary/facts.ts";
import { moreMemoryAdvice } from "../../verdict/memory-advice.ts";
import { mergeNotes } from "./skipped-lines.ts";

export interface ConformanceReport {
  /** The file of the log, or the first of its files. */
  readonly path: string;
  readonly merged?: Merged | undefined;
  readonly conformance: Conformance;
  readonly mapping: Mapping;
  /** The time limit, in seconds. */
  readonly maxTime?: number | undefined;
  /** The warnings that fail the run, apart from those about the log, such as one about its model. */
  readonly failing?: readonly Warning[];
}

export interface LogWording extends Verbosity {
  /** The command that repeats the check. */
  readonly again?: string | undefined;
}

const phaseTexts: Readonly<Record<ConformancePhase, string>> = {
  loading: "while loading the model",
  reading: "while reading the log",
  fitting: "while fitting the model's bounds to the log",
  search: "during the search",
  invariants: "while evaluating invariants",
  explanation: "while explaining the rejection",
  remedies: "while searching for changes that would make the log conform",
};

/** Says why and when a check stopped: `the time limit of 5 s was reached during the search`. */
export function stopText({ limit, phase }: Stop, maxTime: number | undefined): string {
  const when = phaseTexts[phase];
  if (limit === "memory") return `memory ran out ${when}; check a shorter log, or ${moreMemoryAdvice()}`;
  if (limit === "interrupted") return `interrupted ${when}`;
  return `the time limit${maxTime === undefined ? "" : ` of ${maxTime} s`} was reached ${when}`;
}

export const inputNotes = ({ conformance, merged }: ConformanceReport): readonly string[] => [
  ...(merged ? mergeNotes(merged) : []),
  ...conformance.survey.notes,
];

/** The `line` of a JSON result, with its `file` if the log has several. */
export const lineFields = (
  origins: Conformance["origins"],
  line: number,
): { readonly line: number; readonly file?: string } => (origins.isMerged ? origins.placeOf(line) : { line });

/** Describes a violation: `does not hold after line 40`. */
export const violationText = ({ failure, place }: NonNullable<InvariantReport["ending"]>, log: Conformance): string =>
  `${failure ? `cannot be evaluated: ${failure.message}` : "does not hold"} after ${positionName(place, log)}`;

/** Names an entry of the log: `event 30 of s1, on Vote`. */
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

/** Names a position on the path: `line 40`, `the start`. */
export function positionName(place: SearchNode | undefined, { origins }: Conformance): string {
  const item = place?.via?.item;
  if (item) return origins.lineName(item.line);
  return place === undefined ? "the start" : "a silent step";
}

/** A model, and how often each of its actions was taken. */
type Exercised = Pick<Conformance, "fitted"> & { readonly path: Pick<Conformance["path"], "taken"> };

/** How often each action was taken, by name. */
export function takenByName({ path, fitted }: Exercised): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const action of fitted.whole.actions) {
    const name = actionName(action);
    counts.set(name, (counts.get(name) ?? 0) + (path.taken.get(action.id) ?? 0));
  }
  return counts;
}

/** Lists the process actions that the log never exercises. */
export const neverTaken = ({ path, fitted }: Exercised): readonly string[] =>
  untakenActionNames(fitted.whole.actions, ({ id }) => (path.taken.get(id) ?? 0) > 0);

/** Lists the event names in the log that map to no action of the model, each with its first line. */
export function unmapped({ origins, survey, fitted, attempt }: Conformance): readonly {
  readonly action: string;
  readonly count: number;
  readonly line: number;
  readonly file?: string;
}[] {
  const known = new Set(fitted.whole.actions.map(({ name }) => name));
  const mapped = attempt.moves.context.matcher.mappedEvents();
  return [...survey.actions]
    .filter(([action]) => !known.has(action) && !mapped.has(action))
    .map(([action, { count, line }]) => ({ action, count, ...lineFields(origins, line) }));
}

/** What the mapping leaves out of the check. */
export const mappingOmissions = ({ events, variables }: Mapping): readonly Omission[] =>
  Object.entries({ ...events, ...variables }).map(
    ([name, meaning]) => isIgnored(meaning) && [`\`${name}\``, meaning.ignore],
  );

export const silentNotes = ({ silent = {} }: Mapping): readonly string[] =>
  Object.entries(silent).map(([name, reason]) => `\`${name}\` may happen silently: ${reason}`);
