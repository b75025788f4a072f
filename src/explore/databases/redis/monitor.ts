/**
 * Collects what a request publishes, also in a transaction or a script. It uses MONITOR, because a subscription would
 * change the reply to PUBLISH, and shard channels have no patterns.
 */
import { isUtf8 } from "node:buffer";
import type { PrivateServer } from "../core/private-server.ts";
import type { PublishedMessage } from "../core/server.ts";
import { Client } from "./client.ts";
import { nameOf } from "./commands.ts";
import { encode, ok, type Value, type Words, wordsOfLine } from "./resp.ts";

const mayPublish = (words: Words): boolean => /^(?:S?PUBLISH|EXEC|EVAL|EVALSHA)$/.test(nameOf(words));

/** Bytes that are not text become hexadecimal digits. */
function textOf(word: string): string {
  const bytes = Buffer.from(word, "latin1");
  return bytes.toString(isUtf8(bytes) ? "utf8" : "hex");
}

export class Monitor {
  readonly #server: PrivateServer;
  #client: Client | undefined;

  constructor(server: PrivateServer) {
    this.#server = server;
  }

  /** `run` runs the commands. */
  async publishedBy(commands: readonly Words[], run: () => Promise<void>): Promise<readonly PublishedMessage[]> {
    if (!commands.some(mayPublish)) return run().then(() => []);
    const client = this.#client ?? (await Client.open(this.#server));
    this.#client = client;
    client.write(encode(["MONITOR"]));
    await client.until((input) => input.startsWith(ok));
    let lines: readonly Value[];
    try {
      await run();
    } finally {
      lines = await client.exchange([["RESET"], ["AUTH", this.#server.password]]);
    }
    return lines.flatMap(({ text }) => {
      const [, words = ""] = /^[^"]*("s?publish" .*)/i.exec(text ?? "") ?? [];
      const [command, channel, payload] = wordsOfLine(words)!.map(textOf);
      return command ? { command: command.toUpperCase(), channel: channel!, payload: payload! } : [];
    });
  }
}
