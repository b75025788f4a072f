/** Finds out which of the model's `reachable` claims the code reaches. */

import type { Pausable } from "../../base/row-search/index.ts";
import { createMachine, type Machine, meetsClaim, type State } from "../../checker/interpreter/index.ts";
import { type Action, eachStatement, type Model, type Property, type Variable } from "../../language/ir/index.ts";
import { eachRead, variablesOf } from "../../traces/matching/index.ts";
import { GhostReplay } from "./ghost-replay.ts";
import { type ProductGraph, replayAllPaths, replayShortestPaths } from "./ghost-search.ts";
import type { Actor } from "./model/adversary.ts";
import type { ExploredStates } from "./product/explored-states.ts";
import type { ModelSide } from "./product/model-side.ts";

export interface ClaimsInput {
  /** The model with its ghosts and properties. */
  readonly model: Model;
  /** The model that the search used. */
  readonly side: ModelSide;
  readonly nodes: readonly Actor[];
  readonly explored: ExploredStates;
  readonly graph: ProductGraph;
  /** Whether the search explored all product states. */
  readonly isComplete: boolean;
  /** The names of the claims on which the verdict depends. They get a greater effort. */
  readonly sought: readonly string[];
}

export interface ClaimResults {
  readonly reached: readonly string[];
  readonly unreached: readonly string[];
  /** Claims that read ghosts or use `old`, and were not seen to hold, although they might on a path that was not replayed. */
  readonly undecided: readonly string[];
  /** Those of `undecided` that no search of the code can see, because they depend on a ghost field or on a query. */
  readonly unobservable: readonly string[];
}

/** The number of steps to replay with ghosts: just to report a claim, and if the verdict depends on it. */
const reportEffort = { shortest: 1_000, all: 2_000 };
const verdictEffort = { shortest: 10_000, all: 30_000 };
/** A product state has about this many successors. It is used to skip a replay of all paths that could not finish. */
const typicalSuccessors = 4;
const statesPerPause = 256;

export function* checkClaims(input: ClaimsInput): Pausable<ClaimResults> {
  const { model, side, nodes, explored, graph, isComplete, sought } = input;
  const all = model.properties.filter(({ kind }) => kind === "reachable");
  const claims = all.filter(({ needsGhostField }) => !needsGhostField);
  const unknown = all.flatMap(({ name, needsGhostField }) => (needsGhostField ? name : []));
  if (claims.length === 0) return { reached: [], unreached: [], undecided: unknown, unobservable: unknown };
  const lean = side.machine.model;
  const replayed = claims.filter((claim) => claim.isStepClaim || readsGhosts(claim, lean));
  const reached = new Set<Property>();
  for (const claim of claims)
    if (!replayed.includes(claim) && (yield* holdsSomewhere(explored, claim))) reached.add(claim);

  const machine = createMachine(model);
  const unobservable = unobservableGhosts(model, lean, nodes);
  const observable = claims.filter(({ formula }) => ![...variablesOf(formula)].some((one) => unobservable.has(one)));

  // A replay also sees the states between the model steps of one step of the code, in which any claim may hold.
  const wanted = sought.length > 0 ? claims.filter(({ name }) => sought.includes(name)) : replayed;
  const isDone = () => wanted.every((claim) => reached.has(claim));
  const effort = sought.length > 0 ? verdictEffort : reportEffort;
  let isExhaustive = false;
  if (!isDone()) {
    const replay = new GhostReplay(machine, side, (state, old) => addMet(reached, claims, machine, state, old));
    yield* replayShortestPaths(explored, replay, { maxSteps: effort.shortest, isDone });
    if (isComplete && (sought.length > 0 || explored.size * typicalSuccessors <= effort.all))
      isExhaustive = yield* replayAllPaths(graph, replay, { maxSteps: effort.all, isDone });
  }

  const isDecided = (claim: Property) => !replayed.includes(claim) || (isExhaustive && observable.includes(claim));
  const names = (isListed: (claim: Property) => boolean) => claims.filter(isListed).map(({ name }) => name);
  return {
    reached: names((claim) => reached.has(claim)),
    unreached: names((claim) => !reached.has(claim) && isDecided(claim)),
    undecided: [...names((claim) => !reached.has(claim) && !isDecided(claim)), ...unknown],
    unobservable: [...names((claim) => !reached.has(claim) && !observable.includes(claim)), ...unknown],
  };
}

function* holdsSomewhere(explored: ExploredStates, { formula }: Property): Pausable<boolean> {
  const holdsAt = explored.testOf(formula);
  // Claims tend to describe progress, so start with the deepest states.
  for (let index = explored.size - 1; index >= 0; index--) {
    if (index % statesPerPause === 0) yield;
    if (holdsAt(index)) return true;
  }
  return false;
}

/** Adds the claims that `state` meets or, if `old` is given, those that the step to it meets. */
function addMet(met: Set<Property>, claims: readonly Property[], machine: Machine, state: State, old?: State): void {
  for (const claim of claims)
    if (!met.has(claim) && !claim.isStepClaim === !old && meetsClaim(machine, claim, state, old)) met.add(claim);
}

/** Whether a claim needs more than the states of the search. `enabled` runs actions, which may write ghosts. */
export function readsGhosts({ formula }: Property, lean: Model): boolean {
  let found = false;
  eachRead(formula, {
    read: (variable) => {
      found ||= variable.storage === "ghost" || !lean.variables.includes(variable);
    },
    peek: (kind) => {
      found ||= kind !== "sent";
    },
  });
  return found;
}

const isOfCode = ({ process }: Action, nodes: readonly Actor[]): boolean =>
  nodes.some(({ parts }) => parts.some(({ kind }) => kind.name === process?.name));

/**
 * The ghosts that an action of the code writes without any other effect, such as a query. Lock-step cannot tell whether
 * the code takes such an action.
 */
function unobservableGhosts(model: Model, lean: Model, nodes: readonly Actor[]): ReadonlySet<Variable> {
  const written = new Set<Variable>();
  for (const [at, action] of model.actions.entries())
    if (action.kind === "action" && isOfCode(action, nodes) && lean.actions[at]!.body.length === 0)
      eachStatement(action.body, (statement) => {
        if (statement.kind === "assign") written.add(statement.place.root.variable);
      });
  return written;
}
