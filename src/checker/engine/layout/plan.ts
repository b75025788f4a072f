/**
 * Assigns cells to every variable and network, and packed bits to every cell. The cells of a state are:
 *
 *     | global variables | type A, member 0 | type A, member 1 | ... | type B, member 0 | ... | networks |
 *                        |<---- stride ---->|
 *
 * A member's block holds all variables of its process type, so its address is computed from the member's number.
 *
 * To pack a state, each cell is reduced to `value - low` in just enough bits. Bit fields fill each word from the least
 * significant bit and never straddle two words:
 *
 *     word 0: | unused | cell 2 | cell 1 | cell 0 |     word 1: | unused | cell 4 | cell 3 |
 */

import { assert } from "../../../base/support/index.ts";
import {
  type Message,
  type Model,
  marksDuplicates,
  type Network,
  roomOf,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { type Capacities, makeCapacities } from "./capacities.ts";
import { bitsFor, type Leaf, leavesOf } from "./leaves.ts";
import { Shapes } from "./shapes.ts";

interface VariableLocation {
  /** The first cell of the variable, for the first member. */
  readonly cell: number;
  /** The distance between consecutive members, in cells. */
  readonly stride: number;
}

/** The position of a cell in the packed words. */
export interface BitField {
  readonly cell: number;
  readonly low: number;
  readonly bits: number;
  readonly word: number;
  readonly shift: number;
}

/** A bit field of an envelope's code. */
export interface CodeField {
  readonly cell: number;
  readonly shift: number;
  readonly bits: number;
}

interface MessageCode {
  readonly leaves: readonly (Leaf & { readonly field: CodeField })[];
}

/**
 * A network stored as a sorted array of slots, with empty slots last. Each slot holds one envelope as a code of `width`
 * cells, most significant field first:
 *
 *     unordered, set:  | tag | from | to | content leaves ... |   sorted by the whole code
 *     fifo:            | from | to | tag | content leaves ... |   sorted by channel, then sending order
 *
 * Content that does not fit in the first cell continues in the next ones. The mark of a duplicate is the last bit of the
 * code, so a sorted network has each duplicate directly behind the equal originals.
 */
export interface SlotsPlan {
  readonly kind: "slots";
  readonly network: Network;
  readonly messages: readonly Message[];
  readonly cell: number;
  readonly slots: number;
  /** Whether the number of slots is an estimate, which can overflow. */
  readonly guessed: boolean;
  /** The number of cells in a code, and the number of bits used in each. */
  readonly width: number;
  readonly bits: readonly number[];
  /** The first cell of an empty slot, with all used bits set. Its other cells are 0. */
  readonly empty: number;
  readonly tag: CodeField;
  readonly from: CodeField;
  readonly to: CodeField;
  readonly codes: ReadonlyMap<Message, MessageCode>;
  /** Present if the network marks its duplicates. */
  readonly mark: CodeField | undefined;
}

/**
 * A `set` network stored as a bitset with one bit per possible envelope. The bit index is `first[message] + (from ×
 * receivers + to) × contents + content`.
 */
export interface BitsPlan {
  readonly kind: "bits";
  readonly network: Network;
  readonly messages: readonly Message[];
  readonly cell: number;
  readonly type: Extract<Type, { kind: "set" }>;
  readonly first: ReadonlyMap<Message, number>;
  readonly count: number;
}

/**
 * A synchronous network. Each message has one optional content per receiver and sender, at cell `first[message] + (to ×
 * senders + from) × (1 + content cells)`.
 */
export interface ChannelsPlan {
  readonly kind: "channels";
  readonly network: Network;
  readonly messages: readonly Message[];
  readonly cell: number;
  readonly first: ReadonlyMap<Message, number>;
  readonly cells: number;
}

export type NetworkPlan = SlotsPlan | BitsPlan | ChannelsPlan;

export interface Plan {
  readonly shapes: Shapes;
  readonly capacities: Capacities;
  readonly variables: ReadonlyMap<Variable, VariableLocation>;
  readonly networks: readonly NetworkPlan[];
  readonly cellCount: number;
  readonly wordCount: number;
  readonly bits: readonly BitField[];
}

/** Caches the record type that represents each message's content. */
const contents = new WeakMap<Message, Extract<Type, { kind: "record" }>>();
export function contentType(message: Message): Extract<Type, { kind: "record" }> {
  let type = contents.get(message);
  if (!type) {
    type = { kind: "record", fields: message.fields };
    contents.set(message, type);
  }
  return type;
}

export interface PlanOptions {
  /** The `slots` of an earlier layout, with larger values for the capacities that overflowed. */
  readonly slots?: readonly (number | undefined)[];
  /** The most possible envelopes with which a `set` network is stored as a bitset. */
  readonly maxEnvelopeBits?: number;
  /** The first estimate of a network's slots. */
  readonly guessedSlots?: number;
}

const maxCertainSlots = 16;

export function makePlan(model: Model, options: PlanOptions = {}): Plan {
  const capacities = makeCapacities(model, options.slots ?? []);
  const shapes = new Shapes(model, capacities.items);
  const variables = new Map<Variable, VariableLocation>();
  let next = 0;
  const leaves: Leaf[] = [];
  const addLeaves = (type: Type, cell: number): void => {
    for (const leaf of leavesOf(shapes, type, false)) leaves.push({ ...leaf, cell: cell + leaf.cell });
  };
  for (const variable of model.variables) {
    if (variable.process) continue;
    variables.set(variable, { cell: next, stride: 0 });
    addLeaves(variable.type, next);
    next += shapes.cells(variable.type);
  }
  for (const kind of model.processes) {
    const own = model.variables.filter(({ process }) => process === kind);
    const stride = own.reduce((sum, { type }) => sum + shapes.cells(type), 0);
    let offset = 0;
    for (const variable of own) {
      variables.set(variable, { cell: next + offset, stride });
      offset += shapes.cells(variable.type);
    }
    for (let member = 0; member < kind.members.length; member++) {
      for (const variable of own) {
        const { cell } = variables.get(variable) ?? { cell: 0 };
        addLeaves(variable.type, cell + member * stride);
      }
    }
    next += stride * kind.members.length;
  }
  const networks = model.networks.map((network): NetworkPlan => {
    const plan = planNetwork(shapes, network, next, options);
    next = placeNetwork(shapes, plan, leaves);
    return plan;
  });
  const bits = pack(leaves);
  const wordCount = Math.max(1, 1 + Math.max(-1, ...bits.map(({ word }) => word)));
  return { shapes, capacities, variables, networks, cellCount: next, wordCount, bits };
}

/** Returns the cells of a variable: for a per-process variable, those of one member. */
export function cellsOfVariable({ shapes, variables }: Plan, variable: Variable, member: number): readonly number[] {
  const location = variables.get(variable);
  assert(location, "every variable has a layout");
  return cellsFrom(location.cell + member * location.stride, shapes.cells(variable.type));
}

export function cellsOfNetwork({ shapes }: Plan, network: NetworkPlan): readonly number[] {
  switch (network.kind) {
    case "slots":
      return cellsFrom(network.cell, network.slots * network.width);
    case "bits":
      return cellsFrom(network.cell, shapes.cells(network.type));
    case "channels":
      return cellsFrom(network.cell, network.cells);
  }
}

/** Returns the range of bits that a message's envelopes have in a bitset. */
export function bitsOfMessage(
  { shapes }: Plan,
  network: BitsPlan,
  message: Message,
): { readonly first: number; readonly count: number } {
  const contents = shapes.product(message.fields.map(({ type }) => type));
  return {
    first: network.first.get(message) ?? 0,
    count: shapes.space(message.from) * shapes.space(message.to) * contents,
  };
}

const cellsFrom = (first: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_none, cell) => first + cell);

/** Assigns bit fields to leaves in order. No field straddles two words. */
function pack(leaves: readonly Leaf[]): readonly BitField[] {
  let word = 0;
  let used = 0;
  return leaves.map(({ cell, low, bits }) => {
    if (used + bits > 32) {
      word += 1;
      used = 0;
    }
    const placed: BitField = { cell, low, bits, word, shift: used };
    used += bits;
    return placed;
  });
}

function planNetwork(shapes: Shapes, network: Network, cell: number, options: PlanOptions): NetworkPlan {
  const { slots, maxEnvelopeBits = 4096, guessedSlots = 8 } = options;
  const messages = shapes.model.messages.filter((message) => message.network === network.id);
  const ends = (message: Message): number => shapes.space(message.from) * shapes.space(message.to);
  if (network.discipline === "synchronous") {
    const first = new Map<Message, number>();
    let at = cell;
    for (const message of messages) {
      first.set(message, at);
      at += ends(message) * (1 + shapes.cells(contentType(message)));
    }
    return { kind: "channels", network, messages, cell, first, cells: at - cell };
  }
  if (network.discipline === "set") {
    const first = new Map<Message, number>();
    let count = 0;
    for (const message of messages) {
      first.set(message, count);
      count += ends(message) * shapes.product(message.fields.map((field) => field.type));
    }
    if (count <= maxEnvelopeBits) {
      const type = { kind: "set", item: { kind: "int", low: 0, high: count - 1 } } as const;
      return { kind: "bits", network, messages, cell, type, first, count };
    }
  }
  const room = roomOf(network);
  const channels =
    network.discipline === "fifo"
      ? messages.reduce((max, message) => Math.max(max, ends(message)), 0) * (messages.length > 1 ? 2 : 1)
      : messages.reduce((sum, message) => sum + ends(message), 0);
  const certain =
    room === undefined ? Number.POSITIVE_INFINITY : (network.each ? room * channels : room) + network.maxDuplicates;
  const guessed = network.each || certain > maxCertainSlots * 4;
  const count = slots?.[network.id] ?? (guessed ? Math.min(certain, guessedSlots) : certain);
  return { kind: "slots", network, messages, cell, slots: count, guessed, ...planCodes(shapes, network, messages) };
}

function planCodes(shapes: Shapes, network: Network, messages: readonly Message[]) {
  const kinds = shapes.memberCount;
  const header = [
    { name: "tag", bits: bitsFor(messages.length + 1) },
    { name: "from", bits: bitsFor(kinds) },
    { name: "to", bits: bitsFor(kinds) },
  ];
  if (network.discipline === "fifo") header.push(...header.splice(0, 1));
  const headerBits = header.reduce((sum, { bits }) => sum + bits, 0);
  assert(headerBits <= 32, "an envelope's header fits in one cell");
  const leavesOfMessage = new Map(messages.map((message) => [message, contentLeaves(shapes, message)]));
  const total = Math.max(
    headerBits,
    ...[...leavesOfMessage.values()].map((leaves) => leaves.reduce((sum, { bits }) => sum + bits, headerBits)),
  );
  const hasMark = marksDuplicates(network);
  const capacity = Math.min(32, total + Number(hasMark));
  /** For each cell, the most bits that a message uses. */
  const used: number[] = [headerBits];
  const codes = new Map<Message, MessageCode>();
  const fields = new Map<string, CodeField>();
  const layHeader = (): number => {
    let at = 0;
    for (const { name, bits } of header) {
      fields.set(name, { cell: 0, shift: capacity - at - bits, bits });
      at += bits;
    }
    return at;
  };
  layHeader();
  for (const [message, leaves] of leavesOfMessage) {
    let cell = 0;
    let at = headerBits;
    const placed = leaves.map((leaf) => {
      const cellBits = cell === 0 ? capacity : 32;
      if (at + leaf.bits > cellBits) {
        cell += 1;
        at = 0;
      }
      const shift = (cell === 0 ? capacity : 32) - at - leaf.bits;
      at += leaf.bits;
      return { ...leaf, field: { cell, shift, bits: leaf.bits } };
    });
    used[cell] = Math.max(used[cell] ?? 0, at);
    codes.set(message, { leaves: placed });
  }
  const width = used.length + Number(hasMark && used.at(-1) === 32);
  const mark = hasMark ? { cell: width - 1, shift: 0, bits: 1 } : undefined;
  const bits = Array.from({ length: width }, (_none, at) => (at === 0 ? capacity : 32));
  const [tag, from, to] = [fields.get("tag"), fields.get("from"), fields.get("to")];
  assert(tag && from && to, "an envelope's header is complete");
  const empty = capacity === 32 ? -1 : 2 ** capacity - 1;
  return { width, bits, empty, tag, from, to, codes, mark };
}

/** Returns the leaves of a message's content, with its fields in declaration order. */
function contentLeaves(shapes: Shapes, message: Message): readonly Leaf[] {
  const type = contentType(message);
  return message.fields.flatMap((field) => {
    const { offset } = shapes.fieldOffset(type, field.name);
    return leavesOf(shapes, field.type, true).map((leaf) => ({ ...leaf, cell: offset + leaf.cell }));
  });
}

/** Appends the network's leaves and returns the first cell after it. */
function placeNetwork(shapes: Shapes, plan: NetworkPlan, leaves: Leaf[]): number {
  switch (plan.kind) {
    case "slots":
      for (let slot = 0; slot < plan.slots; slot++) {
        for (const [at, bits] of plan.bits.entries())
          leaves.push({ cell: plan.cell + slot * plan.width + at, low: 0, bits });
      }
      return plan.cell + plan.slots * plan.width;
    case "bits":
      for (const leaf of leavesOf(shapes, plan.type, false)) leaves.push({ ...leaf, cell: plan.cell + leaf.cell });
      return plan.cell + shapes.cells(plan.type);
    case "channels":
      for (const message of plan.messages) {
        const type: Type = { kind: "option", item: contentType(message) };
        const channels = shapes.space(message.from) * shapes.space(message.to);
        for (let channel = 0; channel < channels; channel++) {
          const start = (plan.first.get(message) ?? 0) + channel * shapes.cells(type);
          for (const leaf of leavesOf(shapes, type, false)) leaves.push({ ...leaf, cell: start + leaf.cell });
        }
      }
      return plan.cell + plan.cells;
  }
}
