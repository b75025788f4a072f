/**
 * Builds the actions that advance time. `tick` decrements every running timer, and `drift` is a tick that some
 * processes miss.
 *
 * Only the differences between clocks matter. Slow clocks can produce any difference with small numbers, and never make
 * a timer skip past an urgent action.
 */
import type { Span } from "../../../base/source/index.ts";
import { timerIs } from "../expressions/environment-reads.ts";
import {
  type ActionDraft,
  assignment,
  type Condition,
  comparison,
  conjunctionOf,
  countOf,
  domainOf,
  draft,
  isIn,
  literalOf,
  localOf,
  negation,
  plus,
  readOf,
  setType,
} from "../model/builders.ts";
import type { Binder, Expr, Stmt, Variable } from "../model/model.ts";
import { bool, integer, type ProcessType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import type { FaultPlan } from "./environment.ts";

interface Timer {
  readonly variable: Variable;
  /** The set of Byzantine processes, whose timers never run. Absent if theirs are stopped anyway. */
  readonly frozen: Variable | undefined;
}

interface TimedParts {
  readonly names: Names;
  readonly variables: readonly Variable[];
  readonly plans: readonly FaultPlan[];
  readonly hasUrgent: boolean;
}

/** The `tick` action, and `drift` if that fault is enabled. Undefined if the model has no timers. */
export function ticks(context: Context, parts: TimedParts): ActionDraft[] | undefined {
  const timers = parts.variables
    .filter((variable) => variable.role === "timer")
    .map((variable) => timerOf(variable, parts.names));
  const [first] = timers;
  if (!first) return undefined;
  const { span } = first.variable;
  const waits: Condition[] = parts.hasUrgent
    ? [{ condition: negation({ kind: "urgent", type: bool, span }, span), blocked: "an urgent action must run first" }]
    : [];
  const some = anyTimerRunning(context, timers, undefined, span);
  const tick = draft("tick", "tick", span, {
    conditions: [{ condition: some, blocked: "no timer is running" }, ...waits],
    body: countDown(context, timers, undefined, span),
  });
  const plan = parts.plans.find((candidate) => candidate.kind === "drift");
  return plan ? [tick, drift(context, timers, plan, waits)] : [tick];
}

function timerOf(variable: Variable, { hidden: { byzantine } }: Names): Timer {
  const { value } = variable.initial;
  const startsStopped = value.kind === "construct" && value.caseIndex === 0;
  return { variable, frozen: startsStopped ? undefined : byzantine };
}

function isCounting(timer: Variable, frozen: Timer["frozen"], owner: Expr, span: Span): Expr {
  const runs = timerIs(readOf(timer, owner, span), "running", span);
  return frozen
    ? conjunctionOf([runs, negation(isIn(owner, readOf(frozen, undefined, span), span), span)], span)
    : runs;
}

/** ∃ p: p has a running timer. If `among` is given, p ranges only over that set. */
function anyTimerRunning(context: Context, timers: readonly Timer[], among: Expr | undefined, span: Span): Expr {
  const operands = timers.flatMap(({ variable: timer, frozen }): Expr[] => {
    if (!timer.process) return [];
    const of: ProcessType = { kind: "process", kinds: [timer.process] };
    const local = context.local("p", of);
    const runs = isCounting(timer, frozen, localOf(local, span), span);
    const inside = among && isIn(localOf(local, span), among, span);
    const body: Expr = inside ? { kind: "logic", operator: "and", operands: [inside, runs], type: bool, span } : runs;
    return [
      {
        kind: "quantifier",
        quantifier: "exists",
        binders: [{ local, domain: domainOf(of, span) }],
        body,
        type: bool,
        span,
      },
    ];
  });
  return { kind: "logic", operator: "or", operands, type: bool, span };
}

function countDown(context: Context, timers: readonly Timer[], except: Expr | undefined, span: Span): Stmt[] {
  return timers.flatMap(({ variable: timer, frozen }): Stmt[] => {
    if (!timer.process) return [];
    const of: ProcessType = { kind: "process", kinds: [timer.process] };
    const local = context.local("p", of);
    const owner = localOf(local, span);
    const read = readOf(timer, owner, span);
    const item = timer.type.kind === "option" ? timer.type.item : integer(0, 0);
    const left: Expr = { kind: "valueOf", option: read, type: item, span };
    const less: Expr = { kind: "arithmetic", operator: "-", left, right: literalOf(1, span), type: item, span };
    const next: Expr = { kind: "construct", caseIndex: 1, arguments: [less], type: timer.type, span };
    const where: Expr | undefined = except && {
      kind: "setOperation",
      operator: "notin",
      left: owner,
      right: except,
      type: bool,
      span,
    };
    const body: Stmt[] = [
      {
        kind: "if",
        condition: isCounting(timer, frozen, owner, span),
        then: [assignment(timer, owner, next, span)],
        otherwise: [],
        span,
      },
    ];
    return [{ kind: "for", binders: [{ local, domain: domainOf(of, span) }], where, body, unordered: false, span }];
  });
}

/**
 * A tick that the processes in `who` miss, so that their clocks fall behind. Each of them must have a running timer.
 */
function drift(context: Context, timers: readonly Timer[], plan: FaultPlan, waits: readonly Condition[]): ActionDraft {
  const { span, used, total } = plan;
  const sizes = context.sizes?.faults.get(plan.kind);
  const type = setType(plan.of);
  const candidate = context.local("who", type);
  const chosen = localOf(candidate, span);
  const subsets: Expr = {
    kind: "builtin",
    name: "subsets",
    arguments: [domainOf(plan.of, span)],
    type: { kind: "set", item: type },
    span,
  };
  const nonEmpty = comparison(">=", countOf(chosen, span), literalOf(1, span), span);
  const limits: Expr[] = [nonEmpty];
  if (plan.atOnce !== undefined)
    limits.push(comparison("<=", countOf(chosen, span), literalOf(plan.atOnce, span, sizes?.atOnce), span));
  if (used && total !== undefined)
    limits.push(
      comparison(
        "<=",
        plus(readOf(used, undefined, span), countOf(chosen, span), span),
        literalOf(total, span, sizes?.total),
        span,
      ),
    );
  const member = context.local("p", plan.of);
  const one: Expr = { kind: "set", items: [localOf(member, span)], type, span };
  const isTarget = plan.targets ? [plan.targets.includes(localOf(member, span))] : [];
  limits.push({
    kind: "quantifier",
    quantifier: "forall",
    binders: [{ local: member, domain: chosen }],
    body: conjunctionOf([...isTarget, anyTimerRunning(context, timers, one, span)], span),
    type: bool,
    span,
  });
  const possible: Expr = {
    kind: "setOf",
    value: chosen,
    binders: [{ local: candidate, domain: subsets }],
    where: { kind: "logic", operator: "and", operands: limits, type: bool, span },
    type: { kind: "set", item: type },
    span,
  };
  const who: Binder = { local: context.local("who", type), domain: possible };
  const late = localOf(who.local, span);
  const uses = used
    ? [assignment(used, undefined, plus(readOf(used, undefined, span), countOf(late, span), span), span)]
    : [];
  return draft("drift", "drift", span, {
    parameters: [who],
    conditions: waits,
    body: [...uses, ...countDown(context, timers, late, span)],
  });
}
