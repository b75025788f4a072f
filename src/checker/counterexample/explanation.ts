/**
 * Explains a finding as plain data: its formatted trace, why the property fails, what blocks each action in a deadlock,
 * and the failing expression of a model error with its values. Reports only lay this data out.
 */

import { type Span, spanText } from "../../base/source/index.ts";
import { unreachable } from "../../base/support/index.ts";
import {
  allCodeIn,
  type Citation,
  type Expr,
  endsFault,
  type Property,
  type TemporalProperty,
} from "../../language/ir/index.ts";
import type { Machine } from "../interpreter/index.ts";
import { explainFairnessViolation, type FairnessViolation } from "./abstract-fairness.ts";
import { blockingDuplicatesAdvice, movingDomainAdvice } from "./advice.ts";
import { endsInStuttering, type FairnessOnLoop, fairnessOn, loopStart } from "./behaviours/behaviour.ts";
import { valueOfPrefix } from "./behaviours/finite-prefix.ts";
import { lastState, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { type BlockedAction, blockedInDeadlock } from "./blocked.ts";
import { blockedFairActions } from "./blocked-fair-actions.ts";
import { countedSends, forgeriesOf } from "./counted-forgeries.ts";
import { evidenceOf, explain, explainValue, type Reason } from "./explain.ts";
import { failingProperties } from "./failing-property.ts";
import {
  type FormattedTrace,
  failedRow,
  formatTrace,
  inFlightTexts,
  type Row,
  type Snapshot,
  snapshot,
} from "./formatted-trace.ts";
import { type FullNetwork, fullNetworkOf } from "./full-network.ts";
import { explainRefinementViolation, type RefinementExplanation } from "./image.ts";
import { explainLinearizability, type LinearizabilityViolation, withoutMonitor } from "./linearizability.ts";
import { cutObstacles, type MissingFairness, missingFairness } from "./missing-fairness.ts";
import { type Origins, originsOf, originsOfBlocked, originsOfFailure } from "./origins.ts";
import { type TimedReason, whyViolated } from "./temporal-reason.ts";
import { inside, oneLine } from "./text/expressions.ts";
import { valueFormatter } from "./text/show.ts";
import { type UnreadMessage, unreadMessages } from "./unread-messages.ts";
import type { Finding } from "./verdict.ts";

export interface Explanation {
  /** For example, `invariant Agreement violated`. */
  readonly title: string;
  /** True for a witness of a claim, rather than a counterexample. */
  readonly isWitness?: boolean;
  /** The property or statement at fault. */
  readonly span?: Span;
  readonly cites: readonly Citation[];
  readonly doc?: string;
  readonly steps?: number;
  readonly formattedTrace?: FormattedTrace;
  /** The last state without the variables that the violated formula does not read. Absent if it reads all or none. */
  readonly relevantState?: Snapshot;
  /** The messages of the last state, without those of `set` networks that the formula does not read. */
  readonly relevantMessages?: readonly string[];
  readonly reason?: Reason;
  /** Where the values of `reason`, `failure`, `blocked` or `image` come from. */
  readonly origins?: Origins;
  /** Why a temporal property is false on the trace. Empty if the trace alone does not show it. */
  readonly timedReasons?: readonly TimedReason[];
  /** Why the history that the property refers to is not linearizable. */
  readonly unexplained?: LinearizabilityViolation;
  /** The last step as the abstract model of a refinement sees it. */
  readonly image?: RefinementExplanation;
  /** The fairness condition of the abstract model that the trace violates. */
  readonly owed?: FairnessViolation;
  /** The loop of an infinite behaviour. */
  readonly lasso?: LassoExplanation;
  /** The fairness that would rule out the loop of a counterexample. */
  readonly missingFairness?: MissingFairness;
  /** Whether the trace is a finite prefix that decides the property for every continuation. */
  readonly isFinitePrefix?: boolean;
  /** For a deadlock, all actions. For a lasso, the fair ones that its loop never takes. */
  readonly blocked: readonly BlockedAction[];
  /** For a run that stops: the messages that it never received, and cannot receive. */
  readonly unread?: readonly UnreadMessage[];
  readonly failure?: { readonly message: string; readonly span: Span; readonly values: readonly string[] };
  /** The property that was being evaluated, if the failing expression is outside its text. */
  readonly caller?: { readonly name: string; readonly span: Span };
  readonly fullNetwork?: FullNetwork;
  /** A hint for users who are new to this kind of violation. */
  readonly advice?: string;
  /** The text of the formula that is not satisfied: by any state, by any behaviour, or by the last state. */
  readonly unreached?: string;
}

interface LassoExplanation {
  /** The number of steps before the loop, and in it. A loop of length 0 means that the last state stutters forever. */
  readonly prefix: number;
  readonly length: number;
  /** Each variable that changes in the loop, with the values that it takes. */
  readonly changing: readonly string[];
  readonly fairness: readonly FairnessOnLoop[];
}

export function explainFinding(finding: Finding, machine: Machine): Explanation {
  switch (finding.kind) {
    case "violated":
      if (finding.property.kind === "reachable") return explainWitness(finding.property, finding.trace, machine);
      return {
        ...headingFields(finding.property, "violated"),
        ...traceFields(finding.trace, machine),
        unexplained: explainLinearizability(finding.property, finding.trace, machine),
        origins: originsOfViolation(finding.property, finding.trace, machine),
        ...(finding.property.kind === "refinement"
          ? { image: explainRefinementViolation(finding.property, finding.trace, machine) }
          : {
              relevantMessages: relevantMessages(finding.property.formula, finding.trace, machine),
              relevantState: relevantState(finding.property, finding.trace, machine),
              reason: explain(
                machine,
                finding.property.formula,
                lastState(finding.trace),
                finding.property.kind === "step invariant" ? stateBeforeLast(finding.trace) : undefined,
              ),
            }),
        blocked: [],
      };
    case "unreached":
      return {
        ...headingFields(finding.property, "not reached"),
        blocked: [],
        unreached: oneLine(
          finding.property.formula.span.source.text.slice(
            finding.property.formula.span.start,
            finding.property.formula.span.end,
          ),
        ),
      };
    case "liveness":
      return explainBehaviour(finding, machine);
    case "impossible":
      return {
        ...headingFields(finding.property, "is not satisfied by any fair behaviour"),
        unreached: formulaText(finding.property),
        blocked: [],
      };
    case "deadlock":
      return {
        title: "deadlock",
        cites: [],
        ...traceFields(finding.trace, machine),
        blocked: blockedInDeadlock(lastState(finding.trace), machine),
        origins: originsOfBlocked(finding.trace, finding.trace.steps.length, machine),
        unread: unreadMessages(finding.trace, machine),
        advice: deadlockAdvice(finding.trace, machine),
      };
    case "error": {
      const { trace } = finding;
      const failure = withoutMonitor(finding.failure, machine.model);
      const sends = trace && countedSends(trace, machine, finding.label);
      const formattedTrace = trace && formatTrace(trace, machine, sends);
      const extra: readonly Row[] =
        trace && finding.label ? [failedRow(finding.label, trace, machine, sends?.get(trace.steps.length + 1))] : [];
      return {
        title: failure.kind === "assertion" ? "assertion failed" : `model error (${failure.rule})`,
        span: failure.span,
        cites: [],
        steps: trace && trace.steps.length + extra.length,
        formattedTrace: formattedTrace && {
          ...formattedTrace,
          rows: [...formattedTrace.rows, ...extra.map((row) => ({ ...row, changes: ["✗ fails here"] }))],
        },
        blocked: [],
        failure: {
          message: failure.message,
          span: failure.span,
          // Omit literals, whose text is already their value.
          values: failure.values
            .map((item) => ({
              text: oneLine(item.text),
              value: item.value,
              shown: valueFormatter(machine)(item.value, item.type),
            }))
            .filter(({ text, shown }) => text !== shown)
            .map(({ text, value, shown }) => `${text} ${typeof value === "boolean" ? "is" : "="} ${shown}`),
        },
        origins:
          trace &&
          (finding.label
            ? originsOfFailure(finding.label, trace, machine)
            : originsInProperty(failure.span, trace, machine)),
        caller: trace && !finding.label ? callerOf(failure.span, trace, machine) : undefined,
        fullNetwork: fullNetworkOf(failure, machine.model),
        advice: finding.label ? undefined : movingDomainAdvice(failure, machine.model),
        ...(failure.kind === "error" &&
          failure.rule === "order" && {
            advice: `\`pick\` one member, collect the values and assign once, or declare the members \`ordered\`${machine.model.networks.some(({ overflow }) => overflow === "drop") ? "; a full network drops the later sends of a loop, so use `broadcast … to S` instead" : ""}`,
          }),
      };
    }
    default:
      return unreachable(finding);
  }
}

function explainWitness(claim: Property, trace: Trace, machine: Machine): Explanation {
  const scope = { bindings: new Map() };
  const old = claim.isStepClaim && stateBeforeLast(trace);
  const evidence = evidenceOf(machine, { expression: claim.formula, scope }, true, lastState(trace), old);
  return {
    ...headingFields(claim, "is reached"),
    isWitness: true,
    ...traceFields(trace, machine),
    origins: originsOf(evidence, trace, trace.steps.length, old !== undefined, machine),
    relevantMessages: relevantMessages(claim.formula, trace, machine),
    relevantState: relevantState(claim, trace, machine),
    reason: explainValue(machine, claim.formula, true, lastState(trace), old, scope),
    blocked: [],
  };
}

function explainBehaviour(
  { property, trace, unmetFairness, cutBy }: Extract<Finding, { kind: "liveness" }>,
  machine: Machine,
): Explanation {
  const isWitness = property.kind === "possible";
  const lasso = trace.loop === undefined ? undefined : explainLasso(trace, machine);
  const behaviour: Explanation = {
    ...headingFields(property, isWitness ? "is satisfied by this behaviour" : "violated"),
    relevantMessages: property.written && relevantMessages(property.written(), trace, machine),
    ...traceFields(trace, machine),
    unexplained: explainLinearizability(property, trace, machine),
    ...(lasso ? { lasso } : { unreached: formulaText(property), isFinitePrefix: property.kind !== "invariant" }),
    ...(unmetFairness && {
      owed: explainFairnessViolation(trace, unmetFairness.refinement, unmetFairness.condition, machine),
    }),
    blocked: [],
  };
  if (isWitness) return { ...behaviour, isWitness };
  const lacksProgress = lasso && needsLoop(trace, property, machine);
  return {
    ...behaviour,
    unread: lasso && endsInStuttering(trace) ? unreadMessages(trace, machine) : undefined,
    advice: lasso && blockingDuplicatesAdvice(trace, machine),
    timedReasons: whyViolated(property, trace, machine),
    missingFairness: lacksProgress ? missingFairness(trace, machine, cutBy) : undefined,
    ...(lasso &&
      (lacksProgress || unmetFairness) &&
      blockedFairActions(trace, machine, unmetFairness ? undefined : property.written?.())),
  };
}

function originsOfViolation({ kind, formula }: Property, trace: Trace, machine: Machine): Origins {
  const whole = { expression: formula, scope: { bindings: new Map() } };
  if (kind === "refinement") return { writes: [], forged: forgeriesOf([whole], lastState(trace), undefined, machine) };
  const isOfStep = kind === "step invariant";
  const evidence = evidenceOf(machine, whole, false, lastState(trace), isOfStep ? stateBeforeLast(trace) : undefined);
  return originsOf(evidence, trace, trace.steps.length, isOfStep, machine);
}

/** Returns the origins of the values of a model error in a property. */
function originsInProperty(failing: Span, trace: Trace, machine: Machine): Origins | undefined {
  for (const { property, formula, failure } of failingProperties(trace, machine)) {
    if (!inside(failure.span, failing)) continue;
    const whole = { expression: formula, scope: { bindings: new Map() } };
    const isOfStep = property.kind === "step invariant" || "isStepClaim" in property;
    return originsOf([whole], trace, trace.steps.length, isOfStep, machine);
  }
  return undefined;
}

function relevantState({ formula }: Property, trace: Trace, machine: Machine): Snapshot | undefined {
  const code = allCodeIn(formula);
  // The guards behind `enabled` are not among the formula's parts.
  if (code.some(({ kind }) => kind === "enabled")) return undefined;
  const read = new Set(code.flatMap((part) => (part.kind === "read" ? part.variable : [])));
  const fields = machine.model.variables.filter(({ role }) => role === "field");
  const unread = new Set(fields.filter((variable) => !read.has(variable)));
  return unread.size > 0 && unread.size < fields.length ? snapshot(lastState(trace), machine, unread) : undefined;
}

/** A `set` network keeps what was sent, so its contents only repeat the steps. */
function relevantMessages(formula: Expr, trace: Trace, machine: Machine): readonly string[] | undefined {
  const code = allCodeIn(formula);
  if (code.some(({ kind }) => kind === "enabled")) return undefined;
  const read = new Set(code.flatMap((part) => (part.kind === "sent" ? part.message.network : [])));
  const networks = machine.model.networks.filter(({ id, discipline }) => discipline !== "set" || read.has(id));
  return inFlightTexts(lastState(trace), machine, networks);
}

function callerOf(failing: Span, trace: Trace, machine: Machine): Explanation["caller"] {
  for (const { property, failure } of failingProperties(trace, machine)) {
    const { kind, name, span } = property;
    if (inside(failure.span, failing)) return inside(failing, span) ? undefined : { name: `${kind} ${name}`, span };
  }
  return undefined;
}

/** Returns the source text of a property's formula, without its name and citations. A refinement has only its declaration. */
export const formulaText = ({ kind, span }: Property | TemporalProperty): string =>
  oneLine(kind === "refinement" ? spanText(span) : spanText(span).replace(/^(?:"[^"]*"|[^":])*:\s*/, ""));

/** Whether the violation depends on what happens forever. Fairness cannot repair one that the steps themselves show. */
function needsLoop(trace: Trace, { formula }: TemporalProperty, machine: Machine): boolean {
  if (trace.loop === undefined) return false;
  const prefix = { ...trace, loop: undefined };
  return valueOfPrefix(prefix, formula, trace.model.behaviours, machine, () => undefined) === undefined;
}

function explainLasso(trace: Trace, machine: Machine): LassoExplanation {
  const start = loopStart(trace);
  return {
    prefix: start,
    length: trace.steps.length - start,
    changing: changing(trace, start, machine),
    fairness: fairnessOn(trace, trace.model.behaviours, machine),
  };
}

const maxValues = 6;

/** Lists the variables that change in the loop, with their values in order of appearance: `p1.hungry: True, False`. */
function changing(trace: Trace, start: number, machine: Machine): readonly string[] {
  const show = valueFormatter(machine);
  const states = trace.steps.slice(start).map(({ target }) => target);
  return trace.model.variables
    .filter(({ role }) => role !== "monitor")
    .flatMap((variable) =>
      (variable.process?.members ?? [undefined]).flatMap((owner) => {
        const shown = [...new Set(states.map((state) => show(state.get(variable, owner), variable.type)))];
        if (shown.length < 2) return [];
        const name = owner === undefined ? variable.name : `${owner}.${variable.name}`;
        const values = shown.slice(0, maxValues).join(", ");
        return [`${name}: ${values}${shown.length > maxValues ? ", …" : ""}`];
      }),
    );
}

function headingFields(
  property: Property | TemporalProperty,
  what: string,
): Pick<Explanation, "title" | "span" | "cites"> {
  const theory = property.theory === undefined ? "" : ` of ${property.theory}`;
  return { title: `${property.kind} ${property.name}${theory} ${what}`, span: property.span, cites: property.cites };
}

function traceFields(trace: Trace, machine: Machine): Pick<Explanation, "formattedTrace" | "steps"> {
  return { formattedTrace: formatTrace(trace, machine, countedSends(trace, machine)), steps: trace.steps.length };
}

function deadlockAdvice(trace: Trace, machine: Machine): string | undefined {
  // Advice to declare `terminal` would hide what the blocked step does.
  const blocking = blockingDuplicatesAdvice(trace, machine);
  if (blocking) return blocking;
  const end = machine
    .expand(lastState(trace))
    .steps.map(({ label }) => label.action)
    .find(endsFault);
  const hints = [
    end &&
      !end.fair &&
      !cutObstacles(machine)(end.kind) &&
      `without \`fair weak ${end.kind}\`, the fault may last forever`,
    machine.model.terminal.length === 0 && "if the model may stop here, declare `terminal when …`",
  ];
  return hints.filter(Boolean).join("; ") || undefined;
}
