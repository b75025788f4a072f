/**
 * Computes vacuity warnings: parts of a model that were never exercised, and properties that hold only because bounds
 * cut the steps that could violate them. They come from coverage marks and verdicts, and are reported only after a
 * complete search.
 */

import { type Diagnostic, type Span, spanKey } from "../../base/source/index.ts";
import { groupBy } from "../../base/support/index.ts";
import {
  type Action,
  allCodeIn,
  conjunctsOf,
  coverageMarksOf,
  type Expr,
  isFixed,
  type Model,
  type TemporalProperty,
} from "../../language/ir/index.ts";
import type { Machine, State } from "../interpreter/index.ts";
import { cutActionsOf } from "./cut-actions.ts";
import { mayDependOnDisabledCode } from "./disabled-code.ts";
import { mildFaultWarnings } from "./fault-warnings.ts";
import { impossibleActions } from "./impossible-actions.ts";
import { explainRunToCut } from "./run-to-cut.ts";
import { isDenialOf } from "./trivial.ts";
import type { Verdict } from "./verdict.ts";

/** A part of a model that a search should exercise. It has no `warning` if the model leaves it unused on purpose. */
interface Part {
  readonly span: Span;
  readonly isUsed: boolean;
  readonly warning?: Pick<Diagnostic, "rule" | "message" | "hint" | "gist" | "part"> | undefined;
  /** The properties that say nothing because it is unused. */
  readonly vacuous?: readonly string[];
}

export interface Vacuity {
  /** In source order. None of them is necessarily a bug. */
  readonly warnings: readonly Diagnostic[];
  /** The messages, actions, faults, choices, premises and invariants that were exercised, after a complete search. */
  readonly usedParts?: readonly Span[] | undefined;
  /** The properties that hold only because they never apply, whether or not that is on purpose. */
  readonly vacuous?: readonly string[] | undefined;
}

/** `withChoices` adds advice on each `pick` that never has a choice, which is often correct. */
export function vacuityOf(machine: Machine, verdict: Verdict, withChoices = false): Vacuity {
  if (!verdict.marks || verdict.findings.length > 0) return { warnings: [] };
  const { model } = machine;
  const seen = new SeenMarks(machine, verdict.marks);
  const premises = premiseParts(model, verdict, seen);
  const conclusions = conclusionParts(model, verdict, seen, premises);
  const parts = [
    ...messageParts(model, seen),
    ...actionParts(model, verdict, seen),
    ...faultParts(model, seen),
    ...(withChoices ? choiceParts(model, seen) : []),
    ...premises,
    ...conclusions,
  ];
  const prefix = verdict.statistics.cut > 0 ? "within the bounds, " : "";
  const all = [
    ...parts.flatMap(({ span, isUsed, warning }) =>
      isUsed || !warning ? [] : { ...warning, span, message: prefix + warning.message },
    ),
    ...heldUp(machine, verdict),
    ...hiddenTimelock(verdict),
    ...mildFaultWarnings(model, verdict),
  ];
  return {
    warnings: all.sort((left, right) => compareSourceOrder(left.span, right.span)),
    usedParts: parts.flatMap(({ span, isUsed }) => (isUsed ? span : [])),
    vacuous: [...new Set([...conclusions, ...premises].flatMap(({ vacuous = [] }) => vacuous))],
  };
}

/** The actions that the parameters disable, or that the model claims to be impossible. */
export function actionsUnusedOnPurpose(machine: Machine): readonly Action[] {
  const seen = new SeenMarks(machine, new Uint8Array());
  return machine.model.actions.filter((action) => seen.isUnusedOnPurpose(action));
}

/** `bound Snapshots` leaves a feature out on purpose. `bound Terms > 1` compares numbers, so it says that the model is too small. */
const isSwitch = (bound: Expr): boolean =>
  !allCodeIn(bound).some(
    (code) => (code.kind === "compare" || code.kind === "setOperation") && code.left.type.kind === "int",
  );

class SeenMarks {
  readonly #machine: Machine;
  readonly #model: Model;
  readonly #marks: Uint8Array;
  #sampleState: State | undefined;
  #impossible: ReadonlySet<Action> | undefined;

  constructor(machine: Machine, marks: Uint8Array) {
    this.#machine = machine;
    this.#model = machine.model;
    this.#marks = marks;
  }

  /** The value of a condition that depends only on parameters. */
  #fixedValue(condition: Expr): boolean | undefined {
    if (!isFixed(condition)) return undefined;
    this.#sampleState ??= this.#machine.initialStates().states[0];
    const value = this.#sampleState && this.#machine.value(condition, this.#sampleState);
    return typeof value === "boolean" ? value : undefined;
  }

  /** Whether a condition depends only on parameters, and is false. */
  rulesOut(condition: Expr): boolean {
    return this.#fixedValue(condition) === false;
  }

  /** Whether the parameters disable an action, or the model claims that it is impossible. */
  isUnusedOnPurpose(action: Action): boolean {
    if (this.action(action)) return false;
    this.#impossible ??= impossibleActions(this.#model, (condition) => this.#fixedValue(condition));
    return (
      this.#impossible.has(action) ||
      [...conjunctsOf(action.guard), ...conjunctsOf(action.bound).filter(isSwitch)].some((part) => this.rulesOut(part))
    );
  }

  mark(number: number | undefined): boolean {
    return number !== undefined && this.#marks[number] === 1;
  }

  /** Whether the search has looked for a mark in vain. One that resumes an old checkpoint does not have all marks. */
  missed(number: number): boolean {
    return this.#marks[number] === 0;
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

function messageParts(model: Model, seen: SeenMarks): readonly Part[] {
  /** Whether that holds for all handlers of the message, or the fault that sends it is off. */
  const isUnusedOnPurpose = (message: Model["messages"][number]): boolean => {
    if (message.isNotice && !model.faults.some(({ kind }) => kind === "disconnect")) return true;
    const handlers = model.actions.filter(({ receives }) => receives?.message === message);
    return handlers.length > 0 && handlers.every((handler) => seen.isUnusedOnPurpose(handler));
  };
  /** An includer need not use a component's message, unless it has written code to handle it. */
  const placeOf = (message: Model["messages"][number]): Span => {
    const isIncluders = ({ receives, span, body }: Action) =>
      receives?.message === message && !span.component && body.length > 0;
    return (message.span.component && model.actions.find(isIncluders)?.span) ?? message.span;
  };
  return model.messages.map(
    (one): Part => ({
      span: placeOf(one),
      isUsed: seen.message(one),
      warning: isUnusedOnPurpose(one)
        ? undefined
        : {
            rule: "never-received",
            message: `no ${one.name} is ever received`,
            gist: `${one.name} is never received`,
            part: { kind: "message", name: one.name },
          },
    }),
  );
}

const userWrittenKinds: readonly Action["kind"][] = ["action", "step", "handler"];

function actionParts(model: Model, { statistics }: Verdict, seen: SeenMarks): readonly Part[] {
  const mayBeCut =
    statistics.cut > 0
      ? cutActionsOf(
          model,
          statistics.cutBy?.map(({ bound }) => bound),
        )
      : [];
  return model.actions
    .filter((action) => userWrittenKinds.includes(action.kind) && !action.dropsReply && !action.isForgery)
    .map((action): Part => {
      const { process, name, span, receives } = action;
      // A message that is never received has its own warning.
      const isExplained = seen.isUnusedOnPurpose(action) || (receives && !seen.message(receives.message));
      const title = `${process ? `${process.name}.` : ""}${name}`;
      const text = mayBeCut.includes(action)
        ? {
            message: `${title} is never taken`,
            hint: "a bound cuts every step of it, or its guard is never true; raise the bound, or correct the guard",
          }
        : { message: `${title} is never enabled` };
      return {
        span,
        isUsed: seen.action(action),
        warning: isExplained
          ? undefined
          : { rule: "never-enabled", ...text, gist: `${title} never runs`, part: { kind: "action", name: title } },
      };
    });
}

function faultParts(model: Model, seen: SeenMarks): readonly Part[] {
  const { byzantine, actions, networks, faults } = model;
  return faults.map(({ kind, span }): Part => {
    const part = { kind: "fault", name: kind } as const;
    if (kind !== "attacker" && kind !== "byzantine") {
      const own = actions.filter((action) => action.kind === kind);
      const isUsed = own.length === 0 || own.some((action) => seen.action(action));
      const message = `the ${kind} budget is never used`;
      return { span, isUsed, warning: { rule: "unused-fault", message, gist: message, part } };
    }
    const isForged = seen.mark(coverageMarksOf(model).forged);
    const message = "no forged message is ever received";
    const warning = { rule: "unused-fault", message, gist: message, part } as const;
    if (kind === "attacker") return { span, isUsed: isForged, warning };
    const forges = byzantine?.forges ?? [];
    const isAsked = forges.length > 0 && forges.every(({ network }) => networks[network]?.discipline !== "synchronous");
    const isQueried = actions.some((action) => action.unaided && seen.action(action));
    return { span, isUsed: isForged || isQueried, warning: isAsked ? warning : undefined };
  });
}

function choiceParts(model: Model, seen: SeenMarks): readonly Part[] {
  return [...coverageMarksOf(model).picks].map(([{ binders, span }, { reached, several }]) => {
    const message = `there is never more than one choice for ${binders.map(({ local }) => local.name).join(", ")}`;
    return {
      span,
      isUsed: seen.mark(several),
      warning: seen.mark(reached) ? { rule: "no-choice", message } : undefined,
    };
  });
}

/** The antecedents of the properties that were checked and hold. One in a definition may belong to several. */
function premiseParts(model: Model, { properties }: Verdict, seen: SeenMarks): readonly Part[] {
  const verdicts = new Map(properties.map((item) => [item.name, item]));
  const { implications, conclusions } = coverageMarksOf(model);
  const isOff = (switches: readonly Expr[]) => switches.some((condition) => seen.rulesOut(condition));
  const ofInvariants = implications.flatMap(({ property, span, mark, switches, conclusion }) => {
    const [owner, isUsed] = [model.properties[property]!, seen.mark(mark)];
    if (verdicts.get(owner.name)?.verdict !== "holds") return [];
    // `A => False` says that A never happens.
    const isDenial = !isUsed && seen.rulesOut(conclusion);
    const isOnPurpose = isDenial || (!isUsed && switches.every(isOff));
    const isEmpty = !isUsed && !isDenial && !conclusions.some((one) => one.property === property);
    return { owner, span, isUsed, isOnPurpose, isEmpty, text: { message: neverTrue } };
  });
  const ofTemporal = model.behaviours.properties.flatMap((owner) => {
    const { verdict, empty = [], inapplicable = [] } = verdicts.get(owner.name) ?? {};
    return (verdict === "holds" ? owner.antecedents : []).map((one) => {
      const isOnPurpose = inapplicable.includes(one.span) || one.switches.every(isOff);
      const isUsed = !isOnPurpose && !empty.includes(one.span);
      return { owner, span: one.span, isUsed, isOnPurpose, isEmpty: !isUsed, text: vacuityText(one) };
    });
  });
  const all = [...ofInvariants, ...ofTemporal];
  const applied = new Set(all.flatMap(({ owner, isEmpty }) => (isEmpty ? [] : owner)));
  return Array.from(groupBy(all, ({ span }) => spanKey(span)).values(), (alike): Part => {
    // The text of an axiom does not say which component has brought it.
    const { owner, span, text } = alike.find((one) => !one.owner.span.component) ?? alike[0]!;
    const part = { kind: "premise", name: `a premise of ${owner.name}` } as const;
    return {
      span: span.component || !owner.span.component ? span : { ...span, component: owner.span.component },
      isUsed: alike.some(({ isUsed }) => isUsed),
      warning: alike.some(({ isOnPurpose }) => isOnPurpose)
        ? undefined
        : { rule: "empty-implication", ...text, gist: vacuousText(owner.name), part },
      vacuous: alike.flatMap((one) => (applied.has(one.owner) ? [] : one.owner.name)),
    };
  });
}

/** The invariants that hold, as wholes. One that has a warning about a premise gets no second warning. */
function conclusionParts(
  model: Model,
  { properties }: Verdict,
  seen: SeenMarks,
  premises: readonly Part[],
): readonly Part[] {
  const { implications, conclusions } = coverageMarksOf(model);
  const reported = new Set(premises.flatMap(({ span, isUsed, warning }) => (warning && !isUsed ? spanKey(span) : [])));
  return conclusions.flatMap(({ property, mark, formula, fixed }): readonly Part[] => {
    const { name, span, formula: invariant } = model.properties[property]!;
    if (!properties.some((one) => one.name === name && one.verdict === "holds")) return [];
    if (!seen.missed(mark)) return [{ span, isUsed: seen.mark(mark) }];
    const unused = { span, isUsed: false, vacuous: [name] };
    const isExplained =
      implications.some((one) => one.property === property && reported.has(spanKey(one.span))) ||
      fixed.some((condition) => seen.rulesOut(condition));
    if (isExplained) return [unused];
    if (isDenialOf(model, invariant, formula) !== false) return [];
    if (mayDependOnDisabledCode(model, formula, (action) => seen.isUnusedOnPurpose(action))) return [unused];
    const message = `${name} never needs its conclusion, so it holds vacuously`;
    const hint =
      "look for a premise that is never true, a `forall` over an empty collection, or `=>` in place of `and` under `exists`; if it needs a larger size, guard it: `N > 1 => (…)`";
    const part = { kind: "premise", name: `a premise of ${name}` } as const;
    return [{ ...unused, warning: { rule: "empty-implication", message, hint, gist: vacuousText(name), part } }];
  });
}

type Text = Pick<Diagnostic, "message" | "hint">;

const vacuousText = (name: string): string => `${name} holds vacuously`;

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

function heldUp(machine: Machine, { properties }: Verdict): readonly Diagnostic[] {
  const { model } = machine;
  return properties.flatMap(({ name, heldUp: conditions, runToCut }): readonly Diagnostic[] => {
    const property = [...model.behaviours.properties, ...model.properties].find((item) => item.name === name);
    if (!conditions || !property) return [];
    return [
      {
        rule: "held-up",
        span: property.span,
        message: `${name} may fail beyond the bounds, which cut a fair step while it is open (${grouped([...conditions].sort()).join("; ")})`,
        gist: `${name} rests on a bound`,
        ...(runToCut && explainRunToCut(runToCut, machine)),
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
      gist: "a bound hides a timelock",
      message: `${failure.isUrgentCut ? "a bound hides that" : "within the bounds,"} ${failure.message}`,
      hint: `make the urgent action disable its own guard${failure.isUrgentCut ? ", for example by restarting its timer" : "; to get a trace, replace the bounds of the other actions with guards"}`,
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
