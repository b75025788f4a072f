/** The client library: sends a request to the leader, and retries it as Raft's client does. */
import type { Ask, Client } from "lockstep";
import { workload as submit } from "../raft/workload.ts";
import type { Operation, Receipt } from "./machine.ts";
import type { Query } from "./types.ts";

/** The result is `undefined` if no server answered in time. */
export type Call<Result> = Generator<Ask, Result | undefined, never>;

/** A client, with the name under which the servers remember its requests and a source of sequence numbers. */
export interface Session extends Client {
  readonly session: string;
  nextOperation(): number;
}

export const write = (client: Session, user: string | null, operation: Operation): Call<Receipt> =>
  call(client, { ...operation, client: client.session, user });

export const read = <Result>(client: Session, query: Query): Call<Result> => call(client, { type: "read", query });

/** Runs Raft's client, and replaces its key–value request with this one. */
function* call<Result>(client: Session, request: { readonly type: string; [field: string]: unknown }): Call<Result> {
  const sequence = client.nextOperation();
  const attempts = submit(null as never, { ...client, operation: sequence });
  for (let next = attempts.next(); ; ) {
    if (next.done) return next.value as Result | undefined;
    const ask = next.value;
    next = attempts.next(yield ask.request ? { ...ask, request: { ...request, sequence } as typeof request } : ask);
  }
}
