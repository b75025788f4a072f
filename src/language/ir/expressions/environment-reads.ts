/**
 * Lowers queries about the environment: whether a process is up, paused, Byzantine or partitioned, whether a timer is
 * running, which incarnation a process is in, and what the attacker knows.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { comparison, conjunctionOf, domainOf, isIn, literalOf, localOf, negation, readOf } from "../model/builders.ts";
import { canFail } from "../model/failing.ts";
import type { Expr } from "../model/model.ts";
import { bool, integer, type ProcessKind, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { readGhost, type Scope } from "../names/scope.ts";
import type { FaultKind } from "../program/settings.ts";
import { Deduction } from "./deduction.ts";
import { expression, mismatchKind, wrongCount } from "./expected.ts";
import { isFailedLink } from "./partitions.ts";

/** Records a query about `fault`, and returns the model's hidden variables. */
function queryFault(context: Context, { usage }: Scope, fault: FaultKind): Names["hidden"] {
  const { faults, hidden } = context.root!;
  if (usage && faults.has(fault)) usage.faults = true;
  return hidden;
}

/** The answer to a query about a fault that cannot occur. */
function withoutFault(context: Context, fault: FaultKind, value: boolean, span: Span): Expr {
  const answer = literalOf(value, span);
  context.absentFaults.set(answer, fault);
  return answer;
}

/** Records that `answer` is the result of the query `name` about `subjects`, or without them, about any process. */
function asked(context: Context, name: string, subjects: readonly Expr[] | undefined, answer: Expr): Expr {
  // A generic definition is lowered once for each type of argument.
  const earlier = context.faultQueries.get(answer.span)?.about ?? [];
  const about = subjects && [...earlier, ...subjects.flatMap(({ type }) => processesIn(type))];
  context.faultQueries.set(answer.span, { name, about });
  return answer;
}

const processesIn = (type: Type): readonly ProcessKind[] =>
  type.kind === "process" ? type.kinds : "item" in type ? processesIn(type.item) : [];

/** Whether `process` is up, paused or Byzantine. This is a constant if no fault can change it. */
export const membership: typeof membershipTest = (context, scope, what, process, span) =>
  asked(context, what, [process], membershipTest(context, scope, what, process, span));

function membershipTest(
  context: Context,
  scope: Scope,
  what: "up" | "paused" | "byzantine",
  process: Expr,
  span: Span,
): Expr {
  const fault = ({ up: "crash", paused: "pause", byzantine: "byzantine" } as const)[what];
  const hidden = queryFault(context, scope, fault);
  if (what === "byzantine") {
    if (!hidden.byzantine) return afterEvaluating(context, [process], withoutFault(context, what, false, span));
    return isIn(process, readOf(hidden.byzantine, undefined, span), span);
  }
  const table = what === "up" ? hidden.up : hidden.paused;
  const usual = withoutFault(context, fault, what === "up", span);
  const kinds = process.type.kind === "process" ? process.type.kinds : [];
  const answer = (kind: ProcessKind): Expr => {
    const variable = table.get(kind);
    return variable ? readOf(variable, process, span) : usual;
  };
  const [only] = kinds;
  if (only && kinds.length === 1) return table.has(only) ? answer(only) : afterEvaluating(context, [process], usual);
  // The process may be of several types, so dispatch on its actual type.
  return kinds.reduceRight<Expr>((otherwise, kind) => {
    const condition = isIn(process, domainOf({ kind: "process", kinds: [kind] }, span), span);
    return { kind: "if", condition, then: answer(kind), otherwise, type: bool, span };
  }, usual);
}

/** `incarnation(p)`: the number that a request of p would carry now. It is 0 if no crash drops replies to p. */
export function incarnation(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr {
  const { span } = node;
  const [only, more] = node.arguments;
  if (!only || more) return wrongCount(context, node, "incarnation(process)");
  if (scope.usage) scope.usage.inFlight = true;
  if (!scope.inFlight)
    context.report("in-flight-read", span, "`incarnation` can be used only in properties", {
      hint: "to number the restarts of a process, increase a durable field in `on restart`",
    });
  const process = expression(context, scope, only);
  if (process.type.kind === "never") return process;
  if (process.type.kind !== "process") {
    mismatchKind(context, process, "a process");
    return context.poison(span);
  }
  queryFault(context, scope, "crash");
  const { incarnations } = queryFault(context, scope, "restart");
  // The type has no upper bound, so that it holds for every capacity.
  const type = integer(0, Infinity);
  const number = process.type.kinds.reduceRight<Expr>(
    (otherwise, kind) => {
      const variable = incarnations.get(kind);
      if (!variable) return otherwise;
      const condition = isIn(process, domainOf({ kind: "process", kinds: [kind] }, span), span);
      return { kind: "if", condition, then: readOf(variable, process, span), otherwise, type, span };
    },
    literalOf(0, span),
  );
  return asked(context, "incarnation", [process], afterEvaluating(context, [process], number));
}

/** `result`, unless evaluating one of `operands` is a model error. */
const afterEvaluating = (context: Context, operands: readonly (Expr | undefined)[], result: Expr): Expr =>
  operands.reduceRight<Expr>((body, value) => {
    if (!value || !canFail(value)) return body;
    return { kind: "letIn", local: context.local("p", value.type), value, body, type: body.type, span: body.span };
  }, result);

/**
 * `correct(p)`, which means not Byzantine. With crashes it would mean staying up forever, which is not a state
 * predicate, so it is an error.
 */
export function correct(context: Context, scope: Scope, process: Expr, span: Span): Expr {
  if (scope.names.hidden.crashes) {
    context.report(
      "correct-under-crashes",
      span,
      "`correct` is not a state formula when processes can crash, because it means staying up forever",
      {
        hint: "use `up(p)` for the current state, or `◇ □ up(p)` in a property",
      },
    );
  }
  return negation(membership(context, scope, "byzantine", process, span), span);
}

/**
 * `partitioned()`: a partition exists. `partitioned(p)`: it separates p from some process. `partitioned(p, q)`: it separates p from
 * q. A collection or an option stands for any of its processes.
 */
export function partitioned(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr {
  const [first, second] = node.arguments.map((argument) => expression(context, scope, argument));
  reportExtraArguments(context, node, 2);
  for (const argument of [first, second]) if (argument) checkIsProcess(context, argument);
  const answer = partitionTest(context, scope, first, second, node.span);
  return asked(context, "partitioned", first && second && [first, second], answer);
}

function partitionTest(
  context: Context,
  scope: Scope,
  first: Expr | undefined,
  second: Expr | undefined,
  span: Span,
): Expr {
  const { side } = queryFault(context, scope, "partition");
  if (!side) return afterEvaluating(context, [first, second], withoutFault(context, "partition", false, span));
  const cutOff = readOf(side.variable, undefined, span);
  const none: Expr = { kind: "set", items: [], type: side.variable.type, span };
  const isPartitioned = comparison("!=", cutOff, none, span);
  if (!first) return isPartitioned;
  const of = domainOf(side.of, span);
  return someProcess(context, first, span, (one) => {
    if (side.isPartial)
      return someProcess(context, second ?? of, span, (other) => isFailedLink(side, one, other, span));
    if (!second) return conjunctionOf([isPartitioned, isIn(one, of, span)], span);
    return someProcess(context, second, span, (other) => {
      const apart = comparison("!=", isIn(one, cutOff, span), isIn(other, cutOff, span), span);
      return conjunctionOf([isIn(one, of, span), isIn(other, of, span), apart], span);
    });
  });
}

/** Whether `test` holds for `value` if it is a process, and otherwise for some process in it. */
function someProcess(context: Context, value: Expr, span: Span, test: (process: Expr) => Expr): Expr {
  const { type } = value;
  if (type.kind === "process") return test(value);
  if (!("item" in type)) return type.kind === "never" ? value : literalOf(false, span);
  const local = context.local("p", type.item);
  const body = someProcess(context, localOf(local, value.span), span, test);
  if (type.kind !== "option")
    return { kind: "quantifier", quantifier: "exists", binders: [{ local, domain: value }], body, type: bool, span };
  const arms = [
    { caseIndex: 1, binds: [local], body },
    { binds: [], body: literalOf(false, span) },
  ];
  return { kind: "match", subject: value, arms, type: bool, span };
}

function checkIsProcess(context: Context, { type, span }: Expr): void {
  let inner = type;
  while ("item" in inner) inner = inner.item;
  if (inner.kind === "process" || inner.kind === "never") return;
  context.reportAmbiguity({
    rule: "type-mismatch",
    span,
    message: "this is not a process, so `partitioned` is always false",
    hint: "pass a process or a set of processes",
  });
}

function reportExtraArguments(context: Context, node: Extract<Expression, { kind: "call" }>, max: number): void {
  for (const { span } of node.arguments.slice(max))
    context.reportAmbiguity({
      rule: "argument-count",
      span,
      message: "this argument is ignored",
      hint: "remove it, or pass it in a call of its own",
    });
}

/** `known(e)`: the attacker can derive the value. False if the attacker is turned off. */
export function isKnown(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr {
  const { span } = node;
  const [only, more] = node.arguments;
  if (!only || more) return wrongCount(context, node, "known(value)");
  if (!scope.names.faults.has("attacker")) context.report("attacker", span, "`known` needs a `fault attacker`");
  readGhost(context, scope, span, "`known` counts as a ghost");
  const value = expression(context, scope, only);
  const { attacker } = queryFault(context, scope, "attacker");
  return attacker ? new Deduction(context, attacker.knowledge, span).canDerive(value) : literalOf(false, span);
}

/** `running(t)`: the timer is started and has not reached 0. `expired(t)`: it has reached 0. */
export function timerState(
  state: "running" | "expired",
): (context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>) => Expr {
  return (context, scope, node) => {
    const [only] = node.arguments;
    reportExtraArguments(context, node, 1);
    const timer = only && expression(context, scope, only);
    if (timer?.kind !== "read" || timer.variable.role !== "timer") {
      if (timer?.type.kind !== "never")
        context.report("type-mismatch", only?.span ?? node.span, `the argument of \`${state}\` must be a timer`, {
          expected: "a field declared `timer`",
        });
      return timer ? context.poison(node.span, timer) : context.poison(node.span);
    }
    return timerIs(timer, state, node.span);
  };
}

export function timerIs(timer: Expr, state: "running" | "expired", span: Span): Expr {
  const item = timer.type.kind === "option" ? timer.type.item : bool;
  const started: Expr = { kind: "is", operand: timer, caseIndex: 1, type: bool, span };
  const left: Expr = { kind: "valueOf", option: timer, type: item, span };
  const compared: Expr = {
    kind: "compare",
    operator: state === "running" ? ">" : "=",
    left,
    right: literalOf(0, span),
    type: bool,
    span,
  };
  return conjunctionOf([started, compared], span);
}
