/** Gives a trace with servers one step for each statement, and leaves out the steps of drivers and pools in between. */

import type { Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import type { StatementText } from "../databases/index.ts";
import type { SourceLine, TraceCall, TraceStatement, TraceStep } from "../outcome/outcome.ts";
import { type PendingCall, partsOfConnection, type StatementSite } from "../runtime/index.ts";
import { bytesOf, isClose, type ServerTable, type ServerTableStep, statementOf } from "../servers/index.ts";
import { isUnexplorable } from "../stores/index.ts";
import { columns } from "../system/rows.ts";
import type { System } from "../system/system.ts";
import { changesCatalogue, isCatalogueQuery, isConnectionSetup } from "./routine-statements.ts";
import type { Run, RunStep } from "./run.ts";
import { userStatementsAmong } from "./statement-owners.ts";
import { statementSources } from "./statement-sources.ts";

const maxChanges = 20;
/** The start of PostgreSQL's `ReadyForQuery`. The next byte is `I` unless a transaction is open. */
const readyMessage = "Z\0\0\0\x05";

/**
 * Delivers the servers' answers that are still on their way at the end of a run, without adding steps to it. The line of a
 * statement is only a guess until its node has the answer (see `statement-lines.ts`).
 */
export function* settleStatementLines({ row: last, checked: { system } }: Run): Pausable<void> {
  const row = last.slice();
  for (const node of system.nodes)
    for (;;) {
      const { regular } = node.movesOf(node.valueIn(row));
      const answer = regular.find(({ kind, call }) => kind === "answer" && call!.request.connection);
      if (!answer) break;
      try {
        system.transitions.apply(row.slice(), answer, 0, row);
      } catch (problem) {
        // A step after the failure must not replace it with an error.
        if (isUnexplorable(problem)) break;
        throw problem;
      }
      yield;
    }
}

export class StatementTrace {
  readonly steps: TraceStep[] = [];
  readonly #system: System;
  readonly #usersOwn: ReadonlySet<StatementSite>;
  readonly #texts = new Map<PendingCall, StatementText>();
  readonly #sources: ReadonlyMap<StatementSite, SourceLine>;
  /** The stores and nodes between which there are several connections. */
  readonly #numbered = new Set<string>();
  /** The connections that have run a statement of the application. What follows on them is no set-up. */
  readonly #inUse = new Set<string>();
  readonly #connectionNumbers = new Map<string, number>();
  /** The connections that are between a `BEGIN` and the end of its transaction. */
  readonly #inTransaction = new Set<string>();
  /** The ids of the calls that have arrived, by node and incarnation. */
  readonly #requests = new Map<string, number[]>();
  /** If the run changes the catalogue, reading it may be part of the race. */
  readonly #showsCatalogue: boolean;

  constructor(system: System, run: readonly RunStep[]) {
    this.#system = system;
    this.#usersOwn = userStatementsAmong(
      run.flatMap(({ call }) => (call?.connection && call.method === "send" ? call.site : [])),
    );
    this.#readTexts(run);
    this.#sources = statementSources(
      [...this.#texts].flatMap(([call, { text, isPreparation }]) => {
        const isSql = this.#serverOf(call).search.server.kind === "postgres";
        const isRoutine = isPreparation || (isSql && (isConnectionSetup(text) || isCatalogueQuery(text)));
        const [node] = partsOfConnection(call.connection!, call.target);
        return call.method !== "send" || isRoutine ? [] : { node, isSql, text, site: call.site };
      }),
    );
    this.#showsCatalogue = run.some(({ actor, call }) => {
      const server = system.servers[actor];
      return server && call && changesCatalogue(statementOf(server, call, []).text);
    });
    for (const { call } of run) {
      const [node, , number] = call?.connection ? partsOfConnection(call.connection, call.target) : [];
      if (number! > 1) this.#numbered.add(`${call!.target} ${node}`);
    }
  }

  /** `general` describes `taken` as if no store were a server. */
  add(taken: RunStep, general: TraceStep): void {
    const node = this.#system.nodeAt(taken.actor);
    // A server has not finished when its function returns.
    const isServer = node?.valueIn(taken.after).state.hasMethods;
    const effects = general.effects.filter(({ kind }) => !isServer || kind !== "return");
    const step = { ...general, effects };
    const { event, changes } = step;
    if (node && event.kind === "arrive" && !event.isDisconnect) {
      const { incarnation } = node.valueIn(taken.after);
      cached(this.#requests, `${node.name} ${incarnation}`, () => []).push(event.call.id);
    }
    const isEmpty = effects.length + changes.length === 0;
    if (!("call" in event) || taken.call?.connection === undefined) {
      const isRoutine =
        (event.kind === "start" && !event.isRestart) ||
        (event.kind === "connection" && event.status === "accepted") ||
        taken.isPackageTask;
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
    const { reply } = storeStep as ServerTableStep;
    const { summary, isError = false, isBlocked = false, isPaused, changes } = reply;
    if (server.search.server.kind === "postgres") this.#noteTransaction(call!, reply.bytes);
    const session = server.sessionOf(before[columns.actors + actor]!, connection);
    const isResumed = call!.method === "send" && session?.resumesAt !== undefined;
    const { text, isPreparation } = this.#texts.get(call!)!;
    const isRoutine = isPreparation || (server.search.server.kind === "postgres" && this.#isRoutine(text, connection));
    if ((isRoutine && !isError && !isBlocked && !isResumed) || (isClose(call!) && session?.closing !== "visible"))
      return;
    this.#inUse.add(connection);
    const waitsFor = server
      .holdersFor(after[columns.actors + actor]!, connection)
      .map((one) => this.#sessionName(one, server.name));
    const start = this.#removePauseOf(event.call);
    const result = {
      text: summary,
      isError,
      isBlocked,
      isResumed: start?.isResumed ?? isResumed,
      ...(isPaused && { isPaused }),
      ...((isPaused || this.#inTransaction.has(connection)) && { inTransaction: true }),
      waitsFor,
    };
    this.steps.push({
      ...step,
      event: { ...event, result },
      effects: [],
      changes: changes ? [...(start?.changes ?? []), ...changes].slice(0, maxChanges) : step.changes,
    });
  }

  #noteTransaction(call: PendingCall, answer: string): void {
    const at = answer.lastIndexOf(readyMessage);
    if (isClose(call) || (at >= 0 && answer[at + readyMessage.length] === "I"))
      this.#inTransaction.delete(call.connection!);
    else if (at >= 0) this.#inTransaction.add(call.connection!);
  }

  /** Removes the last step if it is a pause of this call, since the trace shows nothing that happens during that pause. */
  #removePauseOf({ id }: TraceCall): (Pick<TraceStep, "changes"> & { readonly isResumed: boolean }) | undefined {
    const event = this.steps.at(-1)?.event;
    if (event?.kind !== "arrive" || event.call.id !== id || !event.result?.isPaused) return undefined;
    return { changes: this.steps.pop()!.changes, isResumed: event.result.isResumed };
  }

  #isRoutine(sql: string, connection: string): boolean {
    return (!this.#inUse.has(connection) && isConnectionSetup(sql)) || (!this.#showsCatalogue && isCatalogueQuery(sql));
  }

  #serverOf({ target }: PendingCall): ServerTable {
    return this.#system.servers[this.#system.names.indexOf(target)]!;
  }

  /** The text of a statement can depend on the earlier requests of its connection. */
  #readTexts(run: readonly RunStep[]): void {
    const sent = new Map<string, string[]>();
    for (const { call } of run) {
      if (call?.connection === undefined || this.#texts.has(call)) continue;
      const earlier = cached(sent, call.connection, () => []);
      this.#texts.set(call, statementOf(this.#serverOf(call), call, earlier));
      earlier.push(bytesOf(call));
    }
  }

  #callOf(general: TraceCall, call: PendingCall): TraceCall {
    const { text, parameters } = this.#texts.get(call)!;
    const source = this.#sources.get(call.site);
    const [node, incarnation] = partsOfConnection(call.connection!, call.target);
    const request = this.#requests.get(`${node} ${incarnation}`)?.[((call.site as StatementSite).request ?? 0) - 1];
    const statement: TraceStatement = {
      text,
      parameters,
      session: this.#sessionName(call.connection!, call.target),
      connection: cached(this.#connectionNumbers, call.connection!, () => this.#connectionNumbers.size + 1),
      ...(request !== undefined && { request }),
      ...(!this.#usersOwn.has(call.site) && { isInPackage: true }),
    };
    return { ...general, ...(source && { source }), args: [JSON.stringify(text), ...parameters], statement };
  }

  #sessionName(connection: string, target: string): string {
    const [node, , number] = partsOfConnection(connection, target);
    return this.#numbered.has(`${target} ${node}`) ? `${node}/${number}` : node;
  }
}
