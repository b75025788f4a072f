/**
 * Finds the action that comes closest to leading from one state to another, to explain a refinement violation. Disabled
 * actions are run too, to see where they would lead. The closest action matches the wanted state in the most variables.
 * In a tie, the action that changes the same variables wins, and then a disabled one, because its guard is the better
 * explanation. If no action comes close, a blocked one that sends a wanted type of message is the next best.
 */
import { is } from "immutable";
import { allCodeIn } from "../../../language/ir/index.ts";
import { contributingValues } from "../expressions/contributing-values.ts";
import { type Evaluator, Scope } from "../expressions/scope.ts";
import { StoredState } from "../states/state.ts";
import type { ClosestAction, Envelope } from "../states/steps.ts";
import type { Value } from "../values/values.ts";
import { labelOf } from "./expand.ts";
import { actors, eachInstance, type Instance, type InstanceStatus } from "./instances.ts";
import { endings } from "./run.ts";

export function nearest(evaluator: Evaluator, before: StoredState, after: StoredState): ClosestAction | undefined {
  const { universe } = evaluator;
  let best: (ClosestAction & { readonly rank: readonly number[] }) | undefined;
  let sender: ClosestAction | undefined;
  const changed = differencesOf(before, after);
  const wanted = after.networks.flat().flatMap(({ envelope, text }) => (changed.has(text) ? envelope : []));
  const isWanted = ({ message, from, to }: Envelope) =>
    wanted.some((one) => one.message === message && one.from === from && one.to === to);
  const maxDistance = changed.size;
  const locals = new Map<number, Value>();
  for (const action of universe.model.actions) {
    const sent = allCodeIn(action.body).flatMap((code) => (code.kind === "send" ? code.message : []));
    for (const self of actors(action)) {
      const sends = wanted.find(({ from, message }) => from === self && sent.includes(message))?.message;
      const scope = new Scope(evaluator, before, { self, locals });
      const visit = (instance: Instance, status: InstanceStatus): void => {
        if (instance.parameters.length < action.parameters.length) return;
        endings(instance, scope, ({ kind, branch }) => {
          const refusal = refusalOf(status, kind === "blocked" ? branch.blocked : undefined, scope);
          if (sends && refusal && kind !== "completed")
            sender ??= { label: labelOf(instance, branch), target: before, refusal, sends };
          if (kind === "failed" || (kind === "blocked" && status.kind !== "ready")) return;
          const target = new StoredState(universe, branch.slots, branch.networks);
          if (distanceOf(target, before) === 0) return;
          const distance = distanceOf(target, after);
          const rank = [distance, changedByOnlyOne(before, target, after), refusal ? 0 : 1];
          const isBetter = best === undefined || isLower(rank, best.rank);
          // A message with other fields is two differences, but still close.
          const isClose = distance <= maxDistance || branch.sent.some(({ envelope }) => isWanted(envelope));
          if (isClose && isBetter) best = { label: labelOf(instance, branch), target, refusal, rank };
        });
      };
      eachInstance(action, self, scope, visit, { unguarded: true });
    }
  }
  return best ?? sender;
}

/** The slots in which two states differ, and the envelopes that only one of them has. */
function differencesOf(left: StoredState, right: StoredState): ReadonlySet<number | string> {
  const envelopesOf = ({ networks }: StoredState) => new Set(networks.flat().map(({ text }) => text));
  const slots = [...left.slots.keys()].filter((at) => !is(left.slots[at], right.slots[at]));
  return new Set([...slots, ...inOnlyOne(envelopesOf(left), envelopesOf(right))]);
}

const inOnlyOne = <Item>(left: ReadonlySet<Item>, right: ReadonlySet<Item>): readonly Item[] =>
  [...left, ...right].filter((item) => left.has(item) !== right.has(item));

const distanceOf = (left: StoredState, right: StoredState): number => differencesOf(left, right).size;

/** Counts the slots and envelopes that exactly one of two successors of `before` changes. */
const changedByOnlyOne = (before: StoredState, left: StoredState, right: StoredState): number =>
  inOnlyOne(differencesOf(before, left), differencesOf(before, right)).length;

function isLower(rank: readonly number[], other: readonly number[]): boolean {
  const at = rank.findIndex((value, index) => value !== other[index]);
  return at >= 0 && rank[at]! < other[at]!;
}

function refusalOf(
  status: InstanceStatus,
  blocked: { readonly reason: string; readonly span: ClosestAction["label"]["action"]["span"] } | undefined,
  scope: Scope,
): ClosestAction["refusal"] {
  switch (status.kind) {
    case "refused": {
      const { reason, span, formula } = status;
      return { reason, span, values: formula ? contributingValues(formula, scope) : [] };
    }
    case "cut":
      return { reason: "it is cut by its bound", span: status.span, values: [] };
    case "failed": {
      const { message: reason, span, values } = status.failure;
      return { reason, span, values };
    }
    case "ready":
      return blocked && { ...blocked, values: [] };
  }
}
