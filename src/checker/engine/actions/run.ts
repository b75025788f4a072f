/** Generates the execution of an enabled instance: every branch through its body, and the handling of each outcome. */
import type { Action } from "../../../language/ir/index.ts";
import { holds } from "../code/evaluate.ts";
import type { Scope } from "../code/routine.ts";
import { touchMessage, touchNetwork } from "../code/touched.ts";
import { clearCells } from "../code/values.ts";
import { contentType } from "../layout/plan.ts";
import { takeFromSlot } from "../network/changes.ts";
import { bitAt, channelAt, planOf } from "../network/envelopes.ts";
import { duplicateSlot, loseFromSlot, whenBeyondCapacity } from "../network/message-faults.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import { Choices, hasChoices } from "./choices.ts";
import { markFullNetwork } from "./coverage-marks.ts";
import type { Flow } from "./flow.ts";
import { completeHandshake } from "./handshake.ts";
import type { Instance, Origin } from "./instances.ts";
import { runRound } from "./rounds.ts";
import { execute } from "./statements.ts";

/** The code for each stage and outcome of a branch. */
export interface BranchHooks {
  /** Runs before each branch, to make the working copy equal to the previous state. */
  readonly start: Code;
  readonly completed: Code;
  readonly cut: Code;
  readonly failed: Code;
  /** Runs after each branch. */
  readonly end: Code;
}

/**
 * `scope` refers to the working copy, and its `past` to the state before the step. If `isCutCounted` computes 0, a branch
 * that is cut counts as blocked.
 */
export function runInstance(
  action: Action,
  instance: Instance,
  scope: Scope,
  makeHooks: () => BranchHooks,
  isCutCounted?: Code,
): Code {
  const { routine } = scope;
  const { model } = routine.unit;
  const choices = hasChoices(action, model) ? new Choices(routine) : undefined;
  const [done, cut, blocked, leave] = [new Label("done"), new Label("cut"), new Label("blocked"), new Label("leave")];
  const flow: Flow = { action, blocked, cut, leave, choices, dropped: new Map() };
  const failed = new Label("failed");
  const body = routine.trying(
    () => [
      block(leave, [
        instance.origin ? useEnvelope(action, instance.origin, scope, flow) : [],
        action.rounds ? runRound(action, scope, flow) : [],
        execute(scope.cutTrial?.get(action) ?? action.body, scope, { ...flow, runsOnce: true }),
      ]),
      completeHandshake(action, scope, flow),
    ],
    jump(failed),
  );
  const hooks = makeHooks();
  const dropped = [...flow.dropped];
  const markDropped = dropped.map(([id, flag]) => when(local.get(flag), markFullNetwork(routine.unit, id)));
  const branch: Code = [
    hooks.start,
    dropped.map(([, flag]) => local.set(flag, i32.const(0))),
    block(done, [
      block(failed, [
        block(cut, [block(blocked, [body, markDropped, hooks.completed, jump(done)]), jump(done)]),
        isCutCounted ? when(isCutCounted, hooks.cut) : hooks.cut,
        jump(done),
      ]),
      hooks.failed,
    ]),
    hooks.end,
  ];
  return choices ? choices.forEachBranch(branch) : branch;
}

/** Receives, loses or duplicates the envelope, before the body runs. */
function useEnvelope(action: Action, origin: Origin, scope: Scope, flow: Flow): Code {
  const { routine } = scope;
  const network = networkOf(origin, scope);
  const duplicates = action.kind === "duplication";
  if (network.discipline === "set" && action.kind !== "loss") return [];
  if (origin.kind === "slot") touchNetwork(routine, network);
  else touchMessage(routine, origin.message);
  switch (origin.kind) {
    case "slot": {
      if (action.kind === "loss") return loseFromSlot(scope, origin);
      if (!duplicates) return takeFromSlot(scope, origin.plan, origin.position);
      const { waitsForRoom } = action;
      const refuse = (id: number): Code => [scope.trial ? [] : markFullNetwork(routine.unit, id), jump(flow.blocked)];
      const wait = waitsForRoom ? when(holds(waitsForRoom, scope), whenBeyondCapacity(scope, refuse)) : [];
      return duplicateSlot(scope, origin, flow.blocked, wait);
    }
    case "bit": {
      const { at, bit } = bitAt(routine, scope, origin.plan, origin.index);
      const others = i32.xor(i32.shl(i32.const(1), bit), i32.const(-1));
      return i32.store(at.base, i32.and(i32.load(at.base, at.offset), others), at.offset);
    }
    case "channel": {
      if (duplicates) return [];
      const { before, at } = channelAt(routine, scope.state, origin.message, origin.from, origin.to);
      return [before, clearCells(at, 1 + routine.unit.shapes.cells(contentType(origin.message)))];
    }
  }
}

function networkOf(origin: Origin, { routine }: Scope) {
  return origin.kind === "channel" ? planOf(routine, origin.message).network : origin.plan.network;
}
