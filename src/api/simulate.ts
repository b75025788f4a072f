/** `simulate(protocol)`: simulated runs as a test, which fails with what led to a broken rule. */
import type { CodeWarning, Options, Protocol } from "../conformance/protocol/definition/index.ts";
import { endPrograms, runSeeds } from "../conformance/simulation/index.ts";
import { simulatedChecks, simulatedRunsText } from "../output/report/conform/index.ts";
import { allHold, printableLines } from "../output/report/index.ts";
import { callerOf, errorAt } from "./caller.ts";
import { emittedWarnings, errorWhileLoading, libraryRunner, type WithChecks, withChecks } from "./code-checks.ts";
import { prepareRuns } from "./internal/protocol-runs.ts";
import { files, paint, refusal, width } from "./model-file.ts";
import { modelOf } from "./protocol-model.ts";

export interface SimulateOptions extends Pick<Options, "config" | "set" | "signal" | "maxTime"> {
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
  /** @deprecated Never set: if a history is undecided, the promise rejects. */
  readonly undecided?: number;
  /** Calls of clocks, random sources and timers. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
}

const optionNames = ["config", "set", "signal", "seeds", "seed", "maxTime"];

/**
 * Runs all nodes and clients of a protocol in virtual time, with the faults that its model has, a seed for each run. Rejects with
 * the first run that breaks a rule, as short as it can be. `set` replaces parameters that the protocol has for its `runs`.
 * It also rejects if anything is undecided. The result and the error have the verdict of each item as `checks`.
 */
export async function simulate(
  protocol: Protocol,
  options: SimulateOptions = {},
): Promise<SimulateResult & WithChecks> {
  const caller = callerOf(simulate);
  const { config, set, signal, maxTime, seeds = 100, seed = 1 } = options;
  const path = modelOf(protocol, options, optionNames, caller);
  if (!(seeds > 0))
    throw errorAt(caller, printableLines(`\`seeds\` is ${seeds}; expected a number of runs, 1 or more`));
  signal?.throwIfAborted();
  const definition = { model: path, protocol: { ...protocol, runs: { ...protocol.runs, ...set } }, file: caller.file };
  const runner = libraryRunner(caller, signal, maxTime);
  try {
    const prepared = runner.runBriefly(() => prepareRuns(definition, { config, set: [], fault: [] }, files));
    if ("stop" in prepared) throw errorWhileLoading(caller, "simulate", path, prepared.stop);
    if ("diagnostics" in prepared.value) throw refusal(caller, prepared.value.diagnostics);
    const { simulator, model } = prepared.value;
    const began = performance.now();
    const result = await runSeeds(simulator, { from: seed, seeds, runner });
    const { failure, runs, steps, operations } = result;
    const { isPlayed, missing } = simulator;
    const facts = {
      code: Object.keys(protocol.processes).join(", "),
      file: path,
      from: seed,
      result,
      isPlayed,
      missing,
    };
    const checks = simulatedChecks(facts);
    if (allHold(checks)) return withChecks({ runs, steps, operations, ...emittedWarnings(result.warnings) }, checks);
    if (!failure) signal?.throwIfAborted();
    const again = `simulate(…, { seed: ${failure?.seed}, seeds: 1 })`;
    const text = simulatedRunsText(
      { ...facts, model, again, seconds: (performance.now() - began) / 1000 },
      paint,
      width,
    );
    throw withChecks(errorAt(caller, printableLines(text)), checks);
  } finally {
    runner.end();
    endPrograms(protocol);
  }
}
