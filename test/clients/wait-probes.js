/** The calls with which clients connect and close. A probe gets the function that watches one call, and the server's URL. */
import dns from "node:dns/promises";
import { once } from "node:events";

/** For each client: its kind of server, how to create and to connect it, and its ways to close. */
const clients = {
  pg: {
    kind: "postgres",
    create: async (url) => new (await import("pg")).default.Client(url),
    connect: (client) => client.connect(),
    closers: { end: (client) => client.end() },
  },
  "pg.Pool": {
    kind: "postgres",
    create: async (url) => new (await import("pg")).default.Pool({ connectionString: url }),
    connect: async (pool) => (await pool.connect()).release(),
    closers: { end: (pool) => pool.end(), remove: (pool) => Promise.all([once(pool, "remove"), pool.end()]) },
  },
  "postgres.js": {
    kind: "postgres",
    create: async (url) => (await import("postgres")).default(url),
    connect: async (sql) => (await sql.reserve()).release(),
    closers: { end: (sql) => sql.end() },
  },
  ioredis: {
    kind: "redis",
    create: async (url) => new (await import("ioredis")).Redis(url, { lazyConnect: true }),
    connect: (client) => client.connect(),
    closers: {
      quit: (client) => client.quit(),
      disconnect: (client) => Promise.all([once(client, "end"), client.disconnect()]),
    },
  },
  "node-redis": {
    kind: "redis",
    create: async (url) => (await import("redis")).createClient({ url }),
    connect: (client) => client.connect(),
    closers: {
      close: (client) => client.close(),
      quit: (client) => client.quit(),
      destroy: (client) => client.destroy(),
    },
  },
};

/** By name, which begins with the kind of server. */
export const probes = { 'redis: a lookup of "localhost"': (watch) => watch(() => dns.lookup("localhost")) };

for (const [name, { kind, create, connect, closers }] of Object.entries(clients)) {
  probes[`${kind}: ${name} connect`] = async (watch, url) => {
    const client = await create(url);
    await watch(() => connect(client));
    await Object.values(closers)[0](client);
  };
  for (const [method, close] of Object.entries(closers))
    probes[`${kind}: ${name} ${method}`] = async (watch, url) => {
      const client = await create(url);
      await connect(client);
      await watch(() => close(client));
    };
}
