/** Tests what `new service` derives from a project, and where it asks instead. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** A value that is not a string is written as JSON. */
type Files = Readonly<Record<string, unknown>>;

async function create(files: Files) {
  const textOf = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
  const host = createFakeHost(new Map(Object.entries(files).map(([path, value]) => [path, textOf(value)])));
  const exit = await main(["new", "service"], host);
  const file = host.files.get("races.mjs") as string | undefined;
  return { exit, files: host.files, file, text: host.written.map((one) => one.text).join("") };
}

interface Written {
  readonly stores?: object | "?";
  readonly env?: Readonly<Record<string, string>>;
  readonly nodes: { app(handles: object): Promise<void> };
}
const AsyncFunction = (async () => {}).constructor as new (
  ...parts: string[]
) => (...given: unknown[]) => Promise<Written>;

/** Runs the written file with recording stores and commands. With `answers`, a `todo` gives "?" and does not throw. */
async function run(files: Files, answers = true) {
  const { file } = await create(files);
  const seen = { loads: [] as string[], migration: undefined as unknown, setupEnv: {} };
  const body = file!
    .replace(/^import .*/gm, "")
    .replaceAll("import.meta.dirname", '"."')
    .replace("export default", "return")
    .replace("throw error;", answers ? 'return "?";' : "$&");
  const url = "postgres://ann:secret@db:1/shop";
  const system = await new AsyncFunction("postgres", "redis", "execSync", "process", body)(
    ({ setup }: { setup?: unknown } = {}) => {
      if (typeof setup === "function") setup(url);
      else seen.migration = setup ?? "at start";
      return { url };
    },
    () => ({ url: "redis://kv", host: "kv", port: 2, password: "word" }),
    (command: string, { cwd, env }: { cwd: string; env: object }) =>
      Object.assign(seen, { migration: cwd === "." ? command : `${cwd}: ${command}`, setupEnv: env }),
    { env: {} },
  );
  await system.nodes.app({ load: (path: string) => seen.loads.push(path) });
  const stores = system.stores === "?" ? "?" : Object.keys(system.stores ?? {}).join(" ");
  // Spreading the answer gives the key 0.
  return { ...seen, file, entry: seen.loads.join(" "), stores, env: system.env?.[0] ?? system.env };
}

const server = "app.listen(process.env.PORT, process.env.DATABASE_URL);";
const project = (scripts: object, files: Files = {}, manifest: object = {}): Files => ({
  "package.json": { scripts, dependencies: { pg: "8" }, ...manifest },
  "web/run.js": server,
  ...files,
});
const start = { start: "node web/run.js" };
const member = (name: string, scripts: object = { start: "node main.js" }): Files => ({
  [`apps/${name}/package.json`]: { name: `@shop/${name}`, scripts, dependencies: { pg: "8" } },
  [`apps/${name}/main.js`]: server,
});
const monorepo = { workspaces: ["apps/*"], dependencies: {} };

describe("the entry point", () => {
  it.each([
    "node web/run",
    "cross-env A=1 B='x y' node --max-old-space-size=99 --env-file .env ./web/run.js --port 1 | pino-pretty",
    "dotenv -e .env -- tsx watch web/run.js",
    "nodemon --watch web -e js,json web/run.js",
    "nodemon --exec 'node --inspect' web/run.js",
    "pm2-runtime start web/run.js -i 2",
    "npm run build && npm run -s inner",
    "yarn inner",
    "run-s build inner",
    "concurrently -n a,b vite npm:inner",
    "cd web && node run.js > out.log 2>&1",
    "node migrate.js; node web/run.js & node worker.js",
    "sh ./start.sh",
  ])("is found in `%s`", async (command) => {
    const scripts = { start: command, build: "tsc", inner: "node web/run.js" };
    const files = { "migrate.js": "", "worker.js": server, "start.sh": "#!/bin/sh\nset -e\nexec node web/run.js" };
    expect((await run(project(scripts, files))).entry).toBe("./web/run.js");
  });

  it.each<[string, Files, string]>([
    ["prod, not a bundler", project({ start: "webpack-dev-server", prod: "node web/run.js" }), "./web/run.js"],
    ["a Procfile", project({}, { Procfile: "worker: node a.js\r\nweb: node web/run.js\r\n" }), "./web/run.js"],
    ["a Dockerfile", project({}, { Dockerfile: 'WORKDIR /app\nCMD ["node", "/app/web/run.js"]' }), "./web/run.js"],
    [
      "a Dockerfile that installs the package",
      project({}, { "package.json": '{ "name": "shop" }', Dockerfile: "CMD node node_modules/shop/web/run.js" }),
      "./web/run.js",
    ],
    ["a Makefile", project({}, { Makefile: "run: base\n\t@node web/run.js\n" }), "./web/run.js"],
    [
      "pm2's file",
      project({ start: "pm2 start a.config.js" }, { "a.config.js": "script: 'web/run.js'" }),
      "./web/run.js",
    ],
    ["nodemon's default", project({ start: "nodemon" }, {}, { main: "web/run.js" }), "./web/run.js"],
    ["bin", project({}, { "bin/shop": '#!/bin/node\nrequire("../web/run")' }, { bin: "bin/shop" }), "./bin/shop"],
    ["a usual name", project({}, { "server.js": server, "index.js": "" }), "./server.js"],
    ["Nest", project({ start: "nest start" }, { "nest-cli.json": { entryFile: "a" }, "src/a.ts": "" }), "./src/a.ts"],
    ["output", project({ start: "node dist/src/a.js" }, { "src/a.ts": "", "dist/src/a.js": "" }), "./src/a.ts"],
    ["Nx", project({ start: "nx serve" }, { "project.json": { options: { main: "web/run.js" } } }), "./web/run.js"],
    ["lib as source", project({ start: "node lib/a.js" }, { "lib/a.js": "", "a.ts": "" }), "./lib/a.js"],
    [
      "preloads",
      project(
        { start: "node -r ts-node/register -r dotenv/config --import=./trace.js web/run.js" },
        { "trace.js": "" },
      ),
      "dotenv/config ./trace.js ./web/run.js",
    ],
    ["the only server of a monorepo", project({ start: "turbo start" }, member("a"), monorepo), "./apps/a/main.js"],
    ...["npm start -w @shop/b", "pnpm --filter ./apps/b run start", "yarn workspace @shop/b start"].map(
      (start): [string, Files, string] => [
        start,
        project({ start }, { ...member("a"), ...member("b") }, monorepo),
        "./apps/b/main.js",
      ],
    ),
    ["two workspaces", project({}, { ...member("a"), ...member("b") }, monorepo), "?"],
    ["two servers", project({ start: "node a.js & node web/run.js" }, { "a.js": server }), "?"],
    ["a framework's program", project({ start: "node a.js && next start" }, { "a.js": "", "index.js": server }), "?"],
    ["a subcommand", project({ start: "node web/run.js serve" }), "?"],
    ["a supervisor", project({ start: "node a.js" }, { "a.js": 'require("child_process").fork("web/run.js")' }), "?"],
    ["only a worker", project({}, { ...member("worker"), ...member("web", { start: "next start" }) }, monorepo), "?"],
    ["missing output", project({ start: "node dist/bundle.js" }), "?"],
    ["a library", project({}, { "index.js": 'require("./web/run")' }, { main: "index.js" }), "?"],
    ["a cycle of scripts", project({ start: "npm run a", a: "npm start" }), "?"],
  ])("with %s", async (_, files, entry) => {
    expect((await run(files)).entry).toBe(entry);
  });
});

describe("the stores", () => {
  const using = (code: string, files: Files, manifest: object = { dependencies: { kit: "1" } }): Files =>
    project(start, { "web/run.js": `require("kit"); ${code}`, ...files }, manifest);
  const installed = (manifest: object): Files => ({ "node_modules/kit/package.json": manifest });
  const pg = { pg: "8" };
  const spare = (field: string): object => ({ dependencies: {}, [field]: pg });
  const prisma = (provider: string): Files =>
    using(
      "",
      { "prisma/schema.prisma": `datasource db {\n provider = "${provider}"\n}` },
      {
        dependencies: { "@prisma/client": "6" },
      },
    );

  it.each<[string, Files, string]>([
    ["direct drivers", using("", {}, { dependencies: { pg: "8", bullmq: "5" } }), "db kv"],
    ["an installed dependency", using("", installed({ dependencies: pg })), "db"],
    [
      "npm's lock",
      using("", { "package-lock.json": { packages: { "node_modules/kit": { dependencies: pg } } } }),
      "db",
    ],
    ["Yarn's lock", using("", { "yarn.lock": 'kit@^1:\n  version "1"\n  dependencies:\n    pg "^8"\n' }), "db"],
    ["pnpm's lock", using("", { "pnpm-lock.yaml": "snapshots:\n\n  kit@1:\n    dependencies:\n      pg: 8\n" }), "db"],
    ["an optional dependency of one", using("", installed({ dependencies: pg, optionalDependencies: pg })), ""],
    ["a development dependency of one", using("", installed({ devDependencies: pg })), ""],
    [
      "a driver behind a development tool",
      using("", installed({ dependencies: pg }), { dependencies: {}, devDependencies: { kit: "1" } }),
      "",
    ],
    ["a driver for tests", using("", { "test/a.js": 'require("pg")' }, spare("devDependencies")), ""],
    ["a development dependency that the server imports", using('require("pg")', {}, spare("devDependencies")), "db"],
    ["an optional driver with settings", using("env.POSTGRES_URL", {}, spare("optionalDependencies")), "?"],
    ["a choice of drivers", using("", installed({ dependencies: { ...pg, mongodb: "6" } })), "?"],
    [
      "a choice that is made",
      using('"postgres://"', installed({ dependencies: { ...pg, mongodb: "6", redis: "4" } })),
      "db",
    ],
    ["an indirect Redis", using("", installed({ dependencies: { redis: "4" } })), "?"],
    ["an indirect Redis with settings", using("env.REDIS_URL", installed({ dependencies: { redis: "4" } })), "kv"],
    ["unknown dependencies", using("", {}), "?"],
    ["Prisma for PostgreSQL", prisma("postgresql"), "db"],
    ["Prisma for MySQL", prisma("mysql"), ""],
  ])("with %s", async (_, files, stores) => {
    expect((await run(files)).stores).toBe(stores);
  });

  it("come with `until` only if there is a job queue", async () => {
    expect((await run(using("", {}, { dependencies: { bullmq: "5" } }))).file).toContain("until: 5000");
    expect((await run(using("", {}, { dependencies: pg }))).file).not.toContain("until:");
  });

  it("take variables and migrations from the dependency that has the driver", async () => {
    const code = "knex.migrate.latest(process.env.KIT_DATABASE_URI)";
    const files = { ...installed({ dependencies: pg, exports: "./a.js" }), "node_modules/kit/a.js": code };
    expect(await run(using("", files))).toMatchObject({
      migration: "at start",
      env: { KIT_DATABASE_URI: expect.stringContaining("postgres:") },
    });
  });
});

describe("the migration", () => {
  const knex = { dependencies: { pg: "8", knex: "3" } };
  it.each<[string, object, Files, string]>([
    ["a script", { "db:migrate": "node up.js" }, {}, "npm run db:migrate"],
    [
      "a chain",
      { orm: "ts-node node_modules/typeorm/cli", "migration:run": "npm run orm -- migration:run" },
      {},
      "npm run migration:run",
    ],
    [
      "one step or all",
      { "migration:up": "node up.js", "migration:latest": "node up.js" },
      {},
      "npm run migration:latest",
    ],
    ["a script without a direction", { migrate: "node-pg-migrate -m sql" }, {}, "npm run migrate -- up"],
    ["another name", { "update db": "prisma migrate deploy" }, {}, "npm run 'update db'"],
    ["a Makefile", {}, { Makefile: "migrations: install\n\tnode up.js\n" }, "node up.js"],
    ["a Procfile", {}, { Procfile: "release: knex migrate:latest --cwd db" }, "npx knex migrate:latest --cwd db"],
    ["a step of the start", { prestart: "node migrate.js" }, { "migrate.js": "" }, "node migrate.js"],
    ["a server that migrates", {}, { "web/run.js": 'import "../up.js"', "up.js": "knex.migrate.latest()" }, "at start"],
    ["a tool with its settings", {}, { "knexfile.js": "" }, "npx knex migrate:latest"],
    ["an unknown tool", { migrate: "dbmate up" }, {}, "npm run migrate"],
    ["an unknown wrapper", { migrate: "./db.sh" }, { "db.sh": "exec $COMMAND", "knexfile.js": "" }, "?"],
    ["a tool without settings", {}, {}, "?"],
    ["a migration that the server does not import", {}, { "up.js": "knex.migrate.latest()" }, "?"],
    ["a script that writes migrations", { migrate: "prisma migrate dev" }, {}, "?"],
    ["a script that deletes data", { migrate: "node up.js reset && node up.js" }, {}, "?"],
    ["a script for a container", { migrate: "docker compose run app knex migrate:latest" }, {}, "?"],
  ])("with %s", async (_, scripts, files, migration) => {
    expect((await run(project({ ...start, ...scripts }, { "up.js": "", ...files }, knex))).migration).toBe(migration);
  });

  it("runs in the server's workspace", async () => {
    const files = member("a", { start: "node main.js", migrate: "knex migrate:latest" });
    expect((await run(project({}, files, monorepo))).migration).toBe("./apps/a: npm run migrate");
  });
});

describe("the variables", () => {
  const url = "postgres://ann:secret@db:1/shop";
  it.each<[string, string, object, unknown]>([
    [
      "a URL and its parts",
      "env.DATABASE_URL ?? env.DATABASE_HOST; env.TEST_DATABASE_URL",
      { pg: "8" },
      { DATABASE_URL: url },
    ],
    [
      "parts with a prefix",
      'const { A_DB_HOST, A_DB_PORT } = env; get("A_DB_NAME"); env.A_DB_USER; env.A_DB_PASS',
      { pg: "8" },
      { A_DB_HOST: "db", A_DB_PORT: "1", A_DB_NAME: "shop", A_DB_USER: "ann", A_DB_PASS: "secret" },
    ],
    ["two families", "env.POSTGRES_URL; env.PG_HOST", { pg: "8" }, { POSTGRES_URL: url, PG_HOST: "db" }],
    ["a switch", "env.REDIS_ENABLED && env.REDIS_HOST", { redis: "4" }, { REDIS_ENABLED: "true", REDIS_HOST: "kv" }],
    [
      "a known choice",
      'env.DB_CLIENT === "pg"; env.DB_URL',
      { pg: "8", mysql2: "3" },
      { DB_CLIENT: "pg", DB_URL: url },
    ],
    ["an unknown choice", "env.DB_TYPE; env.DB_URL", { pg: "8", mysql2: "3" }, { DB_TYPE: "?", DB_URL: url }],
    ["SQLite as an alternative", "env.DB_URL", { pg: "8", sqlite3: "5" }, "?"],
    ["two prefixes", "env.A_REDIS_URL; env.B_REDIS_URL", { redis: "4" }, "?"],
    ["a name in a comment", "// env.DATABASE_URL", { pg: "8" }, "?"],
  ])("with %s", async (_, code, dependencies, env) => {
    expect((await run(project(start, { "web/run.js": code }, { dependencies }))).env).toEqual(env);
  });

  it("include those of the script, except for its addresses, and reach the migration", async () => {
    const scripts = {
      start: "TZ=UTC P=$P DB_HOST=dev X=postgres://dev node web/run.js",
      migrate: "knex migrate:latest",
    };
    const { env, setupEnv } = await run(project(scripts, { "web/run.js": "env.DB_HOST" }));
    expect([env, setupEnv]).toEqual([{ TZ: "UTC", DB_HOST: "db" }, { DB_HOST: "db" }]);
  });
});

it("a file with a question lists the candidates and fails, and a complete one does not", async () => {
  const open = project({ ...start, "db:setup": "psql -f schema.sql" }, { "schema.sql": "" });
  expect((await create(open)).file).toContain("// Candidate: npm run db:setup\n// Candidate: schema.sql\nconst db");
  await expect(run(open, false)).rejects.toThrow("replace this `todo`: what creates the tables?");
  expect((await run(project({ ...start, migrate: "knex migrate:latest" }), false)).file).not.toContain("todo");
});

it.each(['a");b', "a\nthrow 1", "a\u2028throw 1", "*/`$&"])("keeps %j as text", async (text) => {
  const files = { [`${text}.js`]: server, [`${text}.sql`]: "" };
  expect((await run(project({}, files, { main: `${text}.js` }))).loads).toEqual([`./${text}.js`]);
});

it.each([
  [{ start: "cross-env MAIL=1 node web/run.js" }, "1"],
  [{ start: "cross-env MAIL=1 nodemon web/run.js" }, undefined],
  [{ start: "MAIL=1 node --watch web/run.js" }, undefined],
  [{ dev: "MAIL=1 node web/run.js" }, undefined],
])("sets the variables of %j unless it is for development", async (scripts, value) => {
  const { env, file } = await run(project(scripts));
  expect(env.MAIL).toBe(value);
  expect(file).toContain('MAIL: "1"');
});

it.each([
  [{ pg: "8", mongodb: "6", redis: "4" }, true],
  [{ pg: "8", mysql2: "3" }, true],
  [{ pg: "8", redis: "4", amqplib: "1" }, false],
])("says that it assumes PostgreSQL if %j has other databases", async (dependencies, isChoice) => {
  const { file, text } = await create(project(start, {}, { dependencies }));
  for (const one of [file!, text]) expect(/several\s+databases/.test(one)).toBe(isChoice);
});

it("says what it has not found, or cannot explore", async () => {
  const manifest = { scripts: null, main: 7, bin: 7, workspaces: 7, dependencies: { mongoose: "8" } };
  const { exit, text } = await create({ "package.json": manifest, "package-lock.json": "{" });
  expect(exit).toBe(0);
  for (const part of ["no client of PostgreSQL or Redis", "no store for mongoose", "to do: which file starts"])
    expect(text).toContain(part);
});

it("overwrites nothing, and refuses an invalid package.json", async () => {
  expect(await create({ "package.json": {}, "races.mjs": "mine" })).toMatchObject({ exit: 151, file: "mine" });
  expect(await create({ "package.json": "{" })).toMatchObject({
    exit: 151,
    file: undefined,
    text: expect.stringContaining("not valid JSON"),
  });
});

it("creates a model of that name outside a project", async () => {
  expect((await create({})).files.get("service.spec")).toContain("model Service");
});
