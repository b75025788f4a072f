/** Says, for each order of calls that overlap or are pending, where it departs from what the system did. */
import { groupBy } from "../../base/support/index.ts";
import { differences, valueFormatter } from "../../checker/counterexample/index.ts";
import type { Value } from "../../checker/interpreter/index.ts";
import type { Type } from "../../language/ir/index.ts";
import { type Call, callText } from "./calls.ts";
import { slotName } from "./model-interface.ts";
import { agrees, eventsText, type Observation, type Observed, observedText, Unreadable } from "./observation.ts";
import { type MadeCall, wrongAnswerIn, wrongTimingIn } from "./orders.ts";
import type { Positions } from "./positions.ts";
import type { Candidate } from "./transitions.ts";

const maxOrders = 8;

/** The name of each call of an overlap, by its start. */
export const letterOf = (at: number): string => "abc"[at]!;

/** Returns lines such as `a, b: b would answer 3, not 2`. */
export function orderReasons(
  ends: readonly Candidate[],
  made: readonly MadeCall[],
  { view, events }: Observation,
  positions: Positions,
  settle: number | undefined,
): readonly string[] {
  const { machine, binding } = positions;
  const nameOf = (call: Call): string => {
    const at = made.findIndex((one) => one.call === call);
    return at >= 0 && made.length > 1 ? letterOf(at) : `${at < 0 ? "the pending " : ""}${callText(call, machine)}`;
  };
  const contrast = (expected: Value, observed: Observed, type: Type): string =>
    `${observedText(expected, type, machine)}, not ${observedText(observed, type, machine)}`;

  /** The differences from what the system did, with the most telling first. */
  function differencesIn(end: Candidate): readonly string[] {
    const wrong = wrongAnswerIn(end, made);
    const answers = wrong
      ? [
          `${nameOf(wrong.made.call)} would answer ${contrast(wrong.expected!, wrong.made.answer, wrong.made.call.handled.answer!.type)}`,
        ]
      : [];
    const shown = positions.outcomesOf([end])[0]!.view.flatMap((expected, at) => {
      if (!view || agrees(view[at], expected)) return [];
      const [slot, observed] = [binding.compared[at]!, view[at]!];
      const [name, { type }] = [slotName(slot, machine.model), slot.variable];
      const [part] =
        observed instanceof Unreadable ? [] : differences(type, expected!, observed, name, valueFormatter(machine));
      const [, path, from, to] = /^([^"]*?): ([^"]*) → ([^"]*)$/.exec(part ?? "") ?? [];
      return path ? `${path} would be ${from}, not ${to}` : `${name} would be ${contrast(expected!, observed, type)}`;
    });
    const emitted = positions.transitions.eventsOf(end);
    const isEmitted = !events || positions.transitions.areEvents(events, emitted);
    const texts = isEmitted ? [] : [emitted, events].map((some) => eventsText(some, binding, machine));
    return [...answers, ...shown, ...(isEmitted ? [] : [`the events would be ${texts.join(", not ")}`])];
  }

  // If no order gives the answers, it does not matter which pending calls follow the last one.
  const orderOf = ({ effects }: Candidate): string => {
    const last = view ? effects.length : effects.findLastIndex(({ call }) => made.some((one) => one.call === call));
    return (
      effects
        .slice(0, last + 1)
        .map(({ call }) => nameOf(call))
        .join(", ") || "none"
    );
  };
  const orders = groupBy(ends, orderOf);
  const lines = [...orders].flatMap(([order, same]) => {
    const [nearest] = same.map(differencesIn).sort((one, other) => one.length - other.length);
    const timing = wrongTimingIn(same[0]!, made, settle);
    // An order that real time excludes is worth a line only if nothing else is wrong with it.
    if (!nearest![0])
      return `${order}: ${nameOf(timing!.early.call)} had returned before ${nameOf(timing!.late.call)} started`;
    return timing ? [] : `${order}: ${nearest![0]}`;
  });
  const left = lines.length - maxOrders;
  return left > 1 ? [...lines.slice(0, maxOrders), `${left} more orders fail too`] : lines;
}
