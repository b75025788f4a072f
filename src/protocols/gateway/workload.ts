/**
 * The clients of simulations, and of `add`, `read` and `load`. Simulated clients also call under two names, and act as
 * operators: they change the access policy and the scale, and read the counters.
 */
import type { Client } from "lockstep";
import { ask, type Exchange, insist } from "./clients.ts";
import { type Answer, isValid, type Operation, type Refusal, type Report } from "./state.ts";

/** The user who makes the goal's request. No client revokes this name, so the request is never refused. */
export const lastCaller = "ann";
const callers = [null, lastCaller, "bob"];
const maxRefusals = 5;

const pick = <Item>({ random }: Client, items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;

function* order({ operation: sequence }: Client, type: string, fields = {}): Exchange<Report> {
  const answer = yield* ask<Report | Refusal>({ type, sequence, ...fields }, 300);
  return answer?.type === "report" ? answer : undefined;
}

const setAccess = (client: Client, user: string | null, isAllowed: boolean) =>
  order(client, "setAccess", { user, isAllowed });

function* actAsOperator(client: Client): Exchange<unknown> {
  const { Managed, Resizable, Restrictable, Backends } = client.parameters;
  const choice = client.random();
  if (choice < 0.02) return yield* order(client, "inspect");
  if (choice < 0.05 && Managed && Resizable) {
    const size = client.random() < 0.5 ? 0 : Math.ceil(client.random() * Backends);
    return yield* order(client, "resize", { size });
  }
  if (choice < 0.92 || !Restrictable) return undefined;
  const report = yield* setAccess(client, lastCaller, true);
  return report?.allowed.includes(lastCaller) && (yield* setAccess(client, pick(client, [null, "bob"]), false));
}

export function* workload(operation: Operation, client: Client): Exchange<Answer["result"]> {
  const { name: session, operation: sequence, random, isSimulated } = client;
  if (!isValid(operation)) return client.fail?.("expected `read` or `add NUMBER`");
  if (isSimulated) yield* actAsOperator(client);
  const user = isSimulated ? pick(client, callers) : null;
  for (let refusals = 0; ; refusals++) {
    const outcome = yield* insist({ session, sequence, ...(user && { user }) }, operation, random);
    if (!outcome || "result" in outcome) return outcome?.result;
    if (!isSimulated || !outcome.isForbidden || refusals === maxRefusals) return client.fail?.(outcome.failure);
    // The key stays the same, so the operation still takes effect at most once.
    yield* setAccess(client, user, true);
  }
}
