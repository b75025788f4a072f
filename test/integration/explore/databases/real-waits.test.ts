/** Another request can run while a client connects or closes, exactly if it can with an ordinary server. */
// @module-tag slow
import { afterAll, expect, it } from "vitest";
import { probes } from "../../../clients/wait-probes.js";
import { yieldsReally } from "../wait-watchers.mjs";
import { treatmentOf } from "../waits-in-search.ts";
import { startRestartable } from "./restartable-servers.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const stores = { postgres: await startPostgres(), redis: await startRedis() };
const servers = { postgres: await startRestartable("postgres"), redis: await startRestartable("redis") };
afterAll(() => Promise.all([...Object.values(stores), ...Object.values(servers)].map((one) => one.close())));

it.each(Object.keys(probes))("%s", async (name) => {
  const [kind] = name.split(":");
  const yields = await yieldsReally(probes[name], servers[kind].url);
  const store = stores[kind];
  const treatment = await treatmentOf(clientFile("wait-probes.js"), name, store.url, { stores: { store } });
  expect(treatment).toBe(yields ? "step" : "no step");
});
