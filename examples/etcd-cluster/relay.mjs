// Relays TCP connections on the loopback interface, and can delay them. It does not keep the process alive.
import { once } from "node:events";
import { connect, createServer } from "node:net";

const host = "127.0.0.1";

/**
 * Listens on a free port. `route` gets the first bytes of each connection, as text, and returns the `target` URL. If it
 * also returns a function `delay`, each chunk in either direction waits for the promise of that function.
 */
export async function startRelay(route) {
  const server = createServer({ noDelay: true }, (inbound) => {
    inbound.unref().on("error", () => {});
    inbound.once("data", (first) => {
      const { target, delay } = route(String(first));
      const outbound = connect({ host, port: Number(new URL(target).port), noDelay: true });
      outbound.unref().on("error", () => {});
      forward(outbound, inbound, delay);
      forward(inbound, outbound, delay)(first);
    });
  });
  await once(server.listen(0, host).unref(), "listening");
  return { url: urlOf(server), close: () => server.close() };
}

function forward(from, to, delay) {
  let queue;
  const enqueue = (work) => (queue = Promise.all([queue, delay?.()]).then(work));
  const send = (chunk) => enqueue(() => to.write(chunk));
  from.on("data", send).on("close", () => enqueue(() => to.end()));
  return send;
}

export async function freeUrls(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const urls = servers.map(urlOf);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return urls;
}

const urlOf = (server) => `http://${host}:${server.address().port}`;
