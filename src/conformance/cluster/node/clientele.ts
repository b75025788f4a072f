/** Clients of a node, by the names under which they ask. The answers go to where one has asked last. */
import type { Answer } from "../network/entrance.ts";

/** Clients give up names and take others, and the names that were used last are the ones that count. */
const most = 10_000;

export class Clientele {
  private readonly answers = new Map<string, Answer>();
  private readonly programs = new Set<Answer>();

  welcome(answer: Answer): void {
    this.programs.add(answer);
  }

  remember(client: string, answer: Answer): void {
    this.answers.delete(client);
    this.answers.set(client, answer);
    const [oldest] = this.answers.keys();
    if (oldest !== undefined && this.answers.size > most) this.answers.delete(oldest);
  }

  /** Nobody is there any more who could take them. */
  forget(answer: Answer): void {
    this.programs.delete(answer);
    for (const [client, known] of this.answers) if (known === answer) this.answers.delete(client);
  }

  /** A client that has only asked other nodes may be in any of the programs, which drop what is for none of theirs. */
  answer(client: string, value: object): void {
    const known = this.answers.get(client);
    for (const answer of known ? [known] : this.programs) answer({ client, answer: value });
  }
}
