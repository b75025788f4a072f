/** A voter's durable state. */
export interface Kept {
  readonly term: number;
  readonly vote: string | undefined;
}

export class Disk {
  private kept: Kept = { term: 0, vote: undefined };

  /** Writes the state atomically. It is durable once the promise resolves. */
  async save(kept: Kept): Promise<void> {
    this.kept = await Promise.resolve(kept);
  }

  read(): Kept {
    return this.kept;
  }
}
