/** What a compiled search leaves for its audit. */
import type { DeadData, Sort } from "../../../language/ir/index.ts";
import type { Failure, Label, Machine, State, Step } from "../../interpreter/index.ts";
import type { Engine, Outcome, SearchEvidence } from "../../search/index.ts";

export interface AuditedSearch extends SearchEvidence {
  /** The machine of the model that was compiled. With dead-data removal, that is not the model as written. */
  readonly machine: Machine;
  readonly engine: Required<Engine<State>>;
  readonly outcome: Outcome<State, Step, Label, Failure>;
  /** A few states of each level. */
  readonly ofLevels: readonly Uint32Array[];
  readonly deadlock: boolean;
  readonly seed: number;
  readonly sorts: readonly Sort[];
  /** Whether some orbit may have had several representatives. */
  readonly isApproximate: boolean;
  readonly deadData: DeadData | undefined;
  readonly removeDeadData: ((words: Uint32Array) => Uint32Array) | undefined;
}
