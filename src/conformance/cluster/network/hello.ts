/**
 * The hello, which is the first value on every authenticated connection: it names the caller and the node that it
 * wants. The node accepts or says why not, before anything else is sent. A wrong address in a peer list is thus
 * detected and harmless.
 *
 * The answer is `{"welcome": "s2"}`, or `{"refused": "…"}` with a reason. Every node connects to every other, and such
 * a connection carries messages in one direction. A client sends `{"client": "c1", "request": {"message": {…}}}`, and
 * receives the same with `answer`. For `status`, `cut` and `heal`, the request has `control` instead of `message`, and
 * does not reach the code. A reply to a client that has never contacted this node goes to all client connections.
 */
import { isDeepStrictEqual } from "node:util";
import type { Identity } from "../disk/node-log.ts";
import { either, list, literal, natural, optional, record, text } from "../outside/shape.ts";

export interface PeerHello {
  readonly protocol: string;
  readonly nodes: readonly string[];
  readonly from: string;
  readonly to: string;
}

/** A client's hello omits node names, which it may not know. */
export interface ClientHello {
  readonly protocol: string;
  readonly client: true;
}

const helloShape = either(
  record({ protocol: text, nodes: list(text), from: text, to: text }),
  record({ protocol: text, client: literal(true) }),
);
export const welcomeShape = either(record({ welcome: text, size: optional(natural) }), record({ refused: text }));

export type Greeted = { readonly kind: "peer"; readonly name: string } | { readonly kind: "client" };

/** Validates a hello. Returns the caller's identity, or the reason for refusing it. */
export function receiveHello(
  value: unknown,
  { protocol, node, nodes }: Identity,
): Greeted | { readonly refused: string } {
  const hello = helloShape(value);
  if (!hello) return { refused: "the caller did not identify itself" };
  if (hello.protocol !== protocol) return { refused: `this node runs ${protocol}, not ${hello.protocol}` };
  if ("client" in hello) return { kind: "client" };
  if (hello.to !== node) return { refused: `this is ${node}, not ${hello.to}` };
  if (!isDeepStrictEqual(hello.nodes, nodes))
    return { refused: `the nodes here are ${nodes.join(", ")}, not ${hello.nodes.join(", ")}` };
  if (hello.from === node || !nodes.includes(hello.from)) return { refused: `${hello.from} is not one of its peers` };
  return { kind: "peer", name: hello.from };
}
