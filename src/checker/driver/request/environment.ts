/**
 * The checker's interface to its host: a clock, interrupts, a progress display and computing resources. The checker has
 * no direct access to the terminal, files or the process; the command line builds an environment from those.
 */
import type { Environment, Supervisor } from "../../../base/support/index.ts";
import type { StartWorker } from "../../search/index.ts";

export interface CheckerEnvironment extends Environment {
  /** Absent if only the current thread is available. */
  readonly computer?: Computer;
}

export type CheckerSupervisor = Supervisor<CheckerEnvironment>;

/** The computing resources available to a search. */
interface Computer {
  /** The cores that the process may use, within its CPU quota. */
  readonly cores: number;
  /** Free memory, in bytes. */
  freeMemory(): number;
  /** Frees the memory of finished searches at once. Absent in a browser. */
  collectGarbage?(): void;
  /** The limit that `ulimit -v` sets, in bytes, if there is one. */
  addressSpaceLimit?(): number | undefined;
  /** The CPU time used by all threads of this process. Undefined in a browser. */
  cpuSeconds(): number | undefined;
  /** The peak memory of this process, in bytes. Undefined in a browser. */
  peakMemory(): number | undefined;
  sleep(milliseconds: number): Promise<void>;
  readonly startWorker: StartWorker;
}
