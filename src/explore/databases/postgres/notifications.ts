/**
 * Collects the notifications that requests commit, by listening for them, so that the server decides about rollbacks and
 * duplicates. LISTEN has no wildcard, and a channel may be computed, so the channels are learned from the requests.
 */
import type { PublishedMessage } from "../core/server.ts";
import { type Backend, quotedName } from "./backend.ts";
import { decodeAll } from "./messages.ts";

export class Notifications {
  readonly #admin: Backend;
  readonly #channels: Set<string>;
  #listening = 0;

  /** `channels` outlives the connection, which ends with its copy of the database. */
  constructor(admin: Backend, channels: Set<string>) {
    this.#admin = admin;
    this.#channels = channels;
  }

  /** Call it before a request runs. */
  async listen(): Promise<void> {
    const added = [...this.#channels].slice(this.#listening);
    if (added.length > 0) await this.#admin.query(added.map((name) => `listen ${quotedName(name)};`).join(""));
    this.#listening = this.#channels.size;
    this.#admin.notifications.length = 0;
  }

  /** Notes channels that the running request may use. */
  expect(channels: readonly string[]): void {
    for (const channel of channels) this.#channels.add(channel);
  }

  /** What has been committed since `listen`. Undefined if the request has used a new channel. */
  async take(): Promise<readonly PublishedMessage[] | undefined> {
    if (this.#channels.size > this.#listening) return undefined;
    if (this.#listening > 0) await this.#admin.query("");
    const messages = decodeAll("A", this.#admin.notifications.splice(0));
    return messages.map(({ channel, payload }) => ({ command: "NOTIFY", channel, payload }));
  }
}
