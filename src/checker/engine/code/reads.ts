/**
 * What generated code reads of a state, noted while it is generated: two states that agree in it are the same to that code.
 * Notes are taken where a state's cells are reached: variables (`access.ts`), messages (`sent.ts`), what is enabled
 * (`enabled.ts`).
 */
import type { Message, Variable } from "../../../language/ir/index.ts";
import { cellsOfNetwork, cellsOfVariable, type NetworkPlan, type Plan, type SlotsPlan } from "../layout/plan.ts";

export class Reads {
  readonly #plan: Plan;
  /** Of each cell, which bits. */
  readonly #cells = new Map<number, number>();
  readonly #inSlots = new Map<SlotsPlan, Set<Message>>();
  /** It may read whatever there is. */
  everything = false;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** A variable: of one member, by its position in the process, or of all. */
  addVariable(variable: Variable, member?: number): void {
    const members = member === undefined ? (variable.process?.members.keys() ?? [0]) : [member];
    for (const each of members) this.#addCells(cellsOfVariable(this.#plan, variable, each));
  }

  /** All envelopes with this message. */
  addMessage(message: Message, network: NetworkPlan): void {
    if (network.kind === "slots") {
      const known = this.#inSlots.get(network) ?? new Set();
      this.#inSlots.set(network, known.add(message));
    } else if (network.kind === "channels") this.#addCells(cellsOfNetwork(this.#plan, network));
    else {
      const { shapes } = this.#plan;
      const first = network.first.get(message) ?? 0;
      const channels = shapes.space(message.from) * shapes.space(message.to);
      const end = first + channels * shapes.product(message.fields.map(({ type }) => type));
      for (let bit = first; bit < end; bit++) this.#addBits(network.cell + (bit >>> 5), 1 << (bit & 31));
    }
  }

  /** Whatever else was read of the same state. */
  add(others: Reads): void {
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

  /** By cell, which bits of it are read; messages in slots are not among them. */
  get cells(): ReadonlyMap<number, number> {
    return this.#cells;
  }

  /** By word, which bits of it are read; messages in slots are not among them. */
  get words(): ReadonlyMap<number, number> {
    const words = new Map<number, number>();
    for (const { cell, low, bits, word, shift } of this.#plan.bits) {
      const read = this.#cells.get(cell);
      if (read === undefined || bits === 0) continue;
      const all = bits >= 32 ? -1 : 2 ** bits - 1;
      // A difference from something has no bits of its own.
      const some = low === 0 ? all & read : all;
      if (some !== 0) words.set(word, (words.get(word) ?? 0) | (some << shift));
    }
    return words;
  }

  /** By network with slots, the messages that are looked for. */
  get inSlots(): ReadonlyMap<SlotsPlan, ReadonlySet<Message>> {
    return this.#inSlots;
  }
}
