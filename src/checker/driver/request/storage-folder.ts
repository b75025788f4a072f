/** The host's side of `--disk`: a folder that gives each search its own storage, and reports how that was used. */
import type { Source } from "../../../base/source/index.ts";
import type { DiskProgress } from "../../../base/support/index.ts";
import type { Verdict } from "../../counterexample/index.ts";
import type { Limit, SearchStorage } from "../../search/index.ts";
import type { CheckerEnvironment } from "./environment.ts";

export interface StorageFolder {
  /** Opens the storage of a search, with its last checkpoint if it has one. */
  open(identity: SearchIdentity): JobStorage;
}

/** What a folder's searches need of the models that resume them. */
export interface StoredSearches {
  /** Whether one of the searches, or the one of `check`, was started with these files, apart from comments and layout. */
  hasSources(sources: readonly Source[], check?: Pick<SearchIdentity, "model" | "config">): boolean;
  /** Whether one of the searches was started with exactly this file, among others. */
  hasText(source: Source): boolean;
  /** The text with the same code with which the latest of the searches, or the one of `check`, was started. */
  storedTextOf(source: Source, check?: Pick<SearchIdentity, "model" | "config">): string | undefined;
  readonly bundled: readonly BundledTexts[];
  /** The version of the engine that started the command. */
  readonly engineVersion: number;
}

/** The texts of the bundled models and theories with which one search was started. */
export interface BundledTexts {
  /** Whether this version of Lockstep stored them. */
  readonly isOfThisVersion: boolean;
  /** The absolute paths of their files, which may have been removed since. */
  readonly paths: readonly string[];
  textAt(path: string): string | undefined;
}

/** Everything that determines the result of a search. */
export interface SearchIdentity {
  readonly model: string;
  readonly config: string;
  /** The model's file, and the files that it uses directly or indirectly. */
  readonly sources: readonly Source[];
  /** For each model and theory, those that it can use: `Part: Small Large`. The same texts may be linked differently. */
  readonly links: readonly string[];
  /** The values of all parameters, and of the fault settings that override the model's. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The settings of the configuration and of the command, as they are written. With the sources, they determine `parameters`. */
  readonly settings: Readonly<Record<string, string>>;
  /** The names of the theories' parameters, other than those that a parameter of the model stands for. */
  readonly imported: readonly string[];
  /** The properties to check, including `deadlock`. */
  readonly properties: readonly string[];
  /** The types to which symmetry reduction applies. */
  readonly symmetry: readonly string[];
  /** The option `reduce`, if it was given. */
  readonly reduce?: string;
  readonly seed: number;
  readonly continue: boolean;
}

export interface DiskUse {
  /** The largest total size of the search's files during this run. */
  readonly peakBytes: number;
  /** The number of states in the checkpoint from which the search continued. Absent if it started from the beginning. */
  readonly resumedFrom?: number;
  /** The number of states in the last checkpoint. Absent if there is none. */
  readonly savedStates?: number;
  /** Whether the search was to be resumed, but started again because another version of the engine wrote the checkpoint. */
  readonly isRestarted?: boolean;
  /** The folder of the stored search beside which this one started. */
  readonly keptFolder?: string;
  /** Whether the search was to be resumed, but had no checkpoint. */
  readonly isCheckpointMissing?: boolean;
  /** Whether the failure is a file that differs from what was written. */
  readonly isDamaged?: boolean;
  /** The I/O error that stopped the search. */
  readonly failure?: string;
}

export interface JobStorage extends SearchStorage {
  readonly progress: DiskProgress;
  close(): DiskUse;
}

/** Returns an environment whose progress display also shows the use of `storage`. */
export function withDiskProgress(environment: CheckerEnvironment, storage: JobStorage): CheckerEnvironment {
  const { showProgress } = environment;
  if (!showProgress) return environment;
  return {
    ...environment,
    showProgress(phase) {
      const display = showProgress(phase);
      if (phase !== "searching") return display;
      return {
        show: (progress) =>
          display.show(typeof progress === "string" ? progress : { ...progress, disk: storage.progress }),
        clear: () => display.clear(),
      };
    },
  };
}

/** Whether `limit` stopped a search that can be resumed. The other limits do not depend on resources. */
export const isResumable = (limit: Verdict["limit"]): limit is Exclude<Limit, "walks"> =>
  limit !== undefined && limit !== "bounds" && limit !== "formula" && limit !== "constraints" && limit !== "walks";
