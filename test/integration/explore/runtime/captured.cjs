/** A library that keeps clocks, random sources, timers and file functions when it is loaded. */
const { randomBytes, randomUUID } = require("node:crypto");
const { writeFileSync } = require("node:fs");
const { promisify } = require("node:util");

const { now } = Date;
const { random } = Math;
const NativeDate = Date;
const later = setTimeout;
const cancel = clearTimeout;
const soon = setImmediate;
const sources = { uuid: randomUUID, elapsed: performance.now.bind(performance) };

module.exports = {
  clocks: () => [now(), new NativeDate().getTime(), sources.elapsed()],
  randoms: () => [random(), randomBytes(4).toString("hex"), sources.uuid()],
  sleep: promisify(setTimeout),
  later: (run, delay) => later(run, delay),
  cancel: (timer) => cancel(timer),
  soon: (run) => soon(run),
  write: (file) => writeFileSync(file, "text"),
};
