/**
 * Matches an event that names its model actions but leaves their parameters open. The parameters come from the logged
 * messages, and independent repetitions of an action are tried in one order only.
 */
import { cached } from "../../base/support/index.ts";
import type { Attempt, Machine, State } from "../../checker/interpreter/index.ts";
import type { Action, Variable } from "../../language/ir/index.ts";
import {
  findMatches,
  findNearMisses,
  type MatchProblem,
  type NodeAction,
  NodeActions,
  nodeAction,
  type Path,
  type Row,
  summaryOf,
} from "../matching/index.ts";
import {
  type EventContext,
  type EventMatches,
  eventProblem,
  explanationOf,
  limitText,
} from "./implementation-steps.ts";
import { outOfRangeParameters } from "./requested-action.ts";

export interface NamedEvent extends EventContext {
  /** The actions to take, in order. Each entry lists alternatives. */
  readonly sequence: readonly (readonly Action[])[];
  readonly take: (state: State, action: Action, parameters: Row) => Attempt;
}

const unwatched: ReadonlySet<Variable> = new Set();

function problemOf(machine: Machine, event: NamedEvent): MatchProblem<Path> {
  const { self, start, take, refusals, parametersOf } = event;
  const known = new Map<Action, NodeAction>();
  const sequence = event.sequence.map((alternatives) =>
    alternatives.map((action) => cached(known, action, () => nodeAction(action, action.process ? self : undefined))),
  );
  const problem = eventProblem(machine, event, [{ state: start, steps: [] }]);
  // A lone action with one `send` must use it for the new message.
  const sendsOnlyNew =
    sequence.length === 1 &&
    problem.messages.some(({ isRequired }) => isRequired) &&
    event.sequence[0]!.every((action) => summaryOf(action).sends.length <= 1);
  return {
    ...problem,
    actions: new NodeActions(machine.model, [...known.values()]),
    sequence,
    watched: unwatched,
    isExhaustive: true,
    ignoresResends: sendsOnlyNew,
    rowsOf: (action) => [parametersOf(action)],
    take: (state, { action }, parameters) => {
      const attempt = take(state, action, parameters);
      refusals.push(...attempt.refusals);
      const derived = new Map([...parameters].filter(([name]) => !parametersOf(action).has(name)));
      refusals.push(...outOfRangeParameters(action, self, { name: action.name, parameters: derived }));
      return attempt;
    },
  };
}

export function matchNamedActions(machine: Machine, event: NamedEvent): EventMatches {
  const problem = problemOf(machine, event);
  // As in `matchImplementationStep`, the logged order of the messages in a channel is preferred but not required.
  let outcome = findMatches(problem);
  if (outcome.found.length === 0 && problem.messages.length > 1)
    outcome = findMatches({ ...problem, isOrdered: false });
  return { explanations: outcome.found.map(explanationOf), limit: limitText(outcome.limit, event) };
}

/** Returns sequences of the named actions that come close to an event that has no match. */
export const nearMissesOfNamed = (machine: Machine, event: NamedEvent) =>
  findNearMisses(problemOf(machine, event))
    .filter(({ steps }) => steps.length === event.sequence.length)
    .map(explanationOf);
