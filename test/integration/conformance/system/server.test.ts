/** Tests `server` with real processes. Saved calls force each timing, except in the slow tests of the random choice. */
// @module-tag essential
// @module-tag node
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { lockstep, server, simulate } from "../../../../src/index.ts";
import { newFolder } from "../../../compat/fixtures.ts";
import { lockWith } from "../../../fixtures/servers/lock.mjs";
import { storeWith } from "../../../fixtures/servers/store.mjs";
import { requireProgram } from "../../../programs.ts";
import { definitionOf, rejectionOf } from "./systems.ts";

const replayed = (definition, ...calls: string[]) => lockstep(definition, {}, { replay: [...calls, "1 times"] });
const send = async (url: string, method = "GET") => (await fetch(url, { method })).text();
const register = (more = "", fault = "restart") => `process S as s {
  durable value: 0..2 = 0
  action put(next in 1..2) { value := next }
  ${more}
}
fault ${fault}`;

/** A register on Node. `write` stores `text` in `file`, and `boot` runs before it listens. */
function registerWith({
  write = "fs.writeFileSync(file, text)",
  boot = "",
  model = register(),
  options = {},
  system = {},
}) {
  const script = join(newFolder(), "server.cjs");
  writeFileSync(
    script,
    `const fs = require("node:fs"), file = process.env.FOLDER + "/value";
    ${boot};
    require("node:http").createServer(async ({ method, url }, response) => {
      const text = url.slice(1);
      if (method === "PUT") await (${write});
      response.end(fs.existsSync(file) ? fs.readFileSync(file) : "0");
    }).listen(process.env.PORT, "127.0.0.1");`,
  );
  return definitionOf(model, {
    ...server(() => [process.execPath, script], options),
    actions: { put: ({ url }, { next }) => send(`${url}/${next}`, "PUT") },
    shows: async ({ url }) => ({ value: Number(await send(url)) }),
    ...system,
  });
}
const isAlive = (pid: string) => existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
const permission = `--${process.allowedNodeEnvironmentFlags.has("--permission") ? "" : "experimental-"}permission --allow-fs-read=* --allow-fs-write=*${process.allowedNodeEnvironmentFlags.has("--allow-net") ? " --allow-net" : ""}`;
const [put1, put2, restart] = ['s.put {"next":1}', 's.put {"next":2}', "s.restart {}"];

describe("a kill before a write", () => {
  it.each([
    "fs.writeFileSync(file, text)",
    "fs.promises.writeFile(file, text)",
    "new Promise((done) => fs.writeFile(file, text, done))",
    "new Promise((done) => fs.createWriteStream(file).end(text, done))",
  ])("falls between the steps of %s", async (write) => {
    const { text } = await rejectionOf(replayed(registerWith({ write }), put1, put2, `+write2 ${restart}`));
    expect(text).toMatch(/its server waits before write value.*the server was killed.*value: 1 → 0/);
  });

  it.each([
    "fs.copyFileSync(file + 2, file)",
    "fs.promises.copyFile(file + 2, file, fs.constants.COPYFILE_FICLONE)",
    "fs.cpSync(file + 2, file)",
  ])("falls inside %s, which empties its target first", async (copy) => {
    const write = `fs.writeFileSync(file + 2, text), ${copy}`;
    const { text } = await rejectionOf(replayed(registerWith({ write }), put1, put2, `+write4 ${restart}`));
    expect(text).toMatch(/its server waits before .* value.*the server was killed.*value: 1 → 0/);
  });

  it("passes a copy that is renamed into place, and leaves a file alone that is copied from none or itself", async () => {
    const write = `fs.promises.copyFile(file + 4, file).catch(() => {}).then(() => {
      fs.writeFileSync(file + 2, text);
      fs.copyFileSync(file + 2, file + 2);
      fs.copyFileSync(file + 2, file + 3);
      fs.renameSync(file + 3, file);
    })`;
    const calls = [put1, put2, `+write2 ${restart}`, put2, `+write6 ${restart}`, put2];
    expect((await replayed(registerWith({ write }), ...calls)).system).toMatchObject({ server: { faultsAtWrites: 2 } });
  });

  it("is moved by a saved test, if a wrong fix has moved the write", { tags: "slow" }, async () => {
    const boot = 'if (!fs.existsSync(file)) fs.writeFileSync(file, "0")';
    const write =
      'fs.promises.writeFile(file + 2, text).then(() => fs.promises.writeFile(file, "1")).then(() => fs.promises.writeFile(file, text))';
    const replay = [put2, `+write2 ${restart}`, "50 times"];
    expect((await rejectionOf(lockstep(registerWith({ boot, write }), {}, { replay }))).text).toContain("value: 0 → 1");
  });

  it("passes a write that is renamed into place", async () => {
    const write = "fs.promises.writeFile(file + 2, text).then(() => fs.promises.rename(file + 2, file))";
    const calls = [put1, put2, `+write2 ${restart}`, put2, `+write3 ${restart}`];
    expect((await replayed(registerWith({ write }), ...calls)).system).toMatchObject({
      server: { faultsAtWrites: 2 },
      unknown: { calls: 2 },
    });
  });
});

describe("a kill during a restart", () => {
  const calls = ['server.put {"key":1,"value":1}', "server.restart {} !write2"];

  it("finds a file that is rewritten in place", async () => {
    const { text } = await rejectionOf(replayed(storeWith("loading"), ...calls));
    expect(text).toMatch(/a start is killed before write log data\[1\]: Some\(1\) → None/);
    expect((await replayed(storeWith("none"), ...calls)).system.server).toMatchObject({ killedStarts: 1 });
  });

  it("finds a write that comes after the server listens", { tags: "slow" }, async () => {
    const boot = "if (fs.existsSync(file)) setImmediate(() => fs.writeFileSync(file, fs.readFileSync(file)))";
    const { text } = await rejectionOf(replayed(registerWith({ boot }), put1, `${restart} !write2`));
    expect(text).toContain("value: 1 → 0");
  });

  it("is left out if the model counts its restarts", async () => {
    const model = register("durable epoch: 0..2 = 0\n on restart { epoch += 1 }", "restart { total: 2 }");
    const definition = registerWith({ model, system: { uncompared: ["epoch"] } });
    expect((await rejectionOf(replayed(definition, `${restart} !write1`))).text).toContain("no longer allows");
  });

  it("strikes a server in another language by time", { tags: "slow" }, async () => {
    const script = join(newFolder(), "server.py");
    writeFileSync(
      script,
      `import http.server, os, pathlib, time
file = pathlib.Path(os.environ["FOLDER"], "value")
if file.exists():
    text = file.read_text(); file.write_text("0"); time.sleep(0.3); file.write_text(text)
class Handler(http.server.BaseHTTPRequestHandler):
    def do_PUT(self): file.write_text(self.path[1:]); self.do_GET()
    def do_GET(self):
        self.send_response(200); self.end_headers(); self.wfile.write(file.read_bytes() if file.exists() else b"0")
http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()`,
    );
    const { system, ...others } = registerWith({ system: { overlap: false } });
    const definition = { ...others, system: { ...system, ...server(`python3 ${script}`) } };
    expect((await rejectionOf(simulate(definition))).text).toMatch(/a start is killed after \d+ ms/);
  });
});

it("stalls a file operation while another call runs", async () => {
  const calls = ["acquire {}", "abandon {}", "acquire {}", "+after2 acquire {}"];
  const again = (bug: string) =>
    lockstep(lockWith(bug), {}, { replay: [...calls, `${bug === "none" ? 1 : 50} times`] });
  expect((await rejectionOf(again("stale"))).text).toMatch(/no order of acquire and acquire.*its server waits/);
  expect((await again("none")).system.server).toMatchObject({ stalls: 1 });
});

it.each(["fs.promises.readFile(file)", "new Promise((done) => fs.readFile(file, done))"])("stalls %s", async (read) => {
  const boot = 'fs.writeFileSync(file, "0")';
  const write = `${read}.then(() => fs.writeFileSync(file, text))`;
  const { system } = await replayed(registerWith({ boot, write }), put1, `+after1 ${put2}`, put1, `+before1 ${put2}`);
  expect(system.server).toMatchObject({ stalls: 2 });
  const { text } = await rejectionOf(
    replayed(registerWith({ boot, write: `${read}.then(Object)` }), put1, `+after1 ${put2}`),
  );
  expect(text).toMatch(/its server waits after (?:open|read) value/);
});

describe("with default settings", { tags: "slow" }, () => {
  it.each([
    ["a kill during loading", storeWith("loading"), /a start is killed/],
    ["a kill during a write", storeWith("write"), /no order of .*delete.* explains/],
    ["a race for a stale lock", lockWith("stale"), /no order of acquire and acquire/],
  ])("finds %s", async (_, definition, report) => {
    expect((await rejectionOf(simulate(definition))).text).toMatch(report);
  });

  it.each([storeWith("none"), lockWith("none")])("passes a correct server", async (definition) => {
    expect((await simulate(definition, { seeds: 6 })).system.server.stalls).toBeGreaterThan(0);
  });
});

describe("a server that fails", () => {
  it("is a failure if it exits during a call, with its output", async () => {
    const definition = registerWith({
      write: 'Promise.reject(new Error("disk on fire"))',
      system: { unknown: () => true },
    });
    const { text } = await rejectionOf(replayed(definition, put1, put2, restart));
    expect(text).toMatch(/the server exited with code 1.*the server's last output.*Error: disk on fire/);
  });

  it("is a failure if it does not start again", async () => {
    const definition = registerWith({ boot: 'if (fs.existsSync(file)) throw new Error("corrupt file")' });
    const { text } = await rejectionOf(replayed(definition, put1, restart));
    expect(text).toMatch(/at restart, the server exited with code 1 before it was ready.*corrupt file/);
  });

  it.each([
    ["no-such-program", /`no-such-program` is not installed, or not in PATH/],
    [
      "sh -c 'echo port $PORT, $Limit. >&2'",
      /code 0 before it was ready; it must stay in the foreground.*port \d+, 7\./,
    ],
    ["ls $DIR", /has \$DIR, but its variables are \$Limit, \$PORT/],
    ["sleep 100", /not ready within the `timeout`: nothing listens on 127.0.0.1:\d+/],
  ])("is an error if `%s` does not start at all", async (command, message) => {
    const system = {
      ...server(command),
      actions: { put: Object },
      shows: Object,
      timeout: command[1] === "l" ? 300 : 10_000,
    };
    expect((await rejectionOf(lockstep(definitionOf(`param Limit = 7\n${register()}`, system)))).text).toMatch(message);
  });

  it("does not excuse a broken connection without a fault", async () => {
    const { text } = await rejectionOf(replayed(registerWith({ write: "response.destroy()" }), put1));
    expect(text).toContain("the handler of put(1) threw TypeError: fetch failed");
  });
});

it("connects after each start, and shares one server between runs", async () => {
  const [clients, folders] = [[], []];
  let refusals = 2;
  const options = {
    shared: true,
    connect: ({ signal }) => (refusals-- > 0 ? Promise.reject(new Error("loading")) : clients.push(signal)),
    async setup(one) {
      folders.push(one.folder);
      await send(`${one.url}/0`, "PUT");
      expect(one.client).toBe(clients.length);
      return one;
    },
  };
  // Each run leaves the server crashed or paused, and the next one gets it back.
  const model = register("", "crash\nfault pause");
  await lockstep(registerWith({ model, options }), {}, { replay: [put1, "s.pause {}", "3 times"] });
  expect([clients.length, folders.length, new Set(folders).size]).toEqual([1, 3, 1]);
  await lockstep(registerWith({ model, options }), {}, { replay: [put1, "s.crash {}", "2 times"] });
  expect(clients.map(({ aborted }) => aborted)).toEqual([true, true, true]);
  expect(folders.filter(existsSync)).toEqual([]);
});

it("sends one SIGTERM to a server whose `setup` has failed, and waits for its end", async () => {
  const log = join(newFolder(), "log");
  const boot = `process.on("SIGTERM", () => {
    fs.appendFileSync(${JSON.stringify(log)}, "signal ");
    setTimeout(() => process.exit(fs.appendFileSync(${JSON.stringify(log)}, "end")), 100);
  })`;
  const setup = () => Promise.reject(new Error("no schema"));
  expect((await rejectionOf(lockstep(registerWith({ boot, options: { setup } })))).text).toContain("no schema");
  expect(readFileSync(log, "utf8")).toBe("signal end");
});

it.each(["--pending-deprecation --throw-deprecation", permission])("starts Node with %s", async (NODE_OPTIONS) => {
  expect((await replayed(registerWith({ options: { env: { NODE_OPTIONS } } }), put1)).system.calls).toBe(1);
});

it("masks a secret that is cut in a long line of output", async () => {
  vi.stubEnv("API_TOKEN", "tok7Qz9Lm2Xv8Rb4Nc6Hd1Js5Wf3Yg0Ka");
  const boot = 'console.log("-".repeat(275), process.env.API_TOKEN); process.exit(1)';
  const { text } = await rejectionOf(replayed(registerWith({ boot }), put1)).finally(vi.unstubAllEnvs);
  expect([text.includes("$API_TOKEN"), text.includes("tok7Qz")]).toEqual([true, false]);
});

it("gives the next run another port than that of a call which is still running", async () => {
  const ports = [];
  const put = ({ port }) => new Promise(() => ports.push(port));
  const definition = registerWith({ system: { actions: { put } } });
  await lockstep(definition, {}, { replay: [put1, `+0ms ${restart}`, "2 times"] });
  expect(new Set(ports).size).toBe(2);
});

it("ends a daemon that has overwritten its environment", async () => {
  const file = join(newFolder(), "pid");
  const command = `${requireProgram("redis-server")} --port $PORT --bind 127.0.0.1 --dir $FOLDER --daemonize yes --pidfile ${file}`;
  const system = {
    ...server(`sh -c '${command}; until [ -s ${file} ]; do sleep 0.01; done; cp ${file} ${file}2; exec sleep 100'`),
    actions: { put: Object },
  };
  const shows = () => vi.waitFor(() => ({ value: readFileSync(`${file}2`, "utf8") && 0 }), 9000);
  await replayed(definitionOf(register(), { ...system, shows }));
  expect(isAlive(readFileSync(`${file}2`, "utf8").trim())).toBe(false);
});

it("gives an unknown outcome to a call that starts just after a pause", async () => {
  const { system } = await replayed(registerWith({ model: register("", "pause") }), put1, "s.pause {}", `+0ms ${put2}`);
  expect(system.unknown).toMatchObject({ calls: 1 });
});

it("gives a call that a pause blocks an unknown outcome", async () => {
  const { system } = await replayed(registerWith({ model: register("", "pause") }), put1, put2, "+write1 s.pause {}");
  expect(system.unknown).toMatchObject({ calls: 1 });
});

it.runIf(process.platform === "linux")("kills a descendant that has left the process group", async () => {
  const pids = join(newFolder(), "pids");
  const boot = `fs.appendFileSync(${JSON.stringify(pids)}, require("node:child_process").spawn("sleep", ["100"], { detached: true }).pid + " ")`;
  await replayed(registerWith({ boot }), put1, restart);
  expect(readFileSync(pids, "utf8").trim().split(" ").map(isAlive)).toEqual([false, false]);
});

it.each([
  [{ start: Object }, register(), /`start` replaces that of `server`; move its work to the option `setup`/],
  [{ shared: true }, register(), /`shared` is an option of `server`/],
  [
    {},
    register().replace("as s", "as s[1..2]"),
    /strike s1, s2, but `server` starts one process.*members: \["s1","s2"\]/,
  ],
])("refuses a definition with %j", async (system, model, message) => {
  expect((await rejectionOf(lockstep(registerWith({ model, system })))).text).toMatch(message);
});

it("refuses invalid arguments", () => {
  expect(() => server("node 'a")).toThrow("invalid command");
  expect(() => server("node a", { share: true })).toThrow("did you mean `shared`?");
  expect(() => server("node a", { members: ["../a"] })).toThrow("`members` must be a list");
});
