/**
 * Warns about names that silently shadow another meaning of the same word, such as a variable and a variant case, a
 * parameter and a member, or anything named `None`. Such collisions are deprecated.
 */
import type { Declaration, Name, Unit } from "../../syntax/tree.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { collidingName } from "../program/legacy.ts";

interface Claim {
  readonly name: Name;
  readonly what: string;
}

/** The value names that `declarations` introduce: those that can appear alone in an expression. */
function claimsOf(declarations: readonly Declaration[], owner?: string): readonly Claim[] {
  return declarations.flatMap((node): readonly Claim[] => {
    if (node.kind === "param") return [{ name: node.name, what: "a parameter" }];
    if (node.kind === "define") return [{ name: node.name, what: "a definition" }];
    if (node.kind === "field") return [{ name: node.name, what: owner ? `a field of ${owner}` : "a variable" }];
    return node.kind === "process" ? claimsOf(node.body, node.name.text) : [];
  });
}

/** Reports the collisions. Call it after all declarations of `unit` have been entered in `names`. */
export function reportHidden(context: Context, unit: Unit, names: Names): void {
  const report = (name: Name, what: string, hidden: string) =>
    context.deprecate(collidingName(name, `\`${name.text}\` is both ${what} and ${hidden}`));
  for (const { name, what } of claimsOf(unit.declarations)) {
    const hidden = names.constructed(name.text) ?? (what === "a parameter" ? names.memberOf(name.text) : undefined);
    if (hidden !== undefined) report(name, what, hidden);
  }
  for (const node of unit.declarations) {
    if (node.kind !== "process") continue;
    for (const code of node.body) {
      if (code.kind === "procedure" && names.procedures.get(undefined)?.has(code.name.text))
        report(code.name, `a procedure of ${node.name.text}`, "a top-level procedure");
    }
  }
  for (const node of unit.declarations) {
    if (node.kind !== "type" && node.kind !== "process") continue;
    const hidden = names.caseOf(node.name.text);
    if (hidden !== undefined) report(node.name, node.kind === "type" ? "a type" : "a process", hidden);
  }
}
