/**
 * Runs a synchronous round. Each participating process runs its handlers on the messages of the previous round, and
 * what it sends is delivered in the next. The processes are conceptually simultaneous: they run in sequence, and it is
 * a model error if the order is observable. Messages of Byzantine processes are not stored; instead, each receiver may
 * get any message from them.
 */
import { Map as ImmutableMap } from "immutable";
import { assert } from "../../../base/support/index.ts";
import { type Action, type Message, proofOfRound, type RoundHandler } from "../../../language/ir/index.ts";
import { evaluate, holds, Scope } from "../expressions/scope.ts";
import { forgersOf } from "../states/network.ts";
import type { Branch, Flow, View } from "../states/state.ts";
import { membersOf, type Universe } from "../states/universe.ts";
import { mapValue, none, some, type Value } from "../values/values.ts";
import { checkCommutes } from "./commute.ts";
import { execute } from "./execute.ts";
import { contentOf, contentsOf } from "./instances.ts";

/** A process that takes part in a round, with its handlers for that round. */
interface Participant {
  readonly self: string;
  readonly handlers: readonly RoundHandler[];
}

/** Runs the handlers of all participants. `scope.before` is the state before the round. */
export function runRound(action: Action, scope: Scope, branch: Branch): Flow {
  const { universe, before } = scope;
  assert(before && action.rounds, "a round starts from a state and has handlers");
  for (const network of universe.model.networks) {
    if (network.discipline === "synchronous") branch.networks[network.id] = [];
  }
  const rows = participants(action.rounds, scope, before);
  const run = (order: readonly Participant[], copy: Branch, inner: Scope): Flow => {
    for (const participant of order) {
      const flow = runParticipant(participant, before, inner, copy);
      if (flow !== "next") return flow;
    }
    return "next";
  };
  const proof = proofOfRound(action, universe.model);
  if (proof !== "text" && rows.length > 1 && branch.choices.fresh && !scope.evaluator.symbolic) {
    checkCommutes({ rows, run, proof, what: "the round", span: action.span }, scope, branch);
  }
  return run(rows, branch, scope);
}

/** Returns the members that have a handler for this round, in order. */
function participants(
  rounds: readonly RoundHandler[],
  { evaluator, universe }: Scope,
  before: View,
): readonly Participant[] {
  const variable = universe.model.variables.find(({ role }) => role === "round");
  assert(variable, "a model with rounds must have a round counter");
  const round = before.slots[universe.slot(variable, undefined)];
  return universe.model.processes
    .flatMap(({ members }) => members)
    .flatMap((self) => {
      const scope = new Scope(evaluator, before, { self });
      const handlers = rounds.filter(
        ({ process, conditions, index }) =>
          process.members.includes(self) &&
          conditions.every((condition) => holds(condition, scope)) &&
          (!index || evaluate(index, scope) === round),
      );
      return handlers.length > 0 ? [{ self, handlers }] : [];
    });
}

/** Runs one process's handlers whose guards hold, in declaration order. */
function runParticipant(
  { self, handlers }: Participant,
  before: View,
  { evaluator, universe, locals }: Scope,
  branch: Branch,
): Flow {
  const inboxes = new Map<Message, Value>();
  for (const message of new Set(handlers.flatMap(({ reads }) => reads))) {
    const forgers = handlers.some(({ ignoresForgeries }) => ignoresForgeries)
      ? []
      : forgersOf(universe, before, message);
    inboxes.set(message, inboxOf(message, self, forgers, before, universe, branch));
  }
  const past = new Scope(evaluator, before, { self, locals, inboxes });
  const scope = new Scope(evaluator, branch, { before, self, locals, inboxes });
  for (const { guard, body } of handlers) {
    if (guard && !holds(guard, past)) continue;
    const flow = execute(body, scope, branch);
    if (flow === "blocked" || flow === "cut") return flow;
  }
  return "next";
}

/** Builds the inbox of `self` for `message`: a map from each possible sender to an option. */
function inboxOf(
  message: Message,
  self: string,
  forgers: readonly string[],
  before: View,
  universe: Universe,
  branch: Branch,
): Value {
  const received = membersOf(message.from).map((from): [Value, Value] => {
    if (forgers.includes(from)) return [from, forge(message, from, self, universe, branch)];
    const found = before.networks[message.network]!.find(
      ({ envelope }) => envelope.message === message && envelope.from === from && envelope.to === self,
    );
    return [from, found ? some(contentOf(found.envelope)) : none];
  });
  return mapValue(ImmutableMap(received));
}

/** Chooses what a Byzantine sender sends to one receiver: nothing, or any message of this type. */
function forge(message: Message, from: string, to: string, universe: Universe, branch: Branch): Value {
  const contents = contentsOf(message, universe);
  const chosen = branch.choices.choose(contents.length + 1);
  const record = ImmutableMap(message.fields.map(({ name }, at) => [name, contents[chosen - 1]?.[at] as Value]));
  const value = chosen === 0 ? none : some(record);
  const type = { kind: "option", item: { kind: "record", fields: message.fields } } as const;
  branch.picks.push({ name: `${message.name} from ${from} to ${to}`, value, type });
  return value;
}
