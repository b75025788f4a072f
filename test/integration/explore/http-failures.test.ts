/** Bugs that need a killed server, a broken response or an abort, each with its fix, in every kind of search. */
// @module-tag node
import http from "node:http";
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const url = "http://api/";
const serve = (handler) => () => void http.createServer(handler).listen(80);
const api = serve((_, response) => response.end("[]"));
const slowApi = serve((_, response) => response.write("[", () => setTimeout(() => response.end("]"), 1000)));
const getJson = async () => (await fetch(url)).json();
const retry = (work, isRetried = (_) => true) =>
  work().catch((error) => (isRetried(error) ? retry(work, isRetried) : Promise.reject(error)));
const crashing = (client) => ({ nodes: { api: slowApi, client }, faults: { crash: 1 } });
const bodyOutsideRetry = async () => (await retry(() => fetch(url))).json();
const resultsOf = async (options) => (await endsOf(options, ({ client }) => client)).map((end) => JSON.parse(end));

const withoutRetryOf = (code) => (isFixed) =>
  crashing(() => retry(getJson, ({ cause }) => isFixed || cause.code !== code));

const systems = {
  "no retry of UND_ERR_SOCKET": withoutRetryOf("UND_ERR_SOCKET"),
  "a retry of only ECONNRESET under `fail`": (isFixed) => ({
    nodes: { api, client: () => retry(getJson, ({ cause }) => isFixed || cause.code === "ECONNRESET") },
    faults: { fail: 1 },
  }),
  "no retry of ECONNREFUSED": withoutRetryOf("ECONNREFUSED"),
  "a body that is read outside the retry": (isFixed) => crashing(isFixed ? () => retry(getJson) : bodyOutsideRetry),
  "a store's long body that is read outside the retry": (isFixed) => ({
    stores: { http: { fetch: () => ({ body: ["x".repeat(2000)] }) } },
    nodes: { client: isFixed ? () => retry(getJson) : bodyOutsideRetry },
    faults: { fail: 1 },
  }),
  "a download that waits only for `end`": (isFixed) =>
    crashing(
      () =>
        new Promise((done) =>
          http.get(url, (body) => body.resume().on(isFixed ? "close" : "end", done)).on("error", done),
        ),
    ),
  "a lock that is released on `close`": (isFixed) => ({
    stores: { log: new Log() },
    nodes: {
      api({ log }) {
        let isBusy = false;
        serve(async (_, response) => {
          if (isBusy) return response.end();
          isBusy = true;
          if (!isFixed) response.on("close", () => (isBusy = false));
          await sleep(1000);
          await log.add("charge");
          isBusy = false;
          response.end();
        })();
      },
      client: async () =>
        (await fetch(url, { signal: AbortSignal.timeout(300) }).catch(() => sleep(1).then(() => fetch(url)))).ok,
    },
    atEnd: ({ log }) => log.entries.length === 1,
  }),
};

describe.each(Object.entries(systems))("%s", (_, system) => {
  it.each([{}, { delays: 1 }, { seeds: 300 }, { ordered: true }])("is found with %o, and replays", async (search) => {
    const { replay, violation } = await counterexampleOf({ ...system(false), ...search });
    const again = await counterexampleOf({ ...system(false), ordered: search.ordered, replay });
    expect([again.violation, again.replay]).toEqual([violation, replay]);
  });

  it("holds when it is fixed", { tags: "slow" }, async () =>
    expect(await outcomeOf(system(true))).toMatchObject({ verdict: "holds" }),
  );
});

it("names the limit on refusals only if a request has reached it", { tags: "slow" }, async () => {
  expect((await outcomeOf(crashing(() => retry(getJson)))).omissions).toMatchObject([
    { kind: "downtime", subject: "api" },
  ]);
  expect((await outcomeOf(crashing(() => getJson().catch(() => {})))).omissions ?? []).toEqual([]);
});

it.each([0, 5])(
  "lets a crash fail the open request and %i more, as `refusals` says",
  { tags: "slow" },
  async (refusals) => {
    const attempt = (failures) =>
      getJson().then(
        () => failures,
        () => attempt(failures + 1),
      );
    expect(Math.max(...(await resultsOf({ ...crashing(() => attempt(0)), refusals })))).toBe(1 + refusals);
  },
);

it("never delivers a request that was refused", async () => {
  const api = ({ log }) => serve((_, response) => log.add(1).then(() => response.end("1")))();
  const client = () => getJson().catch(({ cause }) => cause.code);
  const options = { stores: { log: new Log() }, nodes: { api, client }, faults: { crash: 1 } };
  const ends = await endsOf(options, ({ client, log }) => `${client} ${log.entries.length}`);
  expect(ends.filter((end) => /REFUSED|SOCKET/.test(end)).join()).toBe(
    '"ECONNREFUSED 0","UND_ERR_SOCKET 0","UND_ERR_SOCKET 1"',
  );
});

it("does not break a short response that was written at once", { tags: "slow" }, async () => {
  expect(await resultsOf({ nodes: { api, client: bodyOutsideRetry }, faults: { crash: 1, fail: 1 } })).toEqual([[]]);
});

it.each([
  ["a short body that is read", ["shortBody"], "[]", () => retry(getJson), { fail: 1 }],
  ["a long body", [], `[${" ".repeat(2000)}]`, () => retry(getJson), { fail: 1 }],
  ["a body that is not read", [], "[]", async () => (await retry(() => fetch(url))).ok, { fail: 1 }],
  ["a search without `fail`", [], "[]", () => retry(getJson), {}],
])("for %s, names %j", async (_, kinds, body, client, faults) => {
  const { omissions = [] } = await explore({
    stores: { http: { fetch: () => ({ body }) } },
    nodes: { client },
    faults,
  });
  expect(omissions.map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ["crash", ["[]", '["cut","ended"]', '["ended","ended"]', '["ended"]']],
  ["fail", ["[]", '["cut"]', '["ended"]']],
])("lets a server notice a client that is gone by `%s`", async (fault, expected) => {
  function api() {
    const closes = [];
    serve((_, response) => {
      response.on("close", () => closes.push(response.writableEnded ? "ended" : "cut"));
      setTimeout(() => response.end("1"), 10);
    })();
    return closes;
  }
  const options = { nodes: { api, client: () => getJson().catch(() => {}) }, faults: { [fault]: 1 } };
  expect(await endsOf(options, ({ api }) => api)).toEqual(expected.toSorted());
});

it("streams events until the client cancels, and shows that in the trace", async () => {
  const api = serve((_, response) => {
    response.writeHead(200, { "content-type": "text/event-stream" }).flushHeaders();
    const timer = setInterval(() => response.write("tick"), 100);
    response.on("close", () => clearInterval(timer));
  });
  async function client() {
    const times = [];
    for await (const _ of (await fetch(url)).body) if (times.push(performance.now()) === 2) return times;
  }
  const { message } = await explore({ nodes: { api, client }, atEnd: () => false }).catch((error) => error);
  for (const text of ["streams 200", 'streams "tick"', "aborts GET api/", "notices that client", "client = [100, 200]"])
    expect(message).toContain(text);
});

describe("a saved failure of format 2", { tags: "slow" }, () => {
  const call = "client > api.http:fetch #1";
  const advance = "advance to the next timer";
  const get = (init) =>
    fetch(url, init).then(
      (response) => response.text(),
      ({ name, cause }) => cause?.code ?? name,
    );

  it.each([
    ["a whole response", "[]", () => get(), [advance, "timer api"]],
    ["the old error of a crash", "ECONNRESET", () => get(), ["crash api"]],
    [
      "the answer to an aborted request",
      "TimeoutError",
      () => get({ signal: AbortSignal.timeout(5) }),
      [advance, "timer client", advance, "timer api"],
    ],
  ])("replays with %s", async (_, result, client, middle) => {
    const steps = ["start api", "start client", `arrive ${call}`, ...middle, `answer ${call}`];
    const replay = { format: "lockstep/explore/2", steps };
    const found = await counterexampleOf({ ...crashing(client), replay, atEnd: ({ client }) => client !== result });
    expect(found).toMatchObject({ violation: { kind: "atEnd" }, replay });
  });
});
