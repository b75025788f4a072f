/**
 * A model's memory layout, with conversion between plain values and packed words. See `plan.ts` for the layout itself,
 * and `PlainValue` for a representation that is independent of both memory and the interpreter's collections.
 */

import { assert } from "../../../base/support/index.ts";
import type { Abstraction, Message, Model, Property, Type } from "../../../language/ir/index.ts";
import { type CapacityOverflow, capacityList } from "./capacities.ts";
import type { Leaf } from "./leaves.ts";
import { PlainCells, type PlainValue } from "./plain-values.ts";
import {
  type CodeField,
  contentType,
  makePlan,
  type NetworkPlan,
  type Plan,
  type PlanOptions,
  type SlotsPlan,
} from "./plan.ts";
import { maxBits } from "./shapes.ts";

interface PlainEnvelope {
  readonly message: Message;
  readonly from: string;
  readonly to: string;
  readonly fields: readonly PlainValue[];
  readonly isDuplicate?: boolean | undefined;
}

export interface PlainState {
  /**
   * Indexed by position in `model.variables`, then by member of the variable's process type (one entry for a global
   * variable).
   */
  readonly variables: readonly (readonly PlainValue[])[];
  /**
   * For each network, its envelopes including duplicates. The order is arbitrary, except that each FIFO channel is in
   * sending order.
   */
  readonly networks: readonly (readonly PlainEnvelope[])[];
}

export interface Layout {
  readonly model: Model;
  readonly plan: Plan;
  /** The size of one state, unpacked and packed. */
  readonly cellCount: number;
  readonly wordCount: number;
  /**
   * The capacities that can overflow, by capacity id: the slots of each network (undefined if exact), then the
   * `Capacities`.
   */
  readonly slots: readonly (number | undefined)[];
  /** Packs a state, or reports an overflow if a network has too few slots for its envelopes. */
  encode(state: PlainState): Uint32Array | CapacityOverflow;
  decode(words: Uint32Array): PlainState;
  /** Returns a value's ordinal within its type, which is also its row in a map and its bit in a set. */
  ordinal(type: Type, value: PlainValue): number;
  ordinals(type: Type): number;
  /** Returns the value that has this ordinal. */
  valueOf(type: Type, ordinal: number): PlainValue;
  /** Whether the result of `valueOf` belongs to its type. It does not for a gap in the ordinals. */
  isValid(type: Type, value: PlainValue): boolean;
  /** Returns the first value of the type, which the unused rows of a map hold. */
  zero(type: Type): PlainValue;
}

export function layOut(model: Model, options: PlanOptions = {}): Layout {
  const plan = makePlan(model, options);
  const codec = new Codec(plan);
  const plain = new PlainCells(plan.shapes);
  return {
    model,
    plan,
    cellCount: plan.cellCount,
    wordCount: plan.wordCount,
    slots: [
      ...plan.networks.map((network) => (network.kind === "slots" && network.guessed ? network.slots : undefined)),
      ...capacityList(plan.capacities),
    ],
    encode: (state) => codec.encode(state),
    decode: (words) => codec.decode(words),
    ordinal: (type, value) => plain.rank(type, value),
    ordinals: (type) => plan.shapes.space(type),
    valueOf: (type, ordinal) => plain.unrank(type, ordinal),
    isValid: (type, value) => plain.isValid(type, value),
    zero: (type) => plain.unrank(type, 0),
  };
}

/**
 * Lays out the abstract model of a refinement. It uses the same process numbers and capacities as the concrete model,
 * so values of the same type have the same representation in both. Its networks are bitsets, which cannot overflow.
 */
export function layOutAbstraction({ plan }: Layout, { model }: Abstraction): Layout {
  const slots = [...model.networks.map(() => undefined), ...capacityList(plan.capacities)];
  return layOut(model, { slots, maxEnvelopeBits: maxBits });
}

/**
 * Returns word offsets within a state's atom row: the start of the first image, just after the atom bits, and then the
 * end of each image.
 */
export function imageWords(
  { atoms, refinements = [] }: { readonly atoms: readonly unknown[]; readonly refinements?: readonly Property[] },
  layout: Layout,
): readonly number[] {
  const ends = [Math.ceil(atoms.length / 32)];
  for (const { abstraction } of refinements) {
    assert(abstraction, "a refinement has an abstract model");
    ends.push((ends.at(-1) ?? 0) + layOutAbstraction(layout, abstraction).wordCount);
  }
  return ends;
}

/** No model that can be checked in practice needs a larger capacity. */
const maxSlots = 2 ** 28;

/** The capacities that earlier attempts with each model turned out to need. */
const needed = new WeakMap<Model, Layout["slots"]>();

/**
 * Runs `attempt` with the model's layout. After each overflow, doubles that capacity and retries. `saved` are the
 * capacities of a checkpoint. Another version may have written it, so they are used only if they enlarge this one's.
 */
export async function withSufficientCapacity<Result extends object>(
  model: Model,
  attempt: (layout: Layout) => Promise<Result | CapacityOverflow>,
  saved?: Layout["slots"],
): Promise<Exclude<Result, CapacityOverflow>> {
  const slots = saved && isEnlargement(saved, layOut(model).slots) ? saved : needed.get(model);
  let layout = layOut(model, { slots });
  for (;;) {
    const result = await attempt(layout);
    if (!("crowded" in result)) return result as Exclude<Result, CapacityOverflow>;
    layout = withDoubledCapacity(layout, result.crowded);
    needed.set(model, layout.slots);
  }
}

const isEnlargement = (slots: Layout["slots"], initial: Layout["slots"]): boolean =>
  slots.length === initial.length &&
  initial.every((count, at) =>
    count === undefined
      ? slots[at] === undefined
      : slots[at]! >= count && Number.isInteger(Math.log2(slots[at]! / count)),
  );

export function withDoubledCapacity(layout: Layout, crowded: number): Layout {
  const slots = layout.slots.map((count, at) => (at === crowded && count !== undefined ? count * 2 : count));
  assert(
    slots.every((count) => (count ?? 0) <= maxSlots),
    "capacities stay within the maximum",
  );
  return layOut(layout.model, { slots });
}

class Codec {
  readonly #plan: Plan;
  readonly #plain: PlainCells;
  readonly #model: Model;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.#plain = new PlainCells(plan.shapes);
    this.#model = plan.shapes.model;
  }

  encode(state: PlainState): Uint32Array | CapacityOverflow {
    const cells = new Int32Array(this.#plan.cellCount);
    for (const [position, variable] of this.#model.variables.entries()) {
      const location = this.#plan.variables.get(variable);
      assert(location, "every variable has a layout");
      for (const [member, value] of (state.variables[position] ?? []).entries()) {
        this.#plain.write(variable.type, value, cells, location.cell + member * location.stride);
      }
    }
    for (const network of this.#plan.networks) {
      if (!this.#writeNetwork(network, state.networks[network.network.id] ?? [], cells))
        return { kind: "crowded", crowded: network.network.id };
    }
    const words = new Uint32Array(this.#plan.wordCount);
    for (const { cell, low, bits, word, shift } of this.#plan.bits) {
      if (bits === 0) continue;
      const value = (((cells[cell] ?? 0) - low) & mask(bits)) << shift;
      words[word] = (words[word] ?? 0) | value;
    }
    return words;
  }

  decode(words: Uint32Array): PlainState {
    const cells = new Int32Array(this.#plan.cellCount);
    for (const { cell, low, bits, word, shift } of this.#plan.bits) {
      cells[cell] = (((words[word] ?? 0) >>> shift) & mask(bits)) + low;
    }
    const variables = this.#model.variables.map((variable) => {
      const location = this.#plan.variables.get(variable);
      assert(location, "every variable has a layout");
      const members = variable.process?.members.length ?? 1;
      return Array.from({ length: members }, (_none, member) =>
        this.#plain.read(variable.type, cells, location.cell + member * location.stride),
      );
    });
    return { variables, networks: this.#plan.networks.map((network) => this.#readNetwork(network, cells)) };
  }

  #writeNetwork(plan: NetworkPlan, envelopes: readonly PlainEnvelope[], cells: Int32Array): boolean {
    const { shapes } = this.#plan;
    const end = (type: Message["from"], name: string): number => this.#plain.rank(type, name);
    switch (plan.kind) {
      case "bits":
        for (const { message, from, to, fields } of envelopes) {
          const types = message.fields.map((field) => field.type);
          const channel = end(message.from, from) * shapes.space(message.to) + end(message.to, to);
          const ordinal =
            (plan.first.get(message) ?? 0) +
            channel * shapes.product(types) +
            this.#plain.rankMixedRadix(types, fields);
          const cell = plan.cell + (ordinal >>> 5);
          cells[cell] = (cells[cell] ?? 0) | (1 << (ordinal & 31));
        }
        return true;
      case "channels":
        for (const { message, from, to, fields } of envelopes) {
          const width = 1 + shapes.cells(contentType(message));
          const channel = end(message.to, to) * shapes.space(message.from) + end(message.from, from);
          const cell = (plan.first.get(message) ?? 0) + channel * width;
          cells[cell] = 1;
          this.#plain.write(contentType(message), fields, cells, cell + 1);
        }
        return true;
      case "slots": {
        if (envelopes.length > plan.slots) return false;
        const codes = envelopes.map((envelope) => this.#code(plan, envelope));
        codes.sort((left, right) => compareCodes(plan, left, right));
        for (let slot = 0; slot < plan.slots; slot++) {
          const code = codes[slot] ?? [plan.empty];
          for (let at = 0; at < plan.width; at++) cells[plan.cell + slot * plan.width + at] = code[at] ?? 0;
        }
        return true;
      }
    }
  }

  #code(plan: SlotsPlan, { message, from, to, fields, isDuplicate }: PlainEnvelope): number[] {
    const code = new Array<number>(plan.width).fill(0);
    const put = ({ cell, shift }: CodeField, value: number): void => {
      code[cell] = ((code[cell] ?? 0) | (value << shift)) >>> 0;
    };
    put(plan.tag, plan.messages.indexOf(message));
    put(plan.from, this.#plain.memberIndex(message.from, from));
    put(plan.to, this.#plain.memberIndex(message.to, to));
    if (plan.mark && isDuplicate) put(plan.mark, 1);
    const content = new Int32Array(this.#plan.shapes.cells(contentType(message)) + 1);
    this.#plain.write(contentType(message), fields, content, 0);
    for (const leaf of plan.codes.get(message)?.leaves ?? []) put(leaf.field, leafValue(leaf, content[leaf.cell] ?? 0));
    return code;
  }

  #readNetwork(plan: NetworkPlan, cells: Int32Array): PlainEnvelope[] {
    const { shapes } = this.#plan;
    const envelopes: PlainEnvelope[] = [];
    const name = (type: Message["from"], ordinal: number): string => this.#plain.unrank(type, ordinal) as string;
    switch (plan.kind) {
      case "bits":
        for (const message of plan.messages) {
          const types = message.fields.map((field) => field.type);
          const [tos, contents] = [shapes.space(message.to), shapes.product(types)];
          const first = plan.first.get(message) ?? 0;
          const count = shapes.space(message.from) * tos * contents;
          for (let at = 0; at < count; at++) {
            if ((((cells[plan.cell + ((first + at) >>> 5)] ?? 0) >>> ((first + at) & 31)) & 1) === 0) continue;
            const channel = Math.floor(at / contents);
            envelopes.push({
              message,
              from: name(message.from, Math.floor(channel / tos)),
              to: name(message.to, channel % tos),
              fields: this.#plain.unrankMixedRadix(types, at % contents),
            });
          }
        }
        return envelopes;
      case "channels":
        for (const message of plan.messages) {
          const width = 1 + shapes.cells(contentType(message));
          const [froms, tos] = [shapes.space(message.from), shapes.space(message.to)];
          for (let from = 0; from < froms; from++) {
            for (let to = 0; to < tos; to++) {
              const cell = (plan.first.get(message) ?? 0) + (to * froms + from) * width;
              if (cells[cell] !== 1) continue;
              const fields = this.#plain.read(contentType(message), cells, cell + 1) as readonly PlainValue[];
              envelopes.push({ message, from: name(message.from, from), to: name(message.to, to), fields });
            }
          }
        }
        return envelopes;
      case "slots":
        for (let slot = 0; slot < plan.slots; slot++) {
          const at = plan.cell + slot * plan.width;
          const code = cells.slice(at, at + plan.width);
          if ((code[0] ?? 0) === plan.empty) break;
          const get = ({ cell, shift, bits }: CodeField): number => ((code[cell] ?? 0) >>> shift) & mask(bits);
          const message = plan.messages[get(plan.tag)];
          assert(message, "the slot's tag names a message");
          const content = new Int32Array(shapes.cells(contentType(message)) + 1);
          for (const leaf of plan.codes.get(message)?.leaves ?? []) {
            if (leaf.present !== undefined) content[leaf.cell] = (content[leaf.cell] ?? 0) + get(leaf.field);
            else content[leaf.cell] = get(leaf.field) + leaf.low;
          }
          envelopes.push({
            message,
            from: this.#plain.memberName(message.from, get(plan.from)),
            to: this.#plain.memberName(message.to, get(plan.to)),
            fields: this.#plain.read(contentType(message), content, 0) as readonly PlainValue[],
            ...(plan.mark && get(plan.mark) === 1 && { isDuplicate: true }),
          });
        }
        return envelopes;
    }
  }
}

const mask = (bits: number): number => (bits >= 32 ? -1 : ~(-1 << bits));

const leafValue = (leaf: Leaf, cell: number): number =>
  leaf.present !== undefined ? Number(cell > leaf.present) : (cell - leaf.low) & mask(leaf.bits);

/**
 * Orders envelopes by code. On a FIFO network it compares only the channel, so that a stable sort keeps the sending
 * order.
 */
function compareCodes(plan: SlotsPlan, left: readonly number[], right: readonly number[]): number {
  if (plan.network.discipline === "fifo") {
    const channel = (code: readonly number[]): number => (plan.to.bits === 0 ? 0 : code[0]! >>> plan.to.shift);
    return channel(left) - channel(right);
  }
  for (const [at, value] of left.entries()) if (value !== right[at]) return value - (right[at] ?? 0);
  return 0;
}
