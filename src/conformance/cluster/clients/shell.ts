/** What people, and scripts, ask of a system of nodes, in words. Each protocol has a shell of its own. */

import type { OperationLine } from "../../../base/log/index.ts";
import type { TypedData } from "../../protocol/runtime/index.ts";
import type { Reach } from "./node-links.ts";

export interface Shell {
  /** Each command with what it does. */
  readonly commands: readonly (readonly [string, string])[];
  /** Undefined if these words are none of its commands. */
  perform(words: readonly string[]): Promise<Feedback> | undefined;
  /** Sends a request without fields to a node, and returns the answer that comes at once, without printing it. */
  query(node: string, type: string): Promise<TypedData | undefined>;
  /** Waits for the answers that may still come, and returns the requests that have failed after `perform` had returned. */
  finish(): Promise<readonly FailedRequest[]>;
  /** Whether a request still waits for an answer that it needs. */
  hasUnanswered(): boolean;
  close(): void;
}

export interface FailedRequest {
  /** As the user wrote it. */
  readonly command: string;
  readonly reason: string;
}

export interface Feedback {
  readonly lines: readonly string[];
  /** It was not answered in time, or a node did not carry it out. */
  readonly unknown?: boolean;
  /** It was not asked, because something is missing or wrong in it. */
  readonly mistaken?: boolean;
  /** What to do about it. */
  readonly hint?: string | undefined;
}

export interface ShellSettings extends Reach {
  /** Takes the history of what was asked and answered. */
  log(line: OperationLine): void;
}
