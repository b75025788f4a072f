/** The port in a store's URL. Outside a search, it forwards connections to the server's Unix socket. Nodes never reach it. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { Machine } from "./server.ts";

export class SetupPort {
  /** Whether a client has sent anything since `detach`. */
  wasUsed = false;
  /** While it is set, connections are refused, because they would disturb the search. */
  isSearching = false;
  readonly #machine: Machine;
  readonly #listener = createServer({ noDelay: true }, (client) => this.#forward(client));
  readonly #upstreams = new Set<Socket>();

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  async listen(): Promise<number> {
    await once(this.#listener.listen(0, "127.0.0.1"), "listening");
    return (this.#listener.address() as AddressInfo).port;
  }

  /** Ends the sessions on the server. A client learns of it only when it writes, since an idle pool would throw. */
  detach(): void {
    for (const upstream of this.#upstreams) upstream.unpipe().destroy();
    this.#upstreams.clear();
    this.wasUsed = false;
  }

  close(): void {
    this.detach();
    this.#listener.close();
  }

  #forward(client: Socket): void {
    if (this.isSearching) {
      client.destroy();
      return;
    }
    const upstream = connect(this.#machine.socketPath);
    const filter = this.#machine.createSetupFilter?.() ?? ((bytes: string) => bytes);
    this.#upstreams.add(upstream);
    upstream.on("error", () => client.destroy()).pipe(client);
    client.on("error", () => client.destroy()).on("close", () => upstream.end());
    client.setEncoding("latin1").on("data", (bytes: string) => {
      if (upstream.destroyed) return void client.end();
      this.wasUsed = true;
      return upstream.write(filter(bytes), "latin1");
    });
  }
}
