/** No code of a node reaches a real socket, process or file, whatever resumes it, during its search or after it. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

const temporaryFolder = () => dirname(project({ "empty.txt": "" }));

it("stops every source at every exit, and lets the test's own code through", { tags: "slow" }, () => {
  const folder = temporaryFolder();
  const words = ["--expose-gc", join(import.meta.dirname, "escapes-process.mjs"), folder];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: "utf8", timeout: 120_000 });
  expect(stderr).not.toMatch(/^\s+at /m);
  expect(status).toBe(0);
  const { exits, tried, arrived, outcomes, warnings } = JSON.parse(readFileSync(join(folder, "result.json"), "utf8"));
  const tagsOf = (prefix: string) => exits.map((exit) => `tag-${prefix}-${exit}-end`);

  // A known limit: only the stack shows the owner of a copy's function, and a kept `send` takes effect in a later tick.
  const escaped = arrived.filter((tag) => !/^tag-copy-\w+-keptSend/.test(tag));
  expect(escaped.sort()).toEqual(tagsOf("test-after").sort());
  for (const [prefix, outcome] of Object.entries(outcomes)) {
    const neverRuns = /^(?:exit|collector)-/.test(prefix);
    expect(
      tried.filter((tag) => tag.startsWith(`tag-${prefix}-`)),
      outcome,
    ).toEqual(neverRuns ? [] : tagsOf(prefix));
    // A port delivers its message after the verdict.
    if (/^(?:emitter|once|signal|controller|array|jobs|method|check|resolver|copy)-during/.test(prefix))
      expect(outcome).toMatch(/opens a network connection at \S+escapes-process.mjs:\d+ outside its steps/);
  }
  expect(warnings.join("\n")).toMatch(/node app writes to the disk at \S+ after its search has ended/);
});

it("leaves a node's listeners removable, and a test runner's console working", async () => {
  const emitter = new EventEmitter();
  const file = join(temporaryFolder(), "written");
  const app = () => {
    const removed = () => {};
    emitter.on("removed", removed).off("removed", removed).once("removed", removed).off("removed", removed);
    emitter.once("removed", removed).emit("removed");
    emitter.once("go", async () => {
      console.log("printed by a node after its search");
      await sleep(1);
      process.getBuiltinModule("node:fs").writeFileSync(file, "");
    });
  };
  await outcomeOf({ stores: { log: new Log() }, nodes: { app } });
  expect(emitter.listenerCount("removed")).toBe(0);
  const warned = once(process, "warning");
  emitter.emit("go");
  expect((await warned)[0].message).toContain("node app writes to the disk");
  expect(existsSync(file)).toBe(false);
});

/** Runs a program that has `explore`, `fs` and `search`, which explores one node and prints the verdict. */
function run(body: string) {
  const main = project({
    "main.mjs": `import fs from "node:fs";
      import { explore } from ${JSON.stringify(join(process.cwd(), "dist/index.js"))};
      const search = (app) => explore({ nodes: { app } }).catch((error) => console.log(error.message));
      ${body}`,
  });
  return spawnSync(process.execPath, [main], { cwd: dirname(main), encoding: "utf8", timeout: 60_000 });
}

it("lets the test run a node's function and its helpers, and throws if the test calls what a node has left", {
  tags: "slow",
}, () => {
  const { status, stdout, stderr } = run(`
    const saver = (path) => () => fs.writeFileSync(path, "");
    const left = [];
    async function app({ path }) {
      left.push({ save: saver("left") });
      if (path) setImmediate(() => saver(path)());
    }
    await search(app);
    await app({ path: "own" });
    await new Promise(setImmediate);
    saver("helper")();
    console.log(["own", "helper"].map(fs.existsSync).join());
    left[0].save();`);
  expect(stdout).toContain("true,true");
  expect(stderr).toMatch(/NodeError: a node writes to the disk/);
  expect(status).toBe(1);
});

it("does not read the stack for the test's own writes", { tags: "slow" }, () => {
  const { stdout } = run(`
    await search(() => {});
    let reads = 0;
    Error.captureStackTrace = () => reads++;
    fs.writeFileSync("own", "");
    console.log("reads:", reads);`);
  expect(stdout).toContain("reads: 0\n");
});

it("lets a later test start the server that was a node", async () => {
  const serverOf = (text) => () => createServer((_, response) => response.end(text)).listen(0, "127.0.0.1");
  const client = async () => (await fetch("http://shop/")).text();
  expect((await outcomeOf({ nodes: { shop: serverOf("virtual"), client } })).verdict).toBe("holds");
  const server = serverOf("real")();
  onTestFinished(() => void server.close());
  await once(server, "listening");
  expect(await (await fetch(`http://127.0.0.1:${server.address().port}`)).text()).toBe("real");
});

it("lets a later test use a client that a node has created lazily", { tags: "slow" }, () => {
  const { stdout, stderr } = run(`
    const cache = {};
    const getClient = () => (cache.client ??= { save: (path) => fs.writeFileSync(path, "") });
    await search(() => void getClient());
    getClient().save("own");
    console.log("saved:", fs.existsSync("own"));`);
  expect(stderr).toBe("");
  expect(stdout).toContain("saved: true");
});

it("cuts off a connection whose client expects the reply to a dropped request", { tags: "slow" }, () => {
  const { stdout } = run(`
    import { once } from "node:events";
    import net from "node:net";
    let peer;
    const server = net.createServer((socket) => (peer = socket.on("data", () => console.log("ARRIVED"))));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const client = net.connect(server.address().port, "127.0.0.1");
    await once(server, "connection");
    client.on("data", () => console.log("ARRIVED")).on("close", () => console.log("closed"));
    await search(() => void client.write("request"));
    peer.end("reply");
    await new Promise((resume) => setTimeout(resume, 50));
    try { client.write("next"); } catch (error) { console.log(error.message); }
    client.end();
    server.close();`);
  expect(stdout).toMatch(/This connection is unusable.*\nclosed\n$/);
  expect(stdout).not.toContain("ARRIVED");
});

it("refuses the memory of a thread, and does not list the elements of a large buffer", () => {
  const { stdout } = run(`
    const bytes = Buffer.from(new SharedArrayBuffer(8e6));
    await search(() => void Atomics.store(bytes, 0, 1));
    console.log("byte", bytes[0]);`);
  expect(stdout.replace(/\s+/g, " ")).toMatch(/uses memory that is shared between threads.*byte 0/);
});

it("refuses a pool that was connected outside the search, whose server keeps its data", () => {
  const main = project({
    "main.mjs": `import { createRequire } from "node:module";
      import { explore, postgres } from ${JSON.stringify(join(process.cwd(), "dist/index.js"))};
      const pg = createRequire(${JSON.stringify(join(process.cwd(), "test/clients/package.json"))})("pg");
      const { url } = await postgres({ setup: "create table customer as select 1" });
      const pool = new pg.Pool({ connectionString: url, allowExitOnIdle: true });
      await pool.query("select 1");
      await explore({ nodes: { app: () => pool.query("delete from customer") } }).catch((error) => console.log(error.message));
      console.log("rows", (await pool.query("select * from customer")).rowCount);`,
  });
  const { status, stdout, stderr } = spawnSync(process.execPath, [main], { encoding: "utf8", timeout: 120_000 });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  expect(stdout.replace(/\s+/g, " ")).toMatch(/writes to a socket.*opened outside the search.*through `pool`.*rows 1/);
});

it("refuses a connected client that changes before it writes", () => {
  const { stdout } = run(`
    const { connect, createServer } = await import("node:net");
    const server = createServer((peer) => peer.unref()).listen(0, "127.0.0.1").unref();
    await new Promise((done) => server.once("listening", done));
    const client = { socket: connect(server.address().port, "127.0.0.1"), requests: 0 };
    await new Promise((done) => client.socket.once("connect", done));
    client.socket.unref();
    await search(() => new Promise((done) => setTimeout(done, ++client.requests)));`);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /uses `client`, which holds a real connection.*opened outside the search/,
  );
});
