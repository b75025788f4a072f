/** The input and the result of the search that matches one step of code with any number of model actions. */

import type { Attempt, Envelope, Observation, State, Step } from "../../checker/interpreter/index.ts";
import type { Action, Variable } from "../../language/ir/index.ts";
import type { NodeAction, NodeActions } from "./node-actions.ts";
import type { OutboxRules } from "./outbox.ts";
import type { Row } from "./parameters.ts";
import type { MatchRule } from "./request-rule.ts";
import type { TargetValue } from "./target-value.ts";

/** The default for `maxMatchStates`, in protocol definitions and in the mappings of logs. */
export const defaultMaxMatchStates = 10_000;

/** Model steps, and the state that they reach. */
export interface Path {
  readonly state: State;
  readonly steps: readonly Step[];
  /** The state before the steps. It is needed only if the problem has several. */
  readonly origin?: State;
}

/** Returns what the code did, from which a machine may take the choices of an action. */
export type Observe = () => Observation;

export interface MatchProblem<Start extends Path> extends OutboxRules {
  readonly actions: NodeActions;
  /** The possible states before the step. They have the same messages in flight. */
  readonly before: readonly State[];
  /** The ways in which the step can begin, for example by handling a message. */
  readonly starts: readonly Start[];
  readonly targets: readonly TargetValue[];
  /** The variables without a target whose values matter to `accepts` or to later steps. */
  readonly watched: ReadonlySet<Variable>;
  /** Whether to find every matching state. Otherwise only the nearest are returned. */
  readonly isExhaustive: boolean;
  /** The maximum number of states to visit. */
  readonly maxStates: number;
  /** The maximum number of actions that neither send one of the code's messages nor change a target. */
  readonly maxUnobserved?: number;
  /** Whether the code may have sent messages that are not in `messages`. Requires `allowsOthers`. */
  readonly areMessagesUnknown?: boolean;
  /** Whether to skip the instances that resend a retained message unless the code did. This may miss matches. */
  readonly ignoresResends?: boolean;
  /** The final test, for a path that has reached the targets and sent the required messages. */
  readonly accepts: (path: Start) => boolean;
  /** Restricts an action's parameters to these rows, unless it returns undefined. */
  readonly rowsOf?: (action: Action) => readonly Row[] | undefined;
  /** Restricts the matches, but not the near misses. */
  readonly rule?: MatchRule | undefined;
  /** The names of actions that a match must include. */
  readonly including?: readonly string[];
  /** If set, exactly these actions are taken, in order. Each entry lists alternatives. */
  readonly sequence?: readonly (readonly NodeAction[])[];
  /** The messages that the node holds. Each may be handled once, at any point. `actions` must include the handlers. */
  readonly held?: {
    readonly envelopes: readonly Envelope[];
    readonly receive: (state: State, handler: NodeAction, envelope: Envelope, observe?: Observe) => Attempt;
  };
  /** Replaces the way in which actions are taken. By default, a handler receives only internal messages. */
  readonly take?: (state: State, action: NodeAction, parameters: Row, observe: Observe) => Attempt;
}

export interface MatchOutcome<Start extends Path> {
  readonly found: readonly Start[];
  /** The limit because of which matches may be missing. */
  readonly limit: "maxStates" | "maxUnobserved" | undefined;
  /** Describes a limit of the evaluator that an action ran into. Matches may be missing then too. */
  readonly evaluatorLimit?: string | undefined;
}
