/**
 * The client of the lock service, as Chubby's library is (Burrows, §2.8): for one application at a time it acquires the lock,
 * keeps the lease alive, passes reads and writes on with the token, and says when the lock is lost.
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Client } from "./model.ts";
import type { Access } from "./storage.ts";
import { intervalOf, leaseOf, termOf } from "./terms.ts";

/** Each request starts a timer, which ends the lease that it is granted. Meanwhile the timer of the one before runs on. */
type Expiry = "first" | "second";

export interface State {
  /** The number of its last request. On disk: a grant from before a crash must not answer a later request. */
  readonly asked: number;
  /** The application that has the lock, or waits for it. */
  readonly owner: string | null;
  readonly lease: { readonly token: number; readonly expiry: Expiry } | null;
  /** Of the last request, until it is granted. */
  readonly pending: Expiry | null;
}

/** Applications say which tenure they mean. */
type Names = Omit<Client, "inputs"> & { readonly inputs: Extract<Client["inputs"], { type: "Grant" }> };

interface Own {
  readonly state: State;
  readonly inputs:
    | { readonly type: "acquire" | "ask" | "idle" | Expiry }
    | { readonly type: "release"; readonly token: number }
    | ({ readonly type: "access" } & Omit<Access, "application">);
  readonly sends: { readonly to: string } & (
    | { readonly type: "busy" | "waiting" }
    | { readonly type: "acquired" | "lost"; readonly token: number }
    | ({ readonly type: "Access" } & Access)
  );
}

type Turning = Turn<Names, Own>;

const unused = { owner: null, lease: null, pending: null };

export const client: Omit<Process<Names, Own>, "shows"> = {
  recover: ({ asked = 0 }) => ({ asked, ...unused }),

  step: rules<Names, Own>({
    acquire(turn, { from }) {
      const { owner, lease } = turn.state;
      if (!owner) {
        turn.update({ owner: from });
        ask(turn);
      } else if (owner !== from) return turn.send({ type: "busy", to: from });
      turn.send(lease ? { type: "acquired", to: from, token: lease.token } : { type: "waiting", to: from });
      awaitOwner(turn);
    },

    ask(turn) {
      if (turn.state.owner) ask(turn);
    },

    Grant({ state: { asked, owner, lease, pending }, update, send, later }, { request, token }) {
      if (!pending || request !== asked) return;
      update({ lease: { token, expiry: pending }, pending: null });
      if (lease) later({ type: lease.expiry, after: null });
      else send({ type: "acquired", to: owner!, token });
    },

    access(turn, { from, token, sequence, value = null }) {
      if (token !== turn.state.lease?.token) return turn.send({ type: "lost", to: from, token });
      turn.send({ type: "Access", to: "storage", token, application: from, sequence, value });
      awaitOwner(turn);
    },

    release(turn, { token }) {
      if (token === turn.state.lease?.token) release(turn);
    },

    idle: release,
    first: forget,
    second: forget,
  }),
};

/** Gray and Cheriton, §3.1: the term counts from here, since nobody knows how long the grant is under way. */
function ask({ state: { asked, lease }, me, update, store, send, later }: Turning): void {
  const request = asked + 1;
  const pending = lease?.expiry === "first" ? "second" : "first";
  update({ asked: request, pending });
  store({ asked: request });
  if (lease) send({ type: "Renew", to: "service", request, token: lease.token });
  else send({ type: "Acquire", to: "service", request });
  later({ type: pending, after: termOf(me) }, { type: "ask", after: intervalOf(me) });
}

/** For an application that has died, the lease would be renewed for ever. */
function awaitOwner({ me, later }: Turning): void {
  later({ type: "idle", after: leaseOf(me) });
}

/** Sent once: if it is lost, the lease runs out. */
function release(turn: Turning): void {
  const { lease } = turn.state;
  if (lease) turn.send({ type: "Release", to: "service", token: lease.token });
  forget(turn);
}

function forget({ state: { owner, lease }, update, send, later }: Turning): void {
  if (lease) send({ type: "lost", to: owner!, token: lease.token });
  update(unused);
  later({ type: "first", after: null }, { type: "second", after: null });
}
