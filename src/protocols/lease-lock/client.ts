/**
 * The client library of the lock service, like Chubby's (Burrows, §2.8). It serves one application at a time: it
 * acquires the lock, renews the lease, forwards reads and writes with the fencing token, and reports when the lock is
 * lost.
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Client } from "./model.ts";
import type { Access } from "./storage.ts";
import { intervalOf, leaseOf, termOf } from "./terms.ts";

/**
 * The two lease timers, used alternately. Each request starts the timer for the lease that it may be granted, while the
 * timer of the previous lease keeps running.
 */
type Expiry = "first" | "second";

export interface State {
  /**
   * The number of the last request. It is persisted so that a grant from before a crash cannot match a later request.
   */
  readonly asked: number;
  /** The application that holds the lock or is waiting for it. */
  readonly owner: string | null;
  readonly lease: { readonly token: number; readonly expiry: Expiry } | null;
  /** The timer of the last request, until that request is granted. */
  readonly pending: Expiry | null;
}

/** Overrides the model's inputs, because application requests carry a token here. */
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

/**
 * Requests or renews the lease. The term starts when the request is sent, because the delay of the grant is unknown
 * (Gray and Cheriton, §3.1).
 */
function ask({ state: { asked, lease }, me, update, store, send, later }: Turning): void {
  const request = asked + 1;
  const pending = lease?.expiry === "first" ? "second" : "first";
  update({ asked: request, pending });
  store({ asked: request });
  if (lease) send({ type: "Renew", to: "service", request, token: lease.token });
  else send({ type: "Acquire", to: "service", request });
  later({ type: pending, after: termOf(me) }, { type: "ask", after: intervalOf(me) });
}

/** Restarts the idle timer. Without it, the lease of a dead application would be renewed forever. */
function awaitOwner({ me, later }: Turning): void {
  later({ type: "idle", after: leaseOf(me) });
}

/** The release is not retransmitted. If it is lost, the lease expires. */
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
