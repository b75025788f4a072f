/**
 * The clients of simulations and of `load`. They read and write settings as a user whose right comes and goes, and
 * make the last agent join and leave. All that they touch is named `load`, so they leave a user's own data alone.
 * Simulated clients also use two users and two roles, probe links, follow a watcher, and read members and events.
 */
import type { Client } from "lockstep";
import type { Operation, Result } from "../raft/store.ts";
import { type Call, read, type Session, write } from "./client.ts";
import type { Operation as Change } from "./machine.ts";

const name = "load";
const names = [name, `${name}-2`];
/** The most requests that one operation needs: two other ones, the user's attempt and the administrator's. */
const maxRequests = 4;

const pick = <Item>({ random }: Client, items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;

/** Changes a role or a right, sometimes as a user who may not. */
function changeAccess(session: Session): Call<unknown> {
  const [subject, roleName] = [pick(session, names), pick(session, names)];
  const allowed = session.random() < 0.7;
  const assign = { type: "assign", subject, roleName, allowed } as const;
  const entitle = { type: "entitle", roleName, right: pick(session, ["Write", "Grant"] as const), allowed } as const;
  const change = pick<Change>(session, [assign, assign, entitle, entitle, { type: "permit", subject, allowed: false }]);
  return write(session, session.random() < 0.2 ? pick(session, names) : null, change);
}

/** Uses a feature that the object's operations do not reach. Returns undefined if a request may still be pending. */
function* useOtherFeature(session: Session): Call<unknown> {
  const { random, nodes } = session;
  const choice = random();
  if (choice < 0.35) return yield* changeAccess(session);
  if (choice < 0.4) return yield* read(session, random() < 0.5 ? { of: "members" } : { of: "audit", count: 3 });
  if (choice < 0.45) {
    const request = { type: "probe", peer: pick(session, nodes.Server!) };
    yield { to: pick(session, nodes.Server!), request, within: 30 };
  } else if (choice < 0.47) yield { to: pick(session, nodes.Watcher!), request: { type: "follow" }, within: 30 };
  return true;
}

export function* workload(operation: Operation, client: Client): Call<Result> {
  const { random, nodes, isSimulated } = client;
  let sequence = (client.operation - 1) * maxRequests;
  const session: Session = { session: client.name, ...client, nextOperation: () => ++sequence };
  const key = `${name}-${operation.key}`;
  if (random() < 0.1) {
    const request = { type: "offer", service: random() < 0.7 ? name : null };
    yield { to: nodes.Agent!.at(-1)!, request, within: 30 };
  }
  if (isSimulated && !(yield* useOtherFeature(session))) return undefined;
  if (random() < 0.15 && !(yield* write(session, null, { type: "permit", subject: name, allowed: random() < 0.6 })))
    return undefined;
  if (operation.kind === "get") {
    const found = yield* read<{ readonly value: string | null }>(session, { of: "setting", key });
    return found && { kind: "value", value: found.value };
  }
  const { kind: type, ...fields } = operation;
  const change = { ...fields, type, key } as Change;
  let receipt = yield* write(session, isSimulated ? pick(client, names) : name, change);
  // A denied request has no effect, so the history stays linearizable if the administrator repeats it.
  if (receipt?.outcome === "Denied") receipt = yield* write(session, null, change);
  return receipt && (type === "put" ? { kind: "written" } : { kind: "swapped", swapped: receipt.outcome === "Done" });
}
