/** Explains a liveness counterexample like a deadlock: what blocks each fair action that its loop never takes. */
import { distinct } from "../../base/support/index.ts";
import { type Action, type Expr, isFixed, type StepPattern } from "../../language/ir/index.ts";
import { type Blocked, is, type Machine, type State } from "../interpreter/index.ts";
import { loopStart } from "./behaviours/behaviour.ts";
import { actionsAffecting } from "./behaviours/influence.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { type BlockedAction, blockedActions } from "./blocked.ts";
import { sameEnvelope } from "./match.ts";
import { type Origins, originsOfBlocked } from "./origins.ts";
import { isStateless } from "./reads.ts";

/** The number of blocked instances that are examined in a state, of those that are kept, and of the loop's states. */
const limits = { examined: 5000, kept: 400, states: 50 };

/**
 * Explains an action in the last state if it is blocked there, and otherwise in the first state of the loop that blocks
 * it. Actions of the second kind come first, since they are the nearest to being taken. Without a `formula`, the cause involves all actions.
 */
export function blockedFairActions(
  trace: Trace,
  machine: Machine,
  formula: Expr | undefined,
): { readonly blocked: readonly BlockedAction[]; readonly origins: Origins } {
  const [start, end] = [loopStart(trace), trace.steps.length];
  const patterns = trace.model.behaviours.fairness.flatMap((one) => one.patterns);
  const accounted: Instance[] = trace.steps.slice(start).map(({ label }) => label);
  const involved = formula && actionsAffecting(trace.model, formula);
  const isInvolved = (action: Action): boolean => involved?.has(action) ?? true;
  const explainAfter = (step: number) => {
    const state = stateAt(trace, step);
    const items = machine
      .blocked(state, limits.examined)
      .filter((item) => patterns.some((pattern) => covers(pattern, item, machine)) && !isIdle(item, state))
      .filter((item) => !accounted.some((other) => overlaps(item, other)))
      .slice(0, limits.kept);
    accounted.push(...items);
    const [near, far] = [true, false].map((wanted) => items.filter(({ action }) => isInvolved(action) === wanted));
    const blocked = [
      ...blockedActions(state, machine, near),
      ...blockedActions(state, machine, far).map((one) => ({ ...one, isUninvolved: true as const })),
    ].map((one) => (step === end ? one : { ...one, reason: `after step ${step}, ${one.reason}` }));
    return { blocked, writes: originsOfBlocked(trace, step, machine, near!).writes };
  };
  const last = explainAfter(end);
  const length = Math.min(end - start - 1, limits.states);
  const parts = [...Array.from({ length }, (_, at) => explainAfter(start + 1 + at)), last];
  const writes = distinct(
    parts.flatMap((part) => part.writes),
    ({ name, step }) => `${name} ${step}`,
  );
  return { blocked: parts.flatMap((part) => part.blocked), origins: { writes, forged: [] } };
}

/** An item without parameters or a message stands for all instances of its action. */
function covers(pattern: StepPattern, item: Blocked, machine: Machine): boolean {
  const isInstance = item.parameters.length > 0 || item.envelope !== undefined;
  return machine.fits(isInstance ? pattern : { ...pattern, where: [] }, { ...item, picks: [], forged: false });
}

type Instance = Pick<Blocked, "action" | "self" | "parameters" | "envelope">;

const overlaps = (one: Instance, other: Instance): boolean =>
  one.action === other.action &&
  one.self === other.self &&
  other.parameters.slice(0, one.parameters.length).every(({ value }, at) => is(value, one.parameters[at]!.value)) &&
  (!one.envelope || !other.envelope || sameEnvelope(one.envelope, other.envelope));

/**
 * Whether the item explains nothing: a handler for which no message waits, a step of a task that is at another step,
 * or an instance that no state allows, such as `send(p)` with the guard `p != self`.
 */
function isIdle({ action, self, formula }: Blocked, state: State): boolean {
  const message = action.receives?.message;
  if (message)
    return !state
      .envelopes(message.network)
      .some(({ envelope }) => envelope.message === message && envelope.to === self);
  if (!formula) return false;
  const isElsewhere = action.kind === "step" && formula.kind === "is" && formula.span === action.span;
  return isElsewhere || (action.parameters.length > 0 && isStateless(formula) && !isFixed(formula));
}
