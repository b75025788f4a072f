/** Correct retry loops. Each sends a request whose answer has several parts, and adds its errors and its result to `seen`. */

async function retry(seen, request) {
  for (;;)
    try {
      return seen("result", await request());
    } catch (error) {
      seen("error", error);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
}

const sql = "select 'wanted' from generate_series(1, 2)";

exports.pg = async (url, seen) => {
  const pool = new (require("pg").Pool)({ connectionString: url }).on("error", () => {});
  await retry(seen, async () => (await pool.query(sql)).rowCount);
  await pool.end();
};

exports.postgres = async (url, seen) => {
  const client = require("postgres").default(url, { fetch_types: false, backoff: 0 });
  await retry(seen, async () => (await client.unsafe(sql)).length);
  await client.end({ timeout: 0 });
};

exports.ioredis = async (url, seen) => {
  const client = new (require("ioredis").Redis)(url).on("error", (error) => seen("event", error));
  await retry(seen, () => client.multi().echo("wanted").exec());
  client.disconnect();
};

exports.nodeRedis = async (url, seen) => {
  const client = require("redis").createClient({ url, socket: { reconnectStrategy: 1 } });
  await client.on("error", (error) => seen("event", error)).connect();
  await retry(seen, () => client.multi().echo("wanted").exec());
  client.destroy();
};
