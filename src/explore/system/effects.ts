/**
 * The column of a row that holds the effects of its run, as a multiset: the requests that have reached other hosts, and
 * the messages that servers have published. Only systems that were derived from `operations` fill it.
 */
import { Interner } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import type { PublishedMessage } from "../databases/index.ts";
import { dateAt, decode, defaultTarget, encode, httpMethodOf } from "../runtime/index.ts";
import type { Effect, Staging } from "../scenario/staging.ts";
import type { ServerTable, ServerTableStep } from "../servers/index.ts";
import { mayBeTime, type Request, type StoreStep, StoreTable, withoutTimes } from "../stores/index.ts";
import type { NodeMove } from "./node-column.ts";
import { containsTime, type OutgoingRequest, outgoingRequestOf } from "./outgoing-requests.ts";
import { columns, type Row } from "./rows.ts";

interface Parts {
  readonly names: readonly string[];
  readonly stores: readonly (StoreTable | ServerTable)[];
  timeOf(row: Row): number;
}

interface NumberedEffect extends Effect {
  readonly id: number;
  /** Equal for effects that have the same idempotency key, or else that differ only in their times. */
  readonly group: string;
}

/** An effect counts at most this often, because a heartbeat or a poll repeats for as long as its run lasts. */
export const maxRepeats = 10;

/** The channels on which graphile-worker, pg-boss, Bull and Bee-Queue announce what they have stored. */
const queueChannel = /^(?:NOTIFY (?:jobs:insert$|worker:migrate$|pgboss_)|PUBLISH (?:\{?bull:|bq:.*:events$))/;

/** The names of methods that send something, and of those that read or replace data, which may well change nothing. */
const sendingMethod =
  /(?:^|\.)(?:send|publish|emit|notify|deliver|dispatch|enqueue|post|charge|refund|capture|transfer|upload|create)(?![a-z])[^.]*$/;
const dataMethod =
  /(?:^|\.)(?:get|find|read|load|lookup|fetch|query|select|peek|check|assert|verify|validate|set|put|save|update|upsert|add|del|delete|remove|clear|release|unlock)(?![a-z])[^.]*$/;

export class Effects {
  /** The kinds of request whose receiver has data that shows them. */
  readonly recordedKinds = new Set<string>();
  /** For each reason for which effects, or parts of them, were not compared, the first one. */
  readonly uncounted = new Map<"harmlessEffect" | "repeatedEffect" | "timeInKey" | "requestOrder", Effect>();
  readonly #parts: Parts;
  readonly #staging: Staging;
  /** The stores and nodes with a method that seems to be called for its effect. */
  readonly #commanded = new Set<number>();
  readonly #requests = new Map<Request, OutgoingRequest | undefined>();
  readonly #effects = new Interner<NumberedEffect>();
  readonly #sets = new Interner<readonly NumberedEffect[]>();

  /** The empty set is number 0. */
  constructor(parts: Parts, staging: Staging) {
    this.#parts = parts;
    this.#staging = staging;
    this.#sets.idOf("", () => []);
  }

  /** The stores and nodes that seem to be called for an effect of which no outcome has a trace. */
  get silentReceivers(): readonly string[] {
    return [...this.#commanded].flatMap((index) => {
      const [name, store] = [this.#parts.names[index]!, this.#parts.stores[index]];
      const isSilent = store ? store instanceof StoreTable && store.isConstant : !this.recordedKinds.has(name);
      return isSilent && !this.#isStaged(name) ? name : [];
    });
  }

  listIn(row: Row): readonly NumberedEffect[] {
    return this.#sets.values[row[columns.effects]!]!;
  }

  /** Adds the effects of a call that has arrived in `before` to `after`. `step` is set if it has reached a store. */
  addArrival(before: Row, { owner, call }: NodeMove, step: StoreStep | undefined, after: Row): void {
    const { target, request, phase } = call!;
    const [sender, receiver] = [owner!.name, this.#parts.names[target]!];
    const store = this.#parts.stores[target];
    // A node that makes no calls, and that the final read does not ask, is like a store `http` that records nothing.
    this.recordedKinds.add(sender);
    if (sender === this.#staging.last) this.recordedKinds.add(receiver);
    for (const message of (step as ServerTableStep | undefined)?.reply?.published ?? [])
      this.#addMessage(receiver, message, after);
    // This mark is of a recorded kind, so it is not compared.
    if (store && this.#staging.operations.includes(sender))
      this.#add({ owner: sender, name: "calls a store", kind: sender, content: "" }, "", after);
    if (request.method !== httpMethodOf(receiver) || phase === "closing") return;
    const sent = cached(this.#requests, request, () => outgoingRequestOf(decode(request.args) as unknown[]));
    if (!sent) return;
    // An operation is a client of the services, unless it has called a store, as the code under test does.
    const isClient = this.#isStaged(sender) && !this.listIn(before).some(({ owner }) => owner === sender);
    if (isClient && !store && (receiver !== defaultTarget || sent.host === receiver)) return;
    const effect = { owner: receiver, name: sent.name, kind: store ? sent.kind : receiver, content: sent.content };
    const column = columns.actors + target;
    if (store instanceof StoreTable && store.differs(before[column]!, after[column]!))
      this.recordedKinds.add(effect.kind);
    if (this.recordedKinds.has(effect.kind)) return;
    if (store || sent.isHarmless)
      cached(this.uncounted, sent.isHarmless ? "harmlessEffect" : "requestOrder", () => effect);
    if (!sent.isHarmless) this.#add(effect, sent.key, after);
  }

  addAnswer({ call }: NodeMove): void {
    const { target, request, answer } = call!;
    const { method, connection } = request;
    if (connection !== undefined || !answer?.ok || method === httpMethodOf(this.#parts.names[target]!)) return;
    if (answer.value === encode(undefined) ? !dataMethod.test(method) : sendingMethod.test(method))
      this.#commanded.add(target);
  }

  #isStaged(node: string): boolean {
    return this.#staging.stages.some((stage) => stage.includes(node));
  }

  #addMessage(owner: string, { command, channel, payload }: PublishedMessage, row: Row): void {
    const name = `${command} ${channel}`;
    const effect = { owner, name, kind: name, content: payload };
    if (queueChannel.test(name)) cached(this.uncounted, "harmlessEffect", () => effect);
    else this.#add(effect, undefined, row);
  }

  /** Of several requests with one `key`, the first takes effect. */
  #add(effect: Effect, key: string | undefined, row: Row): void {
    const content = key === undefined && withoutTimes(effect.content, mayBeTime);
    const group = JSON.stringify([effect.owner, effect.name, key, content]);
    const earlier = this.listIn(row);
    const count = earlier.filter((one) => one.group === group).length;
    if (count === maxRepeats) cached(this.uncounted, "repeatedEffect", () => effect);
    // The virtual clock stands still between steps, so such keys may be equal only here.
    if (count > 0 && key && containsTime(key, dateAt(this.#parts.timeOf(row))))
      cached(this.uncounted, "timeInKey", () => effect);
    if (count === (key === undefined ? maxRepeats : 1)) return;
    const added = this.#effects.intern(group + effect.content, (id) => ({ ...effect, id, group }));
    const all = [...earlier, added].sort((one, other) => one.id - other.id);
    row[columns.effects] = this.#sets.idOf(String(all.map(({ id }) => id)), () => all);
  }
}
