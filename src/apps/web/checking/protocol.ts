/** The messages between the main thread and its workers. All are plain data. */
import type { ShellKind } from "../../../base/options/index.ts";
import type { LineRange, Overrides, ResultData, SavedTrace } from "../../../output/view/index.ts";

/** File texts by path. */
export type Texts = ReadonlyMap<string, string>;

/** A file, and all files that it could use. */
export interface Sources {
  readonly path: string;
  readonly files: Texts;
}

/** The key of the target that replays the trace which `view` was given. No name in a model has a space. */
export const savedTraceKey = "saved trace";

/** A configuration, scenario or saved trace that can be checked. */
export interface Target {
  /** For example `Raft.crashes` or `Raft.run.Election`. */
  readonly key: string;
  readonly model: string;
  readonly kind: "check" | "run" | "trace";
  readonly name: string;
}

export interface CheckRequest extends Sources {
  /**
   * A target's key, or the name of a `check`. If there is no such target, the first model's default configuration is
   * used.
   */
  readonly target?: string;
  readonly overrides?: Overrides;
  readonly trace?: SavedTrace;
  /** What a terminal needs to repeat the check. Absent on a static host. */
  readonly terminal?: {
    /** The command that starts Lockstep. */
    readonly command: string;
    readonly shell?: ShellKind;
    /** The path on disk of each file whose text in the page is the same as there. */
    readonly saved: ReadonlyMap<string, string>;
  };
  /** In seconds and bytes. */
  readonly limits?: { readonly maxTime: number; readonly maxMemory: number };
}

/** The facts about a file that are known without evaluating anything. */
export interface FileSurvey {
  /** The file and its dependencies. */
  readonly paths: readonly string[];
  readonly targets: readonly Target[];
  readonly chosen?: Target;
  /** Whether the file lacks the requested target, so that `chosen` is its default one. */
  readonly isFallback: boolean;
}

/**
 * An update during a check. `progress` is a text such as `checking · 12,345 states`; `hasPaused` means that the search
 * has checked its limits since the last update.
 */
export type CheckUpdate = { readonly survey: FileSurvey } | { readonly progress: string; readonly hasPaused: boolean };

/** A notice that explains why there is no verdict. */
export interface NoVerdict {
  readonly title: string;
  readonly isError?: boolean;
  readonly place?: LineRange;
  /** Shown next to the title. */
  readonly aside?: string;
  /** For an error, the diagnostic as the command line prints it. */
  readonly detail: string;
}

export type CheckAnswer =
  | { readonly notice: NoVerdict }
  | {
      readonly result: ResultData;
      /** The files that were read. For a saved trace, they may include earlier texts of bundled models. */
      readonly inputs: readonly string[];
      /** Whether there is a state space to explore. A family has one only if a member is shown. */
      readonly hasSpace: boolean;
      /**
       * Whether step counts per action are available on request. They were not computed, to avoid delaying the verdict.
       */
      readonly isUncounted: boolean;
    };
