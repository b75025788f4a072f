/** Selects the arm of a `match`, for both expressions and statements. */
import { InternalError } from "../../../base/support/index.ts";
import type { CaseValue } from "../values/values.ts";
import type { Scope } from "./scope.ts";

/** Returns the body of the arm that matches `subject`, after binding its pattern variables. */
export function matchArm<T>(
  arms: readonly {
    readonly caseIndex?: number;
    readonly binds: readonly ({ readonly id: number } | undefined)[];
    readonly body: T;
  }[],
  subject: CaseValue,
  scope: Scope,
): T {
  const arm = arms.find(({ caseIndex }) => caseIndex === undefined || caseIndex === subject.index);
  if (!arm) throw new InternalError(`no arm for ${subject.tag}`);
  for (const [position, local] of arm.binds.entries()) {
    if (local) scope.locals.set(local.id, subject.arguments.get(position)!);
  }
  return arm.body;
}
