/** Finds the messages that a run which stops has sent but never received, and what blocks their handlers at its end. */
import { groupBy } from "../../base/support/index.ts";
import type { Envelope, Machine, State } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import { sameEnvelope } from "./match.ts";
import { messagesOn } from "./model-traffic.ts";
import { oneLine } from "./text/expressions.ts";
import { arrow, messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface UnreadMessage {
  /** The step that sent it. */
  readonly step: number;
  /** For example, `s2 ─Ack{epoch: 0}→ s1`. */
  readonly text: string;
  readonly to: string;
  readonly reason: string;
}

/** Returns the latest first. */
export function unreadMessages(trace: Trace, machine: Machine): readonly UnreadMessage[] {
  const [state, show] = [lastState(trace), valueFormatter(machine)];
  const traffic = groupBy(messagesOn(trace, machine), ({ from, to, text }) => `${from} ${to} ${text}`);
  const found = new Map<string, UnreadMessage>();
  for (const { id, discipline } of machine.model.networks)
    for (const { envelope } of state.envelopes(id)) {
      const { from, to } = envelope;
      const copies = traffic.get(`${from} ${to} ${messageText(envelope, show)}`) ?? [];
      if (discipline === "set" && copies.some(({ fate }) => fate === "received")) continue;
      const step = copies.find(({ origin, fate }) => origin === "sent" && fate === "in flight")?.begin;
      if (!step) continue;
      const [text, reason] = [arrow(envelope, [to], show), refusalOf(envelope, state, machine)];
      if (reason) found.set(text, { step, text, to, reason });
    }
  return [...found.values()].sort((a, b) => b.step - a.step);
}

/** Empty if the message can be received, has no handler, or only waits behind another one. */
function refusalOf(envelope: Envelope, state: State, machine: Machine): string {
  const { message, to: self } = envelope;
  const attempts = machine.model.actions
    .filter(({ receives, dropsReply }) => receives?.message === message && !dropsReply)
    .map((action) =>
      machine.take(state, { action, self, envelope: (one) => sameEnvelope(one, envelope), forgeries: [] }),
    );
  if (attempts.some(({ steps, cut }) => steps.length + cut > 0)) return "";
  const refusals = attempts.flatMap((one) => one.refusals).filter(({ formula, label }) => formula ?? label.envelope);
  return [...new Set(refusals.map(({ reason }) => oneLine(reason)))].join(", and ");
}
