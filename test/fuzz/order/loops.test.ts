/** A loop over unordered members is a model error exactly where two orders of them differ. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { compare } from "../soundness/compare.ts";
import { evaluators } from "../soundness/evaluators.ts";
import { modelIn } from "../soundness/examine.ts";
import { bodies, globalsWith, modelWith, networks, roundWith } from "./bodies.ts";
import { judgements } from "./judgements.ts";

const runs = process.env.LOCKSTEP_FULL ? 300 : 60;

describe("random loops", () => {
  it.each([3, 4, 5])("over %i members are compared with all their orders", (members) => {
    const of = { 3: runs, 4: runs / 4, 5: runs / 20 }[members] ?? 0;
    fc.assert(
      fc.property(bodies, networks, (body, network) => {
        const found = judgements(modelWith(members, network, `for p in Node { ${body} }`));
        expect(found.map(({ said }) => said)).toEqual(found.map((judgement) => judgement.true));
      }),
      { numRuns: of, seed: 11 },
    );
  });

  it("in each other are accepted only if no orders of the two differ", () => {
    fc.assert(
      fc.property(bodies, bodies, networks, (outer, inner, network) => {
        const nested = `for p in Node { ${outer}\nfor q in Node { ${inner.replaceAll(/\bp\b/g, "q")} } }`;
        for (const judgement of judgements(modelWith(3, network, nested), 2))
          expect(judgement).not.toMatchObject({ fails: false, true: true });
      }),
      { numRuns: runs / 6, seed: 13 },
    );
  });

  it("come to the same in generated code", async () => {
    await fc.assert(
      fc.asyncProperty(bodies, networks, fc.integer({ min: 3, max: 4 }), async (body, network, members) => {
        const text = modelWith(members, network, `for p in Node { ${body} }`);
        const { engine } = evaluators;
        const { disagreements } = await compare(text, { maxStates: 5000 }, engine ? { engine } : {});
        expect(disagreements).toEqual([]);
      }),
      { numRuns: runs / 3, seed: 12 },
    );
  });

  // A round without messages is a loop over everybody.
  it("are judged like rounds", () => {
    const alike = bodies.filter((body) => !/send|mark|return/.test(body));
    const judged = (text: string) => {
      const machine = createMachine(modelIn(text));
      return machine
        .initialStates()
        .states.map((state) => machine.expand(state).failures.some(({ failure }) => failure.rule === "order"));
    };
    fc.assert(
      fc.property(alike, fc.integer({ min: 3, max: 4 }), (body, members) => {
        expect(judged(roundWith(members, body.replaceAll(/\bp\b/g, "self")))).toEqual(
          judged(globalsWith(members, "", `action go when ¬done { done := True for p in Node { ${body} } }`)),
        );
      }),
      { numRuns: runs / 2, seed: 14 },
    );
  });
});
