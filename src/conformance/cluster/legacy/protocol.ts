/**
 * What a bundled protocol knows about its form in release 0f38c42. It is the default export of `legacy.ts` in the protocol's
 * folder, and no part of the public `Protocol` type.
 */

import type { Json } from "../../../base/log/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import type { DiskData, Wait } from "../../protocol/runtime/index.ts";

export interface LegacyProtocol {
  /** The protocol's name in old journals and traces. Later ones use the model's name. */
  readonly name: string;
  /** The fields that a node stores today, from the records of its old journal. Undefined if they are not valid. */
  restore(records: readonly Json[]): DiskData | undefined;
  /** Converts a line of an old trace or history to what would be logged today. */
  convertLine(line: object): object;
  /** Names that `--wait` accepted, and that no timer has today. */
  readonly removedTimers?: readonly string[];
  /** How to run a single node, which `assumption` in the model rules out. */
  readonly singleNode?: { readonly assumption: string; readonly processes: Protocol["processes"] };
  /** Undefined if the words are not one of its old cluster commands. */
  commandOf?(words: readonly string[], nodes: readonly string[]): LegacyCommand | undefined;
  /** The old durations of timers, if a script with old commands depends on them. */
  waitsFor?(
    script: readonly (readonly string[])[],
    nodes: readonly string[],
  ): { readonly [timer: string]: Wait } | undefined;
}

/** Sends a request to some nodes, and prints one field of each answer. */
export interface LegacyCommand {
  readonly replacement: string;
  readonly nodes: readonly string[];
  readonly field: string;
  /** The request to send. `previous`: the fields that the nodes answered in the round before, if there was one. */
  typeFor(node: string, previous: readonly unknown[]): string;
  /** Requests are repeated until each node's field has one of these values. */
  readonly until?: readonly string[];
}
