/**
 * The keys of a batch in Redis, and the atomic operations on them. A batch is a BullMQ queue of its own, named by its id,
 * with three more keys:
 *
 *     lockstep:ID:batch     hash: the client's build, the shared data, the jobs that it still wants, and the
 *                           workers whose results it has rejected
 *     lockstep:ID:results   hash: the first outcome of each job. Unlike a BullMQ return value, it needs no lock
 *     lockstep:ID:workers   hash: the last status of each worker, with the server's time
 *
 * The set `lockstep:batches` lists the ids. All keys expire unless the client keeps renewing them.
 *
 * With a queue for each batch, a worker with another build refuses one batch without disturbing the others. Clients and
 * workers poll, because pub/sub ignores database numbers, and Redis 7 denies it to new ACL users.
 */
import type { Redis } from "ioredis";

export const keyPrefix = "lockstep";
const registry = `${keyPrefix}:batches`;
/** How long the keys outlive a client that was killed. */
const leaseMilliseconds = 15_000;
/** How long a silent worker still counts as present. */
export const presenceMilliseconds = 5000;

/** The BullMQ id of a job, which must not be a number. */
export const jobIdOf = (index: number): string => `job-${index}`;

const isBatchId = (text: string): boolean => /^[\da-f]{16}$/.test(text);

export interface WorkerStatus {
  readonly name: string;
  readonly slots: number;
  readonly refused?: string;
  readonly running: readonly { readonly index: number; readonly progress?: unknown }[];
}

/** The jobs of which the client needs no outcome are those below `submitted` that are not in `wanted`. */
export interface Demand {
  readonly submitted: number;
  readonly wanted: readonly string[];
  /** Why the client has rejected a result of the worker that asks, if it has. */
  readonly rejected?: string;
}

export interface BatchSnapshot {
  /** The wanted jobs that have finished, each with the JSON of its outcome. */
  readonly finished: readonly (readonly [id: string, outcome: string])[];
  /** The wanted jobs that are neither finished nor queued, because they are new or the server has lost them. */
  readonly missing: readonly string[];
  readonly workers: readonly WorkerStatus[];
}

/** Parses JSON from the queue as an object with any properties. Malformed text has none. */
export function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

function parseStatus(text: string): WorkerStatus {
  const { name, slots, refused, running } = parseObject(text);
  return {
    name: typeof name === "string" ? name.slice(0, 100) : "?",
    slots: Number.isSafeInteger(slots) ? Math.max(0, slots as number) : 0,
    refused: typeof refused === "string" ? refused.slice(0, 500) : undefined,
    running: Array.isArray(running) ? running.filter((job) => Number.isSafeInteger(job?.index)) : [],
  };
}

/** The start of every script. Its first argument is the batch's id. */
const prelude = `
  local call, registry, id = redis.call, KEYS[1], ARGV[1]
  local base = '${keyPrefix}:' .. id .. ':'
  local batch, results, workers = base .. 'batch', base .. 'results', base .. 'workers'

  local function now()
    local time = call('TIME')
    return time[1] * 1000 + math.floor(time[2] / 1000)
  end

  local function queuedJobs()
    local lists = {}
    for _, list in ipairs({'wait', 'active'}) do
      for _, job in ipairs(call('LRANGE', base .. list, 0, -1)) do lists[job] = list end
    end
    return lists
  end

  -- Visits all keys of the batch, except those to which BullMQ gives an expiry of their own.
  local function eachKey(visit)
    for job in pairs(queuedJobs()) do visit(base .. job) end
    -- A wanted job is in no list if the server has evicted the list.
    for job in (call('HGET', batch, 'wanted') or ''):gmatch('%S+') do visit(base .. job) end
    for name in ('batch results workers wait active stalled failed marker meta events id'):gmatch('%S+') do
      visit(base .. name)
    end
  end

  local function deleteBatch()
    for job in pairs(queuedJobs()) do call('DEL', base .. job .. ':lock') end
    eachKey(function(key) call('DEL', key) end)
    call('DEL', base .. 'stalled-check')
    call('SREM', registry, id)
  end

  local function renewLease()
    eachKey(function(key) call('PEXPIRE', key, ${leaseMilliseconds}) end)
    call('SADD', registry, id)
    call('PEXPIRE', registry, ${leaseMilliseconds})
  end

  local function presentWorkers()
    local present = {}
    for _, entry in ipairs(call('HVALS', workers)) do
      local time, status = entry:match('^(%d+) (.*)$')
      if time and now() - time < ${presenceMilliseconds} then table.insert(present, status) end
    end
    return present
  end
`;

const scripts = {
  open: `
    call('HSET', batch, 'build', ARGV[2], 'shared', ARGV[3])
    renewLease()`,

  poll: `
    if call('HEXISTS', batch, 'shared') == 0 then return false end
    call('HSET', batch, 'submitted', ARGV[2], 'wanted', ARGV[3])
    local queued, wanted, finished, missing = queuedJobs(), {}, {}, {}
    for job in ARGV[3]:gmatch('%S+') do
      wanted[job] = true
      local outcome = call('HGET', results, job)
      if outcome then
        table.insert(finished, {job, outcome})
      elseif not queued[job] or call('HEXISTS', base .. job, 'data') == 0 then
        -- Eviction can leave a part of the job behind, which would make BullMQ ignore it as a duplicate.
        if queued[job] then call('LREM', base .. queued[job], 0, job) end
        call('DEL', base .. job, base .. job .. ':lock')
        table.insert(missing, job)
      end
    end
    for job, list in pairs(queued) do
      if list == 'wait' and not wanted[job] then
        call('LREM', base .. list, 0, job)
        call('DEL', base .. job)
      end
    end
    for _, job in ipairs(call('HKEYS', results)) do
      if not wanted[job] then call('HDEL', results, job) end
    end
    renewLease()
    return {finished, missing, presentWorkers()}`,

  reject: `
    if call('EXISTS', batch) == 1 then call('HSET', batch, 'rejected:' .. ARGV[3], ARGV[4]) end
    call('HDEL', results, ARGV[2])`,

  renew: "renewLease()",

  close: `
    if call('EXISTS', batch) == 1 then call('HSET', batch, 'closed', 1) end
    if #presentWorkers() > 0 and ARGV[2] ~= 'force' then return 0 end
    deleteBatch()
    return 1`,

  read: `
    if call('EXISTS', batch) == 0 then deleteBatch() end
    if call('HEXISTS', batch, 'closed') == 1 then return {} end
    return call('HMGET', batch, 'build', 'shared')`,

  report: `
    if call('EXISTS', batch) == 0 then return 'missing' end
    if call('HEXISTS', batch, 'closed') == 1 then return 'closed' end
    call('HSET', workers, ARGV[2], string.format('%d ', now()) .. ARGV[3])
    return call('HMGET', batch, 'submitted', 'wanted', 'rejected:' .. ARGV[2])`,

  deliver: `
    if call('EXISTS', batch) == 0 then return 0 end
    call('HSETNX', results, ARGV[2], ARGV[3])
    return 1`,

  leave: `
    call('HDEL', workers, ARGV[2])
    if call('EXISTS', batch) == 0 then deleteBatch() end`,

  sweep: `
    if call('EXISTS', batch) == 0 then call('DEL', base .. ARGV[2]) end`,
};

/** The ids of the batches that clients have opened. */
export const listBatches = async (redis: Redis): Promise<readonly string[]> =>
  (await redis.smembers(registry)).filter(isBatchId);

/**
 * Deletes what is left of batches whose client has gone. A key has no expiry if it was created after the client's last
 * renewal, and remains if no worker outlived the client.
 */
export async function deleteAbandonedBatches(redis: Redis): Promise<void> {
  for await (const keys of redis.scanStream({ match: `${keyPrefix}:*`, count: 1000 }))
    for (const key of keys as string[]) {
      const [, id = "", ...name] = key.split(":");
      if (isBatchId(id)) await new BatchStore(redis, id).sweep(name.join(":"));
    }
}

export class BatchStore {
  readonly #redis: Redis;
  readonly id: string;

  constructor(redis: Redis, id: string) {
    this.#redis = redis;
    this.id = id;
  }

  #run(script: keyof typeof scripts, ...args: readonly (string | number)[]): Promise<unknown> {
    // A defined command is sent as a hash, and its text only when the server lacks it.
    const name = `lockstep:${script}`;
    if (!(name in this.#redis)) this.#redis.defineCommand(name, { numberOfKeys: 1, lua: prelude + scripts[script] });
    return Reflect.get(this.#redis, name).call(this.#redis, registry, this.id, ...args);
  }

  /** Client: creates the batch, or restores it. `shared` is JSON. */
  async open(build: string, shared: string): Promise<void> {
    await this.#run("open", build, shared);
  }

  /** Client: publishes its demand and removes unwanted jobs. Returns `undefined` if the batch needs to be opened. */
  async poll({ submitted, wanted }: Demand): Promise<BatchSnapshot | undefined> {
    const reply = await this.#run("poll", submitted, wanted.join(" "));
    if (!Array.isArray(reply)) return undefined;
    const [finished, missing, workers] = reply as [[string, string][], string[], string[]];
    return { finished, missing, workers: workers.map(parseStatus) };
  }

  /** Client: discards the outcome of a job, and tells its worker to refuse the batch. */
  async reject(job: string, worker: string, reason: string): Promise<void> {
    await this.#run("reject", job, worker, reason);
  }

  /** Client: gives new keys an expiry. */
  async renew(): Promise<void> {
    await this.#run("renew");
  }

  /** Client: asks the workers to leave. Once they have, or if `force` is set, deletes the keys and returns true. */
  async close(force: boolean): Promise<boolean> {
    return (await this.#run("close", force ? "force" : "")) === 1;
  }

  /** Worker: returns what the client passed to `open`, unless the batch has ended. */
  async read(): Promise<{ readonly build: string; readonly shared: string } | undefined> {
    const [build, shared] = (await this.#run("read")) as (string | null)[];
    return build && shared ? { build, shared } : undefined;
  }

  /** Worker: publishes its status. A batch is `missing` if its lease has expired or the server has lost it. */
  async report(worker: string, status: WorkerStatus): Promise<Demand | "closed" | "missing"> {
    const reply = await this.#run("report", worker, JSON.stringify(status));
    if (reply === "closed" || reply === "missing") return reply;
    const [submitted, wanted, rejected] = reply as (string | null)[];
    return { submitted: Number(submitted), wanted: wanted?.split(" ") ?? [], rejected: rejected ?? undefined };
  }

  /** Worker: stores the JSON of an outcome, unless the job already has one. Returns false if the batch is missing. */
  async deliver(job: string, worker: string, outcome: string): Promise<boolean> {
    const signed = `{"worker":${JSON.stringify(worker)},${outcome.slice(1)}`;
    return (await this.#run("deliver", job, signed)) === 1;
  }

  /** Worker: withdraws its status, and deletes the keys if the client has gone. */
  async leave(worker: string): Promise<void> {
    await this.#run("leave", worker);
  }

  /** Worker: deletes the batch's key `name` if the client has gone. */
  async sweep(name: string): Promise<void> {
    await this.#run("sweep", name);
  }
}
