/** Helpers that simulate protocols directly, without the command line. Model paths are relative to this folder. */

import { files } from "../../../../src/api/model-file.ts";
import { createSimulationConfig } from "../../../../src/conformance/simulation/config.ts";
import { type CampaignResult, runSeeds, type Simulator } from "../../../../src/conformance/simulation/index.ts";
import type { SimulationConfig } from "../../../../src/conformance/simulation/run-types.ts";
import { disk } from "../../../../src/host/host.ts";
import { pathOfModel } from "../../../../src/host/model-path.ts";
import type { Protocol } from "../../../../src/index.ts";
import { objectOfProtocol } from "../../../../src/runs/objects.ts";
import { prepareRuns, protocolModels } from "../../../../src/runs/protocol-runs.ts";
import { supervised } from "../../../supervised.ts";

const reach = { ...files, ...disk };

export const modelPathOf = ({ model }: Protocol): string =>
  pathOfModel(model, import.meta.filename, reach) ?? "no model";

export function simulationConfigOf(protocol: Protocol): SimulationConfig {
  const models = protocolModels({ model: modelPathOf(protocol), protocol }, { set: [], fault: [] }, reach);
  if ("diagnostics" in models) throw new Error(models.diagnostics.map(({ message }) => message).join("\n"));
  return createSimulationConfig(protocol, { ...models, specification: objectOfProtocol({ protocol }, reach)?.value });
}

export function simulatorOf(protocol: Protocol): Simulator {
  const prepared = prepareRuns({ model: modelPathOf(protocol), protocol }, { set: [], fault: [] }, reach);
  if ("diagnostics" in prepared) throw new Error(prepared.diagnostics.map(({ message }) => message).join("\n"));
  return prepared.simulator;
}

export const runs = (protocol: Protocol, seeds: number): Promise<CampaignResult> =>
  runSeeds(simulatorOf(protocol), { from: 1, seeds, runner: supervised() });

/** Returns the rule that the first failing seed violates, with its message. */
export function firstViolationOf(protocol: Protocol, seeds: number): string {
  const simulator = simulatorOf(protocol);
  for (let seed = 1; seed <= seeds; seed++) {
    const { violation } = simulator.run(seed);
    if (violation) return `${violation.rule}: ${violation.why}`;
  }
  return "nothing was found";
}
