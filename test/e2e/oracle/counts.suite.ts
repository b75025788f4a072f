/** Compares state counts with those published for TLA+ modules. The extended sample has the large modules. */
import { expect, test } from "vitest";
import type { Sample } from "../../sample.ts";
import { explore, interpret, readSpec } from "./exploration.ts";
import { published } from "./published.ts";

/** The number of states that the interpreter explores in about a second. */
const few = 5000;
const cases = published.map((row) => [`${row.file}, ${row.config}`, row.module, row] as const);

export function publishedCountTests(sample: Sample): void {
  const chosen = cases.filter(([, , { large }]) => Boolean(large) === sample.isExtended);

  test.each(chosen)("%s: matches the state counts of %s", { tags: "slow" }, async (_file, module, row) => {
    const text = readSpec(row.file);
    const { model, statistics, verdict, configuration } = await explore(row.file, text, row.config);
    const { states, depth = statistics.depth } = row;
    const transitions = row.transitions ?? row.generated;
    expect(model.name).toBe(module);
    expect(verdict).toBe("holds");
    expect(statistics).toMatchObject({ states, transitions, depth, cut: 0 });
    // The model's own `expect` clause must list the same counts.
    const expected = configuration.outcomes.map((outcome) => ("count" in outcome ? outcome.count : outcome.kind));
    expect(["holds", states, transitions].slice(0, expected.length)).toEqual(expected);
    expect(expected).toContain(states);
    // A model may have a constraint only if the module has one.
    expect(model.constraints.length).toBe(row.constrained ? 1 : 0);
    expect(model.variables.filter(({ storage }) => storage === "ghost")).toEqual([]);
    if (states > few) return;
    const same = await interpret(row.file, text, row.config);
    expect(same.verdict).toBe(verdict);
    expect(same.statistics).toMatchObject({ states, transitions, depth, cut: 0 });
  });
}
