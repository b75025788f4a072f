/**
 * The harness for mutation tests of the models. A mutant is an edit of a model's text, such as a removed guard or a
 * weaker quorum, together with the property that it must violate. Constants are not mutated, because they change the
 * bounds and not the protocol.
 *
 * A mutant may use its own settings to keep the search small. It must then also be detected by one of the model's own
 * checks, because those are what users run.
 */
import { describe, expect, it } from "vitest";
import { checkExpectation, withoutCounts } from "../../../../src/checker/driver/selection/expectation.ts";
import { configurationsOf, type Edit, membersOf, modelOf, quickCheckOf } from "../../../e2e/models/model.ts";
import { judge, verdictOf } from "../../../e2e/models/verdicts.ts";

export interface Mutant {
  readonly what: string;
  readonly edits: readonly Edit[];
  /** The violated property, or another verdict such as `deadlocks` or `does not reach P`. */
  readonly breaks: string;
  readonly config?: string;
  readonly settings?: string;
  readonly only?: readonly string[];
  /** For a mutant with `settings`: the model's own check that detects it, if not `quickCheckOf(path)`. */
  readonly noticedBy?: string;
}

export function mutants(path: string, list: readonly Mutant[]): void {
  describe(path, () => {
    it.each(list.map((mutant) => [mutant.what, mutant] as const))(
      "%s: is detected",
      async (_, { edits, breaks, config, settings, only }) => {
        const checked = only ?? configurationsOf(path).find(({ name }) => name === config)?.checks;
        const found = await judge(modelOf(path, { edits, config, settings }), { only: checked });
        expect(found).toBe(breaks.includes(" ") || breaks === "deadlocks" ? breaks : `violates ${breaks}`);
      },
    );
    areNoticed(path, list);
  });
}

type Row = readonly [what: string, before: string, after: string, breaks: string, config?: string];

/** Tests mutants of one edit each, using the checks of a file in `models/`. */
export const brokenRules = (model: string, rows: readonly Row[]): void =>
  mutants(
    `models/${model}.spec`,
    rows.map(([what, before, after, breaks, config = quickCheckOf(`models/${model}.spec`)]) => ({
      what,
      edits: [[before, after]],
      breaks,
      config,
    })),
  );

/** Verifies that `check FILE --all` would detect the mutants that have their own settings. */
export function areNoticed(path: string, list: readonly Mutant[]): void {
  const others = list.filter(({ settings }) => settings !== undefined);
  it.each(others.map((mutant) => [mutant.what, mutant] as const))(
    "%s: is detected by one of the model's own checks",
    async (_, { edits, noticedBy = quickCheckOf(path) }) => {
      const own = configurationsOf(path).find(({ name }) => name === noticedBy);
      if (own === undefined) throw new Error(`${path} has no check ${noticedBy}`);
      for (const settings of membersOf(path, own)) {
        const model = modelOf(path, { edits, config: own.name, settings });
        const verdict = await verdictOf(model, { only: own.checks });
        if (checkExpectation(withoutCounts(own.outcomes), verdict).met === false) return;
      }
      expect.fail(`${noticedBy} still has its expected verdict`);
    },
  );
}
