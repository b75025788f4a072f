/** What the Redis clients see of a restart, in the manner of `pg.js`. */

async function restart(client, send, server, seen) {
  for (const event of ["connect", "ready", "close", "reconnecting", "error"])
    client.on(event, (value) => seen(event, event === "error" ? value : undefined));
  const refused = new Promise((resolve) => client.on("error", ({ code }) => code === "ECONNREFUSED" && resolve()));
  const report = (...words) =>
    send(words).then(
      (reply) => seen(words[0], reply),
      (error) => seen(words[0], error),
    );
  await client.connect();
  await send(["SET", "kept", "1"]);
  const hash = await send(["SCRIPT", "LOAD", "return 1"]);
  // Only for node-redis, which rejects it. ioredis would send it again and wait forever.
  if (server.blocks) report("BLPOP", "jobs", "0");
  await new Promise((resolve) => setTimeout(resolve, 5));
  await Promise.all([server.stop(), refused]);
  await Promise.all([report("GET", "kept"), server.start()]);
  await report("EVALSHA", hash, "0");
}

exports.ioredis = async (server, seen) => {
  const { Redis } = require("ioredis");
  const client = new Redis(server.url, { lazyConnect: true, maxRetriesPerRequest: null });
  await restart(client, (words) => client.call(...words), server, seen);
  await Promise.all([new Promise((resolve) => client.on("end", resolve)), client.disconnect()]);
};

exports.nodeRedis = async (server, seen) => {
  const client = require("redis").createClient({ url: server.url, commandOptions: { timeout: undefined } });
  await restart(client, (words) => client.sendCommand(words), { ...server, blocks: true }, seen);
  client.destroy();
};
