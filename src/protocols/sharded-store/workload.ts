/**
 * A client that caches each shard's primary. A node that is no longer the primary redirects it, and after a timeout it
 * asks the controller or any node. Retries keep their sequence number, so the command is executed only once.
 */
import type { Ask, Client } from "lockstep";
import { shardOf } from "./ring.ts";
import type { Operation } from "./store.ts";
import { type Answer, type Configuration, type Routes, routesOf } from "./types.ts";

type Message = Answer | Configuration | undefined;

const maxTries = 100;
/** How long to wait for an answer, and between tries while a shard moves, in milliseconds. */
const timeout = 400;
const backoff = 50;

export function* workload(operation: Operation, client: Client): Generator<Ask, unknown, Message> {
  const { name, operation: sequence, nodes, random, memory } = client;
  const request = { type: "request", client: name, sequence, operation };
  const anyNode = () => nodes.Node![Math.floor(random() * nodes.Node!.length)]!;
  for (let tries = 0; tries < maxTries; tries++) {
    const routes: Routes | undefined = memory.routes;
    const primary = routes?.[shardOf(operation.key, Object.keys(routes).length)];
    let message = yield primary || tries % 2 === 1
      ? { to: primary ?? anyNode(), request, within: timeout }
      : { to: "controller", request: { type: "lookup" }, within: timeout };
    while (message && "sequence" in message && message.sequence !== sequence) message = yield { within: timeout };
    if (message?.type === "reply") return message.result;
    memory.routes = message?.type === "configuration" ? routesOf(message.placements) : message?.routes;
    if (!message || tries === 0) continue;
    message = yield { within: backoff };
    if (message?.type === "reply" && message.sequence === sequence) return message.result;
  }
  return undefined;
}
