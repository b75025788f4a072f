/**
 * Every part of the models is needed: without a guard, with a weaker quorum, or with an assignment moved or left out, a
 * property breaks, and the test names which. A mutant is an edit of the model's text, with the smallest parameters that show
 * it; what is said of it is what `npx check` would say. Constants are no mutants: they change what is explored, not the protocol.
 *
 * Users have the settings of the file: what needs others here is noticed by one of the file's own checks as well.
 */
import { describe, expect, it } from "vitest";
import { checkExpectation, withoutCounts } from "../../../../src/checker/checker/expectation.ts";
import { isFull, isSampled } from "../../../sample.ts";
import { configurationsOf, type Edit, membersOf, modelOf } from "../model.ts";
import { judge, verdictOf } from "../verdicts.ts";

export interface Mutant {
  readonly what: string;
  readonly edits: readonly Edit[];
  /** A property, or what the verdict is when it is no violation of one: `deadlocks`, `does not reach P`. */
  readonly breaks: string;
  readonly config?: string;
  readonly settings?: string;
  readonly only?: readonly string[];
  /** With settings that are not the file's: which of its own checks notices the mutant, if not `default`. */
  readonly noticedBy?: string;
}

export function mutants(path: string, list: readonly Mutant[]): void {
  describe(path, () => {
    const looked = list.filter((_, at) => isSampled(at, 5));
    it.each(looked.map((mutant) => [mutant.what, mutant] as const))(
      "%s: breaks something",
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

/** Mutants of one edit each, under a check of a file of `models`. */
export const brokenRules = (model: string, rows: readonly Row[]): void =>
  mutants(
    `models/${model}.spec`,
    rows.map(([what, before, after, breaks, config = "default"]) => ({
      what,
      edits: [[before, after]],
      breaks,
      config,
    })),
  );

/** As `check FILE --all` would, for `npm run test:full`. */
export function areNoticed(path: string, list: readonly Mutant[]): void {
  const others = list.filter(({ settings }) => isFull && settings !== undefined);
  it.each(others.map((mutant) => [mutant.what, mutant] as const))(
    "%s: a check of the file notices it",
    async (_, { edits, noticedBy = "default" }) => {
      const own = configurationsOf(path).find(({ name }) => name === noticedBy);
      if (own === undefined) throw new Error(`${path} has no check ${noticedBy}`);
      for (const settings of membersOf(path, own)) {
        const model = modelOf(path, { edits, config: own.name, settings });
        const verdict = await verdictOf(model, { only: own.checks });
        if (checkExpectation(withoutCounts(own.outcomes), verdict).met === false) return;
      }
      expect.fail(`${noticedBy} ends as it expects`);
    },
  );
}
