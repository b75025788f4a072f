/**
 * Recognizes crashes that leave the same behind. A crash erases its node's memory, so what follows depends on the data,
 * on the other nodes, and on the calls that are still on their way. Equal rows would merge by themselves, but each
 * statement moves the timestamps of later ones, and in code that polls each further schedule is a long one.
 */
import { cached } from "../../base/support/index.ts";
import { bytesOf, type ServerTable } from "../servers/index.ts";
import { withoutDates } from "../stores/index.ts";
import type { NodeMove } from "../system/node-column.ts";
import { columns, type Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";
import { isWrite, type Step } from "../trace/step-changes.ts";

export class CrashPoints {
  readonly #system: System;
  readonly #known = new Set<string>();
  /** Numbers the data of servers without its timestamps, by text and by view. */
  readonly #dataIds = new Map<string, number>();
  readonly #viewIds = new Map<string, number>();

  constructor(system: System) {
    this.#system = system;
  }

  /** Returns whether a crash in this row is new in its `group`. `next` is the step that would follow without the crash. */
  add(group: string, row: Row, { owner }: NodeMove, next: Step | undefined): boolean {
    const system = this.#system;
    const parts: unknown[] = Array.from(row);
    for (const [at, server] of system.servers.entries())
      if (server) parts[columns.actors + at] = this.#dataOf(server, row[columns.actors + at]!, system.timeOf(row));
    const { incarnation, calls } = owner!.valueIn(row);
    const sent = calls.filter(({ phase, request }) => !request.connection && phase !== "answered");
    const write = next?.move.owner === owner && isWrite(system, next!) ? next!.move.call!.request : undefined;
    parts[columns.actors + owner!.index] = [
      incarnation,
      sent.map(({ target, request, phase }) => `${target} ${request.id} ${phase}`),
      write?.connection && withoutDates(bytesOf(write)),
    ];
    return this.#known.size < this.#known.add(JSON.stringify([group, parts])).size;
  }

  #dataOf(server: ServerTable, value: number, now: number): number {
    return cached(this.#viewIds, `${server.name} ${server.viewId(value, now)}`, () => {
      const entries = server.search.entries(server.stateOf(value), now);
      const text = entries.map(({ name, json, expiresAt }) => `${name} ${withoutDates(json)} ${expiresAt}`).join("\n");
      return cached(this.#dataIds, text, () => this.#dataIds.size);
    });
  }
}
