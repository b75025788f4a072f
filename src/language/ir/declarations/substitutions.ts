/**
 * Reports if what `refines` substitutes in an abstract model lets it allow more than its text says, as when
 * `Value(n: 0..3)` replaces `Value(n: 0..1)`.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import { type CaseNode, type Expression, namesIn, nodesIn, type TypeNode, type Unit } from "../../syntax/tree.ts";
import { haveSameValues } from "../model/map-keys.ts";
import { compatible, includes } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import type { Case } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { resolveType } from "../names/type-nodes.ts";
import { evaluateUnpinned } from "../program/constants.ts";
import { ownParameters } from "../program/imported-parameters.ts";
import { namesUsedBy, shownValue } from "./parameters.ts";

/** The types and parameters that were matched by name, each with the location of the `refines`. */
type Namesakes = ReadonlyMap<string, Span>;

export function checkSubstitutions(context: Context, unit: Unit, names: Names, namesakes: Namesakes): void {
  checkFields(context, unit, names, namesakes);
  checkFormulas(context, unit, names, namesakes);
  checkSizes(context, unit, names);
}

/** A wrong `param Quorum = N div 2` would otherwise replace the correct formula that it is to be checked against. */
function checkFormulas(context: Context, unit: Unit, names: Names, namesakes: Namesakes): void {
  for (const { name, value } of ownParameters(unit)) {
    const { text } = name;
    const span = namesakes.get(text);
    if (!span || namesIn(value).length === 0) continue;
    const [own, given] = [evaluateUnpinned(value, names), names.constants.get(text)];
    if (own === undefined || own === given) continue;
    context.reportAmbiguity({
      rule: "refinement",
      span,
      message: `\`${text}\` = ${shownValue(given, value)} replaces that of ${unit.name.text}, where \`${spanText(value.span)}\` is ${shownValue(own, value)}`,
      hint: `declare the same formula in both; if the replacement is intended, add \`${text} = ${text}\` to the mapping`,
    });
  }
}

/** If five members replace `n[1..N]` while N stays 3, `len(votes) > N div 2` is not a majority of them. */
function checkSizes(context: Context, unit: Unit, names: Names): void {
  const code = unit.declarations.filter(({ kind }) => ["action", "process", "field", "initially"].includes(kind));
  const used = namesBehind(unit, code);
  for (const node of unit.declarations) {
    if (node.kind !== "type" || !node.definition) continue;
    const { definition, name } = node;
    const [low, high] = endsOf(definition).map((end) => evaluateUnpinned(end, names));
    if (typeof low !== "number" || typeof high !== "number") continue;
    const count = cardinality(names.resolveOwn(name)!);
    const parameter = [...namesBehind(unit, definition)].find((one) => used.has(one) && names.constants.has(one));
    if (parameter === undefined || count === high - low + 1) continue;
    context.reportAmbiguity({
      rule: "refinement",
      span: node.span,
      message: `\`${name.text}\` has ${high - low + 1} values in ${unit.name.text}, whose steps also use \`${parameter}\`, but the type that replaces it has ${count}`,
      hint: `set \`${parameter}\` in the \`with\` clause of \`refines\`, so that the sizes agree; if the two types are unrelated, rename one`,
    });
  }
}

/** The ends of the range in `1..N` or `n[1..N]`. Empty for other types. */
function endsOf(type: TypeNode): readonly Expression[] {
  if (type.kind === "rangeType") return [type.low, type.high];
  return type.kind === "memberType" && type.range.kind === "binary" ? [type.range.left, type.range.right] : [];
}

/** The names in `part`, and in the definitions and parameters that it uses, directly or not. */
function namesBehind(unit: Unit, part: unknown): ReadonlySet<string> {
  const found = new Set(namesIn(part));
  for (const name of found) for (const inner of namesUsedBy(unit, name)) found.add(inner);
  return found;
}

function checkFields(context: Context, unit: Unit, names: Names, namesakes: Namesakes): void {
  for (const node of unit.declarations) {
    if (node.kind !== "type" || node.definition?.kind !== "variantType") continue;
    const { text } = node.name;
    const span = namesakes.get(text);
    const type = span && names.resolveOwn(node.name);
    if (type?.kind !== "variant") continue;
    const other = node.definition.cases.find((one, at) => hasOtherFields(context, names, one, type.cases[at]!));
    if (other)
      context.reportAmbiguity({
        rule: "refinement",
        span,
        message: `\`${text}\` replaces that of ${unit.name.text}, although its case \`${other.name.text}\` allows other values or orders its fields differently`,
        hint: `declare the same fields in both; if the replacement is intended, add \`${text} = ${text}\` to the mapping`,
      });
  }
}

function hasOtherFields(context: Context, names: Names, written: CaseNode, { fields }: Case): boolean {
  if (written.fields.length !== fields.length) return true;
  return written.fields.some(({ name, type: node }, at) => {
    if (fields.some((field, position) => field.name === name.text && position !== at)) return true;
    // Resolving an inline type would declare its cases or members, and in a proof it could fix a parameter.
    if (context.sizes || (nodesIn(node) as readonly TypeNode[]).some(isInline)) return false;
    const errors = context.diagnostics.length;
    const type = resolveType(context, names, node, name.text);
    context.rollBack(errors);
    const given = fields[at]!.type;
    return !compatible(type, given) || !(includes(type, given) || haveSameValues(type, given));
  });
}

const isInline = ({ kind }: TypeNode): boolean =>
  kind === "variantType" || kind === "symmetricType" || kind === "memberType";
