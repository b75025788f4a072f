/**
 * Sorts parameters by their dependencies, since a file may declare them in any order. Each dependency cycle is reported
 * once.
 */
import type { Expression, ParamDeclaration } from "../../syntax/tree.ts";
import type { Context } from "../names/context.ts";

interface OrderedParameters {
  readonly nodes: readonly ParamDeclaration[];
  /** The parameters that are part of a cycle, and so have no value. */
  readonly circular: ReadonlySet<ParamDeclaration>;
}

/** `setTo` returns the expression that overrides a parameter's default, if any. */
export function orderParameters(
  context: Context,
  declared: readonly ParamDeclaration[],
  setTo: (name: string) => Expression | undefined,
): OrderedParameters {
  const byName = new Map(declared.map((node) => [node.name.text, node]));
  const nodes: ParamDeclaration[] = [];
  const circular = new Set<ParamDeclaration>();
  const visited = new Set<ParamDeclaration>();
  const path: ParamDeclaration[] = [];
  const visit = (node: ParamDeclaration): void => {
    const start = path.indexOf(node);
    if (start >= 0) {
      const cycle = path.slice(start);
      if (!cycle.some((other) => circular.has(other))) reportCycle(context, node, cycle);
      for (const other of cycle) circular.add(other);
      return;
    }
    if (visited.has(node)) return;
    visited.add(node);
    path.push(node);
    const wanted = mentionedNames(node.value, mentionedNames(setTo(node.name.text)));
    for (const name of wanted) {
      const other = byName.get(name);
      if (other) visit(other);
    }
    path.pop();
    nodes.push(node);
  };
  for (const node of declared) visit(node);
  return { nodes, circular };
}

function reportCycle(context: Context, { name }: ParamDeclaration, cycle: readonly ParamDeclaration[]): void {
  const others = cycle.slice(1);
  context.report("recursion", name.span, `the parameter \`${name.text}\` depends on itself`, {
    hint: "break the cycle by giving one of these parameters an independent value",
    related: others.map((other) => ({ span: other.name.span, message: `through \`${other.name.text}\`` })),
  });
}

/** All names that occur in a syntax tree. */
function mentionedNames(tree: unknown, found = new Set<string>()): Set<string> {
  if (Array.isArray(tree)) for (const item of tree) mentionedNames(item, found);
  else if (typeof tree === "object" && tree !== null) {
    if ("kind" in tree && tree.kind === "name" && "name" in tree && typeof tree.name === "string") found.add(tree.name);
    for (const [key, item] of Object.entries(tree)) if (key !== "span") mentionedNames(item, found);
  }
  return found;
}
