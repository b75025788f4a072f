/**
 * Confirms the events of a compiled search with the interpreter. The interpreter replays the trace to each event and
 * produces the finding that is reported. If it reaches a different state or finds nothing wrong, the two evaluators
 * disagree. That is a bug in Lockstep, so it raises an internal error and never yields a verdict.
 */

import { InternalError } from "../../../base/support/index.ts";
import type { CapacityOverflow } from "../../engine/index.ts";
import type { Findings } from "../generic/findings.ts";
import { type Arrival, type Predecessors, pathOf } from "../generic/path.ts";
import type { Edge, PropertyOutline, Searchable } from "../generic/searchable.ts";
import type { Engine } from "./engine.ts";
import type { Event } from "./instance.ts";

export interface LevelEvent {
  readonly event: Event;
  /** The level of the state in which the event occurred. */
  readonly level: number;
}

/** A predecessor log that can also look up states by level. */
export interface Levels extends Predecessors {
  /** Returns the number of the state at `position` in `level`. Levels are numbered from 1. */
  number(level: number, position: number): number;
}

/** An event to confirm, with the state in which it occurred, either while checking that state or while expanding it. */
interface LocatedEvent {
  readonly event: Event;
  readonly number: number;
  readonly arrival: Arrival;
  /** The depth of the state. */
  readonly depth: number;
  /**
   * `parent` and `ordinal` sort events in the order of a sequential search: first the expanded state, then its steps.
   */
  readonly parent: number;
  readonly ordinal: number;
}

/** Names the problems that events stand for, without confirming them. */
export function namesOfProblems(
  { properties }: { readonly properties: readonly PropertyOutline[] },
  events: readonly LevelEvent[],
): readonly string[] {
  const names = events.map(({ event: { notice, id } }) => {
    if (notice === "deadlock") return "a deadlock";
    const isOfProperty = notice === "violated" || notice === "failed property";
    return (isOfProperty ? properties[id]?.name : undefined) ?? "a model error";
  });
  return [...new Set(names)];
}

export function confirmEvents<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  engine: Pick<Engine<State>, "encode">,
  findings: Findings<State, Step, Label, Failure>,
  arrivals: Levels,
  events: readonly LevelEvent[],
  deadlock: boolean,
): void {
  const located = events.map(({ event, level }): LocatedEvent => {
    const number = arrivals.number(level, event.position);
    const arrival = arrivals.arrival(number);
    if (event.expanding) return { event, number, arrival, depth: level, parent: number, ordinal: -1 };
    return { event, number, arrival, depth: level, parent: arrival.parent ?? -1, ordinal: arrival.ordinal };
  });
  located.sort((left, right) => left.parent - right.parent || left.ordinal - right.ordinal);
  for (const { event } of events) if (event.notice === "failed property") findings.reopen(event.id);
  const examined = new Set<number>();
  for (const { event, number, arrival, depth } of located) {
    const { states } = pathOf(machine, arrivals, arrival);
    const state = states[states.length - 1]!;
    requireSame(engine.encode(state), event, depth);
    if (!event.expanding) {
      const before = findings.seen;
      findings.check(state, undefined, true, depth, arrival);
      if (findings.seen === before && !confirms(machine, event, state)) throw disagreement(event, depth);
    } else if (!examined.has(number)) {
      examined.add(number);
      const isWrong = expand(machine, findings, state, number, arrival, depth, deadlock);
      if (!isWrong && !confirmsOfSteps(machine, event, state)) throw disagreement(event, depth);
    }
  }
}

/**
 * Re-evaluates the event's property in `state`. Needed when the findings did not change because the property had
 * already been reported.
 */
function confirms<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  { notice, id }: Event,
  state: State,
  old?: State,
): boolean {
  const answer = machine.property(id, state, old);
  return notice === "failed property" ? "failure" in answer : "value" in answer && !answer.value;
}

/** Like `confirms`, for a step property or a property of a successor state. */
function confirmsOfSteps<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  event: Event,
  state: State,
): boolean {
  const { notice } = event;
  if (notice !== "violated" && notice !== "failed property") return false;
  return machine.expand(state).steps.some(({ target }) => confirms(machine, event, target, state));
}

/** Expands `state` with the interpreter and records every problem with its steps. Returns whether there was any. */
function expand<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  findings: Findings<State, Step, Label, Failure>,
  state: State,
  number: number,
  here: Arrival,
  depth: number,
  deadlock: boolean,
): boolean {
  const { steps, failures, deadlocked } = machine.expand(state);
  const before = findings.seen;
  for (const { label, failure } of failures) findings.fail(failure, depth + 1, here, label);
  if (deadlocked && deadlock) {
    const terminal = machine.terminal(state);
    if ("failure" in terminal) findings.fail(terminal.failure, depth, here);
    else if (!terminal.value) findings.deadlock(depth, here);
  }
  for (const [ordinal, { target }] of steps.entries()) {
    const arrival = { parent: number, ordinal };
    const inside = machine.inside(target);
    // States that satisfy the constraints are checked separately, when they are first discovered.
    const isLeftOut = "failure" in inside || !inside.value;
    findings.check(target, state, isLeftOut, depth + 1, arrival);
    if ("failure" in inside) findings.fail(inside.failure, depth + 1, arrival);
  }
  return findings.seen > before;
}

function requireSame(words: Uint32Array | CapacityOverflow, event: Event, depth: number): void {
  const isSame =
    "length" in words && words.length === event.words.length && words.every((word, at) => word === event.words[at]);
  if (!isSame) throw new InternalError(`the engine and the interpreter disagree about a state of depth ${depth}`);
}

function disagreement({ notice, id }: Event, depth: number): InternalError {
  return new InternalError(
    `the engine and the interpreter disagree: the interpreter did not confirm "${notice}" (${id}) in a state of depth ${depth}`,
  );
}
