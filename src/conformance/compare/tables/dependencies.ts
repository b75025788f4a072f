/**
 * The parts of a row that the steps of one node depend on. Every step depends on the node's *local view*: its own
 * variables, shared memory, the Byzantine set, and the messages that it has sent to itself or that a set retains.
 * What else a step depends on, such as the room in a channel, is recorded while it is learned.
 *
 * A missing dependency could hide a bug. So the read set of each action is static and conservative, and a learned step
 * that changes something outside it is an internal error. A step is keyed only by the actions that were tried for it:
 * all actions of a PBFT replica read almost the whole network. Symmetry is not used, because code may compare names.
 */
import { cached } from "../../../base/support/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { CodeNode } from "../code/node.ts";
import { actionsOfNode, type Reader, type ReadSet, type Reads, readAnalysisOf, readSetOf } from "../memo/read-set.ts";
import type { Sides } from "../product/outcome.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor, TableKey } from "./transition.ts";

/** Numbers the rows by the parts in a read set. */
export class RowClasses {
  readonly #cursor: Cursor;
  readonly #table: RowTable<number>;
  #count = 0;
  /** The cursor's position for which `#current` was computed. */
  #position = -1;
  #current = 0;

  constructor(cursor: Cursor, reads: ReadSet) {
    this.#cursor = cursor;
    this.#table = new RowTable(cursor.layout, reads);
  }

  /** Returns a number for the cursor's row that is equal only for rows that agree on these parts. */
  current(): number {
    const { position } = this.#cursor;
    if (position !== this.#position) {
      this.#position = position;
      this.#current = this.#table.get(this.#cursor.row, this.#next);
    }
    return this.#current;
  }

  readonly #next = (): number => this.#count++;
}

/** One set of parts beyond the local view. */
export interface Dependency {
  /** Whether there are no such parts. */
  readonly isLocal: boolean;
  readonly classes: RowClasses;
  /** The local view together with these parts. */
  readonly key: TableKey;
}

export class Dependencies {
  /** The reads that make up the local view. */
  readonly local: Reader;
  readonly #cursor: Cursor;
  readonly #model: Model;
  readonly #column: number;
  readonly #classes: Map<Reads, RowClasses>;
  readonly #known = new Map<Reads, Dependency>();

  /** `at` is the index of the node. `classes` is shared with the other nodes. */
  constructor(cursor: Cursor, sides: Sides, at: number, classes: Map<Reads, RowClasses>) {
    this.#classes = classes;
    this.local = localViewOf(sides, sides.nodes[at]!);
    this.#cursor = cursor;
    this.#model = sides.model.machine.model;
    this.#column = at;
  }

  /** Returns the dependency of a computation with these recorded reads. */
  of(recorded: Reads): Dependency {
    const reads = recorded & ~this.local.reads!;
    return cached(this.#known, reads, () => {
      const all = readSetOf(this.#model, { ...this.local, reads: recorded | this.local.reads! });
      const whole = all.isTotal ? [...this.#cursor.layout.columns.keys()] : [this.#column];
      const classes = cached(
        this.#classes,
        reads,
        () => new RowClasses(this.#cursor, readSetOf(this.#model, { reads })),
      );
      return { isLocal: reads === 0n, classes, key: { whole, reads: all } };
    });
  }
}

/** It must include everything that `Successors` reads for the node directly, without running code of the model. */
function localViewOf({ model: side, values }: Sides, node: CodeNode): Reader {
  const { model } = side.machine;
  const bits = readAnalysisOf(model);
  let reads = model.byzantine ? bits.variable(model.byzantine.variable, false) : 0n;
  for (const variable of model.variables) {
    if (node.parts.some(({ kind }) => kind.name === variable.process?.name)) reads |= bits.variable(variable, true);
    if (side.memory.has(variable)) reads |= bits.variable(variable, false);
  }
  const sent = model.messages.reduce((all, message) => all | bits.messages(message, true), bits.loopback);
  for (const action of actionsOfNode(model, node)) reads |= bits.ofAction(action) & sent;
  const { views, forms, payloads } = values;
  // Sending another form changes the copies that are in flight. In a queue, that edit replaces all of it.
  const varying = model.messages.filter(
    ({ name }) => forms.tracked.has(name) || (name in views && payloads.domain.isExact),
  );
  const queues = varying.map(({ network }) => network).filter((id) => model.networks[id]!.discipline === "fifo");
  // Two messages that differ only in their extra payload must not be in flight together.
  const hasOwnPayload = ({ message: { name, network }, from }: Envelope) =>
    (name in views || varying.some((one) => one.name === name) || queues.includes(network)) && node.isCalled(from);
  // Which messages a node can receive, and whether those that it holds are still in flight, depends on its whole inbox.
  if (node.maxHeld > 0)
    return { reads, parts: node.parts, messages: (one) => node.isCalled(one.to) || hasOwnPayload(one) };
  return {
    reads,
    parts: node.parts,
    messages: Object.keys(views).length + varying.length > 0 ? hasOwnPayload : undefined,
  };
}
