/** Like `mutants.ts`, but uses the interpreter, which can start a search from the state after given steps. */
import { describe, expect, it } from "vitest";
import type { Machine } from "../../../../src/checker/interpreter/index.ts";
import { exploreMachine, follow, machineOf } from "../../../e2e/models/model.ts";
import { areNoticed, type Mutant } from "./mutants.ts";

export interface MutantAfter extends Mutant {
  /** The steps that lead to the start of the search, usually from a scenario in the paper. */
  readonly after?: readonly string[];
}

export function mutants(path: string, list: readonly MutantAfter[]): void {
  describe(path, () => {
    for (const { what, edits, breaks, config, settings, only, after } of list) {
      it(`${what}: breaks ${breaks}`, async () => {
        const machine = machineOf(path, { edits, config, settings });
        const from = after && [follow(machine, after)];
        const looked = only ?? lookedAt(machine);
        const found = await exploreMachine(machine, { only: looked, deadlock: false }, from);
        expect(found.verdict).toBe(`violates ${breaks}`);
      });
    }
    areNoticed(path, list);
  });
}

/** Excludes refinements, which often fail before the more specific property does. */
const lookedAt = ({ model }: Machine): readonly string[] =>
  model.properties.filter(({ kind }) => kind !== "refinement").map(({ name }) => name);
