/**
 * Interns the state predicates (atoms) of temporal formulas. Identical predicates, and their negations, share one atom,
 * so that contradictory formulas can be recognized.
 */
import { cached } from "../../../base/support/index.ts";
import type { Formula } from "../model/behaviours.ts";
import { conjunctionOf, localOf } from "../model/builders.ts";
import { canFail } from "../model/failing.ts";
import { mentionedLocals, mentionsSelf } from "../model/mentions.ts";
import type { Define, Expr, Local } from "../model/model.ts";
import { constantText } from "../model/type-values.ts";
import { bool, type ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/** The constant values of the locals in scope and of `self`. */
export interface Substitution {
  readonly locals: ReadonlyMap<number, Expr>;
  readonly bound: readonly Local[];
  readonly self?: Expr;
  /** The conditions under which the locals take these values. A predicate that can fail is false unless all hold. */
  readonly guards: readonly Instance[];
}

/** A definition that is applied to constants. */
type Instance = Extract<Expr, { kind: "apply" }>;

export class Atoms {
  readonly all: Expr[] = [];
  readonly #context: Context;
  readonly #numbers = new Map<string, number>();
  readonly #defines = new Map<string, Define>();
  readonly #conjunctions = new Map<string, Define>();
  readonly #structures = new Map<Expr, string>();

  constructor(context: Context) {
    this.#context = context;
  }

  /**
   * Interns a state predicate. Its free variables become the arguments of a generated definition, applied to their
   * values in `names`.
   */
  formula(expr: Expr, names: Substitution): Formula {
    if (expr.kind === "literal") return { kind: "constant", value: expr.value === true };
    const positive = positiveOf(expr);
    if (positive) {
      const operand = this.formula(positive, names);
      return operand.kind === "constant" ? { kind: "constant", value: !operand.value } : { kind: "not", operand };
    }
    const own = this.#instanceOf(expr, names);
    const instance = names.guards.length > 0 && canFail(expr) ? this.#conjunction([...names.guards, own]) : own;
    const constants = constantsOf(instance);
    const text = `${instance.define.id} ${constants.map((value) => constantText(value)).join(" ")}`;
    const isPlain = instance === own && constants.length === 0;
    return { kind: "state", atom: cached(this.#numbers, text, () => this.all.push(isPlain ? expr : instance) - 1) };
  }

  /** Returns `names` with further guards. Their free variables have the values in `scope`. */
  guarded(names: Substitution, conditions: readonly Expr[], scope: Substitution = names): Substitution {
    return { ...names, guards: [...names.guards, ...conditions.map((one) => this.#instanceOf(one, scope))] };
  }

  #instanceOf(expr: Expr, names: Substitution): Instance {
    const mentioned = mentionedLocals(expr);
    const parameters = names.bound.filter(({ id }) => mentioned.has(id)).sort((a, b) => a.id - b.id);
    const values = parameters.map(({ id }) => names.locals.get(id) as Expr);
    const self = names.self && mentionsSelf(expr) ? names.self : undefined;
    const define = this.#defineOf(expr, parameters, self);
    return { kind: "apply", define, self, arguments: values, type: bool, span: expr.span };
  }

  /** Joins instances into one. Their constants stay arguments, so that symmetry reduction can rename them. */
  #conjunction(parts: readonly Instance[]): Instance {
    const { span } = parts.at(-1)!;
    const define = cached(this.#conjunctions, parts.map((part) => part.define.id).join(), (): Define => {
      const parameters: Local[] = [];
      const parameter = (name: string, type: Local["type"]): Expr => {
        parameters.push(this.#context.local(name, type));
        return localOf(parameters.at(-1)!, span);
      };
      const operands = parts.map(
        (part): Expr => ({
          ...part,
          self: part.self && parameter("self", part.self.type),
          arguments: part.define.parameters.map(({ name, type }) => parameter(name, type)),
        }),
      );
      return { id: this.#context.number(), name: "atom", parameters, body: conjunctionOf(operands, span), span };
    });
    return { kind: "apply", define, arguments: parts.flatMap(constantsOf), type: bool, span };
  }

  #defineOf(expr: Expr, parameters: readonly Local[], self: Expr | undefined): Define {
    const process: ProcessKind | undefined = self?.type.kind === "process" ? self.type.kinds[0] : undefined;
    const structure = this.#structures.get(expr) ?? structureOf(expr, parameters, () => this.#context.number());
    this.#structures.set(expr, structure);
    const key = `${process?.name ?? ""} ${structure}`;
    let define = this.#defines.get(key);
    if (!define) {
      define = { id: this.#context.number(), name: "atom", process, parameters, body: expr, span: expr.span };
      this.#defines.set(key, define);
    }
    return define;
  }
}

const constantsOf = ({ self, arguments: values }: Instance): readonly Expr[] => (self ? [self, ...values] : values);

/** If `expr` is a negation (`not`, `!=` or `notin`), returns its positive form. */
function positiveOf(expr: Expr): Expr | undefined {
  if (expr.kind === "not") return expr.operand;
  if (expr.kind === "compare" && expr.operator === "!=") return { ...expr, operator: "=" };
  return expr.kind === "setOperation" && expr.operator === "notin" ? { ...expr, operator: "in" } : undefined;
}

/** A key that is equal for expressions that differ only in source location and in the names of locals. */
function structureOf(expr: Expr, parameters: readonly Local[], newId: () => number): string {
  const locals = new Map<number, number>();
  const numberOf = ({ id }: Local): number => {
    const number = locals.get(id) ?? locals.size;
    locals.set(id, number);
    return number;
  };
  const text = (value: unknown): string =>
    JSON.stringify(value, (key, part: unknown) => {
      if (key === "span" || key === "doc") return undefined;
      // Action references are not resolved yet, so make the key unique.
      if (typeof part === "function") return `function ${newId()}`;
      if (typeof part !== "object" || part === null) return part;
      if (key === "local") return [numberOf(part as Local), (part as Local).type];
      return key !== "" && "id" in part ? [key, part.id] : part;
    });
  return `${text(parameters.map((local) => ({ local })))} ${text(expr)}`;
}
