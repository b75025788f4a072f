/**
 * Builds the environment's actions: crash, restart, pause, partition, loss, duplication, disconnect and clock ticks.
 * They are ordinary IR actions on the hidden variables.
 */
import type { Span } from "../../../base/source/index.ts";
import {
  type ActionDraft,
  assignment,
  type Condition,
  comparison,
  domainOf,
  draft,
  literalOf,
  localOf,
  negation,
  plus,
  readOf,
  self,
} from "../model/builders.ts";
import { readsState } from "../model/mentions.ts";
import type { Expr, Stmt, Variable } from "../model/model.ts";
import { bool, integer, type ProcessKind, type ProcessType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { disconnect } from "./disconnect.ts";
import { countingFirstDuplicates } from "./duplicates.ts";
import type { FaultPlan } from "./environment.ts";
import { partitionActions } from "./partition-actions.ts";
import { nextIncarnation } from "./replies.ts";
import { ticks } from "./ticks.ts";

/** The condition that the fault's budget is not exhausted, and the statement that counts one use. */
function budget(context: Context, plan: FaultPlan): { conditions: Condition[]; uses: Stmt[] } {
  const { used, total, span } = plan;
  if (!used || total === undefined) return { conditions: [], uses: [] };
  const count = readOf(used, undefined, span);
  return {
    conditions: [
      {
        condition: comparison("<", count, literalOf(total, span, context.sizes?.faults.get(plan.kind)?.total), span),
        blocked: `${plan.kind} has already occurred ${total === 1 ? "once" : `${total} times`}, which is its limit`,
      },
    ],
    uses: [assignment(used, undefined, plus(count, literalOf(1, span), span), span)],
  };
}

/** The condition that fewer than `atOnce` affected processes have the value `marked` in `table`. */
function concurrencyLimit(
  context: Context,
  plan: FaultPlan,
  table: ReadonlyMap<ProcessKind, Variable>,
  marked: boolean,
): Condition[] {
  const { atOnce, span } = plan;
  if (atOnce === undefined) return [];
  const counts = plan.of.kinds.map((kind): Expr => {
    const of: ProcessType = { kind: "process", kinds: [kind] };
    const local = context.local("p", of);
    const variable = table.get(kind);
    const read = variable ? readOf(variable, localOf(local, span), span) : literalOf(!marked, span);
    const where = marked ? read : negation(read, span);
    return {
      kind: "aggregate",
      operator: "count",
      binders: [{ local, domain: domainOf(of, span) }],
      where,
      type: integer(0, kind.members.length),
      span,
    };
  });
  const total = counts.reduce((sum, count) => plus(sum, count, span));
  return [
    {
      condition: comparison("<", total, literalOf(atOnce, span, context.sizes?.faults.get(plan.kind)?.atOnce), span),
      blocked: `${plan.kind} is limited to ${atOnce} at a time`,
    },
  ];
}

const is = (
  table: ReadonlyMap<ProcessKind, Variable>,
  kind: ProcessKind,
  wanted: boolean,
  span: Span,
  blocked: string,
): Condition[] => {
  const variable = table.get(kind);
  if (!variable) return [];
  const read = readOf(variable, self(kind, span), span);
  return [{ condition: wanted ? read : negation(read, span), blocked }];
};

const honest = (names: Names, kind: ProcessKind, span: Span): Condition[] => {
  const { byzantine } = names.hidden;
  if (!byzantine) return [];
  const among: Expr = {
    kind: "setOperation",
    operator: "notin",
    left: self(kind, span),
    right: readOf(byzantine, undefined, span),
    type: bool,
    span,
  };
  return [{ condition: among, blocked: "it is Byzantine" }];
};

const targeted = ({ targets, span }: FaultPlan, kind: ProcessKind): Condition[] =>
  targets ? [{ condition: targets.includes(self(kind, span)), blocked: "the fault's `who` does not list it" }] : [];

/** The preconditions of every step of a process: it is up, not paused and not Byzantine. */
export function processConditions(names: Names, kind: ProcessKind, span: Span): Condition[] {
  const { up, paused } = names.hidden;
  return [
    ...is(up, kind, true, span, "it is down"),
    ...is(paused, kind, false, span, "it is paused"),
    ...honest(names, kind, span),
  ];
}

/** Resets volatile fields, timers and tasks to their initial values. While a process is down, these timers are stopped. */
function resets(
  context: Context,
  kind: ProcessKind,
  variables: readonly Variable[],
  span: Span,
  { staysDown = false } = {},
): Stmt[] {
  const volatile = variables.filter((variable) => variable.process === kind && variable.storage === "volatile");
  const owner = self(kind, span);
  return volatile.flatMap((variable): Stmt | Stmt[] => {
    if (staysDown && variable.role === "timer")
      return assignment(
        variable,
        owner,
        { kind: "construct", caseIndex: 0, arguments: [], type: variable.type, span },
        span,
      );
    const { mode, value } = variable.initial;
    if (mode === "value") return assignment(variable, owner, value, span);
    const local = context.local(variable.name, variable.type);
    const pick: Stmt = {
      kind: "pick",
      binders: [{ local, domain: value }],
      body: [assignment(variable, owner, localOf(local, span), span)],
      span,
    };
    return readsState(value) ? [hasInitialValue(variable), pick] : pick;
  });
}

/** Asserts that the set of initial values of `variable` is not empty, which would rule out the crash or the restart. */
function hasInitialValue({ name, span, initial: { value } }: Variable): Stmt {
  const none: Expr = { kind: "set", items: [], type: value.type, span };
  return {
    kind: "assert",
    condition: comparison("!=", value, none, span),
    why: `\`${name}\` cannot be reset, because its set of initial values is empty`,
    span,
  };
}

interface EnvironmentParts {
  readonly names: Names;
  /** In initialization order. */
  readonly variables: readonly Variable[];
  readonly plans: readonly FaultPlan[];
  /** The body of `on restart` for each process type. */
  readonly restarts: ReadonlyMap<ProcessKind, readonly Stmt[]>;
  /** Whether a `fair` declaration names this step, of this process type. */
  readonly isFair: (step: "restart" | "heal", kind?: ProcessKind) => boolean;
  readonly hasUrgent: boolean;
}

export function environmentActions(context: Context, parts: EnvironmentParts): ActionDraft[] {
  const actions = parts.plans.flatMap((plan) => faultActions(context, parts, plan));
  const tick = ticks(context, parts);
  return tick ? [...tick, ...actions] : actions;
}

function faultActions(context: Context, parts: EnvironmentParts, plan: FaultPlan): ActionDraft[] {
  const { span } = plan;
  const { conditions, uses } = budget(context, plan);
  const { hidden } = parts.names;
  switch (plan.kind) {
    case "crash":
      return plan.of.kinds.flatMap((kind) => crash(context, parts, plan, kind));
    case "restart":
      // A crash and the restart in a single step.
      return plan.of.kinds.map((kind) =>
        draft("restart", "restart", span, {
          process: kind,
          conditions: [
            ...is(hidden.up, kind, true, span, "it is down"),
            ...honest(parts.names, kind, span),
            ...conditions,
            ...targeted(plan, kind),
          ],
          body: [
            ...uses,
            ...clearPaused(hidden.paused, kind, span),
            ...(plan.dropping ? nextIncarnation(context, parts.names, kind) : []),
            ...resets(context, kind, parts.variables, span),
            ...(parts.restarts.get(kind) ?? []),
          ],
        }),
      );
    case "pause":
      return plan.of.kinds.flatMap((kind) => {
        const paused = hidden.paused.get(kind);
        if (!paused) return [];
        const set = (value: boolean) => assignment(paused, self(kind, span), literalOf(value, span), span);
        return [
          draft("pause", "pause", span, {
            process: kind,
            conditions: [
              ...is(hidden.paused, kind, false, span, "it is paused"),
              ...is(hidden.up, kind, true, span, "it is down"),
              ...honest(parts.names, kind, span),
              ...concurrencyLimit(context, plan, hidden.paused, true),
              ...conditions,
              ...targeted(plan, kind),
            ],
            body: [...uses, set(true)],
          }),
          draft("resume", "resume", span, {
            process: kind,
            conditions: is(hidden.paused, kind, true, span, "it is not paused"),
            body: [set(false)],
          }),
        ];
      });
    case "partition":
      return partitionActions(context, hidden.side!, plan, conditions, uses, parts.isFair("heal"));
    case "disconnect":
      return disconnect(context, parts.names, plan, conditions, uses);
    case "loss":
    case "duplication":
      return [
        draft(plan.kind === "loss" ? "lose" : "duplicate", plan.kind, span, {
          affectedMessages: plan.messages,
          conditions,
          body: uses,
          ...(plan.used && plan.total === undefined && countingFirstDuplicates(plan.used, span)),
        }),
      ];
    case "drift":
    case "byzantine":
      return []; // Drift is a variant of `tick`, and Byzantine processes act only through forged messages.
  }
}

/** Clears the paused flag of a process that crashes. */
function clearPaused(paused: ReadonlyMap<ProcessKind, Variable>, kind: ProcessKind, span: Span): Stmt[] {
  const variable = paused.get(kind);
  return variable ? [assignment(variable, self(kind, span), literalOf(false, span), span)] : [];
}

function crash(context: Context, parts: EnvironmentParts, plan: FaultPlan, kind: ProcessKind): ActionDraft[] {
  const { span } = plan;
  const { up, paused } = parts.names.hidden;
  const variable = up.get(kind);
  if (!variable) return [];
  const { conditions, uses } = budget(context, plan);
  const set = (value: boolean) => assignment(variable, self(kind, span), literalOf(value, span), span);
  const down = draft("crash", "crash", span, {
    process: kind,
    conditions: [
      ...is(up, kind, true, span, "it is down"),
      ...honest(parts.names, kind, span),
      ...concurrencyLimit(context, plan, up, false),
      ...conditions,
      ...targeted(plan, kind),
    ],
    body: [
      ...uses,
      set(false),
      ...clearPaused(paused, kind, span),
      ...(plan.dropping ? nextIncarnation(context, parts.names, kind) : []),
      ...resets(context, kind, parts.variables, span, { staysDown: true }),
    ],
  });
  if (!plan.restarts) return [down];
  const back = draft("restart", "restart", span, {
    process: kind,
    fair: parts.isFair("restart", kind),
    repairs: true,
    conditions: is(up, kind, false, span, "it is up"),
    body: [set(true), ...resets(context, kind, parts.variables, span), ...(parts.restarts.get(kind) ?? [])],
  });
  return [down, back];
}
