/**
 * Executes statements in order on a branch's copy of the state. Execution is deterministic, because the branch's
 * `choices` resolve each choice (see `choices.ts`). The result says how the statements ended. A model error or failed
 * assertion is thrown.
 */
import { type Set as ImmutableSet, List } from "immutable";
import { spanText } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import {
  describeLoop,
  type Expr,
  enumerates,
  outerLocalsSetBy,
  type Place,
  proofOfLoop,
  type Stmt,
} from "../../../language/ir/index.ts";
import { assignments, bind } from "../expressions/bind.ts";
import { storedValue } from "../expressions/checked.ts";
import { contributingValues } from "../expressions/contributing-values.ts";
import { matchArm } from "../expressions/match.ts";
import { change } from "../expressions/paths.ts";
import { evaluate, holds, type Scope } from "../expressions/scope.ts";
import { ModelFailure } from "../states/failure.ts";
import { discard, send } from "../states/network.ts";
import type { Branch, Flow } from "../states/state.ts";
import type { CaseValue, Value } from "../values/values.ts";
import { checkCommutes } from "./commute.ts";

/** Runs statements. `scope.view` must be `branch`, so that expressions see earlier assignments. */
export function execute(statements: readonly Stmt[], scope: Scope, branch: Branch): Flow {
  for (const statement of statements) {
    const flow = scope.evaluator.symbolic?.execute(statement, scope, branch) ?? executeOne(statement, scope, branch);
    if (flow !== "next") return flow;
  }
  return "next";
}

function executeOne(statement: Stmt, scope: Scope, branch: Branch): Flow {
  scope.evaluator.observer?.executed(statement);
  scope.evaluator.onExecute?.(statement, scope);
  switch (statement.kind) {
    case "assign":
      assign(
        statement.place,
        storedOnce(statement.value, spanText(statement.place.span), scope, branch),
        scope,
        branch,
      );
      return "next";
    case "let":
      scope.locals.set(statement.local.id, storedOnce(statement.value, statement.local.name, scope, branch));
      return "next";
    case "setLocal": {
      const { local, path } = statement;
      const value = storedOnce(
        statement.value,
        path.length === 0 ? local.name : `a part of ${local.name}`,
        scope,
        branch,
      );
      scope.locals.set(local.id, change(scope.locals.get(local.id)!, local.type, path, value, scope));
      return "next";
    }
    case "if":
      return execute(
        once(holds, statement.condition, scope, branch) ? statement.then : statement.otherwise,
        scope,
        branch,
      );
    case "match":
      return execute(
        matchArm(statement.arms, once(evaluate, statement.subject, scope, branch) as CaseValue, scope),
        scope,
        branch,
      );
    case "for":
      return repeat(statement, scope, branch);
    case "pick":
      return pick(statement, scope, branch);
    case "send":
      return sendAll(statement, scope, branch);
    case "discard":
      discard(branch, statement.network, evaluate(statement.from, scope), evaluate(statement.to, scope));
      return "next";
    case "require":
      if (once(holds, statement.condition, scope, branch)) return "next";
      if (statement.cuts) {
        branch.exhausted = statement.condition;
        return "cut";
      }
      branch.blocked = { reason: `${spanText(statement.condition.span)} is false`, span: statement.condition.span };
      return "blocked";
    case "assert":
      if (once(holds, statement.condition, scope, branch)) return "next";
      throw new ModelFailure({
        kind: "assertion",
        rule: "assertion",
        message: statement.why,
        loopInvariant: statement.checksLoopInvariant,
        span: statement.span,
        values: contributingValues(statement.condition, scope),
      });
    case "call": {
      const values = statement.arguments.map((argument) => once(evaluate, argument, scope, branch));
      for (const [at, { id }] of statement.procedure.parameters.entries()) scope.locals.set(id, values[at]!);
      const flow = execute(statement.procedure.body, scope, branch);
      return flow === "leave" ? "next" : flow;
    }
    case "leave":
      return "leave";
    default:
      return unreachable(statement);
  }
}

function assign({ root, path }: Place, value: Value, scope: Scope, branch: Branch): void {
  const owner = root.owner && (evaluate(root.owner, scope) as string);
  const slot = scope.universe.slot(root.variable, owner);
  branch.slots[slot] = path.length === 0 ? value : change(branch.slots[slot]!, root.variable.type, path, value, scope);
}

function repeat(statement: Extract<Stmt, { kind: "for" }>, scope: Scope, branch: Branch): Flow {
  const { binders } = statement;
  const rows = assignments(binders, statement.where, scope);
  const run = (order: readonly (readonly Value[])[], copy: Branch, inner: Scope): Flow => {
    for (const row of order) {
      bind(binders, row, inner);
      const flow = execute(statement.body, inner, copy);
      if (flow !== "next") return flow;
    }
    return "next";
  };
  const proof = proofOfLoop(statement, scope.universe.model);
  if (proof !== "text" && rows.length > 1 && branch.choices.fresh && !scope.evaluator.symbolic) {
    const { span } = statement;
    const locals = outerLocalsSetBy(statement.body);
    checkCommutes({ rows, run, proof, locals, what: describeLoop(statement), span }, scope, branch);
  }
  return run(rows, branch, scope);
}

/** In `let quorums = {…}; pick q in quorums`, the later branches reuse the set that the first has computed. */
function once<Result>(compute: (expr: Expr, scope: Scope) => Result, expr: Expr, scope: Scope, branch: Branch): Result {
  const { onExecute, symbolic } = scope.evaluator;
  return onExecute || symbolic || !enumerates(expr)
    ? compute(expr, scope)
    : branch.choices.among(() => [compute(expr, scope)])!;
}

const storedOnce = (expr: Expr, target: string, scope: Scope, branch: Branch): Value =>
  once(() => storedValue(expr, target, scope), expr, scope, branch);

function pick(statement: Extract<Stmt, { kind: "pick" }>, scope: Scope, branch: Branch): Flow {
  const { binders } = statement;
  const row = branch.choices.among(() => {
    const rows = assignments(binders, statement.where, scope);
    const { observer, isTrial } = scope.evaluator;
    if (rows.length > 0 && !isTrial) observer?.chosen?.(statement, rows.length);
    return rows;
  });
  if (!row) {
    const names = binders.map(({ local }) => local.name).join(", ");
    branch.blocked = { reason: `nothing to pick for ${names}`, span: statement.span };
    return "blocked";
  }
  bind(binders, row, scope);
  for (const { local } of binders)
    branch.picks.push({ name: local.name, value: scope.locals.get(local.id)!, type: local.type });
  return execute(statement.body, scope, branch);
}

function sendAll(statement: Extract<Stmt, { kind: "send" }>, scope: Scope, branch: Branch): Flow {
  const { message } = statement;
  const fields = statement.fields.map((field, at) => {
    const target = `${message.name}.${message.fields[at]!.name}`;
    return storedValue(field, target, scope);
  });
  const from = evaluate(statement.from, scope) as string;
  const to = storedValue(statement.to, `the receiver of ${message.name}`, scope);
  const receivers = (
    typeof to === "string" ? [to] : scope.universe.order.items(to as ImmutableSet<Value>)
  ) as readonly string[];
  scope.evaluator.observer?.sending?.(message, from, receivers);
  return send(scope.universe, branch, message, from, receivers, List(fields), statement.span);
}
