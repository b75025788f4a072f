/** Splits what a Redis client writes into requests, and answers its handshake. */
import type { Frame, Framer, WireProtocol } from "../core/server.ts";
import { databaseCount, nameOf, subscribing } from "./commands.ts";
import { bulk, commandsIn, ok, type Words } from "./resp.ts";
import { describe, partsOf, readable } from "./trace-text.ts";

export interface Greeting {
  /** The replies to HELLO, by protocol version. */
  readonly hello: Readonly<Record<string, string>>;
  /** The lines of INFO that never change. */
  readonly info: string;
}

const endsTransaction = (words: Words): boolean => /^(?:EXEC|DISCARD)$/.test(nameOf(words));

class RedisFramer implements Framer {
  readonly showsHandshake = true;
  readonly lastMessages = {};
  readonly #greeting: Greeting;
  readonly #noteUnchecked: (bytes: string) => void;
  #protocol = "2";
  #database = "0";
  #clientName = "";
  /** The first request fixes the settings. */
  #hasSent = false;
  #hasSubscribed = false;
  #isQueuing = false;
  /** Whether the client has asked for INFO, which says whether the server is still loading its data. */
  #hasChecked = false;

  constructor(greeting: string, noteUnchecked: (bytes: string) => void) {
    this.#noteUnchecked = noteUnchecked;
    this.#greeting = JSON.parse(greeting);
  }

  get settings(): string {
    return `${this.#protocol} ${this.#database}`;
  }

  /** Other clients can run between the commands of a pipeline, but cannot notice the queuing of a transaction. */
  next(bytes: string): Frame | undefined {
    const [first] = commandsIn(bytes);
    if (!first) return undefined;
    const { words, end: length } = first;
    const name = nameOf(words);
    if (words.length === 0) return { length, refusal: ["sends Redis a malformed command", "Use a Redis client."] };
    if (name === "QUIT") return { length, ends: true, ...(!this.#hasSubscribed && { reply: ok }) };
    this.#hasChecked ||= name === "INFO";
    const reply = this.#isQueuing ? undefined : this.#answer(name, words);
    if (reply !== undefined) return { length, reply, isNegotiation: name === "AUTH" || name === "HELLO" };
    this.#hasSent = true;
    this.#hasSubscribed ||= subscribing.has(name);
    if (!this.#hasChecked && !this.#hasSubscribed && name !== "PUBLISH") this.#noteUnchecked(bytes.slice(0, length));
    if (name === "MULTI" && words.length === 1 && !this.#isQueuing) {
      for (const later of commandsIn(bytes)) {
        if (later.words.length === 0) break;
        if (endsTransaction(later.words)) return { length: later.end };
      }
      this.#isQueuing = true;
    } else if (endsTransaction(words)) this.#isQueuing = false;
    return { length };
  }

  #answer(name: string, words: Words): string | undefined {
    switch (name) {
      case "AUTH":
      case "CLIENT SETINFO":
        return ok;
      case "CLIENT MAINT_NOTIFICATIONS":
        return `-ERR unknown subcommand '${words[1]}'. Try CLIENT HELP.\r\n`;
      case "CLIENT SETNAME":
        this.#clientName = words[2] ?? "";
        return ok;
      case "CLIENT GETNAME":
        return this.#clientName ? bulk(this.#clientName) : this.#protocol === "3" ? "_\r\n" : "$-1\r\n";
      case "INFO":
        return /^(?:server|persistence|replication)?$/i.test(words.slice(1).join())
          ? bulk(this.#greeting.info)
          : undefined;
      case "SELECT": {
        const database = words.slice(1).join();
        if (this.#hasSent || !/^[1-9]?\d$/.test(database) || Number(database) >= databaseCount) return undefined;
        this.#database = database;
        return ok;
      }
      case "HELLO": {
        const [, protocol = this.#protocol] = words;
        if (protocol !== "2" && protocol !== "3") return "-NOPROTO unsupported protocol version\r\n";
        if (this.#hasSent && protocol !== this.#protocol) return undefined;
        if (words.at(-2)?.toUpperCase() === "SETNAME") this.#clientName = words.at(-1)!;
        this.#protocol = protocol;
        return this.#greeting.hello[protocol];
      }
      default:
        return undefined;
    }
  }
}

function counterKeysIn(bytes: string, settings: string): readonly string[] {
  const database = settings.split(" ")[1] ?? "0";
  return [...commandsIn(bytes)].flatMap(({ words: [name = "", key = ""] }) =>
    /^[HZ]?(?:INCR|DECR)/i.test(name) ? (database === "0" ? "" : `db${database}/`) + readable(key) : [],
  );
}

export const redisProtocol: WireProtocol = {
  rejectsInRestart: false,
  // The replies to a transaction, without that to EXEC.
  firstPartOf: (answer) => /^\+OK\r\n(?:\+QUEUED\r\n)+/.exec(answer)?.[0],
  createFramer: (greeting, note) => new RedisFramer(greeting, (bytes) => note("loading", bytes)),
  describe,
  partsOf,
  counterKeysIn,
};
