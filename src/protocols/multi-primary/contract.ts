/** Postconditions for a primary. The model does not cover data or timers. */
import { type Call, effectsOf } from "lockstep";
import { idOf, type Request } from "./database.ts";
import type { State } from "./primary.ts";
import { type Write, writesOf } from "./write-log.ts";

interface PrimaryCall extends Call {
  readonly before?: State;
  readonly after: State;
}

const isStable = ({ time }: Write, { vector }: State): boolean => Object.values(vector).every((clock) => time <= clock);
const find = ({ log }: State, { client, sequence }: Request) =>
  writesOf(log).find(({ request }) => request.client === client && request.sequence === sequence);

/** Computes the expected result from the log alone, independently of the implementation's databases. */
function resultOf(asked: Request, { log }: State): unknown {
  const done = new Set<string>();
  let current: unknown = null;
  for (const { request } of writesOf(log)) {
    if (request.key !== asked.key || done.has(idOf(request))) continue;
    if (idOf(request) === idOf(asked)) break;
    done.add(idOf(request));
    if (request.kind === "put" || request.expected === current) current = request.value;
  }
  return asked.kind === "get" ? current : asked.kind === "put" || asked.expected === current;
}

function requestsToAnswer({ me, before, input, after }: PrimaryCall): readonly Request[] {
  if (input?.type === "request") return [{ ...input, client: input.from }];
  if (input?.type !== "News") return [];
  const settled = writesOf(after.log).filter(
    (write) => write.origin === me.name && isStable(write, after) && !isStable(write, before!),
  );
  return settled.map(({ request }) => request);
}

export const contract = {
  "the log is sorted by timestamp": ({ me, before, after }: PrimaryCall) => {
    if (before === after) return undefined;
    const all: readonly string[] = me.nodes.Primary;
    const stamps = writesOf(after.log).map(({ time, origin }) => time * all.length + all.indexOf(origin));
    return stamps.some((stamp, at) => stamp <= stamps[at - 1]!)
      ? `${me.name} has a write out of order, or a duplicate`
      : undefined;
  },

  "a client gets the result implied by the log, and gets it again once it is stable": (call: PrimaryCall) => {
    const { me, after, steps } = call;
    const expected = requestsToAnswer(call).flatMap((request) => {
      const write = find(after, request);
      const type = write && isStable(write, after) ? "stable" : "tentative";
      return type === "tentative" && me.parameters.Waits
        ? []
        : [`${idOf(request)} ${type} ${resultOf(request, after)}`];
    });
    const answers = effectsOf(call).sent.filter(({ to }) => !me.peers.includes(to));
    const actual = answers.map(({ to, sequence, type, result }) => `${to} ${sequence} ${type} ${result}`);
    if (`${actual}` !== `${expected}`) return `${me.name} replies with [${actual}], expected [${expected}]`;
    return steps.length > 1 ? `${me.name} replies before it persists its state` : undefined;
  },

  "state is written to disk exactly when it changes": (call: PrimaryCall) => {
    const { me, before, input, after } = call;
    if (!before) return undefined;
    const hasChanged =
      input.type === "request"
        ? (input.kind !== "get" || me.parameters.Waits) && !find(before, requestsToAnswer(call)[0]!)
        : me.peers.some((peer) => after.vector[peer] !== before.vector[peer]);
    const { length } = effectsOf(call).written;
    return length === Number(hasChanged) ? undefined : `${me.name} writes to disk ${length} times`;
  },

  "every peer is polled periodically": (call: PrimaryCall) => {
    const { me, input } = call;
    const expected = input?.type === "pull" ? [input.peer] : ["start", "restart"].includes(input?.type) ? me.peers : [];
    const next = effectsOf(call).timers.map(({ peer }) => peer);
    return `${next}` === `${expected}`
      ? undefined
      : `${me.name} schedules pulls from [${next}], expected [${expected}]`;
  },
};
