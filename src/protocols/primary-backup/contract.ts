/**
 * Postconditions that the model does not cover. The model has no responses or timers, and allows any message to be
 * ignored.
 */
import { type Call, effectsOf, isSame } from "lockstep";
import type { State } from "./replica.ts";

interface ReplicaCall extends Call {
  readonly before: State;
  readonly after: State;
}

/** Builds a postcondition for replica steps. `rule` returns a description of the violation, or false. */
const replicaRule = (rule: (call: ReplicaCall) => string | false) => (call: Call) => {
  const wrong = call.input && call.me.name !== "manager" && rule(call as ReplicaCall);
  return wrong ? `${call.me.name} ${wrong}` : undefined;
};

const leads = ({ me, after }: ReplicaCall): boolean => after.config.primary === me.name;
const begins = ({ input }: Call): boolean => input.type === "start" || input.type === "restart";
const sent = (call: Call, ...types: readonly string[]) =>
  effectsOf(call).sent.filter(({ type }) => types.includes(type));

function partners(call: ReplicaCall): readonly string[] {
  const { primary, backups } = call.after.config;
  return leads(call) ? backups : backups.includes(call.me.name) ? [primary] : [];
}

/** The clients that must get a response or a redirect. */
function expectedReplies(call: ReplicaCall): readonly string[] {
  const { before, input, after } = call;
  if (input.type === "request") {
    const { client, sequence } = input.request;
    if (!leads(call)) return [`${client}: redirect to ${after.config.primary}`];
    if (sequence <= (before.service.sessions.get(client)?.sequence ?? 0)) return [client];
  }
  return leads(call) ? after.prepared.slice(before.committed, after.committed).map(({ client }) => client) : [];
}

/** The sequence number and result of a client's last committed request, computed independently of the service. */
function expectedContent({ prepared, committed }: State, client: string): readonly unknown[] {
  const at = prepared.slice(0, committed).findLastIndex((request) => request.client === client);
  if (at < 0) return [];
  const { sequence, kind, key, expected } = prepared[at]!;
  let current: unknown = null;
  for (const earlier of prepared.slice(0, at)) {
    const writes = earlier.kind === "put" || (earlier.kind === "cas" && earlier.expected === current);
    if (earlier.key === key && writes) current = earlier.value;
  }
  return [sequence, kind === "get" ? current : kind === "put" || expected === current];
}

export const contract = {
  "the primary responds to committed requests, and other replicas redirect": replicaRule((call) => {
    const answers = sent(call, "response", "redirect").map(({ to, primary }) =>
      primary ? `${to}: redirect to ${primary}` : to,
    );
    const expected = expectedReplies(call);
    return `${answers}` !== `${expected}` && `replies to [${answers}], expected [${expected}]`;
  }),

  "the primary accepts a request while others are in progress": replicaRule((call) => {
    if (call.input.type !== "request" || !leads(call)) return false;
    const { client, sequence } = call.input.request;
    return !call.after.prepared.some((one) => one.client === client && one.sequence >= sequence) && "drops a request";
  }),

  "changes are persisted once, before any message is sent": replicaRule((call) => {
    if (call.steps.length > 1) return "sends before it persists its state";
    return (
      effectsOf(call).written.some(({ committed }) => committed === call.before.committed) &&
      "rewrites an unchanged commit point"
    );
  }),

  "an acknowledgement triggers a Commit only if it advances the commit point": replicaRule((call) => {
    const isIdle = call.input.type === "Prepared" && call.after.committed === call.before.committed;
    return isIdle && sent(call, "Commit").length > 0 && "resends an unchanged commit point";
  }),

  "the primary and the backups monitor each other": replicaRule((call) => {
    const { before, input, after } = call;
    const isReset = begins(call) || after.config.version > before.config.version;
    const expected = partners(call).filter(
      (name) => isReset || (name === input.from && input.version === after.config.version),
    );
    const unwatched = expected.filter((name) => !effectsOf(call).timers.some(({ peer }) => peer === name));
    if (unwatched.length > 0) return `does not restart the failure timer for ${unwatched}`;
    return (
      input.type === "suspect" &&
      partners(call).includes(input.peer) &&
      !after.proposal &&
      "does not propose a new configuration"
    );
  }),

  "a beacon resends unacknowledged messages and schedules the next beacon": replicaRule((call) => {
    if (call.input.type !== "beacon" && !begins(call)) return false;
    const { proposal, acked } = call.after;
    if (sent(call, "Commit", "Prepared", "Fetch").length === 0) return "sends no beacon";
    if (proposal && sent(call, "Propose").length === 0) return "does not resend its proposal";
    if (sent(call, "Prepare").some(({ to, serial }) => serial <= acked[to as keyof typeof acked]!))
      return "resends acknowledged requests";
    return !effectsOf(call).timers.some(({ type }) => type === "beacon") && "starts no timer";
  }),

  "a response has the result that the committed requests imply": replicaRule((call) => {
    const wrong = sent(call, "response").find(
      ({ to, sequence, result }) => !isSame([sequence, result], expectedContent(call.after, to)),
    );
    return wrong !== undefined && `responds to ${wrong.to} with the wrong sequence number or result`;
  }),
};
