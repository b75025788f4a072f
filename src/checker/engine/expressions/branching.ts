/** Compiles `if` and `match` expressions. `match` statements reuse the code that selects an arm. */
import { type Expr, type MatchArm, partsOf } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, cellOf, hold, scalar, stored, zero } from "../code/values.ts";
import { joinTypes } from "../layout/shapes.ts";
import { convert, convertInto } from "../values/conversion.ts";
import { caseParts, tagOf } from "../values/ordinals.ts";
import { type Code, i32, local, select } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";

/**
 * Selects one of several values, converted to their common type. `choose` receives, for each value, code that writes it
 * to the shared result.
 */
export function branches(scope: Scope, values: readonly Value[], choose: (codes: readonly Code[]) => Code): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const type = values.map((value) => value.type).reduce(joinTypes);
  if (shapes.isScalar(type)) {
    const result = routine.local();
    const code = choose(values.map((value) => local.set(result, cellOf(convert(routine, value, type)))));
    return scalar(type, [code, local.get(result)]);
  }
  const at = routine.temporary(shapes.cells(type));
  return stored(type, at, choose(values.map((value) => convertInto(routine, at, value, type))));
}

/** Whether an expression cannot fail and is cheaper to evaluate unconditionally than a mispredicted branch. */
export const isTrivial = (expr: Expr): boolean =>
  ["literal", "member", "local", "construct"].includes(expr.kind) && partsOf(expr).every(isTrivial);

/** The selections of a table are nested, one level for each arm. */
const maxTableArms = 256;

export function match(expr: Extract<Expr, { kind: "match" }>, scope: Scope): Value {
  const held = hold(scope.routine, evaluate(expr.subject, scope));
  const values = expr.arms.map((arm) => {
    bindArm(arm, held.value, scope);
    return evaluate(arm.body, scope);
  });
  const type = values.map((value) => value.type).reduce(joinTypes);
  const isShort = expr.arms.length <= maxTableArms || !scope.routine.unit.features.shortTables;
  const isTable = isShort && expr.arms.every(({ body, binds }) => isTrivial(body) && !binds.some(Boolean));
  if (!isTable || !scope.routine.unit.shapes.isScalar(type))
    return branches(scope, values, (codes) => [held.before, selectArm(expr.arms, held.value, codes)]);
  const cells = values.map((value) => cellOf(convert(scope.routine, value, type)));
  const chosen = cells.reduceRight((rest, cell, at) => {
    const { caseIndex } = expr.arms[at]!;
    return caseIndex === undefined ? cell : select(cell, rest, i32.eq(tagOf(held.value), i32.const(caseIndex)));
  });
  return scalar(type, [held.before, chosen]);
}

/** Reads a field of a variant. Fails if the current case has no such field. */
export function caseField({ operand, name, type }: Extract<Expr, { kind: "caseField" }>, scope: Scope): Value {
  const { routine } = scope;
  const { before, value } = hold(routine, evaluate(operand, scope));
  if (value.type.kind !== "variant") return after(before, zero(routine, type));
  const arms = value.type.cases.flatMap(({ fields }, caseIndex) => {
    const field = caseParts(routine, value, caseIndex)[fields.findIndex((one) => one.name === name)];
    return field ? [{ caseIndex, field }] : [];
  });
  const fields = arms.map(({ field }) => field);
  return branches(scope, fields, (codes) => [before, selectArm([...arms, {}], value, [...codes, routine.fail()])]);
}

/** Binds an arm's names to the parts of its case. */
export function bindArm(arm: MatchArm<unknown>, subject: Value, scope: Scope): void {
  if (arm.caseIndex === undefined) return;
  // A subject of type `never` has already failed.
  const parts =
    subject.type.kind === "never" ? arm.binds.map(() => subject) : caseParts(scope.routine, subject, arm.caseIndex);
  for (const [position, bound] of arm.binds.entries()) {
    // If the subject is a literal `None`, this arm is unreachable. It still has to be compiled, so bind a dummy value.
    const value = bound && parts[position]?.type.kind === "never" ? zero(scope.routine, bound.type) : parts[position];
    if (bound && value) scope.names.set(bound.id, value.form === "scalar" ? { ...value, repeatable: true } : value);
  }
}

/** Generates code that runs the arm that matches the subject. */
export function selectArm(
  arms: readonly { readonly caseIndex?: number }[],
  subject: Value,
  codes: readonly Code[],
): Code {
  const done = new Label("match");
  const code = arms.map(({ caseIndex }, at) => {
    const body = codes[at] ?? [];
    const last = at === arms.length - 1;
    if (caseIndex === undefined || last) return [body, jump(done)];
    return when(i32.eq(tagOf(subject), i32.const(caseIndex)), [body, jump(done)]);
  });
  return block(done, code);
}
