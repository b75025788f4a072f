/** Cases told apart: an expression and a statement `match` in the same way. */
import { InternalError } from "../../../base/source/index.ts";
import type { CaseValue } from "../values/values.ts";
import type { Scope } from "./scope.ts";

/** The body of the arm that takes `subject`, with its names bound. */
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
