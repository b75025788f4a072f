/** Routes a node's replies to its clients. A reply goes to the connection on which that client name was last used. */
import type { OnOversized } from "../network/channel.ts";
import type { Answer } from "../network/node-server.ts";

/**
 * The maximum number of client names to remember. Clients switch to new names, so the least recently used are evicted.
 */
const maxClientNames = 10_000;

export class ClientRegistry {
  readonly #answers = new Map<string, Answer>();
  readonly #programs = new Set<Answer>();

  addConnection(answer: Answer): void {
    this.#programs.add(answer);
  }

  remember(client: string, answer: Answer): void {
    this.#answers.delete(client);
    this.#answers.set(client, answer);
    const [oldest] = this.#answers.keys();
    if (oldest !== undefined && this.#answers.size > maxClientNames) this.#answers.delete(oldest);
  }

  /** Removes a connection that has closed. */
  removeConnection(answer: Answer): void {
    this.#programs.delete(answer);
    for (const [client, known] of this.#answers) if (known === answer) this.#answers.delete(client);
  }

  /**
   * Sends a reply. A client that has only contacted other nodes could be behind any connection, so its reply goes to
   * all of them. Each program drops replies for clients that are not its own.
   */
  answer(client: string, value: object, onOversized?: OnOversized): void {
    const known = this.#answers.get(client);
    for (const answer of known ? [known] : this.#programs) answer({ client, answer: value }, onOversized);
  }
}
