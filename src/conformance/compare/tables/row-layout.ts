/**
 * Converts between product states and rows of integers. Each integer identifies a value of its column:
 *
 *     nodes            one column each: the state of the code, and the node's observable model variables
 *     other processes  one column for each process that the model plays
 *     globals          the observable global variables, such as fault counters and shared memory
 *     hidden           the variables that the code cannot observe, as a set of valuations
 *     inboxes          one column for each node or process that can receive messages
 *
 * A column without content is left out. A row that is being expanded has further elements, which are derived and not
 * stored: the number of messages that take room in each network, and then the number of model states.
 */
import { assert } from "../../../base/support/index.ts";
import type { Parcel, Value } from "../../../checker/interpreter/index.ts";
import type { CodeNode } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import type { Content } from "../code/sender.ts";
import type { ModelSide } from "../product/model-side.ts";
import type { ProductState } from "../product/product-state.ts";
import type { Column } from "./column.ts";
import { InboxColumn, type Message } from "./inbox-column.ts";
import { type Cell, VariableColumn } from "./variable-column.ts";

export type Row = Int32Array;

export class RowLayout {
  readonly columns: readonly Column[];
  /** The first columns. Those of the nodes come first, in the order of the nodes. */
  readonly variables: readonly VariableColumn[];
  /** The remaining columns. */
  readonly inboxes: readonly InboxColumn[];
  /** The index of the column of hidden variables, or -1 if there are none. */
  readonly hidden: number;
  /** The number of columns. */
  readonly width: number;
  /** The index of the derived element with the number of model states. */
  readonly stateCount: number;
  readonly #model: ModelSide;
  readonly #nodeCount: number;
  readonly #cellCount: number;
  readonly #inboxOf: ReadonlyMap<string, number>;
  /** Whether any network has a capacity. Otherwise messages are not counted. */
  readonly #hasCapacity: boolean;

  constructor(model: ModelSide, nodes: readonly CodeNode[]) {
    const { machine, projection } = model;
    const { variables, processes, messages, networks } = machine.model;
    const cells = variables
      .flatMap((variable) => (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner })))
      .map((cell, position): Cell => ({ ...cell, position }));
    const hidden = cells.filter(({ variable }) => projection.isHidden(variable));
    const cellsOf = (owners: readonly (string | undefined)[]) =>
      cells.filter((cell) => owners.includes(cell.owner) && !hidden.includes(cell));
    const ofNodes = nodes.map(({ parts }) => parts.map(({ name }) => name));
    const played = processes
      .flatMap(({ members }) => members.map((name) => [name]))
      .filter(([name]) => !nodes.some((node) => node.isCalled(name!)));
    const recipients = new Set(messages.flatMap(({ to }) => to.kinds.flatMap(({ members }) => members)));
    this.variables = [
      ...ofNodes.map((names, at) => new VariableColumn(cellsOf(names), machine, at)),
      ...[...played.map(cellsOf), cellsOf([undefined]), hidden]
        .filter(({ length }) => length > 0)
        .map((some) => new VariableColumn(some, machine)),
    ];
    this.inboxes = [...ofNodes, ...played]
      .filter((names) => names.some((name) => recipients.has(name)))
      .map((names) => new InboxColumn(names, machine));
    this.columns = [...this.variables, ...this.inboxes];
    this.hidden = hidden.length > 0 ? this.variables.length - 1 : -1;
    this.width = this.columns.length;
    this.stateCount = this.width + networks.length;
    this.#model = model;
    this.#nodeCount = nodes.length;
    this.#cellCount = cells.length;
    this.#inboxOf = new Map(this.inboxes.flatMap((inbox, at) => inbox.recipients.map((name) => [name, at] as const)));
    this.#hasCapacity = networks.some(({ capacity }) => capacity !== undefined);
  }

  newRow(): Row {
    return new Int32Array(this.stateCount + 1);
  }

  isSame(one: Row, other: Row): boolean {
    for (let at = 0; at < this.width; at++) if (one[at] !== other[at]) return false;
    return true;
  }

  /** Returns the index of the column with the messages to a node or process, or -1 if it receives none. */
  inboxColumnOf(process: string): number {
    const at = this.#inboxOf.get(process);
    return at === undefined ? -1 : this.variables.length + at;
  }

  /** Fills in the derived elements of a row. */
  derive(row: Row): void {
    row[this.stateCount] = this.#countStates(row);
    if (!this.#hasCapacity) return;
    const { width, inboxes } = this;
    for (let at = width; at < this.stateCount; at++) row[at] = 0;
    for (let at = 0; at < inboxes.length; at++) {
      const { counts } = inboxes[at]!.values[row[width - inboxes.length + at]!]!;
      for (let network = 0; network < counts.length; network++) row[width + network]! += counts[network]!;
    }
  }

  /** Returns the row of a product state. `similar` is a row that probably shares most columns with it. */
  encode(state: ProductState, similar?: Row): Row {
    const { machine, inFlightMessages } = this.#model;
    const row = this.newRow();
    for (const [at, column] of this.variables.entries()) {
      row[at] = column.encode(state, similar?.[at]);
      assert(
        at === this.hidden || column.values[row[at]]!.valuations.length === 1,
        "the model states of a product state must agree on the observable variables",
      );
    }
    const inboxes = this.inboxes.map((): Message[] => []);
    for (const { id } of machine.model.networks)
      for (const parcel of state.states[0]!.envelopes(id)) {
        const at = this.#inboxOf.get(parcel.envelope.to)!;
        const content = state.payload?.get(inFlightMessages.textOf(parcel.envelope));
        for (let left = parcel.count; left > 0; left--)
          inboxes[at]!.push(this.inboxes[at]!.messageOf(parcel, content, left <= parcel.duplicates));
      }
    for (const [at, inbox] of this.inboxes.entries()) {
      const column = this.variables.length + at;
      row[column] = inbox.encode(inboxes[at]!, similar?.[column]);
    }
    return row;
  }

  /** Returns the product state of a row, without a path. */
  decode(row: Row): ProductState {
    const { machine, inFlightMessages } = this.#model;
    const parcels = machine.model.networks.map((): Parcel[] => []);
    const payloads = new Map<string, Content>();
    for (const { envelope, parcel, content, discipline } of this.messagesOf(row)) {
      const list = parcels[envelope.message.network]!;
      const last = list.at(-1);
      if (discipline !== "fifo" && last?.text === parcel.text)
        list[list.length - 1] = { ...last, count: last.count + 1, duplicates: last.duplicates + parcel.duplicates };
      else list.push(parcel);
      if (content) payloads.set(inFlightMessages.textOf(envelope), content);
    }
    const values = new Array<Value>(this.#cellCount);
    const assign = (column: number, valuation: number) => {
      const { cells, values: all } = this.variables[column]!;
      const own = all[row[column]!]!.valuations[valuation]!;
      for (let at = 0; at < cells.length; at++) values[cells[at]!.position] = own[at]!;
    };
    for (const column of this.variables.keys()) assign(column, 0);
    const states = [machine.assemble([...values], parcels)];
    while (states.length < this.#countStates(row)) {
      assign(this.hidden, states.length);
      states.push(machine.assemble([...values], parcels));
    }
    const { nodes, waiting } = this.nodesOf(row);
    return { nodes, states, payload: payloads.size > 0 ? payloads : undefined, waiting, depth: 0 };
  }

  /** Returns the code's part of the product state of a row. */
  nodesOf(row: Row): Pick<ProductState, "nodes" | "waiting"> {
    const nodes: NodeState[] = [];
    const waiting: number[] = [];
    for (let at = 0; at < this.#nodeCount; at++) {
      const { node, isWaiting } = this.variables[at]!.values[row[at]!]!;
      nodes.push(node!);
      if (isWaiting) waiting.push(at);
    }
    return { nodes, waiting };
  }

  #countStates(row: Row): number {
    return this.hidden < 0 ? 1 : this.variables[this.hidden]!.values[row[this.hidden]!]!.valuations.length;
  }

  /** Returns all in-flight messages in the interpreter's order, with one element for each copy. */
  messagesOf(row: Row): readonly Message[] {
    const { inboxes, variables } = this;
    const all: Message[] = [];
    for (let inbox = 0; inbox < inboxes.length; inbox++)
      for (const message of inboxes[inbox]!.values[row[variables.length + inbox]!]!.messages)
        insertByRank(all, message);
    return all;
  }
}

/** Inserts an item into a sorted list, after all items of the same rank. */
export function insertByRank<Item extends { readonly rank: number }>(items: Item[], item: Item): void {
  let at = items.length;
  for (; at > 0 && items[at - 1]!.rank > item.rank; at--) items[at] = items[at - 1]!;
  items[at] = item;
}
