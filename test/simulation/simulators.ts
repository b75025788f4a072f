/** Simulated runs of the protocols in this folder, without the command line. */
import { disk } from "../../src/cli/host/host.ts";
import { pathOfModel } from "../../src/cli/host/model-path.ts";
import { objectOfProtocol } from "../../src/cli/invocation/objects.ts";
import { prepareRuns, protocolModels } from "../../src/cli/invocation/protocol-runs.ts";
import { files } from "../../src/cli/library/model-file.ts";
import type { Protocol } from "../../src/index.ts";
import { pollingRunner } from "../../src/lockstep/index.ts";
import { type CampaignResult, runSeeds, type Simulator } from "../../src/simulation/index.ts";
import type { Scene } from "../../src/simulation/run.ts";
import { sceneOf } from "../../src/simulation/scene.ts";

const reach = { ...files, ...disk };

export const modelPathOf = ({ model }: Protocol): string =>
  pathOfModel(model, import.meta.filename, reach) ?? "no model";

export function sceneIn(protocol: Protocol): Scene {
  const models = protocolModels({ model: modelPathOf(protocol), protocol }, { set: [], fault: [] }, reach);
  if ("diagnostics" in models) throw new Error(models.diagnostics.map(({ message }) => message).join("\n"));
  return sceneOf(protocol, { ...models, specification: objectOfProtocol({ protocol }, reach)?.value });
}

export function simulatorIn(protocol: Protocol): Simulator {
  const prepared = prepareRuns({ model: modelPathOf(protocol), protocol }, { set: [], fault: [] }, reach);
  if ("diagnostics" in prepared) throw new Error(prepared.diagnostics.map(({ message }) => message).join("\n"));
  return prepared.simulator;
}

export const runs = (protocol: Protocol, seeds: number): Promise<CampaignResult> =>
  runSeeds(simulatorIn(protocol), { from: 1, seeds, runner: pollingRunner() });

/** The rule that the first failing seed breaks, with what is wrong. */
export function broken(protocol: Protocol, seeds: number): string {
  const simulator = simulatorIn(protocol);
  for (let seed = 1; seed <= seeds; seed++) {
    const { violation } = simulator.run(seed);
    if (violation) return `${violation.rule}: ${violation.why}`;
  }
  return "nothing was found";
}
