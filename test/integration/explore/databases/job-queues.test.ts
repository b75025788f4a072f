/** Job queues on PostgreSQL start and run a job with their default options, and polls are told from other work. */
import { expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const file = clientFile("job-queues.js");

// After a minute, pg-boss reads the statistics views, and stores its own use of CPU and memory.
it.each([
  ["pgBoss", 65_000],
  ["graphileWorker", 5000],
])("%s runs a job once", { tags: "slow" }, async (name, duration) => {
  const db = await startPostgres((await import(file))[name].migrate);
  const { omissions } = await explore({
    stores: { db },
    nodes: { worker: ({ load }) => load(file)[name].work(db.url, duration) },
    seeds: 1,
    atEnd: ({ worker }) => expect(worker).toEqual([{ order: 1 }]),
  });
  expect(omissions.some(({ kind }) => kind === "statistics")).toBe(name === "pgBoss");
});

const systemOf = async (name: string) => {
  const cache = await startRedis();
  const worker = ({ load }) => void load(clientFile("jobs/cron.js"))[name](cache.url);
  return { stores: { cache }, nodes: { worker }, delays: 0, reduce: true };
};

it("skips no write that a package's timer causes", async () => {
  const atUntil = ({ cache }) => expect(cache.n).toBe("80");
  expect((await explore({ ...(await systemOf("count")), until: 400_000, atUntil })).verdict).toBe("holds");
});

it("runs a package's timer that does its first work long after the start", async () => {
  const search = explore({ ...(await systemOf("schedule")), until: 310_000, always: ({ cache }) => !cache.n });
  await expect(search).rejects.toThrow("`always` fails");
});

it("shows the user's statements in a folded trace, also if one line sends them all", { tags: "slow" }, async () => {
  const always = ({ cache }) => cache.charges !== "2";
  const search = explore({ ...(await systemOf("charge")), faults: { crash: 1 }, until: 20_000, always });
  await expect(search).rejects.toThrow(/idle steps[\s\S]*GET paid[\s\S]*crashes[\s\S]*idle steps[\s\S]*GET paid/);
});
