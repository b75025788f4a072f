/** What pg sees of a restart. Each function adds to `seen`, and asks `server` to stop and start, which a search ignores. */
import pg from "pg";

const noop = () => {};

async function connect({ url }, seen) {
  const client = new pg.Client(url).on("error", (error) => seen("event", error));
  const ended = new Promise((resolve) => client.on("end", resolve));
  await client.connect();
  return { client, ended };
}

export async function idleTransaction(server, seen) {
  const { client, ended } = await connect(server, seen);
  await client.query("begin; insert into item values (1); commit; begin; insert into item values (2)");
  await Promise.all([server.stop(), ended]);
  await client.query("commit").catch((error) => seen("commit", error));
  await connect(server, noop).catch((error) => seen("connect", error));
  await server.start();
  const again = await connect(server, noop);
  seen("rows", (await again.client.query("select * from item")).rows);
  await again.client.end();
}

/** `server.slowQuery` raises a notice when it has begun. */
export async function runningQuery(server, seen) {
  const { client, ended } = await connect(server, seen);
  client.on("notice", server.stop);
  await client.query(server.slowQuery).catch((error) => seen("query", error));
  await Promise.all([server.stop(), ended]);
  await server.start();
}

export async function idlePool(server, seen) {
  const pool = new pg.Pool({ connectionString: server.url, idleTimeoutMillis: 0 });
  pool.on("error", (error) => seen("event", error));
  const removed = new Promise((resolve) => pool.on("remove", resolve));
  await pool.query("select 1");
  await Promise.all([server.stop(), removed]);
  await pool.query("select 1").catch((error) => seen("query", error));
  await server.start();
  seen("rows", (await pool.query("select 1 as one")).rows);
  await pool.end();
}
