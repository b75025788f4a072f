/** In `operations`, the requests to other hosts are part of the outcome, and the verdict names what is not. */
import { randomBytes, randomUUID } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { createServer, request } from "node:http";
import { request as secureRequest } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const url = "https://bank.example/refunds";
const http = { fetch: () => ({ status: 200, body: { id: randomUUID() } }) };

const post = (body?: unknown, headers = {}, address = url) =>
  fetch(address, {
    method: "POST",
    headers,
    body: body?.constructor === Object || Array.isArray(body) ? JSON.stringify(body) : (body as string),
  });
const postWith = (send: typeof request, address: string) =>
  new Promise((done) => send(address, { method: "POST" }, (response) => response.resume().on("end", done)).end("1"));

/** Two copies send twice if they overlap, and leave the same data as one. */
const racing = (send) => async (world) => {
  if (await world.db.get("closed")) return;
  await send(world);
  await world.db.set("closed", true);
};
/** Two copies send twice in any order. */
const always =
  (send) =>
  async ({ db }) => {
    await db.get("closed");
    await send({});
    await db.set("closed", true);
  };
const systemOf = (close, options = {}) => ({ stores: { db: new Map(), http }, operations: { close }, ...options });
const differencesOf = async (system) => {
  const { verdict, operations } = await outcomeOf(system);
  return operations.cases[0].race?.differences ?? verdict;
};
const omissionsOf = async (system) =>
  ((await outcomeOf(system)).omissions ?? []).flatMap(({ kind, subject }) =>
    kind === "requestOrder" ? [] : [[kind, subject]],
  );

const refunds = "POST bank.example/refunds";
const pathOf = (name: string) => `http.${name.replaceAll(" ", ":")}`;
const token = () => randomBytes(24).toString("base64url");
const generated: [string, () => unknown, string][] = [
  ["generated fields", () => post({ id: randomUUID(), at: new Date(), token: token() }), refunds],
  ["a generated form", () => post(new URLSearchParams({ at: new Date().toISOString(), token: token() })), refunds],
  ["a generated query", () => post("", {}, `${url}?at=${Date.now()}&nonce=${token()}`), refunds],
  ["a generated path", () => post("", {}, `${url}/${randomUUID()}`), `${refunds}/*`],
];

describe("a request that can change something", () => {
  it.each([
    ["JSON", () => post({ order: 1 }), refunds],
    ["no body", () => post(), refunds],
    ["bytes", () => post(Buffer.from([0xff, 0])), refunds],
    ...["PUT", "PATCH", "DELETE"].map((method) => [
      method,
      () => fetch(url, { method }),
      `${method} bank.example/refunds`,
    ]),
    ["node:http", () => postWith(request, "http://bank.example/refunds"), refunds],
    ["node:https", () => postWith(secureRequest, url), refunds],
    ["no wait for the answer", () => void post(), refunds],
    ["a new key each time", () => post("", { "Idempotency-Key": randomUUID() }), refunds],
    ...generated,
    ["a GraphQL mutation", () => post({ query: "# query\nmutation M { a: refund { id } }" }), `${refunds} refund`],
    ["a mutation in a batch", () => post([{ query: "{ id }" }, { query: "mutation { refund }" }]), refunds],
    ["SQL in `query`", () => post({ query: "insert into refunds values (1)" }), refunds],
    ["JSON-RPC", () => post({ jsonrpc: "2.0", id: 1, method: "refund" }), `${refunds} refund`],
    ["a credential named `clientToken`", () => post({ clientToken: "secret" }), refunds],
    ["a refresh token", () => post("grant_type=refresh_token&refresh_token=a"), refunds],
  ] as [string, () => unknown, string][])("counts each time, with %s", async (_, send, name) => {
    const ignore = pathOf(name);
    expect(await differencesOf(systemOf(racing(send)))).toMatchObject([{ actual: expect.any(String), ignore }]);
  });

  it("may have generated parts", async () => {
    const send = () => generated.reduce((sent, [, next]) => sent.then(next), Promise.resolve<unknown>(0));
    expect(await differencesOf(systemOf(always(send)))).toBe("holds");
  });

  it.each([
    ...["GET", "HEAD", "OPTIONS"].map((method) => [method, () => fetch(url, { method })]),
    ...[
      "Idempotency-Key",
      "X-IDEMPOTENCY-KEY",
      "Idempotence-Key",
      "PayPal-Request-Id",
      "Upstash-Deduplication-Id",
      "X-Line-Retry-Key",
    ].map((header) => [header, () => post({ nonce: token() }, { [header]: "order-1" })]),
    ["a key in the body", () => post({ idempotency_key: "order-1" })],
    ...["MessageDeduplicationId", "ClientToken", "clientRequestToken"].map((field) => [
      field,
      () => post({ [field]: "order-1" }, { "X-Amz-Target": "Send" }),
    ]),
    ["a GraphQL query", () => post({ query: 'query Q { orders(text: "} mutation {") { id } }' })],
    ["telemetry", () => post({ resourceSpans: [] }, {}, "http://collector:4318/v1/traces")],
    ["a request for a token", () => post(new URLSearchParams({ grant_type: "client_credentials" }))],
  ] as [string, () => unknown][])("is not repeated by %s", async (_, send) => {
    expect(await differencesOf(systemOf(racing(send)))).toBe("holds");
  });

  it.each([{ delays: "all" }, { seeds: 30 }])("keeps states apart with %j", async (mode) => {
    expect(
      await differencesOf(
        systemOf(
          racing(() => post()),
          mode,
        ),
      ),
    ).toMatchObject([{ effect: refunds }]);
  });

  it("is compared by its content, of which `ignore` can name a part", { tags: "slow" }, async () => {
    const close = async ({ db }) => {
      const isClosed = await db.has("closed");
      await db.set("closed", true);
      await post({ order: 1, isClosed });
    };
    const ignore = `${pathOf(refunds)}.isClosed`;
    expect(await differencesOf(systemOf(close))).toMatchObject([{ actual: "false", serial: "true", ignore }]);
    for (const path of [ignore, pathOf(refunds), "http"])
      expect(await differencesOf(systemOf(close, { ignore: [path] }))).toBe("holds");
  });

  it("is shown in the report", async () => {
    const { counterexample } = await outcomeOf(systemOf(racing(() => post({ order: 1 }))));
    expect(counterexample.violation.message).toContain(`an extra ${refunds} with { order: 1 } is sent`);
    expect(counterexample.violation.message).toContain('add ignore: ["http.POST:bank.example/refunds"]');
  });

  it("must be sent once by a retry", async () => {
    const retried = (close) => systemOf(close, { idempotent: ["close"], case: ["close"] });
    expect(await differencesOf(retried(racing(() => post())))).toMatchObject([{ effect: refunds, actual: '""' }]);
    expect(await differencesOf(retried(racing(() => post("", { "idempotency-key": "1" }))))).toBe("holds");
    const { counterexample } = await outcomeOf(
      retried(({ db }) => db.has("closed").then((isClosed) => isClosed || db.set("closed", true).then(() => post()))),
    );
    expect(counterexample.violation.message).toContain(`one ${refunds} is missing`);
  });

  it.each(["PUT", "DELETE"])("may be repeated by a retry if it is the same %s", async (method) => {
    const retried = (send) => differencesOf(systemOf(racing(send), { idempotent: ["close"], case: ["close"] }));
    expect(await retried(() => fetch(url, { method }))).toBe("holds");
    expect(await retried(() => fetch(url, { method, body: randomUUID() }))).toHaveLength(1);
  });

  it("is in one `ignore` line with the others that differ", async () => {
    const close = racing(() => post().then(() => post("", {}, `${url}/mails`)));
    const ignore = [pathOf(refunds), pathOf(`${refunds}/mails`)];
    const { counterexample } = await outcomeOf(systemOf(close));
    expect(counterexample.violation.message).toContain(`add ignore: ["${ignore.join('", "')}"]`);
  });

  it("has an order to ignore only if the requests differ", async () => {
    const ignoredOf = async (bodies) =>
      (await outcomeOf(systemOf(always(() => post(bodies[0]).then(() => post(bodies[1])))))).operations.ignored;
    expect(await ignoredOf(["a", "a"])).toEqual([]);
    expect(await ignoredOf(["a", "b"])).toEqual([{ path: pathOf(refunds), reason: "order" }]);
  });

  it("does not make the report repeat a difference in status", async () => {
    const pay = async ({ db }) => {
      if (await db.get("paid")) return 400;
      await db.set("paid", true);
      const isSecond = await db.get("seen");
      await db.set("seen", true);
      if (isSecond) await post();
      return 200;
    };
    const { message } = (await outcomeOf(systemOf(pay))).counterexample.violation;
    expect(message).toContain("an extra POST");
    expect(message.match(/ends with 200, not 400/g)).toHaveLength(1);
  });
});

describe("the receiver's data decides", () => {
  const recording = {
    refunded: new Set(),
    fetch(address) {
      if (address.includes("/refunds")) this.refunded.add("order 1");
      return { status: 200 };
    },
  };
  const stores = { db: new Map(), http: recording };

  it("for the kinds of request that `http` records", async () => {
    const refund = () => post("", {}, `${url}/${randomUUID()}`);
    expect(await differencesOf(systemOf(racing(refund), { stores }))).toBe("holds");
    const both = () => refund().then(() => post("", {}, "https://bank.example/mails"));
    expect(await differencesOf(systemOf(racing(both), { stores }))).toMatchObject([
      { effect: "POST bank.example/mails" },
    ]);
  });

  const serve = (handle) => (world) =>
    void createServer(async (_, response) => response.end(void (await handle(world)))).listen(80);
  const shop = serve(racing(() => post("", {}, "http://bank/refunds")));
  const services = (bank, options = {}) => ({
    stores: { db: new Map() },
    nodes: { shop, bank: serve(bank) },
    operations: { close: () => post("", {}, "http://shop/close") },
    ...options,
  });

  it("for a node that makes calls, or that the final read asks", { tags: "slow" }, async () => {
    const ignore = ["bank.POST:bank/mails"];
    expect(await differencesOf(services(() => {}, { ignore }))).toMatchObject([{ ignore: "bank.POST:bank/refunds" }]);
    const stores = { db: new Map(), http };
    expect(await differencesOf(services(() => fetch(url), { stores }))).toBe("holds");
    expect(await differencesOf(services(() => {}, { finalRead: () => fetch("http://bank/") }))).toBe("holds");
  });

  it("for the requests of the operations, also in a retry", async () => {
    const retry = { nodes: { shop: serve(() => {}) }, idempotent: ["close"], case: ["close"] };
    expect(await differencesOf(services(() => {}, retry))).toBe("holds");
  });

  it.each([
    ["http", url],
    ["bank", "http://bank/refunds"],
  ])("but not for the node %s, which an operation calls as a third party", async (name, address) => {
    const options = { stores: { db: new Map() }, nodes: { [name]: serve(() => {}) } };
    const send = () => post("", {}, address);
    expect(await differencesOf(systemOf(racing(send), options))).toMatchObject([
      { effect: expect.stringMatching(/refunds$/) },
    ]);
    expect(await differencesOf(systemOf(always(send), options))).toBe("holds");
  });
});

describe("the verdict names", () => {
  it("a request for a token", async () => {
    const send = () => post("grant_type=client_credentials");
    expect(await omissionsOf(systemOf(racing(send)))).toEqual([["harmlessEffect", refunds]]);
  });

  it("the order and the headers of requests", async () => {
    const { omissions } = await outcomeOf(systemOf(always(() => post("order=1"))));
    expect(omissions).toMatchObject([{ kind: "requestOrder", subject: refunds }]);
  });

  it("a heartbeat", async () => {
    const nodes = { shop: () => void setInterval(() => post({ at: Date.now() }), 100) };
    const system = systemOf(({ db }) => db.get("closed"), { nodes, until: 2000, delays: 0 });
    expect(await omissionsOf(system)).toEqual([["repeatedEffect", refunds]]);
  });

  it.each([
    ["milliseconds", () => Date.now(), true],
    ["seconds", () => Math.floor(Date.now() / 1000), true],
    ["a date", () => new Date().toISOString(), true],
    ["base 36", () => Date.now().toString(36), true],
    ["no other number", () => 1700000000, false],
  ])("a key with the current time: %s", { tags: "slow" }, async (_, timeOf, isNamed) => {
    const close = racing(() => post("", { "Idempotency-Key": `refund_1_${timeOf()}` }));
    expect(await omissionsOf(systemOf(close))).toEqual(isNamed ? [["timeInKey", refunds]] : []);
  });

  class Mailer {
    welcome() {}
  }
  it.each([
    ["only methods", { send() {} }, "send", true],
    ["an instance", new Mailer(), "welcome", true],
    ["constant fields", { from: "shop", sendMail: () => ({ id: randomUUID() }) }, "sendMail", true],
    ["a node", () => ({ welcome() {} }), "welcome", true],
    [
      "no store that records",
      {
        isSent: false,
        send() {
          this.isSent = true;
        },
      },
      "send",
      false,
    ],
    [
      "no store that is read",
      {
        from: "shop",
        sender() {
          return this.from;
        },
      },
      "sender",
      false,
    ],
    ["no empty map", new Map(), "get", false],
    ["no node that is read", () => ({ sender: () => "shop" }), "sender", false],
  ])("a mock without data: %s", { tags: "slow" }, async (_, mailer, method, isNamed) => {
    const options = typeof mailer === "function" ? { nodes: { mailer } } : { stores: { db: new Map(), mailer } };
    const close = racing(({ mailer }) => mailer[method]());
    expect(await omissionsOf(systemOf(close, options))).toEqual(isNamed ? [["storeWithoutData", "mailer"]] : []);
  });

  it("a stand-in", async () => {
    const close = racing(({ load }) => load("nodemailer").sendMail());
    const standIns = { nodemailer: "noop" };
    expect(await omissionsOf(systemOf(close, { standIns }))).toEqual([["standInCall", "nodemailer"]]);
  });

  it("a discarded write, but only with `operations`", async () => {
    const file = join(tmpdir(), "lockstep-discarded.json");
    const close = racing(() => writeFile(file, "1"));
    expect(await omissionsOf(systemOf(close))).toEqual([["fileWrite", expect.stringContaining("discarded.json")]]);
    expect((await outcomeOf({ stores: { db: new Map() }, nodes: { close } })).omissions).toBeUndefined();
  });
});
