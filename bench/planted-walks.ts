/**
 * `npm run walks -- [SECONDS] [PROTOCOL…]`: looks for each bundled planted bug with model-driven walks, for that much CPU
 * time. The protocols lose their workloads and rules, so that the model drives their runs.
 */
import { resolve } from "node:path";
import { runInNewContext } from "node:vm";
import type { Protocol } from "lockstep";
import { loadEdited } from "../test/fuzz/mutation/load.ts";
import { simulatorOf } from "../test/unit/conformance/simulation/simulators.ts";
import { subjects } from "../test/unit/protocols/subjects.ts";

const [seconds = "1", ...names] = process.argv.slice(2);

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Whether a walk fails in time. A step that takes far longer is terminated. */
function fails(protocol: Protocol): boolean {
  try {
    const timeout = Math.ceil(Number(seconds) * 4000);
    return runInNewContext("walk()", { walk: () => walkUntilFailure(protocol) }, { timeout });
  } catch (problem) {
    if (Object(problem).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") console.log(`  error: ${problem}`);
    return false;
  }
}

function walkUntilFailure(protocol: Protocol): boolean {
  const { workload, goal, properties, timing, object, linearizable, contract, output, requests, ...bare } = protocol;
  const simulator = simulatorOf(bare);
  const end = cpuSeconds() + Number(seconds);
  for (let seed = 1; ; seed++) {
    const walk = simulator.start(seed);
    let step = walk.next();
    for (; !step.done; step = walk.next()) if (cpuSeconds() > end) return false;
    if (step.value.violation) return true;
  }
}

const totals = { bugs: 0, found: 0 };
for (const [name, { bugs }] of Object.entries(subjects)) {
  if (names.length > 0 && !names.includes(name)) continue;
  console.log(name);
  const correct = await loadEdited(resolve("."), name, []);
  if (fails(correct)) {
    console.log("  left out: it fails without a bug");
    continue;
  }
  for (const [what, { edits = [], processes }] of Object.entries(bugs)) {
    const edited = await loadEdited(resolve("."), name, edits);
    const wrong = { ...edited, processes: { ...edited.processes, ...processes } };
    totals.bugs++;
    if (fails(wrong)) totals.found++;
    else console.log(`  missed: ${what}`);
  }
}
console.log(`The walks find ${totals.found} of ${totals.bugs} bugs.`);
