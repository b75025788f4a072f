/** What nodes owe beside their model, which may always wait, and abort whenever it likes. */
import { type Call, effectsOf, isSame } from "lockstep";
import type { CoordinatorState } from "./coordinator.ts";

interface CoordinatorCall extends Call {
  readonly before: CoordinatorState;
  readonly after: CoordinatorState;
}

/** A rule for the steps of one kind of node: what it has done wrong. */
const of =
  <Of extends Call>(kind: string, rule: (call: Of) => string | false) =>
  (call: Call) => {
    const wrong = call.input && kind in call.me.names && rule(call as Of);
    return wrong ? `${call.me.name} ${wrong}` : undefined;
  };

const sends = (call: Call, type: string) => effectsOf(call).sent.filter((message) => message.type === type);
const starts = (call: Call, type: string, after: string | number) =>
  effectsOf(call).timers.some((timer) => timer.type === type && timer.after === after);
const commits = ({ before, after }: CoordinatorCall) => !isSame(before.committed, after.committed);
const aborts = (call: CoordinatorCall) => call.before.phase !== "Idle" && call.after.phase === "Idle" && !commits(call);

/** Said again, as a polynomial: it is a part of the format of the disks, and with another hash no old key would be found. */
const hashOf = (key: string): bigint =>
  [...key].reverse().reduce((sum, letter, at) => sum + BigInt(letter.codePointAt(0)!) * 31n ** BigInt(at), 0n) %
  2n ** 32n;

export const contract = {
  "a copy has the keys of its page, and no others": of("Store", (call) => {
    const [copy] = sends(call, "Copy");
    const belongs = ([key]: [string]) => copy!.page === `p${(hashOf(key) % BigInt(call.me.parameters.Pages)) + 1n}`;
    return copy !== undefined && !copy.entries?.every(belongs) && `has other keys in ${copy.page}`;
  }),

  "a late vote is answered if its store is in doubt": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input } = call;
    const isLate = input.type === "Vote" && (before.phase === "Idle" || input.attempt !== before.attempt);
    return isLate && sends(call, "Decision").length !== Number(input.valid) && "answers the wrong votes";
  }),

  "a request is answered from its session, or waits its turn, once": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    if (input.type !== "transact") return false;
    const isAnswered = sends(call, "done").length > 0;
    const session = before.sessions[input.from];
    const isRepeated = isSame(sends(call, "done"), [{ type: "done", ...session, to: input.from }]);
    if (session && input.sequence <= session.sequence && !isRepeated) return "does not give the same answer again";
    const due = new Set([...before.queue.map(({ client }) => client), ...(isAnswered ? [] : [input.from])]);
    if (`${after.queue.map(({ client }) => client)}` !== `${[...due]}`) return `does not have [${[...due]}] waiting`;
    return after.attempt > before.attempt !== (before.queue.length === 0 && !isAnswered) && "begins at the wrong time";
  }),

  "a commit is recorded with its answer, which is given": of("Coordinator", (call: CoordinatorCall) => {
    if (!commits(call)) return false;
    const [first, ...others] = call.before.queue;
    const { type, to, ...session } = sends(call, "done")[0] ?? {};
    const sessions = { ...call.before.sessions, [first!.client]: session };
    if (to !== first!.client || !isSame(call.steps[0]!.store?.sessions, sessions)) return "does not record and answer";
    return !(isSame(call.after.queue, others) && starts(call, "begin", 0)) && "does not go on with the next one";
  }),

  "§3: what is not valid, or takes too long, starts again": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    const hasReason = input.type === "abort" || (input.valid === false && input.attempt === before.attempt);
    if (!aborts(call)) return hasReason && before.phase !== "Idle" && "does not abort";
    if (!hasReason) return "aborts for nothing";
    const [first, ...others] = before.queue;
    return !(isSame(after.queue, [...others, first]) && starts(call, "begin", "backoff")) && "will not try again";
  }),

  "a coordinator that waits asks again, and not for ever": of("Coordinator", (call: CoordinatorCall) => {
    const { before, input, after } = call;
    const isNew = after.phase !== "Idle" && after.wanted !== before.wanted;
    const isDue = isNew || (after.phase !== "Idle" && input.type === "resend");
    const asked = sends(call, after.wanted ? "Read" : "Validate").length;
    if (asked !== (isDue ? after.awaited.length || 1 : 0)) return `asks ${asked} stores`;
    if (starts(call, "resend", "resend") !== isDue) return "has the wrong timer to ask again";
    return starts(call, "abort", "patience") !== isNew && "has the wrong timer to give up";
  }),

  "a store votes, and again while it is in doubt": of("Store", (call) => {
    const { before, input, after } = call;
    const votes = sends(call, "Vote");
    const { timers } = effectsOf(call);
    const isDue = (name: string) =>
      input.type === "Validate"
        ? name === input.from && input.attempt > before.validated[name]
        : name in after.active && (input.type === "restart" || input.coordinator === name);
    const due = call.me.nodes.Coordinator.filter(isDue);
    if (`${votes.map(({ to }) => to)}` !== `${due}`) return `owes votes to [${due}]`;
    const isTimed = (to: string) => timers.some(({ coordinator, after }) => coordinator === to && after === "resend");
    return votes.some(({ valid, to }) => valid && !isTimed(to)) && "will never ask for the decision";
  }),
};
