/** A verdict shows what the requests have reached, and notices if the server has rejected them all. */
// @module-tag node
import { createServer } from "node:http";
import { expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

/** The server uses its store at start-up, and for a path that ends in `/read`. Each path starts with its status. */
const systemOf = (paths: string[]) => ({
  stores: { db: new Map() },
  nodes: {
    async app({ db }) {
      await db.set("ready", true);
      createServer(async ({ url }, response) => {
        if (url.endsWith("/read")) await db.get("ready");
        response.writeHead(Number(url.split("/")[1])).end();
      }).listen(3000);
    },
    client: () => Promise.all(paths.map(async (path) => (await fetch(`http://app/${path}`)).status)),
  },
});

it.each([{}, { delays: 1 }, { seeds: 2 }])("is undecided if all requests are rejected, with %j", async (search) => {
  const system = { ...systemOf(["403", "401"]), ...search };
  expect(await outcomeOf(system)).toMatchObject({
    verdict: "inconclusive",
    cause: "allRejected",
    statuses: [401, 403],
    reason: "every request was rejected before it reached a store, with status 401 or 403",
  });
});

it.each(["200", "409/read"])("accepts a rejected request beside one for /%s", async (path) => {
  expect(await outcomeOf(systemOf(["403", path]))).toMatchObject({
    verdict: "holds",
    warnings: [],
  });
});

it("notices requests that all go to a closed port", async () => {
  const system = systemOf([]);
  const nodes = { ...system.nodes, client: () => fetch("http://app:3001/200").catch(() => "failed") };
  expect(await outcomeOf({ ...system, nodes })).toMatchObject({ cause: "allRejected" });
});

it.each([
  ["nothing", "inconclusive"],
  ["the handler", "holds"],
  ["a background timer", "holds"],
])("tells start-up queries from those that %s makes for a slow rejection", async (caller, verdict) => {
  async function app({ db }) {
    let hasRequest = false;
    createServer(async (_, response) => {
      hasRequest = true;
      await new Promise((done) => setTimeout(done, 10));
      if (caller === "the handler") await db.get(1);
      response.writeHead(403).end();
    }).listen(3000);
    setTimeout(() => caller === "a background timer" && hasRequest && db.get(3), 5);
    await db.get(1);
    await db.get(2);
  }
  const system = systemOf(["403"]);
  for (const search of [{}, { delays: 1 }])
    expect(
      await outcomeOf({ ...system, ...search, nodes: { ...system.nodes, app }, faults: { late: 0 } }),
    ).toMatchObject({
      verdict,
    });
});

it.each([{}, { delays: 1 }, { seeds: 2 }])(
  "is undecided if `http` answers for a node that never listens, with %j",
  async (search) => {
    const { stores, nodes } = systemOf(["200"]);
    const system = { stores: { ...stores, http: { fetch: () => ({ status: 200 }) } }, ...search };
    expect(await outcomeOf({ ...system, nodes })).toMatchObject({ verdict: "holds", warnings: [] });
    expect(await outcomeOf({ ...system, nodes: { ...nodes, app() {} } })).toMatchObject({
      cause: "neverListened",
      reason: "`http` got the requests for app, which never listened",
    });
  },
);

const get = async () => (await fetch("http://shop/")).status;
const entryPoint = (main: boolean) => {
  const file = project({
    "server.cjs": `const server = require("node:http").createServer((_, response) => response.end());
      if (require.main === module) server.listen(3000);`,
  });
  return ({ load }) => load(file, { main });
};

it.each([
  ["a client", { client: get }, {}],
  ["a client that catches the error", { client: () => get().catch(() => 0) }, {}],
  ["an operation", {}, { operations: { get } }],
  ["`prepare`", {}, { prepare: get, operations: { get } }],
])("suggests `main: true` if %s is refused by a node that never listens", async (_, clients, options) => {
  const run = (main: boolean) => explore({ nodes: { shop: entryPoint(main), ...clients }, ...options });
  await expect(run(false)).rejects.toThrow(/refused by shop, which never listened;.*main:\s+true/s);
  expect((await run(true)).warnings).toEqual([]);
});

it("does not suggest `main: true` if the node listens on another port", async () => {
  const nodes = { shop: entryPoint(true), client: () => fetch("http://shop:4000/") };
  expect(await outcomeOf({ nodes })).toMatchObject({ verdict: "violated", warnings: [] });
});
