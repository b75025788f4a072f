/** Runs every branch through the body of an enabled instance, and reports how each one ends. */

import type { Action } from "../../../language/ir/index.ts";
import { holds, Scope } from "../expressions/scope.ts";
import { forEachBranch } from "../states/choices.ts";
import { ModelFailure } from "../states/failure.ts";
import { duplicate, duplicateFits, lose, networkBeyondCapacity, networkOf, takeOut } from "../states/network.ts";
import { Branch, type Flow } from "../states/state.ts";
import type { Envelope, Failure } from "../states/steps.ts";
import { execute } from "./execute.ts";
import { completeHandshake } from "./handshake.ts";
import type { Instance } from "./instances.ts";
import { runRound } from "./rounds.ts";

/** The result of one branch through a body. */
export type Ending =
  | { readonly kind: "completed"; readonly branch: Branch }
  | { readonly kind: "blocked"; readonly branch: Branch }
  | { readonly kind: "cut"; readonly branch: Branch }
  | { readonly kind: "failed"; readonly branch: Branch; readonly failure: Failure };

/**
 * Visits every ending of `instance`, or stops once `isDone`. `scope` must be for the state before the step, with the
 * instance's parameters bound.
 */
export function endings(
  instance: Instance,
  scope: Scope,
  visit: (ending: Ending) => void,
  isDone?: () => boolean,
): void {
  forEachBranch((choices) => {
    const branch = new Branch(scope.view, choices);
    const { self, locals, memo: pastMemo } = scope;
    const inner = new Scope(scope.evaluator, branch, { before: scope.view, self, locals, pastMemo });
    try {
      const flow = runOnce(instance, inner, branch);
      visit({ kind: flow === "blocked" || flow === "cut" ? flow : "completed", branch });
    } catch (problem) {
      if (!(problem instanceof ModelFailure)) throw problem;
      visit({ kind: "failed", branch, failure: problem.failure });
    }
  }, isDone);
}

function runOnce({ action, envelope, position }: Instance, scope: Scope, branch: Branch): Flow {
  // `enabled` may be evaluated in the middle of a step, so clear that step's pending handshake.
  if (scope.evaluator.isTrial)
    for (const { id, handshake } of scope.universe.model.networks) if (handshake) branch.networks[id] = [];
  if (envelope && position !== undefined) {
    const network = networkOf(scope.universe.model, envelope.message);
    if (action.kind === "duplication") {
      // Duplication has no effect in a set, or in a round, which has at most one message of a type per sender and receiver.
      if (network.discipline !== "set" && network.discipline !== "synchronous") {
        if (refusesDuplicate(action, envelope, scope, branch)) return "blocked";
        duplicate(network, branch, position);
      }
    } else if (action.kind === "loss") lose(network, branch, position);
    else if (network.discipline !== "set") takeOut(network, branch, position);
  }
  if (action.rounds) {
    const flow = runRound(action, scope, branch);
    if (flow !== "next") return flow;
  }
  const flow = execute(scope.evaluator.cutTrial?.get(action) ?? action.body, scope, branch);
  return flow === "blocked" || flow === "cut" ? flow : completeHandshake(action, scope, branch);
}

/** Tests the limits on duplicates, and records in `branch` the one that is reached. */
function refusesDuplicate({ waitsForRoom, span }: Action, envelope: Envelope, scope: Scope, branch: Branch): boolean {
  const { model } = scope.universe;
  if (!duplicateFits(networkOf(model, envelope.message), branch, envelope)) {
    branch.blocked = { reason: "no more duplicates can wait in the network", span };
    return true;
  }
  if (!waitsForRoom || model.duplicatesAtAnyLoad || !holds(waitsForRoom, scope)) return false;
  branch.full = networkBeyondCapacity(model, branch);
  if (branch.full) branch.blocked = { reason: "a network is beyond its declared capacity", span };
  return branch.full !== undefined;
}
