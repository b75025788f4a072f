/**
 * The read set of a piece of generated code, collected during generation. The code behaves identically in two states
 * that agree on its read set. Reads are recorded wherever cells are accessed: variables (`access.ts`), messages
 * (`sent.ts`) and `enabled` (`enabled.ts`).
 */
import type { Message, Variable } from "../../../language/ir/index.ts";
import {
  bitsOfMessage,
  cellsOfNetwork,
  cellsOfVariable,
  type NetworkPlan,
  type Plan,
  type SlotsPlan,
} from "../layout/plan.ts";

export class ReadSet {
  readonly #plan: Plan;
  /** The mask of the bits read, by cell. */
  readonly #cells = new Map<number, number>();
  readonly #inSlots = new Map<SlotsPlan, Set<Message>>();
  /** Whether the code may read any part of the state. */
  everything = false;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** Adds a variable of one member (by its index in the process type) or of all members. */
  addVariable(variable: Variable, member?: number): void {
    const members = member === undefined ? (variable.process?.members.keys() ?? [0]) : [member];
    for (const each of members) this.#addCells(cellsOfVariable(this.#plan, variable, each));
  }

  /** Adds all envelopes of a message. */
  addMessage(message: Message, network: NetworkPlan): void {
    if (network.kind === "slots") {
      const known = this.#inSlots.get(network) ?? new Set();
      this.#inSlots.set(network, known.add(message));
    } else if (network.kind === "channels") this.#addCells(cellsOfNetwork(this.#plan, network));
    else {
      const { first, count } = bitsOfMessage(this.#plan, network, message);
      for (let bit = first; bit < first + count; bit++) this.#addBits(network.cell + (bit >>> 5), 1 << (bit & 31));
    }
  }

  /** Merges another read set for the same state. */
  add(others: ReadSet): void {
    for (const [cell, bits] of others.#cells) this.#addBits(cell, bits);
    for (const [network, messages] of others.#inSlots) for (const each of messages) this.addMessage(each, network);
    if (others.everything) this.everything = true;
  }

  #addCells(cells: readonly number[]): void {
    for (const cell of cells) this.#addBits(cell, -1);
  }

  #addBits(cell: number, bits: number): void {
    this.#cells.set(cell, (this.#cells.get(cell) ?? 0) | bits);
  }

  /** The mask of the bits read, by cell. Excludes messages in slots. */
  get cells(): ReadonlyMap<number, number> {
    return this.#cells;
  }

  /** The mask of the bits read, by packed word. Excludes messages in slots. */
  get words(): ReadonlyMap<number, number> {
    const words = new Map<number, number>();
    for (const { cell, low, bits, word, shift } of this.#plan.bits) {
      const read = this.#cells.get(cell);
      if (read === undefined || bits === 0) continue;
      const all = bits >= 32 ? -1 : 2 ** bits - 1;
      // A cell that is packed as an offset from `low` has no bitwise correspondence, so all its bits count.
      const some = low === 0 ? all & read : all;
      if (some !== 0) words.set(word, (words.get(word) ?? 0) | (some << shift));
    }
    return words;
  }

  /** For each slot network, the messages that are read. */
  get inSlots(): ReadonlyMap<SlotsPlan, ReadonlySet<Message>> {
    return this.#inSlots;
  }
}
