/** Compares incremental evaluation with the interpreter along the logs of simulated runs. */
import { it } from "vitest";
import { compareOn } from "../../../integration/traces/logs/incremental-logs.ts";
import { simulated, textOf } from "../../../unit/traces/logs/logs.ts";

it.each([
  ["zab", "zab"],
  ["multi-paxos", "multi-paxos-service"],
  ["pbft", "pbft"],
  ["key-value-store", "key-value-store"],
])("on a simulated run of %s", async (name, model) => {
  const { default: protocol } = await import(`../../../../src/protocols/${name}/index.ts`);
  compareOn(model, textOf(simulated(protocol, 1)));
});
