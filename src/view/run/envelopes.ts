/** What becomes of each envelope along a trace, by the discipline of its network. */
import {
  type Envelope,
  type ImmutableMap,
  type Label,
  List,
  type Machine,
  type State,
  type Value,
  type Variant,
} from "../../interpreter/index.ts";
import type { Model } from "../../ir/index.ts";
import { messageText, sameEnvelope, shower, stateAt, type Trace } from "../../trace/index.ts";
import type { MessageData } from "./data.ts";
import { type Addressed, Traffic } from "./traffic.ts";

export function messagesOn(trace: Trace, machine: Machine): readonly MessageData[] {
  const { model } = machine;
  const show = shower(machine);
  const traffic = new Traffic();
  const addressed = (envelope: Envelope): Addressed => {
    const { from, to, message } = envelope;
    return { from, to, name: message.name, text: messageText(envelope, show) };
  };
  const networkOf = ({ message }: Envelope) => model.networks[message.network]!;
  const holdsOnce = (envelope: Envelope) => ["set", "synchronous"].includes(networkOf(envelope).discipline);
  /** Where a network holds a message once, however often it was sent, all sendings end together. */
  const remove = (envelope: Envelope, step: number, fate: "received" | "lost", skipped = 0) => {
    do traffic.end(addressed(envelope), step, fate, skipped);
    while (holdsOnce(envelope) && traffic.isFlying(addressed(envelope)));
  };

  for (const { envelope, count } of model.networks.flatMap(({ id }) => trace.initial.envelopes(id)))
    for (let copy = 0; copy < count; copy++) traffic.send(addressed(envelope), 0);
  for (const [index, { label, sent, target }] of trace.steps.entries()) {
    const [step, before] = [index + 1, stateAt(trace, index)];
    const { envelope, action } = label;
    if (action.kind === "round") {
      const networks = model.networks.filter(({ discipline }) => discipline === "synchronous");
      for (const { envelope } of networks.flatMap(({ id }) => before.envelopes(id)))
        remove(envelope, step, isAway(envelope.to, before, model) ? "lost" : "received");
      for (const forged of forgedInRound(label, model)) traffic.pass(addressed(forged), step, "received", "forged");
    } else if (envelope) {
      const skipped = networkOf(envelope).discipline === "fifo" ? equalInFront(envelope, before, target) : 0;
      if (label.forged) traffic.pass(addressed(envelope), step, "received", "forged");
      else if (action.kind === "handler") traffic.end(addressed(envelope), step, "received");
      else if (action.kind === "loss") remove(envelope, step, "lost", skipped);
      else if (!holdsOnce(envelope)) traffic.double(addressed(envelope), step, skipped);
    }
    for (const { envelope, dropped } of sent) {
      if (dropped) traffic.pass(addressed(envelope), step, "dropped");
      else if (networkOf(envelope).handshake) traffic.pass(addressed(envelope), step, "received");
      else traffic.send(addressed(envelope), step);
    }
  }
  return traffic.messages();
}

/** A fault may befall any place of a queue, and its label does not say which: the first difference does. */
function equalInFront(befallen: Envelope, before: State, after: State): number {
  const queues = (state: State) => state.envelopes(befallen.message.network).map(({ envelope }) => envelope);
  const [old, now] = [queues(before), queues(after)];
  let at = 0;
  while (at < old.length && sameEnvelope(old[at], now[at])) at++;
  while (sameEnvelope(old[at - 1], befallen)) at--;
  return old.slice(0, at).filter((envelope) => sameEnvelope(envelope, befallen)).length;
}

/** Who is down or paused misses a round. */
const isAway = (member: string, state: State, { variables }: Model): boolean =>
  variables.some(
    (variable) =>
      (variable.role === "up" || variable.role === "paused") &&
      variable.process?.members.includes(member) &&
      state.get(variable, member) === (variable.role === "paused"),
  );

/** In a round, what a byzantine process sends is a pick: `Vote from p1 to p2`. */
const forgedInRound = ({ picks }: Label, { messages }: Model): readonly Envelope[] =>
  picks.flatMap(({ name, value }) => {
    const [, called, from = "", to = ""] = /^(\S+) from (\S+) to (\S+)$/.exec(name) ?? [];
    const message = messages.find((one) => one.name === called);
    const content = message && ((value as Variant).arguments.get(0) as ImmutableMap<string, Value> | undefined);
    return content ? { message, from, to, fields: List(message.fields.map((field) => content.get(field.name)!)) } : [];
  });
