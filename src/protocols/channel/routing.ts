/** Routes messages by store and forward, and confirms each with a receipt from its target (XEP-0184). */
import type { Item } from "./packets.ts";
import { enqueue, flush } from "./sender.ts";
import { type Flow, type NodeTurn, nextHop } from "./state.ts";

/** The number of accepted requests that a node can recognize if they are repeated. */
const maxRequests = 128;

export interface Post {
  readonly from: string;
  /** Identifies the request among those of all clients. */
  readonly id: string;
  readonly target: string;
  readonly text: unknown;
}

/** Delivers an item or queues it. Returns the neighbour whose queue has grown, if any. */
export function route(turn: NodeTurn, item: Item): string | undefined {
  const { source, target, text } = item;
  if (target !== turn.me.name) {
    const hop = nextHop(turn.me, target);
    enqueue(turn, hop, item);
    return hop;
  }
  if (text === null) return void count(turn, source, "confirmed");
  turn.append({ mailbox: [{ source, text }] });
  turn.update({ mailbox: [...turn.state.mailbox, { source, text }] });
  return route(turn, { source: target, target: source, text: null });
}

/** Accepts a client's message once it is on disk. The reply has its number among the messages to that target. */
export function onPost(turn: NodeTurn, post: Post): void {
  const { state, me } = turn;
  const { from, id, target, text } = post;
  const known = state.requests.find((request) => request.id === id);
  const refusal = whyRefused(turn, post);
  if (known) turn.send({ type: "accepted", to: from, ...known });
  else if (refusal) turn.send({ type: "refused", to: from, id, reason: refusal });
  else {
    const request = { id, number: count(turn, target, "posted") };
    turn.keep({ requests: [...state.requests, request].slice(-maxRequests) });
    const hop = route(turn, { source: me.name, target, text })!;
    turn.send({ type: "accepted", to: from, ...request });
    flush(turn, hop);
  }
}

function whyRefused({ state, me }: NodeTurn, { id, target, text }: Post): string | undefined {
  if (!me.peers.includes(target) || [id, text].some((field) => field === undefined || field === null))
    return "a message needs an id, a text, and another node as its target";
  const { posted, confirmed } = state.flows[target]!;
  return posted - confirmed < me.parameters.Backlog ? undefined : `too many messages to ${target} await their receipts`;
}

function count({ state: { flows }, keep }: NodeTurn, node: string, counter: keyof Flow): number {
  const value = flows[node]![counter] + 1;
  keep({ flows: { ...flows, [node]: { ...flows[node], [counter]: value } } });
  return value;
}
