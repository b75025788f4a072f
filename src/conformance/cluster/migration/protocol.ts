/**
 * What a bundled protocol needs in order to open the files that release 0f38c42 stored. It is the default export of
 * `migration.ts` in the protocol's folder, and no part of the public `Protocol` type.
 */

import type { Json } from "../../../base/log/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import type { DiskData } from "../../protocol/runtime/index.ts";

export interface ProtocolMigration {
  /** The protocol's name in old journals and traces. Later ones use the model's name. */
  readonly name: string;
  /** The fields that a node stores today, from the records of its old journal. Undefined if they are not valid. */
  restore(records: readonly Json[]): DiskData | undefined;
  /** Converts a line of an old trace or history to what would be logged today. */
  convertLine(line: object): object;
  /** How to run the data folder of a single node, which `assumption` in the model rules out. */
  readonly singleNode?: { readonly assumption: string; readonly processes: Protocol["processes"] };
}
