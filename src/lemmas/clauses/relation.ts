/**
 * A relation over sorts describes a part of a model's state, such as `p ∈ q.votes` or `sent(Vote { term: t } from p)`.
 * It is only text. The compiled engine evaluates it in samples, and the prover's encoder in queries.
 */
import { joined, type Pattern } from "./patterns.ts";
import type { Sort } from "./sorts.ts";

export interface Relation {
  readonly sorts: readonly Sort[];
  /**
   * - `message`: a message matches a pattern
   * - `fact`: a set has an item, a condition holds, or an option holds a record
   * - `case`: a value is one case of its type
   * - `function`: the last argument is the value of `term`
   */
  readonly kind: "message" | "fact" | "case" | "function";
  /** The formula or its negation, if all `guards` hold. Otherwise the relation is false. */
  text(holes: readonly string[], isTrue: boolean): string;
  /** The conditions under which `text` has a value: `p.best ≠ None` for `p.best.value.number`. */
  readonly guards: readonly Pattern[];
  /** The positions of the arguments that an atom may leave open. */
  readonly optional: readonly number[];
  /** For a message: the positions for which `text` accepts an empty string, and omits that part of the pattern. */
  readonly omittable?: readonly number[];
  /** For a message: whether the pattern always omits one of its fields. */
  readonly omitsField?: boolean;
  /** For a message that can be in flight twice: the relation that says so. */
  readonly twice?: Relation;
  /** For a function: its value. For a fact: the set of the last arguments for which it holds, if that has a name. */
  readonly term?: Pattern;
  /** For a function whose value is the content of an option: that option. */
  readonly option?: Pattern;
  /** Set for a definition with a quantifier. As a premise or as a conclusion, it says that something exists. */
  readonly hasQuantifier?: boolean;
  /** Set if it reads a declaration that the search has added to the model. */
  readonly isDerived?: boolean;
  /** Set for a linear law, which is a whole lemma. `subject` is the name of a field in it. */
  readonly law?: {
    readonly text: string;
    readonly subject: string;
    readonly isEquality: boolean;
    /** Whether it is tried before any clause. */
    readonly isPreferred: boolean;
  };
}

/** The relation whose text `format` makes from those of the parts. */
export function relationOf(
  kind: Relation["kind"],
  parts: readonly Pattern[],
  format: (texts: string[], isTrue: boolean) => string,
): Relation {
  const [yes, no] = [joined(parts, (texts) => format(texts, true)), joined(parts, (texts) => format(texts, false))];
  return { kind, sorts: yes.sorts, text: (holes, isTrue) => (isTrue ? yes : no).text(holes), guards: [], optional: [] };
}

/** The relation of a formula that binds at least as tightly as a comparison. */
export const condition = (formula: Pattern, kind: Relation["kind"] = "fact"): Relation =>
  relationOf(kind, [formula], ([text], isTrue) => {
    const isSimple = /^[\w.]+(\([^()]*\)|\[[^\]]*\])?$/.test(text!);
    return isTrue ? text! : isSimple ? `¬${text}` : `¬(${text})`;
  });

export const holesOf = ({ sorts }: Pick<Pattern, "sorts">): readonly string[] => sorts.map((_, at) => `hole_${at}`);

/** The formula of a relation, with its guards and with `holesOf` as its arguments. */
export function formulaOf(relation: Relation): string {
  const holes = holesOf(relation);
  return [...relation.guards.map((guard) => guard.text(holes)), relation.text(holes, true)].join(" ∧ ");
}

/** `∀ hole_0 ∈ A, hole_1 ∈ B: formula`, or only the formula if there are no holes. */
export function closedFormulaOf(relation: Relation): string {
  const binders = holesOf(relation).map((name, at) => `${name} ∈ ${relation.sorts[at]!.name}`);
  return `${binders.length > 0 ? `∀ ${binders.join(", ")}: ` : ""}${formulaOf(relation)}`;
}
