/**
 * Reports frozen names under `old` and temporal operators. A name is frozen if its value was read from the state: it
 * keeps that value in other states, so `let t = x in t >= old(t)` would hold for every model.
 */
import { spanText } from "../../../base/source/index.ts";
import { canFail } from "../model/failing.ts";
import { isStateRead } from "../model/mentions.ts";
import type { Action, Define, Expr, Procedure } from "../model/model.ts";
import {
  type Binding,
  bindingsOf,
  calledCode,
  calleeOf,
  comparesWith,
  type OtherStateUse,
  reaches,
  usesInOtherStates,
} from "../model/other-states.ts";
import { bodyOf, type Code, childrenOf, isExpr } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import type { Reporter } from "../program/reporter.ts";
import { shorten } from "./expected.ts";

const isRead = (code: Code): boolean => isStateRead(code) || code.kind === "taken";

/** Whether the value of `expr` depends on the state in which it is evaluated. That of `old(x)` does not. */
export const variesWithState = (expr: Expr): boolean => reaches(expr, isRead, ({ kind }) => kind === "old");

/** Reports the operand of `old(p).x`, which reads the current `x`: a process is only a name, and has no old value. */
export function checkOldProcess(context: Context, operand: Expr): void {
  // A definition may be constant only under some settings or mappings, and a local with `values` may be a `var`.
  const mayVary = (code: Code): boolean =>
    isRead(code) ||
    code.kind === "apply" ||
    code.kind === "recurse" ||
    context.absentFaults.has(code) ||
    (code.kind === "local" && "values" in (context.bindings.get(code.local.id) ?? {}));
  if (operand.type.kind !== "process" || reaches(operand, mayVary)) return;
  const text = shorten(spanText(operand.span));
  context.reportAmbiguity({
    rule: "misleading-text",
    span: operand.span,
    message: `\`old(${text})\` is the same process as \`${text}\`, so its fields have their current values`,
    hint: `read the field inside \`old\`, as in \`old(${text}.field)\`; for its current value, remove \`old\``,
  });
}

/** Checks a complete formula or statement, and the definitions and procedures that it calls. */
export function checkFrozenNames(reporter: Reporter, root: Code): void {
  if (!reaches(root, ({ kind }) => kind === "old" || kind === "temporal")) return;
  const callees = new Set<Define | Procedure>();
  const visit = (code: Code, whole: readonly Code[]): void => {
    const callee = calleeOf(code);
    if (callee) callees.add(callee);
    for (const binding of bindingsOf(code)) {
      if (!variesWithState(binding.value)) continue;
      // The ids of locals are unique, so the whole body can stand for the scope of a statement.
      const scope = calledCode(code) ?? (isExpr(code) ? [code] : whole);
      reportUses(reporter, code, binding, usesInOtherStates(binding.local, scope));
    }
    for (const child of childrenOf(code)) visit(child, whole);
  };
  visit(root, [root]);
  for (const callee of callees) for (const code of bodyOf(callee)) visit(code, bodyOf(callee));
}

export function checkFrozenNamesOfAction(reporter: Reporter, { parameters, guard, bound, body, span }: Action): void {
  checkFrozenNames(reporter, { kind: "pick", binders: parameters, where: guard, body, span });
  if (bound) checkFrozenNames(reporter, bound);
}

/** Reports the most serious of the uses of a frozen name, which `site` binds. */
function reportUses(reporter: Reporter, site: Code, binding: Binding, uses: readonly OtherStateUse[]): void {
  const { kind, local, value } = binding;
  const text = shorten(spanText(value.span));
  const name = site.kind === "match" ? "a name from a pattern" : `\`${local.name}\``;
  const related = [{ span: value.span, message: `${name} gets its value here` }];
  const [first] = uses;
  // The conditions of all other definitions have been substituted (see `condition-arguments.ts`).
  if (first && kind === "argument" && site.kind !== "call" && local.type.kind === "bool") {
    const message = `the condition ${name} is passed through recursion, so \`${wordOf(first)}\` cannot read it in another state`;
    const hint = `pass \`old(${text})\` as another argument, and use that in place of \`old(${local.name})\``;
    reporter.report("frozen-name", first.operand.span, message, { hint, related });
    return;
  }
  const constant = uses.find(({ operand }) => !reaches(operand, isRead));
  if (constant) {
    const { span } = constant.operand;
    const message = `this operand of \`${wordOf(constant)}\` reads the state only through ${name}, which has the same value in every state`;
    const guidance = { hint: howToReadAgain(site, binding, constant), related };
    // A quantifier is the explicit way to keep a value.
    if (kind === "element") reporter.reportAmbiguity({ rule: "frozen-name", span, message, ...guidance });
    else reporter.report("frozen-name", span, message, guidance);
    return;
  }
  // A statement or a pattern plainly names a value, as in `let i = next; y := old(log[i])`.
  if (kind === "element" || site.kind === "match" || !isExpr(site)) return;
  const doubtful = uses.find((use) => !comparesWith(use, value));
  if (!doubtful) return;
  const keep = `to keep the value on purpose, bind it with \`forall ${kind === "let" ? local.name : "value"} in {${text}}:\``;
  const again = howToReadAgain(site, binding, doubtful);
  reporter.reportAmbiguity({
    rule: "frozen-name",
    span: doubtful.operand.span,
    message: `${name} keeps its value here: \`${wordOf(doubtful)}\` does not read \`${text}\` again`,
    // A value such as `log[i]` need not exist in other states.
    hint: canFail(value) ? `${keep}; only if it exists in every state, ${again}` : `${again}; ${keep}`,
    related,
  });
}

const wordOf = ({ operator }: OtherStateUse): string => (operator.kind === "old" ? "old" : operator.operator);

function howToReadAgain(site: Code, { kind, local, value }: Binding, use: OtherStateUse): string {
  const text = shorten(spanText(value.span));
  if (kind === "element" || site.kind === "match") return `read \`${text}\` inside the operand of \`${wordOf(use)}\``;
  if (kind === "let") return `write \`${text}\` in place of \`${local.name}\`, or name it with a \`define\``;
  const callee = calleeOf(site)?.name;
  return use.operator.kind === "old"
    ? `pass \`old(${text})\` to \`${callee}\` as another argument`
    : `pass the whole condition on \`${text}\` to \`${callee}\` as a Bool argument`;
}
