/** Compares two runs of one step that must be alike: a step and its replay, or the same step from two merged states. */
import { effectText } from "./step/step-text.ts";
import type { NodeEffect, NodeState, StepResult } from "./step/steps.ts";
import { describeValue } from "./values/describe.ts";
import type { Encoded } from "./values/encode.ts";

export interface Observation extends StepResult {
  readonly facts: NodeState;
  /** The node's result, if it is plain data. */
  readonly data?: Encoded | undefined;
}

/** What each run did at the first point where they differ, as the predicate of a sentence. */
export interface Difference {
  readonly first: string;
  readonly second: string;
}

export function differenceOf(one: Observation, other: Observation): Difference | undefined {
  const differs = (text: (observation: Observation) => string) => ({ first: text(one), second: text(other) });
  for (let at = 0; at < Math.max(one.effects.length, other.effects.length); at++)
    if (!isSameEffect(one.effects[at], other.effects[at])) return differs(({ effects }) => effectText(effects[at]));
  if (one.data !== other.data) return differs(({ data }) => `has the result ${valueText(data)}`);
  if (one.facts.shown !== other.facts.shown) return differs(({ facts }) => `shows ${valueText(facts.shown)}`);
  if (one.draws !== other.draws) return differs(({ draws }) => `calls Math.random ${draws} times`);
  // A module may read the clock once, when it is first used. A run that reads it when the first did not has the wrong key.
  if (other.readsClock && !one.readsClock)
    return differs(({ readsClock }) => (readsClock ? "reads the clock" : "does not read the clock"));
  return undefined;
}

const valueText = (text: Encoded | undefined): string => (text === undefined ? "an object" : describeValue(text, 120));

function isSameEffect(one: NodeEffect | undefined, other: NodeEffect | undefined): boolean {
  if (!one || !other) return false;
  for (const key in one)
    if (key !== "site" && key !== "error" && Reflect.get(one, key) !== Reflect.get(other, key)) return false;
  return true;
}
