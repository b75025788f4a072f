/** Virtual sockets and servers have the async contexts of real ones, and keep a node running when those do. */
import { AsyncLocalStorage } from "node:async_hooks";
import { spawn } from "node:child_process";
import { once } from "node:events";
import net from "node:net";
import { setTimeout as wait } from "node:timers/promises";
import tls from "node:tls";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../../unit/explore/outcomes.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";
import { anonymousTls, contexts, handles } from "./socket-programs.mjs";

const url = new URL("socket-programs.mjs", import.meta.url).href;
const file = fileURLToPath(url);
const [cache, db] = [await startRedis(), await startPostgres()];
const answer = (peer: net.Socket) => peer.on("error", () => {}).on("data", () => peer.write("+OK\r\n"));
const servers = [net.createServer(answer), tls.createServer(anonymousTls, answer)];
await Promise.all(servers.map((server) => once(server.listen(0, "127.0.0.1"), "listening")));
afterAll(() => Promise.all([cache, db, ...servers].map((one) => one.close())));

const [port, tlsPort] = servers.map((server) => (server.address() as net.AddressInfo).port);
const virtualPorts = { port: cache.port, tlsPort: cache.port };

it.each(Object.keys(contexts))("the callbacks of %s run in the contexts of real Node", async (name) => {
  const app = ({ load }) => load(file).contexts[name](virtualPorts);
  const cause = name === "a request that the server drops" ? "allRejected" : undefined;
  const ends = await endsOf({ stores: { cache }, nodes: { app }, delays: 0 }, ({ app }) => app, cause);
  expect(ends.map((one) => JSON.parse(one))).toEqual([await contexts[name]({ port, tlsPort })]);
});

/**
 * The real timer fires many times, since a process that is about to exit may still take a few turns. It then kills the
 * process, because `process.exit()` can deadlock with Node's background threads (nodejs/node#54918 and #59632).
 */
async function keepsRealTimers(name: string): Promise<boolean> {
  const program = `import { handles } from ${JSON.stringify(url)};
    await handles[process.argv[1]](${JSON.stringify({ port, tlsPort })});
    let rounds = 0;
    setInterval(() => ++rounds === 20 && process.kill(process.pid, "SIGKILL"), 1).unref();`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program, name], { stdio: "inherit" });
  const [code, signal] = await once(child, "exit");
  expect([0, "SIGKILL"]).toContain(code ?? signal);
  return signal === "SIGKILL";
}

it.each(Object.keys(handles))(
  "%s keeps an unref'ed timer firing if it does in real Node",
  { tags: "slow" },
  async (name) => {
    const isKept = await keepsRealTimers(name);
    const open = (load) => load(file).handles[name](virtualPorts);
    const stores = { cache, log: new Log() };
    const background = ({ load, log }) => open(load).then(() => void setTimeout(() => log.add(1), 300).unref());
    const fired = await outcomeOf({ stores, nodes: { background }, always: ({ log }) => log.entries.length === 0 });
    expect(fired.verdict === "violated").toBe(isKept);
    const waiting = ({ load }) => open(load).then(() => wait(300, "done", { ref: false }));
    const { verdict, counterexample } = await outcomeOf({ stores, nodes: { waiting } });
    expect(counterexample?.violation.kind ?? verdict).toBe(isKept ? "holds" : "deadlock");
  },
);

it.each([
  ["withCallback", "violated"],
  ["withPromise", "holds"],
])("a pool's query %s gives the verdict %s for its tenant", async (method, verdict) => {
  const module = clientFile("tenants.js");
  const client = ({ app }, name) => app[method](name);
  const nodes = { app: ({ load }) => load(module), a: client, b: client };
  const atEnd = ({ a, b }) => a === "a" && b === "b";
  expect(await outcomeOf({ stores: { db }, env: { DATABASE_URL: db.url }, nodes, atEnd })).toMatchObject({ verdict });
});

it.each(["socket", "timer"])("does not merge states that differ only in the context of a %s", async (kind) => {
  const app = ({ log }) => {
    const tenant = new AsyncLocalStorage();
    const report = () => log.add(tenant.getStore());
    const open = () =>
      kind === "timer"
        ? setTimeout(report, 10)
        : net.connect(virtualPorts.port).setTimeout(10).on("timeout", net.Socket.prototype.destroy).on("close", report);
    let isOpen = false;
    return {
      use(name) {
        if (!isOpen) tenant.run(name, open);
        isOpen = true;
      },
    };
  };
  const client = ({ app }, name) => app.use(name).then(() => sleep(20));
  const options = { stores: { cache, log: new Log() }, nodes: { app, a: client, b: client }, mergeIdle: true };
  expect(await endsOf(options, ({ log }) => log.entries.join())).toEqual(['"a"', '"b"']);
});

describe("an unref'ed job of two servers", () => {
  const chain = (job) => void setTimeout(() => job().then(() => chain(job)), 300).unref();
  const starts = {
    timeout: (job) => setTimeout(job, 300).unref(),
    interval: (job) => setInterval(job, 300).unref(),
    chain,
  };
  const isSentOnce = ({ log }) => log.entries.length <= 1;
  function search(kind: string, isAtomic: boolean, options: object) {
    const server = async ({ load, log, flags }) => {
      starts[kind](async () => {
        const isDue = await flags[isAtomic ? "delete" : "has"]("due");
        if (isDue) await flags.delete("due").then(() => log.add("sent"));
      });
      await load(file).handles["a server"]();
      await flags.has("due");
    };
    return outcomeOf({
      stores: { log: new Log(), flags: new Set(["due"]) },
      nodes: { a: server, b: server },
      ...options,
    });
  }

  it.each([
    ["timeout", { always: isSentOnce }, "violated", false],
    ["chain", { always: isSentOnce }, "violated", true],
    ["interval", { always: isSentOnce }, "holds", true],
    ["timeout", { atEnd: isSentOnce }, "holds", true],
    ["timeout", { atEnd: isSentOnce, until: 200 }, "holds", true],
    ["timeout", { always: isSentOnce, until: 1000 }, "violated", false],
    ["interval", { atEnd: isSentOnce, until: 1000 }, "violated", false],
    ["chain", { atUntil: isSentOnce, until: 1000 }, "violated", false],
  ])("fires or is named: %s with %o", async (kind, options, racyVerdict, isNamed) => {
    const accepting = { ...options, accept: ["never-exercised 300 ms timer in real-sockets.test.ts"] };
    expect((await search(kind, false, accepting)).verdict).toBe(racyVerdict);
    const { verdict, omissions = [], parts } = await search(kind, true, accepting);
    const named = [...omissions, ...parts.filter(({ status }) => status === "left out")];
    expect([verdict, named.length]).toEqual(["holds", Number(isNamed)]);
  });
});

it("replays a saved failure that lacks the timers beside a connection", { tags: "slow" }, async () => {
  const system = (hasTimer: boolean) => ({
    stores: { cache },
    nodes: {
      async idle({ load }) {
        await load(file).handles["a socket"](virtualPorts);
        if (hasTimer) setInterval(() => {}, 10).unref();
      },
      app: () =>
        sleep(25)
          .then(() => sleep(15))
          .then(() => sleep(15))
          .then(() => "wrong"),
    },
    until: 6000,
    atEnd: ({ app }) => app !== "wrong",
  });
  const { replay, violation } = await counterexampleOf(system(false));
  expect((await counterexampleOf({ ...system(true), replay })).violation.kind).toBe(violation.kind);
});

const forever = () => new Promise(() => {});
const possibleDeadlock = {
  verdict: "inconclusive",
  cause: "unfinishedRun",
  reason: expect.stringContaining("deadlock"),
};

describe.each([
  ["does nothing", () => {}],
  ["sleeps", () => sleep(50)],
  ["makes calls", (flags) => flags.has("a").then(() => flags.has("b"))],
])("a node that waits beside a server and an unref'ed interval that %s", (_, round) => {
  const systemOf = (hasTimer: boolean, wait: () => Promise<unknown>) => ({
    stores: { flags: new Set() },
    nodes: {
      async worker({ load, flags }) {
        await load(file).handles["a server"]();
        if (hasTimer) setInterval(() => round(flags), 1000).unref();
        await flags.add("begun");
        await wait();
      },
    },
  });
  const backOff = () => wait(3000, "done", { ref: false });

  it("is inconclusive if `until` cuts the wait", async () => {
    expect(await outcomeOf({ ...systemOf(true, forever), until: 5000 })).toMatchObject(possibleDeadlock);
    expect(await outcomeOf({ ...systemOf(true, backOff), until: 2000 })).toMatchObject(possibleDeadlock);
    expect((await outcomeOf({ ...systemOf(true, backOff), until: 5000 })).verdict).toBe("holds");
  });

  it.each([{}, { until: 5000 }])(
    "keeps a saved deadlock with %j, unless a timer ends the wait",
    { tags: "slow" },
    async (bound) => {
      const { replay } = await counterexampleOf(systemOf(false, forever));
      expect((await counterexampleOf({ ...systemOf(true, forever), ...bound, replay })).violation.kind).toBe(
        "deadlock",
      );
      expect((await outcomeOf({ ...systemOf(true, backOff), ...bound, replay })).verdict).toBe("holds");
    },
  );

  it("does not keep a saved deadlock if the node loops after the wait", { tags: "slow" }, async () => {
    const { replay } = await counterexampleOf(systemOf(false, forever));
    const loop = async () => {
      for (await backOff(); ; ) await sleep(700);
    };
    expect((await outcomeOf({ ...systemOf(true, loop), replay })).verdict).toBe("holds");
  });
});

it("is undecided about a request that hangs beside an unref'ed interval", async () => {
  const systemOf = (answer) => {
    const app = () => {
      setInterval(() => {}, 1000).unref();
      return { answer };
    };
    return { nodes: { app, client: ({ app }) => app.answer() }, until: 3000 };
  };
  const reason = expect.stringContaining("may be a deadlock: client waits for the answer to app.answer()");
  expect(await outcomeOf(systemOf(forever))).toMatchObject({ ...possibleDeadlock, reason });
  const slow = systemOf(() => wait(2500, "done", { ref: false }));
  expect(await outcomeOf(slow)).toMatchObject({ verdict: "holds", warnings: [] });
});

it.each([
  ["whose request times out", forever, {}],
  ["that pauses", () => "ok", { faults: { pause: 1 }, maxPause: 1500, delays: 0 }],
])("does not suspect a polling client %s of a deadlock", async (_, answer, options) => {
  const app = () => {
    setInterval(() => {}, 1000).unref();
    return { answer };
  };
  async function client({ app }) {
    for (;;) {
      await Promise.race([app.answer(), once(AbortSignal.timeout(300), "abort")]);
      await sleep(500);
    }
  }
  const outcome = await outcomeOf({ nodes: { app, client }, until: 1700, ...options });
  expect(outcome).toMatchObject({ verdict: "holds", warnings: [] });
});
