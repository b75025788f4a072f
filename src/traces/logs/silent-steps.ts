/**
 * Determines which steps may happen without a log line: clock ticks and drift, the silent actions that the mapping
 * declares, and faults that the model declares but the log does not record. Also checks, at the end of the log, that
 * the logged losses were possible.
 */
import { type Action, type Model, maxTicks } from "../../language/ir/index.ts";
import { byzantineNodes } from "./byzantine.ts";
import { isAlwaysLogged, isLoggedOutsideGaps, observesResets } from "./log/logged.ts";
import type { Survey } from "./log/survey.ts";
import type { Matcher } from "./matcher.ts";
import { countEnvelopes, envelopeKey, isUnordered } from "./message-tracker.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import type { Mapping } from "./model/mapping.ts";
import type { SilentSteps } from "./moves.ts";
import type { SearchNode } from "./search-node.ts";

const defaultMaxSilentSteps = 4;

/** The longest timer in ticks. A node may log nothing until a timer expires. */
const longestTimer = ({ variables }: Model): number =>
  Math.max(0, ...variables.map(({ role, type }) => (role === "timer" ? maxTicks(type) : 0)));

export function silentSteps({ lean: model, budgets }: FittedModel, survey: Survey, mapping: Mapping): SilentSteps {
  const { losses } = survey;
  const declared = new Set(Object.keys(mapping.silent ?? {}));
  const actions = model.actions.filter(
    ({ name, kind }) => kind === "tick" || kind === "drift" || (declared.has(name) && !isFault(kind)),
  );
  const faults = new Map<string, number | undefined>();
  // A lost message matters only if it blocks a queue, and the attacker can deliver copies of the messages behind it.
  const canBeOvertaken = model.messages.every(({ id, isNotice }) => isNotice || model.attacker?.forgeries.has(id));
  const isBlockable = !model.attacker || !canBeOvertaken || !observesResets(survey);
  const inOrder = isBlockable && model.networks.some(({ discipline }) => discipline === "fifo");
  if (inOrder && isAlwaysLogged("loss", survey) && losses.length > 0) faults.set("loss", losses.length);
  for (const [kind, total] of budgets) {
    if (["partition", "pause", "byzantine", "attacker", "drift"].includes(kind)) continue;
    const isShown = kind === "disconnect" ? observesResets(survey) : isAlwaysLogged(kind, survey);
    if (isShown || (kind === "loss" && !inOrder)) continue;
    faults.set(kind, total);
    // Restarting a crashed node does not count as another fault.
    if (kind === "crash" && !faults.has("restart")) faults.set("restart", undefined);
  }
  if (mapping.loggedFaults === true) faults.clear();
  else for (const kind of mapping.loggedFaults || []) faults.delete(kind);
  const inGaps = new Set([...faults.keys()].filter((kind) => isLoggedOutsideGaps(kind, survey)));
  return {
    actions,
    atMost: mapping.silentAtMost ?? Math.max(defaultMaxSilentSteps, longestTimer(model)),
    faults,
    inGaps,
  };
}

/** Whether a silent step is a fault, as opposed to a clock tick or an action that the mapping declares as silent. */
export const isAssumedFault = ({ kind }: Action): boolean => isFault(kind) || kind === "drift";

/** Removes every fault from the steps that may happen without a log line. */
export const withoutFaults = (silent: SilentSteps): SilentSteps => ({
  ...silent,
  actions: silent.actions.filter((action) => !isAssumedFault(action)),
  faults: new Map(),
});

const isFault = (kind: Action["kind"]): boolean =>
  kind === "crash" ||
  kind === "restart" ||
  kind === "loss" ||
  kind === "duplication" ||
  kind === "disconnect" ||
  kind === "partition" ||
  kind === "pause";

/**
 * Checks the logged losses against the final state: a lost message was sent and never received, so it must still be in
 * flight. Returns an error message otherwise.
 */
export function validateLosses(matcher: Matcher, survey: Survey, { state }: SearchNode): string | undefined {
  const { model } = matcher.machine;
  const { msg } = survey.header.logged;
  // Unless received messages are logged, which copy was received is a guess, and so is which one was lost.
  if (!isAlwaysLogged("loss", survey) || !msg || survey.losses.length === 0) return undefined;
  const copied = survey.duplications.length > 0 && !model.actions.some(({ kind }) => kind === "duplication");
  if (copied) return undefined;
  const isHonest = (node: string) => !byzantineNodes(model, state).has(matcher.member(node));
  const losses = survey.losses.filter(({ from, to }) => isHonest(from) && isHonest(to));
  const parcels = model.networks.flatMap(({ id }) => state.envelopes(id));
  const inFlight = new Map(parcels.map((parcel) => [envelopeKey(matcher.machine, parcel.envelope), parcel]));
  for (const [text, count] of countEnvelopes(matcher, losses)) {
    const found = inFlight.get(text);
    const message = model.messages.find(({ name }) => text.startsWith(`${name} `));
    // A copy that the attacker delivered is matched with the original, even if that was lost.
    if (!message || !isUnordered(model, message) || model.attacker?.forgeries.has(message.id)) continue;
    if ((found?.count ?? 0) < count)
      return `the log records ${count === 1 ? "a loss" : `${count} losses`} of ${text}, but only ${found?.count ?? 0} can have been lost`;
  }
  return undefined;
}
