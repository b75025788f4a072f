/** The interface through which users and scripts send text commands to a cluster. Each protocol has its own shell. */

import type { OperationLine } from "../../../base/log/index.ts";
import type { NodeControl } from "./node-control.ts";
import type { ConnectionSettings } from "./node-links.ts";

export interface Shell {
  /** Each command's syntax and description. */
  readonly commands: readonly (readonly [string, string])[];
  /** Runs a command. Returns undefined if the words are not one of this shell's commands. */
  perform(words: readonly string[]): Promise<Feedback> | undefined;
  /** Whether the words are an operation of the object or a valid request. */
  isRequest(words: readonly string[]): boolean;
  readonly control: NodeControl;
  /** Runs the protocol's `join` or `leave`. Undefined if its membership is fixed. */
  readonly changeMembership: ((change: "join" | "leave", node: string) => Promise<Feedback>) | undefined;
  /** Waits for the answers that may still come, and returns the requests that have failed after `perform` had returned. */
  finish(): Promise<readonly FailedRequest[]>;
  /** Whether a request still waits for an answer that it needs. */
  hasUnanswered(): boolean;
  close(): void;
}

export interface FailedRequest {
  /** The command as the user typed it. */
  readonly command: string;
  readonly reason: string;
}

export interface Feedback {
  readonly lines: readonly string[];
  /** The command was not answered in time, or a node did not carry it out. */
  readonly unknown?: boolean;
  /** The command was not sent, because it is incomplete or invalid. */
  readonly mistaken?: boolean;
  /** A check of the definition's `output` fails. */
  readonly isWrongOutput?: boolean;
  /** A suggestion for fixing the problem. */
  readonly hint?: string | undefined;
}

export interface ShellSettings extends ConnectionSettings {
  /** Receives the history of invocations and completions. */
  log(line: OperationLine): void;
}
