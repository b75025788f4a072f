/** The answers about abstract steps must not depend on what the table has kept. */
import { expect, it } from "vitest";
import { assembleProbe, layOut } from "../../../../src/checker/engine/index.ts";
import { AbstractSteps } from "../../../../src/checker/search/index.ts";
import { machineOf } from "../interpreter/spec.ts";

it.each([false, true])(
  "allows exactly the steps of the model while its table grows or is cleared (lazy: %s)",
  (isLazy) => {
    const { model } = machineOf(`model M
state x: 0..99999 = 0
action near(by_ in 1..40) when x + by_ <= 99999 { x += by_ }
action far(to_ in 0..29999) when x = 500 { x := 3 * to_ }`);
    const steps = new AbstractSteps(assembleProbe(layOut(model), []), { isLazy });
    const wrong: string[] = [];
    for (let round = 0; round < 2; round++)
      for (let from = 0; from < 3000; from++)
        for (const to of [from + 1, from + 40, from + 41, from + 42, from + 43, from + 20]) {
          const isStep = to - from <= 40 || (from === 500 && to % 3 === 0);
          if (steps.allows(Uint32Array.of(from, to)) !== (isStep ? "allowed" : "refused"))
            wrong.push(`${from} → ${to}`);
        }
    expect(wrong).toEqual([]);
  },
);
