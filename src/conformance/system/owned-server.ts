/** What a check can do with a server that Lockstep has started. The host implements it. */
import type { Action } from "../../language/ir/index.ts";

/**
 * A place among the file operations of a Node server, counted from 1: before or after any operation, or before one that
 * writes. For example, `writeFile` and `rename` are three writes: the file is opened, written and renamed.
 */
export interface FilePoint {
  readonly kind: "before" | "after" | "write";
  readonly number: number;
}

export interface OperationCounts {
  readonly all: number;
  readonly writes: number;
}

/** A file operation that waits. */
export interface Hold {
  /** Resolves to the place, such as `before rename a.tmp to a`, or to undefined if it is released before that. */
  readonly reached: Promise<string | undefined>;
  release(): void;
}

/** In each function, `self` is the process of a call. If it is no server's name, the function concerns all servers. */
export interface OwnedServer {
  /** The actions whose handlers it supplies. */
  readonly faults: ReadonlySet<Action>;
  /** The most writes that a start has made, unless no file operation has been seen at all, and how long the latest one took. */
  readonly startup: { readonly writes: number | undefined; readonly milliseconds: number };
  /** Says how a server has ended by itself in this run, or has failed to start. */
  readonly exit: string | undefined;
  /** The last lines that the servers have printed in this run. */
  readonly output: readonly string[];
  /** Waits a moment for `exit`. A broken connection is noticed before the end of its process. */
  awaitExit(): Promise<void>;
  /** Follows a running call, which rejects with an unknown outcome if a fault breaks or blocks it. */
  outcomeOf(self: string | undefined, call: Promise<unknown>): Promise<unknown>;
  /** Returns a function that counts the file operations from now on. */
  countOperations(self: string | undefined): () => OperationCounts;
  /** Holds one file operation. The count starts now. */
  hold(self: string | undefined, point: FilePoint): Hold;
  /** Kills the server, starts it, and kills it again at that point or after that time in milliseconds. Says when that was. */
  killDuringStart(self: string | undefined, moment: FilePoint | number): Promise<string>;
}
