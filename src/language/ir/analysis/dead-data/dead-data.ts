/**
 * Finds dead data: variables that are overwritten before they are read again, and envelopes that can never have an
 * effect again. Both depend on the *control state* of a process, which consists of the small scalar variables that its
 * conditions test. Each process is analysed alone, on the assumption that any message may arrive at any time. So a
 * handshake counts as one step of its sender and one of its receiver.
 *
 * The removal is sound if every real behaviour has a reduced one with the same observed values. For `reachable`, the
 * converse must hold too. States that differ only in dead variables have the same steps, and `network-rules.ts` has the
 * argument for envelopes. The removal depends on the successor alone, so it needs no cycle proviso. An expression that
 * the analysis does not evaluate has an unknown value and reads all that it mentions, and members are never known
 * values, so the result is symmetric.
 *
 * A real step may become a stutter, or vanish. So each step invariant is also evaluated from each state to itself: if
 * it holds there, its exemption for stuttering is never needed. Steps that write only dead variables are kept, because
 * ignoring them can hide deadlocks and range errors.
 */
import { unreachable } from "../../../../base/support/index.ts";
import { literalOf } from "../../model/builders.ts";
import type { Action, Message, Model, Variable } from "../../model/model.ts";
import { hasInterchangeable } from "../../model/type-facts.ts";
import { integer, type ProcessKind, type Type } from "../../model/types.ts";
import { accessesOf } from "../accesses.ts";
import { canDeadlock, cutTrialOf } from "../deadlocks.ts";
import type { AbstractProcess } from "./abstract-run.ts";
import { type DeadSet, deadSetsOf, type MessageClasses } from "./control-graph.ts";
import { countsRemoved, removalRuleOf } from "./network-rules.ts";
import { combinationCount, type Digit, digitsOf } from "./scalars.ts";

export interface DeadData {
  /** The model to search. It has the `counters` as further variables. */
  readonly model: Model;
  /** The process types that have dead data. */
  readonly processes: readonly DeadDataOfProcess[];
  /** The messages of which some envelopes can be removed. */
  readonly messages: ReadonlyMap<Message, MessageClasses>;
  /** By network id: the number of removed envelopes, where they still count against the capacity. */
  readonly counters: ReadonlyMap<number, Variable>;
  /** The actions that could deliver, lose or duplicate a removed envelope. */
  readonly elided: readonly Action[];
}

export interface DeadDataOfProcess {
  readonly kind: ProcessKind;
  readonly control: readonly Digit<Variable>[];
  /** The variables that can be dead, with their bits. They are reset to the least value of their type. */
  readonly bits: ReadonlyMap<Variable, number>;
  /** By member and by the number of its control state. */
  readonly dead: readonly (readonly DeadSet[])[];
}

/** The limits on the control states of a process. If the analysis takes too much work, it tries the next. */
const controlLimits = [600, 24, 1];
/** The work of one such try, in evaluated expressions and statements. */
const maxWork = 20_000;
const maxClassesPerMessage = 64;
const maxVariables = 30;

class TooMuchWork extends Error {}

/** Returns undefined if nothing can be removed. The result does not preserve temporal properties. */
export function deadDataOf(model: Model, checksDeadlock: boolean): DeadData | undefined {
  if (model.actions.some(({ rounds }) => rounds)) return undefined;
  const terminal = checksDeadlock ? model.terminal : [];
  const formulas = model.properties.map(({ formula }) => formula);
  const forged = [...(model.attacker?.forgeries.values() ?? [])].map((one) => [
    one.binders,
    one.content,
    one.derivable,
  ]);
  const observed = accessesOf([formulas, model.constraints, terminal, forged]);
  const code = accessesOf([model.actions, model.actions.map(({ unaided }) => unaided)]);
  if (observed.runsActions || code.runsActions) return undefined;
  const mayDeadlock = checksDeadlock && canDeadlock(model);
  // A trial would take the rewriting of removed data for a change.
  if (mayDeadlock && model.actions.some((action) => cutTrialOf(model, action).effects)) return undefined;
  const classes = classesOf(model, new Set([...observed.queried, ...code.queried]), mayDeadlock);
  const isPrivate = (variable: Variable) => !observed.reads.has(variable) && !code.shared.has(variable);
  const processes = model.processes.flatMap((kind) => analyseProcess(kind, model, classes, isPrivate) ?? []);
  if (processes.length === 0) return undefined;
  const removed = processes.flatMap(({ dead }) => dead.flat()).reduce((mask, { envelopes }) => mask | envelopes, 0n);
  const messages = new Map(
    [...classes].filter(([, { first, fields }]) => BigInt.asUintN(combinationCount(fields), removed >> BigInt(first))),
  );
  const counters = countersOf(model, [...messages.keys()]);
  const variables = [...model.variables, ...counters.values()];
  const initializationOrder = [...model.initializationOrder, ...counters.values()];
  const faults = model.actions.filter(({ affectedMessages }) => affectedMessages?.some((one) => messages.has(one)));
  return {
    model: { ...model, variables, initializationOrder, terminal },
    processes,
    messages,
    counters,
    elided: [...processes.flatMap(({ elided }) => elided), ...faults],
  };
}

/** What the guards and the other conditions of these actions read. */
const testedBy = (actions: readonly Action[]) =>
  accessesOf([
    actions.map(({ conditions, guard, bound }) => [conditions, guard, bound]),
    actions.map((action) => accessesOf(action).conditions),
  ]);

function classesOf(model: Model, queried: ReadonlySet<Message>, mayDeadlock: boolean): Map<Message, MessageClasses> {
  const classes = new Map<Message, MessageClasses>();
  let first = 0;
  for (const message of model.messages) {
    const tested = testedBy(model.actions.filter(({ receives }) => receives?.message === message));
    const fields = digitsOf(
      message.fields.filter(({ name }) => tested.fields.has(name)),
      maxClassesPerMessage,
    );
    classes.set(message, { fields, first, rule: removalRuleOf(message, model, queried, mayDeadlock) });
    first += combinationCount(fields);
  }
  return classes;
}

function analyseProcess(
  kind: ProcessKind,
  model: Model,
  classes: ReadonlyMap<Message, MessageClasses>,
  isPrivate: (variable: Variable) => boolean,
): (DeadDataOfProcess & Pick<DeadData, "elided">) | undefined {
  const own = model.variables.filter(({ process }) => process === kind);
  const candidates = own.filter((one) => isPrivate(one) && hasSymmetricLeastValue(one.type)).slice(0, maxVariables);
  const messages = new Map([...classes].filter(([{ to }]) => to.kinds.includes(kind)));
  if (candidates.length === 0 && [...messages.values()].every(({ rule }) => !rule)) return undefined;
  const bits = new Map(candidates.map((variable, at) => [variable, 1 << at]));
  const actions = model.actions.filter(({ process }) => process === kind);
  const { writtenByOthers } = accessesOf(model.actions);
  const tested = [...testedBy(actions).reads].filter((one) => one.process === kind && !writtenByOthers.has(one));
  for (const limit of controlLimits) {
    const control = digitsOf(tested, limit);
    const members = analyseMembers({ kind, control, bits }, actions, messages, (one) =>
      cutTrialOf(model, one).slices.map((slice) => slice.get(one)!),
    );
    if (!members) continue;
    const dead = members.map((member) => member.dead);
    const sets = dead.flat();
    const reset = sets.reduce((mask, { variables }) => mask | variables, 0);
    if (reset === 0 && sets.every(({ envelopes }) => envelopes === 0n)) return undefined;
    const elided = members.flatMap((member) => member.elided);
    return { kind, control, bits: new Map([...bits].filter(([, bit]) => bit & reset)), dead, elided };
  }
  return undefined;
}

/** Members share one result unless the code asks for `index(self)`. Returns undefined if it takes too much work. */
function analyseMembers(
  { kind, control, bits }: Omit<DeadDataOfProcess, "dead">,
  actions: readonly Action[],
  messages: ReadonlyMap<Message, MessageClasses>,
  triedBodies: AbstractProcess["triedBodies"],
): readonly ReturnType<typeof deadSetsOf>[] | undefined {
  let spent = 0;
  let usesIndex = false;
  let result: ReturnType<typeof deadSetsOf> | undefined;
  const spend = (work: number): void => {
    spent += work;
    if (spent > maxWork) throw new TooMuchWork();
  };
  try {
    return kind.members.map((_name, at) => {
      const index = (): number => {
        usesIndex = true;
        return kind.firstIndex + at;
      };
      if (!result || usesIndex) result = deadSetsOf({ control, bits, index, spend, triedBodies }, actions, messages);
      return result;
    });
  } catch (error) {
    if (error instanceof TooMuchWork) return undefined;
    throw error;
  }
}

/** Whether no renaming of members changes the least value of the type. */
function hasSymmetricLeastValue(type: Type): boolean {
  switch (type.kind) {
    case "bool":
    case "int":
    case "option":
    case "set":
    case "seq":
    case "bag":
      return true;
    case "symmetric":
    case "process":
      return !hasInterchangeable(type);
    case "variant":
      return type.cases[0]?.fields.every((field) => hasSymmetricLeastValue(field.type)) ?? false;
    case "record":
      return type.fields.every((field) => hasSymmetricLeastValue(field.type));
    case "tuple":
      return type.items.every(hasSymmetricLeastValue);
    case "map":
      return hasSymmetricLeastValue(type.value);
    case "never":
      return false;
    default:
      return unreachable(type);
  }
}

function countersOf(model: Model, removed: readonly Message[]): ReadonlyMap<number, Variable> {
  const networks = model.networks.filter(
    (one) => countsRemoved(one) && removed.some(({ network }) => network === one.id),
  );
  const firstId = Math.max(-1, ...model.variables.map(({ id }) => id)) + 1;
  return new Map(
    networks.map(({ id, capacity = 0, span }, at) => [
      id,
      {
        id: firstId + at,
        name: `removed from network ${id}`,
        type: integer(0, capacity),
        storage: "state",
        role: "budget",
        initial: { mode: "value", value: literalOf(0, span) },
        span,
      },
    ]),
  );
}
