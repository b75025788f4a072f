/**
 * Explores the bundled models with the compiled engine, for searches that are too slow in the interpreter. The tests in
 * `test/unit/checker/engine` verify that the two agree.
 */
import { compileAndSearch } from "../../../src/checker/driver/search/compiled.ts";
import { toPlain } from "../../../src/checker/driver/search/plain-states.ts";
import { layOut } from "../../../src/checker/engine/index.ts";
import type { Machine } from "../../../src/checker/interpreter/index.ts";
import { profileStates } from "../../../src/checker/search/index.ts";
import { realTime, supervised } from "../../supervised.ts";
import { type Explored, machineOf, nameOf, type Variation } from "./model.ts";

const memoryBytes = 2 ** 31;
const watch = supervised(realTime);

/** The verdict is `holds`, `violates P`, `does not reach P`, `deadlocks`, or the message of a model error. */
export async function exploreFast(
  path: string,
  variation?: Variation,
  only?: readonly string[],
): Promise<Omit<Explored, "fired">> {
  const machine = machineOf(path, variation);
  const { outcome } = await compileAndSearch(machine, { watch, memoryBytes, seed: 1, workers: 1, exact: false, only });
  const { states, transitions } = outcome.statistics;
  const report = (verdict: string) => ({ verdict, states, transitions });
  if (outcome.kind !== "violated") return report(outcome.kind);
  const [first] = outcome.violations;
  if (first.kind === "property") return report(`violates ${first.property}`);
  if (first.kind === "unreached") return report(`does not reach ${first.property}`);
  return report(first.kind === "deadlock" ? "deadlocks" : first.failure.message);
}

/** The actions that fire in at least one reachable state. */
export async function firedFast(machine: Machine): Promise<ReadonlySet<string>> {
  const { model } = machine;
  const layout = layOut(model);
  const initial = machine.initialStates().states.flatMap((state) => {
    const words = layout.encode(toPlain(layout, state));
    return "length" in words ? [words] : [];
  });
  const options = { layout, initial, properties: [], stepProperties: [], memoryBytes, watch };
  const found = await profileStates(options);
  if ("crowded" in found) throw new Error("the model's network needs a capacity");
  return new Set(model.actions.filter((_, at) => (found.actions[at]?.fired ?? 0) > 0).map(nameOf));
}
