/**
 * Completes the initialization order once the actions are known. `enabled` and `byzantine.who` may need variables that
 * come later in the usual order, so such an initializer waits for them.
 */
import { isStateRead } from "../model/mentions.ts";
import type { Model, Variable } from "../model/model.ts";
import { allCodeIn, type Code } from "../model/traversal.ts";
import { codeTriedBy } from "../model/tried-code.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";

export function initializationOrderOf(
  context: Context,
  names: Names,
  usual: readonly Variable[],
): Pick<Model, "initializationOrder" | "defersInitializer"> {
  if (context.diagnostics.length > 0) return { initializationOrder: usual };
  const waiting = new Map(usual.map((variable) => [variable, inputsOf(names, variable)]));
  const missingInput = (variable: Variable): Variable | undefined =>
    waiting.get(variable)?.find((input) => waiting.has(input));
  const order: Variable[] = [];
  const deferred: Variable[] = [];
  for (const variable of usual) {
    deferred.push(variable);
    for (;;) {
      const ready = deferred.find((one) => !missingInput(one));
      if (!ready) break;
      deferred.splice(deferred.indexOf(ready), 1);
      waiting.delete(ready);
      order.push(ready);
    }
  }
  if (deferred[0]) reportCycle(context, deferred[0], (variable) => missingInput(variable)!);
  return { initializationOrder: order, defersInitializer: order.some((variable, at) => variable !== usual[at]) };
}

/** The variables that must have a value before `variable` is initialized. */
function inputsOf(names: Names, variable: Variable): readonly Variable[] {
  const inputOf = (code: Code): Variable | undefined => {
    if (code.kind === "read") return code.variable;
    if (code.kind === "assign" && code.place.path.length > 0) return code.place.root.variable;
    // Which messages and steps exist depends on who is Byzantine.
    return isStateRead(code) ? names.hidden.byzantine : undefined;
  };
  const own = allCodeIn(variable.initial.value);
  return [...own, ...codeTriedBy(names, own)].flatMap((code) => inputOf(code) ?? []);
}

function reportCycle(context: Context, start: Variable, next: (variable: Variable) => Variable): void {
  let variable = start;
  for (const seen = new Set<Variable>(); !seen.has(variable); variable = next(variable)) seen.add(variable);
  const what = variable.role === "byzantine" ? "`byzantine.who`" : `the initial value of \`${variable.name}\``;
  const through = next(variable) === variable ? "" : `, through \`${next(variable).name}\``;
  context.report("initial-order", variable.initial.value.span, `${what} depends on itself${through}`, {
    hint: "allow several initial states, and select among them with `initially`",
  });
}
