/**
 * Finds the symmetric sorts that can be canonicalized by sorting. If a sort's members occur only as owners, map keys,
 * set items and message endpoints, and never two together, the state is a table with one row per member. Renaming
 * members then just permutes rows, and sorting the rows gives the representative. The result is the bits of each row in
 * the packed words, and the list of sorts that do not have this form.
 */

import { assert } from "../../../base/support/index.ts";
import type { Message, Model, Sort, Type } from "../../../language/ir/index.ts";
import { PlainCells } from "../layout/plain-values.ts";
import { contentType, type NetworkPlan, type Plan } from "../layout/plan.ts";
import { sortedFields } from "../layout/shapes.ts";
import type { Members, Mention } from "./members.ts";

/** A bit field in a packed word. */
export interface RowField {
  readonly word: number;
  readonly shift: number;
  readonly bits: number;
}

export interface Table {
  readonly sort: Sort;
  /** For each member, the bit fields of its row. All rows have the same column order. */
  readonly rows: readonly (readonly RowField[])[];
}

export interface Tables {
  readonly tables: readonly Table[];
  /** The sorts whose members occur together with other members, or as values. */
  readonly entangled: readonly Sort[];
}

/** Larger sets are not analysed bit by bit. */
const maxBits = 4096;

export function tablesOf(model: Model, plan: Plan, members: Members): Tables {
  return new Columns(model, plan, members).find();
}

class Columns {
  readonly #model: Model;
  readonly #plan: Plan;
  readonly #members: Members;
  readonly #plain: PlainCells;
  readonly #entangled = new Set<Sort>();
  readonly #pieces = new Map<number, RowField>();
  readonly #rows = new Map<Sort, Map<number, { readonly name: string; readonly piece: RowField }[]>>();

  constructor(model: Model, plan: Plan, members: Members) {
    this.#model = model;
    this.#plan = plan;
    this.#members = members;
    this.#plain = new PlainCells(plan.shapes);
    for (const { cell, word, shift, bits } of plan.bits) if (bits > 0) this.#pieces.set(cell, { word, shift, bits });
  }

  find(): Tables {
    for (const variable of this.#model.variables) {
      const location = this.#plan.variables.get(variable);
      assert(location, "every variable has a layout");
      const kind = this.#members.numbered.find(({ sort }) => sort.process && sort.process === variable.process)?.sort;
      for (const at of variable.process?.members.keys() ?? [0]) {
        const owner: readonly Mention[] = kind ? [{ sort: kind, member: at }] : [];
        const name = kind ? `${variable.id}` : `${variable.id} of ${at}`;
        this.#visit(variable.type, location.cell + at * location.stride, owner, name);
      }
    }
    for (const network of this.#plan.networks) this.#visitNetwork(network);
    this.#entangleSharedValues();
    const sorts = this.#members.numbered.map(({ sort }) => sort);
    const tables = sorts.filter((sort) => !this.#entangled.has(sort)).map((sort) => this.#table(sort));
    return { tables, entangled: sorts.filter((sort) => this.#entangled.has(sort)) };
  }

  /**
   * Entangles the sorts that share a variable or a message's content with an entangled sort. Colours hash such a value
   * as a whole before any rows are sorted, so they would depend on the names of the other sort's members.
   */
  #entangleSharedValues(): void {
    const { variables, messages } = this.#model;
    const types = [...variables.map(({ type }) => type), ...messages.map(contentType)];
    // The loop also visits the sorts that it adds.
    for (const sort of this.#entangled)
      for (const type of types) if (this.#members.mentioned(type).includes(sort)) this.#entangle(type, []);
  }

  #table(sort: Sort): Table {
    const rows = sort.members.map((_name, member) => {
      const row = this.#rows.get(sort)?.get(member) ?? [];
      return row.toSorted((left, right) => (left.name < right.name ? -1 : 1));
    });
    const names = rows.map((row) => row.map(({ name, piece }) => `${name} ${piece.bits}`).join());
    assert(
      names.every((name) => name === names[0]),
      "all rows of a table have the same columns",
    );
    return { sort, rows: rows.map((row) => row.map(({ piece }) => piece)) };
  }

  /**
   * Assigns a bit field to the row of the member on its access path. If the path mentions several members, their sorts
   * are entangled.
   */
  #enter(piece: RowField | undefined, mentions: readonly Mention[], name: string): void {
    if (!piece || mentions.length === 0) return;
    const [mention] = mentions;
    if (mentions.length > 1 || !mention) {
      for (const { sort } of mentions) this.#entangled.add(sort);
      return;
    }
    const rows = this.#rows.get(mention.sort) ?? new Map<number, { name: string; piece: RowField }[]>();
    this.#rows.set(mention.sort, rows);
    const row = rows.get(mention.member) ?? [];
    rows.set(mention.member, row);
    row.push({ name, piece });
  }

  #entangle(type: Type, mentions: readonly Mention[]): void {
    for (const sort of this.#members.mentioned(type)) this.#entangled.add(sort);
    for (const { sort } of mentions) this.#entangled.add(sort);
  }

  #visit(type: Type, cell: number, mentions: readonly Mention[], name: string): void {
    const { shapes } = this.#plan;
    if (this.#members.mentioned(type).length === 0) {
      for (let at = 0; at < shapes.cells(type); at++)
        this.#enter(this.#pieces.get(cell + at), mentions, `${name}.${String(at).padStart(6, "0")}`);
      return;
    }
    switch (type.kind) {
      case "record": {
        let at = cell;
        for (const field of sortedFields(type.fields)) {
          this.#visit(field.type, at, mentions, `${name}.${field.name}`);
          at += shapes.cells(field.type);
        }
        return;
      }
      case "tuple": {
        let at = cell;
        for (const [position, item] of type.items.entries()) {
          this.#visit(item, at, mentions, `${name}.${position}`);
          at += shapes.cells(item);
        }
        return;
      }
      case "option":
        this.#enter(this.#pieces.get(cell), mentions, `${name}.?`);
        this.#visit(type.item, cell + 1, mentions, `${name}.value`);
        return;
      case "map": {
        const cells = shapes.cells(type.value);
        for (let key = 0; key < shapes.space(type.key); key++) {
          const inner = this.#members.within(type.key, this.#plain.unrank(type.key, key));
          if (!inner) {
            this.#entangle(type, mentions);
            return;
          }
          const column = `${name}[${inner.pattern}]`;
          this.#visit(type.value, cell + key * cells, [...mentions, ...inner.mentions], column);
        }
        return;
      }
      case "set": {
        const form = shapes.setForm(type);
        if (form.kind !== "bits" || form.bits > maxBits) {
          this.#entangle(type, mentions);
          return;
        }
        for (let bit = 0; bit < form.bits; bit++) {
          const inner = this.#members.within(type.item, this.#plain.unrank(type.item, bit));
          if (!inner) {
            this.#entangle(type, mentions);
            return;
          }
          this.#enterBit(cell, bit, [...mentions, ...inner.mentions], `${name}{${inner.pattern}}`);
        }
        return;
      }
      default:
        // Entangled sorts are canonicalized by a search, which works for every type.
        this.#entangle(type, mentions);
    }
  }

  #enterBit(cell: number, bit: number, mentions: readonly Mention[], name: string): void {
    const piece = this.#pieces.get(cell + (bit >>> 5));
    this.#enter(piece && { word: piece.word, shift: piece.shift + (bit & 31), bits: 1 }, mentions, name);
  }

  #visitNetwork(plan: NetworkPlan): void {
    for (const message of plan.messages) {
      if (plan.kind === "slots") {
        for (const type of [message.from, message.to, contentType(message)]) this.#entangle(type, []);
      } else if (plan.kind === "bits") this.#visitBits(plan, message);
      else this.#visitChannels(plan, message);
    }
  }

  #visitBits(plan: Extract<NetworkPlan, { kind: "bits" }>, message: Message): void {
    const { shapes } = this.#plan;
    const types = message.fields.map((field) => field.type);
    const contents = shapes.product(types);
    const whole: Type = { kind: "tuple", items: types };
    const first = plan.first.get(message) ?? 0;
    this.#eachChannel(message, (channel, ends, name) => {
      for (let content = 0; content < contents; content++) {
        const inner = this.#members.within(whole, this.#plain.unrankMixedRadix(types, content));
        if (!inner) {
          this.#entangle(whole, ends);
          return;
        }
        const bit = first + channel * contents + content;
        this.#enterBit(plan.cell, bit, [...ends, ...inner.mentions], `${name}${inner.pattern}`);
      }
    });
  }

  #visitChannels(plan: Extract<NetworkPlan, { kind: "channels" }>, message: Message): void {
    const { shapes } = this.#plan;
    const content = contentType(message);
    const froms = shapes.space(message.from);
    const tos = shapes.space(message.to);
    const type: Type = { kind: "option", item: content };
    this.#eachChannel(message, (channel, ends, name) => {
      const [from, to] = [Math.floor(channel / tos), channel % tos];
      const cell = (plan.first.get(message) ?? 0) + (to * froms + from) * shapes.cells(type);
      this.#enter(this.#pieces.get(cell), ends, `${name}.?`);
      this.#visit(content, cell + 1, ends, name);
    });
  }

  /** Visits channels in order of sender, then receiver. */
  #eachChannel(message: Message, body: (channel: number, ends: readonly Mention[], name: string) => void): void {
    const { shapes } = this.#plan;
    const tos = shapes.space(message.to);
    for (let channel = 0; channel < shapes.space(message.from) * tos; channel++) {
      const from = this.#members.within(message.from, this.#plain.unrank(message.from, Math.floor(channel / tos)));
      const to = this.#members.within(message.to, this.#plain.unrank(message.to, channel % tos));
      assert(from && to, "a message's endpoints are members");
      body(channel, [...from.mentions, ...to.mentions], `${message.id} ${from.pattern}>${to.pattern}`);
    }
  }
}
