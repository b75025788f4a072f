/**
 * Generates a synchronous round. The participating processes run their handlers in turn on the messages sent in the
 * previous round. It is a failure if the result depends on their order.
 */

import { assert } from "../../../base/support/index.ts";
import {
  type Action,
  type Message,
  type ProcessKind,
  proofOfRound,
  type RoundHandler,
} from "../../../language/ir/index.ts";
import { evaluate, holds } from "../code/evaluate.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { touchNetwork } from "../code/touched.ts";
import { cellOf, clearCells, copyCells, countedLoop, put, scalar, stored, write } from "../code/values.ts";
import { variableAt } from "../expressions/access.ts";
import { eachForger } from "../expressions/sent.ts";
import { contentType } from "../layout/plan.ts";
import { channelAt, contentCount, contentFromOrdinal, endOrdinal, planOf } from "../network/envelopes.ts";
import { isValidOrdinal } from "../values/enumeration.ts";
import { equalValues } from "../values/equality.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jumpIf, Label, when } from "../wasm/structure.ts";
import { hasChoices } from "./choices.ts";
import { compareOrders } from "./commute.ts";
import type { Flow } from "./flow.ts";
import { identityOrder, type RowAt } from "./orders.ts";
import { execute } from "./statements.ts";

/** `scope` refers to the working copy of the state. */
export function runRound(action: Action, scope: Scope, flow: Flow): Code {
  const { routine } = scope;
  const { plan } = routine.unit;
  const rounds = action.rounds ?? [];
  const clear = plan.networks.map((network): Code => {
    if (network.kind !== "channels") return [];
    touchNetwork(routine, network.network);
    return clearCells({ base: scope.state, offset: 4 * network.cell }, network.cells);
  });
  const kinds = routine.unit.model.processes.filter((kind) => rounds.some(({ process }) => process === kind));
  const members = kinds.reduce((sum, kind) => sum + kind.members.length, 0);
  const run = (rowAt: RowAt, inner: Flow): Code =>
    countedLoop(routine, i32.const(0), i32.const(members), (position) => {
      const row = routine.local();
      return [
        local.set(row, rowAt(position)),
        memberInRow(kinds, row, scope, (kind, member) => runParticipant(kind, rounds, member, inner)),
      ];
    });
  const proof = proofOfRound(action, routine.unit.model);
  const chooses = hasChoices({ ...action, body: [] }, routine.unit.model);
  const check = proof === "text" ? [] : compareOrders(scope, flow, { run, count: i32.const(members), proof, chooses });
  return [clear, check, run(identityOrder, flow)];
}

/** Runs `body` for the process type of member number `row`. Members are numbered consecutively across `kinds`. */
function memberInRow(
  kinds: readonly ProcessKind[],
  row: number,
  scope: Scope,
  body: (kind: ProcessKind, scope: Scope) => Code,
): Code {
  const { shapes } = scope.routine.unit;
  let before = 0;
  return kinds.map((kind) => {
    const self = scope.routine.local();
    const number = i32.sub(local.get(row), i32.const(before));
    before += kind.members.length;
    const taking = [
      local.set(self, i32.add(number, i32.const(shapes.firstOf(kind)))),
      body(kind, { ...scope, self: local.get(self) }),
    ];
    return kinds.length === 1 ? taking : when(i32.ltU(number, i32.const(kind.members.length)), taking);
  });
}

/** Generates one process's part: all its handlers for this round whose guards hold, in declaration order. */
function runParticipant(kind: ProcessKind, rounds: readonly RoundHandler[], scope: Scope, flow: Flow): Code {
  const { routine } = scope;
  const handlers = rounds.filter(({ process }) => process === kind);
  const past: Scope = { ...scope, state: scope.past, changes: false };
  const active = handlers.map((handler) => ({ handler, runs: routine.local() }));
  const deciding = active.map(({ handler, runs }) => [
    local.set(runs, i32.const(0)),
    when(
      handler.conditions.reduceRight<Code>(
        (rest, condition) => when(holds(condition, past), rest, i32.const(0), "i32"),
        isRound(handler, past),
      ),
      local.set(runs, i32.const(1)),
    ),
  ]);
  const inboxes = new Map<Message, Value>();
  const receiving: Code[] = [];
  const isSilent = handlers.some(({ ignoresForgeries }) => ignoresForgeries);
  for (const message of new Set(handlers.flatMap(({ reads }) => reads))) {
    const inbox = inboxOf(message, past, flow, isSilent);
    inboxes.set(message, inbox.value);
    const wanted = active
      .filter(({ handler }) => handler.reads.includes(message))
      .map(({ runs }) => local.get(runs))
      .reduce((sum, runs) => i32.or(sum, runs));
    receiving.push(when(wanted, inbox.before));
  }
  const running = active.map(({ handler, runs }) => {
    const leave = new Label("handler");
    const body = block(leave, execute(handler.body, { ...scope, inboxes }, { ...flow, leave }));
    const { guard } = handler;
    const guarded = guard ? when(holds(guard, { ...past, past: past.state, inboxes }), body) : body;
    return when(local.get(runs), guarded);
  });
  return [deciding, receiving, running];
}

function isRound({ index }: RoundHandler, past: Scope): Code {
  if (!index) return i32.const(1);
  const { routine } = past;
  const variable = routine.unit.model.variables.find(({ role }) => role === "round");
  assert(variable, "the model has a round counter");
  const { at } = variableAt(variable, undefined, past);
  return equalValues(routine, evaluate(index, past), scalar(variable.type, i32.load(at.base, at.offset)));
}

/**
 * Builds the inbox of `self` for a message: a map from each possible sender to an optional content. What a Byzantine
 * sender sent is a nondeterministic choice.
 */
function inboxOf(
  message: Message,
  past: Scope,
  flow: Flow,
  isSilent: boolean,
): { readonly before: Code; readonly value: Value } {
  const { routine, self } = past;
  const { shapes } = routine.unit;
  assert(self, "an inbox belongs to a process");
  const content = contentType(message);
  const type = { kind: "map", key: message.from, value: { kind: "option", item: content } } as const;
  const cells = shapes.cells(type);
  const width = shapes.cells(type.value);
  const receiver = endOrdinal(routine, message.to, self);
  const { before, at } = channelAt(routine, past.state, message, i32.const(0), receiver);
  const buffer = routine.temporary(Math.max(1, cells));
  const held = routine.local();
  const copied = [before, copyCells(buffer, at, cells)];
  const forged = eachForger(message, past, (from) => {
    if (isSilent) return [];
    const { choices } = flow;
    assert(choices, "forging needs a choice stack");
    const [answer, row] = [routine.local(), routine.local()];
    const option: Address = { base: local.get(row), offset: buffer.offset };
    const made = contentFromOrdinal(routine, message, answer);
    const inside = offsetBy(option, 4);
    const dense = shapes.isDense(content);
    return [
      local.set(
        row,
        i32.add(buffer.base, i32.mul(endOrdinal(routine, message.from, cellOf(from)), i32.const(4 * width))),
      ),
      choices.choose(answer, i32.const(contentCount(routine, message) + 1)),
      when(
        local.get(answer),
        [
          local.set(answer, i32.sub(local.get(answer), i32.const(1))),
          made.before,
          // Skip ordinals that encode no valid content, because the interpreter does not enumerate them.
          dense ? [] : jumpIf(i32.eqz(isValidOrdinal(routine, made.value)), flow.blocked),
          put(option, i32.const(1)),
          write(routine, inside, made.value),
        ],
        clearCells(option, width),
      ),
    ];
  });
  assert(planOf(routine, message).kind === "channels", "only round messages have inboxes");
  if (cells !== 1) return { before: [copied, forged], value: stored(type, buffer) };
  return {
    before: [copied, forged, local.set(held, i32.load(buffer.base, buffer.offset))],
    value: scalar(type, local.get(held), true),
  };
}
