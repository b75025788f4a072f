/** Sets up a campaign of simulated runs: its simulators, sizes and validation. */
import type { Diagnostic } from "../base/source/index.ts";
import type { Supervisor } from "../base/support/index.ts";
import { parseSettings, settingTexts } from "../checker/driver/index.ts";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import type { Campaign, ClusterSize, Simulator, ValidationMode } from "../conformance/simulation/index.ts";
import type { Files } from "../host/files.ts";
import { type Model, settingName } from "../language/ir/index.ts";
import { type OtherSize, otherSizesOf } from "./cluster-sizes.ts";
import type { LoadedProtocol } from "./definition.ts";
import { prepareRuns, type RunOptions } from "./protocol-runs.ts";

export interface CampaignOptions extends RunOptions {
  /** Whether one particular run was asked for. It runs at one size, and by default is validated in full. */
  readonly isOneRun: boolean;
  readonly validate?: ValidationMode | undefined;
  /** Stops the validation of a run. */
  readonly watch?: Supervisor;
}

export interface PreparedCampaign extends Required<Pick<Campaign, "sizes" | "validate">> {
  readonly simulator: Simulator;
  readonly model: Model;
}

export function prepareCampaign(
  definition: Pick<LoadedProtocol, "model" | "protocol"> & { readonly file?: string },
  options: CampaignOptions,
  files: Files,
): PreparedCampaign | { readonly diagnostics: readonly Diagnostic[] } {
  const { isOneRun, validate = isOneRun ? "all" : "sample", watch } = options;
  const runOptions = {
    ...options,
    validation: validate === "none" ? undefined : { checkpoint: watch?.throwIfStopped },
  };
  const own = prepareRuns(definition, runOptions, files);
  if ("diagnostics" in own) return own;
  const { simulator, model, models } = own;
  if (isOneRun || options.nodes !== undefined) return { simulator, model, validate, sizes: [] };

  const given = parseSettings(options.set, options.fault).value?.map(settingName) ?? [];
  const found = otherSizesOf({
    protocol: definition.protocol,
    model,
    sizes: models.sizes,
    pinned: given,
    lowered: models.withOverrides,
  });
  if ("diagnostics" in found) return found;
  const runnable = (size: OtherSize) => ({
    ...size,
    simulator(change = (protocol: Protocol) => protocol) {
      const resized = { ...definition, protocol: change(definition.protocol) };
      const prepared = prepareRuns(resized, atSize(runOptions, size), files);
      return "diagnostics" in prepared ? (prepared.diagnostics[0]?.message ?? "") : prepared.simulator;
    },
  });
  return { simulator, model, validate, sizes: found.map(runnable) };
}

/** Returns the options that select this size as the definition's own. */
function atSize<Options extends RunOptions>(options: Options, size: ClusterSize | undefined): Options {
  const { set, fault } = settingTexts(size?.set ?? {});
  return { ...options, set: [...options.set, ...set], fault: [...options.fault, ...fault] };
}
