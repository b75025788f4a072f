/** What a check of a system is asked to do. */
import type { Property } from "../../language/ir/index.ts";
import type { DriverInput } from "./driver.ts";
import type { SystemFailure } from "./explanation.ts";
import type { KnownFailure } from "./known-failures.ts";

export type Method =
  | { readonly kind: "tours"; readonly seed: number; readonly maxPositions: number | undefined }
  /** Without `seeds`, the walks go on until the time limit. */
  | { readonly kind: "walks"; readonly seed: number; readonly seeds: number | undefined }
  | { readonly kind: "replay"; readonly calls: readonly string[] };

export interface SystemCheckInput extends DriverInput {
  readonly method: Method;
  /** The properties to evaluate at each step of the model. */
  readonly properties: readonly Property[];
  /** The entries of `accept`. */
  readonly accepted: readonly string[];
  /** For a replay, this is empty, or else has only the replayed test. */
  readonly knownFailures: readonly KnownFailure[];
  /** Whether to go on after a failure. */
  readonly continues: boolean;
  /** Gets a failure before it is shrunk, with its seed. It returns a function, which is called afterwards. */
  onFailure(unshrunk: SystemFailure, seed: number): () => void;
}
