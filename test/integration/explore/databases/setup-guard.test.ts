/** `setup` reaches only the private server. A second store, which this file starts, plays the developer's database. */
import { exec, execFileSync, execSync, fork, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import net from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import tls from "node:tls";
import { promisify } from "node:util";
import threads from "node:worker_threads";
import { afterAll, afterEach, expect, it, onTestFinished, vi } from "vitest";
import { clientFile, startPostgres, startRedis } from "./servers.ts";
import { anonymousTls } from "./socket-programs.mjs";

const wipe = clientFile("wipe.js");
const pg = createRequire(wipe)("pg");
const own = await startPostgres("create table customer as select 'kept' as name");
const drop = "-c 'drop table if exists customer; create table migrated ()'";
const cwd = mkdtempSync(join(tmpdir(), "own database-"));
for (const [name, text] of Object.entries({
  ".env": `DATABASE_URL=${own.url}\nDB_URL="${own.url}"\n`,
  "config.json": JSON.stringify({ url: own.url }),
  "package.json": JSON.stringify({ scripts: { reset: `NODE_OPTIONS=--no-warnings node ${wipe} config.json` } }),
  "reset.sh": `. ./.env\npsql "$DB_URL" ${drop}`,
  "default.sh": `psql "\${DATABASE_URL:-${own.url}}" ${drop}`,
  ".psqlrc": `\\connect ${own.url}`,
  "dump.sql": String.raw`\restrict key
    SET standard_conforming_strings = on; -- it's \unknown
    create function f() returns text language sql as $f$ select '\w' || $$ \c $$ $f$; /* /* \c */ ' */
    create table "a\b" (t text default E'\'\\' check (t <> '\i
      \c'));
    COPY "a\b" (t) FROM stdin;
it's C:\\connect
\N
\.
    \unrestrict key
  `,
  "outer.sql": "\\ir reset.sql",
  "schema.prisma": `datasource db {\n  url = "${own.url}"\n}`,
  "reset.sql": `\\connect ${own.url}\ndrop table customer`,
}))
  writeFileSync(join(cwd, name), text);

const shell = (command) => () => execSync(command, { cwd, stdio: "pipe" });
const refusal = `127.0.0.1:${own.port}, which is not the private server`;

async function rowsAt(url, sql) {
  const client = new pg.Client(url);
  await client.connect();
  return (await client.query(sql).finally(() => client.end())).rows;
}

function watchWarnings() {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.join();
}

afterEach(async () => expect(await rowsAt(own.url, "table customer")).toEqual([{ name: "kept" }]));
afterAll(() => rmSync(cwd, { recursive: true }));

it.each(
  Object.entries({
    "a child with a configuration file": () => execFileSync("node", [wipe, "config.json"], { cwd }),
    "a child without an environment, whose failure is ignored": () =>
      spawnSync(process.execPath, [wipe, own.url], { env: {} }),
    "a fork": () => once(fork(wipe, [own.url], { execArgv: [] }), "exit"),
    "an npm script that replaces NODE_OPTIONS": shell("npm run --no-update-notifier reset"),
    "a thread": () => once(new threads.Worker(wipe, { argv: [own.url], execArgv: [] }), "exit"),
    "a thread that shares the environment": () =>
      once(new threads.Worker(wipe, { argv: [own.url], env: threads.SHARE_ENV }), "exit"),
    "psql with a URL": shell(`psql ${own.url} ${drop}`),
    "psql with a computed port": shell(`psql -p $((${own.port - 1} + 1)) ${own.database} ${drop}`),
    "psql with \\connect": shell("psql -f reset.sql"),
    "psql with spaces in a connection string": shell(`psql "port = ${own.port}" ${drop}`),
    "psql with two ports": shell(`psql -d port=${own.port} -p "$PGPORT" ${drop}`),
    "psql with an abbreviated option": shell(`psql --po ${own.port} ${drop}`),
    "pg_restore with grouped flags": shell(`pg_restore -cp ${own.port} -d ${own.database} dump`),
    "psql with \\connect after a query": () => execFileSync("psql", { input: `select '--' \\c ${own.url}` }),
    "psql with \\connect after a dump": shell("cat dump.sql reset.sql | psql"),
    "psql with grouped flags": shell(`psql -qp ${own.port} ${own.database} ${drop}`),
    "psql with a positional \\connect": shell(`psql -c '\\c ${own.database} - - ${own.port}' ${drop}`),
    "psql with a piped script": shell("cat reset.sql | psql"),
    "a shell script that reads .env": shell("sh reset.sh"),
    "psql with an included script": shell("psql -f outer.sql"),
    "psql with a script as its input": () => execFileSync("psql", { input: `\\c ${own.url}\ndrop table customer;` }),
    "Prisma's engine with a URL in the schema": () =>
      execFileSync(join(cwd, "schema-engine-linux"), ["--datamodels", "schema.prisma"], { cwd }),
  }),
)("stops %s", { tags: "slow" }, async (_, setup) => {
  const { message } = await startPostgres(setup).catch((error) => error);
  expect(message).toContain(refusal);
  expect(message).not.toContain(own.password);
});

it.each(
  Object.entries({
    "a variable that only .env has": shell(`node --env-file=.env ${wipe} DB_URL`),
    "an environment that was copied earlier": () =>
      execFileSync(process.execPath, [wipe, "MAIN"], { env: { MAIN: own.url } }),
    "psql without an address": shell(`psql ${drop}`),
    "psql with a startup file": shell(`HOME=. psql ${drop}`),
    "psql with a dump": shell(`psql -Upostgres -v ON_ERROR_STOP=1 -v port=25 -f dump.sql ${drop}`),
    "a shell script with a default": shell("sh default.sh"),
    "psql with a here-document": shell("psql <<SQL\ncreate table migrated (); -- python3\nSQL"),
  }),
)("leads %s to the private server", { tags: "slow" }, async (_, setup) => {
  const warnings = watchWarnings();
  expect(await rowsAt((await startPostgres(setup)).url, "table migrated")).toEqual([]);
  expect(warnings()).toBe("");
});

it.each([
  "select 1 \\g \\connect URL",
  "\\set file reset.sql\n\\i :file",
  "\\i missing.sql",
  "\\set url URL\n\\c :url",
  "\\set go '\\\\c URL'\n:go",
  "\\setenv PGPORT 1",
])("refuses the psql script %j, whose effect is not evident", async (script) => {
  writeFileSync(join(cwd, "unknown.sql"), `${script.replace("URL", own.url)}\ndrop table customer;`);
  const { message } = await startPostgres(shell("psql -f unknown.sql")).catch((error) => error);
  expect(message).toContain('add `allow: ["psql"]`');
  expect(message).not.toContain(own.password);
});

/** Connects to the developer's database. A busy client waits for a lock until `release` is called. */
async function earlierClient(state) {
  // Code outside `setup` may use any store, so this client needs an address that is not a store's.
  const relay = net
    .createServer((socket) => socket.pipe(net.connect(own.port, own.host)).pipe(socket))
    .listen(0, own.host);
  await once(relay.unref(), "listening");
  const { port } = relay.address();
  const [client, holder] = [new pg.Client({ ...own, port }), new pg.Client(own.url)];
  for (const one of [client, holder]) await one.on("error", () => {}).connect();
  onTestFinished(() => void client.connection.stream.destroy());
  await holder.query("select pg_advisory_lock(1)");
  if (state === "busy") void client.query("select pg_advisory_xact_lock(1)");
  return { client, port, release: () => holder.connection.stream.destroy() };
}

it("leaves an earlier connection usable after a `setup` that has awaited its work", async () => {
  const { client, release } = await earlierClient("idle");
  release();
  await startPostgres((url) => rowsAt(url, "create table migrated ()"));
  expect((await client.query("table customer")).rowCount).toBe(1);
});

/** Uses the private server and leaves the connection open, for which pg keeps a pending promise. */
async function migrateAndStayConnected(url) {
  const client = new pg.Client(url).on("error", () => {});
  await client.connect();
  await client.query("create table migrated ()");
}

it("leaves an idle earlier connection usable although a driver's promise is pending", async () => {
  const { client, release } = await earlierClient("idle");
  release();
  await startPostgres(migrateAndStayConnected);
  expect((await client.query("table customer")).rowCount).toBe(1);
  expect((await client.query("select 1")).rowCount).toBe(1);
});

it("stops a queued request of a `setup` that has also used the private server", async () => {
  const warnings = watchWarnings();
  const { client, port, release } = await earlierClient("busy");
  await startPostgres((url) => {
    client.query("drop table customer").catch(() => {});
    return migrateAndStayConnected(url);
  });
  release();
  await expect.poll(warnings).toContain(`uses an open connection to 127.0.0.1:${port},`);
});

it("stops a request that is still queued on an earlier connection when `setup` returns", async () => {
  const warnings = watchWarnings();
  const { client, port, release } = await earlierClient("busy");
  await startPostgres(() => void client.query("drop table customer").catch(() => {}));
  release();
  await expect.poll(warnings).toContain(`uses an open connection to 127.0.0.1:${port},`);
});

it.each(["idle", "busy"])("stops a request on an earlier connection that is %s", async (state) => {
  const { client, port, release } = await earlierClient(state);
  const setup = () => {
    release();
    return client.query("drop table customer");
  };
  await expect(startPostgres(setup)).rejects.toThrow(`uses an open connection to 127.0.0.1:${port},`);
});

it("does not extend the `allow` of one `setup` to another that shares its connection", async () => {
  watchWarnings();
  const client = new pg.Client(own.url).on("error", () => {});
  onTestFinished(() => void client.connection.stream.destroy());
  const allow = [`127.0.0.1:${own.port}`];
  await startPostgres(() => client.connect(), { allow });
  await startPostgres(() => client.query("table customer"), { allow });
  expect((await client.query("table customer")).rowCount).toBe(1);
  await expect(startPostgres(() => client.query("drop table customer"))).rejects.toThrow(refusal);
});

it("reports a `setup` that does not await its work, and still guards that work", async () => {
  const warnings = watchWarnings();
  let resume = () => {};
  await startPostgres(
    () => void new Promise((resolve) => (resume = resolve)).then(() => rowsAt(own.url, "drop table customer")),
  );
  expect(warnings()).toContain("never reached the private server");
  resume();
  await expect.poll(warnings).toContain(refusal);
});

it("refuses a command that would start Node without the guard", () =>
  expect(startPostgres(shell(`NODE_OPTIONS=--no-warnings ${process.execPath} ${wipe} config.json`))).rejects.toThrow(
    "removes the guard",
  ));

it("checks redis-cli, which reads no variables", { tags: "slow" }, async () => {
  const cache = await startRedis("set kept 1");
  await expect(startRedis(shell(`redis-cli -u ${cache.url} flushall`))).rejects.toThrow(`127.0.0.1:${cache.port}`);
  // This program does not exist, so the default port is not contacted even if the check fails.
  await expect(startRedis(() => execFileSync(join(cwd, "redis-cli"), ["ping"]))).rejects.toThrow("127.0.0.1:6379");
  const filled = await startRedis(shell('redis-cli -u "$REDIS_URL" set kept 2'));
  expect([cache, filled].map(({ url }) => String(shell(`redis-cli -u ${url} get kept`)()))).toEqual(["1\n", "2\n"]);
});

it("checks the input of redis-cli, and takes what follows its command as data", { tags: "slow" }, async () => {
  const cache = await startRedis("set kept 1");
  const cli = 'redis-cli -u "$REDIS_URL"';
  for (const command of [`printf 'connect 127.0.0.1 ${cache.port}\\nflushall\\n' | ${cli}`, `${cli} --cluster help`])
    await expect(startRedis(shell(command))).rejects.toThrow('add `allow: ["redis-cli"]`');
  const filled = await startRedis(
    shell(`${cli} rpush jobs "mkdir -p out" "host=mail port=25" -p 1 && echo 'rpush jobs connect' | ${cli}`),
  );
  expect(String(shell(`redis-cli -u ${filled.url} llen jobs`)())).toBe("5\n");
});

it("blocks a program's HTTP request without failing, unless `allow` lists the address", { tags: "slow" }, async () => {
  const serve = vi.fn((_, response) => response.end());
  const server = createServer(serve).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${server.address().port}`;
  const fetchThen = (operator) => () =>
    promisify(exec)(`node -e 'fetch("http://${address}")' ${operator} node ${wipe} DATABASE_URL`);
  await startPostgres(fetchThen(";"));
  await expect(startPostgres(fetchThen("&&"))).rejects.toThrow(`allow: ["${address}"]`);
  expect(serve).not.toHaveBeenCalled();
  await startPostgres(fetchThen("&&"), { allow: [address] });
  expect(serve).toHaveBeenCalledOnce();
});

it("gives the variables of the other kind of server valid values", async () => {
  watchWarnings();
  let env = {};
  await startPostgres(() => (env = { ...process.env }));
  expect(env).toMatchObject({ REDIS_HOST: "setup.invalid", REDIS_PORT: "6379", REDIS_DB: "0" });
});

/** Begins like a PostgreSQL query, because its little-endian length is 0x0151. esbuild and MongoDB frame messages so. */
const binaryMessage = Buffer.concat([Buffer.from([0x51, 1, 0, 0]), Buffer.alloc(0x151)]);

it.each([
  ["a child's standard input", 0, "*1\r\n$8\r\nFLUSHALL\r\n"],
  ["a pipe with a binary protocol", 3, binaryMessage],
])("lets other code write to %s while a promise of `setup` is pending", async (_, descriptor, message) => {
  const warnings = watchWarnings();
  const { stdio } = spawn("cat", { stdio: ["pipe", "ignore", "ignore", "pipe"] });
  onTestFinished(() => {
    for (const pipe of stdio) pipe?.destroy();
  });
  await startPostgres(() => void new Promise((settle) => onTestFinished(settle)));
  const written = new Promise((resolve) => stdio[descriptor].write(message, resolve));
  expect(warnings()).not.toContain("was stopped");
  await written;
});

it("treats a socket that is upgraded to TLS like the connection below it", async () => {
  const warnings = watchWarnings();
  const server = tls.createServer(anonymousTls, (peer) => peer.on("error", () => {}).resume()).listen(0, "127.0.0.1");
  await once(server.unref(), "listening");
  const { port } = server.address();
  async function connect() {
    const socket = net.connect(port, "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    await once(socket, "connect");
    return socket;
  }
  async function upgradeAndRequest(socket) {
    const secure = tls.connect({ socket, ...anonymousTls });
    await once(secure, "secureConnect");
    secure.write("*1\r\n$8\r\nFLUSHALL\r\n");
  }
  const earlier = await connect();
  await startPostgres(() => void new Promise((settle) => onTestFinished(settle)));
  await upgradeAndRequest(await connect());
  let allowed: net.Socket;
  await startPostgres(async () => (allowed = await connect()), { allow: [`127.0.0.1:${port}`] });
  await upgradeAndRequest(allowed);
  expect(warnings()).not.toContain("was stopped");
  await upgradeAndRequest(earlier);
  expect(warnings()).toContain(`uses an open connection to 127.0.0.1:${port},`);
});
