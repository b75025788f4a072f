/**
 * Computes all steps from a state. It runs every branch of every enabled instance, ordered by action, member,
 * parameters and envelope.
 */
import { type Action, isHandshake, type Network, redelivers } from "../../../language/ir/index.ts";
import { type Evaluator, holds, type Memo, Scope } from "../expressions/scope.ts";
import { attempt } from "../states/failure.ts";
import { type Branch, ghostSlotsOf, haveSameValues, StoredState } from "../states/state.ts";
import type {
  Blocked,
  Expansion,
  ExpansionOptions,
  Failure,
  Label,
  Obstacle,
  Step,
  StoppedBranch,
} from "../states/steps.ts";
import type { Universe } from "../states/universe.ts";
import type { Value } from "../values/values.ts";
import { triedEndings, withTriedCuts } from "./cut-trial.ts";
import { actors, eachInstance, falseConjunct, type Instance, type Visit } from "./instances.ts";
import type { Ending } from "./run.ts";

export function expand(
  plain: Evaluator,
  state: StoredState,
  locals: Map<number, Value>,
  memo: Memo,
  actions = plain.universe.model.actions,
  { randoms = [], parameters, self: actor, envelope, explainsCuts, reduced }: ExpansionOptions = {},
): Expansion {
  const { universe } = plain;
  const evaluator = universe.model.sampling
    ? { ...plain, draw: { randoms, isSampled: false, mayMissSteps: false } }
    : plain;
  const steps: Step[] = [];
  const failures: { label: Label; failure: Failure }[] = [];
  const cuts: Label[] = [];
  const obstacles: Obstacle[] | undefined = explainsCuts ? [] : undefined;
  const stopped: StoppedBranch[] | undefined = explainsCuts ? [] : undefined;
  let deadlocked = true;
  /** A tick or a redelivery that changes nothing is no progress. Nor is a redelivery that changes only ghosts. */
  const isIdle = (action: Action, { kind, branch }: Ending): boolean =>
    kind === "completed" &&
    (action.kind === "tick" || redelivers(universe.model, action)) &&
    haveSameValues(
      state,
      reduced ? (reduced(steps.at(-1)!.target) as StoredState) : branch,
      action.kind === "tick" ? undefined : ghostSlotsOf(universe),
    );
  for (const action of actions) {
    for (const self of actors(action)) {
      if (actor !== undefined && self !== actor) continue;
      const scope = new Scope(evaluator, state, { self, locals, memo });
      const visit: Visit = (found, status) => {
        if (status.kind === "refused") return;
        const instance: Instance =
          status.kind !== "failed" && isAided(found, scope) ? { ...found, isAided: true } : found;
        const live = countsAgainstDeadlock(instance);
        if (status.kind !== "ready") {
          if (status.kind === "cut") {
            cuts.push(labelOf(instance));
            obstacles?.push({ formula: falseConjunct(action, scope) });
          } else failures.push({ label: labelOf(instance), failure: status.failure });
          if (live) deadlocked = false;
          return;
        }
        triedEndings(instance, scope, (ending) => {
          if (ending.kind === "blocked" || ending.kind === "cut")
            stopped?.push({ label: labelOf(instance), full: fullNetworkOf(universe, ending.branch) });
          if (ending.kind === "blocked") return;
          if (ending.kind === "cut") {
            cuts.push(labelOf(instance, ending.branch));
            obstacles?.push({ network: ending.branch.full, formula: ending.branch.exhausted });
          } else if (ending.kind === "failed")
            failures.push({ label: labelOf(instance, ending.branch), failure: ending.failure });
          else steps.push(stepOf(universe, instance, ending.branch));
          if (deadlocked && live && !isIdle(action, ending)) deadlocked = false;
        });
      };
      eachInstance(action, self, scope, withTriedCuts(visit), (parameters || envelope) && { parameters, envelope });
    }
  }
  const expansion = { steps, failures, cuts, cut: cuts.length, obstacles, stopped, deadlocked };
  const { draw } = evaluator;
  return draw?.isSampled ? { ...expansion, isSampled: true, deadlocked: deadlocked && !draw.mayMissSteps } : expansion;
}

/** The network that has stopped a branch. A notice is never dropped: its connection reset is blocked instead. */
function fullNetworkOf({ model }: Universe, { full, sent }: Branch): Network | undefined {
  const notice = sent.find(({ envelope, dropped }) => dropped && envelope.message.isNotice);
  return notice ? model.networks[notice.envelope.message.network] : full;
}

/** The ids of the networks that have dropped a message of a step or, with `explainsCuts`, have blocked a branch. */
export function fullNetworksIn({ steps, stopped = [] }: Pick<Expansion, "steps" | "stopped">): ReadonlySet<number> {
  const ids = new Set<number>();
  for (const { sent } of steps)
    for (const { envelope, dropped } of sent) if (dropped) ids.add(envelope.message.network);
  for (const { full } of stopped) if (full && full.overflow !== "bound") ids.add(full.id);
  return ids;
}

export function labelOf({ action, self, parameters, envelope, forged, isAided }: Instance, branch?: Branch): Label {
  const label = {
    action,
    self,
    parameters,
    picks: branch?.picks ?? [],
    envelope,
    forged,
    handshake: branch?.handshake,
  };
  return isAided ? { ...label, isAided } : label;
}

function isAided({ action: { unaided }, forged }: Instance, scope: Scope): boolean {
  if (!unaided || forged) return false;
  const result = attempt(() => holds(unaided, scope));
  return "failure" in result || !result.value;
}

export function stepOf(universe: Universe, instance: Instance, branch: Branch): Step {
  const target = new StoredState(universe, branch.slots, branch.networks);
  const step = { label: labelOf(instance, branch), target, sent: branch.sent };
  return branch.discarded ? { ...step, discarded: branch.discarded } : step;
}

const progressActionKinds = new Set<Action["kind"]>(["action", "step", "handler", "round", "resume", "tick"]);

/**
 * Whether this instance, if enabled, means that the state is not a deadlock. Faults do not count, but a restart or heal
 * that is declared fair does.
 */
function countsAgainstDeadlock({ action, forged, isAided }: Instance): boolean {
  if (action.kind === "restart" || action.kind === "heal") return action.fair;
  return progressActionKinds.has(action.kind) && !forged && !isAided;
}

/** Returns the reason for each instance that has no step, in the order of `expand`, up to `maxEntries`. */
export function blockedIn(evaluator: Evaluator, state: StoredState, maxEntries: number): readonly Blocked[] {
  const found: Blocked[] = [];
  for (const action of evaluator.universe.model.actions) {
    // A blocked handshake is reported for its sender.
    if (action.dropsReply || action.isForgery || isHandshake(evaluator.universe.model, action.receives?.message))
      continue;
    for (const self of actors(action)) {
      if (found.length >= maxEntries) return found;
      const scope = new Scope(evaluator, state, { self });
      eachInstance(
        action,
        self,
        scope,
        withTriedCuts((instance, status) => {
          const own = status.kind === "ready" ? refusalOf(instance, scope) : reasonOf(status);
          const waits = (!own || status.kind === "cut") && isAided(instance, scope);
          const refusal: Refusal | undefined = waits ? { reason: silenceReason, span: action.span } : own;
          if (!refusal || instance.forged || found.length >= maxEntries) return;
          const { parameters, envelope } = instance;
          const { reason, span, formula } = refusal;
          found.push({ action, self, parameters, envelope, reason, span, formula });
        }),
      );
    }
  }
  return found;
}

const silenceReason = "it needs a message from a Byzantine process, which may stay silent";

type Refusal = Pick<Blocked, "reason" | "span" | "formula">;
type Reasons = Parameters<Parameters<typeof eachInstance>[3]>[1];

function reasonOf(status: Exclude<Reasons, { kind: "ready" }>): Refusal {
  if (status.kind === "refused") return status;
  if (status.kind === "cut") return { reason: "it is cut by its bound", span: status.span };
  return { reason: status.failure.message, span: status.failure.span };
}

/**
 * Explains why an instance whose guard holds has no step, using the first branch that ends early. Undefined if some
 * branch completes.
 */
function refusalOf(instance: Instance, scope: Scope): Refusal | undefined {
  let refusal: Refusal | undefined;
  let completes = false;
  triedEndings(instance, scope, (ending) => {
    if (ending.kind === "completed") completes = true;
    else if (ending.kind === "blocked") refusal ??= ending.branch.blocked;
    else if (ending.kind === "cut") refusal ??= { reason: "it is cut by a bound", span: instance.action.span };
    else refusal ??= { reason: ending.failure.message, span: ending.failure.span };
  });
  return completes ? undefined : refusal;
}
