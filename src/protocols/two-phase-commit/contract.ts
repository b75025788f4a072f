/**
 * Postconditions for each step (Gray and Lamport 2006, §3.1). Nodes answer and carry out client requests. A prepared
 * manager votes, and repeats its vote until it learns the decision. The coordinator counts votes, decides and announces
 * the decision. The model requires none of this, because its network keeps every message, it has no clients, and it may
 * always do nothing.
 */
import { type Call, effectsOf, type Protocol } from "lockstep";
import type { Question, Vote } from "./application.ts";

/** The vote of a working manager after each kind of request. */
const voteAfterRequest: { readonly [type in Question]: Vote } = {
  prepare: "Prepared",
  chooseToAbort: "Aborted",
  outcome: "Working",
};
/** The vote of any manager after each kind of decision. */
const voteAfterDecision: { readonly [type: string]: Vote } = { Commit: "Committed", Abort: "Aborted" };

const isCoordinator = ({ me }: Call): boolean => me.nodes.Coordinator.includes(me.name);
const isQuestion = ({ input }: Call): boolean => input !== undefined && Object.hasOwn(voteAfterRequest, input.type);
const answersOf = (call: Call) => effectsOf(call).sent.filter(({ type }) => type === "outcome");
const messagesOf = (call: Call) => effectsOf(call).sent.filter(({ type }) => type !== "outcome");

/** Whether the manager must send its vote, because it has just prepared or has timed out waiting for the decision. */
const mustVote = ({ before, input, after }: Call): boolean =>
  after.vote === "Prepared" && before !== undefined && (before.vote !== "Prepared" || input.type === "inquiry");

const hasDecided = ({ before, after }: Call): boolean => before?.decision === "Open" && after.decision !== "Open";

export const contract: Protocol["contract"] = {
  "state is written to disk before any message is sent": ({ me, steps }) => {
    const firstSend = steps.findIndex((step) => effectsOf({ steps: [step] }).sent.length > 0);
    return firstSend >= 0 && effectsOf({ steps: steps.slice(firstSend + 1) }).written.length > 0
      ? `${me.name} sends a message before writing to disk`
      : undefined;
  },

  "a client request is answered with the current state": (call) => {
    const { me, input, after } = call;
    if (!isQuestion(call)) return undefined;
    const [answer, another] = answersOf(call).filter(({ to }) => to === input.from);
    if (!answer || another) return `${me.name} ${another ? "sends two replies to" : "does not reply to"} ${input.from}`;
    const known = isCoordinator(call) ? after.decision : after.vote;
    return answer.outcome === known
      ? undefined
      : `${me.name} replies ${answer.outcome} to ${input.from}, but its state is ${known}`;
  },

  "replies go only to the client that asked": (call) =>
    answersOf(call).some(({ to }) => !isQuestion(call) || to !== call.input.from)
      ? `${call.me.name} sends a reply without a matching request`
      : undefined,

  "the coordinator decides when all managers are prepared, or when it times out": (call) => {
    const { me, input, after } = call;
    if (!isCoordinator(call) || after.decision !== "Open" || !input) return undefined;
    if (input.type === "patience") return `${me.name} times out but does not decide`;
    return me.nodes.ResourceManager.every((manager: string) => after.prepared.includes(manager))
      ? `${me.name} has all votes but does not decide`
      : undefined;
  },

  "the coordinator counts each vote, and answers a late vote with the decision": (call) => {
    const { me, input, after } = call;
    if (input?.type !== "Ready") return undefined;
    if (after.decision === "Open")
      return after.prepared.includes(input.from) ? undefined : `${me.name} does not count the vote of ${input.from}`;
    return messagesOf(call).some(({ to }) => to === input.from)
      ? undefined
      : `${me.name} has decided but does not send the decision to ${input.from}`;
  },

  "a prepared manager sends its vote, and resends it after a timeout": (call) =>
    mustVote(call) && messagesOf(call).length === 0
      ? `${call.me.name} is prepared but does not send its vote`
      : undefined,

  "a manager carries out requests, and adopts the decision": (call) => {
    const { me, before, input, after } = call;
    if (isCoordinator(call) || !input) return undefined;
    if (isQuestion(call) && before.vote === "Working" && after.vote !== voteAfterRequest[input.type as Question])
      return `${me.name} is asked to ${input.type} but is ${after.vote}`;
    const decided = voteAfterDecision[input.type];
    return decided === undefined || after.vote === decided
      ? undefined
      : `${me.name} receives ${input.type} but is ${after.vote}`;
  },

  "every message is a new decision, a reply to a late vote, or a required vote": (call) => {
    const { me, input, after } = call;
    const isAsked = input?.type === "Ready" && after.decision !== "Open";
    const isExpected = (to: string) =>
      isCoordinator(call)
        ? hasDecided(call) || (isAsked && to === input.from)
        : mustVote(call) && me.nodes.Coordinator.includes(to);
    const messages = messagesOf(call);
    const needless = messages.find(({ to }) => !isExpected(to));
    if (needless) return `${me.name} sends an unexpected ${needless.type} to ${needless.to}`;
    const twice = messages.find(({ to }, at) => messages.findIndex((other) => other.to === to) < at);
    return twice && `${me.name} sends ${twice.type} to ${twice.to} twice`;
  },

  /** With presumed abort, the coordinator writes nothing when it decides to abort. */
  "only a new vote or a commit decision is written to disk, in a single write": (call) => {
    const { me, before, after } = call;
    const isNew = isCoordinator(call)
      ? hasDecided(call) && after.decision === "Committed"
      : before !== undefined && before.vote !== after.vote;
    return effectsOf(call).written.length > (isNew ? 1 : 0) ? `${me.name} rewrites unchanged state` : undefined;
  },

  "the coordinator starts a timer for the votes, and a manager in doubt starts one for the decision": (call) => {
    const [expected] = expectedTimers(call);
    return expected === undefined ||
      effectsOf(call).timers.some(({ type, after }) => type === expected && after === expected)
      ? undefined
      : `${call.me.name} does not start the timer \`${expected}\``;
  },

  "no other timer is started, and none is stopped": (call) => {
    const needless = effectsOf(call).timers.find(
      ({ type, after }) => after === null || !expectedTimers(call).includes(type),
    );
    if (!needless) return undefined;
    return `${call.me.name} ${needless.after === null ? "stops" : "starts"} the timer \`${needless.type}\` unnecessarily`;
  },
};

function expectedTimers(call: Call): readonly string[] {
  const { input, after } = call;
  if (isCoordinator(call)) return input?.type === "start" ? ["patience"] : [];
  return mustVote(call) || (input?.type === "restart" && after.vote === "Prepared") ? ["inquiry"] : [];
}
