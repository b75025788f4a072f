/** The source of a statement is the line that a reader looks for, whatever helpers lie between it and the driver. */
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { project } from "../project.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const db = await startPostgres("create table counters (n int); insert into counters values (0)");
const kv = await startRedis();

const pool = `import pg from "pg";
const pool = new pg.Pool({ connectionString: process.env.DB });
`;
const redis = `import Redis from "ioredis";
const client = new Redis(process.env.KV, { enableReadyCheck: false, disableClientInfo: true });
`;
const server = `import { createServer } from "node:http";
import { handle } from "./app.mjs";
export const start = () => createServer(async (_, response) => response.end(String(await handle()))).listen(80);`;
const [read, write] = ['"select n from counters"', '"update counters set n = 1"'];

/** The module `app.mjs`, with `db` as the exports of `db.mjs`. */
const app = (body: string) => `import * as db from "./db.mjs";\nexport async function handle() {\n${body}\n}`;
const through = (first: string, second = first) =>
  app(`await db.${first}(${read}); // 1\nawait db.${second}(${write}); // 2`);
const run = `${pool}export const run = (text) => pool.query(text).then(({ rows }) => rows);\n`;
const transaction = `export async function withTransaction(work) {
  const client = await pool.connect();
  await client.query("begin");
  await work(client);
  await client.query("commit");
  client.release();
}`;

/** A comment such as `// 1 4` marks the line of the first and the fourth statement. */
const applications: Record<string, Record<string, string>> = {
  "a helper": { "db.mjs": run, "app.mjs": through("run") },
  "a helper in the same file": {
    "app.mjs": `${run}export async function handle() {\nawait run(${read}); // 1\nawait run(${write}); // 2\n}`,
  },
  "a helper of two layers": {
    "db.mjs": `${run}export const one = async (text) => (await run(text))[0];\nexport const change = (text) => run(text);`,
    "app.mjs": through("one", "change"),
  },
  "a helper that connects first": {
    "db.mjs": `${pool}export async function run(text) {
      const client = await pool.connect();
      try { return await client.query(text); } finally { client.release(); }
    }`,
    "app.mjs": app(`await db.run(${read}); // 1\nreturn db.run(${write}); // 2`),
  },
  "a helper with callbacks": {
    "db.mjs": `${pool}export const run = (text) => new Promise((done) => {
      pool.connect((_, client, release) => client.query(text, () => done(release())));
    });`,
    "app.mjs": through("run"),
  },
  "a helper for statements without a table": {
    "db.mjs": run,
    "app.mjs": app('await db.run("select 1 as a"); // 1\nawait db.run("select 1 as b"); // 2'),
  },
  "a helper for transactions": {
    "db.mjs": pool + transaction,
    "app.mjs": app(`await db.withTransaction(async (client) => { // 1 4
      await client.query(${read}); // 2
      await client.query(${write}); // 3
    });`),
  },
  "a repository above a helper": {
    "db.mjs": `${run}export const count = () => run(${read}); // 1 3\nexport const reset = () => run(${write}); // 2`,
    "app.mjs": app("await db.count();\nawait db.reset();\nawait db.count();"),
  },
  "a storage class that names no table": {
    "db.mjs": `${pool}const table = process.env.TABLE ?? ["count", "ers"].join("");
      export const select = () => pool.query("select n from " + table);
      export const update = () => pool.query("update " + table + " set n = 1");`,
    "app.mjs": app("await db.select(); // 1\nawait db.update(); // 2"),
  },
  "wrappers of Redis commands": {
    "db.mjs": `${redis}export const get = (key) => client.get(\`shop:\${key}\`);
      export const set = async (key, value) => void (await client.set(\`shop:\${key}\`, value));`,
    "app.mjs": `const key = "stock";\n${app("await db.get(key); // 1\nawait db.set(key, 1); // 2")}`,
  },
  "no helper": {
    "app.mjs": `${pool}export async function handle() {
      await pool.query("begin"); // 1
      await pool.query(${read}); // 2
      await pool.query("commit"); // 3
    }`,
  },
  "a single line": {
    "app.mjs": `${pool}export async function handle() {\nfor (const text of [${read}, ${write}]) await pool.query(text); // 1 2\n}`,
  },
  "an application in a package": {
    "server.mjs": `import * as shop from "shop";\nexport const start = () => shop.start();`,
    "node_modules/shop/package.json": '{ "exports": "./server.mjs" }',
    "node_modules/shop/server.mjs": server,
    "node_modules/shop/db.mjs": run,
    "node_modules/shop/app.mjs": through("run"),
  },
  "a handler in a package": {
    "app.mjs": `import * as shop from "shop";\nexport const handle = () => shop.handle();`,
    "node_modules/shop/package.json": '{ "exports": "./app.mjs" }',
    "node_modules/shop/db.mjs": run,
    "node_modules/shop/app.mjs": through("run"),
  },
  "a package that several lines use": {
    "app.mjs": through("run").replace("./db.mjs", "orm"),
    "node_modules/orm/package.json": '{ "exports": "./db.mjs" }',
    "node_modules/orm/db.mjs": run,
  },
};

function projectWithDrivers(files: Record<string, string>): string {
  const main = project({ "server.mjs": server, ...files });
  const packages = join(dirname(main), "node_modules");
  mkdirSync(packages, { recursive: true });
  for (const name of ["pg", "ioredis"]) symlinkSync(clientFile(`node_modules/${name}`), join(packages, name));
  return main;
}

it.each(Object.entries(applications))(
  "names the line of each statement with %s",
  { tags: "slow" },
  async (_, files) => {
    const main = projectWithDrivers(files);
    const outcome = await outcomeOf({
      stores: files["db.mjs"]?.startsWith(redis) ? { kv } : { db },
      env: { DB: db.url, KV: kv.url },
      nodes: {
        shop: ({ load }) => void load(main).start(),
        client: async () => (await fetch("http://shop/")).status,
      },
      always: ({ client }) => client === undefined,
      delays: 0,
    });
    expect(outcome.counterexample?.violation.kind, outcome.message).toBe("always");
    const lines = outcome.counterexample.steps
      .filter(({ event }) => event.kind === "arrive" && event.call.statement && event.call.method === "send")
      .map(({ event }) => readFileSync(event.call.source.file, "utf8").split("\n")[event.call.source.line - 1]!);
    const marks = Object.values(files)
      .join("\n")
      .match(/\/\/ .*/g)!
      .join("")
      .match(/\d/g)!;
    expect(lines).toEqual(marks.map((_, at) => expect.stringMatching(`// .*${at + 1}`)));
  },
);

it("names those lines in the steps before a refusal too", async () => {
  const refused = app(`await db.run(${read});\nawait db.run(${write});\nspawnSync("true");`);
  const files = { "db.mjs": run, "app.mjs": `import { spawnSync } from "node:child_process";${refused}` };
  const main = join(dirname(projectWithDrivers(files)), "app.mjs");
  const nodes = { shop: ({ load }) => load(main).handle() };
  const { verdict, steps } = await outcomeOf({ stores: { db }, env: { DB: db.url }, nodes, delays: 0 });
  expect(verdict).toBe("error");
  expect(steps.flatMap(({ event }) => (event.call?.statement ? event.call.source : []))).toEqual([
    { file: main, line: 3 },
    { file: main, line: 4 },
  ]);
});
