/** One node's connection on the real server: its transaction, its subscriptions, and the command in which it is blocked. */
import { digest } from "../core/bytes.ts";
import { ServerError, type ServerRequest, type SessionFacts } from "../core/server.ts";
import type { Client } from "./client.ts";
import { nameOf, needsPrelude, subscribing, timeoutOf } from "./commands.ts";
import { readKeys } from "./keyspace.ts";
import { encode, joined, ok, textsOf, type Value, valueAt, type Words } from "./resp.ts";
import { type Context, checkReply, type Translation, type Translator } from "./translator.ts";

interface Wait {
  readonly words: Words;
  readonly deadline: number;
  /** The data from which XREAD has taken the meaning of `$` or `+`. */
  readonly data: string;
}

/** The server sends a message to the patterns that match it in hash order. */
function inPatternOrder(values: readonly Value[]): Value[] {
  const runs: Value[][] = [];
  const messageOf = (value: Value) => textsOf(value)[0] === "pmessage" && joined(value.items!.slice(2));
  for (const value of values) {
    const run = runs.at(-1);
    const isSame = run && messageOf(value) && messageOf(value) === messageOf(run[0]!);
    if (isSame && run.every(({ bytes }) => bytes !== value.bytes)) run.push(value);
    else runs.push([value]);
  }
  return runs.flatMap((run) => run.sort((one, other) => (one.bytes < other.bytes ? -1 : 1)));
}

export class Session {
  readonly client: Client;
  readonly settings: string;
  /** What the server has sent, and the node has not yet been given. */
  output = "";
  /** Set while the server blocks the session. */
  wait: Wait | undefined;
  /** Whether the node waits for the answer to a blocking command, which may already be in `output`. */
  isPending = false;
  readonly #admin: Client;
  readonly #translator: Translator;
  readonly #protocol: string;
  readonly #firstDatabase: string;
  #database: string;
  /** The commands since MULTI. They are held back, because they must be translated at the time of EXEC. */
  #queue: Words[] | undefined;
  readonly #watched = new Set<string>();
  /** Each is the name of the subscribing command, a space, and a channel or pattern. */
  readonly #subscriptions = new Set<string>();

  constructor(client: Client, settings: string, admin: Client, translator: Translator) {
    this.client = client;
    this.settings = settings;
    this.#admin = admin;
    this.#translator = translator;
    [this.#protocol, this.#firstDatabase] = settings.split(" ") as [string, string];
    this.#database = this.#firstDatabase;
  }

  get listens(): boolean {
    return this.#subscriptions.size > 0;
  }

  /** Whether a new session with the same settings would behave alike. */
  get isLikeNew(): boolean {
    const isBusy = this.listens || this.isPending || this.#queue !== undefined || this.#watched.size > 0;
    return !isBusy && this.#database === this.#firstDatabase;
  }

  get facts(): Omit<SessionFacts, "session"> {
    return {
      resumesAt: this.isPending ? (this.wait?.deadline ?? Number.NEGATIVE_INFINITY) : undefined,
      waitsFor: [],
      hasOutput: !this.isPending && this.output !== "",
      closing: this.wait || this.listens ? "visible" : "invisible",
    };
  }

  async key(): Promise<string> {
    const isDirty = this.#watched.size > 0 && (await this.#admin.statusOf(this.client)).isDirty;
    const [watched, subscriptions] = [this.#watched, this.#subscriptions].map((names) => [...names].sort());
    const { settings, output, wait, isPending } = this;
    return digest(settings, output, wait, isPending, this.#database, this.#queue, isDirty || watched, subscriptions);
  }

  async run(words: Words, { now, seed, hasWholeScans }: ServerRequest): Promise<void> {
    const context = { now, seed, hasWholeScans, protocol: this.#protocol };
    const name = this.#translator.isValid(words) ? nameOf(words) : "";
    const isRestricted = this.listens && this.#protocol === "2";
    const timeout = name && !needsPrelude(words) && timeoutOf(words);
    this.#translator.check(words);
    if (this.#queue && (nameOf(words) === "EXEC" || name === "DISCARD")) await this.#endTransaction(words, context);
    else if (this.#queue) await this.#enqueue(name, words);
    else if (subscribing.has(name)) await this.#subscribe(name, words.slice(1));
    else if (isRestricted) await this.#send({ words });
    else if (name === "MULTI") {
      this.#queue = [];
      this.output += ok;
    } else if (timeout) await this.#block(timeout.endless, now + timeout.ms);
    else {
      await this.#send(this.#translator.translate(words, context));
      if (name === "WATCH") for (const key of words.slice(1)) this.#watched.add(`${this.#database} ${key}`);
      if (name === "UNWATCH") this.#watched.clear();
      if (name === "SELECT") await this.#readDatabase();
    }
  }

  /** Takes what the commands of other sessions have made the server send. */
  async collect(): Promise<void> {
    if (this.wait ? (await this.#admin.statusOf(this.client)).isBlocked : !this.listens) return;
    this.wait = undefined;
    this.output += joined(inPatternOrder(await this.client.exchange([])));
  }

  async timeOut(): Promise<void> {
    if (!this.wait) return;
    await this.#admin.ask(["CLIENT", "UNBLOCK", this.client.id, "TIMEOUT"]);
    await this.collect();
  }

  /** Makes `client` fit for another session with the same settings. */
  async release(): Promise<void> {
    await this.timeOut();
    if (this.isLikeNew) return;
    const commands = ["UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE", "UNWATCH"].map((name) => [name]);
    await this.client.askAll([...commands, ["SELECT", this.#firstDatabase]]);
  }

  async #readDatabase(): Promise<void> {
    this.#database = (await this.#admin.statusOf(this.client)).database;
  }

  /** The replies to the commands `before` are dropped. */
  async #send({ words, restore }: Translation, before: readonly Words[] = []): Promise<void> {
    const values = await this.client.exchange([...before, words]);
    for (const value of inPatternOrder(values.slice(before.length))) {
      checkReply(value);
      this.output += restore && value.type !== ">" ? restore(value) : value.bytes;
    }
  }

  async #enqueue(name: string, words: Words): Promise<void> {
    if (subscribing.has(name)) throw new ServerError(`\`${name}\` is not supported inside MULTI; send it on its own`);
    this.#queue!.push(words);
    if (name && name !== "MULTI" && name !== "WATCH") this.output += "+QUEUED\r\n";
    else this.output += (await this.#admin.exchange([["MULTI"], words, ["DISCARD"]]))[1]!.bytes;
  }

  async #endTransaction(words: Words, context: Context): Promise<void> {
    const translator = this.#translator;
    const scripts = new Map(translator.scripts);
    const queue = this.#queue!.map((one) => translator.translate(one, context));
    const accepted = queue.filter((one) => !/^(?:MULTI|WATCH)$/.test(nameOf(one.words)));
    const restore = ({ items, bytes }: Value) => {
      if (!items) translator.scripts = scripts;
      const replies = items?.map((item, at) => accepted[at]?.restore?.(item) ?? item.bytes);
      return replies ? `*${replies.length}\r\n${replies.join("")}` : bytes;
    };
    await this.#send({ words, restore }, [["MULTI"], ...queue.map((one) => one.words)]);
    this.#queue = undefined;
    this.#watched.clear();
    if (queue.some((one) => nameOf(one.words) === "SELECT")) await this.#readDatabase();
  }

  /** Without arguments, the server would unsubscribe in hash order. */
  async #subscribe(name: string, given: Words): Promise<void> {
    const prefix = `${name.replace("UN", "")} `;
    const all = [...this.#subscriptions].flatMap((one) => (one.startsWith(prefix) ? one.slice(prefix.length) : []));
    const channels = given.length > 0 ? given : all.sort();
    for (const channel of channels) this.#subscriptions[name.includes("UN") ? "delete" : "add"](prefix + channel);
    await this.#send({ words: [name, ...channels] });
  }

  async #block(words: Words, deadline: number): Promise<void> {
    if (this.listens)
      throw new ServerError(`\`${nameOf(words)}\` is not supported on a subscribed connection; use a second client`);
    this.client.write(encode(words));
    while (!valueAt(this.client.input))
      if ((await this.#admin.statusOf(this.client)).isBlocked) {
        const data = words.includes("$") || words.includes("+") ? (await readKeys(this.#admin)).key : "";
        this.wait = { words, deadline, data };
        this.isPending = true;
        return;
      }
    this.output += this.client.take();
  }
}
