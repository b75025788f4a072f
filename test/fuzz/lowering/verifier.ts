/**
 * Verifies a lowered model: each value fits its destination or is checked, no placeholder for an error remains, code uses
 * only what its position provides, and no two definitions share an id. All evaluators share the lowering, so comparing
 * them cannot find such bugs.
 */
import { positionAt, spanText } from "../../../src/base/source/index.ts";
import { cached } from "../../../src/base/support/index.ts";
import {
  type Action,
  allCodeIn,
  type Binder,
  boundBy,
  type Code,
  type CodeHolder,
  calledBodyOf,
  childrenOf,
  codeOf,
  coverageMarksOf,
  type Define,
  type Expr,
  integer,
  type Local,
  type Model,
  type ProcessKind,
  type Property,
  type RunTarget,
  type Variable,
} from "../../../src/language/ir/index.ts";
import { membersOf, setOf, TypingRules } from "./typing-rules.ts";

/** What code needs from its position: a local by its id, a `self` of some process type, or more than the current state. */
type Need = number | ProcessKind | "previous state" | "round" | "behaviour";

const idsOf = (locals: readonly (Local | undefined)[]): readonly Need[] => locals.flatMap((local) => local?.id ?? []);
const boundIds = (binders: readonly Binder[]): readonly Need[] => binders.map(({ local }) => local.id);

function ownNeeds(code: Code): readonly Need[] {
  if (code.kind === "local" || (code.kind === "setLocal" && !code.declares)) return [code.local.id];
  if (code.kind === "self" && code.type.kind === "process") return code.type.kinds;
  if (code.kind === "old") return ["previous state"];
  if (code.kind === "inbox") return ["round"];
  return code.kind === "temporal" || code.kind === "taken" ? ["behaviour"] : [];
}

function providedToChildren(code: Code): readonly Need[] {
  if ("type" in code) return idsOf(boundBy(code));
  if (code.kind === "match") return idsOf(code.arms.flatMap(({ binds }) => binds));
  return "binders" in code ? boundIds(code.binders) : [];
}

function providedToCallee(code: Code): readonly (Need | undefined)[] {
  if (code.kind === "apply") return [code.define.process, ...idsOf(code.define.parameters)];
  return code.kind === "call" ? idsOf(code.procedure.parameters) : [];
}

class Verifier {
  readonly #model: Model;
  readonly #rules: TypingRules;
  /** For each verified node: its needs, each with a part that has it. */
  readonly #needs = new Map<Code, ReadonlyMap<Need, Code>>();
  readonly #defines = new Map<number, Define>();

  constructor(model: Model) {
    this.#model = model;
    this.#rules = new TypingRules(model);
  }

  errors(): TypingRules["errors"] {
    const [model, rules] = [this.#model, this.#rules];
    const { atoms, events, fairness } = model.behaviours;
    for (const { type, initial, process, role } of model.variables) {
      rules.fits(initial.value, initial.mode === "value" ? type : setOf(type), "initial value");
      this.#code(initial.value, process, role === "byzantine" ? "previous state" : undefined);
    }
    const initialized = new Set<Variable>();
    for (const variable of model.initializationOrder) {
      for (const code of allCodeIn(variable.initial.value))
        if (code.kind === "read") rules.require(initialized.has(code.variable), code, "uninitialized variable");
      initialized.add(variable);
    }
    for (const action of model.actions) this.#action(action);
    for (const property of model.properties) this.#property(property);
    for (const { formulas } of coverageMarksOf(model).conditions) this.#predicates(formulas, "previous state");
    this.#predicates([...model.terminal, ...model.constraints, ...model.initially, ...atoms]);
    for (const { where } of [...events.flat(), ...fairness.flatMap(({ patterns }) => patterns)])
      for (const { local, value } of where) {
        rules.comparable(value, local.type, "parameter");
        this.#code(value);
      }
    for (const [id, { binders, content, derivable }] of model.attacker?.forgeries ?? []) {
      rules.binders(binders);
      rules.fits(content, { kind: "record", fields: model.messages[id]!.fields }, "forged message");
      this.#code([binders, content, derivable], ...boundIds(binders));
    }
    for (const step of model.runs.flatMap(({ steps }) => steps))
      if (step.kind === "expect") this.#predicates([step.condition], "previous state");
      else this.#target(step.target);
    return rules.errors;
  }

  #action({ process, parameters, receives, conditions, guard, bound, unaided, body, rounds = [], span }: Action): void {
    const rules = this.#rules;
    rules.binders(parameters);
    rules.conditions(guard, bound, unaided, ...conditions.map(({ condition }) => condition));
    if (receives) {
      const { message, sender, content } = receives;
      rules.fits({ type: message.from, span }, sender.type, "sender");
      rules.fits({ type: { kind: "record", fields: message.fields }, span }, content.type, "received message");
      rules.fits(process && { type: membersOf(process), span }, message.to, "receiver");
    }
    const locals = [...boundIds(parameters), ...idsOf([receives?.sender, receives?.content])];
    this.#code([parameters, conditions, guard, bound, unaided, body], process, "previous state", ...locals);
    for (const handler of rounds) {
      rules.conditions(handler.guard, ...handler.conditions);
      rules.comparable(handler.index, integer(0, 0), "round");
      this.#code(handler, handler.process, "previous state", "round");
    }
  }

  #property({ kind, formula, abstraction }: Property): void {
    this.#code(formula, kind === "step invariant" || kind === "reachable" ? "previous state" : undefined);
    if (!abstraction) this.#rules.conditions(formula);
    else {
      const items = abstraction.model.variables.flatMap(
        ({ process, type }) => process?.members.map(() => type) ?? [type],
      );
      const envelopes = abstraction.model.messages.map(({ from, to, fields }) => {
        const item = { kind: "tuple", items: [from, to, ...fields.map(({ type }) => type)] } as const;
        return { kind: "set", item } as const;
      });
      this.#rules.fits(formula, { kind: "tuple", items: [...items, ...envelopes] }, "mapping");
      this.#rules.errors.push(...new Verifier(abstraction.model).errors());
    }
  }

  #target({ actions, self, arguments: values, picks, envelope }: RunTarget): void {
    const rules = this.#rules;
    for (const { parameters } of actions)
      for (const [at, { local }] of parameters.entries()) rules.comparable(values[at], local.type, "argument");
    this.#code([self, values, picks.map(({ value }) => value)], "previous state");
    if (!envelope) return;
    const { message, fields, from, to } = envelope;
    for (const { index, value } of fields) rules.comparable(value, message.fields[index]!.type, "message field");
    rules.comparable(from, message.from, "sender");
    rules.comparable(to, message.to, "receiver");
    this.#code([from, to, fields.map(({ value }) => value)], "previous state");
  }

  #predicates(predicates: readonly Expr[], provided?: Need): void {
    for (const predicate of predicates) this.#rules.conditions(predicate);
    this.#code(predicates, provided);
  }

  /** Verifies outermost code. */
  #code(holder: CodeHolder, ...provided: readonly (Need | undefined)[]): void {
    for (const [need, part] of this.#unmetNeeds(codeOf(holder), provided)) {
      // An `old` without a step is accepted with a warning.
      const isReported =
        need === "previous state" && this.#model.warnings.some(({ message }) => message.includes("`old`"));
      this.#rules.require(isReported, part, `no ${typeof need === "string" ? need : `such ${part.kind}`} here`);
    }
  }

  #unmetNeeds(list: readonly Code[], provided: readonly (Need | undefined)[]): ReadonlyMap<Need, Code> {
    const available = new Set(provided);
    const unmet = new Map<Need, Code>();
    for (const code of list) {
      for (const [need, part] of this.#needs.get(code) ?? this.#visit(code))
        if (!available.has(need)) unmet.set(need, part);
      if (code.kind === "let" || (code.kind === "setLocal" && code.declares)) available.add(code.local.id);
    }
    return unmet;
  }

  #visit(code: Code): ReadonlyMap<Need, Code> {
    if ("type" in code) this.#rules.expression(code);
    else this.#rules.statement(code);
    for (const define of code.kind === "apply" ? [code.define] : code.kind === "recurse" ? code.group : []) {
      const first = cached(this.#defines, define.id, () => define);
      this.#rules.require(first === define, code, "two definitions with one id");
    }
    const needs = new Map([
      ...ownNeeds(code).map((need) => [need, code] as const),
      ...this.#unmetNeeds(childrenOf(code), providedToChildren(code)),
      ...this.#unmetNeeds(calledBodyOf(code), providedToCallee(code)),
    ]);
    this.#needs.set(code, needs);
    return needs;
  }
}

/** One line for each rule that the model breaks, with the source text. */
export const loweringErrors = (model: Model): readonly string[] =>
  new Verifier(model).errors().map(({ message, span }) => {
    const { line } = positionAt(span.source, span.start);
    return `${message}, at ${span.source.path}:${line}: ${spanText(span).split("\n")[0]}`;
  });

/** Returns `model`. Throws if it breaks a rule. */
export function verified(model: Model): Model {
  const errors = loweringErrors(model);
  if (errors.length > 0) throw new Error(`the lowered model is invalid:\n${errors.join("\n")}`);
  return model;
}
