/** A connection to a private PostgreSQL server, and the process that serves it. */
import { bytesOf } from "../core/bytes.ts";
import { Connection } from "../core/connection.ts";
import type { PrivateServer } from "../core/private-server.ts";
import { ServerError } from "../core/server.ts";
import { decodeAll, int32, int32At, joined, type Message, message, messagesIn } from "./messages.ts";

export class SqlError extends ServerError {
  code = "";
  /** The offset in the SQL, counted in characters from 1. */
  position: number | undefined;
}

export const socketPathOf = ({ folder }: PrivateServer): string => `${folder}/.s.PGSQL.5432`;
export const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;
export const quotedName = (name: string): string => `"${name.replaceAll('"', '""')}"`;
export const isReady = (input: string): boolean =>
  input.includes("Z\0\0\0\x05") && messagesIn(input).some(({ type }) => type === "Z");

/** The latest value that the server has reported for a setting in these messages. */
export const parameterIn = (messages: readonly Message[], name: string): string | undefined =>
  messages.findLast(({ type, body }) => type === "S" && body.startsWith(`${name}\0`))?.body.split("\0")[1];

/** The process ids that a client sees. They are the same for all sessions, which keeps those interchangeable. */
export const shownPids = { own: int32(1), other: int32(2) };

export class Backend extends Connection {
  pid = 0;
  /** The server's answer to a login, without the process id. */
  greeting = "";
  /** The major version of the server. */
  version = 0;
  /** The notifications that have arrived with the answers to `query`. */
  readonly notifications: Message[] = [];

  /** `settings` are the pairs of a startup message. */
  static async open(server: PrivateServer, database: string, settings = ""): Promise<Backend> {
    const backend = new Backend(socketPathOf(server));
    const startup = message("", `${int32(3 << 16)}${settings}user\0postgres\0database\0${database}\0\0`);
    const [, ...messages] = await backend.exchange(startup + message("p", `${server.password}\0`));
    backend.pid = int32At(messages.find(({ type }) => type === "K")!.body, 0);
    backend.greeting = joined(
      messages.map((one) => (one.type === "K" ? { ...one, body: shownPids.own + int32(1) } : one)),
    );
    backend.version = Number.parseInt(parameterIn(messages, "server_version")!, 10);
    return backend;
  }

  /** Sends a request that does not block, and returns its answer. */
  async exchange(bytes: string, isDone = isReady): Promise<Message[]> {
    this.write(bytes);
    await this.until(isDone);
    return this.takeMessages();
  }

  takeMessages(): Message[] {
    const messages = messagesIn(this.input);
    this.take(messages.at(-1)?.end ?? 0);
    return messages;
  }

  /** Returns the rows of all statements. NULL is the empty string. */
  async query(sql: string): Promise<string[][]> {
    const answer = await this.exchange(message("Q", `${bytesOf(sql)}\0`));
    this.notifications.push(...answer.filter(({ type }) => type === "A"));
    return rowsOf(answer);
  }

  protected override closeReason(): string {
    return decodeAll("E", messagesIn(this.input)).at(-1)?.message ?? super.closeReason();
  }
}

export function rowsOf(messages: readonly Message[]): string[][] {
  const [error] = decodeAll("E", messages);
  if (error)
    throw Object.assign(new SqlError(error.message), {
      code: error.code,
      position: Number(error.position) || undefined,
    });
  return decodeAll("D", messages).map(({ fields }) => fields.map((field) => field ?? ""));
}
