/**
 * An index of the state being expanded: for each message in a slot network, the processes that can receive it now. It
 * is built in one pass over the slots, and saves each handler a pass for each of its members.
 */
import type { Message } from "../../../language/ir/index.ts";
import { type Address, offsetBy } from "../code/representation.ts";
import type { Compilation, Routine } from "../code/routine.ts";
import { clearCells, load, put } from "../code/values.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { eachSlot, fieldOfCode, isDeliverable } from "./envelopes.ts";

export class ReceiverIndex {
  /** For each network, one cell per message. Bit `n mod 32` is set if member number `n` can receive the message. */
  readonly #tables = new Map<SlotsPlan, Address>();

  constructor({ plan: { networks }, area, runtime }: Compilation) {
    for (const plan of networks) {
      // Envelopes stay in a `set` network, so its index would rarely rule anything out.
      if (plan.kind !== "slots" || plan.network.discipline === "set") continue;
      this.#tables.set(plan, { base: i32.const(0), offset: runtime.frame + area.take(4 * plan.messages.length) });
    }
  }

  /** Builds the index for the state at this address. */
  build(routine: Routine, state: Code): Code {
    const [code, distance] = [routine.local(), routine.local()];
    return [...this.#tables].map(([plan, table]) => {
      const cell: Address = { base: local.get(distance), offset: table.offset };
      return [
        clearCells(table, plan.messages.length),
        eachSlot(routine, state, plan, (at, position) => [
          local.set(code, load(at)),
          local.set(distance, i32.shl(fieldOfCode(local.get(code), plan.tag), i32.const(2))),
          put(
            cell,
            i32.or(load(cell), i32.shl(isDeliverable(plan, at, position), fieldOfCode(local.get(code), plan.to))),
          ),
        ]),
      ];
    });
  }

  /**
   * Returns code that yields 0 only if `member` (by default, any process) cannot receive the message now, or undefined
   * if the message is not indexed.
   */
  mayReceive(message: Message, member?: Code): Code | undefined {
    for (const [{ messages }, table] of this.#tables) {
      if (!messages.includes(message)) continue;
      const receivers = load(offsetBy(table, 4 * messages.indexOf(message)));
      return member ? i32.and(receivers, i32.shl(i32.const(1), member)) : receivers;
    }
    return undefined;
  }
}
