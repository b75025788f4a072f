/** A PostgreSQL server with none of Lockstep's triggers, functions or settings, on which clients really run at once. */
import { realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { PrivateServer } from "../../../../src/explore/databases/core/private-server.ts";
import { findProgram } from "../../../../src/explore/databases/core/programs.ts";
import { clientFile } from "./servers.ts";

const pg = createRequire(clientFile("scripts.js"))("pg");

export async function startOrdinaryPostgres({ hasDefaults = false } = {}) {
  const options = { bin: process.env.LOCKSTEP_SERVERS, env: process.env };
  const product = "PostgreSQL";
  const packages = { apt: "postgresql", brew: "postgresql", conda: "postgresql" };
  const folders = /^(?:\d+|postgresql(?:@\d+)?|pgsql-\d+)$/;
  const server = new PrivateServer(
    {
      product,
      program: realpathSync(findProgram({ product, names: ["postgres"], folders, packages }, options)),
      // Only the owner of the folder can reach the socket.
      prepare: '"$(dirname "$PROGRAM")/initdb" -D data -U postgres -A trust -E UTF8 --no-locale --no-sync',
      run: `"$PROGRAM" -D data -k "$FOLDER" -c listen_addresses= ${hasDefaults ? "" : "-c deadlock_timeout=20 -c commit_siblings=0"}`,
      stopSignal: "QUIT",
      refusesRoot: true,
    },
    options,
  );
  await server.ready;
  const connect = async (config = {}) => {
    const client = new pg.Client({
      host: server.folder,
      port: 5432,
      user: "postgres",
      database: "postgres",
      ...config,
    });
    await client.connect();
    return client;
  };
  return { connect, stop: () => server.stop() };
}

/**
 * Like `script` of `scripts.js`, on an open connection. Three rounds in four add random delays: before statements, in
 * commits, as a disk would, or both.
 */
export async function runAtOnce(clients, scripts: readonly (readonly string[])[], round: number) {
  await Promise.all(
    clients.map((client) => client.query(`set commit_delay = ${round & 1 ? Math.floor(Math.random() * 2000) : 0}`)),
  );
  return Promise.all(
    scripts.map(async (lines, at) => {
      const seen = [];
      for (const line of lines) {
        if (round & 2 && Math.random() < 0.4) await sleep(Math.random() * 3);
        try {
          for (const { rows } of [await clients[at].query(line)].flat()) seen.push(...rows.flatMap(Object.values));
        } catch (error) {
          seen.push(error.code);
        }
      }
      return seen;
    }),
  );
}
