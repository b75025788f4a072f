/**
 * Compiles recursive definitions to functions:
 *
 *     (state, past, self, depth, address of the result, one cell or address per argument) → 1 on failure, otherwise 0
 *
 * A function has one frame of temporaries for each depth.
 */
import { assert, cached } from "../../../base/support/index.ts";
import { type Define, type Expr, maxRecursionDepth, type Type } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { ReadSet } from "../code/reads.ts";
import { addressCode, type Value } from "../code/representation.ts";
import { Area, type RecursiveGroup, Routine, type Scope } from "../code/routine.ts";
import { after, fromLocal, hold, stored, write } from "../code/values.ts";
import { forStorage, storageType, valueAt } from "../values/locals.ts";
import { call, i32, local, ret } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

/** The indices of a function's parameters. */
const parameter = { state: 0, past: 1, self: 2, depth: 3, result: 4, arguments: 5 } as const;

export function recurse(expr: Extract<Expr, { kind: "recurse" }>, scope: Scope): Value {
  const { routine, state, past, self } = scope;
  const { recursiveGroups, plan, shapes } = routine.unit;
  const isEntry = expr.group.length > 0;
  const group = isEntry
    ? cached(recursiveGroups, expr.group, () => ({
        functions: new Map(),
        state: new ReadSet(plan),
        past: new ReadSet(plan),
        recursesInPast: false,
      }))
    : scope.group;
  assert(group, "a recursive call is inside its group");
  const define = expr.target();
  const given = define.parameters.map(({ type }, at) =>
    hold(routine, forStorage(routine, evaluate(expr.arguments[at]!, scope), storageType(routine, type))),
  );
  const type = storageType(routine, expr.type);
  const index = functionOf(define, type, group, routine);
  if (isEntry) {
    if (group.recursesInPast) group.past.add(group.state);
    routine.readsOf(state)?.add(group.state);
    routine.readsOf(past)?.add(group.past);
  } else group.recursesInPast ||= state === past;
  const result = routine.temporary(shapes.cells(type));
  const depth = isEntry ? i32.const(0) : i32.add(local.get(parameter.depth), i32.const(1));
  const values = given.map(({ value }) => (value.form === "scalar" ? value.code : addressCode(value.at)));
  const hasFailed = call(index, state, past, self ?? i32.const(0), depth, addressCode(result), ...values);
  return after(
    [given.map(({ before }) => before), when(hasFailed, routine.propagateFailure())],
    valueAt(routine, type, result),
  );
}

/** Returns the index of a definition's function, which is generated on first use. */
function functionOf(
  { id, name, parameters, body }: Define,
  result: Type,
  group: RecursiveGroup,
  { unit, asking }: Routine,
): number {
  const key = `${id} ${asking}`;
  const known = group.functions.get(key);
  if (known !== undefined) return known;
  const builder = unit.module.function(
    `define ${name}`,
    new Array(parameter.arguments + parameters.length).fill("i32"),
    ["i32"],
  );
  group.functions.set(key, builder.index);
  const routine = new Routine(unit, builder);
  const [state, past, depth] = [local.get(parameter.state), local.get(parameter.past), local.get(parameter.depth)];
  const [base, area] = [routine.local(), new Area()];
  routine.frame = { base: local.get(base), area };
  routine.asking = asking;
  routine.reads = new Map([
    [state, group.state],
    [past, group.past],
  ]);
  const names = new Map(
    parameters.map((one, at): [number, Value] => {
      const [type, index] = [storageType(routine, one.type), parameter.arguments + at];
      return [
        one.id,
        unit.shapes.isScalar(type) ? fromLocal(type, index) : stored(type, { base: local.get(index), offset: 0 }),
      ];
    }),
  );
  const value = evaluate(body, { routine, state, past, self: local.get(parameter.self), changes: false, names, group });
  const code = write(routine, { base: local.get(parameter.result), offset: 0 }, forStorage(routine, value, result));
  const frames = routine.at(unit.area.take(maxRecursionDepth * area.bytes));
  routine.finish(
    [
      when(i32.geS(depth, i32.const(maxRecursionDepth)), routine.fail()),
      local.set(base, i32.add(addressCode(frames), i32.mul(depth, i32.const(area.bytes)))),
      code,
      i32.const(0),
    ],
    ret(i32.const(1)),
  );
  return builder.index;
}
