/**
 * The client (§4.1), a node that applications trust. It signs each invocation, retransmits it to all replicas, and
 * accepts a result once f + 1 replicas agree on it.
 */
import { type PersistentMap, type Process, persistentMap, rules, type Turn } from "lockstep";
import { type Invocation, invocationOf, type Outcome, type Request, requestOf } from "./service.ts";
import { sign } from "./signatures.ts";
import type { Named, Node, Reply, RequestMessage } from "./types.ts";

export interface Client extends Node {
  readonly state: {
    readonly believed: PersistentMap<Request, Outcome>;
    /** For each outstanding request, the reply from each replica. */
    readonly open: Named<Named<string>>;
  };
  readonly disk: { readonly outcomes: readonly Outcome[] };
  readonly inputs: (Reply | ({ type: "invoke" } & Invocation) | { type: "resend" }) & { from: string };
  readonly sends: (RequestMessage | { type: "done"; timestamp: number; value: unknown }) & {
    to: string | readonly string[];
  };
}

export const client: Process<Client> = {
  recover: ({ outcomes = [] }) => ({ believed: persistentMap(outcomes.map((one) => [one[0], one])), open: {} }),

  step: rules<Client>({
    start: resend,
    restart: resend,
    resend,

    invoke(turn, invocation) {
      const { believed, open } = turn.state;
      const request = requestOf(invocation);
      const outcome = believed.get(request);
      if (outcome) return answer(turn, outcome);
      if (request in open) return;
      turn.update({ open: { ...open, [request]: {} } });
      ask(turn, request);
    },

    Reply(turn, { from, request, result, value }) {
      const { [request]: known, ...others } = turn.state.open;
      if (!known) return;
      const said = JSON.stringify([result, value]);
      const replies = { ...known, [from]: said };
      if (Object.values(replies).filter((other) => other === said).length <= turn.me.parameters.F)
        return turn.update({ open: { ...others, [request]: replies } });
      const outcome: Outcome = [request, result, value];
      turn.update({ open: others, believed: turn.state.believed.set(request, outcome) });
      turn.append({ outcomes: [outcome] });
      answer(turn, outcome);
    },
  }),
};

function resend(turn: Turn<Client>): void {
  for (const request of Object.keys(turn.state.open).sort()) ask(turn, request);
  turn.later({ type: "resend", after: "resend" });
}

function ask({ me, send }: Turn<Client>, request: Request): void {
  send({ type: "RequestMessage", to: me.nodes.Replica, request, signature: sign(me.name, [request]) });
}

function answer({ send }: Turn<Client>, [request, , value]: Outcome): void {
  const { client, timestamp } = invocationOf(request);
  send({ type: "done", to: client, timestamp, value });
}
