/** Finds the actions that can take effect without anything that the code shows. */
import type { Action, Variable } from "../../../language/ir/index.ts";
import { summaryOf } from "../../../traces/matching/index.ts";
import type { Actor } from "../model/adversary.ts";
import { isGlobalField } from "../model/observable-projection.ts";
import { isListed } from "../model/uncompared.ts";

/** Whether an action need not send anything, and writes an uncompared variable or only globals that the code lacks. */
export function mayBeHidden(action: Action, { uncompared, uses }: Pick<Actor, "uncompared" | "uses">): boolean {
  const { writes, certainSends } = summaryOf(action);
  const written = [...writes.keys()].filter(({ storage }) => storage !== "ghost");
  if (certainSends.length > 0 || written.length === 0) return false;
  const isUnused = (one: Variable): boolean =>
    isGlobalField(one) && one.storage !== "shared" && !uses?.includes(one.name);
  return written.some((one) => isListed(one, uncompared)) || written.every(isUnused);
}
