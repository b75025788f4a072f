/**
 * Compares a variant of an abstract model with the one that `refines` substitutes for it because the names agree. If
 * `Value(n: 0..3)` replaces `Value(n: 0..1)`, the abstract model allows more than its text says.
 */
import type { Span } from "../../../base/source/index.ts";
import { type CaseNode, nodesIn, type TypeNode, type Unit } from "../../syntax/tree.ts";
import { haveSameValues } from "../model/map-keys.ts";
import { compatible, includes } from "../model/relations.ts";
import type { Case } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { resolveType } from "../names/type-nodes.ts";

/** `namesakes` has the types that were matched by name, each with the location of the `refines`. */
export function warnOfOtherFields(
  context: Context,
  unit: Unit,
  names: Names,
  namesakes: ReadonlyMap<string, Span>,
): void {
  for (const node of unit.declarations) {
    if (node.kind !== "type" || node.definition?.kind !== "variantType") continue;
    const { text } = node.name;
    const span = namesakes.get(text);
    const type = span && names.resolveOwn(node.name);
    if (type?.kind !== "variant") continue;
    const other = node.definition.cases.find((one, at) => hasOtherFields(context, names, one, type.cases[at]!));
    if (other)
      context.warn({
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
