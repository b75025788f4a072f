/**
 * A session manager (Terry et al., §4 and §5). It forwards its clients' operations one at a time, each with the version
 * vector that the replica must have reached. The guarantees need only two vectors of session state.
 */
import { type Process, rules, type Turn } from "lockstep";
import { join, numberOf, tableOf } from "./database.ts";
import type { Replica, Session } from "./model.ts";

type Request = NonNullable<Session["state"]["request"]>;

interface Operation {
  readonly type: "get" | "put";
  /** The client's sequence number for this operation. */
  readonly number: number;
  readonly key: Request["key"];
  readonly value?: Request["value"];
  /** The replica to try first. */
  readonly replica: Replica["name"];
}

export type Reply = { readonly number: number } & (
  | { readonly type: "done"; readonly result: unknown }
  | { readonly type: "busy" | "malformed" }
);

export interface State extends Omit<Session["state"], "server"> {
  /** The client that issued `request`. */
  readonly caller: { readonly from: string; readonly number: number; readonly replica: Replica["name"] } | null;
  /** Each client's last operation, for deduplication. */
  readonly clients: { readonly [client: string]: { readonly number: number; readonly result: unknown } };
}

type Names = Omit<Session, "inputs"> & { readonly inputs: Extract<Session["inputs"], { readonly type: "Answer" }> };

interface Own {
  readonly state: State;
  readonly disk: State;
  readonly inputs: Operation | { readonly type: "timeout" };
  readonly sends: Reply & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const session: Omit<Process<Names, Own>, "shows"> = {
  recover(disk, { nodes }) {
    const zero = tableOf(nodes.Replica, 0);
    return { sequence: 0, request: null, readVector: zero, writeVector: zero, caller: null, clients: {}, ...disk };
  },

  step: rules<Names, Own>({
    get: (turn, operation) => begin(turn, operation, turn.me.parameters.MR, turn.me.parameters.RYW),
    put: (turn, operation) => begin(turn, operation, turn.me.parameters.WFR, turn.me.parameters.MW),

    Answer(turn, { from, id, write, clock }) {
      const { request, caller, readVector, writeVector, clients } = turn.state;
      if (id.sequence !== request?.id.sequence) return;
      const isPut = request.value !== null;
      const last = { number: caller!.number, result: isPut || (write?.value ?? null) };
      if (isPut) turn.keep({ writeVector: { ...writeVector, [from]: numberOf(write!) } });
      else turn.keep({ readVector: join(readVector, clock) });
      turn.keep({ request: null, caller: null, clients: { ...clients, [caller!.from]: last } });
      turn.send({ type: "done", to: caller!.from, ...last });
    },

    /**
     * A get is retried at the next replica. A put is retried at the same replica, because another one would treat it as
     * a second write.
     */
    timeout(turn) {
      const { request, caller } = turn.state;
      const all = turn.me.nodes.Replica;
      if (request?.value === null)
        turn.update({ caller: { ...caller!, replica: all[(all.indexOf(caller!.replica) + 1) % all.length]! } });
      ask(turn);
    },

    restart: ask,
  }),
};

/**
 * Starts an operation. `afterReads` and `afterWrites` say whether it must be ordered after the session's earlier reads
 * and writes.
 */
function begin(
  turn: Turning,
  operation: Operation & { from: string },
  afterReads: boolean,
  afterWrites: boolean,
): void {
  const { state, me } = turn;
  const { type, from, number, key, value = null, replica } = operation;
  const last = state.clients[from];
  const isWhole = key !== undefined && me.nodes.Replica.includes(replica) && (type === "get") === (value === null);
  if (!isWhole) turn.send({ type: "malformed", to: from, number });
  else if (last && number <= last.number) turn.send({ type: "done", to: from, ...last });
  else if (state.request) turn.send({ type: "busy", to: from, number });
  else {
    const zero = tableOf(me.nodes.Replica, 0);
    const needs = join(afterReads ? state.readVector : zero, afterWrites ? state.writeVector : zero);
    const id = { session: me.name, sequence: state.sequence + 1 };
    turn.keep({ sequence: id.sequence, request: { id, key, value, needs }, caller: { from, number, replica } });
    ask(turn);
  }
}

function ask({ state: { request, caller }, send, later }: Turning): void {
  if (!request) return;
  send({ type: "Ask", to: caller!.replica, request });
  later({ type: "timeout", after: "timeout" });
}
