/** Postconditions that the model does not cover. The model may always do nothing, and may abort at any time. */
import { type Call, effectsOf, isSame } from "lockstep";
import type { CoordinatorState } from "./coordinator.ts";

interface CoordinatorCall extends Call {
  readonly before: CoordinatorState;
  readonly after: CoordinatorState;
}

/** Builds a postcondition for one process type. `rule` returns a description of the violation, or false. */
const of =
  <Of extends Call>(kind: string, rule: (call: Of) => string | false) =>
  (call: Call) => {
    const wrong = call.input && kind in call.me.names && rule(call as Of);
    return wrong ? `${call.me.name} ${wrong}` : undefined;
  };

const sends = (call: Call, type: string) => effectsOf(call).sent.filter((message) => message.type === type);
const replies = (call: Call) => [...sends(call, "done"), ...sends(call, "refused")];
const starts = (call: Call, type: string, after: string | number) =>
  effectsOf(call).timers.some((timer) => timer.type === type && timer.after === after);
const commits = ({ before, after }: CoordinatorCall) => !isSame(before.committed, after.committed);
const aborts = (call: CoordinatorCall) => call.before.phase !== "Idle" && call.after.phase === "Idle" && !commits(call);

/**
 * The page hash, reimplemented as a polynomial. It is part of the disk format: with a different hash, existing keys
 * would not be found.
 */
const hashOf = (key: string): bigint =>
  [...key].reverse().reduce((sum, letter, at) => sum + BigInt(letter.codePointAt(0)!) * 31n ** BigInt(at), 0n) %
  2n ** 32n;

/** A condition in terms of JavaScript's operators. The model sees only the order that the code computed. */
function holds(value: number, operator: string, operand: number): boolean {
  if (isSame(value, operand)) return ["==", "<=", ">="].includes(operator);
  const isOrdered = ["number", "string"].some((type) => typeof value === type && typeof operand === type);
  return operator === "!=" || (isOrdered && operator[0] === (value < operand ? "<" : ">"));
}

export const contract = {
  "a transaction reports whether its conditions hold": of("Coordinator", (call: CoordinatorCall) => {
    if (!commits(call)) return false;
    const { where = [], expect = {} } = call.before.queue[0]!.transaction;
    const values = new Map(Object.values(call.before.copies).flatMap(({ entries }) => entries ?? []));
    const met =
      where.every(([key, operator, operand]) => holds(values.get(key) as number, operator, operand as number)) &&
      Object.entries(expect).every(([key, value]) => isSame(values.get(key), value));
    return sends(call, "done")[0]?.met === !met && `reports that the conditions are ${met ? "not met" : "met"}`;
  }),

  "a copy contains only keys that belong to its page": of("Store", (call) => {
    const [copy] = sends(call, "Copy");
    const belongs = ([key]: [string]) => copy!.page === `p${(hashOf(key) % BigInt(call.me.parameters.Pages)) + 1n}`;
    return copy !== undefined && !copy.entries?.every(belongs) && `sends keys that do not belong to ${copy.page}`;
  }),

  "a late vote is answered only if its store is in doubt": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input } = call;
    const isLate = input.type === "Vote" && (before.phase === "Idle" || input.attempt !== before.attempt);
    return isLate && sends(call, "Decision").length !== Number(input.valid) && "answers a late vote incorrectly";
  }),

  "a request is either answered from its session or queued once": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    if (input.type !== "transact") return false;
    const isAnswered = replies(call).length > 0;
    const session = before.sessions[input.from];
    const isRepeated = isSame(replies(call), [
      { type: session?.reason ? "refused" : "done", ...session, to: input.from },
    ]);
    if (session && input.sequence <= session.sequence && !isRepeated) return "does not repeat its earlier reply";
    const expected = new Set([...before.queue.map(({ client }) => client), ...(isAnswered ? [] : [input.from])]);
    if (`${after.queue.map(({ client }) => client)}` !== `${[...expected]}`)
      return `does not have the expected queue [${[...expected]}]`;
    return (
      after.attempt > before.attempt !== (before.queue.length === 0 && !isAnswered) &&
      "starts a transaction at the wrong time"
    );
  }),

  "a commit is persisted together with its result, and the result is sent": of(
    "Coordinator",
    (call: CoordinatorCall) => {
      if (!commits(call)) return false;
      const [first, ...others] = call.before.queue;
      const { type, to, ...session } = replies(call)[0] ?? {};
      const sessions = { ...call.before.sessions, [first!.client]: session };
      if (to !== first!.client || !isSame(call.steps[0]!.store?.sessions, sessions))
        return "does not persist and send the result";
      return !(isSame(call.after.queue, others) && starts(call, "begin", 0)) && "does not start the next transaction";
    },
  ),

  "§3: a transaction that fails validation or times out is restarted": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    const hasReason = input.type === "abort" || (input.valid === false && input.attempt === before.attempt);
    if (!aborts(call)) return hasReason && before.phase !== "Idle" && "does not abort";
    if (!hasReason) return "aborts without a reason";
    const [first, ...others] = before.queue;
    return (
      !(isSame(after.queue, [...others, first]) && starts(call, "begin", "backoff")) && "will not retry the transaction"
    );
  }),

  "a waiting coordinator retransmits, and eventually times out": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    const isNew = after.phase !== "Idle" && after.wanted !== before.wanted;
    const isDue = isNew || (after.phase !== "Idle" && input.type === "resend");
    const asked = sends(call, after.wanted ? "Read" : "Validate").length;
    if (asked !== (isDue ? after.awaited.length || 1 : 0)) return `sends its request to ${asked} stores`;
    if (starts(call, "resend", "resend") !== isDue) return "sets the retransmission timer incorrectly";
    return starts(call, "abort", "patience") !== isNew && "sets the abort timer incorrectly";
  }),

  "a store votes, and resends its vote while it is in doubt": of("Store", (call) => {
    const { before, input, after } = call;
    const votes = sends(call, "Vote");
    const { timers } = effectsOf(call);
    const isDue = (name: string) =>
      input.type === "Validate"
        ? name === input.from && input.attempt > before.validated[name]
        : name in after.active && (input.type === "restart" || input.coordinator === name);
    const expected = call.me.nodes.Coordinator.filter(isDue);
    if (`${votes.map(({ to }) => to)}` !== `${expected}`) return `should send votes to exactly [${expected}]`;
    const isTimed = (to: string) => timers.some(({ coordinator, after }) => coordinator === to && after === "resend");
    return votes.some(({ valid, to }) => valid && !isTimed(to)) && "will never ask for the decision";
  }),
};
