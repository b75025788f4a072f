// Relays TCP connections on the loopback interface, and can delay them. It does not keep the process alive.
import { once } from "node:events";
import { connect, createServer } from "node:net";

const host = "127.0.0.1";

/**
 * Listens on a free port, and forwards to the `targetPort` that the caller sets on the result. `delayOf` gets the first
 * bytes of each connection, as text. If it returns a function, each chunk in either direction waits for its promise.
 */
export async function startRelay(delayOf) {
  const server = createServer({ noDelay: true }, (inbound) => {
    inbound.unref().on("error", () => {});
    inbound.once("data", (first) => {
      const delay = delayOf(String(first));
      const outbound = connect({ host, port: relay.targetPort, noDelay: true });
      outbound.unref().on("error", () => {});
      forward(outbound, inbound, delay);
      forward(inbound, outbound, delay)(first);
    });
  });
  await once(server.listen(0, host).unref(), "listening");
  const relay = { url: `http://${host}:${server.address().port}`, targetPort: 0 };
  return relay;
}

function forward(from, to, delay) {
  let queue;
  const enqueue = (work) => (queue = Promise.all([queue, delay?.()]).then(work));
  const send = (chunk) => enqueue(() => to.write(chunk));
  from.on("data", send).on("close", () => enqueue(() => to.end()));
  return send;
}
