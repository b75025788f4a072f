// `node bench/explore-case.js BUILD NAME`: explores one system of `explore-cases.js`, and prints its figures as JSON. It has a
// process of its own, so that the figures include starting Node and the servers. It needs Linux and `npm run test:install`.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { cases } from "./explore-cases.js";
import { count } from "./measure.js";

/** The CPU seconds of a process and of all its descendants, including those that have ended. */
function cpuSeconds(pid) {
  try {
    const read = (file) => readFileSync(`/proc/${pid}/${file}`, "utf8");
    const ticks = read("stat").split(") ")[1].split(" ").slice(11, 15);
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (task) => read(`task/${task}/children`).match(/\d+/g) ?? [],
    );
    return [...ticks.map((part) => part / 100), ...children.map(cpuSeconds)].reduce((sum, part) => sum + part);
  } catch {
    // It has just ended, and counts towards its parent.
    return 0;
  }
}

const [build, name] = process.argv.slice(2);
const library = await import(pathToFileURL(join(build, "dist/index.js")));
const { verdict, statistics, operations } = await library
  .explore(await cases[name](library))
  .catch((error) => (error.verdict === "violated" ? error.result : Promise.reject(error)));
const [size, unit] = operations
  ? [operations.cases.length, "pair"]
  : statistics.schedules
    ? [statistics.schedules, "schedule"]
    : [statistics.states, "state"];
console.log(
  JSON.stringify({
    result: verdict,
    searched: `${count(size)} ${unit}${size === 1 ? "" : "s"}`,
    cpu: cpuSeconds(process.pid),
    mebibytes: process.resourceUsage().maxRSS / 1024,
  }),
);
