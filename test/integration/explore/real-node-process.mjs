// Runs one generated program as a real process. Each call has its own connection to the test, which holds the store.
import { once } from "node:events";
import { connect } from "node:net";
import { pathToFileURL } from "node:url";

const [file, port, calls] = process.argv.slice(2);
const { run } = await import(pathToFileURL(file));
const sockets = Array.from({ length: Number(calls) }, () => connect({ port, host: "127.0.0.1", noDelay: true }));
await Promise.all(sockets.map((socket) => once(socket, "connect")));
for (const socket of sockets) socket.unref();

const method = (name) => (argument) =>
  new Promise((resolve) => {
    const socket = sockets.pop().ref();
    socket.once("data", (data) => {
      socket.unref();
      resolve(JSON.parse(data));
    });
    socket.write(JSON.stringify([name, argument]));
  });

// In a search, a callback takes no time. Exit code 75 says that the machine paused one between two of its timers.
const realSetTimeout = setTimeout;
let callbackStart;
globalThis.setTimeout = (...given) => {
  callbackStart ??= performance.now();
  queueMicrotask(() => {
    callbackStart = undefined;
  });
  const timer = realSetTimeout(...given);
  if (performance.now() - callbackStart > 5) process.exitCode = 75;
  return timer;
};

// A real start may fall in any phase of the event loop.
(process.pid % 2 === 0 ? setImmediate : setTimeout)(() => run({ next: method("next"), report: method("report") }));
