/**
 * The rule of `matching: "exact"`: a request takes its action once if that is enabled, and otherwise not at all. The
 * problem's `rowsOf` fixes the arguments, and excludes the other actions except urgent ones.
 */
import type { State } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { MatchRule, Position } from "./request-rule.ts";

/** `isOptional` tells whether a match may leave the action out, since it is disabled in that state. */
export function exactRule(own: string, isOptional: (state: State) => boolean): MatchRule {
  const taken: Position = { kind: "rest", own, effect: "kept" };
  const pending = (state: State): readonly Position[] => [{ kind: isOptional(state) ? "optional" : "start" }];
  const next: MatchRule["next"] = (positions, { label, target }) =>
    positions.flatMap((position) => {
      if (label.action.name === own) return position === taken ? [] : taken;
      return position.kind === "start" ? pending(target) : position;
    });
  const positionsAfter: MatchRule["positionsAfter"] = (steps, origin) =>
    steps.reduce((positions, step) => next(positions, step, origin), pending(origin));
  const accepts: MatchRule["accepts"] = (positions) => positions.some(({ kind }) => kind !== "start");
  return {
    isExact: true,
    next,
    positionsAfter,
    accepts,
    rejects: (steps, origin) => !accepts(positionsAfter(steps, origin)),
    isOrderFree: (positions) => positions.includes(taken),
    needs: (positions, { name, urgent }: Action) => !positions.includes(taken) && (urgent || name === own),
  };
}
