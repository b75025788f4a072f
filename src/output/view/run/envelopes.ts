/** What becomes of each envelope along a trace, by the discipline of its network. */

import { messageText, sameEnvelope, shower, type Trace } from "../../../checker/counterexample/index.ts";
import {
  type Envelope,
  type ImmutableMap,
  type Label,
  List,
  type Machine,
  type State,
  type Step,
  type Value,
  type Variant,
} from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { MessageData } from "./data.ts";
import { type Addressed, Traffic } from "./traffic.ts";

export function messagesOn({ initial, steps }: Trace, machine: Machine): readonly MessageData[] {
  const traffic = new ModelTraffic(machine);
  // The end of a log begins with messages in flight, and most of them are of no interest.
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

  follow({ label, sent, target }: Step, before: State, step: number): void {
    const { model } = this.#machine;
    const { envelope, action } = label;
    if (action.kind === "round") {
      this.endRound(before, step);
      for (const forged of forgedInRound(label, model)) this.receive(forged, step, true);
    } else if (envelope && action.kind === "handler") this.receive(envelope, step, label.forged);
    else if (envelope) {
      const skipped = this.#networkOf(envelope).discipline === "fifo" ? equalInFront(envelope, before, target) : 0;
      if (action.kind === "loss") this.#remove(envelope, step, "lost", skipped);
      else if (!this.#holdsOnce(envelope)) this.double(this.#addressed(envelope), step, skipped);
    }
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

  /** What was sent in the round before arrives now, or never. */
  endRound(before: State, step: number): void {
    const { model } = this.#machine;
    const networks = model.networks.filter(({ discipline }) => discipline === "synchronous");
    for (const { envelope } of networks.flatMap(({ id }) => before.envelopes(id)))
      this.#remove(envelope, step, isAway(envelope.to, before, model) ? "lost" : "received");
  }

  /** Where a network holds a message once, however often it was sent, all sendings end together. */
  #remove(envelope: Envelope, step: number, fate: "received" | "lost", skipped = 0): void {
    const message = this.#addressed(envelope);
    do this.end(message, step, fate, skipped);
    while (this.#holdsOnce(envelope) && this.isFlying(message));
  }

  #addressed(envelope: Envelope): Addressed {
    const { from, to, message } = envelope;
    return { from, to, name: message.name, text: messageText(envelope, shower(this.#machine)) };
  }

  #networkOf = ({ message }: Envelope) => this.#machine.model.networks[message.network]!;
  #holdsOnce = (envelope: Envelope) => ["set", "synchronous"].includes(this.#networkOf(envelope).discipline);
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
