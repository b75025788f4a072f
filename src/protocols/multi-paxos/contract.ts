/**
 * Postconditions for a node. The model may always do nothing, so these require the expected messages, replies and
 * timers, and the cleanup of decided slots.
 */
import { type Call, effectsOf } from "lockstep";
import type { State } from "./state.ts";

interface NodeCall extends Call {
  readonly before?: State;
  readonly after: State;
}

// Deliberately duplicated, so that a bug in the implementation's version cannot hide itself.
const numberOf = ({ me, after }: NodeCall): number =>
  (after.round - 1) * me.nodes.Server.length + Number(me.name.slice(1));
const isLeader = (call: NodeCall): boolean => call.after.phase === "Leading" && numberOf(call) >= call.after.promised;
const times = (count: number, type: string): string[] => Array(Math.max(0, count)).fill(type);

export const contract = {
  "a step sends exactly the expected messages and starts exactly the expected timers": (call: NodeCall) => {
    if (!call.before) return undefined;
    const { sent, timers } = effectsOf(call);
    const actual = [...sent.map(({ type }) => type), ...timers.map(({ after }) => `${after} timer`)].join(", ");
    const expected = expectedEffects(call, call.before).join(", ");
    return actual === expected
      ? undefined
      : `${call.me.name}: expected ${expected || "nothing"}, got ${actual || "nothing"}`;
  },

  "phase 1: a non-leader picks the next number that can win, and leads once a majority has promised": (
    call: NodeCall,
  ) => {
    const { me, before, input, after } = call;
    if (input?.type === "timeout" && !isLeader({ ...call, after: before! })) {
      const lead = numberOf(call) - Math.max(after.promised, numberOf({ ...call, after: before! }));
      if (lead <= 0 || lead > me.nodes.Server.length) return `${me.name} does not pick the next number that can win`;
    } else if (before && after.round !== before.round) return `${me.name} picks a new number unnecessarily`;
    if (input?.type !== "Promise" || after.phase !== "Preparing" || input.number !== numberOf(call)) return undefined;
    return after.promises.includes(input.from) && 2 * after.promises.length <= me.nodes.Acceptor.length
      ? undefined
      : `${me.name} does not count the promise of ${input.from}`;
  },

  "§2.3: a learner counts votes for a slot's latest proposal until a value is chosen": ({
    me,
    before,
    input,
    after,
  }: NodeCall) => {
    if (input?.type !== "Accepted" && input?.type !== "Chosen") return undefined;
    const { slot, number, from } = input;
    const [old, tally] = [before!.tallies.get(slot), after.tallies.get(slot)];
    if (after.log.has(slot))
      return tally || (after.pending.has(slot) && !before!.log.has(slot))
        ? `${me.name} keeps slot ${slot} open`
        : undefined;
    const isCounted = old && number < old.number ? tally?.number === old.number : tally?.acceptors.includes(from);
    return isCounted ? undefined : `${me.name} does not count the vote of ${from} for slot ${slot}`;
  },

  "§3: the log is executed up to its first gap": ({ me, after: { log, executed } }: NodeCall) =>
    log.has(executed + 1) || (executed !== 0 && !log.has(executed))
      ? `${me.name} has executed ${executed} slots`
      : undefined,

  "§3: a leader resends the proposals that block the log, oldest first": (call: NodeCall) => {
    if (call.input?.type !== "heartbeat") return undefined;
    const repeated = new Set<number>();
    for (const { type, slot } of effectsOf(call).sent) {
      if (type === "Accept" && call.after.pending.some((_value, other) => other < slot && !repeated.has(other)))
        return `${call.me.name} resends slot ${slot} before an older slot`;
      repeated.add(slot);
    }
    return undefined;
  },

  "a command is executed once": ({ me, before, after: { store } }: NodeCall) => {
    if (!before || before.store === store) return undefined;
    const isRepeated = before.store.sessions.some((old, client) => {
      const { sequence = 0, result } = store.sessions.get(client) ?? {};
      return sequence < old.sequence || (sequence === old.sequence && result !== old.result);
    });
    return isRepeated ? `${me.name} executes a command again` : undefined;
  },

  "a rejected client is redirected to the owner of the promised number": (call: NodeCall) => {
    const { me, input, after } = call;
    const [answer] = input?.type === "propose" ? effectsOf(call).sent : [];
    if (answer?.type !== "tryAgain" || after.promised === 0) return undefined;
    const isOwner = (after.promised - Number(answer.leader?.slice(1))) % me.nodes.Server.length === 0;
    return isOwner ? undefined : `${me.name} redirects ${answer.to} to ${answer.leader}`;
  },

  "only changed state is written to disk": ({ me, before, steps, after }: NodeCall) => {
    const fields = steps.flatMap(({ store, append }) => Object.keys({ ...store, ...append }) as (keyof State)[]);
    const same = fields.find((field) => before![field] === after[field]);
    return same && `${me.name} rewrites \`${same}\` although it is unchanged`;
  },
};

/** The expected message types and timers. The model checks the content of the messages. */
function expectedEffects(call: NodeCall, before: State): readonly string[] {
  const { me, input, after } = call;
  const { Server, Acceptor } = me.nodes;
  const waiting = me.names.Server ? ["election timer"] : [];
  const leading = (proposals: number) => [
    ...times(proposals * Acceptor.length, "Accept"),
    ...times(Server.length - 1, "Heartbeat"),
    "heartbeat timer",
  ];
  switch (input.type) {
    case "start":
    case "restart":
      return waiting;
    case "timeout":
      return [...times(isLeader(call) ? 0 : Acceptor.length, "Prepare"), ...waiting];
    case "Prepare":
      return input.number > before.promised ? ["Promise", ...waiting] : [];
    case "Promise":
      return after.phase === before.phase ? [] : leading(after.pending.size);
    case "heartbeat":
      return isLeader(call) ? leading(Math.min(after.pending.size, me.parameters.Window)) : [];
    case "Heartbeat":
      if (input.number < after.promised || input.number < numberOf(call)) return [];
      return input.known > after.executed ? ["Learn", ...waiting] : waiting;
    case "propose":
      if (input.command.sequence <= (after.store.sessions.get(input.command.client)?.sequence ?? 0)) return ["done"];
      return isLeader(call) && before.next - before.executed <= me.parameters.Window
        ? times(Acceptor.length, "Accept")
        : ["tryAgain"];
    case "Accept":
      return input.number < before.promised ? [] : times(Server.length, "Accepted");
    case "Learn":
      return times(Math.min(after.executed - input.first + 1, me.parameters.Batch), "Chosen");
    default: {
      const answers = times(isLeader(call) ? after.executed - before.executed : 0, "done");
      return answers.filter((_answer, at) => after.log.get(after.executed - at) !== "NoOp");
    }
  }
}
