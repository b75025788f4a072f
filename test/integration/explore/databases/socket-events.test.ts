/** A virtual socket keeps the order of events that a real one has, also if its connecting is slow or an outage ends it. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { counterexampleOf, endsOf } from "../../../unit/explore/outcomes.ts";
import { startRedis } from "./servers.ts";

const cache = await startRedis("set greeting hello");
afterAll(() => cache.close());

const request = "*2\r\n$3\r\nGET\r\n$8\r\ngreeting\r\n";

/** Whether the socket closes before the immediate that its listener of `event` has queued. */
const closesEarly = (port: number, event: string) =>
  new Promise((resolve) => {
    let isQueued = false;
    const socket = connect(port, "127.0.0.1").on("error", () => {});
    socket.once(event, () => {
      isQueued = true;
      setImmediate(() => {
        isQueued = false;
        socket.end();
      });
    });
    socket.on("close", () => resolve(isQueued)).resume();
    if (event === "data") socket.write(request);
  });

const systemOf = (event: string) => {
  const { port } = cache;
  return { stores: { cache }, nodes: { app: () => closesEarly(port, event) }, faults: { outage: 1 } };
};

it.each(["connect", "data"])("does not close before an immediate that `%s` has queued", async (event) => {
  const server = createServer((peer) =>
    peer
      .on("error", () => {})
      .end("+OK\r\n")
      .resume(),
  ).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const real = new Set<string>();
  for (let run = 0; run < 50; run++) real.add(String(await closesEarly((server.address() as AddressInfo).port, event)));
  expect(await endsOf(systemOf(event), ({ app }) => app)).toEqual([...real]);
});

it("replays a saved failure of format 3 that has that order", async () => {
  const replay = JSON.parse(readFileSync("test/compat/fixtures/fca27e01/explore-format/early-disconnect.json", "utf8"));
  expect((await counterexampleOf({ ...systemOf("connect"), atEnd: ({ app }) => !app, replay })).replay).toEqual(replay);
});

it("sends what was written during a slow connect only after it", async () => {
  const { port } = cache;
  const app = async () => {
    const events: string[] = [];
    const socket = connect(port, "127.0.0.1");
    for (const event of ["connect", "data", "close"]) socket.on(event, () => events.push(event));
    setImmediate(() => events.push("immediate"));
    await once(socket.end(request), "close");
    return events.join();
  };
  const ends = await endsOf({ stores: { cache }, nodes: { app }, delays: 2 }, ({ app }) => app);
  expect(ends).toContain('"immediate,connect,data,close"');
  expect(new Set(ends.map((one) => one.replace(/immediate,|,immediate/, "")))).toEqual(
    new Set(['"connect,data,close"']),
  );
});

it("does not let a stopping Redis accept a client whose session it has ended", async () => {
  const { port } = cache;
  const attempt = () =>
    new Promise((resolve) => {
      let outcome = "refused";
      const socket = connect(port, "127.0.0.1", () => (outcome = "closed")).on("error", () => {});
      socket.on("data", () => socket.end(() => (outcome = "answered"))).on("close", () => resolve(outcome));
      socket.write(request);
    });
  const app = async () => [await attempt(), await attempt()].join();
  const ends = await endsOf({ stores: { cache }, nodes: { app }, faults: { outage: 1 } }, ({ app }) => app);
  expect(ends).toEqual(expect.arrayContaining(['"closed,refused"', '"closed,answered"']));
  expect(ends).not.toContain('"closed,closed"');
});
