/** Compares induction in one instance, by circuit and solver, with trying every step of the interpreter. */
// @module-tag slow
import { expect, it, onTestFinished } from "vitest";
import type { State } from "../../../../src/checker/interpreter/index.ts";
import { openSolver } from "../../../../src/host/solver/solver.ts";
import { Scope, type Statement } from "../../../../src/lemmas/bounded/index.ts";
import { withTerms } from "../../../../src/prover/logic/index.ts";
import { holdsIn, randomSource, subjectOf, unlimited } from "../../../unit/lemmas/subject.ts";

function open(name: string) {
  const subject = subjectOf(name, 75);
  const solver = openSolver();
  onTestFinished(solver.close);
  const settings = { session: solver.openSession(), seed: 0, budget: unlimited() };
  return { ...subject, scope: new Scope(new Map(), subject.instance, subject.relations, settings) };
}

it("finds a counterexample exactly if there is one, and its cells are those of a step", () =>
  withTerms(async () => {
    const { scope, instance, machine, table, cellsOf, randomClause, textOf } = open("all-reachable");
    const states: State[] = [];
    const indexes = new Map<string, number>();
    const indexOf = (state: State) => {
      const key = machine.key(state);
      if (!indexes.has(key)) indexes.set(key, states.push(state) - 1);
      return indexes.get(key)!;
    };
    const initial = machine.initialStates().states.map(indexOf);
    const successors: number[][] = [];
    for (const state of states) successors.push(machine.expand(state).steps.map(({ target }) => indexOf(target)));
    // The tokens, the votes, and the messages.
    expect(states).toHaveLength(3 ** 2 * 2 ** 2 * 2 ** 4);
    const cells = states.map(cellsOf);
    const byCells = new Map(cells.map((one, at) => [one.join(), at]));
    const invariant = states.map((state) => machine.value(instance.properties[0]!.formula, state) === true);
    const truthOf = (one: Statement) =>
      typeof one === "string" ? invariant : cells.map((state) => holdsIn(table, one, state));
    const isBroken = (statement: Statement, hypotheses: readonly Statement[]) => {
      const [own, others] = [truthOf(statement), hypotheses.map(truthOf)];
      return successors.some(
        (targets, at) => own[at] && others.every((one) => one[at]) && [...initial, ...targets].some((to) => !own[to]),
      );
    };

    const { below } = randomSource();
    const outcomes = new Set<string>();
    for (let round = 0; round < 120; round++) {
      const statement = round % 8 === 0 ? "NoMajority" : randomClause();
      const hypotheses: Statement[] = Array.from({ length: below(4) }, () => randomClause());
      if (round % 8 === 1) hypotheses.push("NoMajority");
      const text = [statement, ...hypotheses].map((one) => (typeof one === "string" ? one : textOf(one))).join("\n");
      const answer = await scope.check(statement, hypotheses);
      if (!("before" in answer)) {
        outcomes.add(answer.length > 0 ? "supported" : "inductive");
        expect(isBroken(statement, answer), text).toBe(false);
        continue;
      }
      outcomes.add(answer.isInitial ? "initial" : "step");
      const [before, after] = [byCells.get(answer.before.join())!, byCells.get(answer.after().join())!];
      expect(answer.isInitial ? initial : successors[before], text).toContain(after);
      expect(truthOf(statement)[after], text).toBe(false);
      for (const one of [statement, ...hypotheses]) expect(truthOf(one)[before], text).toBe(true);
      expect(answer.violates("NoMajority"), text).toBe(!invariant[before]);
    }
    expect(outcomes).toEqual(new Set(["inductive", "supported", "initial", "step"]));
  }));

it.each(["options", "votes", "unordered", "fifo"])("refutes each clause that a sampled step of %s breaks", (name) =>
  withTerms(async () => {
    const { scope, table, steps, randomClause, textOf } = open(name);
    for (let left = 15; left > 0; ) {
      const clause = randomClause();
      if (!steps.some(({ before, cells }) => holdsIn(table, clause, before) && !holdsIn(table, clause, cells)))
        continue;
      left--;
      const answer = await scope.check(clause, []);
      const truth = "before" in answer && [answer.before, answer.after()].map((one) => holdsIn(table, clause, one));
      expect(truth, textOf(clause)).toEqual([true, false]);
    }
  }),
);
