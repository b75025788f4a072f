/**
 * The column of a row that holds the effects of its run, as a multiset: the requests that have reached other hosts, and
 * the messages that servers have published. Only systems that were derived from `operations` fill it.
 */
import { Interner } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import type { PublishedMessage } from "../databases/index.ts";
import { decode, defaultTarget, type HttpHosts, httpMethodOf } from "../runtime/index.ts";
import type { Effect, Staging } from "../scenario/staging.ts";
import type { ServerTable, ServerTableStep } from "../servers/index.ts";
import { type Request, type StoreStep, StoreTable, withoutTimes } from "../stores/index.ts";
import type { NodeMove } from "./node-column.ts";
import { type OutgoingRequest, outgoingRequestOf } from "./outgoing-requests.ts";
import { columns, type Row } from "./rows.ts";

interface Parts {
  readonly names: readonly string[];
  readonly stores: readonly (StoreTable | ServerTable)[];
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

export class Effects {
  /** The kinds of request whose receiver has data that shows them. */
  readonly recordedKinds = new Set<string>();
  /** For each reason for which effects were not counted, the first one. */
  readonly uncounted = new Map<"harmlessEffect" | "repeatedEffect", Effect>();
  readonly #parts: Parts;
  readonly #staging: Staging;
  readonly #hosts: HttpHosts;
  readonly #requests = new Map<Request, OutgoingRequest | undefined>();
  readonly #effects = new Interner<NumberedEffect>();
  readonly #sets = new Interner<readonly NumberedEffect[]>();

  /** The empty set is number 0. */
  constructor(parts: Parts, staging: Staging, hosts: HttpHosts) {
    this.#parts = parts;
    this.#staging = staging;
    this.#hosts = hosts;
    this.#sets.idOf("", () => []);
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
    if (request.method !== httpMethodOf(receiver) || phase === "closing") return;
    const isForService = receiver !== defaultTarget || this.#hosts.isServer(receiver);
    if (isForService && this.#staging.stages.some((stage) => stage.includes(sender))) return;
    const sent = cached(this.#requests, request, () => outgoingRequestOf(decode(request.args) as unknown[]));
    if (!sent) return;
    const effect = { owner: receiver, name: sent.name, kind: store ? sent.kind : receiver, content: sent.content };
    const column = columns.actors + target;
    if (store instanceof StoreTable && store.differs(before[column]!, after[column]!))
      this.recordedKinds.add(effect.kind);
    if (this.recordedKinds.has(effect.kind)) return;
    if (sent.isHarmless) cached(this.uncounted, "harmlessEffect", () => effect);
    else this.#add(effect, sent.key, after);
  }

  #addMessage(owner: string, { command, channel, payload }: PublishedMessage, row: Row): void {
    const name = `${command} ${channel}`;
    const effect = { owner, name, kind: name, content: payload };
    if (queueChannel.test(name)) cached(this.uncounted, "harmlessEffect", () => effect);
    else this.#add(effect, undefined, row);
  }

  /** Of several requests with one `key`, the first takes effect. */
  #add(effect: Effect, key: string | undefined, row: Row): void {
    const group = JSON.stringify([effect.owner, effect.name, key, key === undefined && withoutTimes(effect.content)]);
    const earlier = this.listIn(row);
    const count = earlier.filter((one) => one.group === group).length;
    if (count === maxRepeats) cached(this.uncounted, "repeatedEffect", () => effect);
    if (count === (key === undefined ? maxRepeats : 1)) return;
    const added = this.#effects.intern(group + effect.content, (id) => ({ ...effect, id, group }));
    const all = [...earlier, added].sort((one, other) => one.id - other.id);
    row[columns.effects] = this.#sets.idOf(String(all.map(({ id }) => id)), () => all);
  }
}
