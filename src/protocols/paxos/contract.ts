/**
 * Postconditions for a node. The model may always do nothing, so these require that the node replies, makes progress
 * when it can, and retries.
 */
import { type Call, effectsOf, isSame } from "lockstep";
import { numberOf, type State } from "./node.ts";

interface NodeCall extends Call {
  readonly before?: State;
  readonly after: State;
}

const durable = ["round", "promised", "accepted", "decided"] as const;
const isMajority = (some: readonly string[], { me }: Call): boolean => 2 * some.length > me.nodes.Acceptor.length;

export const contract = {
  /**
   * The goal and the safety property recognize acceptors and learners by these variables, and would skip a node that
   * lacks them.
   */
  "a node has the variables of its roles": ({ me: { name, names }, after }: NodeCall) =>
    "accepted" in after === "Acceptor" in names && "decided" in after === "Learner" in names
      ? undefined
      : `${name} has the variables of other roles`,

  "a query is answered with the decided value": (call: NodeCall) => {
    const { me, input, after } = call;
    const wrong = effectsOf(call).sent.find(({ type, decided }) => type === "answer" && decided !== after.decided);
    return wrong && `${me.name} does not report to ${input.from} that ${after.decided ?? "nothing"} is decided`;
  },

  "phase 1 (a): an undecided proposer proposes, and retries after a timeout": (call: NodeCall) => {
    const { me, input, after } = call;
    const isToPropose = ["start", "restart"].includes(input?.type) || (input?.type === "prepare" && !after.decided);
    const isToWait = isToPropose && me.names.Proposer !== undefined;
    const { timers } = effectsOf(call);
    if (isToWait && !timers.some(({ type, after }) => type === "prepare" && after === "patience"))
      return `${me.name} will never propose again`;
    return timers.length > Number(isToWait) ? `${me.name} starts an unnecessary timer` : undefined;
  },

  "phase 2 (a): a proposer counts promises, and proposes a value once it has a majority": (call: NodeCall) => {
    const { me, input, after } = call;
    if (after.phase !== "Preparing" || input?.type !== "Promise") return undefined;
    if (isMajority(after.promises, call)) return `${me.name} has a majority but does not propose`;
    return input.number !== numberOf(after.round, me) || after.promises.includes(input.from)
      ? undefined
      : `${me.name} does not count the promise of ${input.from}`;
  },

  "§2.3: a learner counts votes, and learns a value that a majority has accepted": (call: NodeCall) => {
    const { me, before, input, after } = call;
    if (after.decided) return after.tally && `${me.name} keeps its tally after learning the value`;
    if (input?.type !== "Accepted") return undefined;
    const { number = 0, acceptors = [] } = after.tally ?? {};
    if (
      number !== Math.max(input.number, before!.tally?.number ?? 0) ||
      (number === input.number && !acceptors.includes(input.from))
    )
      return `${me.name} does not count the votes for the latest proposal`;
    return isMajority(acceptors, call)
      ? `${me.name} has votes from a majority but has not learned the value`
      : undefined;
  },

  "phases 1 and 2: each expected message is sent exactly once, and no others are sent": (call: NodeCall) => {
    const { type, to } = expectedMessage(call);
    const { sent } = effectsOf(call);
    const missed = to.filter((one) => !sent.some((message) => message.type === type && message.to === one));
    if (missed.length > 0) return `${call.me.name} does not send the expected ${type} to ${missed[0]}`;
    const unexpected = sent.find(
      (message, at) =>
        message.type !== type || !to.includes(message.to) || sent.findIndex((other) => other.to === message.to) < at,
    );
    return unexpected && `${call.me.name} sends an unexpected ${unexpected.type} to ${unexpected.to}`;
  },

  "§2.5: only changed state is written to disk, in a single write": (call: NodeCall) => {
    const { me, before, after } = call;
    const { written } = effectsOf(call);
    if (!before) return undefined;
    const isChanged = durable.some((field) => !isSame(before[field], after[field]));
    return written.length > Number(isChanged) ? `${me.name} rewrites unchanged state` : undefined;
  },
};

/** The message type that a step must send, and its recipients. */
function expectedMessage({ me, before, input, after }: NodeCall): {
  readonly type?: string;
  readonly to: readonly string[];
} {
  const { Acceptor, Learner } = me.nodes;
  switch (input?.type) {
    case "question":
      return { type: "answer", to: [input.from] };
    case "prepare":
      return { type: "Prepare", to: after.decided ? [] : Acceptor };
    case "Prepare":
      return { type: "Promise", to: input.number > before!.promised ? [input.from] : [] };
    case "Promise":
      return { type: "Accept", to: before!.phase === "Preparing" && after.phase === "Accepting" ? Acceptor : [] };
    case "Accept":
      return { type: "Accepted", to: input.number >= before!.promised ? Learner : [] };
    default:
      return { to: [] };
  }
}
