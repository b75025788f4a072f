/** What is owed beside the model, which knows neither responses nor timers, and lets every message go unheard. */
import { type Call, effectsOf } from "lockstep";
import type { State } from "./replica.ts";

interface ReplicaCall extends Call {
  readonly before: State;
  readonly after: State;
}

/** A rule about the steps of replicas: what this one does wrong. */
const ofReplicas = (rule: (call: ReplicaCall) => string | false) => (call: Call) => {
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

/** What responses say is judged by the clients' history. */
function answersDue(call: ReplicaCall): readonly string[] {
  const { before, input, after } = call;
  if (input.type === "request") {
    const { client, sequence } = input.request;
    if (!leads(call)) return [`${client}: ask ${after.config.primary}`];
    if (sequence <= (before.service.sessions.get(client)?.sequence ?? 0)) return [client];
  }
  return leads(call) ? after.prepared.slice(before.committed, after.committed).map(({ client }) => client) : [];
}

export const contract = {
  "the primary responds to what is committed, and the others redirect": ofReplicas((call) => {
    const answers = sent(call, "response", "redirect").map(({ to, primary }) =>
      primary ? `${to}: ask ${primary}` : to,
    );
    const due = answersDue(call);
    return `${answers}` !== `${due}` && `answers [${answers}], and not [${due}]`;
  }),

  "the primary takes a request while others are open": ofReplicas((call) => {
    if (call.input.type !== "request" || !leads(call)) return false;
    const { client, sequence } = call.input.request;
    return !call.after.prepared.some((one) => one.client === client && one.sequence >= sequence) && "drops a request";
  }),

  "what is new is written, once, before anything leaves": ofReplicas((call) => {
    if (call.steps.length > 1) return "sends before it has written";
    return effectsOf(call).written.some(({ committed }) => committed === call.before.committed) && "commits nothing";
  }),

  "an acknowledgement is answered only if it commits something": ofReplicas((call) => {
    const isIdle = call.input.type === "Prepared" && call.after.committed === call.before.committed;
    return isIdle && sent(call, "Commit").length > 0 && "repeats its commit point";
  }),

  "primary and backups watch each other": ofReplicas((call) => {
    const { before, input, after } = call;
    const isAnew = begins(call) || after.config.version > before.config.version;
    const due = partners(call).filter(
      (name) => isAnew || (name === input.from && input.version === after.config.version),
    );
    const unwatched = due.filter((name) => !effectsOf(call).timers.some(({ peer }) => peer === name));
    if (unwatched.length > 0) return `does not wait anew for ${unwatched}`;
    return input.type === "suspect" && partners(call).includes(input.peer) && !after.proposal && "proposes no change";
  }),

  "a beacon repeats what is not acknowledged, and is followed by another": ofReplicas((call) => {
    if (call.input.type !== "beacon" && !begins(call)) return false;
    const { proposal, acked } = call.after;
    if (sent(call, "Commit", "Prepared", "Fetch").length === 0) return "gives no sign of life";
    if (proposal && sent(call, "Propose").length === 0) return "does not repeat its proposal";
    if (sent(call, "Prepare").some(({ to, serial }) => serial <= acked[to as keyof typeof acked]!))
      return "repeats too much";
    return !effectsOf(call).timers.some(({ type }) => type === "beacon") && "starts no timer";
  }),
};
