/**
 * Generates the code for coverage marks. Each mark is a byte in the private area that is set to 1 when it is hit and
 * never cleared. The antecedent of an implication is treated like a `reachable` property: it is evaluated in every
 * state until it has been true once.
 */
import { cached } from "../../../base/support/index.ts";
import { type Action, type ConditionMark, type CoverageMarks, mustStayInside } from "../../../language/ir/index.ts";
import { holds } from "../code/evaluate.ts";
import { type Compilation, Routine, type Scope } from "../code/routine.ts";
import { type Code, call, global, i32, local, ret } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

/** Generates code that sets a mark, or no code if coverage is off. */
export function setMark({ marks, runtime }: Compilation, mark: (marks: CoverageMarks) => number | undefined): Code {
  const number = marks && mark(marks.marks);
  if (!marks || number === undefined) return [];
  return i32.store8(i32.const(0), i32.const(1), runtime.frame + marks.offset + number);
}

/** Generates code that sets the mark of an action whose step has led to the state at `target`. */
export function markAction(unit: Compilation, action: Action, target: Code): Code {
  const { marks, runtime, model, features } = unit;
  const mark = setMark(unit, ({ actions }) => actions.get(action));
  if (!marks || !features.takenMarks || !mustStayInside(model, action)) return mark;
  const isSeen = i32.load8u(i32.const(0), runtime.frame + marks.offset + marks.marks.actions.get(action)!);
  return when(i32.eqz(isSeen), when(call(insideFunction(unit), target), mark));
}

/** Generates a function (cells) → whether the constraints hold. Unlike the search's own test, it counts no cut. */
function insideFunction(unit: Compilation): number {
  const name = "stays inside";
  return cached(unit.functions, name, () => {
    const builder = unit.module.function(name, ["i32"], ["i32"]);
    unit.waiting.push(() => {
      const routine = new Routine(unit, builder);
      const state = local.get(0);
      const scope: Scope = { routine, state, past: state, changes: false, names: new Map() };
      const no = ret(i32.const(0));
      const tests = unit.model.constraints.map((formula) => when(i32.eqz(holds(formula, scope)), no));
      routine.finish([tests, i32.const(1)], no);
    });
    return builder.index;
  });
}

export const markFullNetwork = (unit: Compilation, network: number): Code =>
  setMark(unit, ({ fullNetworks }) => fullNetworks.get(network));

/**
 * Generates code that evaluates the antecedents of these implications while any of them has not yet been true.
 * `makeRoutine` creates the function that evaluates them, and `passed` holds its arguments. With `proviso`, a true
 * antecedent counts only if that is true too.
 */
export function checkImplications(
  unit: Compilation,
  implications: readonly ConditionMark[],
  makeRoutine: () => { readonly routine: Routine; readonly scope: Scope },
  passed: readonly Code[],
  proviso?: Code,
): Code {
  const { marks, runtime, module } = unit;
  if (!marks || implications.length === 0) return [];
  const left = module.global("i32", implications.length);
  const { routine, scope } = makeRoutine();
  const code = implications.map(({ mark, formulas }) => {
    const address = runtime.frame + marks.offset + mark;
    const set = [
      i32.store8(i32.const(0), i32.const(1), address),
      global.set(left, i32.sub(global.get(left), i32.const(1))),
    ];
    const seen = proviso ? when(proviso, set) : set;
    const isSeen = i32.load8u(i32.const(0), address);
    return when(
      i32.eqz(isSeen),
      // A formula that fails to evaluate counts as false.
      formulas.map((formula) =>
        routine.trying(() => when(i32.eqz(isSeen), when(holds(formula, { ...scope, names: new Map() }), seen)), []),
      ),
    );
  });
  routine.finish(code);
  return when(global.get(left), call(routine.builder.index, ...passed));
}
