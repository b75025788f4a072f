/**
 * Checks a model as `npx check` does, with the compiled engine, including refinements and temporal properties. `judge`
 * summarizes the result as `holds`, `violates P`, `deadlocks` or the message of a model error.
 */

import { Supervisor } from "../../../src/base/support/index.ts";
import type { Verdict } from "../../../src/checker/counterexample/index.ts";
import { needsGraph } from "../../../src/checker/driver/plan/needs-graph.ts";
import { checkModel } from "../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../src/language/ir/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { allSymmetry } from "../../unit/checker/engine/symmetry/behaviours.ts";

export interface Limits {
  /** The properties to check, which may include `deadlock` (default: all). */
  readonly only?: readonly string[];
  readonly maxStates?: number;
  /** Whether a large search may use symmetry reduction, and so count orbits instead of states (default: true). */
  readonly symmetry?: boolean;
}

/** Restricts a model to the named properties. An axiom may be named without its theory. */
export function narrow(model: Model, only: readonly string[] | undefined): Model {
  if (only === undefined) return model;
  const wanted = ({ name }: { readonly name: string }) =>
    only.some((item) => item === name || name.endsWith(`.${item}`));
  const { behaviours } = model;
  return {
    ...model,
    properties: model.properties.filter(wanted),
    behaviours: { ...behaviours, properties: behaviours.properties.filter(wanted) },
  };
}

export async function verdictOf(whole: Model, { only, maxStates, symmetry = true }: Limits = {}): Promise<Verdict> {
  const machine = createMachine(narrow(whole, only));
  const host = createFakeHost(new Map(), { tick: 1 });
  const request = {
    continue: false,
    deadlock: only === undefined || only.includes("deadlock"),
    engine: "compiled",
    workers: 1,
    exact: false,
    seed: 1,
    maxMemory: 2 ** 31,
    maxStates,
    // No model's `expect states` clause exceeds this count.
    renaming:
      !symmetry || needsGraph(machine.model) ? undefined : { ...allSymmetry(machine.model), fewStates: 500_000 },
  } as const;
  return checkModel(machine, request, new Supervisor(host));
}

export async function judge(model: Model, limits?: Limits): Promise<string> {
  const { findings, limit } = await verdictOf(model, limits);
  const [first] = findings;
  if (first === undefined) return limit === undefined ? "holds" : `inconclusive (${limit})`;
  switch (first.kind) {
    case "deadlock":
      return "deadlocks";
    case "error":
      return first.failure.message;
    case "unreached":
      return `does not reach ${first.property.name}`;
    default:
      return `violates ${first.property.name}`;
  }
}
