/** Tests the rule that a request is matched with its own action, in `compare`, `simulate` and logs of steps. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { lockstep, type Protocol, rules, simulate } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { offeredAccept, withOfferedAccept } from "../../../offered-accept.ts";
import { resultOf } from "../../../outcome.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const model = "test/integration/conformance/compare/requests.spec";
/** The code has no limit on the balance. */
const grow = ["Max"];
const initial = { status: "Open", paid: [] as number[], shipped: [] as number[], balance: 0, audited: false };
type Handlers = Record<string, (state: typeof initial, input: { id: number; amount: number }) => object | false>;

/** Each handler returns its changes. The timer `tick` runs once, if it has a handler. */
const shop = (handlers: Handlers, inputs?: readonly object[], action?: string | string[]): Protocol => ({
  model,
  grow,
  processes: {
    Shop: {
      matching: "inferred",
      ...(inputs && { inputs: () => inputs.map((input) => ({ ...input, from: "client" })) }),
      recover: (disk) => ({ ...initial, ...disk }),
      step(state, input) {
        if (input.type === "start" && handlers.tick) return { later: { type: "tick", after: 10 } };
        const store = handlers[input.type]?.(state, input);
        return store ? { state: { ...state, ...store }, store, action } : undefined;
      },
    },
  },
});

/** Only its rule shows that `ship` is a request, because no paid order is ever left to ship. */
const shipsOnPayment: Protocol = {
  model,
  processes: {
    Shop: {
      matching: "inferred",
      recover: (disk) => ({ ...initial, ...disk }),
      step: rules({
        pay: ({ state, keep }, { id }) => keep({ paid: plus(state.paid, id), shipped: plus(state.shipped, id) }),
        ship() {},
      }),
    },
  },
};

/** A deposit starts a timer of the same name, which credits the amount. */
const withDepositTimer = (timer: "repeats" | "defers"): Protocol => ({
  model,
  grow,
  processes: {
    Shop: {
      matching: "inferred",
      recover: (disk) => ({ ...initial, ...disk }),
      step(state, { type, amount, isLate }) {
        if (type !== "deposit") return undefined;
        const store = { balance: state.balance + (isLate || timer === "repeats" ? amount : 0) };
        return {
          state: { ...state, ...store },
          store,
          ...(!isLate && { later: { type, amount, isLate: true, after: 10 } }),
        };
      },
    },
  },
});

const plus = (ids: number[], id: number) => [...new Set([...ids, id])].sort();
const pay: Handlers[string] = ({ paid }, { id }) => ({ paid: plus(paid, id) });
const payAndShip: Handlers[string] = ({ paid, shipped }, { id }) => ({
  paid: plus(paid, id),
  shipped: plus(shipped, id),
});
const send: Handlers[string] = ({ status }) => status === "Open" && { status: "Sent" };
const audit = () => ({ audited: true });
const credit = [{ type: "credit", amount: 1 }];
/** No code here has all actions of the model. */
const partly = (code: Protocol, options = {}) =>
  withOfferedAccept((more) => lockstep(code, {}, { ...options, ...more }));
const flat = (text: string) => text.replace(/\s+/g, " ");
const outcomeOf = (check: Promise<unknown>) =>
  check.then(
    () => "passes",
    ({ message }) => flat(message),
  );

describe("compare", () => {
  it.each<[string, Protocol, string, string]>([
    ["skips a stage", shop({ post: send }), "begins with pack", "post: pack post"],
    [
      "skips a stage, and names its action",
      shop({ post: send }, undefined, "post"),
      "begins with pack",
      "post: pack post",
    ],
    ["goes a stage too far", shop({ pack: send }), "pack is overwritten", "pack: pack post"],
    [
      "deposits twice",
      shop({ deposit: (old, { amount }) => ({ balance: old.balance + 2 * amount }) }),
      "more than once",
      "deposit: deposit+",
    ],
    [
      "deposits too little",
      shop({ deposit: ({ balance }) => ({ balance: balance + 1 }) }),
      "deposit is undone",
      "deposit: deposit withdraw",
    ],
    [
      "adds a withdrawal",
      shop({ withdraw: (old, { amount }) => ({ balance: old.balance + amount }) }),
      "begins with deposit",
      "withdraw: deposit",
    ],
    ["ships on payment", shipsOnPayment, "ship counts as a client's request", "pay: pay ship"],
    ...["SHIP", "ship_order", "orders/ship", "shipOrder"].map((type): [string, Protocol, string, string] => [
      `pays on ${type}`,
      shop({ [type]: pay }, [{ type, id: 1 }]),
      "the request is for ship",
      `${type}: pay`,
    ]),
    ...[{ id: 1 }, 1].map((payload): [string, Protocol, string, string] => [
      `ignores the payload ${JSON.stringify(payload)}`,
      shop({ pay: () => ({ paid: [2] }) }, [{ type: "pay", payload }]),
      "another `id`",
      "pay: pay",
    ]),
    [
      "ships after a guessed action",
      shop({ buy: () => ({ paid: [1], shipped: [1] }) }, [{ type: "buy" }]),
      "ship counts",
      "buy: pay ship",
    ],
    ["takes AUDIT on a timer", shop({ AUDIT: audit, tick: audit }, [{ type: "AUDIT" }]), "audit counts", "tick: audit"],
    ["repeats a deposit on a timer", withDepositTimer("repeats"), "deposit counts", "deposit: deposit"],
    ["acts on a query", shop({ look: audit }), "look has no effect", "look: look audit"],
    [
      "serves a second request",
      shop({ audit, pack: ({ status }) => status === "Open" && { status: "Packed", audited: true } }),
      "audit counts",
      "pack: pack audit",
    ],
    ["pays on a timer", shop({ pay, tick: ({ paid }) => ({ paid: plus(paid, 1) }) }), "pay counts", "tick: pay"],
    [
      "takes a listed request on a timer",
      shop({ audit, tick: audit }, [{ type: "audit" }]),
      "audit counts",
      "tick: audit",
    ],
    [
      "doubles a request with another name",
      shop({ credit: ({ balance }) => ({ balance: balance + 2 }) }, credit),
      "another `amount`",
      "credit: deposit",
    ],
    [
      "skips a stage under another name",
      shop({ dispatch: send }, [{ type: "dispatch" }]),
      "pack is overwritten",
      "dispatch: pack post",
    ],
    ["ships under another name", shop({ buy: payAndShip }, [{ type: "buy", id: 1 }]), "ship counts", "buy: pay ship"],
    [
      "accepts an argument of another type",
      shop({ pay: () => ({ paid: [2] }) }, [{ type: "pay", id: "1" }]),
      "not of the type",
      "pay: pay",
    ],
    [
      "names actions that cancel out",
      shop({ deposit: () => ({ seen: true }) }, undefined, ["deposit", "withdraw"]),
      "is undone",
      "deposit: deposit withdraw",
    ],
  ])("rejects code that %s, unless that is declared", async (_what, code, why, declared) => {
    const sequences = [declared.split(" ")];
    for (const engine of ["tables", "interpreter"] as const) {
      const outcome = await outcomeOf(lockstep(code, {}, { engine }));
      expect(outcome).toContain(why);
      expect(outcome).toContain(`sequences: ${JSON.stringify(sequences).replaceAll(",", ", ")}`);
    }
    expect(await outcomeOf(partly({ ...code, sequences }))).toBe("passes");
  });

  it.each<[string, Protocol]>([
    ["an action that the code does not serve", shop({ pay: (...call) => ({ ...pay(...call), audited: true }) })],
    [
      "an action that `inputs` omits",
      shop({ pay: payAndShip, pack: send }, [{ type: "pay", id: 1 }, { type: "pack" }]),
    ],
    ["an action with an id that the code does not serve", shop({ pay: payAndShip })],
    ["a timer that completes a request", withDepositTimer("defers")],
    ["the failure of an action", shop({ PAY_FAILED: audit }, [{ type: "PAY_FAILED" }])],
    [
      "an argument that the node chooses",
      shop({ pay: () => ({ paid: [1] }) }, [{ type: "pay", note: 1, id: undefined }]),
    ],
    ["a timer for an action with parameters", shop({ pay, tick: ({ paid }) => ({ shipped: paid }) })],
    ["a request with another name", shop({ credit: ({ balance }) => ({ balance: balance + 1 }) }, credit)],
  ])("accepts %s", async (_what, code) => {
    expect(await outcomeOf(partly(code))).toBe("passes");
  });

  it.each<[string, Protocol]>([
    ["has `orderId` but no `id`", shop({ PAY: () => ({ paid: [2] }) }, [{ type: "PAY", orderId: 1 }])],
    ["the label `pya:`", { ...shop({ pay }), sequences: [["pya:", "pay", "ship"]] }],
  ])("warns: %s", async (text, code) => {
    expect((await resultOf(lockstep(code))).warnings).toMatchObject([
      { rule: "ignored-name", message: expect.stringContaining(text) },
      { rule: "never-exercised" },
    ]);
  });

  it.each([
    ["checkout: pack", { checkout: { status: "Packed" } }, 'inputs: () => [{ type: "checkout", from: "client" }]'],
    ["start: audit", { start: audit(), audit: audit(), pack: { status: "Packed" } }, ""],
    ["ship: pay, ship", { ship: { shipped: [1] } }, 'uncompared: ["paid"], inputs: () => [{ type: "ship", id: 1 }]'],
  ])("names the match %s in the verdict", async (match, changes, options) => {
    const folder = mkdtempSync(join(tmpdir(), "requests-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const path = join(folder, "shop.mjs");
    writeFileSync(
      path,
      `const recover = (disk) => ({ ...${JSON.stringify(initial)}, ...disk });
function step(state, { type }) {
  const store = ${JSON.stringify(changes)}[type];
  return store && { state: { ...state, ...store }, store };
}
export default { model: ${JSON.stringify(resolve(model))}, processes: { Shop: { matching: "inferred", recover, step, ${options} } } };`,
    );
    const host = { ...createFakeHost(new Map(), { columns: 300 }), ...disk };
    expect(await main(["compare", path], host)).toBe(15);
    const output = host.written.map(({ text }) => text).join("");
    expect(output).toContain(`inferred matches: ${match}`);
    expect(offeredAccept(output)).toContain("never-exercised withdraw");
  });

  it.each([
    [["pack", "Shop.post"], "passes"],
    [["pack:", "pack", "post"], "begins with pack"],
    [["pack", "post", "audit"], "begins with pack"],
    [["pack", "posd"], "did you mean `post`?"],
    [[], "a list of lists of action names"],
  ])("applies the declaration %j", async (items, outcome) => {
    expect(await outcomeOf(partly(shop({ post: send }), { sequences: [items] }))).toContain(outcome);
  });

  it("takes `--sequence` only for programs, and checks its names", async () => {
    const run = (...args: string[]) => createSession(300).run(["compare", ...args, "--sequence", "post:,pack,posd"]);
    expect((await run(model, "--run", "Shop=cat")).text).toContain("did you mean `post`?");
    expect((await run("raft")).text).toContain("`--sequence` requires `--run`");
  });
});

describe("simulate", () => {
  it.each([
    ["the model drives", {}],
    ["are validated", { contract: { any: () => undefined } }],
  ])("applies the rule to runs that %s", async (_how, rules) => {
    const code = { ...shop({ post: send }), ...rules };
    const options = { seeds: 2 };
    expect(await outcomeOf(simulate(code, options))).toContain("begins with pack");
    expect(await outcomeOf(simulate({ ...code, sequences: [["pack", "post"]] }, options))).toBe("passes");
  });
});

describe("a log of steps", () => {
  const logged = { variables: Object.keys(initial), args: true, msg: true, pre: false, faults: true, steps: true };
  const header = { trace: "lockstep/1", model: "Shop", constants: {}, nodes: ["shop"], logged, order: ["lines"] };
  const log = (event: object, fields = {}) => ({
    lines: [{ ...header, ...fields }, { node: "shop", i: 1, ...event }, { end: { shop: 1 } }],
  });
  const paysAndShips = { input: "pay", args: { id: 1 }, set: { paid: [1], shipped: [1] } };

  it.each([
    ["more than once", { input: "deposit", args: { amount: 1 }, set: { balance: 2 } }, ["deposit+"]],
    ["not of the type", { input: "deposit", args: { amount: "1" }, set: { balance: 2 } }, ["deposit"]],
    ["begins with pack", { input: "post", action: ["pack", "post"], set: { status: "Sent" } }, ["pack", "post"]],
    ["begins with audit", { input: "post", action: "audit", set: { audited: true } }, ["post:", "audit"]],
    ["the request is for post", { input: "postOrder", set: { status: "Sent" } }, ["pack", "post"]],
    ["another `id`", { input: "Pay", args: { payload: { id: 1 } }, set: { paid: [2] } }, ["pay"]],
  ])("reports: %s", async (why, event, items) => {
    const { verdict, report } = await conformResult(model, log(event));
    expect([verdict, flat(report)]).toEqual(["rejected", expect.stringContaining(why)]);
    const declared = await conformResult(model, log(event), { mapping: { sequences: [items] } });
    expect(declared.verdict).toBe("accepted");
  });

  it.each([{}, { requests: { shop: ["pay"] } }])("learns a request from another event, with %j", async (fields) => {
    const lines = [
      ...log(paysAndShips, fields).lines.slice(0, -1),
      { node: "shop", i: 2, input: "ship", args: { id: 1 } },
      { end: { shop: 2 } },
    ];
    expect(flat((await conformResult(model, { lines })).report)).toContain("ship counts");
  });

  it.each([
    ["post", "rejected"],
    [["pack", "post"], "accepted"],
  ])("maps an input to %j", async (dispatch, verdict) => {
    const lines = log({ input: "dispatch", set: { status: "Sent" } });
    expect(await conformResult(model, lines, { mapping: { events: { dispatch } } })).toMatchObject({
      verdict,
    });
  });

  it.each([
    ["`amout` but no `amount`", log({ input: "deposit", args: { amout: 1 }, set: { balance: 2 } })],
    ["did you mean `ship`?", log(paysAndShips, { requests: { shop: ["pay", "shipp"] } })],
  ])("warns: %s", async (text, lines) => {
    expect((await conformResult(model, lines)).checks.filter(({ rule }) => rule)).toMatchObject([
      { rule: "unchecked-log-data", reason: expect.stringContaining(text) },
    ]);
  });

  it("rejects a timer that repeats a request, without `requests` in the header", async () => {
    const lines = [
      ...log({ input: "deposit", args: { amount: 1 }, set: { balance: 1 } }).lines.slice(0, -1),
      { node: "shop", i: 2, input: "retry", set: { balance: 2 } },
      { end: { shop: 2 } },
    ];
    expect(flat((await conformResult(model, { lines })).report)).toContain("deposit counts");
  });

  it("applies the rule to top-level actions", async () => {
    const session = createSession(300);
    const { lines } = log(
      { input: "post", action: ["pack", "post"], set: { stage: 2 } },
      { logged: { ...logged, variables: ["stage"] } },
    );
    session.files.set(
      "top.spec",
      "model Shop\nstate stage: 0..2 = 0\naction pack { stage := 1 }\naction post when stage = 1 { stage := 2 }\n",
    );
    session.files.set("top.jsonl", lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    expect((await session.run(["conform", "top.spec", "top.jsonl"])).text).toContain("begins with pack");
  });

  it("lets the header list the requests, and names the matches of several actions", async () => {
    const session = createSession(300);
    const { lines } = log(paysAndShips, { requests: { shop: ["pay"] } });
    session.files.set("shop.jsonl", lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    const { code, text } = await session.run(["conform", model, "shop.jsonl"]);
    expect([code, text]).toEqual([0, expect.stringContaining("inferred matches: pay: pay, ship")]);
  });
});
