/**
 * Matches an event of a node that holds messages. The event may handle any of them, in any order with the node's other
 * actions.
 */
import { cached } from "../../base/support/index.ts";
import type { Envelope, Machine, State } from "../../checker/interpreter/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { findMatches, findNearMisses, type MatchProblem, NodeActions, type Path } from "../matching/index.ts";
import {
  type EventContext,
  type EventMatches,
  eventProblem,
  explanationOf,
  type FollowUps,
  isSameEnvelope,
  limitText,
  unloggedVariablesOf,
} from "./implementation-steps.ts";
import type { RequestedAction } from "./requested-action.ts";

/** The messages that an event may handle. */
export interface HeldEnvelopes {
  /** The messages that the code has finished, and that no earlier event can have handled. */
  readonly finished: readonly Envelope[];
  /** The other messages that the code has finished. */
  readonly released: readonly Envelope[];
  readonly unfinished: readonly Envelope[];
}

export interface HeldEvent extends EventContext, HeldEnvelopes {
  readonly followUps: FollowUps;
  readonly asked: RequestedAction | undefined;
  readonly isForged: (envelope: Envelope) => boolean;
}

const actionsByModel = new WeakMap<Model, Map<string, NodeActions>>();

/** Returns the explanations that handle the released messages, and then those that handle as few as possible. */
export function matchHeldEvent(machine: Machine, event: HeldEvent): EventMatches {
  const { finished, released, followUps } = event;
  const choices = followUps.isCut ? [[]] : released.length > 0 ? [[...finished, ...released], finished] : [finished];
  const outcomes = choices.map((due) => findMatches(problemOf(machine, event, due)));
  return {
    explanations: outcomes.flatMap(({ found }) => found.map(explanationOf)),
    limit: limitText(outcomes.find(({ limit }) => limit)?.limit, event),
  };
}

/** Returns step sequences that come close to an event that has no match. They handle its first finished message. */
export function nearMissesOfHeldEvent(machine: Machine, event: HeldEvent): EventMatches["explanations"] {
  const [received] = event.finished;
  return findNearMisses({ ...problemOf(machine, event, []), watched: new Set() })
    .filter(
      ({ steps }) => !received || steps.some(({ label }) => label.envelope && isSameEnvelope(label.envelope, received)),
    )
    .map(explanationOf);
}

/** `due` are the messages that the model must handle, unless it has no enabled handler for them. */
function problemOf(machine: Machine, event: HeldEvent, due: readonly Envelope[]): MatchProblem<Path> {
  const { self, start, followUps, asked, refusals, isForged, isRetained, finished, released, unfinished } = event;
  const { model } = machine;
  const kind = model.processes.find(({ members }) => members.includes(self))!;
  const known = cached(actionsByModel, model, () => new Map<string, NodeActions>());
  const actions = cached(known, self, () => NodeActions.of(model, [{ name: self, kind }], false, true));
  const recorded = <Result extends Pick<ReturnType<Machine["take"]>, "refusals">>(attempt: Result): Result => {
    refusals.push(...attempt.refusals.filter(({ failure }) => failure));
    return attempt;
  };
  const receive: NonNullable<MatchProblem<Path>["held"]>["receive"] = (state, { action }, wanted, observe) => {
    const envelope = (other: Envelope) => isSameEnvelope(other, wanted);
    return recorded(
      machine.take(state, { action, self, envelope, observe, forgeries: isForged(wanted) ? [wanted] : [] }),
    );
  };
  const isIgnorable = (state: State, envelope: Envelope) =>
    actions.all
      .filter(({ action }) => action.receives?.message.id === envelope.message.id)
      .map((handler) => receive(state, handler, envelope))
      .every((attempt) => attempt.steps.length === 0 && !attempt.refusals.some(({ failure }) => failure));
  const handlesDue = ({ steps, state }: Path) => {
    const handled = steps.flatMap(({ label }) => label.envelope ?? []);
    return due.every((envelope) => {
      const at = handled.findIndex((other) => isSameEnvelope(other, envelope));
      if (at >= 0) handled.splice(at, 1);
      if (at >= 0 || isRetained(envelope) || isForged(envelope)) return true;
      const isQueued = model.networks[envelope.message.network]!.discipline === "fifo";
      return isIgnorable(state, envelope) || (!isQueued && isIgnorable(start, envelope));
    });
  };
  const problem = eventProblem(machine, event, [{ steps: [], state: start }]);
  const envelopes = [...finished, ...released, ...unfinished];
  const isExhaustive = followUps.hasUnloggedVariables || followUps.isCut === true;
  return {
    ...problem,
    actions,
    held: { envelopes, receive },
    allowsOthers: problem.allowsOthers || followUps.isCut === true,
    watched: isExhaustive ? unloggedVariablesOf(model, actions, problem.targets) : nothingWatched,
    isExhaustive,
    maxUnobserved: event.maxUnobserved + envelopes.length,
    accepts: (path) => problem.accepts(path) && handlesDue(path),
    rowsOf: ({ name }) => (name === asked?.name ? [asked.parameters] : undefined),
    take: (state, { action }, parameters, observe) =>
      recorded(machine.take(state, { action, self, parameters, observe })),
  };
}

const nothingWatched: MatchProblem<Path>["watched"] = new Set();
