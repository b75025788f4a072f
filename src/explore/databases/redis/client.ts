/** A real connection to a private Redis server. */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { Connection } from "../core/connection.ts";
import type { PrivateServer } from "../core/private-server.ts";
import { ServerError } from "../core/server.ts";
import { encode, errorsIn, type Value, valuesIn, type Words } from "./resp.ts";

export const socketPathOf = ({ folder }: PrivateServer): string => join(folder, "socket");

const marker = randomUUID();

export class Client extends Connection {
  id = "";

  static async open(server: PrivateServer, protocol = "2", database = "0"): Promise<Client> {
    const client = new Client(socketPathOf(server));
    const replies = await client.exchange([
      ["AUTH", server.password],
      ["HELLO", protocol],
      ["SELECT", database],
      ["CLIENT", "ID"],
    ]);
    client.id = replies[3]!.text!;
    return client;
  }

  /** Returns all output up to the last reply, including pushed messages. The commands must not block or leave MULTI open. */
  async exchange(commands: readonly Words[]): Promise<Value[]> {
    this.write([...commands, ["PING", marker]].map(encode).join(""));
    await this.until((input) => input.endsWith(`${marker}\r\n`));
    return valuesIn(this.take()).slice(0, -1);
  }

  ask(words: Words): Promise<Value> {
    return this.askAll([words]);
  }

  /** Returns the last reply, and throws any error. */
  async askAll(commands: readonly Words[]): Promise<Value> {
    const replies = await this.exchange(commands);
    const [error] = replies.flatMap(errorsIn);
    if (error) throw new ServerError(error);
    return replies.at(-1)!;
  }

  /** What the server knows of another client. `isDirty` means that a watched key has changed. */
  async statusOf({ id }: Client): Promise<{ isBlocked: boolean; isDirty: boolean; database: string }> {
    const { text } = await this.ask(["CLIENT", "LIST", "ID", id]);
    const [, flags, database] = / flags=(\w+).* db=(\d+)/.exec(text!)!;
    return { isBlocked: flags!.includes("b"), isDirty: flags!.includes("d"), database: database! };
  }
}
