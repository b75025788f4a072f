/** Compares the bit sets of a block with evaluating each state by itself. */
import { expect, it } from "vitest";
import { type Environment, isTrueIn } from "../../../src/lemmas/clauses/index.ts";
import { hasBit } from "../../../src/lemmas/learning/hitting-set.ts";
import { Block, joinPlanOf } from "../../../src/lemmas/samples/index.ts";
import { holdsIn, isExcluded, subjectOf, unlimited } from "../../unit/lemmas/subject.ts";

it.each(["options", "votes", "unordered"])("the columns and violators of a block of %s", (name) => {
  const { table, steps, randomClause, textOf } = subjectOf(name, 75);
  const all = steps.map(({ cells }) => cells);
  const outcomes = new Set<boolean>();
  // Less than a word, exactly one, and a part of the third.
  for (const states of [all.slice(0, 3), all.slice(0, 32), all]) {
    const block = new Block(table, states, unlimited());
    const bitsOf = (set: Int32Array) => states.map((_, at) => hasBit(set, at)).join();
    for (let left = 60; left > 0; left--) {
      const clause = randomClause();
      const environment: Environment = [];
      for (const { atom } of clause.excluded)
        table.forEachTuple(atom.variables, environment, () => {
          const start = block.column(atom, environment);
          const expected = states.map((cells) => isTrueIn(table.ground(atom, environment), cells)).join();
          if (bitsOf(block.words.subarray(start)) !== expected) expect.fail(`a wrong column in ${textOf(clause)}`);
        });
      const violators = block.violators(joinPlanOf(clause), environment);
      const holds = states.every((cells) => holdsIn(table, clause, cells));
      outcomes.add(holds);
      expect(!violators, textOf(clause)).toBe(holds);
      if (violators)
        expect(bitsOf(violators)).toBe(states.map((cells) => isExcluded(table, clause, environment, cells)).join());
    }
  }
  expect(outcomes.size).toBe(2);
});
