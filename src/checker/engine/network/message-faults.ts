/** Generates the loss and the duplication of the envelope in a slot. Mirrors `interpreter/states/network.ts`. */

import { hasExtraRoom } from "../../../language/ir/index.ts";
import { type Address, addressCode, offsetBy } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { load, put } from "../code/values.ts";
import { contentType, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, i32, local, memory } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { countSharing, hasCapacity, takeFromSlot } from "./changes.ts";
import { differsFromPrevious, eachSlot, markAt } from "./envelopes.ts";

/** An occupied slot. Its `position` must be repeatable. */
interface Slot {
  readonly plan: SlotsPlan;
  readonly position: Code;
  readonly at: Address;
}

/** Of the adjacent equal envelopes that start at the slot, loses the last original, or else a duplicate. */
export function loseFromSlot(scope: Scope, slot: Slot): Code {
  const { plan, position } = slot;
  // In a bag, the first of equal envelopes is an original if any is.
  if (!plan.mark || plan.network.discipline !== "fifo") return takeFromSlot(scope, plan, position);
  const last = scope.routine.local();
  return [
    findLastEqual(scope, slot, last, (at) => i32.eqz(markAt(plan, at)!)),
    takeFromSlot(scope, plan, local.get(last)),
  ];
}

/**
 * Adds a duplicate behind the adjacent equal envelopes. Jumps to `blocked` if no more duplicates can wait, and otherwise
 * first runs `furtherLimit`.
 */
export function duplicateSlot(scope: Scope, slot: Slot, blocked: Label, furtherLimit: Code): Code {
  const { plan, position } = slot;
  const refusal = [jumpUnlessDuplicateFits(scope, slot, blocked), furtherLimit];
  if (!plan.mark) return [refusal, repeatSlot(scope, plan, position, blocked)];
  const last = scope.routine.local();
  const mark = offsetBy(addressOf(scope, plan, local.get(last)), 4 * (plan.width + plan.mark.cell));
  return [
    refusal,
    findLastEqual(scope, slot, last, () => i32.const(1)),
    repeatSlot(scope, plan, local.get(last), blocked),
    put(mark, i32.or(load(mark), i32.const(1))),
  ];
}

/** Runs `found`, which must jump away, for the first network that holds more than its declared capacity, apart from duplicates. */
export function whenBeyondCapacity(scope: Scope, found: (network: number) => Code): Code {
  const { routine, state } = scope;
  return routine.unit.plan.networks.map((plan) => {
    if (plan.kind !== "slots" || !hasExtraRoom(plan.network)) return [];
    const { id, capacity, each } = plan.network;
    const test = (first: Code): Code =>
      when(i32.gtS(countSharing(scope, plan, first, routine.local()), i32.const(capacity!)), found(id));
    return each ? eachSlot(routine, state, plan, (at) => test(load(at))) : test(i32.const(0));
  });
}

function jumpUnlessDuplicateFits(scope: Scope, { plan, at }: Slot, blocked: Label): Code {
  const { routine, state } = scope;
  const { maxDuplicates } = plan.network;
  if (plan.mark) {
    const waiting = routine.local();
    return [
      local.set(waiting, i32.const(0)),
      eachSlot(routine, state, plan, (one) => local.set(waiting, i32.add(local.get(waiting), markAt(plan, one)!))),
      jumpIf(i32.geS(local.get(waiting), i32.const(maxDuplicates)), blocked),
    ];
  }
  // Only the first cell of the code is needed to find the envelopes that share its capacity.
  const message = plan.messages[0]!;
  const cell = routine.local();
  const content = { form: "stored", type: contentType(message), before: [], at, changes: false } as const;
  const envelope = { message, from: i32.const(0), to: i32.const(0), content };
  const fits = hasCapacity(scope, { envelope, before: [], cells: [cell] }, maxDuplicates);
  return [local.set(cell, i32.load(at.base, at.offset)), fits ? jumpIf(i32.eqz(fits), blocked) : []];
}

const addressOf = ({ state }: Scope, plan: SlotsPlan, position: Code): Address => ({
  base: i32.add(state, i32.mul(position, i32.const(4 * plan.width))),
  offset: 4 * plan.cell,
});

/** Sets the local `last` to the last position of the adjacent equal envelopes that passes `test`, or else to the slot's. */
function findLastEqual(scope: Scope, { plan, position }: Slot, last: number, test: (at: Address) => Code): Code {
  const next = scope.routine.local();
  const at = addressOf(scope, plan, local.get(next));
  const [again, done] = [new Label("equal slots"), new Label("no more equal slots")];
  return [
    local.set(last, local.tee(next, position)),
    block(
      done,
      loop(again, [
        jumpIf(i32.geS(local.tee(next, i32.add(local.get(next), i32.const(1))), i32.const(plan.slots)), done),
        jumpIf(differsFromPrevious(plan, at), done),
        when(test(at), local.set(last, local.get(next))),
        jump(again),
      ]),
    ),
  ];
}

/** Inserts a slot's code once more, directly after it. Jumps to `crowded` if an estimated slot count overflows. */
function repeatSlot({ routine, state }: Scope, plan: SlotsPlan, position: Code, crowded: Label): Code {
  const base = routine.local();
  const at: Address = { base: local.get(base), offset: 4 * plan.cell };
  const width = 4 * plan.width;
  const end = i32.add(state, i32.const(width * (plan.slots - 1)));
  const last = i32.load(state, 4 * (plan.cell + (plan.slots - 1) * plan.width));
  const full = [call(routine.unit.runtime.crowded, i32.const(plan.network.id)), jump(crowded)];
  return [
    plan.guessed ? when(i32.ne(last, i32.const(plan.empty)), full) : [],
    local.set(base, i32.add(state, i32.mul(position, i32.const(width)))),
    memory.copy(addressCode(offsetBy(at, width)), addressCode(at), i32.sub(end, local.get(base))),
  ];
}
