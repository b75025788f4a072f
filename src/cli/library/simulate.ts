/** `simulate(protocol)`: simulated runs as a test, which fails with what led to a broken rule. */
import type { Options, Protocol } from "../../lockstep/index.ts";
import { simulatedRunsText } from "../../report/conform/index.ts";
import { printableLines } from "../../report/index.ts";
import { runSeeds } from "../../simulation/index.ts";
import { prepareRuns } from "../invocation/protocol-runs.ts";
import { callerOf, errorAt } from "./caller.ts";
import { files, paint, refusal, width } from "./model-file.ts";
import { breathe, modelOf } from "./protocol-model.ts";

export interface SimulateOptions extends Pick<Options, "config" | "set" | "signal"> {
  /** How many runs: 100. */
  readonly seeds?: number;
  /** That of the first run: 1. */
  readonly seed?: number;
}

/** What was run, when every run has kept all rules. */
export interface SimulateResult {
  readonly runs: number;
  /** Calls of the code. */
  readonly steps: number;
  /** Of clients. */
  readonly operations: number;
  /** Runs whose histories had too many orders to try, if there were any. */
  readonly undecided?: number;
}

const optionNames = ["config", "set", "signal", "seeds", "seed"];

/**
 * Runs all nodes and clients of a protocol in virtual time, with the faults that its model has, a seed for each run. Rejects with
 * the first run that breaks a rule, as short as it can be. `set` replaces parameters that the protocol has for its `runs`.
 */
export async function simulate(protocol: Protocol, options: SimulateOptions = {}): Promise<SimulateResult> {
  const caller = callerOf(simulate);
  const { config, set, signal, seeds = 100, seed = 1 } = options;
  const path = modelOf(protocol, options, optionNames, caller);
  const larger = { ...protocol, runs: { ...protocol.runs, ...set } };
  const prepared = prepareRuns(
    { model: path, protocol: larger, file: caller.file },
    { config, set: [], fault: [] },
    files,
  );
  if ("diagnostics" in prepared) throw refusal(caller, prepared.diagnostics);
  const { simulator, model } = prepared;
  const began = performance.now();
  const result = await runSeeds(simulator, {
    from: seed,
    seeds,
    breathe: () => breathe(signal),
  });
  const { failure, runs, steps, operations, undecided } = result;
  if (!failure) return { runs, steps, operations, ...(undecided ? { undecided } : {}) };
  const code = Object.keys(protocol.processes).join(", ");
  const again = `simulate(…, { seed: ${failure.seed}, seeds: 1 })`;
  const { isPlayed, missing } = simulator;
  const seconds = (performance.now() - began) / 1000;
  const runsTold = { code, file: path, model, from: seed, result, isPlayed, missing, seconds, again };
  throw errorAt(caller, printableLines(simulatedRunsText(runsTold, paint, width)));
}
