/**
 * The clients of simulations and of `load`. They read and write settings as a user whose right comes and goes, and
 * make the last agent join and leave. All that they touch is named `load`, so they leave a user's own data alone.
 */
import type { Client } from "lockstep";
import type { Operation, Result } from "../raft/store.ts";
import { type Call, read, type Session, write } from "./client.ts";

const name = "load";
/** The most requests that one operation needs: a change of rights, the user's attempt and the administrator's. */
const maxRequests = 3;

export function* workload(operation: Operation, client: Client): Call<Result> {
  const { random, nodes } = client;
  let sequence = (client.operation - 1) * maxRequests;
  const session: Session = { session: client.name, ...client, nextOperation: () => ++sequence };
  const key = `${name}-${operation.key}`;
  if (random() < 0.1) {
    const request = { type: "offer", service: random() < 0.7 ? name : null };
    yield { to: nodes.Agent!.at(-1)!, request, within: 30 };
  }
  if (random() < 0.15 && !(yield* write(session, null, { type: "permit", subject: name, allowed: random() < 0.6 })))
    return undefined;
  if (operation.kind === "get") {
    const found = yield* read<{ readonly value: string | null }>(session, { of: "setting", key });
    return found && { kind: "value", value: found.value };
  }
  const { kind: type, ...fields } = operation;
  const change = { ...fields, type, key } as Parameters<typeof write>[2];
  let receipt = yield* write(session, name, change);
  // A denied request has no effect, so the history stays linearizable if the administrator repeats it.
  if (receipt?.outcome === "Denied") receipt = yield* write(session, null, change);
  return receipt && (type === "put" ? { kind: "written" } : { kind: "swapped", swapped: receipt.outcome === "Done" });
}
