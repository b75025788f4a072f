/**
 * Postconditions for what the model leaves open: when a server may abandon its leader, its timers, and its replies to
 * clients.
 */
import { type Call, effectsOf } from "lockstep";
import type { Command } from "./store.ts";
import type { Process, State } from "./types.ts";

interface Step extends Call, ReturnType<typeof effectsOf> {
  readonly before: State;
  readonly input: Parameters<Process["step"]>[1];
  readonly after: State;
}

/** All rules are checked on one call before the next, so the effects of the latest call are cached. */
let last: { readonly call: Call; readonly step: Step } | undefined;

/**
 * Builds a rule that compares what a step did with what was expected. `does` is the verb phrase of its error message.
 */
const comparing = (does: string, compare: (step: Step) => readonly [done: unknown, due: unknown]) => (call: Call) => {
  if (!call.input) return undefined;
  if (last?.call !== call) last = { call, step: Object.assign(effectsOf(call), call) as Step };
  const [done, expected] = compare(last.step);
  return String(done) === String(expected) ? undefined : `${call.me.name} ${does} [${done}], expected [${expected}]`;
};

export const contract = {
  "§IV: a server adopts a leader, and abandons it only for a valid reason": comparing("follows", (step) => {
    const { me, before, input, after } = step;
    if (before.leader) return [after.leader, mayAbandonLeader(step) ? null : before.leader];
    if (input.type === "follow" && input.other !== me.name) return [after.leader, input.other];
    return [after.leader, input.type === "lead" ? me.name : input.type === "Ping" ? input.from : null];
  }),

  "§IV: a leader sends its heartbeat to every peer": comparing("sends heartbeats to", (step) => [
    step.sent.flatMap(({ type, to }) => (type === "Ping" ? to : [])),
    step.input.type === "heartbeat" && step.before.leadership ? step.me.peers : [],
  ]),

  "§IV: every wait has a timer": comparing("starts the timers", (step) => {
    const { before, input, after, sent, timers } = step;
    const isNew = before.leader !== after.leader || input.type.endsWith("start");
    const isHeard = input.type === "Ping" ? sent.length > 0 : hearsQuorum(step);
    const expected = [
      after.leader && (isNew || isHeard || advancesHandshake(step)) && "giveUp silence",
      after.leadership && (isNew ? "heartbeat 0" : input.type === "heartbeat" && "heartbeat heartbeat"),
      !after.leader && isNew && "lead election",
    ];
    return [timers.map(({ type, after }) => `${type} ${after}`).sort(), expected.filter(Boolean)];
  }),

  "l.1.1, l.2.1: a leader proposes its epoch, and itself, to a quorum": comparing(
    "counts a group (including itself) of size",
    (step) =>
      step.after.leadership && advancesHandshake(step)
        ? [step.sent.length + 1, Math.floor(step.me.nodes.Server.length / 2) + 1]
        : [0, 0],
  ),

  "§IV: a leader must hear from a new quorum to renew its timeout": comparing("has heard from", (step) => [
    step.after.leadership?.alive ?? [],
    step.after.leadership && !hearsQuorum(step) ? aliveIn(step) : [],
  ]),

  "a client gets its result or a redirect to the leader, or its command is proposed": comparing("answers", (step) => [
    step.sent.flatMap(({ type, to, sequence, leader }) => (sequence ? [[type, to, sequence, leader]] : [])),
    expectedReplies(step),
  ]),

  "a `done` reply includes the result": comparing("omits the result in its reply to", ({ sent }) => [
    sent.flatMap(({ type, to, result }) => (type === "done" && !result ? to : [])),
    [],
  ]),

  "l.3.1: a primary proposes a new command exactly once": comparing(
    "extends its history by",
    ({ before, input, after }) =>
      input.type === "propose"
        ? [after.history.length - before.history.length, Number(isPrimary(before) && !isDone(before, input.value))]
        : [0, 0],
  ),

  "§IV: persistent state is saved in one write, before any message is sent": comparing("writes", (step) => [
    step.steps.flatMap(({ store, append }, at) => (store || append ? (at === 0 ? "first" : "later") : [])),
    advancesHandshake(step) || step.before.history.length !== step.after.history.length ? ["first"] : [],
  ]),
};

/** Whether the step promises an epoch or accepts a leader. */
const advancesHandshake = ({ before, after }: Step) =>
  before.acceptedEpoch !== after.acceptedEpoch || (before.phase === "Discovery" && after.phase === "Synchronization");
const isPrimary = ({ leadership, phase }: State) => leadership !== null && phase === "Broadcast";
const isDone = ({ store }: State, { client, sequence }: Command) => store.sessions.get(client)?.sequence === sequence;

function mayAbandonLeader({ before: { leader, leadership, phase, acceptedEpoch, history }, input }: Step): boolean {
  if (input.type === "giveUp") return true;
  if (input.type === "CEpoch") return Boolean(leadership?.best) && input.epoch > acceptedEpoch;
  if (input.from !== leader || phase === "Discovery" || !("epoch" in input)) return false;
  const isOwn = input.epoch === acceptedEpoch;
  if (input.type === "Ping") return phase === "Broadcast" && (!isOwn || input.proposed > history.length);
  if (input.type === "Commit") return isOwn && input.upTo > history.length;
  const accepted = history.filter(({ epoch }) => epoch === acceptedEpoch).length;
  return input.type === "Propose" && isOwn && input.transaction.counter > accepted + 1;
}

function aliveIn({ me, before: { leadership, acceptedEpoch }, input }: Step): readonly string[] {
  const counts = input.type === "Ack" && input.epoch === acceptedEpoch && input.from in (leadership?.accepted ?? {});
  return me.peers.filter((peer) => leadership?.alive.includes(peer) || (counts && peer === input.from)).sort();
}

const hearsQuorum = (step: Step) => step.input.type === "Ack" && 2 * aliveIn(step).length >= step.me.peers.length;

function expectedReplies({ before, input, after }: Step): readonly unknown[] {
  const done = ({ client, sequence }: Command) => ["done", client, sequence, null];
  if (input.type === "propose") {
    const { value } = input;
    if (isDone(before, value)) return [done(value)];
    return isPrimary(before) ? [] : [["notPrimary", value.client, value.sequence, before.leader]];
  }
  // The primary replies for each command that it proposed and now delivers, unless the client has already issued a
  // later one.
  return (isPrimary(before) ? after.history.slice(before.delivered, after.delivered) : []).flatMap(({ value }, at) => {
    const earlier = after.history.slice(0, before.delivered + at).map((one) => one.value);
    return earlier.some(({ client, sequence }) => client === value.client && sequence > value.sequence)
      ? []
      : [done(value)];
  });
}
