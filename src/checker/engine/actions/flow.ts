/** The control-flow context for compiling statements: the labels to jump to when they end early. */
import type { Action } from "../../../language/ir/index.ts";
import type { Label } from "../wasm/structure.ts";
import type { Choices } from "./choices.ts";

export interface Flow {
  /** The action that began the step. */
  readonly action: Action;
  readonly blocked: Label;
  readonly cut: Label;
  readonly leave: Label;
  /** Absent if the statements have no choice points. */
  readonly choices?: Choices;
  /** By network id: the local that is 1 once the branch has had a message dropped. The first such send adds it. */
  readonly dropped: Map<number, number>;
  /** Set if a branch executes each of the statements at most once, because no loop encloses them. */
  readonly runsOnce?: boolean;
  /** Set for a trial execution, whose effects are discarded. */
  readonly trial?: boolean;
}
