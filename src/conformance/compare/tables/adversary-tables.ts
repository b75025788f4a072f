/** The transition tables for the adversary's steps: one for each action of each process, and for each inbox of a fault. */
import { type Envelope, equal } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { actionsOfNode, type Reader, readSetOf } from "../memo/read-set.ts";
import type { MoveSource } from "../model/adversary.ts";
import { isGlobalField } from "../model/observable-projection.ts";
import type { ModelSide } from "../product/model-side.ts";
import type { Successors } from "../product/successors.ts";
import type { InboxColumn } from "./inbox-column.ts";
import { insertByRank, type Row } from "./row-layout.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor, Transition } from "./transition.ts";

interface SourceTable {
  readonly table: RowTable<readonly Transition[]>;
  readonly learn: () => readonly Transition[];
  /** If the source needs a message in this inbox column: its index. Otherwise -1. */
  readonly inbox: number;
}

/** Exceeds the rank of every message. */
const ranksPerSource = 2 ** 32;

export class AdversaryTables {
  readonly #cursor: Cursor;
  readonly #successors: Successors;
  readonly #tables: readonly SourceTable[];
  /** The positions of the global variables in the column of hidden variables. */
  readonly #globals: readonly number[];
  /** Buffers for the targets of one row. */
  readonly #targets: Row[] = [];

  constructor(cursor: Cursor, { machine: { model }, moveSources }: ModelSide, successors: Successors) {
    this.#cursor = cursor;
    this.#successors = successors;
    const cells = cursor.layout.variables[cursor.layout.hidden]?.cells ?? [];
    this.#globals = cells.flatMap(({ variable }, at) => (isGlobalField(variable) ? [at] : []));
    this.#tables = moveSources.flatMap((source, at) => {
      const reader = { ...readerOf(model, source), conditions: model.constraints };
      if ("node" in source || !source.action.affectedMessages) return [this.#tableOf(model, source, at, reader)];
      return cursor.layout.inboxes.map((inbox) => {
        const envelope = ({ to }: Envelope) => inbox.recipients.includes(to);
        return this.#tableOf(model, { ...source, envelope }, at, reader, inbox);
      });
    });
  }

  /**
   * Calls `visit` with each transition of the cursor's row and its target, if it has one. Targets that differ only in
   * hidden variables are merged as in `ModelSide.moves`, because the code cannot tell which of those steps was taken.
   */
  expand(visit: (transition: Transition, target: Row | undefined) => void): void {
    const cursor = this.#cursor;
    const { row, layout } = cursor;
    const { hidden, inboxes, variables } = layout;
    const transitions: Transition[] = [];
    for (const { table, learn, inbox } of this.#tables) {
      if (inbox >= 0 && inboxes[inbox - variables.length]!.values[row[inbox]!]!.messages.length === 0) continue;
      for (const transition of table.get(row, learn))
        if (transition.hasTarget) insertByRank(transitions, transition);
        else visit(transition, undefined);
    }
    const targets = this.#targets;
    let count = 0;
    for (const transition of transitions) {
      if (count === targets.length) targets.push(layout.newRow());
      const target = targets[count]!;
      cursor.apply(transition, target);
      let same = 0;
      while (same < count && !this.#looksSame(targets[same]!, target)) same++;
      if (same === count) transitions[count++] = transition;
      else if (hidden >= 0)
        targets[same]![hidden] = variables[hidden]!.union.get(targets[same]![hidden]!, target[hidden]!);
    }
    for (let at = 0; at < count; at++) visit(transitions[at]!, targets[at]);
  }

  #looksSame(one: Row, other: Row): boolean {
    const { hidden, width, variables, stateCount } = this.#cursor.layout;
    for (let at = width - 1; at >= 0; at--) if (one[at] !== other[at] && at !== hidden) return false;
    if (this.#globals.length === 0 || this.#cursor.row[stateCount]! > 1) return true;
    const [own, others] = [one, other].map((row) => variables[hidden]!.values[row[hidden]!]!.valuations[0]!);
    return this.#globals.every((at) => equal(own![at]!, others![at]!));
  }

  #tableOf(model: Model, source: MoveSource, position: number, reader: Reader, inbox?: InboxColumn): SourceTable {
    const cursor = this.#cursor;
    const column = inbox ? cursor.layout.columns.indexOf(inbox) : -1;
    // A step is cut once for each model state, even if it does not read the variables in which they differ.
    const whole = [cursor.layout.stateCount, ...(inbox ? [column] : [])];
    const table = new RowTable<readonly Transition[]>(cursor.layout, readSetOf(model, reader), whole);
    const learn = () =>
      [...this.#successors.ofAdversary(cursor.state, source)].map((successor) => {
        const envelope = successor.kind === "pair" ? successor.ways[0]!.steps[0]!.label.envelope : undefined;
        return cursor.learn(
          successor,
          table,
          position * ranksPerSource + (inbox && envelope ? inbox.rankOf(envelope) : 0),
        );
      });
    return { table, learn, inbox: column };
  }
}

function readerOf(model: Model, source: MoveSource): Reader {
  if ("node" in source) {
    const actions = actionsOfNode(model, source.node).filter(({ kind }) => kind === "pause" || kind === "resume");
    return { actions, parts: source.node.parts };
  }
  const { action, self } = source;
  const parts = action.process && self !== undefined ? [{ name: self, kind: action.process }] : [];
  const received = action.receives?.message;
  if (!received) return { actions: [action], parts };
  // In a queue, a message of another type may be in front.
  const isQueue = model.networks[received.network]!.discipline === "fifo";
  const messages = ({ to, message }: Envelope) =>
    to === self && (isQueue ? message.network === received.network : message === received);
  return { actions: [action], parts, messages };
}
