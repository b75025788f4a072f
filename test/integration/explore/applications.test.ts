/** NestJS, loggers, telemetry and SDKs run unchanged, and nothing leaves the process. They are installed in `test/clients`. */
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { explore, postgres } from "../../../src/index.ts";
import { counterexampleOf, endsOf, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

/** Two nodes increment a counter inside a companion's code. The test fails if its endpoint or its folder is used. */
async function counting(companion: string, stores = {}) {
  let connections = 0;
  const server = createServer((socket) => socket.destroy()).on("connection", () => connections++);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const folder = path.dirname(project({ empty: "" }));
  onTestFinished(async () => {
    await once(server.close(), "close");
    expect([connections, readdirSync(folder)]).toEqual([0, ["empty"]]);
  });
  const node = ({ load, db }) =>
    load(`../../clients/companions/${companion}.mjs`).around(async () => db.set("n", (await db.get("n")) + 1));
  const env = { ENDPOINT: `127.0.0.1:${server.address().port}`, LOG_FOLDER: folder };
  return { stores: { db: new Map([["n", 0]]), ...stores }, nodes: { a: node, b: node }, env };
}

const countsOf = (options: object) => endsOf(options, ({ db }) => db.get("n"));

it.each([
  ["loggers", {}],
  ["sentry", {}],
  ["opentelemetry", {}],
  ["stripe", { http: { fetch: () => ({ status: 200, body: { id: "pi_1" } }) } }],
])("finds both outcomes of a race with %s", { tags: "slow" }, async (companion, stores) => {
  expect(await countsOf(await counting(companion, stores))).toEqual(["1", "2"]);
});

it.each([
  ["existsSync", "/a.log"],
  ["readFileSync", "/a.1.log"],
  ["readdirSync", "/"],
])("refuses %s of %s, which a transport of pino writes", async (method, name) => {
  const options = await counting("loggers");
  const folder = options.env.LOG_FOLDER;
  function app({ load }) {
    load("../../clients/companions/loggers.mjs");
    return load("node:fs")[method](folder + name);
  }
  const { verdict, message } = await outcomeOf({ ...options, nodes: { app } });
  expect([verdict, message]).toEqual(["error", expect.stringContaining(path.basename(folder) + name)]);
});

it.each([
  ["sentry", "/api/1/envelope"],
  ["opentelemetry", "/v1/traces"],
])("sends the requests of %s to the store `http`", { tags: "slow" }, async (companion, route) => {
  const http = {
    urls: [],
    fetch(url) {
      this.urls.push(url);
      return { status: 200, body: {} };
    },
  };
  const { stores, nodes, env } = await counting(companion, { http });
  const options = { stores, nodes: { a: nodes.a }, env: { ...env, BARE: "1" }, seeds: 1 };
  expect(await endsOf(options, ({ http }) => http.urls)).toEqual([expect.stringContaining(route)]);
});

it.each(["multipleResolves", "rejectionHandled"])("leaves no listener for %s on the real process", async (event) => {
  const before = process.listenerCount(event);
  const app = ({ db }) => db.add(process.on(event, () => {}) === process);
  await explore({ stores: { db: new Set() }, nodes: { app } });
  expect(process.listenerCount(event)).toBe(before);
});

it("refuses a mailer with its address, and with the line that replaces it", async () => {
  const options = await counting("mail");
  const { message } = await outcomeOf(options);
  expect(message).toContain(options.env.ENDPOINT);
  expect(message).toContain('standIns: { "nodemailer": "noop" },');
  expect(await countsOf({ ...options, standIns: { nodemailer: "noop" } })).toEqual(["1", "2"]);
});

it.each([
  ["engineType", { "a.cjs": 'process.dlopen({}, __dirname + "/libquery_engine-debian.so.node")' }],
  [
    "./next-request.mjs",
    {
      "a.cjs": 'try { require("next/headers").cookies() } catch {}',
      "node_modules/next/headers.js": 'exports.cookies = () => { throw Error("called outside a request scope") }',
    },
  ],
])("advises %s", async (advice, files) => {
  const file = project(files);
  await expect(explore({ nodes: { app: ({ load }) => load(file) } })).rejects.toThrow(advice);
});

it("finds a lost update in the source of a NestJS server", { tags: "slow" }, async () => {
  const db = await postgres({
    setup: "create table account (id int primary key, balance int); insert into account values (1, 100)",
  });
  const withdraw = (amount) => async () =>
    (
      await fetch("http://bank/withdraw", {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ amount }),
      })
    ).status;
  const { steps } = await counterexampleOf({
    stores: { db },
    env: { DATABASE_URL: db.url },
    nodes: {
      bank: ({ load }) => void load("../../clients/nest/main.ts"),
      a: withdraw(10),
      b: withdraw(10),
      c: withdraw(-1),
    },
    seeds: 20,
    atEnd: ({ db, a, b, c }) => `${[a, b, c, db.account[0].balance]}` !== "201,201,400,90",
  });
  expect(JSON.stringify(steps)).toContain("UPDATE");
});
