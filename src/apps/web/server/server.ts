/**
 * Serves the web UI on localhost. It responds only with the texts that it was given and never reads the file system.
 */
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { isolationHeaders } from "../../../output/view/index.ts";

export const mediaTypes: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".json": "application/json",
  ".txt": "text/plain",
};

export interface PageServer {
  readonly address: string;
  /** Notifies the open pages that a file was saved. */
  announce(): void;
  close(): void;
}

/** Starts the server. Port 0 picks a free port. Rejects if the port is unavailable. */
export async function serve(files: ReadonlyMap<string, string>, port: number): Promise<PageServer> {
  const listeners = new Set<ServerResponse>();
  const server = createServer(({ url = "/", headers }, response) => {
    // Check the Host header, or another site could read the model through DNS rebinding.
    if (!/^(?:localhost|127\.0\.0\.1)(?::\d+)?$/.test(headers.host ?? "")) return response.writeHead(403).end();
    const name = url.replace(/^\/|\?.*/g, "") || "index.html";
    const begin = (type = "") =>
      response.writeHead(200, {
        ...isolationHeaders,
        "Content-Type": `${type}; charset=utf-8`,
        "Cache-Control": "no-cache",
      });
    if (name === "saved") {
      listeners.add(response.on("close", () => listeners.delete(response)));
      return begin("text/event-stream").flushHeaders();
    }
    return files.has(name) ? begin(mediaTypes[extname(name)]).end(files.get(name)) : response.writeHead(404).end();
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    address: `http://localhost:${(server.address() as AddressInfo).port}/`,
    announce() {
      for (const listener of listeners) listener.write("data: saved\n\n");
    },
    close: () => server.close().closeAllConnections(),
  };
}
