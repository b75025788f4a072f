/** The parsed options of the main `check` command, as produced by `arguments.ts`. */

import type { GivenOptions } from "../../../base/options/index.ts";
import type { Host } from "../../../host/host.ts";
import type { CheckSettings } from "../../../runs/check/index.ts";
import type { ReportRequest } from "../invocation/reports.ts";

export interface CheckRequest extends CheckSettings, ReportRequest {
  /** The whole command line, without the program. */
  readonly args: readonly string[];
  readonly paths: readonly string[];
  readonly given: GivenOptions;
  readonly scenario?: readonly string[];
  /** The values of `--set` and `--fault`, in order. */
  readonly set: readonly string[];
  readonly fault: readonly string[];
  /** The folder of a disk-backed search. */
  readonly disk?: string;
  /** The time between checkpoints, in seconds. */
  readonly checkpointEvery?: number;
  readonly trace: TraceRequest;
  readonly traceOut?: string;
  readonly replay?: string;
  readonly asRun: boolean;
  readonly json: boolean;
  /** The output format of the axiom table. */
  readonly format?: TableFormat;
  /** Folders to search for models that claim the theories. */
  readonly models: readonly string[];
  readonly quiet: boolean;
  /** Shorten no list in a pass. */
  readonly verbose?: boolean;
  /** The URL of the job queue. It may contain a password, so it is never printed. */
  readonly queue?: string;
}

export const hidesProgress = ({ quiet, json }: CheckRequest, { errors }: Host): boolean =>
  quiet || (json && !errors.isTerminal);

type TableFormat = "text" | "md" | "html" | "json";

/** How to print a trace: the changes in each step, full states, or only steps `first` to `last`. */
interface TraceRequest {
  readonly full: boolean;
  readonly first?: number;
  readonly last?: number;
}
