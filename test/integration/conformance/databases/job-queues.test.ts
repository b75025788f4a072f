/** Job queues on PostgreSQL start and run a job with their default options. */
import { expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { clientFile, startPostgres } from "./servers.ts";

const file = clientFile("job-queues.js");

// After a minute, pg-boss reads the statistics views, and stores its own use of CPU and memory.
it.each([
  ["pgBoss", 65_000],
  ["graphileWorker", 5000],
])("%s runs a job once", async (name, duration) => {
  const db = await startPostgres((await import(file))[name].migrate);
  const { omissions } = await explore({
    stores: { db },
    nodes: { worker: ({ load }) => load(file)[name].work(db.url, duration) },
    seeds: 1,
    atEnd: ({ worker }) => expect(worker).toEqual([{ order: 1 }]),
  });
  expect(omissions.some(({ kind }) => kind === "statistics")).toBe(name === "pgBoss");
});
