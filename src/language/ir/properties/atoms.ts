/**
 * Interns the state predicates (atoms) of temporal formulas. Identical predicates, and their negations, share one atom,
 * so that contradictory formulas can be recognized.
 */
import type { Formula } from "../model/behaviours.ts";
import { mentionedLocals, mentionsSelf } from "../model/mentions.ts";
import type { Define, Expr, Local } from "../model/model.ts";
import { constantText } from "../model/type-values.ts";
import { bool, type ProcessKind } from "../model/types.ts";

/** The constant values of the locals in scope and of `self`. */
export interface Substitution {
  readonly locals: ReadonlyMap<number, Expr>;
  readonly bound: readonly Local[];
  readonly self?: Expr;
}

export class Atoms {
  readonly all: Expr[] = [];
  readonly #newId: () => number;
  readonly #numbers = new Map<string, number>();
  readonly #defines = new Map<string, Define>();
  readonly #structures = new Map<Expr, string>();

  constructor(newId: () => number) {
    this.#newId = newId;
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
    const mentioned = mentionedLocals(expr);
    const parameters = names.bound.filter(({ id }) => mentioned.has(id)).sort((a, b) => a.id - b.id);
    const values = parameters.map(({ id }) => names.locals.get(id) as Expr);
    const self = names.self && mentionsSelf(expr) ? names.self : undefined;
    const define = this.#defineOf(expr, parameters, self);
    const text = `${define.id} ${self ? constantText(self) : ""} ${values.map((value) => constantText(value)).join(" ")}`;
    let atom = this.#numbers.get(text);
    if (atom === undefined) {
      const isPlain = parameters.length === 0 && self === undefined;
      const applied: Expr = { kind: "apply", define, self, arguments: values, type: bool, span: expr.span };
      atom = this.all.push(isPlain ? expr : applied) - 1;
      this.#numbers.set(text, atom);
    }
    return { kind: "state", atom };
  }

  #defineOf(expr: Expr, parameters: readonly Local[], self: Expr | undefined): Define {
    const process: ProcessKind | undefined = self?.type.kind === "process" ? self.type.kinds[0] : undefined;
    const structure = this.#structures.get(expr) ?? structureOf(expr, parameters, this.#newId);
    this.#structures.set(expr, structure);
    const key = `${process?.name ?? ""} ${structure}`;
    let define = this.#defines.get(key);
    if (!define) {
      define = { id: this.#newId(), name: "atom", process, parameters, body: expr, span: expr.span };
      this.#defines.set(key, define);
    }
    return define;
  }
}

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
