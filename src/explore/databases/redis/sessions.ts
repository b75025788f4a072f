/** Runs the requests of a search in their sessions, and describes the resulting state. */
import { cached } from "../../../base/support/index.ts";
import { digest } from "../core/bytes.ts";
import type { PrivateServer } from "../core/private-server.ts";
import type { Observation, Reply, ServerRequest } from "../core/server.ts";
import { Client } from "./client.ts";
import { nameOf } from "./commands.ts";
import { expireKeys, readKeys } from "./keyspace.ts";
import { Monitor } from "./monitor.ts";
import { commandsIn, ok } from "./resp.ts";
import { Session } from "./session.ts";
import { summaryOf } from "./trace-text.ts";
import type { Translator } from "./translator.ts";

export class Sessions {
  readonly #server: PrivateServer;
  readonly #admin: Client;
  readonly #translator: Translator;
  readonly #monitor: Monitor;
  /** In the order of their latest commands, which is the order in which the server serves those that wait. */
  readonly #open = new Map<number, Session>();
  /** Unused connections, by their settings. */
  readonly #spare = new Map<string, Client[]>();
  #isExact = false;
  #now = 0;

  constructor(server: PrivateServer, admin: Client, translator: Translator) {
    this.#server = server;
    this.#admin = admin;
    this.#translator = translator;
    this.#monitor = new Monitor(server);
  }

  async reset(isExact: boolean, now: number): Promise<void> {
    for (const number of this.#open.keys()) await this.#release(number);
    this.#isExact = isExact;
    this.#now = now;
  }

  async apply(request: ServerRequest): Promise<Reply> {
    const { kind, session: number } = request;
    const { draws } = this.#translator;
    if (request.now !== this.#now) await this.#passTime(request.now);
    if (kind === "outage") {
      await this.reset(this.#isExact, request.now);
      // Redis does not persist its script cache.
      this.#translator.scripts = new Map();
      return { bytes: "", summary: "" };
    }
    const session = this.#open.get(number) ?? (await this.#create(request.settings));
    this.#open.delete(number);
    this.#open.set(number, session);
    const commands = kind === "send" ? Array.from(commandsIn(request.bytes), ({ words }) => words) : [];
    if (kind === "close" || nameOf(commands[0] ?? []) === "QUIT") {
      await this.#release(number);
      return { bytes: kind === "close" ? "" : session.output + ok, summary: "" };
    }
    if (kind === "resume") await session.timeOut();
    const published = await this.#monitor.publishedBy(request.listsPublished ? commands : [], async () => {
      for (const words of commands) await session.run(words, request);
    });
    if (kind === "send") for (const other of this.#open.values()) if (other !== session) await other.collect();
    if (session.wait) return { bytes: "", isBlocked: true, summary: "" };
    const { output: bytes, listens } = session;
    session.output = "";
    session.isPending = false;
    if (session.isLikeNew && !this.#isExact) await this.#release(number);
    return { bytes, listens, published, usesRandom: this.#translator.draws > draws, ...summaryOf(bytes, listens) };
  }

  async observe(): Promise<Observation> {
    const { key: data, entries } = await readKeys(this.#admin);
    const rows = [];
    for (const [session, one] of this.#open)
      rows.push({ facts: { session, ...one.facts }, key: this.#isExact ? "" : await one.key(), wait: one.wait });
    const others = rows
      .filter(({ wait }) => !wait)
      .sort((one, other) => +(one.key > other.key) - +(one.key < other.key));
    const ordered = [...rows.filter(({ wait }) => wait), ...others];
    const { scripts, draws } = this.#translator;
    const parts = [data, draws, [...scripts.keys()].sort(), ordered.map(({ key }) => key)];
    const key = this.#isExact || this.#hasHiddenOrder() ? undefined : digest(parts);
    return { key, sessions: ordered.map(({ facts }) => facts), entries };
  }

  /** A group's reader that is woken in vain moves to the end of the queues of all its streams. */
  #hasHiddenOrder(): boolean {
    const readers = Array.from(this.#open.values(), ({ wait }) => wait?.words ?? []).filter(
      (words) => nameOf(words) === "XREADGROUP",
    );
    return readers.length > 1 && readers.some((words) => words.at(-2) === ">");
  }

  /** At the deadline itself, the search decides whether a wait ends before another request arrives. */
  async #passTime(now: number): Promise<void> {
    this.#now = now;
    for (const session of this.#open.values()) if (session.wait && session.wait.deadline < now) await session.timeOut();
    await expireKeys(this.#admin, now);
    for (const session of this.#open.values()) if (session.wait) await session.collect();
  }

  async #create(settings: string): Promise<Session> {
    const client = this.#spare.get(settings)?.pop() ?? (await Client.open(this.#server, ...settings.split(" ")));
    return new Session(client, settings, this.#admin, this.#translator);
  }

  async #release(number: number): Promise<void> {
    const session = this.#open.get(number)!;
    this.#open.delete(number);
    await session.release();
    cached(this.#spare, session.settings, () => []).push(session.client);
  }
}
