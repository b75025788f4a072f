/** Lets a node's HTTP servers listen without a socket, a name lookup or one of Node's own timers. */

import type { ListenOptions, Server } from "node:net";
import { listensOnPort } from "../../../instrumentation/interception/index.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { realNextTick } from "../globals/real-functions.ts";
import { refuseIo } from "../globals/real-io.ts";
import { waitIfSlow } from "../globals/short-wait.ts";
import { HandleContext } from "../step/handle-context.ts";
import type { Network } from "../step/network.ts";
import { heldValues } from "../values/held-values.ts";
import { firstDynamicPort, loopback } from "./memory-socket.ts";
import { networkError } from "./messages.ts";

const serverClasses = () => (["node:http", "node:https"] as const).map((name) => process.getBuiltinModule(name).Server);

const isHttpServer = (value: unknown): boolean => serverClasses().some((Server) => value instanceof Server);

/** Whether a value is a server, or an application of Express or Fastify. Their fields mean nothing to the user. */
export function isHttpApplication(value: unknown): boolean {
  const own = (key: string): unknown => Object.getOwnPropertyDescriptor(Object(value), key)?.value;
  if (typeof own("listen") !== "function") return isHttpServer(value);
  return typeof value === "function" || (isHttpServer(own("server")) && typeof own("inject") === "function");
}

function optionsOf([first, second]: readonly unknown[]): ListenOptions {
  if (typeof first === "object" && first !== null) return first;
  if (typeof first === "string" && Number.isNaN(Number(first))) return { path: first };
  const port = typeof first === "function" ? 0 : Number(first ?? 0);
  return { port, host: typeof second === "string" ? second : undefined };
}

const listen: Substitute = ({ activity, self }, ...given: unknown[]) => {
  const server = self as Server;
  if (server.constructor.name.startsWith("Http2"))
    throw activity.refuse("io", "starts an HTTP/2 server", "Use HTTP/1.1 in the search.");
  if (!activity.node?.targets.length || !isHttpServer(server)) throw refuseIo(activity, listensOnPort);
  const { network } = activity.node;
  const options = optionsOf(given);
  if (!("port" in options))
    throw activity.refuse("io", "listens on a Unix socket or a handle", "Pass a port to `listen`.");
  if (server.listening && ![...network.servers.values()].includes(server))
    throw activity.refuse(
      "nondeterminism",
      "listens with a server that was created outside it",
      "Create the server in the node, or in a module that it gets from `load`.",
    );
  if (server.listening)
    throw networkError("Listen method has been called more than once without closing.", "ERR_SERVER_ALREADY_LISTEN");
  const port = Number(options.port ?? 0);
  if (port !== (port & 0xffff))
    throw networkError(`options.port should be >= 0 and < 65536. Received ${options.port}.`, "ERR_SOCKET_BAD_PORT");
  if (typeof given.at(-1) === "function") server.once("listening", given.at(-1) as () => void);
  const bindTo = (address: string) => bind(server, network, address, port, options.signal);
  if (options.host === "localhost") waitIfSlow("dns.lookup", () => bindTo(loopback));
  else bindTo(options.host || "::");
  return server;
};

function bind(server: Server, network: Network, address: string, wanted: number, signal?: AbortSignal): void {
  let port = wanted;
  if (port === 0) for (port = firstDynamicPort; network.servers.has(port); ) port++;
  if (network.servers.has(port)) {
    const error = networkError(`listen EADDRINUSE: address already in use ${address}:${port}`, "EADDRINUSE");
    realNextTick(() => server.emit("error", error));
    return;
  }
  network.add(port, server);
  // Node's own `address`, `close` and `listening` work with this handle.
  const handle = {
    getsockname: (out: object) =>
      void Object.assign(out, { address, family: address.includes(":") ? "IPv6" : "IPv4", port }),
    close: () => network.servers.delete(port),
    context: new HandleContext(),
    ref() {},
    unref() {},
  };
  heldValues.set(handle, () => [address, port, handle.context]);
  Object.assign(server, { _handle: handle });
  // This listener starts an interval that looks for incomplete requests, and there are none.
  const tracking = server.listeners("listening").find(({ name }) => name === "setupConnectionsTracking");
  if (tracking) server.off("listening", tracking as () => void);
  if (signal?.aborted) realNextTick(() => server.close());
  else signal?.addEventListener("abort", () => server.close(), { once: true });
  realNextTick(() => server.listening && server.emit("listening"));
}

/** Fastify looks for further addresses of `localhost` once it listens. */
const lookup: Substitute = ({ activity, original }, host: string, options: { all?: boolean }, done: () => void) =>
  host === "localhost" && options?.all && activity.node?.network.hasListened
    ? realNextTick(done, null, [{ address: loopback, family: 4 }])
    : original();

const closeAllConnections: Substitute = ({ activity, self }) => {
  for (const [socket, server] of activity.node?.network.connections ?? []) if (server === self) socket.destroy();
};

/** Node caches the real date with a timer. A virtual one would make every response depend on the clock. */
const storeHeaderWithoutDate: Substitute = ({ self, original }) => {
  Object.assign(self as object, { sendDate: false });
  return original();
};

/** Must come before `hookRealIo`, since the first hook of a function stays. */
export function hookHttpServers(patches: Patches): void {
  patches.hook(process.getBuiltinModule("node:net").Server.prototype, "listen", listen);
  patches.hook(process.getBuiltinModule("node:dns"), "lookup", lookup);
  patches.hook(process.getBuiltinModule("node:http").OutgoingMessage.prototype, "_storeHeader", storeHeaderWithoutDate);
  for (const { prototype } of serverClasses()) patches.hookAll(prototype, { closeAllConnections });
}
