/**
 * Explains why a step was allowed and what it decided: its guard and bound, the branches that it took, what it picked,
 * and the locals that these depend on. Each is explained like a violated formula, with its values and the steps that
 * wrote them.
 */
import { type Span, spanText } from "../../base/source/index.ts";
import {
  type Action,
  type Binder,
  conjunctsOf,
  type Expr,
  expressionsOf,
  isFixed,
  type Local,
  mentions,
  readsState,
  type Stmt,
} from "../../language/ir/index.ts";
import type { Assignment, Label, Machine, Moment, Question, State, Value } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { frameOf } from "./blocked.ts";
import { evidenceOf, explainValue } from "./explain.ts";
import { inspectorOf } from "./inspector.ts";
import { OperandValues } from "./operand-values.ts";
import { type LastWrite, type Origins, writesBefore } from "./origins.ts";
import { frameOfCall } from "./reads.ts";
import { sendingSteps } from "./sending-steps.ts";
import { abbreviate } from "./text/abbreviate.ts";
import { inside, oneLine, substitutedText } from "./text/expressions.ts";
import { messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface Decision {
  /** `with` is a parameter whose domain depends on the state. `let` is a local or an argument that a decision reads. */
  readonly kind: "with" | "guard" | "bound" | "if" | "match" | "for" | "pick" | "require" | "let";
  /** The code as it is written, and its outcome: `msg.term > term is false`, `k = 2, from keys`. */
  readonly text: string;
  readonly span: Span;
  /** The facts that decide it, unless they only repeat `text`, and the values that they read. */
  readonly details: readonly string[];
  readonly origins: Origins;
}

export interface StepDecisions {
  /** The step that sent the message which this one handles. */
  readonly received?: LastWrite;
  /** In the order of execution, except that a `let` follows the first decision that reads it. */
  readonly decisions: readonly Decision[];
  /** Whether later decisions are left out, as in a long loop. */
  readonly isPartial: boolean;
}

/** `parts` and `operands` apply to each expression, and `value` is in characters. */
const limits = { decisions: 40, parts: 200, operands: 8, value: 100 };

/** A decision, with the definitions of the locals that decide it. */
interface Explained {
  readonly decision: Decision;
  readonly uses: readonly Definition[];
  /** For a branch in the value of a local: its definition, which says the same if it is shown. */
  readonly within?: Definition;
}

/** Explains, on demand, where a local has its value from. */
type Definition = () => readonly Explained[];

/** A moment, with what the step has done before it. */
interface Site extends Moment {
  /** By the id of each local. */
  readonly definitions: ReadonlyMap<number, Definition>;
  /** The number of assignments that the step has made. */
  readonly assigned: number;
  /** The process that executes the statement. */
  readonly process?: string;
}

/** Explains the step with this 1-based number. It may be a step that fails partway. */
export function decisionsOf(trace: Trace, step: number, machine: Machine): StepDecisions {
  const { label } = trace.steps[step - 1]!;
  const all = new StepExplainer(trace, step, machine).explain();
  const { shown } = withDefinitions(all.filter(({ within }) => !within));
  const { decisions } = withDefinitions(all.filter(({ within }) => !within || !shown.has(within)));
  const sent = label.action.receives && !label.forged && sendingSteps(trace, machine)(label.envelope!, step);
  return {
    received: sent
      ? { name: messageText(label.envelope!, valueFormatter(machine)), step: sent, message: "sent" }
      : undefined,
    decisions: decisions.slice(0, limits.decisions),
    isPartial: Math.max(all.length, decisions.length) > limits.decisions,
  };
}

/** Lists distinct decisions, each followed by the definitions that it is the first to use. It stops beyond the limit. */
function withDefinitions(all: readonly Explained[]): {
  readonly decisions: readonly Decision[];
  readonly shown: ReadonlySet<Definition>;
} {
  const decisions = new Map<string, Decision>();
  const shown = new Set<Definition>();
  const pending: (Explained | Definition)[] = all.toReversed();
  for (let next = pending.pop(); next && decisions.size <= limits.decisions; next = pending.pop()) {
    if (typeof next === "function") {
      if (!shown.has(next)) pending.push(...next().toReversed());
      shown.add(next);
      continue;
    }
    const { span, text, details, origins } = next.decision;
    decisions.set(`${span.start} ${text} ${details} ${origins.writes.map(({ step }) => step)}`, next.decision);
    pending.push(...next.uses.toReversed());
  }
  return { decisions: [...decisions.values()], shown };
}

class StepExplainer {
  readonly #trace: Trace;
  readonly #step: number;
  readonly #label: Label;
  readonly #before: State;
  readonly #machine: Machine;
  readonly #assignments: Assignment[] = [];
  #definitions: Site["definitions"] = new Map();

  constructor(trace: Trace, step: number, machine: Machine) {
    this.#trace = trace;
    this.#step = step;
    this.#label = trace.steps[step - 1]!.label;
    this.#before = stateAt(trace, step - 1);
    this.#machine = machine;
  }

  /** Explains the step in the order of execution, and stops beyond the limit. */
  explain(): readonly Explained[] {
    const all = [...this.#start(this.#site({ state: this.#before, scope: frameOf(this.#label) }))];
    const executed = inspectorOf(this.#machine).momentsOf(this.#label, this.#before);
    for (const { statement, assignment, ...moment } of executed) {
      if (all.length > limits.decisions) break;
      all.push(...this.#statement(statement, this.#site(moment)));
      if (assignment) this.#assignments.push(assignment);
    }
    return all;
  }

  #site(moment: Moment): Site {
    const process = moment.scope.self;
    return { ...moment, definitions: this.#definitions, assigned: this.#assignments.length, process };
  }

  /** Explains what allowed the step to start. */
  #start(site: Site): readonly Explained[] {
    const { action } = this.#label;
    if (action.isForgery || !["action", "step", "handler"].includes(action.kind)) return [];
    const chosen = action.parameters.filter(({ domain }) => readsState(domain));
    return [...chosen.map((binder) => this.#member("with", binder, site)), ...this.#preconditions(action, site)];
  }

  #preconditions({ guard, bound }: Pick<Action, "guard" | "bound">, site: Site): readonly Explained[] {
    return [...this.#conjuncts("guard", guard, site), ...this.#conjuncts("bound", bound, site)];
  }

  /** Explains each conjunct apart, also those of a definition such as `when mayCommit`, so that each has its own writes. */
  #conjuncts(kind: Decision["kind"], condition: Expr | undefined, site: Site): readonly Explained[] {
    return conjunctsOf(condition).flatMap((part) => {
      const isList = part.kind === "apply" && conjunctsOf(part.define.body).length > 1;
      const scope = isList && frameOfCall(part, (argument) => this.#value(argument, site));
      if (!scope) return this.#condition(kind, part, site);
      this.#pass(part.define.parameters, part.arguments, site);
      return this.#conjuncts(kind, part.define.body, { ...site, scope, definitions: this.#definitions });
    });
  }

  #statement(statement: Stmt, site: Site): readonly Explained[] {
    const { action, handshake } = this.#label;
    // The handlers that run within a step have guards of their own. Those of a round read the state before it.
    const handler = [handshake?.handler, ...(action.rounds ?? [])].find((one) => one?.body[0] === statement);
    const atGuard = action.rounds ? { ...site, state: this.#before, assigned: 0 } : site;
    const guards = handler ? this.#preconditions(handler, atGuard) : [];
    const branches = valuesComputedBy(statement).flatMap((value) => this.#branchesIn(value, site));
    const own = this.#code(statement, site);
    const within = "local" in statement ? this.#definitions.get(statement.local.id) : undefined;
    return [...guards, ...branches.map((one) => ({ ...one, within })), ...own];
  }

  /** Explains the `if` and `match` expressions that computing a value passes through. */
  #branchesIn(expression: Expr, site: Site): readonly Explained[] {
    const { state, scope, inboxes } = site;
    const all: Explained[] = [];
    const inspector = inspectorOf(this.#machine);
    for (const part of inspector.branchingIn({ expression, scope, inboxes }, state, this.#before, limits.parts))
      if (all.length <= limits.decisions)
        all.push(...this.#code(part.expression, { ...site, scope: part.scope, definitions: this.#definitions }));
    return all;
  }

  /** Explains the branch that a statement or an expression takes, and defines the locals that it binds. */
  #code(code: Stmt | Expr, site: Site): readonly Explained[] {
    switch (code.kind) {
      case "if":
      case "require":
        return isWritten(code, code.condition) ? this.#condition(code.kind, code.condition, site) : [];
      case "match": {
        const binds = code.arms.flatMap((arm) => arm.binds.flatMap((local) => local ?? []));
        const definition = this.#define(binds, () => this.#match(code.subject, site));
        return isWritten(code, code.subject) ? definition() : [];
      }
      case "for": {
        const { binders, where } = code;
        const locals = binders.map(({ local }) => local);
        const definition = this.#define(locals, () =>
          where || binders.some(({ domain }) => !isFixed(domain)) ? this.#loop(code, site) : [],
        );
        return isWritten(code, binders[0]!.domain) ? definition() : [];
      }
      case "pick": {
        const { binders, where } = code;
        if (!site.picked || !isWritten(code, binders[0]!.domain)) return [];
        const bindings = new Map(site.scope.bindings);
        for (const [at, { local }] of binders.entries()) bindings.set(local.id, site.picked[at]!);
        const after = { ...site, scope: { ...site.scope, bindings } };
        return [
          ...binders.map((binder) => this.#member("pick", binder, after)),
          ...(where ? this.#condition("pick", where, after) : []),
        ];
      }
      case "let":
      case "letIn":
      case "setLocal": {
        const { local, value, span } = code;
        const source = code.kind === "letIn" ? `${local.name} = ${sourceText(value)}` : sourceText(code);
        // An assignment to a part keeps the other parts.
        const earlier = code.kind === "setLocal" && code.path.length > 0 && site.definitions.get(local.id);
        this.#define([local], () =>
          this.#binding(source.replace(/^(let|var) /, ""), span, value, site).map((one) =>
            earlier ? { ...one, uses: [...one.uses, earlier] } : one,
          ),
        );
        return [];
      }
      case "call":
      case "apply":
        this.#pass((code.kind === "call" ? code.procedure : code.define).parameters, code.arguments, site);
        return [];
      default:
        // Other code takes no branch and binds no local. An omission only shortens an explanation.
        return [];
    }
  }

  #define(locals: readonly Local[], explain: Definition): Definition {
    let explained: readonly Explained[] | undefined;
    const definition = () => (explained ??= explain());
    this.#definitions = new Map([...this.#definitions, ...locals.map(({ id }) => [id, definition] as const)]);
    return definition;
  }

  #pass(parameters: readonly Local[], values: readonly Expr[], site: Site): void {
    for (const [at, value] of values.entries()) {
      const parameter = parameters[at]!;
      const source = `${parameter.name} = ${sourceText(value)}`;
      // The facts already have the value, so an argument is worth a line only if there is more behind it.
      this.#define([parameter], () =>
        this.#binding(source, value.span, value, site).filter(
          ({ decision: { details, origins }, uses }) => details.length + origins.writes.length + uses.length > 0,
        ),
      );
    }
  }

  #condition(kind: Decision["kind"], expression: Expr, site: Site): readonly Explained[] {
    const value = this.#value(expression, site);
    if (value === undefined) return [];
    const text = kind === "if" ? `${sourceText(expression)} is ${value}` : sourceText(expression);
    return [this.#explained(kind, text, expression.span, this.#evidence(expression, value, site), site)];
  }

  #binding(source: string, span: Span, expression: Expr, site: Site): readonly Explained[] {
    const value = this.#value(expression, site);
    if (value === undefined) return [];
    const shown = this.#show(value, expression);
    const text =
      expression.kind === "literal" || sourceText(expression) === shown ? source : `${source}, which is ${shown}`;
    return [this.#explained("let", text, span, this.#evidence(expression, value, site), site)];
  }

  #match(subject: Expr, site: Site): readonly Explained[] {
    const value = this.#value(subject, site);
    if (value === undefined) return [];
    const text = `${sourceText(subject)} is ${this.#show(value, subject)}`;
    return [this.#explained("match", text, subject.span, this.#evidence(subject, value, site), site)];
  }

  /** States the values for which a loop runs. */
  #loop({ binders, where, span: whole }: Stmt & { kind: "for" }, site: Site): readonly Explained[] {
    const span = { ...whole, end: (where ?? binders.at(-1)!.domain).span.end };
    const items = binders.map(({ local }): Expr => ({ kind: "local", local, type: local.type, span }));
    const types = items.map(({ type }) => type);
    const value: Expr =
      items.length > 1 ? { kind: "tuple", items, type: { kind: "tuple", items: types }, span } : items[0]!;
    const expression: Expr = { kind: "setOf", value, binders, where, type: { kind: "set", item: value.type }, span };
    const all = this.#value(expression, site);
    if (all === undefined) return [];
    const text = `${sourceText(expression).replace(/^for /, "")}, which is ${this.#show(all, expression)}`;
    return [this.#explained("for", text, span, this.#evidence(expression, all, site), site)];
  }

  /** States the value of a parameter or a pick, and the domain that it comes from. */
  #member(kind: Decision["kind"], { local, domain }: Binder, site: Site): Explained {
    const { scope } = site;
    const show = valueFormatter(this.#machine);
    const member = scope.bindings.get(local.id)!;
    const text = substitutedText(domain, scope, this.#machine);
    const all = readsState(domain) && domain.kind !== "range" ? this.#value(domain, site) : undefined;
    const details = all === undefined ? [] : [`${text} = ${show(all, domain.type)}`];
    const fact = `${local.name} = ${show(member, local.type)}, from ${text}`;
    return this.#explained(kind, fact, domain.span, { details, parts: [{ expression: domain, scope, member }] }, site);
  }

  #evidence(expression: Expr, value: Value, site: Site): Evidence {
    const { state, scope } = site;
    const machine = this.#machineAt(site);
    if (typeof value !== "boolean") {
      const values = new OperandValues(machine, state, this.#before);
      values.add(expression, scope, true);
      return { details: values.lines(), parts: [{ expression, scope }] };
    }
    const {
      facts = [],
      bindings = [],
      values = [],
    } = explainValue(machine, expression, value, state, this.#before, scope) ?? {};
    const written = sourceText(expression);
    const fact = facts.join(" ∧ ");
    const ownFact = scope.self === undefined ? fact : fact.replaceAll(`${scope.self}.`, "");
    const isRepeated = ["", written, `¬${written}`, `¬(${written})`, "True", "¬False"].includes(ownFact);
    return {
      details: [...(isRepeated ? [] : [fact]), ...bindings, ...values],
      parts: evidenceOf(machine, { expression, scope }, value, state, this.#before),
    };
  }

  #explained(kind: Decision["kind"], fact: string, span: Span, { details, parts }: Evidence, site: Site): Explained {
    const { state, inboxes, process, assigned, definitions } = site;
    const inspector = inspectorOf(this.#machine);
    const sources = parts.flatMap((part) => inspector.sourcesOf({ ...part, inboxes }, state, this.#before));
    const soFar = { state, assignments: this.#assignments.slice(0, assigned) };
    const writes = writesBefore(sources, soFar, this.#trace, this.#step, this.#machine);
    const text = process === this.#label.self ? fact : `${process}: ${fact}`;
    // A definition with a compound value is listed without its operands.
    const show = valueFormatter(this.#machine);
    const words = new Set([fact, ...details].join(" ").split(/[^\p{L}\p{N}_]+/u));
    const operands = sources.flatMap(({ of, isOld }) => {
      if (isOld || !("variable" in of) || of.variable.role !== "field" || words.has(of.variable.name)) return [];
      const { variable, owner } = of;
      return `${owner ? `${owner}.` : ""}${variable.name} = ${abbreviate(show(state.get(variable, owner), variable.type), limits.value)}`;
    });
    return {
      decision: {
        kind,
        text,
        span,
        details: [...details, ...[...new Set(operands)].slice(0, limits.operands)],
        origins: { writes, forged: [] },
      },
      uses: [...definitions].flatMap(([id, definition]) =>
        parts.some(({ expression }) => mentions(expression, new Set([id]))) ? definition : [],
      ),
    };
  }

  #machineAt({ inboxes }: Moment): Machine {
    return inboxes ? { ...this.#machine, ...inspectorOf(this.#machine).inRound(inboxes) } : this.#machine;
  }

  #value(expression: Expr, moment: Moment): Value | undefined {
    const { bindings, self } = moment.scope;
    return this.#machineAt(moment).value(expression, moment.state, this.#before, bindings, self);
  }

  #show(value: Value, { type }: Expr): string {
    return typeof value === "boolean"
      ? String(value)
      : abbreviate(valueFormatter(this.#machine)(value, type), limits.value);
  }
}

/** Why an expression has its value: the lines that say so, and the parts of it that decide. */
interface Evidence {
  readonly details: readonly string[];
  readonly parts: readonly Question[];
}

/** The expressions that a statement evaluates for their values. A condition explains its own branches. */
const valuesComputedBy = (statement: Stmt): readonly Expr[] =>
  ["assign", "let", "setLocal", "send", "call"].includes(statement.kind) ? expressionsOf(statement) : [];

const sourceText = ({ span }: Stmt | Expr): string => oneLine(spanText(span));

/** Whether the user wrote the code. What is generated, as for a timer, has a single span for all its parts. */
const isWritten = ({ span }: Stmt | Expr, part: Expr): boolean =>
  inside(part.span, span) && part.span.start > span.start;
