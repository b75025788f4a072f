/** Compares the checker's verdict on a loop's order dependence with the result of running every order. */
import { deepStrictEqual } from "node:assert";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { modelIn } from "../soundness/examine.ts";
import { inEveryOrder, outcomes } from "./orders.ts";

interface Judgement {
  /** `said`: the checker reports an order error. `true`: the result really depends on the order. */
  readonly said: boolean;
  readonly true: boolean;
  readonly fails: boolean;
}

/** Evaluates the loop in an evenly spaced sample of the initial states. */
export function judgements(text: string, most = 6): readonly Judgement[] {
  const machine = createMachine(modelIn(text));
  const { states } = machine.initialStates();
  if (states.length === 0) throw new NothingCompared("the model has no initial state");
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
