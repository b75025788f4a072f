/** Private servers: their options, what `setup` can reach, and what is left of them afterwards. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { PrivateServer } from "../../../../src/explore/databases/core/private-server.ts";
import { postgres, redis } from "../../../../src/index.ts";
import { createPool, script } from "../../../clients/scripts.js";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf, scriptsFile, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

it.each([postgres, redis])("%o accepts no existing server, and says how to install a missing one", async (create) => {
  for (const options of ["postgres://a:secret@localhost", { url: "redis://:secret@localhost" }])
    await expect(create(options)).rejects.toThrow(/^(?!.*secret).*accepts no URL/);
  await expect(create({ setpu: "" })).rejects.toThrow("did you mean `setup`?");
  await expect(create({ bin: "test" })).rejects.toThrow(/^\w+ is not in `.*`: run `.* install .*$/);
});

it("reports the line of an error in `setup`", () =>
  expect(startPostgres("select 1;\n\ncreate tabel t ()")).rejects.toThrow('syntax error at or near "tabel" (line 3)'));

it.each([
  ["copy t from stdin;\n1\n\\.\noops", "(line 5)"],
  ["copy t from stdin", "expected its rows"],
  ["alter table t owner to app", "--no-owner"],
])("explains what is wrong with the dump %j", (text, message) =>
  expect(startPostgres(`create table t (n int);\n${text}`)).rejects.toThrow(message),
);

it("keeps `setup` away from the user's own database", async () => {
  const onConnection = vi.fn();
  const own = createServer(onConnection).listen(0, "127.0.0.1");
  await once(own, "listening");
  const url = `postgres://me@127.0.0.1:${own.address().port}/mine`;
  for (const name of ["DATABASE_URL", "REPLICA"]) vi.stubEnv(name, url);
  onTestFinished(() => void [vi.unstubAllEnvs(), own.close()]);
  let seen = "";
  const db = await startPostgres(
    () => (seen = String(execFileSync("sh", ["-c", "echo $DATABASE_URL $REPLICA $PGPORT"]))),
  );
  expect([seen, process.env.DATABASE_URL]).toEqual([`${db.url} ${db.url} ${db.port}\n`, url]);
  await expect(startPostgres(() => script([], { connectionString: url }))).rejects.toThrow("is not the private server");
  expect(onConnection).not.toHaveBeenCalled();
});

it("needs its password, takes data between searches, tolerates an open pool, and can be closed", {
  tags: "slow",
}, async () => {
  const db = await startPostgres(() => createPool().query("create table t (at date default current_date)"));
  await expect(script([], { connectionString: db.url.replace(db.password, "guess") })).rejects.toThrow("password");
  const insert = ["insert into t default values"];
  expect(await outcomesOf(db, [insert], { now: "2031-01-01" })).toEqual([{ db: { t: [{ at: "2031-01-01" }] }, a: [] }]);
  await script(insert, { connectionString: db.url });
  expect(await outcomesOf(db, [["select at::text from t"]])).toMatchObject([{ a: ["2030-01-01"] }]);
  await db.close();
  expect(await outcomeOf(systemOf(db, [insert]))).toMatchObject({
    message: expect.stringContaining("has been closed"),
  });
});

it("lets two stores create the same role", { tags: "slow" }, async () => {
  const stores = [await startPostgres("create role app"), await startPostgres("create role app")];
  expect(await outcomesOf(stores[1], [["set role app", "select current_user"]])).toMatchObject([{ a: ["app"] }]);
});

it("has removed a server's folder when `stop` resolves", async () => {
  const run = "sh -c 'echo ready to accept; exec sleep 600'";
  const command = { product: "sleep", program: "sh", prepare: "true", run, stopSignal: "KILL", refusesRoot: false };
  const server = new PrivateServer(command as never, { env: process.env } as never);
  onTestFinished(() => server.stop());
  await server.ready;
  expect(existsSync(server.folder)).toBe(true);
  await server.stop();
  expect(existsSync(server.folder)).toBe(false);
});

it("leaves no process and no folder after SIGKILL, although a backend is paused", { tags: "slow" }, async () => {
  const folder = mkdtempSync("/tmp/servers-");
  chmodSync(folder, 0o777);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The third node runs on the server for minutes, while the second one waits for the first.
  const scripts = [
    ["select pg_advisory_lock(1)", 100],
    [10, "select pg_advisory_lock(1)"],
    [20, "do $$ begin loop end loop; end $$"],
  ];
  const program = `import { explore, postgres, redis } from "./dist/index.js";
    const [db] = [await postgres(), await redis()];
    const nodes = ${JSON.stringify(scripts)}.map((lines) => ({ load }) => load(${JSON.stringify(scriptsFile)}).script(lines));
    await explore({ stores: { db }, env: { DATABASE_URL: db.url }, nodes: { ...nodes } });`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program], {
    env: { ...process.env, TMPDIR: folder },
    stdio: "inherit",
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const processes = () =>
    String(execFileSync("ps", ["-eo", "pid=,ppid=,stat="]))
      .trim()
      .split("\n")
      .map((line) => line.trim().split(/ +/));
  const family = new Set([String(child.pid)]);
  const statesOfFamily = () =>
    processes().flatMap(([pid, parent, state]) =>
      family.has(pid) || (family.has(parent) && family.add(pid)) ? state[0] : [],
    );
  await expect.poll(statesOfFamily).toContain("T");
  expect(readdirSync(folder).filter((name) => name.startsWith("lockstep-"))).toHaveLength(2);
  child.kill("SIGKILL");
  await expect.poll(() => statesOfFamily().filter((state) => state !== "Z")).toEqual([]);
  expect(readdirSync(folder)).toEqual([]);
});
