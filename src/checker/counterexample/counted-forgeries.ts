/** Lists the forged messages that a step or a formula relies on through `sent`. No step sends or receives them. */
import { cached } from "../../base/support/index.ts";
import type { Envelope, Forged, Label, Machine, Question, State, Step } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { inspectorOf } from "./inspector.ts";
import { arrow, patternText } from "./text/label.ts";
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
const known = new WeakMap<Label, { readonly before: State; readonly forgeries: readonly Forged[] }>();

function neededBy(label: Label, before: State, machine: Machine): readonly Forged[] {
  if (!canCountForgeries(machine)) return [];
  if (known.get(label)?.before !== before)
    known.set(label, { before, forgeries: inspectorOf(machine).forgeriesOfStep(label, before) });
  return known.get(label)!.forgeries;
}

export const forgeriesOfStep = (label: Label, before: State, machine: Machine): readonly CountedForgery[] =>
  formatted(neededBy(label, before, machine), machine);

/**
 * Maps each step that counts forgeries to the steps that sent the honest messages that it also needs. `failing` is a
 * step that fails after the end of `trace`.
 */
export function countedSends(trace: Trace, machine: Machine, failing?: Label): ReadonlyMap<number, readonly number[]> {
  const found = new Map<number, readonly number[]>();
  if (!canCountForgeries(machine)) return found;
  const [show, texts, sentIn] = [valueFormatter(machine), new Map<Envelope, string>(), new Map<string, number>()];
  const key = (envelope: Envelope) => cached(texts, envelope, () => arrow(envelope, [envelope.to], show));
  const steps: readonly Omit<Step, "target">[] = failing ? [...trace.steps, { label: failing, sent: [] }] : trace.steps;
  for (const [at, { label, sent }] of steps.entries()) {
    const before = stateAt(trace, at);
    const forgeries = neededBy(label, before, machine);
    if (forgeries.length > 0) {
      const needed = inspectorOf(machine).sendsOfStep(label, before, forgeries, (one) => sentIn.get(key(one)));
      found.set(
        at + 1,
        needed.toSorted((a, b) => a - b),
      );
    }
    for (const { envelope, dropped } of sent) if (!dropped) sentIn.set(key(envelope), at + 1);
  }
  return found;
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
