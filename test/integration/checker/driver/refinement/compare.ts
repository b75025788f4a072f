/**
 * Runs a refinement check with the interpreter or with the compiled engine (one worker or two) and summarizes the
 * result.
 */
import { compileAndSearch } from "../../../../../src/checker/driver/search/compiled.ts";
import { asSearchable, createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { type StartWorker, search } from "../../../../../src/checker/search/index.ts";
import type { Found as Searched } from "../../../../fuzz/soundness/examine.ts";
import { realTime, supervised } from "../../../../supervised.ts";
import { modelOf } from "../../../../unit/language/ir/program.ts";

const watch = supervised(realTime);

export interface Found {
  /** For example `holds`, `violates Upper at depth 3`, `range` or `deadlock`. */
  readonly verdict: string;
  readonly states: number;
  readonly transitions: number;
  /** The action names along the counterexample. */
  readonly path: readonly string[];
}

/** Checks the first model in `text` with the interpreter. */
export async function interpreted(text: string): Promise<Found> {
  const machine = createMachine(modelOf(text));
  const searchable = asSearchable(machine);
  return foundIn(await search(searchable, { watch, deadlock: false }));
}

export async function compiled(text: string, pool?: { readonly startWorker: StartWorker }): Promise<Found> {
  const machine = createMachine(modelOf(text));
  const options = { watch, memoryBytes: 2 ** 28, seed: 1, exact: false, deadlock: false };
  const { outcome } = await compileAndSearch(machine, {
    ...options,
    ...(pool ? { ...pool, workers: 2, spreadFrom: 1 } : { workers: 1 }),
  });
  return foundIn(outcome);
}

function foundIn(outcome: Searched): Found {
  const { states, transitions } = outcome.statistics;
  if (outcome.kind !== "violated") return { verdict: outcome.kind, states, transitions, path: [] };
  const [first] = outcome.violations;
  const path = "path" in first && first.path ? first.path.steps.map(({ label }) => label.action.name) : [];
  const verdict = (() => {
    switch (first.kind) {
      case "property":
        return `violates ${first.property} at depth ${first.depth}`;
      case "error":
      case "assertion":
        return first.failure.rule;
      default:
        return first.kind;
    }
  })();
  return { verdict, states, transitions, path };
}
