/** One client's session on a real backend: its running request, and the state that outlasts a request. */
import { ServerError } from "../core/server.ts";
import { type Backend, isReady, parameterIn, rowsOf, shownPids } from "./backend.ts";
import { eventCode, type PauseEvent, type ServerEvent } from "./instrumentation.ts";
import { decodeAll, int32, joined, type Message, message, messagesIn, sqlOf, statementNameOf } from "./messages.ts";
import { possibleTimeoutsOf } from "./request-timeouts.ts";
import { realTimeoutRefusal, rewriteMessage, storesSql } from "./sql-text.ts";
import type { Write } from "./state-key.ts";
import {
  durationOf,
  realDeadlockTimeout,
  redirectedSettings,
  redirectedSettingsOf,
  type Timeouts,
  timeoutNames,
} from "./timeouts.ts";

/** A backend without a session, and the settings with which its sessions start. */
export interface Spare {
  readonly backend: Backend;
  defaults?: Pick<Session, "timeouts" | "isolation">;
}

export interface RunningRequest {
  readonly messages: readonly Message[];
  /** `ReachableCode.all` of its SQL, and of the dynamic SQL that it has run. */
  code: string;
  readonly start: number;
  /** When it last began to wait for a lock, and the timeouts that may apply to that wait. */
  waitStart: number;
  possibleTimeouts: readonly Timeouts[];
  /** The pause at which it stands, with the number of its lock, and the part of the answer that precedes it. */
  pause?: { readonly event: PauseEvent; readonly number: number; readonly answer: string } | undefined;
  /** How many events, and how many bytes of its answer, it had sent at its latest pause. */
  reported: { readonly events: number; readonly bytes: number };
  isDone(input: string): boolean;
}

/** Matches the start of the description of the one column that SHOW returns for a redirected setting. */
const redirectedColumn = new RegExp(`^(\0\x01)lockstep\\.(?=(?:${redirectedSettings.join("|")})\0)`);

const isEvent = ({ type, body }: Message): boolean => type === "N" && body.includes(`\0C${eventCode}\0`);

export const eventsIn = (messages: readonly Message[]): ServerEvent[] =>
  decodeAll("N", messages.filter(isEvent)).map((notice) => JSON.parse(notice.message));

/** Removes what differs between two runs of one history: the ids of processes, transactions and new tables. Also restores the names of settings. */
function normalized(one: Message, { pid }: Backend, hasDdl: boolean): Message {
  const { type, body } = one;
  if (type === "A") return { ...one, body: shownPids[body.startsWith(int32(pid)) ? "own" : "other"] + body.slice(4) };
  if (type === "E" && body.includes("\0C40001\0"))
    return { ...one, body: body.replace(/\0D[^\0]*/, (detail) => detail.replace(/ \d+/g, "")) };
  // The server itself reports a deadlock at once if two sessions upgrade the same lock. The detail has process ids.
  if (type === "E" && body.includes("\0C40P01\0")) return { ...one, body: body.replace(/\0D[^\0]*/, "") };
  // Two sessions have created the same object, and the duplicate key may include the id of a new schema or table.
  if (type === "E" && body.includes("\0spg_catalog\0"))
    return { ...one, body: body.replace(/\0D[^\0]*/, (detail) => detail.replace(/\b\d{5,}\b/g, "0")) };
  // Such as "cache lookup failed for relation 16502", after another session has dropped it.
  if (type === "E" && body.includes("\0CXX000\0"))
    return { ...one, body: body.replace(/\0M[^\0]*/, (text) => text.replace(/\b\d{5,}\b/g, "0")) };
  if (type === "T" && redirectedColumn.test(body)) return { ...one, body: body.replace(redirectedColumn, "$1") };
  if (type !== "T" || !hasDdl) return one;
  return { ...one, body: body.slice(0, 2) + body.slice(2).replace(/([^\0]*\0).{4}(.{14})/gs, "$1\0\0\0\0$2") };
}

const forClient = (answer: readonly Message[], backend: Backend, hasDdl: boolean): Message[] =>
  answer.flatMap((one) => (isEvent(one) ? [] : normalized(one, backend, hasDdl)));

export class Session {
  readonly backend: Backend;
  readonly spare: Spare;
  readonly settings: string;
  /** As the server reports it: idle, in a transaction, or in a failed one. */
  status: "I" | "T" | "E" = "I";
  /** Set between a Flush and the next Sync. After an error, the server skips all messages until then. */
  pipeline: "open" | "failed" | undefined;
  running: RunningRequest | undefined;
  /** The Parse messages by name. The unnamed one is kept only until it has run. */
  readonly statements = new Map<string, Message>();
  /** The SQL of PREPARE and DECLARE, which later requests may run. */
  storedSql = "";
  /** The notifications that the client has not received. */
  outbox: Message[] = [];
  /** Whether a request may have changed its settings, taken a lock that outlasts a transaction, or run LISTEN or DDL. */
  isCustomized = false;
  mayHoldLocks = false;
  listens = false;
  hasRunDdl = false;
  /** What its open transaction has written, and whether it may have a query whose rows are still being fetched. */
  writes: Write[] = [];
  mayHaveCursor = false;
  transactionStart = 0;
  /** When its last request ended. */
  idleStart = 0;
  /** Those after its last request, and those before its transaction. */
  timeouts!: Timeouts;
  #committedTimeouts!: Timeouts;
  /** The level of its transaction, or of the next one. Undefined while the server cannot be asked. */
  isolation: string | undefined;
  #isSuperuser: boolean | undefined;
  #setsTimeouts = false;
  #setsIsolation = false;

  constructor(spare: Spare, settings: string) {
    this.spare = spare;
    this.backend = spare.backend;
    this.settings = settings;
  }

  async open(): Promise<void> {
    this.spare.defaults ??= { timeouts: await this.#readTimeouts(), isolation: await this.#readIsolation() };
    Object.assign(this, this.spare.defaults);
  }

  get isInTransaction(): boolean {
    return this.status !== "I" || this.pipeline !== undefined || this.running !== undefined;
  }

  /** Whether it may behave differently from a new session. */
  get hasState(): boolean {
    return (
      this.isInTransaction ||
      this.isCustomized ||
      this.statements.size > 0 ||
      Number.isFinite(this.timeouts.idle_session_timeout)
    );
  }

  /** The SQL that a request may run. `isKnown` is false if it uses a statement that has been forgotten. */
  sqlIn(messages: readonly Message[]): { readonly sql: string; readonly isKnown: boolean } {
    const texts = messages.flatMap((one) => sqlOf(one) ?? []);
    const parsed = messages.flatMap((one) => (one.type === "P" ? statementNameOf(one) : []));
    const bound = messages.flatMap((one) => (one.type === "B" ? statementNameOf(one) : []));
    const isFetch = bound.length === 0 && messages.some(({ type }) => type === "E");
    for (const [name, statement] of this.statements) if (isFetch || bound.includes(name)) texts.push(sqlOf(statement)!);
    const isKnown = !bound.includes("") || parsed.includes("") || this.statements.has("");
    return { sql: [...texts, ...(this.storedSql ? [this.storedSql] : [])].join("\n;"), isKnown };
  }

  /** Whether a request is a bare COMMIT, or the Sync that ends a pipeline. An unusual spelling only costs a pause. */
  onlyCommits(messages: readonly Message[]): boolean {
    return (
      messages.every(({ type }) => type !== "Q" && type !== "E") ||
      /^\s*(?:commit|end)(?: work| transaction)?[\s;]*$/i.test(this.sqlIn(messages).sql)
    );
  }

  /** Whether the running request has reported a further pause. Its backend sends nothing after that event. */
  hasReachedPause(input: string): boolean {
    const added = input.slice(this.running!.reported.bytes);
    return added.includes('["pause"') && eventsIn(messagesIn(added).slice(-1))[0]?.[0] === "pause";
  }

  /** Records that the running request stands at that pause. */
  pause(number: number, hasDdl: boolean): void {
    const { input } = this.backend;
    const messages = messagesIn(input);
    const events = eventsIn(messages);
    const answer = joined(forClient(messages, this.backend, hasDdl));
    this.running!.pause = { event: events.at(-1) as PauseEvent, number, answer };
    this.running!.reported = { events: events.length, bytes: input.length };
  }

  start(messages: readonly Message[], code: string, now: number): void {
    if (!this.isInTransaction) this.#committedTimeouts = this.timeouts;
    this.running = {
      messages,
      code,
      start: now,
      waitStart: now,
      possibleTimeouts: [this.timeouts],
      reported: { events: 0, bytes: 0 },
      isDone: this.#endOf(messages),
    };
    const bytes = joined(messages.map((one) => this.#rewrite(one)));
    this.#setsTimeouts ||= /_timeout/i.test(bytes + code);
    this.#setsIsolation ||= /isolation/i.test(bytes + code);
    if (this.#setsIsolation && /isolation|\b(?:commit|rollback|end|abort|reset)\b/.test(code))
      this.isolation = undefined;
    this.backend.write(bytes);
  }

  /** A setting that the server lacks, or that the role may not change, keeps its name, so that the server rejects it. */
  #rewrite(given: Message): Message {
    const one = rewriteMessage(given);
    if (one === given || !one.body.includes("_timeout")) return one;
    const { version, greeting } = this.backend;
    this.#isSuperuser ??= parameterIn(messagesIn(greeting), "is_superuser") === "on";
    const body = one.body.replace(/(show\s+)? lockstep\.(\w+_timeout)/gi, (text, show = "", name: string) => {
      const isDenied = name === "deadlock_timeout" && !show && !this.#isSuperuser;
      return isDenied || !redirectedSettingsOf(version).includes(name) ? `${show} ${name}` : text;
    });
    return { ...one, body };
  }

  /** Records that the running request waits for a lock. A `statement_timeout` from `set_config` counts from the next statement. */
  wait(answer: readonly Message[], now: number): void {
    const running = this.running!;
    running.waitStart = now;
    const earlier = eventsIn(answer.slice(0, answer.findLastIndex(({ type }) => type === "C") + 1)).length;
    const changes = eventsIn(answer).flatMap((event, at) =>
      event[0] === "timeout" && (event[1] !== "statement_timeout" || at < earlier)
        ? [[event[1], durationOf(event[2])]]
        : [],
    );
    const known = {
      current: this.timeouts,
      committed: this.#committedTimeouts,
      defaults: this.spare.defaults!.timeouts,
    };
    const finished = answer.filter(({ type }) => type === "C").length;
    running.possibleTimeouts = possibleTimeoutsOf(this.#statementsRunBy(running.messages), finished, known).map(
      (one) => ({
        ...one,
        ...Object.fromEntries(changes),
      }),
    );
  }

  /** The SQL of a request, in the order in which it runs. */
  #statementsRunBy(messages: readonly Message[]): string {
    const statements = new Map(this.statements);
    const texts = messages.flatMap((one) => {
      if (one.type === "P") statements.set(statementNameOf(one), one);
      const statement = one.type === "B" ? statements.get(statementNameOf(one)) : one.type === "Q" && one;
      return statement ? sqlOf(statement)! : [];
    });
    return texts.join("\n;");
  }

  /** Ends the running request with the server's answer, and returns what the client gets. */
  async finish(answer: readonly Message[], hasDdl: boolean, now: number): Promise<Message[]> {
    const { messages, code } = this.running!;
    this.running = undefined;
    this.idleStart = now;
    const ready = answer.findLast(({ type }) => type === "Z");
    const isSuperuser = parameterIn(answer, "is_superuser");
    if (isSuperuser) this.#isSuperuser = isSuperuser === "on";
    if (ready) this.status = ready.body as Session["status"];
    this.pipeline = ready ? undefined : answer.some(({ type }) => type === "E") ? "failed" : (this.pipeline ?? "open");
    const [binds, executions] = ["B", "E"].map((kind) => messages.filter(({ type }) => type === kind).length);
    const isSuspended = binds! > executions! || answer.some(({ type }) => type === "s");
    this.mayHaveCursor =
      this.isInTransaction && (this.mayHaveCursor || isSuspended || /cursor|\bopen \S+ for\b/.test(code));
    let parsed = answer.filter(({ type }) => type === "1").length;
    for (const one of messages) {
      if (one.type === "P" && parsed-- > 0) this.statements.set(statementNameOf(one), one);
      else if (one.type === "Q" || (one.type === "E" && ready && !isSuspended)) this.statements.delete("");
      if (/\b(?:prepare|declare)\b/.test(code) && storesSql(sqlOf(one) ?? "")) this.storedSql += `\n;${sqlOf(one)}`;
    }
    const output = [...this.outbox.splice(0), ...forClient(answer, this.backend, hasDdl)];
    this.#setsTimeouts ||= eventsIn(answer).some(([kind]) => kind === "timeout") || code.includes("_timeout");
    if (this.#setsTimeouts && this.#canBeAsked) this.timeouts = await this.#readTimeouts();
    if (this.#setsIsolation && this.#canBeAsked && (this.isolation === undefined || !this.isInTransaction))
      this.isolation = await this.#readIsolation();
    return output;
  }

  /** Interrupts the running request, whose backend may be stopped, and returns its answer. */
  async cancel(): Promise<Message[]> {
    const { backend } = this;
    // An idle backend ignores the signal, and PL/pgSQL may catch it.
    do for (const signal of ["SIGINT", "SIGCONT"]) process.kill(backend.pid, signal);
    while (!(await backend.until(this.running!.isDone, 1000)));
    return backend.takeMessages();
  }

  /** Makes the backend ready for another session. No request may be running on it. */
  async rollBack(discards: boolean): Promise<void> {
    const { backend, running } = this;
    // A Sync alone would commit, so it follows the execution of a portal that does not exist.
    if (running ? running.messages.at(-1)!.type === "H" : this.pipeline)
      await backend.exchange(message("E", `lockstep\0${int32(0)}`) + message("S"));
    if (this.isInTransaction) await backend.query("rollback");
    if (
      discards ||
      running?.messages.some((one) => one.type === "P" && statementNameOf(one) !== "") ||
      this.isCustomized ||
      this.statements.size > 0
    )
      await backend.query("discard all");
  }

  get #canBeAsked(): boolean {
    return this.status !== "E" && this.pipeline !== "failed" && !this.running;
  }

  /** Reads settings without taking a snapshot or replacing the unnamed statement. It also collects notifications. */
  async show(names: readonly string[]): Promise<string[]> {
    const requests = names.flatMap((name) => [
      message("P", `lockstep\0show ${name}\0\0\0`),
      message("B", "lockstep\0lockstep\0\0\0\0\0\0\0"),
      message("E", `lockstep\0${int32(0)}`),
      message("C", "Plockstep\0"),
      message("C", "Slockstep\0"),
    ]);
    const bytes = requests.join("") + message(this.pipeline ? "H" : "S");
    const answer = await this.backend.exchange(bytes, this.#endOf(messagesIn(bytes)));
    this.outbox.push(...answer.flatMap((one) => (one.type === "A" ? normalized(one, this.backend, false) : [])));
    return rowsOf(answer).flat();
  }

  /** Returns a test for the end of a request's answer. After a Flush, each message has exactly one final answer. */
  #endOf(messages: readonly Message[]): (input: string) => boolean {
    if (messages.at(-1)!.type !== "H") return isReady;
    const expected = this.pipeline === "failed" ? 0 : messages.filter(({ type }) => "PBDEC".includes(type)).length;
    return (input) => {
      const types = messagesIn(input).map(({ type }) => type);
      return types.includes("E") || types.filter((type) => "123TnCsI".includes(type)).length >= expected;
    };
  }

  async #readIsolation(): Promise<string> {
    return String(await this.show(["transaction_isolation"]));
  }

  async #readTimeouts(): Promise<Timeouts> {
    const real = redirectedSettingsOf(this.backend.version);
    const values = await this.show([...timeoutNames.map((name) => `lockstep.${name}`), ...real]);
    const escaped = real.find(
      (name, at) => values[timeoutNames.length + at] !== (name === "deadlock_timeout" ? realDeadlockTimeout : "0"),
    );
    if (escaped) throw new ServerError(realTimeoutRefusal(escaped));
    return Object.fromEntries(timeoutNames.map((name, at) => [name, durationOf(values[at]!)])) as Timeouts;
  }
}
