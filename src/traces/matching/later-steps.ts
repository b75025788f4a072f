/**
 * Lists the ways in which one step of the code may continue after its first action. If `n := c` is followed by
 * `n := 3 * n`, only solving both together finds `c` from the observed `n`.
 *
 * Only the shortest continuations are tried, so a match is missed if it needs another one to determine a value from a
 * large domain. That causes a false rejection, and never a false pass.
 */
import type { ObservedStep } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { summaryOf } from "./action-summary.ts";

const maxContinuations = 16;

/**
 * Returns sequences that start with `step` and end at its targets, shortest first. Each further action reads a variable
 * that an earlier one writes, and none occurs twice.
 */
export function continuationsOf(
  { state, filter, observation }: ObservedStep,
  actions: readonly Action[],
): readonly (readonly ObservedStep[])[] {
  const readsFrom = (reader: Action, writer: Action) =>
    [...summaryOf(writer).writes.keys()].some((variable) => summaryOf(reader).reads.has(variable));
  const sequences = [[filter.action]];
  for (const sequence of sequences)
    for (const next of actions) {
      if (sequences.length > maxContinuations) break;
      const isNew = (next.kind === "action" || next.kind === "step") && !sequence.some(({ id }) => id === next.id);
      if (isNew && sequence.some((one) => readsFrom(next, one))) sequences.push([...sequence, next]);
    }
  return sequences.slice(1).map((sequence) =>
    sequence.map((action, at) => ({
      state,
      filter: at === 0 ? filter : { action, self: action.process === filter.action.process ? filter.self : undefined },
      observation: at === sequence.length - 1 ? { extent: "whole", targets: observation!.targets } : undefined,
    })),
  );
}
