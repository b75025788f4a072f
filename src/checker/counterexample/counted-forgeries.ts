/** Lists the forged messages that a step or a formula relies on through `sent`. No step sends or receives them. */
import type { Forged, Label, Machine, Question, State } from "../interpreter/index.ts";
import { inspectorOf } from "./inspector.ts";
import { patternText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface CountedForgery {
  readonly name: string;
  /** The message with the fields that matter: `Vote{value: 1}`. */
  readonly text: string;
  readonly from: string;
  /** Absent if any receiver would do. */
  readonly to?: string;
}

/** Both the table and the diagram ask about each step. */
const known = new WeakMap<Label, { readonly before: State; readonly forgeries: readonly CountedForgery[] }>();

export function forgeriesOfStep(label: Label, before: State, machine: Machine): readonly CountedForgery[] {
  if (!canCountForgeries(machine)) return [];
  if (known.get(label)?.before !== before)
    known.set(label, { before, forgeries: formatted(inspectorOf(machine).forgeriesOfStep(label, before), machine) });
  return known.get(label)!.forgeries;
}

export const forgeriesOf = (
  questions: readonly Question[],
  state: State,
  old: State | undefined,
  machine: Machine,
): readonly CountedForgery[] =>
  canCountForgeries(machine) ? formatted(inspectorOf(machine).forgeriesOf(questions, state, old), machine) : [];

export const forgeryText = ({ text, from, to }: CountedForgery): string =>
  `${text} from ${from}${to ? ` to ${to}` : ""}`;

/** Only a `set` network supports `sent`. */
const canCountForgeries = ({ model: { byzantine, networks } }: Machine): boolean =>
  byzantine?.forges.some(({ network }) => networks[network]!.discipline === "set") === true;

const formatted = (all: readonly Forged[], machine: Machine): readonly CountedForgery[] =>
  all.map((one) => ({
    name: one.message.name,
    text: patternText(one, valueFormatter(machine)),
    from: one.from,
    ...(one.to !== undefined && { to: one.to }),
  }));
