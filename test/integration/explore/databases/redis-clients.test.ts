/** Unchanged Redis clients in `explore`. */
import { afterAll, describe, expect, test } from "vitest";
import { explore } from "../../../../src/index.ts";
import { clientFile, startRedis } from "./servers.ts";

const cache = await startRedis("SET count 0");
afterAll(() => cache.close());

const search = (options, RESP = "3") => explore({ stores: { cache }, env: { REDIS_URL: cache.url, RESP }, ...options });

async function reportOf(result): Promise<string> {
  const error = await result.catch((error) => error);
  expect(error.verdict, error.message).toBe("violated");
  return error.message;
}

describe.each([
  ["ioredis", "2"],
  ["ioredis", "3"],
  ["redis", "2"],
  ["redis", "3"],
])("%s with RESP%s", { tags: "slow" }, (name, protocol) => {
  const file = clientFile(`redis/${name}.js`);
  const twice = (method: string) => {
    const node = async ({ load }) => (await load(file))[method]();
    return search({ nodes: { a: node, b: node }, atEnd: ({ cache }) => cache.count === "2" }, protocol);
  };

  test("a lost update is shown with the user's lines", async () => {
    const report = await reportOf(twice("increment"));
    expect(report).toMatch(new RegExp(`GET count.*${name}.js:7`));
    expect(report).toMatch(new RegExp(`SET count 1 PX 5000.*${name}.js:8`));
    expect(report).not.toMatch(/HELLO|AUTH|INFO|CLIENT|OK/);
  });

  test("WATCH prevents it", () => twice("incrementWatched"));

  test("a subscriber gets messages until it quits", () => {
    const a = async ({ load }) => {
      const { client, subscribe } = await load(file);
      const heard: string[] = [];
      const subscriber = await subscribe("news", (message) => heard.push(message));
      const counts = [await client.publish("news", "x"), await client.publish("news", "y")];
      await subscriber.quit();
      return `${heard} ${counts} ${await client.publish("news", "z")}`;
    };
    return search({ nodes: { a }, seeds: 3, atEnd: ({ a }) => a === "x,y 1,1 0" }, protocol);
  });
});

const ioredis = clientFile("redis/ioredis.js");
const withClient =
  (work) =>
  async ({ load }) =>
    work((await load(ioredis)).client);

test("ioredis sends INCR again after a lost answer", async () => {
  const nodes = { a: withClient((client) => client.incr("count")) };
  const report = await reportOf(search({ nodes, faults: { fail: 1 }, atEnd: ({ cache }) => cache.count === "1" }));
  expect(report).toContain("INCR count");
  expect(report).toContain("loses its connection");
});

test("a consumer that crashes in BLPOP loses a job, and BLMOVE keeps it", { tags: "slow" }, async () => {
  const producer = withClient((client) =>
    client.eval("if redis.call('INCR', 'count') == 1 then redis.call('RPUSH', 'jobs', 'j') end", 0),
  );
  const consume = (take) => {
    const consumer = withClient(async (client) => (await take(client)) && client.set("done", 1));
    const atEnd = ({ cache }) => Boolean(cache.done ?? cache.jobs ?? cache.taken);
    return search({ nodes: { consumer, producer }, faults: { crash: 1 }, atEnd });
  };
  expect(await reportOf(consume((client) => client.blpop("jobs", 5)))).toContain("BLPOP jobs 5");
  await consume((client) => client.blmove("jobs", "taken", "LEFT", "LEFT", 5));
});

test("a blocked client can disconnect", () => {
  const a = withClient((client) => {
    setTimeout(() => client.disconnect(), 100);
    return client.blpop("jobs", 0).catch(({ message }) => message);
  });
  return search({ nodes: { a }, atEnd: ({ a }) => a === "Connection is closed." });
});

test("a wait without an end is reported", async () => {
  const report = await reportOf(search({ nodes: { a: withClient((client) => client.blpop("jobs", 0)) } }));
  expect(report).toContain("waits for `BLPOP jobs 0`");
});

test("others run between the commands of a pipeline, but not of a transaction", async () => {
  const batch = (kind: string) => {
    const a = withClient((client) => client[kind]().incr("count").decr("count").exec());
    return search({ nodes: { a, b: withClient((client) => client.get("count")) }, atEnd: ({ b }) => b === "0" });
  };
  await reportOf(batch("pipeline"));
  await batch("multi");
});

test("BullMQ runs a job", { tags: "slow" }, () => {
  const file = clientFile("redis/bullmq.js");
  return search({
    nodes: { a: async ({ load }) => (await load(file)).runOneJob() },
    atEnd: ({ cache }) => cache["bull:mail:1"].returnvalue === '"sent to ada"',
  });
});

test.each(["ioredis", "redis"])("%s may insist on TLS", async (name) => {
  const a = ({ load }) => load(clientFile("tls.js")).clients[name]();
  expect(await search({ nodes: { a }, atEnd: ({ a }) => a === "0" })).toMatchObject({ verdict: "holds" });
});
