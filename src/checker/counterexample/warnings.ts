/**
 * Computes vacuity warnings: parts of a model that were never exercised, and properties that hold only because bounds
 * cut the steps that could violate them. They come from coverage marks and verdicts, and are reported only after a
 * complete search.
 */

import type { Diagnostic, Span } from "../../base/source/index.ts";
import {
  type Action,
  conjunctsOf,
  coverageMarksOf,
  type Expr,
  isFixed,
  type Model,
  type TemporalProperty,
} from "../../language/ir/index.ts";
import type { Machine, State } from "../interpreter/index.ts";
import type { Verdict } from "./verdict.ts";

/** Returns the warnings in source order. None of them is necessarily a bug. */
export function warningsOf(machine: Machine, verdict: Verdict): readonly Diagnostic[] {
  if (!verdict.marks || verdict.findings.length > 0) return [];
  const { model } = machine;
  const seen = new SeenMarks(machine, verdict.marks);
  const never = [
    ...neverReceived(model, seen),
    ...neverEnabled(model, seen),
    ...unusedFaults(model, seen),
    ...withoutChoice(model, seen),
    ...vacuousImplications(model, verdict, seen),
  ];
  const isCut = verdict.statistics.cut > 0;
  const all = [
    ...never.map((item) => (isCut ? { ...item, message: `within the bounds, ${item.message}` } : item)),
    ...heldUp(model, verdict),
    ...hiddenTimelock(verdict),
  ];
  return all.sort((left, right) => compareSourceOrder(left.span, right.span));
}

class SeenMarks {
  readonly #machine: Machine;
  readonly #model: Model;
  readonly #marks: Uint8Array;
  #sampleState: State | undefined;

  constructor(machine: Machine, marks: Uint8Array) {
    this.#machine = machine;
    this.#model = machine.model;
    this.#marks = marks;
  }

  /** Whether a condition depends only on parameters, and is false. */
  rulesOut(condition: Expr): boolean {
    if (!isFixed(condition)) return false;
    this.#sampleState ??= this.#machine.initialStates().states[0];
    return this.#sampleState !== undefined && this.#machine.value(condition, this.#sampleState) === false;
  }

  mark(number: number | undefined): boolean {
    return number !== undefined && this.#marks[number] === 1;
  }

  action(action: Action): boolean {
    return this.mark(coverageMarksOf(this.#model).actions.get(action));
  }

  /**
   * Whether a handler received this message type. In synchronous and set networks a message needs no handler, because
   * rounds and `sent` can read it.
   */
  message(message: Model["messages"][number]): boolean {
    const { networks, actions } = this.#model;
    const handlers = actions.filter((action) => action.receives?.message === message);
    const { discipline } = networks[message.network] ?? {};
    if (handlers.length === 0 && (discipline === "synchronous" || discipline === "set")) return true;
    return handlers.some((action) => this.action(action));
  }
}

const isRuledOut = ({ guard }: Action, seen: SeenMarks) => conjunctsOf(guard).some((part) => seen.rulesOut(part));

function neverReceived(model: Model, seen: SeenMarks): readonly Diagnostic[] {
  /** Whether the parameters disable all handlers of the message, or the fault that sends it. */
  const isDisabledByParameters = (message: Model["messages"][number]) => {
    if (message.isNotice && !model.faults.some(({ kind }) => kind === "disconnect")) return true;
    const handlers = model.actions.filter(({ receives }) => receives?.message === message);
    return handlers.length > 0 && handlers.every((handler) => isRuledOut(handler, seen));
  };
  return model.messages
    .filter((message) => !seen.message(message) && !isDisabledByParameters(message))
    .map(({ name, span }) => ({ rule: "never-received", span, message: `no ${name} is ever received` }));
}

const userWrittenKinds: readonly Action["kind"][] = ["action", "step", "handler"];

function neverEnabled(model: Model, seen: SeenMarks): readonly Diagnostic[] {
  const { properties } = model;
  /** Whether an invariant of the model states that the action is never enabled. */
  const isClaimed = (action: Action) =>
    properties.some(
      ({ kind, formula }) =>
        kind === "invariant" &&
        formula.kind === "not" &&
        formula.operand.kind === "enabled" &&
        formula.operand.process === undefined &&
        formula.operand.actions().includes(action),
    );
  return model.actions
    .filter((action) => userWrittenKinds.includes(action.kind) && !seen.action(action) && !isClaimed(action))
    .filter((action) => !action.dropsReply && !action.isForgery && !isRuledOut(action, seen))
    .filter(({ receives }) => !receives || seen.message(receives.message))
    .map(({ process, name, span }) => ({
      rule: "never-enabled",
      span,
      message: `${process ? `${process.name}.` : ""}${name} is never enabled`,
    }));
}

function unusedFaults(model: Model, seen: SeenMarks): readonly Diagnostic[] {
  const { byzantine, actions, networks, faults } = model;
  const isUsed = (kind: (typeof faults)[number]["kind"]): boolean => {
    if (kind === "attacker") return seen.mark(coverageMarksOf(model).forged);
    if (kind === "byzantine") {
      const forges = byzantine?.forges ?? [];
      const isAsked =
        forges.length > 0 && forges.every(({ network }) => networks[network]?.discipline !== "synchronous");
      const isQueried = actions.some((action) => action.unaided && seen.action(action));
      return !isAsked || isQueried || seen.mark(coverageMarksOf(model).forged);
    }
    const own = actions.filter((action) => action.kind === kind);
    return own.length === 0 || own.some((action) => seen.action(action));
  };
  return faults
    .filter(({ kind }) => !isUsed(kind))
    .map(({ kind, span }) => ({
      rule: "unused-fault",
      span,
      message:
        kind === "byzantine" || kind === "attacker"
          ? "no forged message is ever received"
          : `the ${kind} budget is never used`,
    }));
}

function withoutChoice(model: Model, seen: SeenMarks): readonly Diagnostic[] {
  return [...coverageMarksOf(model).picks]
    .filter(([, { reached, several }]) => seen.mark(reached) && !seen.mark(several))
    .map(([{ binders, span }]) => ({
      rule: "no-choice",
      span,
      message: `there is never more than one choice for ${binders.map(({ local }) => local.name).join(", ")}`,
    }));
}

/** Warns about each antecedent that is never true, in properties that were checked and hold. */
function vacuousImplications(model: Model, { properties }: Verdict, seen: SeenMarks): readonly Diagnostic[] {
  const verdicts = new Map(properties.map((item) => [item.name, item]));
  const antecedentSpans = new Map<string, { readonly span: Span; readonly text: Text; isSeen: boolean }>();
  const note = (span: Span, isSeen: boolean, text: Text = { message: neverTrue }): void => {
    const name = `${span.source.path} ${span.start} ${span.end}`;
    const entry = antecedentSpans.get(name) ?? { span, text, isSeen: false };
    entry.isSeen ||= isSeen;
    antecedentSpans.set(name, entry);
  };
  const isPossible = (fixed: readonly Expr[]) => !fixed.some((condition) => seen.rulesOut(condition));
  for (const { property, span, mark, fixed } of coverageMarksOf(model).implications) {
    const verdict = verdicts.get(model.properties[property]?.name ?? "")?.verdict;
    if (verdict === "holds") note(span, seen.mark(mark) || !fixed.some(isPossible));
  }
  for (const { name, antecedents } of model.behaviours.properties) {
    const verdict = verdicts.get(name);
    if (verdict?.verdict !== "holds") continue;
    for (const one of antecedents) note(one.span, !verdict.empty?.includes(one.span), vacuityText(one));
  }
  return [...antecedentSpans.values()]
    .filter(({ isSeen }) => !isSeen)
    .map(({ span, text }) => ({ rule: "empty-implication", span, ...text }));
}

type Text = Pick<Diagnostic, "message" | "hint">;

const neverTrue = "this condition is never true, so the implication holds vacuously";

function vacuityText({ kind, isAtStart, isTemporal }: TemporalProperty["antecedents"][number]): Text {
  if (kind === "goal")
    return isAtStart
      ? {
          message: "this goal is already met at the start of a behaviour, so later states are never tested",
          hint: "to require it again later, write `always eventually …`, `eventually always …` or `A leadsto …`; if you mean the initial state, write `initially(…)`",
        }
      : {
          message: "this goal is already met in the state before the step, so later states are never tested",
          hint: "`taken` holds in the state before the step; replace it with a condition that the step makes true, as in `waiting leadsto not waiting`",
        };
  const where = isTemporal ? " in a fair behaviour" : isAtStart ? " at the start of a behaviour" : "";
  const messages = {
    condition: isTemporal
      ? "no fair behaviour satisfies this condition, so the implication holds vacuously"
      : isAtStart
        ? "this condition is false in every initial state, so the implication holds vacuously"
        : neverTrue,
    alternative: isTemporal
      ? "every fair behaviour satisfies this condition, so the rest of the `or` is never tested"
      : `this condition is never false${where}, so the rest of the \`or\` is never tested`,
    branch: `this branch is never chosen${where}, so it is never tested`,
    domain: `this collection never has an element${where}, so \`forall\` holds vacuously`,
  };
  const otherwise = "if this is intended, guard the formula with the parameters for which it applies: `N > 2 => (…)`";
  if (isTemporal) {
    const causes =
      kind === "condition"
        ? "a temporal operator ends before `=>`, unless you write `always (A => B)`; fairness or a bound may also rule the condition out"
        : "a guard, fairness or a bound may rule out the other behaviours";
    return { message: messages[kind], hint: `${causes}; ${otherwise}` };
  }
  const likely = isAtStart ? "to test it in every state, put `always (…)` around the formula; " : "";
  return { message: messages[kind], hint: likely + otherwise };
}

function heldUp(model: Model, { properties }: Verdict): readonly Diagnostic[] {
  return properties.flatMap(({ name, heldUp: conditions }): readonly Diagnostic[] => {
    const property = [...model.behaviours.properties, ...model.properties].find((item) => item.name === name);
    if (!conditions || !property) return [];
    return [
      {
        rule: "held-up",
        span: property.span,
        message: `${name} holds only within the bounds, because a bound cut steps that are declared fair (${grouped([...conditions].sort()).join("; ")})`,
      },
    ];
  });
}

function hiddenTimelock({ timelockWithinBounds: failure }: Verdict): readonly Diagnostic[] {
  if (!failure) return [];
  return [
    {
      rule: "held-up",
      span: failure.span,
      message: `within the bounds, ${failure.message}`,
      hint: "make the urgent action disable its own guard; to get a trace, replace the bounds of the other actions with guards",
    },
  ];
}

/** Groups conditions by action: `Server.on Ack of s1, s2` instead of `s1: Server.on Ack` and `s2: Server.on Ack`. */
function grouped(conditions: readonly string[]): readonly string[] {
  const owners = new Map<string, string[]>();
  for (const condition of conditions) {
    const [, owner, what] = /^(\S+): (.*)$/.exec(condition) ?? [condition, undefined, condition];
    owners.set(what ?? condition, [...(owners.get(what ?? condition) ?? []), ...(owner === undefined ? [] : [owner])]);
  }
  return [...owners].map(([what, members]) => (members.length === 0 ? what : `${what} of ${members.join(", ")}`));
}

function compareSourceOrder(left: Span | undefined, right: Span | undefined): number {
  if (left?.source !== right?.source) return (left?.source.path ?? "") < (right?.source.path ?? "") ? -1 : 1;
  return (left?.start ?? 0) - (right?.start ?? 0);
}
