/**
 * Prepares a model's setting of a theory's parameter. It is written with the model's names, but lowered with the
 * theory's, where the same name may mean something else.
 */
import { spanText } from "../../../base/source/index.ts";
import { isRecord } from "../../../base/support/index.ts";
import { type BoundName, type Expression, namesIn, type Pattern, type Unit } from "../../syntax/tree.ts";
import { type ConstantNames, evaluateConstant } from "./constants.ts";
import { declares, exportersOf, mentionedIn } from "./exports.ts";
import type { Reporter } from "./reporter.ts";

/** Replaces the constant parts of `node` by literals. `bound` has the names that enclosing expressions bind. */
export function foldSetting(
  node: Expression,
  model: Unit,
  names: ConstantNames,
  bound: readonly string[] = [],
): Expression {
  const { span } = node;
  const value = namesIn(node).some((name) => bound.includes(name)) ? undefined : evaluateConstant(node, names);
  if (value !== undefined)
    return typeof value === "number" ? { kind: "integer", value, span } : { kind: "boolean", value, span };
  const fold = (part: Expression) => foldSetting(part, model, names, bound);
  switch (node.kind) {
    case "set":
    case "tuple":
    case "sequence":
      return { ...node, items: node.items.map(fold) };
    case "record":
      return { ...node, fields: node.fields.map((field) => ({ ...field, value: fold(field.value) })) };
    case "call":
      return { ...node, arguments: node.arguments.map(fold) };
    case "binary":
      return { ...node, left: fold(node.left), right: fold(node.right) };
    default: {
      // Only the model's own names need replacing. Folding the theory's parameters would fix their values in a proof.
      if (!namesIn(node).some((name) => declares(model.declarations, name))) return node;
      const inner = [...bound, ...boundNamesIn(node)];
      return mapOperands(node, (part) => foldSetting(part, model, names, inner));
    }
  }
}

const isNode = (part: unknown): boolean => isRecord(part) && "kind" in part && "span" in part;

/** Copies `node`, applying `change` to each direct subexpression that is not inside a type. */
function mapOperands(node: Expression, change: (part: Expression) => Expression): Expression {
  const copy = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(copy);
    if (!isRecord(part)) return part;
    if (part !== node && isNode(part)) return change(part as Expression);
    return Object.fromEntries(
      Object.entries(part).map(([key, item]) => [key, key === "span" || key === "type" ? item : copy(item)]),
    );
  };
  return copy(node) as Expression;
}

/** The names that `node` itself binds. The cases in its patterns are listed too. */
function boundNamesIn(node: Expression): readonly string[] {
  const inName = ({ text, parts }: BoundName): readonly string[] => parts?.flatMap(inName) ?? [text];
  const inPattern = (one: Pattern): readonly string[] => [one.name.text, ...(one.arguments ?? []).flatMap(inPattern)];
  if (node.kind === "match") return node.arms.flatMap(({ pattern }) => inPattern(pattern));
  return [
    ...("binder" in node ? [node.binder] : []),
    ...("binders" in node ? node.binders : []),
    ...("comprehension" in node ? node.comprehension.binders : []),
    ...("local" in node ? [node.local] : []),
  ].flatMap(({ name }) => inName(name));
}

/**
 * Reports each name in a folded setting that the model declares, but that means a theory's declaration there. `mapped`
 * has the types of the theory that the model replaces.
 */
export function checkNamesakes(
  reporter: Reporter,
  folded: Expression,
  model: Unit,
  theory: Unit,
  mapped: readonly string[] = [],
): void {
  for (const name of mentionedIn(folded)) {
    const [home = theory] = exportersOf(theory, name);
    const [own, other] = [model, home].map(({ declarations }) =>
      declarations.find(
        (one) => (one.kind === "param" || one.kind === "define" || one.kind === "type") && one.name.text === name,
      ),
    );
    if (!own || !other || mapped.includes(name) || (other.kind === "type" && !other.definition)) continue;
    if (spanText(own.span) === spanText(other.span) && own.kind !== "param" && mentionedIn(own).length === 0) continue;
    reporter.reportAmbiguity({
      rule: "hidden-parameter",
      span: folded.span,
      message: `this sets a parameter of ${theory.name.text}, so \`${name}\` means that of ${home.name.text}, not the model's`,
      hint: `write out the value; if you mean the theory's \`${name}\`, rename the model's`,
    });
  }
}
