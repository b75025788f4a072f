/** Nodes that listen, and the requests of `fetch` and `node:http`. */
// @module-tag node
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import https from "node:https";
import net from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { createServer, exchangeAll, exchangeOthers, misuseFetch, viaHttp } from "./http-exchanges.mjs";

const serve = (text, port = 3000) => http.createServer((_, response) => response.end(text)).listen(port);
const shop = () => void serve("ok");
const get = (url = "http://shop/") =>
  fetch(url).then(
    (response) => response.text(),
    ({ cause }) => cause.code,
  );
const client = () => get();
const resultsOf = async (nodes, more = {}, cause?: string) =>
  (await endsOf({ nodes: { client, ...nodes }, ...more }, ({ client }) => client, cause)).map((end) => JSON.parse(end));

// The orders of response parts and aborts multiply within one search, so each group has its own.
it.each([
  ["exchanges with `fetch`", exchangeAll],
  ["exchanges with `node:http`", (origin) => exchangeAll(origin, viaHttp)],
  ["other exchanges", exchangeOthers],
  ["mistakes with `fetch`", misuseFetch],
])("gives the results of real HTTP: %s", { tags: "slow" }, async (_, run) => {
  const real = createServer();
  await once(real.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => real.close().closeAllConnections());
  const expected = await run(`http://127.0.0.1:${real.address().port}`);
  const nodes = { shop: () => createServer().listen(80), client: () => run("http://shop") };
  expect(await resultsOf(nodes, {}, run === misuseFetch ? "invalidUrl" : undefined)).toEqual([expected]);
  expect(await run(`http://127.0.0.1:${real.address().port}`)).toEqual(expected);
});

describe.each([
  ["fetch", client],
  ["node:http", () => viaHttp("http://shop/").then((result) => (Array.isArray(result) ? result[3] : result))],
])("a request of %s", (name, client) => {
  it("takes two steps, sets no timer, and can be replayed", async () => {
    const options = { nodes: { shop, client }, atEnd: () => false };
    const { steps, replay } = await counterexampleOf(options);
    const kinds = steps.map(({ event, effects }) => [event, ...effects].map(({ kind }) => kind).join(" "));
    expect(kinds).toEqual(["start return", "start call", "arrive reply", "answer return"]);
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
  });

  it.each(["fail", "crash"])("gets the errors of the fault `%s`", async (fault) => {
    const shop = () => void http.createServer((_, response) => sleep(5).then(() => response.end("ok"))).listen(80);
    const broken = ["ECONNRESET", ...(name === "fetch" ? ["UND_ERR_SOCKET"] : [])];
    const errors = fault === "crash" ? ["ECONNREFUSED", ...broken] : broken;
    expect(await resultsOf({ shop, client }, { faults: { [fault]: 1 } })).toEqual([...errors, "ok"]);
  });

  it("waits for a start-up that outlasts the node's function", async () => {
    const late = ({ db }) => void db.get("a").then(() => setTimeout(shop, 50));
    expect(await resultsOf({ shop: late, client }, { stores: { db: new Map() } })).toEqual(["ok"]);
  });

  it("is refused by a node that never listens", async () => {
    expect(await resultsOf({ shop: () => ({ fetch: () => "method" }), client }, {}, "allRejected")).toEqual([
      "ECONNREFUSED",
    ]);
  });

  it("goes to a node `http` that listens", async () => {
    expect(await resultsOf({ http: shop, client })).toEqual(["ok"]);
  });
});

describe("a server", () => {
  it("is selected by its port", async () => {
    const shop = () => void [serve("a", 3000), serve("b", 4000)];
    const client = () => Promise.all(["", ":4000", ":5000"].map((port) => get(`http://myShop${port}/`)));
    expect(await resultsOf({ myShop: shop, client })).toEqual([["a", "b", "ECONNREFUSED"]]);
  });

  it("may use HTTPS", async () => {
    const shop = () => https.createServer(({ socket }, response) => response.end(`${socket.encrypted}`)).listen(443);
    expect(await resultsOf({ shop, client: () => get("https://shop/") })).toEqual(["true"]);
  });

  it("has an address, at which its own node reaches it", async () => {
    async function client() {
      const server = serve("own", 0);
      const { port } = server.address();
      const [{ code }] = await once(serve("other", port), "error");
      return [code, await get(`http://localhost:${port}/`), server.close().address()];
    }
    expect(await resultsOf({ client })).toEqual([["EADDRINUSE", "own", null]]);
  });

  it.each([
    [false, "last", 5],
    [true, "UND_ERR_SOCKET", 0],
  ])("closes when its requests have ended (forced: %s)", async (isForced, first, time) => {
    async function shop() {
      const server = http.createServer((_, response) => {
        setTimeout(() => response.end("last"), 5);
        server.close();
        if (isForced) server.closeAllConnections();
      });
      await once(server.listen(80), "close");
      expect(performance.now()).toBe(time);
    }
    const nodes = { shop, client: async () => [await get(), await get()] };
    expect(await resultsOf(nodes, {}, isForced ? "allRejected" : undefined)).toEqual([[first, "ECONNREFUSED"]]);
  });

  it("fails the search if a handler throws", async () => {
    const shop = () => http.createServer(() => JSON.parse("")).listen(80);
    expect((await counterexampleOf({ nodes: { shop, client } })).violation).toMatchObject({
      kind: "exception",
      node: "shop",
    });
  });

  it("may send a stack trace", async () => {
    const shop = () =>
      http.createServer((_, response) => sleep(1).then(() => response.end(new Error("page").stack))).listen(80);
    expect(await resultsOf({ shop })).toEqual([expect.stringContaining("Error: page")]);
  });

  it("keeps its handler's state apart under `mergeIdle`", async () => {
    function shop() {
      let count = 0;
      http.createServer((_, response) => response.end(`${Math.min(++count, 3)}`)).listen(80);
    }
    expect(await resultsOf({ shop, a: client, b: client }, { mergeIdle: true })).toEqual(["1", "2", "3"]);
  });

  it("appears in a trace without routine headers or its fields", async () => {
    const shop = () => http.createServer((_, response) => response.writeHead(201, { etag: "1" }).end("[1]")).listen(80);
    const init = { method: "POST", headers: { key: "}" }, body: '{"n":1}' };
    const client = async () => (await fetch("http://shop/buy", init)).status;
    const { message } = await explore({ nodes: { shop, client }, atEnd: () => false }).catch((error) => error);
    for (const text of ['POST shop/buy { n: 1 } (key: "}")', "returns 201 [1]", "shop = [HTTP server]"])
      expect(message).toContain(text);
    expect(message).not.toMatch(/etag|user-agent/);
  });
});

describe("the store `http`", () => {
  const stores = { http: { fetch: (url, { body }) => ({ status: 202, body: [url, body] }) } };

  it("gets the requests of node:https for other hosts", async () => {
    const client = () => viaHttp("https://bank.invalid/pay", { method: "POST", body: "5" }, https);
    expect(await resultsOf({ client }, { stores })).toEqual([
      [202, "Accepted", [["content-type", "application/json"]], '["https://bank.invalid/pay","5"]'],
    ]);
  });

  it("gets only what the real `fetch` would send", async () => {
    const send = (url, init) =>
      fetch(url, init).then(
        (response) => response.json(),
        ({ name }) => name,
      );
    const url = "https://bank.invalid/";
    const client = async () => [
      await send(url, { method: "PUT", body: {} }),
      await send(url, { body: "" }),
      await send("/"),
    ];
    expect(await resultsOf({ client }, { stores }, "invalidUrl")).toEqual([
      [[url, "[object Object]"], "TypeError", "TypeError"],
    ]);
  });

  it("gets those for a node that never listens, also in a saved failure", async () => {
    const options = { stores, nodes: { client, shop() {} }, always: ({ client }) => !client?.includes("shop") };
    const { replay } = await counterexampleOf(options);
    expect(replay.steps).toContain("arrive client > http.fetch #1");
    await counterexampleOf({ ...options, replay });
  });

  it("does not get those for a node that listens late", async () => {
    const late = ({ log }) => void log.add(1).then(shop, () => {});
    const more = { stores: { ...stores, log: new Log() }, faults: { fail: 1 } };
    expect(await resultsOf({ shop: late }, more)).toEqual(["ECONNREFUSED", "ECONNRESET", "UND_ERR_SOCKET", "ok"]);
  });

  it("does not get those of a saved failure that ends before the node listens", async () => {
    const options = {
      stores,
      nodes: { shop, client },
      faults: { fail: 1 },
      always: ({ client }) => client !== "ECONNRESET",
    };
    const { replay, steps } = await counterexampleOf(options);
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
  });
});

it.each([
  [
    "upgrades an HTTP connection to websocket",
    { client: () => viaHttp("http://shop/", { headers: { upgrade: "websocket" } }) },
  ],
  ["Expect: 100-continue", { client: () => viaHttp("http://shop/", { headers: { expect: "100-continue" } }) }],
  ["No node serves shop.invalid", { client: () => viaHttp("http://shop.invalid/") }],
  ["starts an HTTP/2 server", { shop: () => http2.createServer().listen(0, "127.0.0.1") }],
  ["Raw TCP and TLS servers", { shop: () => net.createServer().listen(0, "127.0.0.1") }],
  ["listens on a Unix socket", { shop: () => serve("", "shop.sock") }],
])("refuses by name: %s", async (text, nodes) => {
  const outcome = await outcomeOf({ nodes: { shop, client, ...nodes } });
  expect(outcome).toMatchObject({ verdict: "error", message: expect.stringContaining(text) });
});

it("gives the handle `http.fetch` the whole of a streamed response", async () => {
  const server = () => {
    http
      .createServer((_, response) => {
        response.write("ab");
        setImmediate(() => response.end("cd"));
      })
      .listen(80);
    return { fetch() {} };
  };
  await explore({
    nodes: { http: server, client: (world) => world.http.fetch("http://shop/", { method: "GET", headers: {} }) },
    atEnd: ({ client }) => expect(client).toMatchObject({ status: 200, body: "abcd" }),
  });
});

it("reads a `data:` URL without a host", async () => {
  const nodes = { a: async () => (await fetch('data:application/json,{"n":1}')).json() };
  const outcome = await outcomeOf({ stores: {}, nodes, atEnd: ({ a }) => a.n !== 1 });
  expect(outcome.counterexample.finalState.a).toBe("{ n: 1 }");
});
