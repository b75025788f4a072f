/** Each part that the user wrote ends a check as exercised, as left out by a declaration, or as a warning. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { observe } from "./cli/jobs/fake-queue.ts";
import { hostOf } from "./entry-points.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-account-"));
afterAll(() => rmSync(home, { recursive: true }));

/** Writes the files, and runs the command, in which their names and `.` stand for their paths and their folder. */
async function run(files: Record<string, string>, command: string) {
  const folder = mkdtempSync(join(home, "project-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const args = command.split(" ").map((arg) => (arg in files || arg === "." ? join(folder, arg) : arg));
  const { exit, output, errors } = await observe(args, hostOf());
  return { exit, text: (output + errors).replace(/\s+/g, " ") };
}
const result = (exit: number, text: string | RegExp = "") => ({
  exit,
  text: typeof text === "string" ? expect.stringContaining(text) : expect.stringMatching(text),
});

describe("compare", () => {
  const store = `model Store
param Erasing = True
message Put from Primary to Replica
message Clear from Primary to Replica
network fifo capacity 2 overflow block
process Primary as primary {
  volatile full: Bool = False
  ghost rounds: 0..3 = 0
  action put when not full { full := True; send Put to replica }
  action erase when Erasing and full { full := False; rounds := min(rounds + 1, 3); send Clear to replica }
}
process Replica as replica {
  volatile full: Bool = False
  on Put { full := True }
  on Clear { full := False }
}
reachable Stored: replica.full
reachable Repeated: Erasing and primary.rounds = 3
terminal when True`;
  const project = (erase: string, more = "") => ({
    "store.spec": store,
    "store.mjs": `const recover = () => ({ full: false });
      const step = ({ full }, { type }) => type === (full ? "${erase}" : "put")
        ? { state: { full: !full }, send: { type: full ? "Clear" : "Put", to: "replica" } } : undefined;
      const Replica = { recover, step: (_, { type }) => (type === "Put" || type === "Clear" ? { state: { full: type === "Put" } } : undefined) };
      export default { model: "store.spec", grow: [], processes: { Primary: { recover, step }, Replica }, ${more} };`,
  });
  const entries = '"never-exercised erase", "never-exercised on Clear", "never-exercised Repeated"';

  it("passes code that does all that the model does", async () =>
    expect(await run(project("erase"), "compare store.mjs")).toEqual(result(0, /^(?!.*never)/)));

  it("warns of the actions and claims that only the model reaches", async () =>
    expect(await run(project("delete"), "compare store.mjs")).toEqual(result(15, `accept: [${entries}],`)));

  it("lists accepted parts as left out", async () =>
    expect(await run(project("delete", `accept: [${entries}]`), "compare store.mjs")).toEqual(
      result(0, /left out .*never taken: erase, on Clear/),
    ));

  it("fails again for a part that `accept` does not name", async () =>
    expect(await run(project("delete", 'accept: ["never-exercised erase"]'), "compare store.mjs")).toEqual(
      result(15, "does less than Store; never taken: on Clear;"),
    ));

  it("does not ask for what the model cannot do with these settings", async () =>
    expect(await run(project("delete"), "compare store.mjs --set Erasing=False")).toEqual(
      result(0, "never taken: erase"),
    ));

  const searches = "searches: { small: { set: { Erasing: false } }, large: {} }";
  it.each([
    ["erase", "", 0],
    ["delete", "", 15],
    ["delete", " --search large", 0],
  ])("judges all searches together, unless some are selected: %s%s", async (erase, option, exit) =>
    expect(await run(project(erase, searches), `compare store.mjs${option}`)).toEqual(result(exit)),
  );

  it("lists, and does not fail for, what a sample has not taken", async () =>
    expect(await run(project("delete"), "simulate store.mjs --seeds 3")).toEqual(result(0, /never taken: .*erase/)));

  const pinger = (actions: string, inputs: string) => ({
    "ping.spec": `model Pinger message Ping from Node to Node network set terminal when True
      process Node as node { volatile began: Bool = False  on Ping { }  ${actions} }`,
    "ping.mjs": `const step = ({ began }, { type }) => ${inputs}.includes(type) && (began || type === "begin")
        ? { state: { began: true }, send: { type: "Ping", to: "node" } } : undefined;
      export default { model: "ping.spec", processes: { Node: { matching: "inferred", recover: () => ({ began: false }), step } } };`,
  });
  it.each([
    ['["begin", "again"]', 0, /^(?!.*never)/],
    ['["begin"]', 15, "never taken: again"],
  ])("sees a retransmission on a `network set` for the requests %s", async (inputs, exit, text) => {
    const actions = "action begin { began := True; send Ping to node } action again when began { send Ping to node }";
    expect(await run(pinger(actions, inputs), "compare ping.mjs")).toEqual(result(exit, text));
  });

  it("tells handlers apart whose guards begin alike", async () => {
    const long = "Erasing = True and Erasing != False and Erasing";
    const files = project("delete", `accept: [${entries}]`);
    files["store.spec"] = store
      .replace(
        "on Put { full := True }",
        `on Put when ${long} and not full { full := True } on Put when ${long} and full { full := False }`,
      )
      .replace("when not full { full := True; send", "{ full := True; send");
    expect(await run(files, "compare store.mjs")).toEqual(result(15, /never taken: on Put when .*… #2/));
  });

  it("has the warning in JSON", async () => {
    const { text } = await run(project("delete"), "compare store.mjs --json");
    expect(JSON.parse(text).lockstep).toMatchObject({
      verdict: "inconclusive",
      warnings: [{ rule: "never-exercised" }],
    });
  });
});

describe("explore", () => {
  const scenario = (node: string, more = "") => ({
    "app.mjs": `import { randomInt } from "node:crypto";
      import assert from "node:assert";
      export default { stores: { db: new Map() }, nodes: { app: async ({ db }) => { ${node} } },
        atEnd: ({ db }) => db.has("k"), ${more} };`,
  });
  const save = 'await db.set("k", 1);';
  const timeout = `const timer = setTimeout(() => db.get("k"), 5000); ${save} clearTimeout(timer);`;
  const heartbeat = `const timer = setInterval(() => {}, 5000); await db.get("k"); ${save} clearInterval(timer);`;
  const sweeper = `setTimeout(() => db.get("k"), 1000).unref(); ${save} return { stop() {} };`;
  const listener = `process.on("SIGINT", () => {}); process.on("SIGTERM", () => {}); ${save}`;

  const debounce = `${save} clearTimeout(setTimeout(() => {}, 300));`;
  const lostRace = `await Promise.race([db.set("k", 1), new Promise((done) => setTimeout(done, 5000))]);`;

  it.each([
    [lostRace, "", 15, "never fired during its call: 5,000 ms timer"],
    [debounce, "", 15, "always clears it"],
    [debounce, "faults: { late: 0 }, until: 1000", 15, "always clears it"],
    [`${debounce}\n${debounce}`, 'accept: ["never-exercised 300 ms timer in app.mjs"]', 15, "300 ms timer #2"],
    [`randomInt(10); ${debounce}`, "", 15, 'timer in app.mjs", "one sequence of crypto.randomInt"]'],
    [timeout, "", 15, "never fired: 5,000 ms timer at"],
    [timeout, "faults: { late: 0 }", 0, "never fired: 5,000 ms timer in app.mjs"],
    [timeout, "faults: { late: 1 }", 0, /^(?!.*never)/],
    [timeout, "seeds: 3", 0, "never fired"],
    [heartbeat, "", 15, "never fired"],
    [heartbeat, "faults: { late: 1 }, until: 6000", 0, /^(?!.*never)/],
    [sweeper, "faults: { late: 0 }", 15, "set `until` beyond it"],
    [sweeper, "until: 2000", 0, /^(?!.*never)/],
    [sweeper, 'accept: ["never-exercised 1,000 ms timer in app.mjs"]', 0, "never fired"],
    [`await new Promise((done) => setTimeout(done, 50)); ${save}`, "", 0, /^(?!.*never)/],
    [listener, 'accept: ["never-exercised SIGINT listener in app.mjs"]', 15, "warning: never called: SIGTERM listener"],
    [`randomInt(10); ${save}`, "", 15, "one sequence of crypto.randomInt"],
    [`crypto.randomUUID(); ${save}`, "", 0, ""],
  ])("accounts for %s with { %s }", async (node, more, exit, text) =>
    expect(await run(scenario(node, more), "explore app.mjs")).toEqual(result(exit, text)),
  );

  it("does not ask for the timers of a package", async () => {
    const files = scenario(`const stop = (await import("watchdog")).start(); ${save} stop();`);
    const watchdog = "exports.start = () => clearTimeout.bind(null, setTimeout(() => {}, 5000));";
    expect(await run({ ...files, "node_modules/watchdog/index.js": watchdog }, "explore app.mjs")).toEqual(result(0));
  });

  it("names the actions that it cannot tell apart", async () => {
    const model = "model Key\nstate set: Bool = False\naction put { set := True }\naction restore { set := True }";
    const files = { ...scenario(save, 'model: "key.spec", as: ({ db }) => ({ set: db.has("k") })'), "key.spec": model };
    expect(await run(files, "explore app.mjs")).toEqual(result(0, "which of put, restore the code takes"));
  });

  it.each([
    ["True", 15],
    ["False", 0],
  ])("asks for each action that the model can take: Erasing = %s", async (erasing, exit) => {
    const model = `model Key\nparam Erasing = ${erasing}\nstate set: Bool = False\naction put { set := True }
      action erase when Erasing and set { set := False }`;
    const files = { ...scenario(save, 'model: "key.spec", as: ({ db }) => ({ set: db.has("k") })'), "key.spec": model };
    expect(await run(files, "explore app.mjs")).toEqual(result(exit, "never taken: erase"));
  });

  it.each([
    ['({ db }) => db.get("other") && assert.ok(false)', 12],
    ['({ db }) => assert.ok(db.has("k"))', 12],
    ['({ db }) => { if (db.has("other")) return true; }', 12],
    ['({ db }) => { assert.ok(db.has("k")); }', 0],
    ['({ db }) => { if (db.has("other")) return; [1].forEach((one) => one); }', 0],
  ])("lets `undefined` pass only from a condition without any value: %s", async (condition, exit) =>
    expect(
      await run(scenario(save, `always: () => true, ...{ always: undefined, atEnd: ${condition} }`), "explore app.mjs"),
    ).toEqual(result(exit, exit ? "put the body in braces" : "")),
  );
});

describe("check", () => {
  const door = `model Door
param Locks = 0
state open: Bool = False
state locked: 0..1 = 0
action toggle when locked = 0 { open := not open }
action lock when not open and locked < Locks { locked += 1 }
action unlock when locked > 0 { locked -= 1 }
invariant Shut: locked > 0 => not open
check default { } expect holds
`;
  const locking = `${door}check locking { Locks = 1 } expect holds`;

  it("warns of a vacuous property in a narrowed run, unless another configuration applies it", async () => {
    expect(await run({ "door.spec": door }, "door.spec --only Shut")).toEqual(result(15, "Shut holds vacuously"));
    expect(await run({ "door.spec": locking }, "door.spec --only Shut")).toEqual(result(0, "Shut: vacuous"));
  });

  it("never counts a vacuous property as checked", async () => {
    const [{ checks, notChecked, summary }] = JSON.parse(
      (await run({ "door.spec": locking }, "door.spec --json")).text,
    ).results;
    expect(JSON.stringify([checks, summary.checked])).not.toContain("Shut");
    expect(notChecked).toContainEqual(expect.objectContaining({ name: "invariant Shut" }));
  });

  it.each([
    ["invariant Also: not open or locked = 0", 0],
    ["state rung: Bool = False\naction ring { rung := True }", 0],
    ["replace param Locks = 1\nreplace action toggle when open { open := False }", 15],
    [
      'replace param Locks = 1\nreplace action lock when open and not open { locked := 1 }\nremove Shut because "no lock"',
      15,
    ],
    ["action force when open and not open { open := False }", 15],
  ])("warns a variant only of what its base uses: %s", async (edit, exit) => {
    const files = { "door.spec": locking, "mine.spec": `use "door.spec"\nmodel Mine from Door\n${edit}` };
    expect(await run(files, "mine.spec")).toEqual(result(exit));
  });

  it("gives the search for a use one budget, which `--all` does not have", async () => {
    const counter = `model Counter\nparam Top = 2\nstate n: 0..Top = 0\naction add when n < Top { n += 1 }
      action reset when n = 1500000 { n := 0 }\nterminal when True
      check default { } expect holds\ncheck large { Top = 1500000 } expect holds`;
    expect(await run({ "c.spec": counter }, "c.spec")).toEqual(result(15, "`--all` decides"));
    expect(await run({ "c.spec": counter }, "c.spec --all")).toEqual(result(0));
  });

  it("checks a model without a setting that only another has, and refuses one that none has", async () => {
    const files = {
      "door.spec": locking,
      "bad.spec": "model Bad\nstate n: 0..2 = 0\naction add { n := 2 }\ninvariant Low: n < 2",
    };
    expect(await run(files, ". --set Locks=1")).toEqual(result(12, /repeat it: check \S+bad\.spec ✓/));
    expect(await run(files, ". --set Lockz=1")).toEqual(result(151, "unknown parameter"));
  });

  it.each([
    ["", 150],
    ["on Stop { }", 0],
    ["action halt when sent(Stop) { busy := False }", 0],
  ])("needs a handler or a `sent` for a message on a `network set`: %s", async (code, exit) => {
    const model = `model Jobs\nmessage Stop from Boss to Worker\nnetwork set\nprocess Boss as boss { action stop { send Stop to worker } }
      process Worker as worker { durable busy: Bool = True  ${code} }\nterminal when True`;
    expect(await run({ "jobs.spec": model }, "jobs.spec")).toEqual(result(exit, exit ? "unhandled-message" : ""));
  });
});

describe("components", () => {
  const pool = (claim: string) => `model Pool
state open: 0..2 = 0
process User as user {
  durable paid: Bool = False
  action connect when open < 2 { open += 1 }
  action retry when not paid { paid := True }
}
${claim}
terminal when True`;
  const service = (claim: string, own = "", binding = "") => ({
    "pool.spec": pool(claim),
    "service.spec": `use "pool.spec"\nmodel Service\ninclude Pool as Db ${binding}\n${own}\nterminal when True`,
  });

  it.each([
    ["property Few: always open < 2", 13, "Db.Few"],
    ["property Stays: always (open = 1 => always open = 1)", 13, "Db.Stays"],
    ["property Never: not eventually open = 2", 13, "Db.Never"],
    ["fair weak User\nproperty Fills: eventually open = 2", 0, "Db.Fills: checked only with the component alone"],
    ["reachable Full: open = 2", 0, "Db.Full: checked only with the component alone"],
    ["fault restart { total: 1 }", 15, "omitted-fault"],
  ])("brings or lists %s", async (claim, exit, text) =>
    expect(await run(service(claim), "service.spec")).toEqual(result(exit, text)),
  );

  it("takes `total: 0` as the declaration of an omitted fault", async () =>
    expect(await run(service("fault restart { total: 1 }", "fault restart { total: 0 }"), "service.spec")).toEqual(
      result(0),
    ));

  it("warns of a safety claim that `with` makes invalid", async () => {
    const own = "process Clerk as clerk { durable busy: Bool = False  action work { busy := True } }";
    const files = service("property Unpaid: always not user.paid", own, "with { User = Clerk }");
    expect(await run(files, "service.spec")).toEqual(result(15, "omitted-claim"));
  });

  it("lists what a component has removed", async () => {
    const files = service("invariant Few: open < 2");
    files["service.spec"] = `use "pool.spec"\nmodel Loose from Pool\nremove Few because "two are fine"
      model Service\ninclude Loose as Db\nterminal when True`;
    expect(await run(files, "service.spec --model Service")).toEqual(
      result(0, "Db.Few of Pool (removed): two are fine"),
    );
  });

  it.each([
    ["action retry { }\nfair weak retry", 13],
    ["fair weak retry", 150],
    ["fair weak Db.User.retry", 0],
  ])("never lets a plain name mean a component's action: %s", async (own, exit) =>
    expect(await run(service("", `${own}\nproperty Paid: eventually Db.user.paid`), "service.spec")).toEqual(
      result(exit),
    ),
  );

  it.each([
    ["send Cell.Put to Cell.server", 0],
    ["send Cell.Get to Cell.server", 150],
  ])("needs a handler only for the reply to an operation in use: %s", async (send, exit) => {
    const model = `model Store\nmessage Put from Caller to Server\nmessage Get from Caller to Server\nmessage Got from Server to Caller
      network unordered capacity 1 overflow block\nprocess Server as server { on Put { }  on Get { reply Got } }
      process Caller as caller { action put { send Put to server }  action get { send Get to server }  on Got { } }
      model App\ninclude Store as Cell with { Caller = Client }\nprocess Client as client { action use { ${send} } }`;
    expect(await run({ "app.spec": model }, "app.spec --model App")).toEqual(
      result(exit, exit ? "no handler" : "never received"),
    );
  });

  it.each([
    ["", 15],
    ["check three { Clients = 3 } expect holds", 0],
    ["check sizes for Clients in 2..3 { } expect holds", 0],
    ["proof default { }", 0],
    ["proof default { Clients = 2 }", 15],
    ["check three { Clients = 3 } checks deadlock expect holds\ncheck default { } expect holds", 15],
  ])("needs a check of the implementation at the system's sizes: %s", async (added, exit) => {
    const text = (name: string, more: string) => `model ${name}\nparam Clients = 2
      message Ask from Client to Server\nmessage Ok from Server to Client\nnetwork set
      process Server as server { on Ask { reply Ok } }\nprocess Client as c[1..Clients] { action ask { send Ask to server } }
      terminal when True\n${more}\n`;
    const system = `model Desk\ninclude Service as S with { Client = Clerk }
      process Clerk as k[1..3] { action ask { send S.Ask to S.server } }\nterminal when True`;
    const files = { "desk.spec": text("Service", "") + text("Real", `refines Service with { }\n${added}`) + system };
    expect(await run(files, "desk.spec --model Desk")).toEqual(
      result(exit, exit ? "{ Clients = 3 } expect holds" : ""),
    );
  });
});

describe("conform", () => {
  const order =
    "model Order\nstate s: New | Paid | Sent = New\naction pay when s = New { s := Paid }\naction ship when s = Paid { s := Sent }";
  const linesOf = (...events: object[]) => events.map((one) => `${JSON.stringify(one)}\n`).join("");
  const conform = (model: string, log: string, mapping: string) =>
    run(
      { "m.spec": model, "run.jsonl": log, "map.mjs": `export default { read: (line) => line, ${mapping} };` },
      "conform m.spec run.jsonl --map map.mjs",
    );

  it.each([
    [0, 12],
    [1, 0],
  ])("keeps the order of lines with equal times only with `lag: 0`: %d", async (lag, exit) => {
    const log = linesOf(...["ship", "pay"].map((action) => ({ key: "A", time: 1767261600104, action })));
    expect(await conform(order, log, `lag: ${lag}`)).toEqual(
      result(exit, exit ? "With `lag: 1`" : "needed reordering"),
    );
  });

  it("rejects a log that fails at one event for every size tried", async () => {
    const seats = `model Seats\nparam Rows = 2\nstate free: Set<1..Rows> = 1..Rows
      action sell(seat in 1..Rows) when seat in free { remove seat from free }`;
    const sale = { action: "sell", args: { seat: 12 } };
    expect(await conform(seats, linesOf(sale, sale), 'grow: ["Rows"]')).toEqual(
      result(12, /run.jsonl:2.*if the exact value matters/),
    );
  });

  it("reads a component's cases by their plain names", async () => {
    const files = {
      "order.spec": order,
      "shop.spec": 'use "order.spec"\nmodel Shop\ninclude Order as O',
      "run.jsonl": linesOf({ action: "O.pay", set: { "O.s": "Paid" } }),
      "map.mjs": "export default { read: (line) => line };",
    };
    expect(await run(files, "conform shop.spec run.jsonl --map map.mjs")).toEqual(result(0));
  });
});
