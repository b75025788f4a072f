/** The `simulate` function: seeded simulation of a protocol as a test. */
import type { CodeWarning, Options, Protocol } from "../conformance/protocol/definition/index.ts";
import { endPrograms, runSeeds } from "../conformance/simulation/index.ts";
import { simulatedChecks, simulatedRunsText } from "../output/report/conform/index.ts";
import { allHold, printableLines } from "../output/report/index.ts";
import { callerOf, errorAt } from "./caller.ts";
import { emittedWarnings, errorWhileLoading, libraryRunner, type WithChecks, withChecks } from "./code-checks.ts";
import { prepareRuns } from "./internal/protocol-runs.ts";
import { diagnosticsError, files, paint, width } from "./model-file.ts";
import { resolveProtocolModel } from "./protocol-model.ts";

/** Options of {@link simulate}. */
export interface SimulateOptions extends Pick<Options, "config" | "set" | "signal" | "maxTime"> {
  /** The number of runs, one per seed (default 100). */
  readonly seeds?: number;
  /** The seed of the first run (default 1). Later runs use the following integers. */
  readonly seed?: number;
}

/** Statistics of a simulation in which every run passed. */
export interface SimulateResult {
  readonly runs: number;
  /** The total number of calls into the implementation. */
  readonly steps: number;
  /** The total number of client operations. */
  readonly operations: number;
  /** @deprecated Never set: if a history is undecided, the promise rejects. */
  readonly undecided?: number;
  /** Calls that the code made to real clocks, random sources and timers. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
}

const optionNames = ["config", "set", "signal", "seeds", "seed", "maxTime"];

/**
 * Simulates a protocol: runs all its nodes and clients in virtual time, with the faults that its model declares, once
 * per seed. `options.set` overrides the parameters in the protocol's `runs`.
 *
 * The promise rejects with the first failing run, shrunk as far as possible, or if anything remains undecided. Both the
 * result and the error list the verdict of each check in `checks`.
 *
 * @example
 * test("the lock survives faults", () => simulate(protocol, { seeds: 1000 }));
 */
export async function simulate(
  protocol: Protocol,
  options: SimulateOptions = {},
): Promise<SimulateResult & WithChecks> {
  const caller = callerOf(simulate);
  const { config, set, signal, maxTime, seeds = 100, seed = 1 } = options;
  const path = resolveProtocolModel(protocol, options, optionNames, caller);
  if (!(seeds > 0))
    throw errorAt(caller, printableLines(`\`seeds\` is ${seeds}; expected a number of runs, 1 or more`));
  signal?.throwIfAborted();
  const definition = { model: path, protocol: { ...protocol, runs: { ...protocol.runs, ...set } }, file: caller.file };
  const runner = libraryRunner(caller, signal, maxTime);
  try {
    const prepared = runner.runBriefly(() => prepareRuns(definition, { config, set: [], fault: [] }, files));
    if ("stop" in prepared) throw errorWhileLoading(caller, "simulate", path, prepared.stop);
    if ("diagnostics" in prepared.value) throw diagnosticsError(caller, prepared.value.diagnostics);
    const { simulator, model } = prepared.value;
    const began = performance.now();
    const result = await runSeeds(simulator, { from: seed, seeds, runner });
    const { failure, runs, steps, operations } = result;
    const { isModelDriven, missing } = simulator;
    const facts = {
      code: Object.keys(protocol.processes).join(", "),
      file: path,
      from: seed,
      result,
      isModelDriven,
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
