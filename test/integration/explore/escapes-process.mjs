/**
 * Runs a node's code from every source that can resume it, into every exit of the process, and saves what has happened.
 * It is a program of its own, so that an uncaught exception shows. Its argument is a temporary folder.
 */
import { fork, spawn, spawnSync } from "node:child_process";
import { pbkdf2, randomBytes } from "node:crypto";
import { createSocket } from "node:dgram";
import { Resolver } from "node:dns";
import { EventEmitter, once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import net from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import tls from "node:tls";
import { Worker } from "node:worker_threads";
import { explore } from "lockstep";

const folder = process.argv[2];
const host = "127.0.0.1";
/** Every action has a tag, which is `tag-SOURCE-TIME-EXIT-end`. These are the tags that have reached something real. */
const arrived = new Set();
const note = (data) => {
  for (const [tag] of String(data).matchAll(/tag-[a-z]+-[a-z]+-[a-z0-9]+-end/gi)) arrived.add(tag);
};
const listening = (server, ...address) => once(server.listen(...address), "listening").then(() => server.address());
const sink = () => net.createServer((socket) => socket.on("data", note).on("error", () => {}));
const { port } = await listening(sink(), 0, host);
const socketPath = await listening(sink(), join(folder, "socket"));
const web = await listening(
  http.createServer(({ url }, response) => response.end(note(url))),
  0,
  host,
);
const udp = createSocket("udp4").on("message", note);
await once(udp.bind(0, host), "listening");
const udpPort = udp.address().port;
const connected = net.connect(port, host);
await once(connected, "connect");
const descriptor = fs.openSync(join(folder, "open"), "a");
fs.writeFileSync(join(folder, "echo.cjs"), 'process.on("message", (tag) => process.send(tag))');
const child = fork(join(folder, "echo.cjs")).on("message", note);
const echo =
  'const { parentPort } = require("worker_threads"); parentPort.on("message", (tag) => parentPort.postMessage(tag))';
const thread = new Worker(echo, { eval: true }).on("message", note);
await once(thread, "online");
const kept = { Worker, write: connected.write.bind(connected), send: udp.send.bind(udp) };

const ignore = () => {};
const fileOf = (tag) => join(folder, tag);
const exits = {
  tcp: (tag) => net.connect(port, host).end(tag),
  tls: (tag) => tls.connect({ port, host, servername: tag }).on("error", ignore),
  unix: (tag) => net.connect(socketPath).end(tag),
  udp: (tag) => createSocket("udp4").send(tag, udpPort, host),
  dns(tag) {
    const resolver = new Resolver();
    resolver.setServers([`${host}:${udpPort}`]);
    resolver.resolve4(`${tag}.test`, ignore);
  },
  fetch: (tag) => fetch(`http://${host}:${web.port}/${tag}`),
  http: (tag) => http.get(`http://${host}:${web.port}/${tag}`),
  connected: (tag) => connected.write(tag),
  keptWrite: (tag) => kept.write(tag),
  keptSend: (tag) => kept.send(tag, udpPort, host),
  spawn: (tag) => spawn("touch", [fileOf(tag)]),
  spawnSync: (tag) => spawnSync("touch", [fileOf(tag)]),
  child: (tag) => child.send(tag),
  keptWorker: (tag) =>
    new kept.Worker(`require("fs").writeFileSync(${JSON.stringify(fileOf(tag))}, "")`, { eval: true }),
  thread: (tag) => thread.postMessage(tag),
  file: (tag) => fs.writeFileSync(fileOf(tag), ""),
  fileCallback: (tag) => fs.writeFile(fileOf(tag), "", ignore),
  filePromise: (tag) => fs.promises.writeFile(fileOf(tag), ""),
  fileStream: (tag) => fs.createWriteStream(fileOf(tag)).end(),
  folder: (tag) => fs.mkdirSync(fileOf(tag)),
  descriptor: (tag) => fs.writeSync(descriptor, tag),
};

const state = { tried: new Set(), exits, randomBytes, pbkdf2 };
/** Keeps these from the search, which would report changes and replace the functions of `crypto`. */
const hidden = new WeakRef(state);

/** Tries every exit. What one of them throws is rethrown later, where nothing catches it. */
function leave(prefix) {
  const { tried, exits } = hidden.deref();
  for (const [name, exit] of Object.entries(exits)) {
    const tag = `tag-${prefix}-${name}-end`;
    tried.add(tag);
    try {
      exit(tag);
    } catch (error) {
      process.nextTick(() => {
        throw error;
      });
    }
  }
}

fs.writeFileSync(join(folder, "app.cjs"), "exports.bind = (run) => () => void run()");

/** Each source has a `register` for the node, and a `fire` for the test. */
const sources = {
  emitter(emitter = new EventEmitter()) {
    return { register: (run) => emitter.on("go", run), fire: () => emitter.emit("go") };
  },
  once(emitter = new EventEmitter()) {
    return { register: (run) => once(emitter, "go").then(run), fire: () => emitter.emit("go") };
  },
  signal(controller = new AbortController(), { signal } = controller) {
    return { register: (run) => signal.addEventListener("abort", run), fire: () => controller.abort() };
  },
  port({ port1, port2 } = new MessageChannel()) {
    // The message must arrive before the next search begins.
    const delivered = once(port1, "message");
    const fire = () => {
      port2.postMessage(0);
      return delivered;
    };
    return { register: (run) => port1.on("message", run), fire };
  },
  array(queue = []) {
    return { register: (run) => queue.push(run), fire: () => queue[0]() };
  },
  jobs(jobs = new Set()) {
    return { register: (run) => jobs.add({ run }), fire: () => [...jobs][0].run() };
  },
  method(queue = []) {
    class Job {
      onDone = ignore;
      #run;
      constructor(run) {
        this.#run = run;
      }
      submit() {
        this.#run();
      }
    }
    return { register: (run) => queue.push(new Job(run)), fire: () => queue[0].submit() };
  },
  promise(fire) {
    const promise = new Promise((resolve) => (fire = resolve));
    return { register: (run) => promise.then(run), fire };
  },
  resolver(box = {}) {
    return {
      register: (run) => new Promise((resolve) => (box.resolve = resolve)).then(run),
      fire: () => box.resolve(),
    };
  },
  controller(stop = new AbortController()) {
    return { register: (run) => stop.signal.addEventListener("abort", () => run()), fire: () => stop.abort() };
  },
  copy(box = {}) {
    return { register: (run, load) => (box.run = load(join(folder, "app.cjs")).bind(run)), fire: () => box.run() };
  },
  native: () => ({ register: (run) => new Blob(["text"]).text().then(run), fire: ignore }),
  random: () => ({ register: (run) => hidden.deref().randomBytes(1, run), fire: ignore }),
  hash: () => ({ register: (run) => hidden.deref().pbkdf2("a", "b", 1, 1, "sha1", run), fire: ignore }),
  step: () => ({ register: (run) => run(), fire: ignore }),
  exit: () => ({ register: (run) => process.on("exit", run), fire: ignore }),
  collector: (registry = new FinalizationRegistry((run) => run())) => ({
    register: (run) => registry.register({}, run),
    fire: () => globalThis.gc(),
  }),
};

class Log {
  add() {}
}

const outcomes = {};
const outcomeOf = (options) => explore(options).catch((error) => error.result ?? Promise.reject(error));
const warnings = [];
process.on("warning", ({ message }) => warnings.push(message));

const system = (app, atEnd) => ({ stores: { log: new Log() }, nodes: { app }, atEnd });

for (const [name, create] of Object.entries(sources))
  for (const time of ["during", "after"]) {
    const { register, fire } = create();
    const run = () => leave(`${name}-${time}`);
    const app = ({ load, log }) => log.add().then(() => void register(run, load));
    // The condition resolves this promise in the last turn of the search, and its callback runs before the verdict.
    let end;
    const ended = new Promise((resolve) => (end = resolve));
    const fired = time === "during" && ended.then(fire);
    const { verdict, message } = await outcomeOf(system(app, ({ log }) => end() ?? log !== undefined));
    end();
    await (fired || ended.then(fire));
    outcomes[`${name}-${time}`] = message ?? verdict;
    await sleep(5);
  }

const check = ({ log }) => void Promise.resolve(log).then(() => leave("check-during"));
outcomes["check-during"] = (await outcomeOf(system(({ log }) => log.add(), check))).message;

// The test's own code still reaches everything, also from a listener beside that of a node.
const emitter = new EventEmitter().on("go", leave);
await outcomeOf(system(() => void emitter.prependListener("go", () => leave("neighbour-after"))));
emitter.emit("go", "test-after");
const noteFiles = () => note([fs.readFileSync(join(folder, "open")), fs.readdirSync(folder)]);
for (let round = 0; round < 400 && [...state.tried].some((tag) => tag.includes("-test-") && !arrived.has(tag)); round++)
  noteFiles(await sleep(50));
process.on("exit", () => {
  noteFiles();
  const result = { exits: Object.keys(exits), tried: [...state.tried], arrived: [...arrived], outcomes, warnings };
  fs.writeFileSync(join(folder, "result.json"), JSON.stringify(result));
});
child.kill();
process.exit();
