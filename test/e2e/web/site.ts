/** Exports the playground with `check view --out` and serves it from a generic static file server. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFile, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { mediaTypes } from "../../../src/apps/web/server/server.ts";

export interface HostedSite {
  /** The site's URL, which is in a subfolder of the host, as on GitHub Pages. */
  readonly address: string;
  readonly folder: string;
  close(): void;
}

/** Exports and serves the site. `args` are passed to `check view`. Requires a build in `dist`. */
export async function hostSite(
  args: readonly string[] = [],
  headers: Record<string, string> = {},
): Promise<HostedSite> {
  const root = mkdtempSync(join(tmpdir(), "site-"));
  const folder = join(root, "playground");
  execFileSync(process.execPath, ["dist/cli.js", "view", ...args, "--out", folder]);
  const server = createServer(({ url = "" }, response) => {
    const path = join(root, new URL(url, "http://localhost").pathname.replace(/\/$/, "/index.html"));
    readFile(path, (error, bytes) =>
      response.writeHead(error ? 404 : 200, { "Content-Type": mediaTypes[extname(path)] ?? "", ...headers }).end(bytes),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `http://localhost:${(server.address() as AddressInfo).port}/playground/`,
    folder,
    close() {
      server.close().closeAllConnections();
      rmSync(root, { recursive: true });
    },
  };
}
