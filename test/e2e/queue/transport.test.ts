/** Tests the queue's client and worker against a real server, with scripted jobs. Most of their time is spent waiting. */
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connectToQueue } from "../../../src/queue/connect.ts";
import type { Batch, BatchProgress, JobOutcome, JobQueue } from "../../../src/queue/job-queue.ts";
import { isRunning, type Program, Testbed, until } from "./processes.ts";

const root = path.resolve(import.meta.dirname, "../../..");
/** A package whose only code is the scripted process. */
let packageFolder = "";

beforeAll(() => {
  mkdirSync(path.join(root, "node_modules/.cache"), { recursive: true });
  packageFolder = mkdtempSync(path.join(root, "node_modules/.cache/queue-"));
  mkdirSync(path.join(packageFolder, "dist"));
  copyFileSync(path.join(root, "package.json"), path.join(packageFolder, "package.json"));
  const entryPoints = [path.join(import.meta.dirname, "scripted-process.ts")];
  buildSync({ entryPoints, outdir: packageFolder, bundle: true, platform: "node", format: "esm" });
});
afterAll(() => rmSync(packageFolder, { recursive: true, force: true }));

/** Long enough never to elapse on a busy machine. */
const patient = { LOCKSTEP_QUEUE_WAIT: "250" };

class Bed extends Testbed {
  readonly #queues: JobQueue[] = [];
  warnings = "";

  script(args: readonly string[], environment: object = {}): Program {
    const script = path.join(packageFolder, "scripted-process.js");
    return this.start(process.execPath, [script, ...args], { ...patient, ...environment });
  }

  async worker({ url = this.url, slots = 1, version = "1.0.0", folders = [] as string[], environment = {} } = {}) {
    const worker = this.script(["worker", url, String(slots), version, ...folders], environment);
    await worker.prints(/is ready/);
    return worker;
  }

  async connect(environment: Record<string, string> = patient, url = this.url): Promise<JobQueue> {
    const errors = { write: (text: string) => (this.warnings += text) };
    const queue = await connectToQueue(url, { environment, packageFolder, version: "1.0.0", command: "check", errors });
    this.#queues.push(queue);
    return queue;
  }

  gate(name: string) {
    const gate = path.join(this.folder, name);
    const pids = () => (existsSync(`${gate}.pids`) ? readFileSync(`${gate}.pids`, "utf8").match(/\d+/g) : null) ?? [];
    return {
      job: { gate, value: name },
      open: () => writeFileSync(gate, ""),
      /** The runners that have started the job. */
      pids: () => pids().map(Number),
      started: (times = 1) => until(() => pids().length >= times),
    };
  }

  override async close(): Promise<void> {
    await Promise.all(this.#queues.map((queue) => queue.close()));
    await super.close();
  }
}

const withServer =
  (test: (bed: Bed) => Promise<void>, ...settings: readonly string[]) =>
  async () => {
    const bed = new Bed();
    try {
      await bed.startServer(...settings);
      await test(bed);
    } finally {
      await bed.close();
    }
  };

async function outcomesOf(batch: Batch, seen: JobOutcome[] = []): Promise<readonly JobOutcome[]> {
  for await (const outcome of batch) seen.push(outcome);
  return seen.toSorted((a, b) => a.index - b.index);
}

const numbered = (count: number) => Array.from({ length: count }, (_, value) => ({ value }));
const resultsOf = (jobs: readonly { value: unknown }[]) => jobs.map(({ value }, index) => ({ index, result: value }));

describe.concurrent("the queue", { timeout: 300_000 }, () => {
  const restarts = [
    ["without persistence", []],
    ["with persistence", ["--appendonly", "yes", "--appendfsync", "always"]],
  ] as const;
  for (const [name, settings] of restarts)
    it(
      `counts each job once when a worker is killed, one joins late, and Redis restarts ${name}`,
      { tags: "slow" },
      withServer(
        async (bed) => {
          const [first, second] = [bed.gate("first"), bed.gate("second")];
          const jobs = [first.job, second.job, ...numbered(60)];
          const doomed = await bed.worker();
          const queue = await bed.connect();
          const seen: JobOutcome[] = [];
          const outcomes = outcomesOf(queue.submit({ shared: {}, jobs }), seen);
          await first.started();
          const survivor = await bed.worker();
          await second.started();
          await doomed.stop("SIGKILL");
          await until(() => !isRunning(first.pids()[0]!));
          await bed.worker({ slots: 3 });
          await until(() => seen.length >= 20);
          await bed.server.stop("SIGKILL");
          await survivor.prints(/lost the connection/);
          second.open();
          await bed.restartServer();
          await first.started(2);
          first.open();
          expect(await outcomes).toEqual(resultsOf(jobs));
          await queue.close();
          expect(await bed.keys()).toEqual([]);
        },
        ...settings,
      ),
    );

  it(
    "keeps the lock of a job that blocks its event loop, and reassigns the job of a killed worker",
    { tags: "slow" },
    withServer(async (bed) => {
      const [kept, lost] = [bed.gate("kept"), bed.gate("lost")];
      await bed.worker();
      let progress: BatchProgress | undefined;
      const jobs = [kept.job, lost.job];
      const queue = await bed.connect();
      const outcomes = outcomesOf(queue.submit({ shared: {}, jobs, onProgress: (latest) => (progress = latest) }));
      await until(() => progress?.running[0]?.progress);
      expect(progress).toEqual({ workers: 1, finished: 0, running: [{ index: 0, progress: "blocked" }] });
      const doomed = await bed.worker();
      await lost.started();
      await doomed.stop("SIGKILL");
      await bed.worker({ slots: 2 });
      // The first lock is older, so it would have expired by now.
      await lost.started(2);
      kept.open();
      lost.open();
      expect(await outcomes).toEqual(resultsOf(jobs));
      expect(kept.pids()).toHaveLength(1);
    }),
  );

  it(
    "kills cancelled jobs, reads an endless list lazily, and leaves no keys while the worker stays",
    withServer(async (bed) => {
      const [wanted, single, later] = [bed.gate("wanted"), bed.gate("single"), bed.gate("later")];
      let read = 0;
      function* jobs() {
        yield* [wanted.job, single.job, { value: "violation" }];
        for (; ; read++) yield later.job;
      }
      await bed.worker({ slots: 3 });
      const queue = await bed.connect();
      const batch = queue.submit({ shared: {}, jobs: jobs() });
      const outcomes = outcomesOf(batch);
      await Promise.all([single.started(), later.started()]);
      batch.cancel(1);
      await until(() => !isRunning(single.pids()[0]!));
      batch.cancelAfter(2);
      await until(() => !later.pids().some(isRunning));
      wanted.open();
      expect(await outcomes).toEqual([
        { index: 0, result: "wanted" },
        { index: 2, result: "violation" },
      ]);
      expect(read).toBeLessThan(50);
      await queue.close();
      expect(await bed.keys()).toEqual([]);
    }),
  );

  it(
    "reports a job that throws or keeps crashing as a failure, and runs the others",
    { tags: "slow" },
    withServer(async (bed) => {
      await bed.worker({ slots: 2 });
      const jobs = [{ fault: "throw" }, { fault: "exit" }, { fault: "kill" }, { fault: "hang" }, { value: 1 }];
      const crashed = "its process ended 3 times without a result; it";
      expect(await outcomesOf((await bed.connect()).submit({ shared: {}, jobs }))).toEqual([
        { index: 0, failure: "thrown" },
        { index: 1, failure: `${crashed} exited with code 0` },
        { index: 2, failure: `${crashed} was killed by SIGKILL` },
        { index: 3, failure: `${crashed} exited with code 13` },
        { index: 4, result: 1 },
      ]);
    }),
  );

  it(
    "reports a job that keeps losing its worker as a failure",
    { tags: "slow" },
    withServer(async (bed) => {
      const gate = bed.gate("fatal");
      const doomed = await bed.worker();
      const outcomes = outcomesOf((await bed.connect()).submit({ shared: {}, jobs: [gate.job] }));
      await gate.started();
      await doomed.stop("SIGKILL");
      // Skips the first four losses, each of which takes as long as a lock lasts.
      await bed.command(["HSET", (await bed.keys()).find((key) => key.endsWith(":job-0"))!, "stc", "4"]);
      await bed.worker();
      expect(await outcomes).toEqual([{ index: 0, failure: "its worker stopped responding 5 times" }]);
    }),
  );

  it(
    "deletes keys that a killed client left without an expiry when a worker starts, and no others",
    { tags: "slow" },
    withServer(async (bed) => {
      const foreign = ["bull:mail:id", "lockstep:notes"];
      const abandoned = ["lockstep:0123456789abcdef:id", "lockstep:0123456789abcdef:job-7"];
      for (const key of [...foreign, ...abandoned]) await bed.command(["SET", key, "1"]);
      await bed.worker();
      await until(async () => (await bed.keys()).length < 3);
      expect((await bed.keys()).toSorted()).toEqual(foreign);
    }),
  );

  it(
    "leaves refused jobs to another worker, and gives the reasons if there is none",
    { tags: "slow" },
    withServer(async (bed) => {
      const refusing = await Promise.all([bed.worker({ version: "2.0.0" }), bed.worker()]);
      const request = { shared: { needs: "lock" }, jobs: numbered(3) };
      const outcomes = outcomesOf((await bed.connect()).submit(request));
      await Promise.all(refusing.map((worker) => worker.prints(/refused/)));
      const able = await bed.worker({ folders: ["lock"] });
      expect(await outcomes).toEqual(resultsOf(request.jobs));
      await able.stop("SIGINT");

      // On a busy machine, the short wait can end before both workers have answered.
      const impatient = await bed.connect({ LOCKSTEP_QUEUE_WAIT: "0.5" });
      let message = "";
      await until(async () => {
        message = await outcomesOf(impatient.submit(request)).then(String, (error) => error.message);
        return !/has no workers/.test(message) && message.split("refused").length !== 2;
      });
      expect(message).toMatch(/^no worker of the queue at \S+ can run these jobs; [^\n]+$/);
      expect(message).toMatch(/refused: it lacks lock/);
      expect(message).toMatch(/refused: it runs Lockstep version 2\.0\.0 \(build \w+\), but the client runs 1\.0\.0/);
    }),
  );

  it(
    "shares a worker between two clients, and takes back the job of a worker that is interrupted",
    { tags: "slow" },
    withServer(async (bed) => {
      const gate = bed.gate("slow");
      const worker = await bed.worker({ slots: 2 });
      const [one, other] = await Promise.all([bed.connect(), bed.connect()]);
      const slow = outcomesOf(one.submit({ shared: {}, jobs: [gate.job] }));
      await gate.started();
      expect(await outcomesOf(other.submit({ shared: {}, jobs: numbered(40) }))).toEqual(resultsOf(numbered(40)));
      expect(await worker.stop("SIGINT")).toBe(0);
      await until(() => !isRunning(gate.pids()[0]!));
      gate.open();
      await bed.worker();
      expect(await slow).toEqual(resultsOf([gate.job]));
      await Promise.all([one.close(), other.close()]);
      expect(await bed.keys()).toEqual([]);
    }),
  );

  it(
    "warns of an eviction policy, and survives the loss of any key",
    { tags: "slow" },
    withServer(
      async (bed) => {
        const gate = bed.gate("slow");
        await bed.worker();
        const jobs = [gate.job, ...numbered(5)];
        const queue = await bed.connect();
        expect(bed.warnings).toMatch(/^warning\[queue\] .* allkeys-lru; set it to noeviction\n$/);
        const outcomes = outcomesOf(queue.submit({ shared: {}, jobs }));
        await gate.started();
        for (const key of await bed.keys()) await bed.command(["DEL", key]);
        gate.open();
        expect(await outcomes).toEqual(resultsOf(jobs));
        await queue.close();
        await until(async () => (await bed.keys()).length === 0);
      },
      "--maxmemory-policy",
      "allkeys-lru",
    ),
  );

  it(
    "does not run a job whose data was evicted before the client noticed",
    { tags: "slow" },
    withServer(async (bed) => {
      const [first, last] = [bed.gate("first"), bed.gate("last")];
      const jobs = [first.job, { value: "evicted" }, last.job];
      await bed.worker();
      const client = bed.script(["client", bed.url, JSON.stringify(jobs)]);
      await first.started();
      client.child.kill("SIGSTOP");
      const keys = await bed.keys();
      // The stopped client cannot renew its lease.
      for (const key of keys) if (!/:(lock|stalled-check)$/.test(key)) await bed.command(["PERSIST", key]);
      await bed.command(["DEL", keys.find((key) => key.endsWith(":job-1"))!]);
      first.open();
      await last.started();
      last.open();
      client.child.kill("SIGCONT");
      expect(await client.exit).toBe(0);
      const lines = client.output.trim().split("\n").toSorted();
      expect(lines.map((line) => JSON.parse(line))).toEqual(resultsOf(jobs));
      await until(async () => (await bed.keys()).length === 0);
    }),
  );

  for (const hasWorker of [true, false])
    it(
      `keeps no work or keys of a killed client, ${hasWorker ? "with" : "without"} a worker`,
      { tags: "slow" },
      withServer(async (bed) => {
        const gate = bed.gate("never");
        if (hasWorker) await bed.worker();
        const client = bed.script(["client", bed.url, JSON.stringify([gate.job, gate.job])]);
        if (hasWorker) await gate.started();
        await until(async () => {
          const key = (await bed.keys()).find((name) => name.endsWith(":job-1"));
          return key && Number(await bed.command(["PTTL", key])) > 0;
        });
        await client.stop("SIGKILL");
        await until(async () => (await bed.keys()).length === 0 && !gate.pids().some(isRunning));
        expect(gate.pids()).toHaveLength(hasWorker ? 1 : 0);
      }),
    );

  it(
    "reports a queue without workers, a lost one and an unreachable one",
    { tags: "slow" },
    withServer(async (bed) => {
      const queue = await bed.connect({ LOCKSTEP_QUEUE_WAIT: "0.2" });
      await expect(outcomesOf(queue.submit({ shared: {}, jobs: numbered(1) }))).rejects.toThrow(
        `the queue at ${bed.url} has no workers (waited 0.2 s); start one with \`check worker ${bed.url}\``,
      );
      await until(async () => (await bed.keys()).length === 0);
      await bed.server.stop("SIGKILL");
      await expect(bed.connect()).rejects.toThrow(
        `cannot connect to the queue at ${bed.url}: the connection was refused`,
      );
      await expect(outcomesOf(queue.submit({ shared: {}, jobs: numbered(1) }))).rejects.toThrow(
        `lost the connection to the queue at ${bed.url}`,
      );
    }),
  );

  it(
    "logs in as a user who may touch only its own keys, in another database",
    { tags: "slow" },
    withServer(
      async (bed) => {
        const url = `redis://ci@127.0.0.1:${bed.port}/3`;
        const environment = { ...patient, LOCKSTEP_QUEUE_PASSWORD: "s3cret/@" };
        const failure = (...args: Parameters<Bed["connect"]>) =>
          bed.connect(...args).then(String, (error) => error.message.replace(/^cannot connect to .*\d: /, ""));
        expect(await failure({})).toBe("the server requires a password; set LOCKSTEP_QUEUE_PASSWORD");
        expect(await failure({ REDIS_PASSWORD: "guess" }, url)).toMatch(/^the user name or password is wrong/);
        expect(await failure(environment, url.replace(/3$/, "99"))).toBe("ERR DB index is out of range");

        const gate = bed.gate("held");
        await bed.worker({ url, environment });
        const queue = await bed.connect(patient, url.replace("ci@", "ci:s3cret%2F%40@"));
        const outcomes = outcomesOf(queue.submit({ shared: {}, jobs: [gate.job, { value: "password" }] }));
        await gate.started();
        expect(await bed.keys({ password: "admin" })).toEqual([]);
        expect(await bed.keys({ password: "admin", db: 3 })).toContain("lockstep:batches");
        gate.open();
        expect(await outcomes).toEqual(resultsOf([gate.job, { value: "none" }]));
      },
      ..."--requirepass admin --user ci on >s3cret/@ ~lockstep:* +@all -@dangerous".split(" "),
    ),
  );

  it("connects with TLS, and verifies the certificates", { tags: "slow" }, async () => {
    const bed = new Bed();
    try {
      const { certificate, key } = bed.createCertificate();
      const files = ["--tls-cert-file", certificate, "--tls-key-file", key, "--tls-ca-cert-file", certificate];
      await bed.startServer("--port", "0", "--tls-port", "PORT", ...files);
      const url = bed.url.replace("redis:", "rediss:");
      await expect(bed.connect({}, url)).rejects.toThrow(/certificate is not trusted; set NODE_EXTRA_CA_CERTS/);
      await expect(bed.connect({})).rejects.toThrow(/use rediss:\/\/ if it requires TLS/);
      const environment = {
        NODE_EXTRA_CA_CERTS: certificate,
        LOCKSTEP_QUEUE_CERT: certificate,
        LOCKSTEP_QUEUE_KEY: key,
      };
      await bed.worker({ url, environment });
      const client = bed.script(["client", url, '[{"value":7}]'], environment);
      expect([await client.exit, client.output, client.errors]).toEqual([0, '{"index":0,"result":7}\n', ""]);
    } finally {
      await bed.close();
    }
  });
});
