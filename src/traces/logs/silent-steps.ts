/**
 * Determines which steps may happen without a log line: clock ticks and drift, the silent actions that the mapping
 * declares, and faults that the model declares but the log does not record.
 */
import { type Action, faultActionKinds, type Model, maxTicks } from "../../language/ir/index.ts";
import { isAlwaysLogged, nodeFaults, observesResets } from "./log/logged.ts";
import type { Survey } from "./log/survey.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { loggedFaultsOf, type Mapping } from "./model/mapping.ts";
import type { SilentSteps } from "./moves.ts";

const defaultMaxSilentSteps = 4;

/** The longest timer in ticks. A node may log nothing until a timer expires. */
const longestTimer = ({ variables }: Model): number =>
  Math.max(0, ...variables.map(({ role, type }) => (role === "timer" ? maxTicks(type) : 0)));

export function silentSteps(
  { lean: model, budgets }: FittedModel,
  survey: Survey,
  mapping: Mapping,
  { isGuessing, hasVagueLosses }: { readonly isGuessing: boolean; readonly hasVagueLosses: boolean },
): SilentSteps {
  const { losses, duplications } = survey;
  const declared = new Set(Object.keys(mapping.silent ?? {}));
  const loggedFaults = loggedFaultsOf(mapping);
  const actions = model.actions.filter(
    ({ name, kind }) =>
      kind === "tick" ||
      (kind === "drift"
        ? loggedFaults !== true || declared.has(name)
        : declared.has(name) && !isAssumedFault({ kind })),
  );
  const faults = new Map<string, number | undefined>();
  // A lost message matters only if it blocks a queue, and the attacker can deliver copies of the messages behind it.
  const canBeOvertaken = model.messages.every(({ id, isNotice }) => isNotice || model.attacker?.forgeries.has(id));
  const isBlockable = !model.attacker || !canBeOvertaken || !observesResets(survey);
  const inOrder = isBlockable && model.networks.some(({ discipline }) => discipline === "fifo");
  const logged = new Set<string>();
  const hasQueues = model.networks.some(({ discipline }) => discipline === "fifo");
  if (hasQueues && duplications.length > 0 && !isGuessing) logged.add("duplication");
  // If the log does not determine what is sent and received, a line may stand for the loss of any message.
  const isUndetermined = !survey.header.logged.msg || survey.header.logged.steps || hasVagueLosses;
  if (inOrder && losses.length > 0) {
    if (isAlwaysLogged("loss", survey) && isUndetermined) faults.set("loss", losses.length);
    else logged.add("loss");
  }
  for (const [kind, total] of budgets) {
    if (["partition", "pause", "byzantine", "attacker", "drift"].includes(kind)) continue;
    const isShown = kind === "disconnect" ? observesResets(survey) : isAlwaysLogged(kind, survey);
    if (isShown || (kind === "loss" && !inOrder)) continue;
    faults.set(kind, total);
    // Restarting a crashed node does not count as another fault.
    if (kind === "crash" && !faults.has("restart")) faults.set("restart", undefined);
  }
  if (loggedFaults === true) faults.clear();
  else for (const kind of loggedFaults || []) faults.delete(kind);
  return {
    actions,
    atMost: mapping.silentAtMost ?? Math.max(defaultMaxSilentSteps, longestTimer(model)),
    faults,
    perNode: new Set(nodeFaults),
    logged,
  };
}

/** Whether a silent step is a fault, as opposed to a clock tick or an action that the mapping declares as silent. */
export const isAssumedFault = ({ kind }: Pick<Action, "kind">): boolean =>
  kind === "restart" || faultActionKinds.has(kind);

/** Removes every fault from the steps that may happen without a log line. */
export const withoutFaults = (silent: SilentSteps): SilentSteps => ({
  ...silent,
  actions: silent.actions.filter((action) => !isAssumedFault(action)),
  faults: new Map(),
});
