/** Finds the step that sent a message, so that a later step can refer to it instead of repeating its fields. */

import type { Envelope, Machine } from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";
import { messagesOn } from "./model-traffic.ts";
import { messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

/**
 * Returns a function from a message that `step` receives, loses or duplicates to the step that sent it. Its result is
 * undefined if the message is older than the trace, or if that step sent another one that differs only in its fields.
 */
export function sendingSteps(trace: Trace, machine: Machine): (envelope: Envelope, step: number) => number | undefined {
  const show = valueFormatter(machine);
  const all = messagesOn(trace, machine);
  const key = (step: number | undefined, from: string, to: string, text: string) => `${step} ${from} ${to} ${text}`;
  const firstBegins: number[] = [];
  const origins = new Map<string, number>();
  for (const { from, to, text, origin, original, begin, end } of all) {
    const first = original === undefined ? begin : firstBegins[original]!;
    firstBegins.push(first);
    if (origin === "doubled") origins.set(key(begin, from, to, text), first);
    if (end !== begin) origins.set(key(end, from, to, text), first);
  }
  return (envelope, step) => {
    const { from, to, message } = envelope;
    const text = messageText(envelope, show);
    // A set network keeps the first copy, and a later send changes nothing.
    const first =
      machine.model.networks[message.network]!.discipline === "set"
        ? all.find((one) => one.origin === "sent" && one.from === from && one.to === to && one.text === text)?.begin
        : origins.get(key(step, from, to, text));
    if (!first) return undefined;
    const isAmbiguous = trace.steps[first - 1]!.sent.some(
      ({ envelope: other }) =>
        other.message === message && other.from === from && other.to === to && messageText(other, show) !== text,
    );
    return isAmbiguous ? undefined : first;
  };
}
