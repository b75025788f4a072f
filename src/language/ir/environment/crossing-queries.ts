/**
 * Finds where a process uses `sent` to see across a partition. That is harmless if a step only waits for the message and
 * all partitions end, because they would merely delay the step, which is possible anyway unless it is urgent or
 * `enabled` asks about it.
 */
import { Influences, type Query } from "../byzantine/influence.ts";
import { testedActionsOf } from "../byzantine/queries.ts";
import { canSeparate } from "../expressions/partitions.ts";
import type { Action, Expr, Model } from "../model/model.ts";
import { expressionsOf } from "../model/parts.ts";
import {
  allCodeIn,
  type Code,
  type CodeHolder,
  calledBodyOf,
  childrenOf,
  codeOf,
  isExpr,
  observesOnly,
} from "../model/traversal.ts";
import type { ProcessKind } from "../model/types.ts";
import type { FaultPlan } from "./environment.ts";
import { testsSender } from "./partition-tests.ts";

/** Whether partitions are limited and `heal` is fair. If it is so only in a group, they still need not end. */
export const isMeantToEnd = ({ actions }: Model, { total }: FaultPlan): boolean =>
  total !== undefined && actions.some(({ kind, fair }) => kind === "heal" && fair);

/** The queries that see across the partition. If it `isTemporary`, those that only wait are left out. */
export function crossingQueries(
  model: Model,
  { of }: FaultPlan,
  isTemporary: boolean,
): readonly { readonly action: Action; readonly query: Query }[] {
  const tested = testedActionsOf(model);
  const find = (roots: readonly Code[], receiver: ProcessKind, conditions: CodeHolder): readonly Query[] => [
    ...roots.flatMap((statement) =>
      isExpr(statement) || observesOnly(statement)
        ? []
        : find([...childrenOf(statement), ...calledBodyOf(statement)], receiver, [
            conditions,
            expressionsOf(statement),
          ]),
    ),
    ...allCodeIn(roots.filter(isExpr)).flatMap((code): readonly Query[] => {
      if (code.kind !== "sent" || code.inFlight || code.from?.kind === "self") return [];
      return canSeparate(of, code.message, receiver) && !testsSender(conditions, code) ? [code] : [];
    }),
  ];
  return model.actions.flatMap((action) => {
    const { process, parameters, guard, body, urgent, rounds = [] } = action;
    const mayWait = guard && isTemporary && !urgent && !tested.has(action);
    const conditions = [parameters, guard, body.filter(({ kind }) => kind === "require")];
    return [
      ...rounds.flatMap((handler) => find(codeOf(handler), handler.process, handler.guard)),
      ...(process
        ? find(codeOf([parameters, mayWait ? withoutWaiting(guard) : guard, body]), process, conditions)
        : []),
    ].map((query) => ({ action, query }));
  });
}

/** Adds `Behaviours.crossing`, with which the state graph shows whether a property relies on such queries. */
export function withCrossing(model: Model, plans: readonly FaultPlan[]): Model {
  const { atoms, events, fairness } = model.behaviours;
  const plan = plans.find(({ kind }) => kind === "partition");
  const heal = model.actions.find(({ kind }) => kind === "heal");
  if (!plan || !heal || !isMeantToEnd(model, plan)) return model;
  if (fairness.some(({ family }) => family.steps.every(({ action }) => action.kind === "heal"))) return model;
  const waiting = new Set(crossingQueries(model, plan, false).map(({ action }) => action));
  if (waiting.size === 0) return model;
  const behaviours: Model["behaviours"] = {
    ...model.behaviours,
    atoms: [...atoms, heal.conditions[0]!.condition],
    events: [...events, [...waiting].map((action) => ({ action, where: [] }))],
    crossing: { waiting: events.length, partitioned: atoms.length },
  };
  return { ...model, behaviours };
}

/** The `sent` queries of a guard, except those that can only enable it. */
const withoutWaiting = (guard: Expr): readonly Expr[] =>
  new Influences(() => true).onCode(guard).flatMap(({ query, direction }) => (direction === 1 ? [] : query));
