/** A client program's connections to the nodes: one per node, shared by all its clients and reopened as needed. */
import { type Address, showAddress } from "../network/addresses.ts";
import { Link } from "../network/link.ts";
import { record, type Shape, text } from "../outside/shape.ts";

/** Receives the answers for one client. Answers that do not have the expected shape are dropped first. */
export type Listener<Answer> = (from: string, answer: Answer) => void;

/** The nodes of a system, and how to connect to them. */
export interface ConnectionSettings {
  readonly addresses: ReadonlyMap<string, Address>;
  /** The shared secret that nodes require of every connection. */
  readonly key: Uint8Array;
  /** Whether a node's process is running, if that is known locally. */
  isRunning?(node: string): boolean;
  printLine?(line: string): void;
}

export class NodeLinks<Request, Answer> {
  readonly nodes: readonly string[];
  readonly #protocol: string;
  readonly #reach: ConnectionSettings;
  readonly #shape: Shape<{ readonly client: string; readonly answer: Answer }>;
  readonly #links = new Map<string, Link>();
  readonly #listeners = new Map<string, Listener<Answer>>();
  readonly #cuts = new Map<string, number>();
  readonly #refusals = new Map<string, number>();
  /** For each node, the frames to send when it is next connected. */
  readonly #posted = new Map<string, readonly object[]>();
  #unclaimed: ((client: string, from: string, answer: Answer) => void) | undefined;
  #closed = false;

  constructor(protocol: string, reach: ConnectionSettings, answer: Shape<Answer>) {
    this.#protocol = protocol;
    this.#reach = reach;
    this.nodes = [...reach.addresses.keys()];
    this.#shape = record({ client: text, answer }) as Shape<{ readonly client: string; readonly answer: Answer }>;
    for (const [node, address] of reach.addresses) this.#links.set(node, this.#connect(node, address));
  }

  /** The nodes that may answer: those not known to have exited. Empty after `close`. */
  get living(): readonly string[] {
    return this.#closed ? [] : this.nodes.filter((node) => this.#reach.isRunning?.(node) ?? true);
  }

  /** The number of times that the connection was lost, along with any in-flight data. */
  cutsOf = (node: string): number => this.#cuts.get(node) ?? 0;

  /** The number of attempts to connect that the operating system refused, because the node is down. */
  refusalsOf = (node: string): number => this.#refusals.get(node) ?? 0;

  /** Connects immediately if a retry is pending. */
  reconnectNow(node: string): void {
    this.#links.get(node)?.reconnectNow();
  }

  reaches(node: string): boolean {
    return this.#links.get(node)?.isUp ?? false;
  }

  /** Reconnects immediately if the node is known to be running but is not connected. Returns whether it did. */
  seek(node: string): boolean {
    if (this.reaches(node) || !this.#reach.isRunning?.(node)) return false;
    this.reconnectNow(node);
    return true;
  }

  /** Whether the request was handed to the network. */
  ask(node: string, client: string, request: Request): boolean {
    const onOversized = (reason: string) => this.#reach.printLine?.(`cannot send a request to ${node}: ${reason}`);
    return this.#links.get(node)?.send({ client, request }, onOversized) ?? false;
  }

  /** Like `ask`, but without a connection the request waits for one. It is dropped if the node turns out to be down. */
  askWhenConnected(node: string, client: string, request: Request): void {
    if (!this.ask(node, client, request))
      this.#posted.set(node, [...(this.#posted.get(node) ?? []), { client, request }]);
  }

  /** Until the returned function is called, answers for `client` go to `listener`. */
  listen(client: string, listener: Listener<Answer>): () => void {
    this.#listeners.set(client, listener);
    return () => this.#listeners.delete(client);
  }

  /** Answers for the clients that have no listener go to `listener`. */
  listenToOthers(listener: (client: string, from: string, answer: Answer) => void): void {
    this.#unclaimed = listener;
  }

  close(): void {
    this.#closed = true;
    for (const link of this.#links.values()) link.close();
  }

  #connect(node: string, address: Address): Link {
    const hello = { protocol: this.#protocol, client: true } as const;
    return new Link(address, this.#reach.key, hello, {
      up: () => {
        for (const frame of this.#posted.get(node) ?? []) this.#links.get(node)?.send(frame);
        this.#posted.delete(node);
      },
      absent: () => {
        if (this.#reach.isRunning?.(node)) return; // It is still starting.
        this.#refusals.set(node, this.refusalsOf(node) + 1);
        this.#posted.delete(node);
      },
      down: () => this.#cuts.set(node, this.cutsOf(node) + 1),
      refused: (reason) =>
        this.#reach.printLine?.(`${node} at ${showAddress(address)} refused the client connection: ${reason}`),
      frame: (frame) => {
        const found = this.#shape(frame);
        if (!found) return;
        const listener = this.#listeners.get(found.client);
        if (listener) listener(node, found.answer);
        else this.#unclaimed?.(found.client, node, found.answer);
      },
    });
  }
}
