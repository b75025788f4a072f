/**
 * Postconditions that the model does not cover, because the model may always do nothing. Without them, a view change
 * would mask most omissions.
 */
import { type Call, type Effects, effectsOf } from "lockstep";
import { nullRequest, outcomeSince, type Service } from "./service.ts";
import { isSigned } from "./signatures.ts";
import type { State, Vote } from "./types.ts";

interface ReplicaCall extends Call {
  readonly before: State;
  readonly after: State;
}

/** Builds a postcondition for replica steps. `message` describes a violation. */
const replicaRule = (message: string, holds: (call: ReplicaCall) => boolean) => (call: Call) =>
  !call.input || !call.me.names.Replica || holds(call as ReplicaCall) ? undefined : `${call.me.name} ${message}`;

/**
 * Like `replicaRule`, but only for steps that change the state. Most steps handle retransmissions and change nothing.
 */
function stateChangeRule(...rule: Parameters<typeof replicaRule>) {
  const check = replicaRule(...rule);
  return (call: Call) => (call.before === call.after ? undefined : check(call));
}

const starts = ({ steps: [step] }: Call, timer: string): boolean =>
  (step?.later as Effects["timers"] | undefined)?.find(({ type }) => type === timer)?.after !== undefined;
const fits = ({ me, after }: ReplicaCall, sequence: number): boolean =>
  Math.ceil((sequence - after.checkpoint.sequence) / (2 * me.parameters.Period)) === 1;
const leads = ({ me, after }: ReplicaCall, name: string): boolean =>
  name === me.nodes.Replica[after.view % (me.peers.length + 1)];
const wanting = ({ changes }: State, least: number) => Object.values(changes).filter(({ view }) => view >= least);
const waitOf = (state: State, { me }: Call) =>
  state.active ? state.pending[0]?.request : wanting(state, state.view).length >= 2 * me.parameters.F;

export const contract = {
  "§2: messages that may be lost are retransmitted": (call: Call) => {
    const { me, input, before } = call;
    if (!["start", "restart", "resend"].includes(input?.type)) return undefined;
    const expected = before.open
      ? Object.keys(before.open).length
      : before.outbox.length + Math.sign(before.checkpoint.sequence);
    const holds = starts(call, "resend") && call.steps.flatMap(({ send = [] }) => send).length >= expected;
    return holds ? undefined : `${me.name} stops retransmitting`;
  },

  "§4.1: the client sends requests and replies immediately": (call: Call) => {
    const { me, before, after } = call;
    if (!before?.open || call.input.type === "resend" || before === after) return undefined;
    const change = Math.abs(Object.keys(after.open).length - Object.keys(before.open).length);
    const holds =
      change === 0
        ? call.input.type === "Reply" && after.believed === before.believed
        : change === 1 && effectsOf(call).sent.some(({ request, timestamp }) => request ?? timestamp !== undefined);
    return holds ? undefined : `${me.name} does not act on a request`;
  },

  "§4.1: the client tracks every request that it sends": (call: Call) =>
    call.input?.type === "invoke" &&
    effectsOf(call).sent.some(({ request }) => request && !(request in call.after.open))
      ? `${call.me.name} will ignore the replies`
      : undefined,

  "§4.1, §4.3: executed requests are remembered after a restart or a state transfer": ({ me, before, after }: Call) => {
    if (!me.names.Replica || before?.executed === after.executed) return undefined;
    const { checkpoint, committed, executed, service }: State = after;
    const [, outcomes]: Service = JSON.parse(checkpoint.snapshot);
    const since = Object.entries(committed).flatMap(([at, request]) => (Number(at) <= executed ? [request] : []));
    const holds = [...outcomes.map(([, [request]]) => request), ...since].every(
      (request) => request === nullRequest || outcomeSince(service, request),
    );
    return holds ? undefined : `${me.name} may execute a request twice`;
  },

  "§4.2: logging a vote does not displace other votes": stateChangeRule(
    "loses votes",
    ({ input: { type }, before, after, steps }) => {
      // Votes are dropped only when they complete a quorum, and that step writes to disk.
      if (!(type in before.votes) || steps[0]?.store) return true;
      return Object.keys(before.votes[type as Vote]).every((sequence) => sequence in after.votes[type as Vote]);
    },
  ),

  "§4.2: relevant messages are logged": replicaRule("ignores a message", (call) => {
    const { input, before, after, steps } = call;
    const { type, from, view = after.view, sequence, request, signature } = input;
    if (type === "RequestMessage")
      return after.pending.filter((one) => one.request === request).length === 1 || steps.some(({ send }) => send);
    if (before !== after || view !== after.view || !fits(call, sequence)) return true;
    if (type === "PrePrepare")
      return (
        !after.active ||
        sequence in after.preprepared ||
        !leads(call, from) ||
        !isSigned(signature, "client", [request])
      );
    const isDone =
      type === "Prepare" ? after.prepared[sequence]?.view === view : type === "Commit" && sequence in after.committed;
    return isDone || type === "StateTransfer" || after.votes[type as "Commit"][sequence]?.[from] === signature;
  }),

  "§4.2, §4.4: a replica proceeds as soon as it can": replicaRule("does not take an enabled step", (call) => {
    const { me, input, before, after } = call;
    const { view, preprepared, committed, votes, outbox, checkpoint, executed } = after;
    if ((before === after && input.type !== "proceed") || starts(call, "proceed")) return true;
    const others = 2 * me.parameters.F;
    const hasQuorum = outbox.some((own) => {
      if (own.type !== "Prepare" && own.type !== "Commit" && own.type !== "Checkpoint") return false;
      const heard = votes[own.type][own.sequence];
      if (!heard) return false;
      const alike = Object.entries(heard).filter(
        ([name, signature]) =>
          signature === own.signature.replace(me.name, name) && !(own.type === "Prepare" && leads(call, name)),
      );
      return alike.length + Number(own.type === "Prepare") >= others;
    });
    const couldLead = (ordered = Object.values(preprepared)) =>
      after.active
        ? after.pending.some(({ request }) => !ordered.includes(request)) &&
          fits(call, checkpoint.sequence + ordered.length + 1)
        : wanting(after, view).filter((one) => one.view === view && one.stable <= checkpoint.sequence).length >= others;
    return !(
      hasQuorum ||
      executed + 1 in committed ||
      (leads(call, me.name) && couldLead()) ||
      2 * wanting(after, view + 1).length > others
    );
  }),

  "§4.3: exactly the obsolete messages are discarded": stateChangeRule("has an incorrect log", (call) => {
    const { before, after } = call;
    const isOld = (one: object) =>
      ("sequence" in one && Number(one.sequence) <= after.checkpoint.sequence) ||
      ("view" in one && one.view !== after.view);
    return (
      after.executed >= before.executed &&
      !after.outbox.some(isOld) &&
      (before.outbox === after.outbox ||
        before.outbox.every((one) => isOld(one) || after.outbox.some(({ type }) => type === one.type))) &&
      Object.values(after.votes).every((votes) =>
        Object.keys(votes).every((sequence) => fits(call, Number(sequence))),
      ) &&
      (before.executed === after.executed ||
        after.pending.length === before.pending.filter(({ request }) => !outcomeSince(after.service, request)).length ||
        call.input.type === "RequestMessage")
    );
  }),

  "§4.2, §4.4: votes that can no longer count are not kept": stateChangeRule(
    "keeps an obsolete vote",
    ({ input, before, after }) => {
      if (["Prepare", "Commit"].includes(input.type) && input.view !== before.view) return false;
      if (input.type === "ViewChange" && input.view < before.view) return false;
      const { view, active, votes, prepared, committed, changes } = after;
      const isOpen = (type: "Prepare" | "Commit", isDecided: (sequence: number) => boolean) =>
        Object.keys(votes[type]).every((sequence) => view === before.view && !isDecided(Number(sequence)));
      return (
        isOpen("Prepare", (sequence) => prepared[sequence]?.view === view) &&
        isOpen("Commit", (sequence) => sequence in committed) &&
        Object.values(changes).every(
          (one) => (!active || one.view > view) && Object.values(one.prepared).every(({ view }) => view < one.view),
        )
      );
    },
  ),

  "§4.4: a new view starts at min-s": stateChangeRule("may reassign a sequence number", ({ after }) =>
    after.outbox.every(
      (one) =>
        one.type !== "NewView" || Object.values(one.changes).every(({ stable }) => stable <= after.checkpoint.sequence),
    ),
  ),

  "sent messages are persisted": replicaRule("persists too much or too little", ({ before, after, steps }) => {
    const written = steps[0]?.store;
    if (written && Object.keys(written).length === 0) return false;
    const { outbox = before.outbox, votes, view } = written ?? {};
    return outbox.length === after.outbox.length && !votes && view !== before.view;
  }),

  "§4.5.2: the view-change timer runs while a replica is waiting": replicaRule(
    "suspects the primary too early or too late",
    (call) => {
      const { input, before, after } = call;
      const [was, is] = [waitOf(before, call), waitOf(after, call)];
      const stays = before.view === after.view;
      if (input.type === "suspect" && was) {
        if (2 * (before.waited + 1) < 2 ** before.attempts)
          return starts(call, "suspect") && (after.waited === before.waited + 1 || !stays || was !== is);
        return !stays && (after.attempts === before.attempts + 1 || after.executed > before.executed);
      }
      if (!stays && wanting(before, after.view).length < call.me.parameters.F) return false;
      if (after.executed > before.executed && input.type !== "StateTransfer" && after.attempts > 0) return false;
      const isNew = Boolean(is) && (was !== is || !stays);
      return starts(call, "suspect") === isNew && (!isNew || after.waited === 0) && after.attempts <= before.attempts;
    },
  ),
};
