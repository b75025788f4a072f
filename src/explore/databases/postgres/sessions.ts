/**
 * Runs the requests of all sessions on one working copy. Only one backend runs at a time: one that waits for a lock is
 * stopped until the search resumes it, because waiters would otherwise race inside the server.
 */
import { setImmediate } from "node:timers/promises";
import { cached } from "../../../base/support/index.ts";
import type { PrivateServer } from "../core/private-server.ts";
import {
  type Overlap,
  type Reply,
  ServerError,
  type ServerOmission,
  type ServerRequest,
  UnmergeableError,
} from "../core/server.ts";
import { Backend } from "./backend.ts";
import { Counters } from "./counters.ts";
import type { ServerEvent } from "./instrumentation.ts";
import { endOfWait, expiryOf, failWait, waitsOf } from "./lock-waits.ts";
import { decodeAll, joined, type Message, messagesIn, parametersOf, statementNameOf } from "./messages.ts";
import { MissedOverlaps } from "./missed-overlaps.ts";
import { Notifications } from "./notifications.ts";
import { Pauses } from "./pauses.ts";
import { summaryOf } from "./protocol.ts";
import { refusalOfAnswer } from "./refused-answers.ts";
import { changesOf, progressAt } from "./row-changes.ts";
import { eventsIn, Session, type Spare } from "./session.ts";
import {
  allSettingsRefusals,
  clockKeywordIn,
  computesSql,
  realTimeoutIn,
  realTimeoutRefusal,
  refusalText,
} from "./sql-text.ts";
import { startupParametersOf } from "./startup-parameters.ts";
import { sessionView, statisticsView } from "./statistics.ts";
import { positionOf, type WorkingCopy } from "./working-copy.ts";

/** What is known about the latest request, apart from its reply. */
export interface Effects {
  readonly code: string;
  readonly tags: readonly string[];
  readonly events: readonly ServerEvent[];
  readonly customizes: boolean;
}

const noEffects: Effects = { code: "", tags: [], events: [], customizes: false };

/** Matches code that may change a session beyond its transaction. */
const sessionChange =
  /(?:^|[;'$]|\b(?:begin|then|else|loop)) ?(?:set (?!local |transaction |constraints )|(?:reset|listen|unlisten|prepare|deallocate|discard|load) )|\bwith hold\b|advisory_(?:un)?lock|\bupdate (?:pg_catalog\.)?pg_settings\b|set_config(?! ?\([^()]*, ?true ?\))/;
/** These change files or statistics, but fire no event trigger. */
const maintenance = /^(?:VACUUM|ANALYZE|CLUSTER|REINDEX)/;

/**
 * How long a request runs before the server is asked whether it waits for a lock. Each poll is a query. A request that is
 * `alone` can only wait for a lock that no code names, such as that of an extension.
 */
const lockPollMs = { contended: 1, replay: 20, alone: 250 };

export class Sessions {
  readonly copy: WorkingCopy;
  readonly open = new Map<number, Session>();
  effects = noEffects;
  isExact = false;
  counters: Counters;
  readonly #server: PrivateServer;
  readonly #database: string;
  readonly #pauses: Pauses;
  readonly #missed: MissedOverlaps;
  readonly #notifications: Notifications;
  readonly #spares = new Map<string, Spare[]>();
  /** Of the current request. */
  #allowsInexactSettings = false;

  /** `database` is the name that clients know. `channels` are those on which earlier requests have notified. */
  constructor(server: PrivateServer, copy: WorkingCopy, database: string, overlap: Overlap, channels: Set<string>) {
    this.#notifications = new Notifications(copy.admin, channels);
    this.#pauses = new Pauses(copy.admin, overlap);
    this.#missed = new MissedOverlaps(overlap);
    this.#server = server;
    this.copy = copy;
    this.counters = new Counters(copy);
    this.#database = database;
  }

  async apply(request: ServerRequest, expected: Reply | undefined): Promise<Reply> {
    const { kind, session: id, now } = request;
    this.effects = noEffects;
    this.#allowsInexactSettings = request.allowsInexactSettings ?? false;
    if (kind === "outage") {
      await this.releaseAll();
      return { bytes: "", summary: "" };
    }
    for (const [time, name] of Array.from(this.open.values(), expiryOf))
      if (time <= now)
        throw new ServerError(refusalText(`the end of a session by \`${name}\``, "raise that timeout, or set it to 0"));
    const session = this.open.get(id) ?? (await this.#openSession(request));
    const reported = session.running?.reported.events ?? 0;
    const { omissions = [], setupTimes = [] } = expected ?? (await this.#preview(session, request));
    const notifications = request.listsPublished ? this.#notifications : undefined;
    await notifications?.listen();
    let output: Message[] = [];
    let missed: ServerOmission[] = [];
    if (kind === "receive") output = session.outbox.splice(0);
    else if (kind !== "close") {
      const { sql } = session.sqlIn(messagesIn(request.bytes));
      await this.copy.deadRows.makeWayFor(this.copy.schema.codeReachedBy(sql).named);
      output = await this.#run(session, request, expected);
      missed = this.#missed.after(session, this.open.values(), {
        sql,
        schema: this.copy.schema,
        events: this.effects.events,
        output,
      });
      // Only the run shows this code, so its sorts are checked against the data after it.
      const { schema } = this.copy;
      if (!expected)
        missed.push(...(await this.#omissionsOfSorts(session, schema.unnamedSqlOf(this.effects.events), [])));
    }
    if (kind === "close" || !(this.isExact || session.hasState)) await this.#release(id);
    for (const other of this.open.values()) if (other.listens && !other.isInTransaction) await other.show([]);
    if (![...this.open.values()].some(({ isInTransaction }) => isInTransaction)) this.copy.reads.settle();
    // This prunes the pages, in a replay too, that `observe` would otherwise prune only in the first run.
    if (!this.copy.deadRows.areKept) await this.copy.read(undefined);
    const { events, tags, code } = this.effects;
    const pause = kind === "receive" ? undefined : session.running?.pause;
    const unreported = session.running && !pause ? [] : events.slice(reported);
    const isRolledBack = tags.at(-1) === "ROLLBACK" && /^ ?commit/.test(code);
    const published = await notifications?.take();
    return {
      bytes: joined(output),
      published,
      isIncomplete: notifications && !published,
      isBlocked: kind !== "receive" && session.running !== undefined,
      isPaused: pause !== undefined,
      listens: session.listens,
      usesRandom: events.some(([event]) => event === "random"),
      omissions: expected ? omissions : [...omissions, ...missed],
      setupTimes,
      counters: this.counters.settle(this.open),
      summary: pause ? progressAt(pause.event, this.copy.schema) : isRolledBack ? "ROLLBACK" : summaryOf(output),
      isError: output.some(({ type }) => type === "E"),
      changes: unreported.flatMap((event) => changesOf(event, this.copy.schema)),
    };
  }

  async releaseAll(): Promise<void> {
    if ([...this.open.values()].some(({ running }) => running)) await this.#pauses.disable();
    for (const session of this.open.values())
      if (session.running) for (const event of eventsIn(await session.cancel())) this.copy.note(event);
    // A backend remembers the page of its latest insert, so the order of the spares must not depend on timing.
    for (const id of this.open.keys()) await this.#release(id);
    await this.#pauses.reset();
    this.counters = new Counters(this.copy);
  }

  /** The parts of a reply that follow from the statement and from the data before it runs. */
  async #preview(session: Session, request: ServerRequest): Promise<Pick<Reply, "omissions" | "setupTimes">> {
    if (request.kind !== "send") return {};
    const messages = messagesIn(request.bytes);
    const { sql } = session.sqlIn(messages);
    const { named, all } = this.copy.schema.codeReachedBy(sql);
    const { setupTimes, isOfRequest } = this.counters.readingsAheadOf(request, named);
    const omissions = await this.#omissionsOfSorts(session, sql, messages);
    if (all.includes("advisory_lock")) omissions.push("sessionLock");
    if (statisticsView.test(named)) omissions.push("statistics");
    if (isOfRequest) omissions.push("clientTime");
    return { omissions, setupTimes };
  }

  #omissionsOfSorts({ writes }: Session, sql: string, messages: readonly Message[]): Promise<ServerOmission[]> {
    return this.copy.omissionsOf(
      this.copy.schema.codeReachedBy(sql).sorts,
      writes.map(({ oid }) => oid),
      messages.flatMap((one) => (one.type === "B" ? parametersOf(one) : [])),
    );
  }

  async #openSession({ session: id, settings, now }: ServerRequest): Promise<Session> {
    const session = new Session(
      this.#spares.get(settings)?.pop() ?? {
        backend: await Backend.open(
          this.#server,
          this.copy.database,
          await startupParametersOf(settings, this.#database, this.copy, this.#allowsInexactSettings),
        ),
      },
      settings,
    );
    session.idleStart = now;
    await session.open();
    this.open.set(id, session);
    return session;
  }

  async #release(id: number): Promise<void> {
    const session = this.open.get(id)!;
    this.open.delete(id);
    await session.rollBack(this.isExact);
    cached(this.#spares, session.settings, () => []).push(session.spare);
  }

  /** Runs a request until it ends, pauses or waits for a lock. */
  async #run(session: Session, request: ServerRequest, expected: Reply | undefined): Promise<Message[]> {
    const { copy } = this;
    const { backend } = session;
    const { kind, bytes, now } = request;
    if (!session.isInTransaction) session.transactionStart = now;
    await this.counters.prepare(session, request);
    const { messages = messagesIn(bytes), pause } = session.running ?? {};
    await this.#pauses.prepare(session.onlyCommits(messages), pause?.number);
    if (kind === "send") this.#start(session, messages, now);
    else if (pause) session.running!.pause = undefined;
    else {
      const { error, isUncertain } = endOfWait(session, await waitsOf(copy, this.open.values()));
      if (isUncertain && !this.#allowsInexactSettings)
        throw new ServerError(
          refusalText(
            "a timeout that changes between the statements of a waiting query",
            "send each statement by itself",
          ),
        );
      if (error) {
        await this.#pauses.disable();
        return this.#finish(session, await failWait(session, error), now);
      }
      process.kill(backend.pid, "SIGCONT");
    }
    const running = session.running!;
    const isBlocked = async () => (await waitsOf(copy, [session])).get(backend.pid)!.length > 0;
    const mayWait = [...this.open.values()].some((one) => one !== session && (one.isInTransaction || one.mayHoldLocks));
    const patience = lockPollMs[mayWait ? (expected ? "replay" : "contended") : "alone"];
    const hasStopped = (input: string): boolean => running.isDone(input) || session.hasReachedPause(input);
    const expectsLock = expected?.isBlocked && !expected.isPaused;
    while (!(expectsLock ? hasStopped(backend.input) : await backend.until(hasStopped, patience)))
      if (await isBlocked()) {
        this.#server.pause(backend.pid);
        // What it has sent before it began to wait arrives in this turn of the event loop or the next.
        for (let turn = 0; turn < 2; turn++) await setImmediate();
        session.wait(messagesIn(backend.input), now);
        await this.#noteEffects(session, messagesIn(backend.input));
        return [];
      }
    if (running.isDone(backend.input)) return this.#finish(session, backend.takeMessages(), now);
    await this.#noteEffects(session, messagesIn(backend.input));
    this.#noteWrites(session);
    session.pause(this.#pauses.claim(), copy.hasDdl);
    return [];
  }

  #refuse(refusal: string | undefined): void {
    const allowed = this.#allowsInexactSettings ? Object.values(allSettingsRefusals) : [];
    if (refusal && !allowed.includes(refusal)) throw new ServerError(refusal);
  }

  #start(session: Session, messages: readonly Message[], now: number): void {
    const { sql, isKnown } = session.sqlIn(messages);
    const { refusal, all, channels } = this.copy.schema.codeReachedBy(sql);
    this.#refuse(refusal);
    this.#notifications.expect(channels);
    const hidden = isKnown ? /\b(?:currval|lastval|ctid)\b/.exec(all)?.[0] : "a reused unnamed statement";
    if (hidden && !this.isExact) throw new UnmergeableError(hidden);
    session.start(messages, all, now);
  }

  async #finish(session: Session, answer: readonly Message[], now: number): Promise<Message[]> {
    await this.#noteEffects(session, answer);
    this.#noteWrites(session);
    const output = await session.finish(answer, this.copy.hasDdl, now);
    if (!session.isInTransaction) session.writes = [];
    return output;
  }

  /** Remembers the positions of the rows that the running request has written since its latest pause. */
  #noteWrites({ writes, running }: Session): void {
    for (const event of this.effects.events.slice(running!.reported.events))
      if ((event[0] === "row" || event[0] === "pause") && event[5] !== null)
        writes.push({ oid: event[0] === "row" ? event[1] : event[2], position: positionOf(event[5]) });
  }

  /** Checks the dynamic SQL that the running request has reported, and adds it to the request's code. */
  #noteDynamicSql({ running }: Session, events: readonly ServerEvent[]): void {
    for (const sql of new Set(events.flatMap((event) => (event[0] === "sql" ? event[1] : [])))) {
      const { refusal, all, channels } = this.copy.schema.codeReachedBy(sql);
      this.#notifications.expect(channels);
      const keyword = clockKeywordIn(sql);
      this.#refuse(refusal);
      if (keyword) throw new ServerError(refusalText(`\`${keyword}\` in this dynamic SQL`, "use now()"));
      const timeout = realTimeoutIn(sql);
      if (timeout && !this.#allowsInexactSettings) throw new ServerError(realTimeoutRefusal(timeout));
      if (computesSql(sql))
        throw new ServerError(refusalText("dynamic SQL within dynamic SQL", "move the inner part into a function"));
      if (!running!.code.includes(all)) running!.code += `;${all}`;
    }
  }

  async #noteEffects(session: Session, answer: readonly Message[]): Promise<void> {
    const { copy } = this;
    const tags = decodeAll("C", answer).map(({ text }) => text);
    const events = eventsIn(answer);
    this.#noteDynamicSql(session, events);
    this.#notifications.expect(events.flatMap((event) => (event[0] === "notify" ? event[1] : [])));
    const { code, messages } = session.running!;
    const refusal = !this.#allowsInexactSettings && refusalOfAnswer(answer, events, code);
    if (refusal) throw new ServerError(refusal);
    this.counters.note({ code, tags, events, answer });
    // The server gives this warning if a backslash has ended a string elsewhere than the lexer expects.
    if (answer.some(({ type, body }) => type === "N" && body.includes("\0C22P06\0")) && /current_|localtime/.test(code))
      throw new ServerError(
        refusalText("the clock while `standard_conforming_strings` is off", "turn it on, or use now()"),
      );
    if (tags.some((tag) => maintenance.test(tag)) || /\bsetval\b|\brestart identity\b/.test(code)) events.push(["ddl"]);
    for (const event of events) copy.note(event);
    // A session that has run DDL may have temporary tables, which no other can read.
    session.hasRunDdl ||= events.some(([kind]) => kind === "ddl");
    const closesStatement = messages.some(({ type, body }) => type === "C" && body.startsWith("S"));
    // A function's plan and a named statement keep the value of `'now'` for the rest of the session.
    const isNamed = messages.some((one) => one.type === "P" && statementNameOf(one) !== "");
    const keepsTime = events.some(([kind, isInFunction]) => kind === "timeWord" && (isInFunction || isNamed));
    const customizes = keepsTime || session.hasRunDdl || closesStatement || sessionChange.test(code);
    this.effects = { code, tags, events, customizes };
    session.isCustomized ||= customizes;
    session.mayHoldLocks ||= code.includes("advisory_lock");
    session.listens ||= customizes && /\blisten /.test(code);
    for (const [kind, name] of events)
      if (kind === "refused" && !(name === "pg_backend_pid" && sessionView.test(code)))
        throw new ServerError(
          refusalText(
            `\`${name}()\``,
            name.startsWith("pg_sleep")
              ? "wait with a timer in the client"
              : "leave it out, or compute the value in the client",
          ),
        );
    if (events.some(([kind, isReadOnly]) => kind === "random" && isReadOnly))
      await copy.query("select nextval('lockstep.draws')");
    if (session.hasRunDdl) await copy.refreshSchema();
  }
}
