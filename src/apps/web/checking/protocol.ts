/** What the window and its workers tell each other: plain data. */
import type { LineRange, ResultData } from "../../../output/view/index.ts";

/** By path. */
export type Texts = ReadonlyMap<string, string>;

/** A file, among all that it might use. */
export interface Sources {
  readonly path: string;
  readonly files: Texts;
}

/** Something in a file that can be checked. */
export interface Target {
  /** `Raft.crashes`, `Raft.run.Election`. */
  readonly key: string;
  readonly model: string;
  readonly kind: "check" | "run";
  readonly name: string;
}

export interface CheckOrder extends Sources {
  /** A target's key, or the name of a `check`. Where the file has no such thing, its first standard configuration is taken. */
  readonly target?: string;
  /** The command that starts Lockstep in a terminal. */
  readonly command?: string;
  /** Seconds and bytes. */
  readonly limits?: { readonly maxTime: number; readonly memory: number };
}

/** What is known of a file before anything is evaluated. */
export interface FileSurvey {
  /** The file itself, and those that it uses. */
  readonly paths: readonly string[];
  readonly targets: readonly Target[];
  readonly chosen?: Target;
}

/** While it checks. `progress` is `checking · 12,345 states`; `hasPaused`: it has looked at its limits since the last news. */
export type CheckNews = { readonly survey: FileSurvey } | { readonly progress: string; readonly hasPaused: boolean };

/** Why there is no verdict. */
export interface NoVerdict {
  readonly title: string;
  readonly isMistake?: boolean;
  readonly place?: LineRange;
  /** Beside the title. */
  readonly aside?: string;
  /** Of a mistake, the terminal's lines. */
  readonly detail: string;
}

export type CheckAnswer =
  | { readonly notice: NoVerdict }
  | {
      readonly result: ResultData;
      /** Whether it has states to explore: a family has only where one member is shown. */
      readonly hasSpace: boolean;
      /** The steps of its actions can be counted, but not without delaying the verdict. */
      readonly isUncounted: boolean;
    };
