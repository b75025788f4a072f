/** Tests that the trace of a simulated run is a behaviour of the model under any faults, unless the code has a bug. */
// @module-tag slow
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { server, workload } from "../../../unit/conformance/compare/lock.ts";
import { register, replica } from "../../../unit/conformance/simulation/register.ts";
import { modelPathOf, simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

function verdicts(protocol: Protocol, seeds: readonly number[]): readonly string[] {
  const simulator = simulatorOf(protocol);
  const model = readFileSync(modelPathOf(protocol), "utf8");
  return seeds.map((seed) => {
    const lines: string[] = [];
    simulator.run(seed, (line) => lines.push(`${line}\n`));
    return verdictOf(checkLog(model, lines.join("")));
  });
}

it("the traces of runs with faults are behaviours of the model", () => {
  expect(new Set(verdicts(register, [1, 2, 3, 4, 5, 6]))).toEqual(new Set(["accepted"]));
});

const forgetful = (code: Process): Process => ({
  ...code,
  step: (...given) => {
    const step = code.step(...given);
    return step && !Array.isArray(step) ? { ...step, store: undefined } : step;
  },
});

it("the trace of a replica that does not store its updates is rejected", () => {
  expect(verdicts({ ...register, processes: { Replica: forgetful(replica) } }, [3, 4, 5, 6, 7])).toContain("rejected");
});

it("workload clients become processes of the model, however many there are", () => {
  const lock = (code: Process): Protocol => ({
    ...{ model: "../../../unit/conformance/compare/lock.spec", processes: { Server: code } },
    ...{ workload, object: "lock" },
  });
  expect(verdicts(lock(server), [1, 3])).toEqual(["accepted", "accepted"]);
  expect(verdicts(lock(forgetful(server)), [1])).toEqual(["rejected"]);
});

it("no restart is logged for a node that crashes again before its first step", () => {
  const simulator = simulatorOf(register);
  const restarts: string[] = [];
  for (let seed = 1; seed <= 60; seed++)
    simulator.run(seed, (line) => line.includes('"restart"') && restarts.push(line));
  expect(restarts.length).toBeGreaterThan(50);
  expect(restarts.filter((line) => !line.includes('"set"'))).toEqual([]);
});
