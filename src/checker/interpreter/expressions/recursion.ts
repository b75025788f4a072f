/** Evaluates calls of recursive definitions. Each call has its own locals. */
import { isStackOverflow } from "../../../base/source/index.ts";
import { type Expr, maxRecursionDepth } from "../../../language/ir/index.ts";
import { fail } from "../states/failure.ts";
import type { Value } from "../values/values.ts";
import { evaluate, Scope } from "./scope.ts";

/** The local that holds the number of active calls. A negative id cannot clash with the model's locals. */
const depthId = -100;

export function recurse(expr: Extract<Expr, { kind: "recurse" }>, scope: Scope): Value {
  const { name, parameters, body } = expr.target();
  const values = expr.arguments.map((argument) => evaluate(argument, scope));
  const depth = expr.group.length > 0 ? 1 : ((scope.locals.get(depthId) as number | undefined) ?? 0) + 1;
  const tooDeep = (how: string): never =>
    fail(
      "recursion-depth",
      `the recursion of ${name} is ${how}`,
      expr.span,
      parameters.map(({ name: text, type }, at) => ({ text, value: values[at]!, type })),
    );
  if (depth > maxRecursionDepth && !scope.universe.model.allowsDeepRecursion)
    tooDeep(`more than ${maxRecursionDepth} calls deep`);
  const locals = new Map(parameters.map(({ id }, at) => [id, values[at]!])).set(depthId, depth);
  try {
    return evaluate(body, new Scope(scope.evaluator, scope.view, { ...scope, locals }));
  } catch (problem) {
    // A deeply nested body can exhaust the stack before the limit.
    if (depth === 1 && isStackOverflow(problem)) tooDeep("too deep for the interpreter's stack");
    throw problem;
  }
}
