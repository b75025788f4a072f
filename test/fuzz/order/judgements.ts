/** What the checker says of the order of a loop, beside what all orders show. */
import { deepStrictEqual } from "node:assert";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { modelIn } from "../soundness/examine.ts";
import { inEveryOrder, outcomes } from "./orders.ts";

interface Judgement {
  /** Whether the loop's order is said to count, and whether it does. */
  readonly said: boolean;
  readonly true: boolean;
  readonly fails: boolean;
}

/** For some initial states. */
export function judgements(text: string, most = 6): readonly Judgement[] {
  const machine = createMachine(modelIn(text));
  const { states } = machine.initialStates();
  const apart = Math.ceil(states.length / most);
  const positions = [...states.keys()].filter((at) => at % apart === 0);
  const orders = inEveryOrder(modelIn(text), positions);
  return positions.map((position, at) => {
    const state = states[position]!;
    const { failures } = machine.expand(state);
    const said = failures.some(({ failure }) => failure.rule === "order");
    const [first, ...others] = orders[at] ?? [];
    const differs = others.some((other) => other.join("\n") !== first?.join("\n"));
    if (!said && !differs) deepStrictEqual(outcomes(machine, state), first);
    return { said, true: differs, fails: failures.length > 0 };
  });
}
