/** Another input can overtake a short wait, in every kind of search, and a wait that nothing can overtake is no step. */
import { randomBytes, randomFill, randomInt } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer, get } from "node:http";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const waits = {
  randomBytes: () => promisify(randomBytes)(8),
  randomFill: () => promisify(randomFill)(Buffer.alloc(8)),
  randomInt: () => new Promise((resolve) => randomInt(10, resolve)),
  "iterating over a body": (request) => text(request),
  "listening to a body": (request) => new Promise((resolve) => request.on("data", () => {}).on("end", resolve)),
  "reading a body": (request) =>
    new Promise((resolve) => request.on("readable", () => request.read()).on("end", resolve)),
};

const post = async (_, name) => (await fetch("http://app/", { method: "POST", body: name })).text();

/** The first request gets the prize. Unless `isSafe`, it tests before `wait` and takes after it. */
const claims = (wait, isSafe = false, prepare = (_request): unknown => undefined) => ({
  nodes: {
    app() {
      let isTaken = false;
      createServer(async (request, response) => {
        const source = (await prepare(request)) ?? request;
        const wasTaken = isTaken;
        await wait(source);
        response.end(String(isSafe ? isTaken : wasTaken));
        isTaken = true;
      }).listen(80);
    },
    ann: post,
    bob: post,
  },
  atEnd: ({ ann, bob }) => ann !== bob,
});

const tasksOf = ({ steps }) => steps.flatMap(({ event }) => event.task ?? []);
const kindsOf = ({ omissions = [] }) => omissions.map(({ kind }) => kind);

const cases = [
  ...Object.keys(waits).map((name) => [name, {}] as const),
  ["randomBytes", { delays: 1 }],
  ["listening to a body", { seeds: 20 }],
] as const;

it.each(cases)("lets another request run during %s: %j", async (name, search) => {
  const wait = waits[name];
  const found = await counterexampleOf({ ...claims(wait), ...search });
  expect(tasksOf(found)).toHaveLength(1);
  expect(found.replay.format).toBe("lockstep/explore/5");
  expect((await counterexampleOf({ ...claims(wait), replay: found.replay })).steps).toEqual(found.steps);
  expect(
    await outcomeOf({ ...claims(wait, true), ...search, accept: ["one sequence of crypto.randomInt"] }),
  ).toMatchObject({ verdict: "holds" });
});

it("is found by `operations`", { tags: "slow" }, async () => {
  const send = async () => ({ status: (await post(null, "x")) === "true" ? 409 : 201 });
  const system = (isSafe) => ({
    nodes: { app: claims(text, isSafe).nodes.app },
    operations: { claim: send },
    bodies: true,
  });
  expect(await outcomeOf(system(false))).toMatchObject({ verdict: "violated" });
  expect(await outcomeOf(system(true))).toMatchObject({ verdict: "holds" });
});

it.each([
  ["fetch", () => fetch("http://api/"), (response) => response.text()],
  ["node:http", () => new Promise((resolve) => get("http://api/", resolve)), text],
])("lets another request run while %s reads a response of the store `http`", async (_, send, read) => {
  const stores = { http: { fetch: () => "token" } };
  expect(tasksOf(await counterexampleOf({ ...claims(read, false, send), stores }))).toEqual(["reading a body"]);
  expect(await outcomeOf({ ...claims(read, true, send), stores })).toMatchObject({ verdict: "holds" });
});

it("lets an immediate overtake a wait, and a timer only with `late`", async () => {
  const race = (rival) => ({ nodes: { app: () => Promise.race([waits.randomBytes().then(() => "wait"), rival()]) } });
  const winners = (system) => endsOf(system, ({ app }) => app);
  const timer = race(() => sleep(100).then(() => "rival"));
  const both = ['"rival"', '"wait"'];
  expect(await winners(race(() => new Promise((resolve) => setImmediate(resolve, "rival"))))).toEqual(both);
  expect(await winners(timer)).toEqual(['"wait"']);
  expect(await winners({ ...timer, faults: { late: 1 } })).toEqual(both);
});

it.each([
  [{}, ["false"]],
  [{ late: 1 }, ["false", "true"]],
  [{ pause: 1 }, ["false", "true"]],
])("lets a node that sleeps overtake a wait with %j", async (faults, ends) => {
  const app = () => {
    let isBusy = false;
    setTimeout(async () => {
      isBusy = true;
      await waits.randomBytes();
      isBusy = false;
    }, 5);
    return { isBusy: () => isBusy };
  };
  const rival = async ({ app }) => {
    await app.isBusy();
    await sleep(10);
    return app.isBusy();
  };
  expect(await endsOf({ nodes: { app, rival }, faults }, ({ rival }) => rival)).toEqual(ends);
});

it("lets two waits of one step end in either order", async () => {
  const app = () => Promise.race(["first", "second"].map((name) => waits.randomBytes().then(() => name)));
  expect(await endsOf({ nodes: { app } }, ({ app }) => app)).toEqual(['"first"', '"second"']);
});

it("adds no state where nothing else can arrive", async () => {
  const statistics = async (wait) => {
    const { app, ann } = claims(wait).nodes;
    return (await outcomeOf({ nodes: { app, ann }, atEnd: ({ ann }) => ann === "false", delays: 2 })).statistics;
  };
  const { states, nodeStates } = await statistics(() => {});
  expect(states).toBeGreaterThan(0);
  expect(await statistics(text)).toMatchObject({ states, nodeStates });
});

it("shows no slow wait in a failure that needs none", async () => {
  for (const search of [{}, { delays: 1 }, { seeds: 20 }]) {
    const found = await counterexampleOf({ ...claims(text, true), atEnd: ({ ann }) => ann === "false", ...search });
    expect(tasksOf(found)).toEqual([]);
  }
});

it("delivers a slow body before the end of its connection", async () => {
  const { app, ann } = claims(text, true).nodes;
  const client = () => ann(null, "x").catch(() => "failed");
  const outcome = await outcomeOf({ nodes: { app, ann: client, bob: client }, faults: { fail: 1 }, delays: 2 });
  expect(outcome).toMatchObject({ verdict: "holds" });
});

it("names the bound if a system is too large for slow waits in every order", { tags: "slow" }, async () => {
  expect(kindsOf(await outcomeOf(claims(text, true)))).toEqual([]);
  const count = async ({ log }, name) => {
    for (let at = 0; at < 5; at++) await log.add(name);
  };
  const large = (isSafe) => {
    const { nodes, atEnd } = claims(text, isSafe);
    return { stores: { log: new Log() }, nodes: { ...nodes, one: count, two: count }, atEnd };
  };
  expect(kindsOf(await outcomeOf(large(true)))).toEqual(["slowWait"]);
  expect(tasksOf(await counterexampleOf(large(false)))).toEqual(["reading a body"]);
});

it("replays a saved failure with a slow wait", async () => {
  const replay = JSON.parse(readFileSync("test/compat/fixtures/fca27e01/explore-format/slow-wait.json", "utf8"));
  expect((await counterexampleOf({ ...claims(text), replay })).replay).toEqual(replay);
});
