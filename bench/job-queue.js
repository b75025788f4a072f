// One search of a job queue with one crash: `node bench/job-queue.js QUEUE VARIANT`, or without arguments each in a process of
// its own. The figures include starting Node and the servers.
import { execFileSync } from "node:child_process";
import { explore, postgres, redis } from "../dist/index.js";
import { jobSystem, queues, variants } from "../test/clients/jobs/systems.js";
import { cpuSeconds } from "./databases.js";

const [queue, variant] = process.argv.slice(2);
if (queue === undefined)
  for (const one of Object.keys(queues))
    for (const name of Object.keys(variants))
      execFileSync(process.execPath, [import.meta.filename, one, name], { stdio: "inherit" });
else {
  const system = await jobSystem(queue, variant, { postgres: (setup) => postgres({ setup }), redis });
  const { verdict, statistics } = await explore(system).catch((error) =>
    error.verdict === "violated" ? error.outcome : Promise.reject(error),
  );
  const size = `${statistics.schedules} schedules, ${Math.round(process.resourceUsage().maxRSS / 1024)} MiB`;
  console.log(
    `${`${queue}, ${variant}`.padEnd(40)}${cpuSeconds().toFixed(2).padStart(7)} s  ${verdict.padEnd(10)}${size}`,
  );
}
