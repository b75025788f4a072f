/**
 * Finds how code observes the other side of a component's boundary. Only messages may cross it, because each side is
 * checked without the other. Apart from messages, code can depend on the state only through variables, `enabled` and
 * fault queries (see `StateRead`).
 */
import type { Span } from "../../../base/source/index.ts";
import type { Action, Variable } from "../model/model.ts";
import { type Code, type CodeHolder, calledBodyOf, childrenOf, codeOf } from "../model/traversal.ts";
import type { ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/** Says what belongs to the other side. */
export interface OtherSide {
  readonly hasProcess: (kind: ProcessKind) => boolean;
  readonly hasVariable: (variable: Variable) => boolean;
  readonly hasAction: (action: Action) => boolean;
}

export interface Observation {
  /** Completes "cannot …". */
  readonly what: string;
  /** Set if the usual advice, to send a message, does not fit. */
  readonly hint?: string;
  readonly span: Span;
}

/** The kinds of action that are steps of one side alone. */
const localKinds: ReadonlySet<string> = new Set(["action", "step", "handler"]);

/** The kinds of action that run code which the user wrote. */
const writtenKinds: ReadonlySet<string> = new Set([...localKinds, "round", "restart"]);

/** The code of these actions that the user wrote, without their bounds. */
export const writtenCodeOf = (actions: readonly Action[]): CodeHolder =>
  actions
    .filter(({ kind }) => writtenKinds.has(kind))
    .map(({ parameters, guard, rounds, body }) => [parameters, guard, rounds, body]);

/** What `holder`, and all that it calls, observes of `other`. Code for which `isExempt` holds is left out. */
export function observationsIn(
  { faultQueries }: Context,
  holder: CodeHolder,
  other: OtherSide,
  isExempt: (code: Code) => boolean = () => false,
): readonly Observation[] {
  const found: Observation[] = [];
  const seen = new Set<Code>();
  const visit = (code: Code): void => {
    if (seen.has(code) || isExempt(code)) return;
    seen.add(code);
    const { span } = code;
    const query = faultQueries.get(span);
    const subject = query?.about?.find(other.hasProcess);
    if (query && !query.about) {
      const hint = "name both ends, as in `partitioned(self, Replica)`";
      found.push({ what: "ask whether there is a partition from just any process", hint, span });
    } else if (query && subject) {
      const hint =
        "a real process can only suspect a failure: use an action that can happen at any moment, or a message";
      found.push({ what: `ask \`${query.name}\` about ${subject.name}`, hint, span });
    } else {
      const variable = code.kind === "assign" ? code.place.root.variable : code.kind === "read" && code.variable;
      if (variable && other.hasVariable(variable)) found.push({ what: `use its \`${variable.name}\``, span });
      const tried = code.kind === "enabled" ? code.actions() : [];
      // Whether a tick, a round or a fault can happen depends on both sides.
      const action = tried.find((one) => !localKinds.has(one.kind) || other.hasAction(one));
      if (action) {
        const hint = "test only the actions and handlers of your own processes; a refinement does not map the others";
        found.push({ what: `ask whether \`${action.name}\` is enabled`, hint, span });
      } else [...childrenOf(code), ...calledBodyOf(code), ...codeOf(writtenCodeOf(tried))].forEach(visit);
    }
  };
  codeOf(holder).forEach(visit);
  return found;
}
