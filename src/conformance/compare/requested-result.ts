/** Works out what a request does in the model, so that a report can compare the code's step with that. */
import type { State } from "../../checker/interpreter/index.ts";
import type { CodeNode } from "./code/node.ts";
import type { OptOut } from "./code/opt-out.ts";
import type { Explained } from "./model/adversary.ts";
import { attemptsOf, isDisabled, type NamedRequest } from "./model/request-status.ts";
import type { ModelSide } from "./product/model-side.ts";
import type { Divergence } from "./product/product-state.ts";
import { urgentStepsOf } from "./product/urgent-steps.ts";
import type { CodeEvent } from "./trace-rows.ts";

const maxPaths = 300;

/** Returns the outcomes of the requested action, with and without the urgent actions that follow it. */
export function requestedPaths(
  { machine }: ModelSide,
  states: readonly State[],
  node: CodeNode,
  request: NamedRequest,
): readonly Explained[] {
  const paths = states.flatMap((origin): readonly Explained[] => {
    const attempts = attemptsOf(machine, origin, node, request);
    if (isDisabled(attempts)) return [{ state: origin, steps: [], origin }];
    return attempts.flatMap(({ steps }) => steps.map((step) => ({ state: step.target, steps: [step], origin })));
  });
  for (const { state, steps, origin } of paths)
    for (const step of paths.length < maxPaths ? urgentStepsOf(machine, state, node) : [])
      paths.push({ state: step.target, steps: [...steps, step], origin });
  return paths.slice(0, maxPaths);
}

/** Says what exact matching requires of a step. */
export function exactRuleText({ node, input, effects }: CodeEvent): string {
  const request = node.requests.namedBy(input);
  const rule = "with exact matching,";
  const remedy = node.ownInputs() ? "" : "; if clients request only some actions, list those in `inputs`";
  if (!request) return `${rule} only a request can take an action that clients request${remedy}`;
  return effects?.isSilent
    ? `${rule} the code must perform ${request.action} whenever it is requested and enabled${remedy}`
    : `${rule} a request takes ${request.action} once if that is enabled, and only \`urgent\` actions may follow`;
}

/** Says how to turn off the default of exact matching, if a step that the model does not allow may be due to it. */
export function matchingOptOutOf({ pair, event, overdue }: Divergence, { machine }: ModelSide): OptOut | undefined {
  if (event?.kind !== "code") return overdue?.node.matchingOptOut;
  const { node, input } = event;
  const request = node.matchingOptOut && node.uncompared.length === 0 && node.requests.namedBy(input);
  // No rule lets the code act on a disabled request.
  const isWrongAnyway = request && pair.states.every((state) => isDisabled(attemptsOf(machine, state, node, request)));
  return isWrongAnyway ? undefined : node.matchingOptOut;
}

/** Describes a divergence in which the code takes its boot input for a client's request of the same name. */
export function bootCollisionOf({
  event,
  breach,
  implementationError,
}: Divergence): { readonly message: string; readonly hint: string } | undefined {
  if (event?.kind !== "code" || breach || implementationError || !event.effects?.call || event.effects.isSilent)
    return undefined;
  const { node, before, input } = event.effects.call;
  const request = { ...input, from: "client" };
  if (!node.requests.isBoot(input) || !node.requests.namedBy(request)) return undefined;
  if (node.step(before, request).whole.after !== event.effects.after) return undefined;
  return {
    message: `${node.name} takes the input \`${input.type}\`, which every node gets when it boots, for the request of that name`,
    hint: "rename the action, or ignore this input if its `from` is `me.name`",
  };
}
