/**
 * Checks that a loop over unordered members is a model error exactly when two iteration orders give different results.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { namedOrders } from "../../../src/language/ir/index.ts";
import type { Sample } from "../../sample.ts";
import { compareReduced } from "../../unit/checker/engine/symmetry/comparison.ts";
import { compare } from "../soundness/compare.ts";
import { evaluators } from "../soundness/evaluators.ts";
import { modelIn } from "../soundness/examine.ts";
import { bodies, globalsWith, modelWith, networks, roundWith } from "./bodies.ts";
import { judgements } from "./judgements.ts";
import { commuting, modelWithUpdates, orderDependent } from "./updates.ts";

export function loopOrderTests(sample: Sample): void {
  const runs = sample.isExtended ? 300 : 60;

  describe("random loops", () => {
    it.each([3, 4, 5])("over %i members are rejected exactly when the order matters", (members) => {
      const of = { 3: runs, 4: runs / 4, 5: runs / 20 }[members] ?? 0;
      fc.assert(
        fc.property(bodies, networks, (body, network) => {
          const found = judgements(modelWith(members, network, `for p in Node { ${body} }`));
          expect(found.map(({ said }) => said)).toEqual(found.map((judgement) => judgement.true));
        }),
        { numRuns: of, seed: sample.seed(11) },
      );
    });

    it("of updates are rejected if the order matters, and have the same verdict with symmetry", async () => {
      const update = fc.constantFrom(...commuting.flat());
      const other = fc.constantFrom("require p.x < 2", 'assert p.x > 0, "so"', ...orderDependent);
      const lines = fc.array(fc.oneof({ weight: 8, arbitrary: update }, other), { minLength: 2, maxLength: 3 });
      await fc.assert(
        fc.asyncProperty(lines, fc.constantFrom(3, 4, 6), async (body, members) => {
          const text = modelWithUpdates(3, body.join("\n"));
          for (const judgement of judgements(text, 11))
            expect(judgement).not.toMatchObject({ said: false, true: true });
          const model = modelIn(modelWithUpdates(members, body.join("\n")));
          if (namedOrders(model).length === 0) expect((await compareReduced(model, 1e5, 200)).differences).toEqual([]);
        }),
        { numRuns: sample.isExtended ? 150 : 10, seed: sample.seed(15) },
      );
    });

    it("that are nested are accepted only if the order of neither loop matters", () => {
      fc.assert(
        fc.property(bodies, bodies, networks, (outer, inner, network) => {
          const nested = `for p in Node { ${outer}\nfor q in Node { ${inner.replaceAll(/\bp\b/g, "q")} } }`;
          for (const judgement of judgements(modelWith(3, network, nested), 2))
            expect(judgement).not.toMatchObject({ fails: false, true: true });
        }),
        { numRuns: runs / 6, seed: sample.seed(13) },
      );
    });

    it("give the same results in the compiled engine", { tags: "slow" }, async () => {
      await fc.assert(
        fc.asyncProperty(bodies, networks, fc.integer({ min: 3, max: 4 }), async (body, network, members) => {
          const text = modelWith(members, network, `for p in Node { ${body} }`);
          const { engine } = evaluators;
          const { disagreements } = await compare(text, { maxStates: 5000 }, engine ? { engine } : {});
          expect(disagreements).toEqual([]);
        }),
        { numRuns: runs / 3, seed: sample.seed(12) },
      );
    });

    // A round without messages is equivalent to a loop over all members.
    it("get the same verdict as the equivalent rounds", { tags: "slow" }, () => {
      const alike = bodies.filter((body) => !/send|mark|return/.test(body));
      // The last guard fails where `p.x` is 0.
      const guards = fc.constantFrom("¬done", "¬done", "p.x = g", "2 div p.x = 2");
      const ofSelf = (code: string) => code.replaceAll(/\bp\b/g, "self");
      const judged = (text: string) => {
        const machine = createMachine(modelIn(text));
        return machine
          .initialStates()
          .states.map((state) => machine.expand(state).failures.some(({ failure }) => failure.rule === "order"));
      };
      fc.assert(
        fc.property(guards, alike, fc.integer({ min: 3, max: 4 }), (guard, body, members) => {
          const loop = `for p in Node { if old(${guard}) { ${body} } }`;
          expect(judged(roundWith(members, ofSelf(guard), ofSelf(body)))).toEqual(
            judged(globalsWith(members, "", `action go when ¬done { done := True ${loop} }`)),
          );
        }),
        { numRuns: runs / 2, seed: sample.seed(14), examples: [["2 div p.x = 2", "require g = 1", 3]] },
      );
    });
  });
}
