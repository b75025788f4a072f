/** Ordinary servers on a loopback port, which keep their data when a test stops and starts them. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { realpathSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { PrivateServer } from "../../../../src/explore/databases/core/private-server.ts";
import { findProgram } from "../../../../src/explore/databases/core/programs.ts";

/** The signals are those of an orderly shutdown, as `pg_ctl stop` and a service manager send them. */
const commandsOf = (data: string, port: number, password: string) => ({
  postgres: {
    names: ["postgres"],
    url: `postgresql://postgres:${password}@127.0.0.1:${port}/postgres`,
    prepare: `echo ${password} >password; [ -d ${data} ] || "$(dirname "$PROGRAM")/initdb" -D ${data} -U postgres -A password --pwfile=password --no-locale --no-sync`,
    run: `"$PROGRAM" -D ${data} -k "$FOLDER" -h 127.0.0.1 -p ${port} -F`,
    stopSignal: "INT",
    refusesRoot: true,
  },
  redis: {
    names: ["redis-server", "valkey-server"],
    url: `redis://default:${password}@127.0.0.1:${port}/0`,
    prepare: `mkdir -p ${data}`,
    run: `"$PROGRAM" --bind 127.0.0.1 --port ${port} --requirepass ${password} --dir ${data} --save 3600 1`,
    stopSignal: "TERM",
    refusesRoot: false,
  },
});

async function freePort(): Promise<number> {
  const listener = createServer().listen(0, "127.0.0.1");
  await once(listener, "listening");
  const { port } = listener.address();
  await once(listener.close(), "close");
  return port;
}

export async function startRestartable(product: "postgres" | "redis") {
  const [data, port, password] = [`/tmp/lockstep-${randomUUID()}`, await freePort(), randomUUID()];
  const { names, url, ...command } = commandsOf(data, port, password)[product];
  const options = { bin: process.env.LOCKSTEP_SERVERS, env: process.env };
  const packages = { apt: product, brew: product, conda: product };
  const found = findProgram(
    { product, names, folders: /^(?:\d+|postgresql.*|pgsql.*|redis|valkey)$/, packages },
    options,
  );
  // `initdb` lies beside the real program, whereas Redis selects its mode by the name of the link.
  const program = product === "postgres" ? realpathSync(found) : found;
  let server: PrivateServer;
  const stop = () => server.stop();
  const start = () => {
    server = new PrivateServer({ product, program, ...command }, options);
    return server.ready;
  };
  await start();
  return { url, port, data, password, stop, start, close: () => stop().then(() => rmSync(data, { recursive: true })) };
}
