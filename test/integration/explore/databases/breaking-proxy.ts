/** A proxy on a loopback port, which breaks its first connection to a server of the test and passes the others through. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { wireProtocols } from "../../../../src/explore/databases/index.ts";
import { commandsIn } from "../../../../src/explore/databases/redis/resp.ts";

/** Outside the handshake, the request that breaks is the one with the word `wanted`. */
export const breaks = ["reset in the handshake", "closed in the handshake", "reset", "closed", "split"] as const;

export async function startProxy(kind: "postgres" | "redis", port: number, how: (typeof breaks)[number]) {
  let count = 0;
  const proxy = createServer((client) => {
    const server = connect(port, "127.0.0.1").on("error", () => {});
    client.on("error", () => {}).on("close", () => server.destroy());
    if (++count > 1) return void client.pipe(server).pipe(client);
    /** Set once the next answer is the last. */
    let cut: ((answer: string) => string | undefined) | undefined;
    server.setEncoding("latin1").on("data", (answer: string) => {
      if (client.writable) client[cut ? "end" : "write"](cut?.(answer) ?? answer, "latin1");
    });
    client.setEncoding("latin1").on("data", (bytes: string) => {
      if (cut) return;
      if (!how.endsWith("handshake") && !bytes.includes("wanted")) server.write(bytes, "latin1");
      else if (how.startsWith("reset")) client.resetAndDestroy();
      else if (how === "closed" || (how !== "split" && kind === "postgres")) client.end();
      else {
        cut = how === "split" ? wireProtocols[kind].firstPartOf : (answer) => answer;
        const [login] = how === "split" ? [] : commandsIn(bytes);
        server.write(bytes.slice(0, login?.end), "latin1");
      }
    });
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return { port: proxy.address().port, close: () => void proxy.close(), connections: () => count };
}
