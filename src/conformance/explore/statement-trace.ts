/** Gives a trace with servers one step for each statement, and leaves out the steps of drivers and pools in between. */
import { cached } from "../../base/source/index.ts";
import type { StatementText } from "../databases/index.ts";
import type { TraceCall, TraceStatement, TraceStep } from "./outcome.ts";
import { columns } from "./rows.ts";
import type { RunStep } from "./run.ts";
import { type PendingCall, partsOfConnection } from "./runtime/index.ts";
import { bytesOf, isClose, type ServerTable, type ServerTableStep } from "./servers/index.ts";
import { textOf } from "./statement-text.ts";
import type { System } from "./system.ts";

const maxChanges = 20;
const maxRows = 20;

export class StatementTrace {
  readonly steps: TraceStep[] = [];
  readonly #system: System;
  readonly #texts = new Map<number, StatementText>();
  readonly #sent = new Map<string, string[]>();
  /** The stores and nodes between which there are several connections. */
  readonly #numbered = new Set<string>();

  constructor(system: System, run: readonly RunStep[]) {
    this.#system = system;
    for (const { call } of run) {
      const [node, , number] = call?.connection ? partsOfConnection(call.connection, call.target) : [];
      if (number! > 1) this.#numbered.add(`${call!.target} ${node}`);
    }
  }

  /** `step` is the general description of `taken`. */
  add(taken: RunStep, step: TraceStep): void {
    const { event, effects, changes } = step;
    const isEmpty = effects.length + changes.length === 0;
    if (!("call" in event) || taken.call?.connection === undefined) {
      const isRoutine = (event.kind === "start" && !event.isRestart) || taken.isPackageTask;
      if (!isRoutine || !isEmpty) this.steps.push(step);
      return;
    }
    const call = this.#callOf(event.call, taken.call);
    if (event.kind === "arrive") this.#addArrival(taken, step, { ...event, call });
    else if (event.kind !== "answer") this.steps.push({ ...step, event: { ...event, call } });
    else if (!isEmpty) {
      // What a node does next is shown with the statement, unless that would reorder something that others can see.
      const at = this.steps.findLastIndex((one) => one.event.kind === "arrive" && one.event.call.id === call.id);
      const arrival = this.steps[at];
      if (
        arrival &&
        (at === this.steps.length - 1 || (changes.length === 0 && effects.every(({ kind }) => kind === "return")))
      )
        this.steps[at] = { ...arrival, effects, changes: [...arrival.changes, ...changes] };
      else this.steps.push({ ...step, event: { ...event, call, answer: {} } });
    }
  }

  #addArrival(
    { actor, before, after, call, storeStep }: RunStep,
    step: TraceStep,
    event: Extract<TraceStep["event"], { kind: "arrive" }>,
  ): void {
    const server = this.#system.servers[actor]!;
    const connection = call!.connection!;
    const { summary, isError = false, isBlocked = false, changes } = (storeStep as ServerTableStep).reply;
    const session = server.sessionOf(before[columns.actors + actor]!, connection);
    const isResumed = call!.method === "send" && session?.resumesAt !== undefined;
    const isPreparation = this.#texts.get(event.call.id)!.isPreparation && !isError && !isBlocked && !isResumed;
    if (isPreparation || (isClose(call!) && session?.closing !== "visible")) return;
    const waitsFor = server
      .holdersFor(after[columns.actors + actor]!, connection)
      .map((one) => this.#sessionName(one, server.name));
    const result = { text: summary, isError, isBlocked, isResumed, waitsFor };
    this.steps.push({
      ...step,
      event: { ...event, result },
      effects: [],
      changes: changes?.slice(0, maxChanges) ?? step.changes,
    });
  }

  #callOf(general: TraceCall, call: PendingCall): TraceCall {
    const { text, parameters } = cached(this.#texts, general.id, () => {
      const sent = cached(this.#sent, call.connection!, () => []);
      sent.push(bytesOf(call));
      return textOf(this.#system.servers[this.#system.names.indexOf(call.target)]!, call, sent.slice(0, -1));
    });
    const statement: TraceStatement = { text, parameters, session: this.#sessionName(call.connection!, call.target) };
    return { ...general, args: [JSON.stringify(text), ...parameters], statement };
  }

  #sessionName(connection: string, target: string): string {
    const [node, , number] = partsOfConnection(connection, target);
    return this.#numbered.has(`${target} ${node}`) ? `${node}/${number}` : node;
  }
}

/** The tables or keys that a run has changed, or all that have data if it has changed none. */
export function changedEntries(
  server: ServerTable,
  value: number,
  now: number,
): readonly (readonly [string, unknown])[] {
  const initial = new Map(server.search.entries(server.stateOf(0), 0).map(({ name, json }) => [name, json]));
  const entries = server.search.entries(server.stateOf(value), now);
  const changed = entries.filter(({ name, json }) => initial.get(name) !== json);
  const view = server.view(value, now);
  return (changed.length > 0 ? changed : entries.filter(({ json }) => json !== "[]")).map(({ name }) => {
    const data: unknown[] = Reflect.get(view, name);
    if (server.search.server.kind !== "postgres" || data.length <= maxRows) return [name, data];
    const initialRows: unknown[] = Reflect.get(server.view(0, 0), name) ?? [];
    const known = new Set(initialRows.map((row) => JSON.stringify(row)));
    return [`${name} (changed, of ${data.length} rows)`, data.filter((row) => !known.has(JSON.stringify(row)))];
  });
}
