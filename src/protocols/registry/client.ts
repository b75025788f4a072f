/** The client library: writes and reads, which Raft's client takes to the leader, and requests to a single node. */
import type { Ask, Client, CommandClient } from "lockstep";
import { askLeader } from "../raft/workload.ts";
import type { Members, Operation, Receipt } from "./machine.ts";
import type { Query } from "./types.ts";

/** The result is `undefined` if no server answered in time. */
// biome-ignore lint/suspicious/noExplicitAny: each `yield` receives another kind of reply
export type Call<Result> = Generator<Ask, Result | undefined, any>;

/** A client, with the name under which the servers remember its requests and a source of sequence numbers. */
export interface Session extends Client {
  readonly session: string;
  nextOperation(): number;
}

export const write = (client: Session, user: string | null, operation: Operation): Call<Receipt> =>
  call(client, { ...operation, user });

export const read = <Result>(client: Session, query: Query): Call<Result> => call(client, { type: "read", query });

function* call<Result>(client: Session, content: { readonly type: string; [field: string]: unknown }): Call<Result> {
  const request = { ...content, client: client.session, sequence: client.nextOperation() };
  type Reply = { readonly client?: string; readonly sequence?: number; readonly result: Result };
  // A leader that replays its log answers old requests again, and their clients may have had the same name.
  const concerns = (reply: Reply) => reply.client === request.client && reply.sequence === request.sequence;
  return (yield* askLeader(request, concerns, client))?.result;
}

/** Returns the first message that `accepts` takes, or `undefined` after `duration` milliseconds. */
function* receive<Message>(client: CommandClient, duration: number, accepts: (message: Message) => boolean) {
  for (const end = client.now() + duration; client.now() < end; ) {
    const message: Message | undefined = yield { within: end - client.now() };
    if (message && accepts(message)) return message;
  }
  return undefined;
}

export const pause = (client: CommandClient, duration: number) => receive(client, duration, () => false);

/** Sends a request to one node until it answers with a message of this type. */
export function* ask<Answer>(
  client: CommandClient,
  to: string,
  request: { type: string },
  type: string,
  duration: number,
) {
  type Message = Answer & { readonly type: string; readonly from: string };
  for (const end = client.now() + duration; client.now() < end; ) {
    const answer: Message | undefined = yield { to, request, within: 500 };
    if (answer?.type === type && answer.from === to) return answer;
  }
  return undefined;
}

export function* readMembers(client: CommandClient): Call<Members> {
  return (yield* read<{ readonly members: Members }>(client, { of: "members" }))?.members;
}
