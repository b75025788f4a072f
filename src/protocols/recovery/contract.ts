/** Postconditions that the model does not cover: it has no data, responses or timers, and may ignore any message. */
import { type Call, effectsOf, isSame } from "lockstep";
import { apply, type Service } from "../primary-backup/service.ts";
import { chunkSizeOf, isIntact, positionOf } from "./checkpoint.ts";
import type { Name, State } from "./state.ts";

interface ReplicaCall extends Call {
  readonly before: State;
  readonly after: State;
}

/** Builds a postcondition for replica steps. `rule` returns a description of the violation, or false. */
const replicaRule = (rule: (call: ReplicaCall) => string | false) => (call: Call) => {
  const wrong = call.input && call.me.name !== "manager" && rule(call as ReplicaCall);
  return wrong ? `${call.me.name} ${wrong}` : undefined;
};

const belongs = ({ me, after }: ReplicaCall): boolean =>
  after.disk !== null && after.config.members[me.name as Name] === after.disk;
const leads = (call: ReplicaCall): boolean => belongs(call) && call.after.config.primary === call.me.name;
const begins = ({ input }: Call): boolean => input.type === "start" || input.type === "restart";
const sent = (call: Call, ...types: readonly string[]) =>
  effectsOf(call).sent.filter(({ type }) => types.includes(type));
const startsTimer = (call: Call, type: string): boolean => effectsOf(call).timers.some((timer) => timer.type === type);

const between = ({ log, truncated }: State, after: number, upTo: number) =>
  log.filter((_, at) => truncated + at >= after && truncated + at < upTo);

export const contentOf = ({ values, sessions }: Service) => ({
  values: Object.fromEntries(values),
  sessions: Object.fromEntries(sessions),
});

function contentOfCheckpoint({ segments }: State) {
  const tableOf = (name: string) => Object.fromEntries(segments.flatMap(({ data }) => JSON.parse(data)[name]));
  return { values: tableOf("values"), sessions: tableOf("sessions") };
}

/** The clients that must get a response or a redirect. */
function expectedReplies(call: ReplicaCall): readonly string[] {
  const { before, input, after } = call;
  if (input.type === "request") {
    const { client, sequence } = input.request;
    if (!leads(call)) return [`${client}: redirect to ${after.config.primary}`];
    if (sequence <= (before.service.sessions.get(client)?.sequence ?? 0)) return [client];
  }
  return leads(call) ? between(after, before.committed, after.committed).map(({ client }) => client) : [];
}

/** The peers whose failure timers the step must restart. */
function expectedTimers(call: ReplicaCall): readonly string[] {
  const { before, input, after } = call;
  const { epoch, primary, members } = after.config;
  if (!belongs(call)) return [];
  const peers = leads(call) ? call.me.peers.filter((name: Name) => members[name]) : [primary];
  if (begins(call) || epoch > before.config.epoch) return peers;
  const isFromMember = !leads(call) || (input.type === "Ack" && input.disk === members[input.from as Name]);
  return input.epoch === epoch && isFromMember ? peers.filter((name: Name) => name === input.from) : [];
}

export const contract = {
  "the primary responds to committed requests, and other replicas redirect": replicaRule((call) => {
    const answers = sent(call, "response", "redirect").map(({ to, primary }) =>
      primary ? `${to}: redirect to ${primary}` : to,
    );
    const expected = expectedReplies(call);
    return `${answers}` !== `${expected}` && `replies to [${answers}], expected [${expected}]`;
  }),

  "a response has the result of its own request": replicaRule((call) => {
    const isWrong = ({ to, sequence, result }: Call["input"]) =>
      !isSame({ sequence, result }, call.after.service.sessions.get(to));
    return sent(call, "response").some(isWrong) && "responds with a wrong result";
  }),

  "a transferred checkpoint is complete": replicaRule(
    ({ before, input, after }) =>
      input.type === "Chunk" &&
      input.hasMore &&
      after.committed > before.committed &&
      "installs a part of a checkpoint",
  ),

  "a chunk ends once it has `ChunkSize` characters": replicaRule((call) => {
    const segments: State["segments"] = sent(call, "Chunk")[0]?.segments ?? [];
    const length = segments.slice(0, -1).reduce((sum, { data }) => sum + data.length, 0);
    return length >= chunkSizeOf(call.me) && "sends too many segments at once";
  }),

  "a request is logged once": replicaRule((call) => {
    const { before, input, after } = call;
    if (input.type !== "request" || !leads(call)) return false;
    const { client, sequence } = input.request;
    const isKnown =
      sequence <= (before.service.sessions.get(client)?.sequence ?? 0) ||
      before.log.some((other) => other.client === client && other.sequence >= sequence);
    const isLogged = after.log.length > before.log.length;
    return isKnown === isLogged && (isKnown ? "logs a retried request again" : "drops a request");
  }),

  "a step writes once, before it sends": replicaRule(({ steps }) => steps.length > 1 && "sends before it writes"),

  "the store is the result of the committed records": replicaRule(({ before, input, after }) => {
    if (input.type === "Chunk" || after.disk !== before.disk) return false;
    const expected = between(before, before.committed, after.committed)
      .concat(between(after, Math.max(before.committed, before.truncated + before.log.length), after.committed))
      .reduce(apply, before.service);
    return after.service !== expected && !isSame(contentOf(after.service), contentOf(expected)) && "has a wrong store";
  }),

  "a new checkpoint has the store and the sessions": replicaRule(({ before, after }) => {
    if (positionOf(after.segments) <= positionOf(before.segments)) return false;
    if (!isIntact(after.segments)) return "writes a checkpoint with a wrong checksum";
    return (
      !isSame(contentOfCheckpoint(after), contentOf(after.service)) && "has a checkpoint that differs from its store"
    );
  }),

  "recovery applies each record after the checkpoint once"({ me, input, after }: Call) {
    if (input || me.name === "manager") return undefined;
    const { values, sessions } = contentOfCheckpoint(after);
    for (const { client, sequence, kind, key, value, expected } of between(
      after,
      positionOf(after.segments),
      after.committed,
    )) {
      const current = values[key] ?? null;
      const writes = kind === "put" || (kind === "cas" && expected === current);
      if (writes) values[key] = value;
      sessions[client] = { sequence, result: kind === "get" ? current : writes };
    }
    return isSame({ values, sessions }, contentOf(after.service)) ? undefined : `${me.name} recovers a wrong store`;
  },

  "a checkpoint is written on request, and the log is then truncated": replicaRule((call) => {
    const { before, input, after } = call;
    if (input.type === "checkpoint" && positionOf(after.segments) < after.committed) return "writes no checkpoint";
    if (input.type === "checkpoint" && sent(call, "checkpointed").length === 0) return "does not confirm a checkpoint";
    const isDue = begins(call) || positionOf(after.segments) > positionOf(before.segments);
    return isDue && after.truncated < positionOf(after.segments) && !startsTimer(call, "truncate") && "keeps its log";
  }),

  "the members monitor each other": replicaRule((call) => {
    const { input, after } = call;
    const unwatched = expectedTimers(call).filter((name) => !effectsOf(call).timers.some(({ peer }) => peer === name));
    if (unwatched.length > 0) return `does not restart the failure timer for ${unwatched}`;
    const suspectsPrimary = input.type === "suspect" && input.peer === after.config.primary;
    return suspectsPrimary && belongs(call) && !after.proposal && "does not take over";
  }),

  "a heartbeat resends what is pending and schedules the next": replicaRule((call) => {
    if (call.input.type !== "heartbeat" && !begins(call)) return false;
    if (call.after.proposal && sent(call, "Propose").length === 0) return "does not resend its proposal";
    if (leads(call) && sent(call, "Commit").length === 0) return "sends no heartbeat";
    return !startsTimer(call, "heartbeat") && "starts no timer";
  }),
};
