/** Lowers `after` declarations, and checks that they only record: they cannot change, cut or block a behaviour. */
import type { Block, Name, Statement, Unit } from "../../syntax/tree.ts";
import { withSnapshot } from "../expressions/snapshots.ts";
import { asGhost } from "../model/builders.ts";
import type { Stmt, Variable } from "../model/model.ts";
import { eachStatement } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import { declareLocal, findLocal, type Scope, type Snapshot } from "../names/scope.ts";

/** The statements that the `after` declarations of `target` add to its start and to its end. */
export function ghostUpdates(
  context: Context,
  scope: Scope,
  target: Block,
  lowerBlock: (inner: Scope, node: Block) => readonly Stmt[],
): { readonly atStart: readonly Stmt[]; readonly atEnd: readonly Stmt[] } {
  const updates = scope.names.ghostUpdates.get(target);
  if (!updates) return { atStart: [], atEnd: [] };
  const inner = withSnapshot(scope);
  const atEnd = updates.flatMap(({ body, sender, base }) => {
    const forbidden = forbiddenIn(body);
    for (const { kind, span } of forbidden)
      context.report("ghost-update", span, `\`after\` cannot contain ${kind === "call" ? "a call" : `\`${kind}\``}`, {
        expected: "assignments to ghosts, `insert`, `remove`, `append`, `let`, `var`, `if`, `match` or `for`",
      });
    if (forbidden.length > 0) return [];
    const statements = lowerBlock(sender ? withSender(context, inner, sender) : inner, body);
    eachStatement(statements, (statement) => checkAssignment(context, statement, base));
    return statements;
  });
  return { atStart: [...inner.snapshot.lets.values()].map(asGhost), atEnd: atEnd.map(asGhost) };
}

/** Gives the handler's sender this name, also inside `old`. The handler may have given it the same name, or another. */
function withSender(context: Context, scope: Scope & { readonly snapshot: Snapshot }, name: Name): Scope {
  const { sender, snapshot } = scope;
  if (!sender || findLocal(scope, name.text) === sender) return scope;
  const named = declareLocal(context, snapshot.scope, name, sender);
  return { ...named, snapshot: { ...snapshot, scope: named } };
}

function forbiddenIn({ statements }: Block): readonly Statement[] {
  return statements.flatMap((node) => {
    switch (node.kind) {
      case "assign":
      case "insert":
      case "remove":
      case "append":
      case "let":
        return [];
      case "if":
        return [node.then, node.otherwise].flatMap((block) => (block ? forbiddenIn(block) : []));
      case "match":
        return node.arms.flatMap(({ body }) => forbiddenIn(body));
      case "for":
        return forbiddenIn(node.body);
      default:
        // A statement that is not known to be harmless is refused.
        return [node];
    }
  });
}

function checkAssignment(context: Context, statement: Stmt, base: Unit | undefined): void {
  if (statement.kind !== "assign") return;
  const { root, span } = statement.place;
  const { name, storage } = root.variable;
  if (storage !== "ghost")
    context.report("ghost-update", span, `\`after\` cannot assign to \`${name}\`, which is not a ghost`, {
      hint: "record the value in a `ghost`, or change the code itself",
    });
  else if (base && declares(base, root.variable))
    context.report("ghost-update", span, `this \`after\` cannot assign to \`${name}\`, a ghost of ${base.name.text}`, {
      hint: `declare a new ghost, so that the properties of ${base.name.text} keep their meaning`,
    });
}

function declares({ declarations }: Unit, { name, process }: Variable): boolean {
  const siblings = process
    ? declarations.flatMap((node) => (node.kind === "process" && node.name.text === process.name ? node.body : []))
    : declarations;
  return siblings.some((node) => node.kind === "field" && node.name.text === name);
}
