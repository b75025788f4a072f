/** A TCP proxy between two nodes that can cut, stall and restore the link. */
import { connect, createServer, type Server, type Socket } from "node:net";
import type { Address } from "../../../../src/conformance/cluster/index.ts";

export class LinkProxy {
  readonly address: Address;
  readonly #server: Server;
  readonly #to: Address;
  readonly #sockets = new Set<Socket>();
  #state: "whole" | "cut" | "silent" = "whole";

  private constructor(server: Server, to: Address) {
    const own = server.address();
    this.address = { host: "127.0.0.1", port: typeof own === "object" && own ? own.port : 0 };
    this.#server = server;
    this.#to = to;
    server.on("connection", (socket) => this.#join(socket));
  }

  static async start(to: Address): Promise<LinkProxy> {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", () => resolve()));
    return new LinkProxy(server, to);
  }

  /** Closes all connections, and rejects new ones. */
  cut(): void {
    this.#state = "cut";
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Keeps connections open, but forwards nothing. */
  silence(): void {
    this.#state = "silent";
    for (const socket of this.#sockets) socket.pause();
  }

  restore(): void {
    this.#state = "whole";
    for (const socket of this.#sockets) socket.resume();
  }

  close(): void {
    this.cut();
    this.#server.close();
  }

  #join(from: Socket): void {
    if (this.#state === "cut") {
      from.destroy();
      return;
    }
    const to = connect({ ...this.#to, noDelay: true });
    for (const [one, other] of [
      [from, to],
      [to, from],
    ] as const) {
      this.#sockets.add(one);
      one.on("data", (piece) => other.write(piece));
      one.on("error", () => {});
      one.on("close", () => {
        this.#sockets.delete(one);
        other.destroy();
      });
      if (this.#state === "silent") one.pause();
    }
  }
}
