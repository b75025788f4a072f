/** What an instance leaves in an emitter or in a function of Node neither keeps it, nor runs in another one's steps. */
// @module-tag node

import { AsyncResource, createHook } from "node:async_hooks";
import cluster from "node:cluster";
import diagnostics from "node:diagnostics_channel";
import { EventEmitter, getEventListeners, on, once } from "node:events";
import http from "node:http";
import https from "node:https";
import { createRequire } from "node:module";
import { PassThrough } from "node:stream";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import { endsOf, outcomeOf, sleep } from "../../../unit/explore/outcomes.ts";
import { project } from "../project.ts";
import { saveReflect } from "../reflect.ts";

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc");
const stores = { log: new Set() };

const ofProcess = [
  ["`cluster`", cluster],
  ["`process`", process],
  ["`process.stdout`", process.stdout],
  ["`process.stderr`", process.stderr],
  ["`process.stdin`", process.stdin],
  ["the HTTP agent", http.globalAgent],
  ["the HTTPS agent", https.globalAgent],
] as const;
const emitting = (emitter, key = "on") => [(hear) => emitter[key]("note", hear), () => emitter.emit("note")];
const dispatching = (target, options?) => [
  (hear) => target.addEventListener("note", hear, options),
  () => target.dispatchEvent(new Event("note")),
];
const publishing = (subscribe) => [subscribe, () => diagnostics.channel("tracing:note:start").publish({})];
const hooking = [
  (hear) => createHook({ init: (_, type) => type === "Note" && hear() }).enable(),
  () => new AsyncResource("Note"),
];
const ways = ["addListener", "prependListener", "once", "prependOnceListener"];

/** Each row has a function that adds a listener, one that emits its event, and how many of two events arrive. */
const own = [
  ...ofProcess.map(([name, emitter]) => [name, ...emitting(emitter), 2]),
  ...ways.map((key) => [`\`cluster.${key}\``, ...emitting(cluster, key), /once/i.test(key) ? 1 : 2]),
  ["`events.once`", (hear) => once(cluster, "note").then(hear), () => cluster.emit("note"), 1],
  ["`events.on`", (hear) => on(cluster, "note").next().then(hear), () => cluster.emit("note"), 1],
  ["a removed listener", (hear) => cluster.on("note", hear).off("note", hear), () => cluster.emit("note"), 0],
  ["a pipe", (hear) => new PassThrough().on("note", hear).pipe(process.stdout), () => {}, 0],
  ["`performance`", ...dispatching(performance), 2],
  ["`performance`, once", ...dispatching(performance, { once: true, capture: true }), 1],
  ["`subscribe`", ...publishing((hear) => diagnostics.subscribe("tracing:note:start", hear)), 2],
  ["an async hook", ...hooking, 2],
  ["a tracing channel", ...publishing((start) => diagnostics.tracingChannel("note").subscribe({ start })), 2],
];

/** Runs a search, and expects that at most one instance of each node remains. */
async function freeing<Result>(search: (keep: (state: object) => void) => Promise<Result>): Promise<Result> {
  const instances: WeakRef<object>[] = [];
  const result = await search((state) => void instances.push(new WeakRef(state)));
  await sleep(0);
  collect();
  expect(instances.length).toBeGreaterThan(5);
  expect(instances.filter((state) => state.deref()).length).toBeLessThanOrEqual(2);
  return result;
}

const listening = (keep, listen, emit) =>
  async function node({ log }) {
    const state = { heard: 0 };
    keep(state);
    listen(() => void state.heard++);
    emit(await log.add(1));
    emit(await log.add(2));
    return state.heard;
  };

it.each(own)("each instance has its own listeners: %s", { tags: "slow" }, async (_, listen, emit, count) => {
  const ends = await freeing((keep) => {
    const node = listening(keep, listen, emit);
    return endsOf({ stores, nodes: { a: node, b: node } }, ({ a, b }) => [a, b]);
  });
  expect(ends).toEqual([`[${count},${count}]`]);
  expect(ofProcess.map(([, emitter]) => emitter.listenerCount("note"))).toEqual(ofProcess.map(() => 0));
  expect(diagnostics.hasSubscribers("tracing:note:start")).toBe(false);
});

it.each([
  ["an emitter", new EventEmitter(), "on"],
  ["an emitter, for one event", new EventEmitter(), "prependOnceListener"],
  ["an event target", new EventTarget(), "addEventListener"],
  ["a signal", new AbortController().signal, "addEventListener"],
])("frees the instances that listen on an object of the test: %s", { tags: "slow" }, async (_, target, key) => {
  await freeing(async (keep) => {
    const node = listening(keep, emitting(target, key)[0], () => {});
    expect(await outcomeOf({ stores, nodes: { a: node, b: node } })).toMatchObject({ cause: "sharedState" });
    expect(getEventListeners(target, "note")).toHaveLength(2);
  });
});

it.each([
  ["a shared package", { share: ["bus"] }],
  ["a stand-in", { standIns: { bus: { events: new EventEmitter() } } }],
])(
  "frees the instances that listen on an emitter of %s, which is shared state",
  { tags: "slow" },
  async (_, options) => {
    const file = project({
      "app.cjs": 'exports.listen = (hear) => require("bus").events.on("note", hear)',
      "node_modules/bus/index.js": 'exports.events = new (require("node:events"))()',
    });
    const outcome = await freeing((keep) => {
      const node = (handles) => listening(keep, handles.load(file).listen, () => {})(handles);
      return outcomeOf({ stores, nodes: { a: node, b: node }, ...options });
    });
    expect(outcome).toMatchObject({ verdict: "inconclusive", cause: "sharedState" });
  },
);

it("runs no listener of an earlier instance, and keeps the test's own", async () => {
  const [emitter, heard, ofTest] = [new EventEmitter(), [] as boolean[], () => {}];
  emitter.on("note", ofTest);
  async function app({ log }) {
    const self = {};
    emitter.emit("note", self);
    await log.add(1);
    emitter.on("note", (sender) => heard.push(sender === self));
    await log.add(2);
    emitter.emit("note", self);
  }
  await outcomeOf({ stores, nodes: { app }, faults: { crash: 1 } });
  expect(new Set(heard)).toEqual(new Set([true]));
  expect(emitter.listeners("note")).toEqual([ofTest, expect.any(Function)]);
});

it.each([
  ["an emitter", ...emitting(new EventEmitter())],
  ["an event target", ...dispatching(new EventTarget())],
])("does not pass if one node sends an event to another through %s", async (_, listen, emit) => {
  const heard: number[] = [];
  const a = () => void listen(() => heard.push(1));
  const outcome = await outcomeOf({ stores, nodes: { a, b: ({ log }) => log.add(1).then(emit) } });
  expect(outcome.message ?? outcome.reason).toMatch(
    /node b emits an event to a listener of node a|nodes write and read/,
  );
  expect(heard).toEqual([]);
});

it.each([
  ["`process.cwd`", "process", "cwd"],
  ["`console.debug`", "console", "debug"],
  ["`http.get`", 'require("node:http")', "get"],
  ["`fs.lchmod`, which may be undefined", 'require("node:fs")', "lchmod"],
  ["`Error.prepareStackTrace`", "Error", "prepareStackTrace"],
])("each instance has its own wrapper of %s", { tags: "slow" }, async (_, owner, key) => {
  const real = new Function("require", `return ${owner}`)(createRequire(import.meta.url));
  const before = real[key];
  onTestFinished(() => void Reflect.set(real, key, before));
  const file = project({
    "app.cjs": `const [owner, key] = [${owner}, "${key}"], inner = owner[key];
      owner[key] = (...given) => (given[0] === "note" ? exports.hear() : inner?.(...given));
      exports.listen = (hear) => (exports.hear = hear);
      exports.emit = () => owner[key]("note");`,
  });
  const ends = await freeing((keep) => {
    const node = (handles) => listening(keep, handles.load(file).listen, handles.load(file).emit)(handles);
    return endsOf({ stores, nodes: { a: node, b: node } }, ({ a, b }) => [a, b]);
  });
  expect(ends).toEqual(["[2,2]"]);
});

it.each([
  ["graceful-fs", 'require("graceful-fs")'],
  ["reflect-metadata", 'require("reflect-metadata"); Reflect.defineMetadata("key", exports, class {})'],
])("frees the instances that load %s", { tags: "slow" }, async (name, text) => {
  const file = project({
    "app.cjs": `${text}; exports.listen = (hear) => (exports.hear = hear)`,
    // As in reflect-metadata, every copy joins one registry.
    "node_modules/reflect-metadata/index.js":
      "const data = new WeakMap(); (Reflect.providers ??= []).push(() => module); Reflect.defineMetadata = (_, value, target) => data.set(target, value)",
  });
  onTestFinished(saveReflect());
  const standIns = name === "graceful-fs" ? { [name]: createRequire(import.meta.url).resolve(name) } : {};
  const outcome = await freeing((keep) => {
    const node = (handles) => listening(keep, handles.load(file).listen, () => {})(handles);
    return outcomeOf({ stores, nodes: { a: node, b: node }, standIns });
  });
  expect(outcome.verdict).toBe("holds");
});
