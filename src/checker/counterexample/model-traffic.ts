/** Tracks what happens to each message along a trace, according to the discipline of its network. */

import type { Model } from "../../language/ir/index.ts";
import {
  crossesPartition,
  type Envelope,
  type ImmutableMap,
  type Label,
  List,
  type Machine,
  type State,
  type Step,
  type Value,
  type Variant,
} from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";
import { forgeriesOfStep } from "./counted-forgeries.ts";
import { sameEnvelope } from "./match.ts";
import { messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";
import { type Addressed, type MessageData, Traffic } from "./traffic.ts";

export function messagesOn({ initial, steps }: Trace, machine: Machine): readonly MessageData[] {
  const traffic = new ModelTraffic(machine);
  // The tail of a log starts with messages already in flight. Show only those that a later step uses.
  for (const { envelope, count } of machine.model.networks.flatMap(({ id }) => initial.envelopes(id))) {
    if (!steps.some(({ label }) => sameEnvelope(label.envelope, envelope))) continue;
    for (let copy = 0; copy < count; copy++) traffic.post(envelope, 0);
  }
  for (const [index, step] of steps.entries()) traffic.follow(step, steps[index - 1]?.target ?? initial, index + 1);
  return traffic.messages();
}

export class ModelTraffic extends Traffic {
  readonly #machine: Machine;

  constructor(machine: Machine) {
    super();
    this.#machine = machine;
  }

  follow({ label, sent, discarded = [], target }: Step, before: State, step: number): void {
    const { model } = this.#machine;
    const { envelope, action } = label;
    if (action.kind === "round") {
      this.endRound(before, step);
      for (const forged of forgedInRound(label, model))
        if (!crossesPartition(model, before, forged)) this.receive(forged, step, true);
    } else if (envelope && action.kind === "handler") this.receive(envelope, step, label.forged);
    else if (envelope) {
      const skipped =
        this.#networkOf(envelope).discipline === "fifo" ? equalMessagesAhead(envelope, before, target) : 0;
      if (action.kind === "loss") this.#remove(envelope, step, "lost", skipped);
      else if (!this.#holdsOnce(envelope)) this.double(this.#addressed(envelope), step, skipped);
    }
    for (const forged of forgeriesOfStep(label, before, this.#machine))
      this.pass({ ...forged, to: forged.to ?? label.self ?? forged.from }, step, "received", "forged");
    for (const lost of discarded) this.#remove(lost, step, "lost");
    for (const { envelope, dropped } of sent) this.post(envelope, step, dropped);
  }

  post(envelope: Envelope, step: number, isDropped = false): void {
    if (isDropped) this.pass(this.#addressed(envelope), step, "dropped");
    else if (this.#networkOf(envelope).handshake) this.pass(this.#addressed(envelope), step, "received");
    else this.send(this.#addressed(envelope), step);
  }

  receive(envelope: Envelope, step: number, isForged: boolean): void {
    if (isForged) this.pass(this.#addressed(envelope), step, "received", "forged");
    else this.end(this.#addressed(envelope), step, "received");
  }

  /** Delivers or loses every message that was sent in the previous round. */
  endRound(before: State, step: number): void {
    const { model } = this.#machine;
    const networks = model.networks.filter(({ discipline }) => discipline === "synchronous");
    for (const { envelope } of networks.flatMap(({ id }) => before.envelopes(id))) {
      const isLost = missesRound(envelope.to, before, model) || crossesPartition(model, before, envelope);
      this.#remove(envelope, step, isLost ? "lost" : "received");
    }
  }

  /** Ends a message. If the network stores only one copy, all sends of it end together. */
  #remove(envelope: Envelope, step: number, fate: "received" | "lost", skipped = 0): void {
    const message = this.#addressed(envelope);
    do this.end(message, step, fate, skipped);
    while (this.#holdsOnce(envelope) && this.isInFlight(message));
  }

  #addressed(envelope: Envelope): Addressed {
    const { from, to, message } = envelope;
    return { from, to, name: message.name, text: messageText(envelope, valueFormatter(this.#machine)) };
  }

  #networkOf = ({ message }: Envelope) => this.#machine.model.networks[message.network]!;
  #holdsOnce = (envelope: Envelope) => ["set", "synchronous"].includes(this.#networkOf(envelope).discipline);
}

/**
 * Counts the equal messages ahead of the one that a fault hit in a FIFO queue. The label does not record the position,
 * so it is inferred from the first difference between the queues.
 */
function equalMessagesAhead(affected: Envelope, before: State, after: State): number {
  const queues = (state: State) => state.envelopes(affected.message.network).map(({ envelope }) => envelope);
  const [old, now] = [queues(before), queues(after)];
  let at = 0;
  while (at < old.length && sameEnvelope(old[at], now[at])) at++;
  while (sameEnvelope(old[at - 1], affected)) at--;
  return old.slice(0, at).filter((envelope) => sameEnvelope(envelope, affected)).length;
}

/** Whether a member misses a round, because it is down or paused. */
const missesRound = (member: string, state: State, { variables }: Model): boolean =>
  variables.some(
    (variable) =>
      (variable.role === "up" || variable.role === "paused") &&
      variable.process?.members.includes(member) &&
      state.get(variable, member) === (variable.role === "paused"),
  );

/** Recovers the forged messages of a round, which are recorded as picks named like `Vote from p1 to p2`. */
const forgedInRound = ({ picks }: Label, { messages }: Model): readonly Envelope[] =>
  picks.flatMap(({ name, value }) => {
    const [, called, from = "", to = ""] = /^(\S+) from (\S+) to (\S+)$/.exec(name) ?? [];
    const message = messages.find((one) => one.name === called);
    const content = message && ((value as Variant).arguments.get(0) as ImmutableMap<string, Value> | undefined);
    return content ? { message, from, to, fields: List(message.fields.map((field) => content.get(field.name)!)) } : [];
  });
