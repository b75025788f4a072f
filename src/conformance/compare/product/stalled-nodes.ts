/** In a model without time, finds a node that has to take an urgent action, and has nothing pending that could take it. */
import type { Model } from "../../../language/ir/index.ts";
import type { CodeNode } from "../code/node.ts";
import type { Sides, Successor } from "./outcome.ts";
import type { Divergence, ProductState } from "./product-state.ts";
import { outstandingActionOf } from "./urgent-steps.ts";

/** Whether a step serves a client's request for an action that is not urgent. No client has to make such a request. */
export function isOtherRequest({ event, ways }: Extract<Successor, { readonly kind: "pair" | "cut" }>): boolean {
  if (event?.kind !== "code" || event.node.isCalled(event.input.from)) return false;
  const { requests } = event.node;
  const request = requests.namedBy(event.input);
  if (request) return !requests.isUrgent(request.action);
  return ways?.every(({ steps: [first] }) => first !== undefined && !first.label.action.urgent) ?? false;
}

/** Whether something other than its own timers may wake the node later. */
const mayBeWoken = (node: CodeNode, { actions, variables }: Model): boolean =>
  node.uses.length + node.readings.clockVariables.length > 0 ||
  node.notificationOf(node) !== undefined ||
  variables.some(({ role, storage }) => role === "round" || storage === "shared") ||
  actions.some(({ receives, process }) => receives && node.parts.some(({ kind }) => kind.name === process?.name));

/** `active` has the nodes that can make progress by themselves. `isDeadlock` says that only a crash can happen. */
export function stalledIn(
  { nodes, model }: Sides,
  pair: ProductState,
  active: ReadonlySet<CodeNode>,
  isDeadlock: boolean,
): Divergence | undefined {
  const { machine, rules } = model;
  for (const [at, node] of nodes.entries()) {
    if (!pair.nodes[at]!.up || active.has(node) || model.isByzantine(pair.states[0]!, node)) continue;
    const { isExact } = node.requests;
    if (!isExact && !isDeadlock && (node.hasUntrackedTimers || mayBeWoken(node, machine.model))) continue;
    const actions = pair.states.map((state) => outstandingActionOf(machine, state, node));
    if (!actions.includes(undefined) && (isExact || rules.applies("urgent-action")))
      return { pair, overdue: { node, action: actions[0]! } };
  }
  return undefined;
}
