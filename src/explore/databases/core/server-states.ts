/**
 * The states of one store during a search. Each keeps a history that leads to it. To take a step from a state that the
 * server is not in, the server is reset and given that history again, and every reply is compared.
 */
import { cached } from "../../../base/support/index.ts";
import { nondeterminismText } from "./reply-difference.ts";
import {
  type Entry,
  type Machine,
  type Observation,
  type Reply,
  ServerError,
  type ServerRequest,
  type SessionFacts,
  type WireProtocol,
} from "./server.ts";

/** A state as the search sees it. Sessions are known by their positions, so what one client has learned serves all others. */
export interface StateFacts {
  readonly id: number;
  readonly sessions: readonly Omit<SessionFacts, "session">[];
  /** Equal for states with the same entries. */
  readonly view: number;
  /** The times at which entries expire. */
  readonly expiries: readonly number[];
}

export interface ServerStep {
  readonly state: StateFacts;
  readonly reply: Reply;
  /** For each session, its position before the step. A new one has -1. */
  readonly origins: readonly number[];
}

interface History {
  readonly isExact: boolean;
  readonly length: number;
  readonly seen: Observation;
  readonly last?: { readonly before: History; readonly request: ServerRequest; readonly reply: Reply };
}

/** A reset costs about as much as this many requests. */
const resetCost = 5;

export class ServerStates {
  readonly views: (readonly Entry[])[] = [];
  readonly #machine: Machine;
  readonly #protocol: WireProtocol;
  readonly #histories: History[] = [];
  readonly #ids = new Map<string, number>();
  readonly #viewIds = new Map<string, number>();
  readonly #textIds = new Map<string, number>();
  /** The history that the server has had. Undefined if it must be reset. */
  #current: History | undefined;
  #currentId = -1;
  /** The steps so far, and those of them for which the server was in another state. */
  #steps = 0;
  #jumps = 0;

  constructor(machine: Machine, protocol: WireProtocol) {
    this.#machine = machine;
    this.#protocol = protocol;
  }

  /** If `isExact`, no state that follows from the result is merged with another. */
  async initial(isExact: boolean): Promise<StateFacts> {
    await this.#machine.reset(isExact);
    return this.#enter({ isExact, length: 0, seen: await this.#machine.observe() });
  }

  /** The `session` of `given` is a position, or -1. */
  async step(id: number, given: ServerRequest): Promise<ServerStep> {
    const before = this.#historyForStep(id);
    const request = { ...given, session: before.seen.sessions[given.session]?.session ?? before.length };
    let reply: Reply;
    do {
      await this.#replay(before);
      reply = await this.#machine.apply(request);
    } while (reply.isIncomplete);
    const seen = await this.#machine.observe({ before: before.seen, request, reply });
    const state = this.#enter({ ...before, length: before.length + 1, seen, last: { before, request, reply } });
    return { state, reply, origins: seen.sessions.map(({ session }) => positionOf(session, before.seen)) };
  }

  /** Repeats the latest history. A search without branches would otherwise compare no reply. */
  async verify(): Promise<void> {
    this.#current = undefined;
    await this.#replay(this.#histories.findLast(({ last }) => last) ?? this.#histories[0]!);
  }

  async suspend(): Promise<void> {
    this.#current = undefined;
    await this.#machine.suspend();
  }

  /**
   * The server may be in the state by a longer history than the known one, as after idle polls. Going on saves a replay,
   * but each extra request may be replayed at every later jump. The slack is the length at which both cost the same.
   */
  #historyForStep(id: number): History {
    const known = this.#histories[id]!;
    const current = this.#currentId === id ? this.#current : undefined;
    this.#steps++;
    if (!current) this.#jumps++;
    const slack = Math.sqrt((2 * (known.length + resetCost) * this.#steps) / (this.#jumps + 1));
    return current && current.length <= known.length + slack ? current : known;
  }

  async #replay(history: History): Promise<void> {
    const current = this.#current;
    this.#current = undefined;
    const steps: NonNullable<History["last"]>[] = [];
    let start = history;
    for (; start !== current && start.last; start = start.last.before) steps.unshift(start.last);
    if (start !== current) await this.#machine.reset(history.isExact);
    for (const step of steps) {
      const again = await this.#machine.apply(step.request, step.reply);
      if (JSON.stringify(again) !== JSON.stringify(step.reply)) throw this.#nondeterminism(step, again);
    }
  }

  #nondeterminism(step: NonNullable<History["last"]>, again: Reply): ServerError {
    const sent: string[] = [];
    for (let one: History["last"] = step; one; one = one.before.last)
      if (one.request.session === step.request.session && one.request.kind === "send") sent.unshift(one.request.bytes);
    const { text } = this.#protocol.describe(sent.pop() ?? "", sent);
    return new ServerError(nondeterminismText(this.#protocol, text, step.reply, again));
  }

  #enter(history: History): StateFacts {
    const { key, sessions, entries } = history.seen;
    const add = () => this.#histories.push(history) - 1;
    const id = history.isExact || key === undefined ? add() : cached(this.#ids, key, add);
    if (history.length < this.#histories[id]!.length) this.#histories[id] = history;
    [this.#current, this.#currentId] = [history.seen.needsReset ? undefined : history, id];
    const idOf = (text: string) => cached(this.#textIds, text, () => this.#textIds.size);
    const viewKey = entries.map(({ name, json, expiresAt = "" }) => `${idOf(name)} ${idOf(json)} ${expiresAt}`).join();
    return {
      id,
      sessions: sessions.map((one) => ({
        ...one,
        waitsFor: one.waitsFor.map((other) => positionOf(other, history.seen)),
      })),
      view: cached(this.#viewIds, viewKey, () => this.views.push(entries) - 1),
      expiries: [...new Set(entries.flatMap(({ expiresAt }) => expiresAt ?? []))],
    };
  }
}

const positionOf = (session: number, { sessions }: Observation): number =>
  sessions.findIndex((one) => one.session === session);
