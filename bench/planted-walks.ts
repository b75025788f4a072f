/**
 * `npm run walks -- [SECONDS] [PROTOCOL…]`: looks for each bundled planted bug with both kinds of model-driven walk, for
 * the same CPU time. The protocols lose their workloads and rules, so that the model drives their runs.
 */
import { resolve } from "node:path";
import { runInNewContext } from "node:vm";
import type { Protocol } from "lockstep";
import { seedAfter } from "../src/conformance/simulation/index.ts";
import { loadEdited } from "../test/fuzz/mutation/load.ts";
import { simulatorOf } from "../test/unit/conformance/simulation/simulators.ts";
import { subjects } from "../test/unit/protocols/subjects.ts";

const [seconds = "1", ...names] = process.argv.slice(2);

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Whether a walk fails in time, with the seeds that start at `from`. A step that takes far longer is terminated. */
function fails(protocol: Protocol, from: number): boolean {
  try {
    const timeout = Math.ceil(Number(seconds) * 4000);
    return runInNewContext("walk()", { walk: () => walkUntilFailure(protocol, from) }, { timeout });
  } catch (problem) {
    if (Object(problem).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT")
      console.log(`  error with seeds from ${from}: ${problem}`);
    return false;
  }
}

function walkUntilFailure(protocol: Protocol, from: number): boolean {
  const { workload, goal, properties, timing, object, linearizable, contract, output, requests, ...bare } = protocol;
  const simulator = simulatorOf(bare);
  const end = cpuSeconds() + Number(seconds);
  for (let count = 0; ; count++) {
    const walk = simulator.start(seedAfter(from, count));
    let step = walk.next();
    for (; !step.done; step = walk.next()) if (cpuSeconds() > end) return false;
    if (step.value.violation) return true;
  }
}

const totals = { bugs: 0, all: 0, first: 0 };
for (const [name, { bugs }] of Object.entries(subjects)) {
  if (names.length > 0 && !names.includes(name)) continue;
  console.log(name);
  const correct = await loadEdited(resolve("."), name, []);
  const failing = [1, -1].filter((from) => fails(correct, from));
  if (failing.length > 0) {
    console.log(`  left out: it fails without a bug, from the seeds ${failing.join(" and ")}`);
    continue;
  }
  for (const [what, { edits = [], processes }] of Object.entries(bugs)) {
    const edited = await loadEdited(resolve("."), name, edits);
    const wrong = { ...edited, processes: { ...edited.processes, ...processes } };
    const [all, first] = [fails(wrong, 1), fails(wrong, -1)];
    totals.bugs++;
    totals.all += Number(all);
    totals.first += Number(first);
    if (all !== first) console.log(`  ${first ? "gained" : "lost"}: ${what}`);
  }
}
console.log(`Of ${totals.bugs} bugs, seeds from 1 find ${totals.all}, and seeds from -1 find ${totals.first}.`);
