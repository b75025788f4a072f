/**
 * Lets a statement that only observes the model read what properties can: ghosts, and the fields of other processes.
 * An `assert` does, and so does `if x > best { best := x }` for a ghost `best`. Whether a statement only observes is known
 * once it is lowered, so until then the errors about such reads are held back.
 */
import type { Statement } from "../../syntax/tree.ts";
import type { Local, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import type { Context } from "../names/context.ts";
import { type RestrictedRead, reportRestrictedRead, type Scope } from "../names/scope.ts";

/** Lowers `node` with `lower`. Its restricted reads are errors, unless it or an enclosing statement only observes. */
export function withObserverReads(
  context: Context,
  scope: Scope,
  node: Statement,
  lower: (inner: Scope) => Stmt[],
): Stmt[] {
  const restrictedReads: RestrictedRead[] = [];
  const statements = lower({ ...scope, restrictedReads });
  if (restrictedReads.length === 0) return statements;
  const effect = firstEffect(statements, new Set(), false);
  // The processes run a round at once, so none can observe another in the middle of it.
  const seesRound = scope.inbox !== undefined && restrictedReads.some(({ rule }) => rule === "private-field");
  if (!effect && !seesRound && statements.length > 0) return statements.map((one) => ({ ...one, isObserver: true }));
  for (const read of restrictedReads) {
    const isExplained = read.rule === "ghost-read" && !read.related && effect && isBranching(node, read);
    const explanation = isExplained && {
      hint: `put the ghost updates and assertions in ${node.kind === "if" ? "an" : "a"} \`${node.kind}\` of their own, whose body does nothing else`,
      related: [{ span: effect.span, message: "this would depend on the ghost" }],
    };
    reportRestrictedRead(context, scope, { ...read, ...explanation });
  }
  return statements;
}

/** Whether `read` decides which of the blocks of `node` run. */
function isBranching(node: Statement, { span }: RestrictedRead): boolean {
  const first =
    node.kind === "if" ? node.then : node.kind === "for" ? node.body : node.kind === "match" && node.arms[0]?.body;
  return !!first && span.start < first.span.start;
}

/** The first statement that can change, block or cut a behaviour. `own` collects the `var`s that are declared inside. */
function firstEffect(statements: readonly Stmt[], own: Set<Local["id"]>, isInProcedure: boolean): Stmt | undefined {
  for (const statement of statements) {
    if (statement.kind === "setLocal" && statement.declares) own.add(statement.local.id);
    if (!isHarmless(statement, own, isInProcedure)) return statement;
    const effect = firstEffect(blocksOf(statement).flat(), own, isInProcedure || statement.kind === "call");
    if (effect) return effect;
  }
  return undefined;
}

/** Whether `statement` has no effect on a behaviour, apart from those of its blocks. */
function isHarmless(statement: Stmt, own: ReadonlySet<Local["id"]>, isInProcedure: boolean): boolean {
  switch (statement.kind) {
    case "assign": {
      // A running timer enables `tick`, even if it is a ghost.
      const { storage, role } = statement.place.root.variable;
      return storage === "ghost" && role === "field";
    }
    case "setLocal":
      return own.has(statement.local.id);
    case "leave":
      return isInProcedure;
    case "assert":
    case "let":
    case "if":
    case "match":
    case "for":
    case "call":
      return true;
    default:
      // A statement that is not known to be harmless has an effect.
      return false;
  }
}
