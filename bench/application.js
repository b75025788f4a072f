// One search of a whole application with one delay, for `databases.js`. It has a process of its own, so that the figures
// include starting Node and the server, and compiling the application.
import { explore, postgres } from "../dist/index.js";
import { applications, setup, ticketSystem } from "../test/clients/tickets/system.js";
import { cpuSeconds } from "./databases.js";

const [name, variant] = process.argv.slice(2);
const system = ticketSystem(await postgres({ setup }), applications[name], variant === "locked");
const { verdict, statistics } = await explore({ ...system, delays: 1 }).catch((error) =>
  error.verdict === "violated" ? error.outcome : Promise.reject(error),
);
const size = `${statistics.schedules} schedules, ${Math.round(process.resourceUsage().maxRSS / 1024)} MiB`;
console.log(
  `${`5 requests, ${name}, ${variant}`.padEnd(56)}${cpuSeconds().toFixed(2).padStart(7)} s  ${verdict.padEnd(10)}${size}`,
);
