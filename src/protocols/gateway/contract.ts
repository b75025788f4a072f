/**
 * Postconditions that the model does not cover. The model has no clients, data or timers, and leaves it open when the
 * gateway gives up, ejects or scales, and which backend it chooses.
 */
import { type Call, effectsOf, isSame } from "lockstep";
import { hash } from "./balancer.ts";
import { admits } from "./breaker.ts";
import { firstBackoff } from "./gateway.ts";
import { isValid, type Key, type Request, requestsAt, type State, type Upstream, upstreamOf } from "./state.ts";

const on = (kind: string, rule: (call: Call) => string | undefined) => (call: Call) =>
  call.input && kind in call.me.names ? rule(call) : undefined;
const expectSame = (what: string, actual: unknown, expected: unknown) =>
  isSame(actual, expected) ? undefined : `${what}: ${JSON.stringify(actual)}, expected ${JSON.stringify(expected)}`;
const sentOf = (call: Call, wanted: string) => effectsOf(call).sent.filter(({ type }) => type === wanted);

/** Not the implementation's function, so that a mistake in it cannot make two requests look like one here too. */
const hasKey = (one: Key, other: Key) => isSame([one.session, one.sequence], [other.session, other.sequence]);
const inScale = ({ status }: Upstream) => status === "Ready" || status === "Starting";
const isUsable = (upstream: Upstream) => inScale(upstream) && upstream.breaker === "Closed";
const isStarting = ({ upstreams }: State) => upstreams.some(({ status }) => status === "Starting");
const eligibleIn = (state: State) => state.upstreams.filter((one) => one.status === "Ready" && admits(state, one));
const desiredFor = ({ me: { parameters }, after }: Call, load: number) =>
  Math.max(parameters.MinScale, after.wanted, Math.ceil(load / parameters.Target));

const isAdmissible = ({ before: { allowed }, input }: Call) =>
  input.type === "request" && (allowed.includes(null) || allowed.includes(input.user)) && isValid(input.operation);

/** The requests that the step has to deal with: the earlier ones, and the one that arrives. */
function requestsOf(call: Call): readonly Request[] {
  const { before, input } = call;
  const { requests }: State = before;
  const isNew = isAdmissible(call) && !requests.some((one) => hasKey(one, input));
  return isNew ? [...requests, { ...input, client: input.from, attempts: 0, current: null, failedAt: null }] : requests;
}

const laterOf = (after: State, request: Request) => after.requests.find((one) => hasKey(one, request));
const isEnded = ({ input }: Call, { current }: Request) => "id" in input && current?.id === input.id;

/** The timers that must be running in a state, by text. */
function timersOf({ requests, upstreams }: State): readonly string[] {
  return [
    ...requests.flatMap(({ current }) => (current ? [`timeout ${current.id}`] : [])),
    ...requests.flatMap(({ isBackingOff, session, sequence }) =>
      isBackingOff ? [`backoff ${session} ${sequence}`] : [],
    ),
    ...upstreams.flatMap(({ breaker, name }) => (breaker === "Open" ? [`cooldown ${name}`] : [])),
  ];
}

const timerText = ({ type, id, session, sequence, backend }: Call["input"]) =>
  [type, id, session, sequence, backend].filter((part) => part !== undefined).join(" ");

/** The backend that the policy must choose first in a step. */
function expectedBackend({ me, before }: Call, candidates: readonly Upstream[], { session }: Request) {
  const { upstreams, cursor }: State = before;
  const position = ({ name }: Upstream) => me.nodes.Backend.indexOf(name);
  const distance = (one: Upstream) => (position(one) - cursor + upstreams.length) % upstreams.length;
  const cost: (one: Upstream) => number = {
    RoundRobin: distance,
    LeastConnections: (one: Upstream) => requestsAt(before, one.name).length * upstreams.length + distance(one),
    Weighted: (one: Upstream) => -(one.credit + position(one) + 1),
    Hashing: (one: Upstream) => -hash(`${one.name} ${session}`),
  }[me.parameters.Policy as "RoundRobin"];
  return candidates.toSorted((one, other) => cost(one) - cost(other))[0]!;
}

export const contract = {
  "a request that the policy does not admit is refused, and has no effect": on("Gateway", (call) => {
    const { before, input, after } = call;
    if (input.type !== "request" || isAdmissible(call)) return expectSame("refusals", sentOf(call, "refused"), []);
    const sent = effectsOf(call).sent.map(({ type, to, sequence }) => [type, to, sequence]);
    return (
      expectSame("messages", sent, [["refused", input.from, input.sequence]]) ?? expectSame("state", after, before)
    );
  }),

  "an operator's order is carried out and reported": on("Gateway", (call) => {
    const { type, from: to, sequence, size, user, isAllowed } = call.input;
    const { wanted, allowed, upstreams }: State = call.after;
    if (!["resize", "setAccess", "inspect"].includes(type)) return undefined;
    if (type === "resize" && wanted !== size) return `${wanted} backends are wanted, not ${size}`;
    if (type === "setAccess" && allowed.includes(user) !== isAllowed) return `the entry for ${user} is wrong`;
    const backends = upstreams.map(({ name, counters }) => ({ name, counters }));
    return expectSame("report", sentOf(call, "report"), [{ type: "report", to, sequence, wanted, allowed, backends }]);
  }),

  "every attempt carries the operation of its own request": on("Gateway", (call) => {
    const operationOf = (key: Request) => requestsOf(call).find((one) => hasKey(one, key))?.operation;
    const all = [...sentOf(call, "Forward"), ...call.after.requests];
    return expectSame(
      "operations",
      all.map(({ operation }) => operation),
      all.map(operationOf),
    );
  }),

  "every request that ends gets one answer, which is the backend's result or a marked fallback": on(
    "Gateway",
    (call) => {
      const { before, input, after } = call;
      const isResult = (request: Request) => isEnded(call, request) && input.isOk === true;
      const isRead = ({ operation }: Request) => operation.kind === "read";
      const ended = requestsOf(call).filter((request) => !laterOf(after, request));
      const cached = ended.some((request) => isResult(request) && isRead(request)) ? input.result : before.cached;
      const expected = ended.map((request) => {
        const result = isResult(request) ? input.result : isRead(request) ? cached : null;
        return `${request.client} ${request.sequence} ${isResult(request) ? "result" : "fallback"} ${result}`;
      });
      const actual = sentOf(call, "answer").map(
        ({ to, sequence, isFallback, result }) => `${to} ${sequence} ${isFallback ? "fallback" : "result"} ${result}`,
      );
      return expectSame("answers", actual.sort(), expected.sort()) ?? expectSame("cached", after.cached, cached);
    },
  ),

  "a request is held while a backend starts, and gets a fallback only if no backend can take it": on(
    "Gateway",
    (call) => {
      const { me, before, input, after } = call;
      for (const request of requestsOf(call)) {
        const later = laterOf(after, request);
        const mayBackOff =
          isEnded(call, request) || (request.isBackingOff && !(input.type === "backoff" && hasKey(input, request)));
        if (later?.current || (mayBackOff && later?.isBackingOff !== false)) continue;
        if (mayBackOff || later?.isBackingOff) return `${request.session} does not back off for exactly one period`;
        const isShed = !laterOf(before, request) && before.requests.length >= me.parameters.Capacity;
        if (!isShed && (eligibleIn(after).length > 0 || isStarting(after) !== (later !== undefined)))
          return `${request.session} is ${later ? "held" : "given up"} needlessly`;
      }
      return undefined;
    },
  ),

  "a timer runs for each attempt, back-off and open breaker": on("Gateway", (call) => {
    const { me, before, input, after } = call;
    const isStart = me.parameters.Managed && ["start", "restart"].includes(input.type);
    const periodic = ["window", ...me.nodes.Backend.map((name: string) => `interval ${name}`)];
    const fired = input.from === me.name ? timerText(input) : undefined;
    const running = new Set(timersOf(before).filter((text) => text !== fired));
    for (const timer of effectsOf(call).timers)
      if (timer.after === null) running.delete(timerText(timer));
      else running.add(timerText(timer));
    const expected = [...timersOf(after), ...periodic.filter((text) => isStart || text === fired)];
    return expectSame("timers", [...running].sort(), expected.sort());
  }),

  "the back-off is random, and its limit doubles with each attempt": on("Gateway", (call) => {
    const wait = effectsOf(call).timers.find(({ type }) => type === "backoff")?.after;
    const failed = requestsOf(call).find((request) => isEnded(call, request));
    if (wait === undefined || !failed) return undefined;
    return expectSame("back-off", wait, 1 + Math.floor((call.input.jitter * firstBackoff * 2 ** failed.attempts) / 2));
  }),

  "the policy chooses the backend, and a retry avoids the one that failed": on("Gateway", (call) => {
    const { me, before, input, after } = call;
    const [forward, ...others] = sentOf(call, "Forward");
    if (!forward || others.length > 0 || !["request", "backoff"].includes(input.type)) return undefined;
    const request = requestsOf(call).find((one) => hasKey(one, input))!;
    const upstreams = before.upstreams.map((one: Upstream) => ({ ...one, status: upstreamOf(after, one.name).status }));
    const eligible = eligibleIn({ ...before, upstreams });
    if (eligible.length === 0) return `${forward.to} gets a request although no backend is eligible`;
    const candidates = eligible.length > 1 ? eligible.filter(({ name }) => name !== request.failedAt) : eligible;
    const chosen = expectedBackend(call, candidates, request);
    const weightOf = ({ name }: Upstream) => me.nodes.Backend.indexOf(name) + 1;
    const paid = candidates.reduce((sum, one) => sum + weightOf(one), -weightOf(chosen));
    const creditOf = (one: Upstream) =>
      one.credit + (one === chosen ? -paid : candidates.includes(one) ? weightOf(one) : 0);
    const { Policy } = me.parameters;
    return (
      expectSame("backend and operation", [forward.to, forward.operation], [chosen.name, request.operation]) ??
      (Policy === "Weighted"
        ? expectSame(
            "credits",
            (after as State).upstreams.map(({ credit }) => credit),
            upstreams.map(creditOf),
          )
        : expectSame("cursor", after.cursor, Policy === "Hashing" ? 0 : weightOf(chosen) % upstreams.length))
    );
  }),

  "a failed attempt is remembered until the retry": on("Gateway", (call) => {
    const failed = requestsOf(call).find((request) => isEnded(call, request));
    const later = failed && laterOf(call.after, failed);
    return later && expectSame("failedAt", later.failedAt, failed.current!.backend);
  }),

  "a backend is checked in each interval, and ejected after `Threshold` checks without an answer": on(
    "Gateway",
    (call) => {
      const { me, before, input, after } = call;
      for (const upstream of (before as State).upstreams) {
        const { name, instance, missed } = upstream;
        const later = upstreamOf(after, name);
        const isChecked = input.type === "interval" && input.backend === name;
        const isLaunched = later.instance > instance;
        if ((isChecked || isLaunched) !== sentOf(call, "Check").some(({ to }) => to === name))
          return `${name} must be checked in each interval and when it starts`;
        if (later.status === "Stopped" && later.missed > 0) return `${name} would start with missed checks`;
        if (!inScale(upstream) || later.status === "Stopped") continue;
        const isAnswer = input.type === "Healthy" && input.from === name && input.instance === instance;
        const expected = isAnswer ? 0 : missed + Number(isChecked);
        const actual = later.status === "Ejected" ? me.parameters.Threshold + 1 : later.missed;
        if (actual !== expected || later.missed > me.parameters.Threshold)
          return `${name} is ${later.status} after ${expected} missed checks`;
      }
      return undefined;
    },
  ),

  "the scale follows the load up at once, and down to the peak of a window": on("Gateway", (call) => {
    const { me, before, input, after } = call;
    if (!me.parameters.Managed) return undefined;
    const [was, scale] = [before, after].map(({ upstreams }: State) => upstreams.filter(isUsable).length) as [
      number,
      number,
    ];
    const hasSpare = (after as State).upstreams.some(({ status }) => status === "Stopped" || status === "Draining");
    if (hasSpare && scale < desiredFor(call, after.requests.length)) return `${scale} backends are too few`;
    if (input.type === "window")
      return expectSame(
        "scale and peak",
        [scale, after.peak],
        [Math.min(was, desiredFor(call, before.peak)), before.requests.length],
      );
    if (after.upstreams.filter(inScale).length < before.upstreams.filter(inScale).length && input.type !== "interval")
      return "the scale falls within a window";
    const arrived = input.type === "request" ? Math.min(requestsOf(call).length, me.parameters.Capacity) : 0;
    return expectSame("peak", after.peak, Math.max(before.peak, arrived));
  }),

  "a backend passes operations and results on unchanged": on("Backend", (call) => {
    const [{ operation, result } = call.input] = effectsOf(call).sent.filter(
      ({ type, isOk }) => type === "Apply" || isOk,
    );
    return expectSame("data", { operation, result }, { operation: call.input.operation, result: call.input.result });
  }),

  "the store applies a new key, and repeats the result of the last one": on("Store", (call) => {
    const { before, input, after } = call;
    if (input.type !== "Apply") return undefined;
    const last = before.sessions.get(input.session);
    const isNew = input.sequence > (last?.sequence ?? 0);
    const fits = Number.isFinite(before.total + (input.operation.value ?? 0));
    const results = isNew
      ? [input.operation.kind === "add" ? fits : before.total]
      : last.sequence === input.sequence
        ? [last.result]
        : [];
    const total = before.total + (isNew && fits ? (input.operation.value ?? 0) : 0);
    const actual = sentOf(call, "Applied").map(({ result }) => result);
    return expectSame("total and results", [after.total, actual], [total, results]);
  }),
};
