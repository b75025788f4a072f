/** Counts the enabled requests that code with inferred matching declines, for a note in the verdict. */
import { cached } from "../../../base/support/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import { bindersOf, isLarge } from "../../../traces/matching/index.ts";
import type { StepEffects } from "../code/node.ts";
import { actionsOfActor, attemptsOf, isEnabled } from "../model/request-status.ts";
import type { ModelSide } from "./model-side.ts";
import { isVisibleStep } from "./urgent-steps.ts";

/** The enabled requests for one action after which the code showed no effect. */
export interface DeclinedRequests {
  readonly process: string;
  readonly action: string;
  /** The number of them that would have had a visible effect in the model. */
  readonly declined: number;
  /** The number of them whose effect is hidden, so that the code may or may not have declined them. */
  readonly hidden: number;
  /** Whether to suggest `matching: "exact"`. */
  readonly canBeExact: boolean;
}

/** Classifies one step of the code. Undefined unless it has left out an effect that every state requires. */
export function declinedIn(
  { machine }: ModelSide,
  states: readonly State[],
  { call, isSilent }: StepEffects,
): DeclinedRequests | undefined {
  const request = call && isSilent && !call.node.requests.isExact && call.node.requests.namedBy(call.input);
  if (!request) return undefined;
  const { node } = call;
  const { action } = actionsOfActor(machine, node, ({ name }) => name === request.action)[0]!;
  // A note does not justify enumerating a large choice.
  const given = request.argumentsOf(action);
  if (
    action.urgent ||
    typeof given === "string" ||
    bindersOf(action).some((one) => isLarge(one) && !given.has(one.local.name))
  )
    return undefined;
  let isVisible = true;
  for (const state of states) {
    const attempts = attemptsOf(machine, state, node, request);
    if (!isEnabled(attempts)) return undefined;
    isVisible &&= attempts.every(({ steps }) => steps.every((step) => isVisibleStep(machine, node, state, step)));
  }
  if (!isVisible && !node.requests.mayBeHidden(action.name)) return undefined;
  const counts = { declined: Number(isVisible), hidden: Number(!isVisible) };
  return { process: node.parts[0]!.kind.name, action: action.name, ...counts, canBeExact: node.canBeExact };
}

/** Adds up the entries for each action, in order of name. */
export function sumOfDeclined(entries: Iterable<DeclinedRequests | undefined>): readonly DeclinedRequests[] {
  const sums = new Map<string, DeclinedRequests & { declined: number; hidden: number }>();
  for (const one of entries) {
    if (!one) continue;
    const sum = cached(sums, `${one.process}.${one.action}`, () => ({ ...one, declined: 0, hidden: 0 }));
    sum.declined += one.declined;
    sum.hidden += one.hidden;
  }
  return [...sums.keys()].sort().map((key) => sums.get(key)!);
}
