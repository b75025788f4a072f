/** Tells what a step has changed in the stores. */

import type { TraceChange } from "../outcome/outcome.ts";
import { changesOf, maxChanges } from "../outcome/value-changes.ts";
import type { NodeEffect } from "../runtime/index.ts";
import type { ServerTable, ServerTableStep } from "../servers/index.ts";
import type { StoreStep } from "../stores/index.ts";
import type { NodeMove } from "../system/node-column.ts";
import { columns, type Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";

/** A move that has been taken. */
export interface Step {
  readonly before: Row;
  readonly move: NodeMove;
  readonly after: Row;
  /** The store's step, if a call has arrived at one. */
  readonly storeStep: StoreStep | undefined;
  /** What the node has done, if one has run. */
  readonly effects: readonly NodeEffect[];
}

/** Describes the move that the system has just applied. */
export const lastStepOf = ({ transitions }: System, before: Row, move: NodeMove, after: Row): Step => ({
  before,
  move,
  after,
  storeStep: transitions.lastStoreStep,
  effects: transitions.lastStep?.effects ?? [],
});

export const replyOf = ({ storeStep }: Step): ServerTableStep["reply"] | undefined =>
  (storeStep as ServerTableStep | undefined)?.reply;

/** Whether a step has changed the data of a store, committed or not. It runs no code and asks no server. */
function writesTo(system: System, step: Step, store: number): boolean {
  if (step.move.call?.target === store && replyOf(step)?.changes?.length) return true;
  return system.viewIdOf(step.before, store) !== system.viewIdOf(step.after, store);
}

/** Whether a step is a call that changes a store or reaches a node. */
export function isWrite(system: System, step: Step): boolean {
  const { kind, call } = step.move;
  return kind === "arrive" && (system.nodeAt(call!.target) !== undefined || writesTo(system, step, call!.target));
}

/** What a step has changed in the stores. */
export function changesIn(system: System, step: Step): readonly TraceChange[] {
  return system.stores.flatMap(({ name }, store) => {
    if (!writesTo(system, step, store)) return [];
    const server = system.servers[store];
    if (server) return replyOf(step)?.changes ?? entryChanges(system, server, step, store);
    const changes = changesOf(name, system.viewOf(step.before, store), system.viewOf(step.after, store), undefined);
    // The list leaves out private fields, and has a limit.
    return changes.length === 0 || changes.length >= maxChanges ? [{ path: name, after: "(unknown)" }] : changes;
  });
}

function entryChanges(system: System, server: ServerTable, step: Step, store: number): readonly TraceChange[] {
  const [before, after] = [step.before, step.after].map((row) => {
    const entries = server.search.entries(server.stateOf(row[columns.actors + store]!), system.timeOf(row));
    return new Map(entries.map(({ name, json }) => [name, json]));
  });
  return Array.from(new Set([...before!.keys(), ...after!.keys()]), (path) => ({
    path,
    before: before!.get(path) ?? "",
    after: after!.get(path) ?? "",
  }));
}
