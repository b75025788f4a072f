/** Finds the values in a step of the code that do not fit their types. */
import type { Failure, Machine } from "../../../checker/interpreter/index.ts";
import { brokenRuleText } from "../../../traces/logs/index.ts";
import type { Actor } from "../model/adversary.ts";
import { comparedFields } from "./compared-fields.ts";
import type { StepEffects } from "./node.ts";

/** What one node does in a step. A synchronous round has a part for each node. */
export interface StepPart {
  readonly node: Actor;
  readonly effects: StepEffects;
}

export const excessesOf = ({ model, rangeError }: Machine, parts: readonly StepPart[]): readonly Failure[] =>
  parts
    .flatMap(({ node, effects: { after, sent } }) => [
      ...comparedFields(model, node).map(({ variable: { type, name, span } }, at) =>
        after.shown[at] === undefined ? undefined : rangeError(type, after.shown[at], name, span),
      ),
      ...sent.flatMap(({ message, fields }) =>
        message.fields.map(({ type, name }, at) => rangeError(type, fields.get(at)!, name, message.span)),
      ),
    ])
    .flatMap((failure) => (failure?.exceeded ? failure : []));

/** Describes the first such value whose type `grow` does not enlarge. */
export const brokenRuleOf = (machine: Machine, parts: readonly StepPart[]): string | undefined =>
  excessesOf(machine, parts).flatMap((failure) => brokenRuleText(failure, machine.model) ?? [])[0];
