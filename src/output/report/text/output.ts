/** A stream that reports are written to. */
export interface Output {
  write(text: string): void;
  /** Resolves once a write has failed, for example because the reader of a pipe has gone. */
  readonly closed?: Promise<void>;
  readonly isTerminal: boolean;
  /** Whether it is redirected to a regular file. */
  readonly isFile?: boolean;
  /** Width in columns. */
  readonly columns: number;
}
