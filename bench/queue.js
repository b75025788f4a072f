// `node bench/queue.js`, after a build: how many states a second a Redis server could carry if one search were spread over
// several machines, beside how many one core finds. It starts `redis-server` on loopback. All rates are per second of
// CPU time, and the server's is an upper bound for a whole cluster, because Redis runs commands on one thread.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Queue, Worker } from "bullmq";
import { Redis } from "ioredis";
import { measure } from "./measure.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const models = [
  ["two-phase commit, 9 managers", "bench/models/two-phase-commit.spec", "--set", "Managers=9"],
  ["Raft, 3 servers", "bench/models/raft.spec"],
];
/** A small state and its fingerprint. */
const stateBytes = 32;

async function startServer() {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  await new Promise((closed) => probe.close(closed));
  const args = ["--bind", "127.0.0.1", "--port", String(port), "--save", "", "--dir", tmpdir()];
  const server = spawn("redis-server", args, { stdio: ["ignore", "pipe", "inherit"] });
  await new Promise((ready, fail) => {
    server.on("error", fail).on("exit", () => fail(new Error("redis-server exited")));
    server.stdout.on("data", (text) => /Ready to accept/.test(text) && ready());
  });
  return { server, redis: new Redis({ host: "127.0.0.1", port, maxRetriesPerRequest: null }) };
}

/** Passes `count` states through BullMQ, `size` to a job. */
async function asJobs(redis, count, size) {
  const queue = new Queue("bench", { connection: redis, defaultJobOptions: { removeOnComplete: true } });
  const worker = new Worker("bench", async () => {}, { connection: redis, concurrency: 16 });
  let left = count / size;
  const done = new Promise((resolve) => worker.on("completed", () => --left === 0 && resolve()));
  const job = { name: "states", data: randomBytes(size * stateBytes).toString("base64") };
  for (let added = 0; added < count / size; added += 50) await queue.addBulk(Array(50).fill(job));
  await done;
  await Promise.all([worker.close(), queue.close()]);
}

/** Passes `count` states through a plain list, 1,000 to an element, without BullMQ's locks and retries. */
async function asList(redis, count) {
  const states = randomBytes(1000 * stateBytes);
  for (let added = 0; added < count; added += 1000)
    await Promise.all([redis.rpush("list", states), redis.lpopBuffer("list")]);
}

/** Inserts `count` new fingerprints into a visited set in the server, 1,000 to a command. */
async function asVisitedSet(redis, count) {
  for (let added = 0; added < count; added += 1000) {
    const bytes = randomBytes(8000);
    await redis.sadd(
      "visited",
      Array.from({ length: 1000 }, (_, at) => bytes.subarray(8 * at, 8 * at + 8)),
    );
  }
}

const designs = [
  ["a job for each state", 10_000, (redis, count) => asJobs(redis, count, 1)],
  ["jobs of 1,000 states", 5_000_000, (redis, count) => asJobs(redis, count, 1000)],
  ["a plain list, 1,000 at a time", 20_000_000, asList],
  ["visited set in the server", 2_000_000, asVisitedSet],
];

const rate = (count, seconds) =>
  Math.round(count / seconds)
    .toLocaleString("en-US")
    .padStart(14);

async function measureQueue() {
  console.log(`${"one core finds".padEnd(32)}${"states/s".padStart(14)}${"successors/s".padStart(14)}`);
  for (const [name, file, ...args] of models) {
    const command = [join(root, "dist/cli.js"), join(root, file), ...args];
    const { stdout, cpu } = measure(process.execPath, [...command, "--symmetry", "off", "--workers", "1", "--json"]);
    const [{ states, transitions }] = JSON.parse(stdout).results;
    console.log(`${name.padEnd(32)}${rate(states, cpu)}${rate(transitions, cpu)}`);
  }
  const { server, redis } = await startServer();
  const serverSeconds = async () =>
    [...(await redis.info("cpu")).matchAll(/^used_cpu_(?:sys|user):(\S+)/gm)].reduce((sum, [, n]) => sum + +n, 0);
  try {
    console.log(
      `\n${"states carried per second of".padEnd(32)}${"the server".padStart(14)}${"its clients".padStart(14)}`,
    );
    for (const [name, count, carry] of designs) {
      const [serverBefore, ownBefore] = [await serverSeconds(), process.cpuUsage()];
      await carry(redis, count);
      const { user, system } = process.cpuUsage(ownBefore);
      const rates = [(await serverSeconds()) - serverBefore, (user + system) / 1e6].map((cpu) => rate(count, cpu));
      console.log(name.padEnd(32) + rates.join(""));
    }
  } finally {
    redis.disconnect();
    server.removeAllListeners("exit").kill();
  }
}

await measureQueue();
