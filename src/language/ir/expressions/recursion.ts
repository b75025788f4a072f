/**
 * Lowers definitions that call each other. Calls within such a group become `recurse` nodes. For all other callers, each
 * definition gets an ordinary `Define` whose body enters the group.
 *
 * Traversals do not follow a `recurse` node, so the typed model stays acyclic and no analysis needs a fixed point. If a
 * recursive call changes `self`, the process becomes a parameter, or an analysis would count another process's fields
 * as the caller's own. The depth is counted for each group, so a definition's value does not depend on its caller and
 * can be cached.
 */
import type { Span } from "../../../base/source/index.ts";
import { localOf, self } from "../model/builders.ts";
import type { Define, Expr } from "../model/model.ts";
import { mapParts } from "../model/parts.ts";
import { widen } from "../model/relations.ts";
import { never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { OpenDefine } from "../names/names.ts";
import { addUsage, noUsage } from "../names/usage.ts";

const resultOf = ({ result }: OpenDefine): Type => widen(result ?? never);

/** Records that the definition being lowered calls `callee` on `owner`. Returns the call without its arguments. */
export function recursiveCall(
  context: Context,
  callee: OpenDefine,
  owner: Expr | undefined,
  span: Span,
): Omit<Extract<Expr, { kind: "recurse" }>, "arguments"> {
  const caller = context.openDefines.findLast(({ body }) => !body)!;
  caller.lowest = Math.min(caller.lowest, callee.lowest);
  const target = () => callee.member!;
  callee.calls.push({ self: owner, span, target });
  return { kind: "recurse", target, group: [], type: resultOf(callee), span };
}

/** Completes the entries of a group whose bodies are all lowered. */
export function closeGroup(context: Context, opens: readonly OpenDefine[]): void {
  const owners = new Map(opens.flatMap(({ calls }) => calls.map((call) => [call.target, call.self] as const)));
  // If a call changes the process, `self` becomes a parameter, so that no analysis takes its fields for the caller's own.
  const passesSelf = [...owners.values()].some((owner) => owner && owner.kind !== "self");
  const usage = noUsage();
  for (const open of opens) addUsage(usage, open.usage, passesSelf);
  const isValid = opens.every((open) => validate(context, open));
  const group = opens.map((open): Define => {
    const {
      node: { name, span },
      process,
    } = open.entry;
    const own = passesSelf && process && context.local("self", { kind: "process", kinds: [process] });
    const withOwners = (expr: Expr): Expr => {
      if (expr.kind === "self" && own) return localOf(own, expr.span);
      const owner = expr.kind === "recurse" && owners.get(expr.target);
      return mapParts(owner ? { ...expr, arguments: [...expr.arguments, owner] } : expr, withOwners);
    };
    const parameters = own ? [...open.parameters, own] : open.parameters;
    const body = passesSelf ? withOwners(open.body!) : open.body!;
    open.member = { id: context.number(), name: name.text, process, parameters, body, span };
    return open.member;
  });
  for (const [at, open] of opens.entries()) {
    const member = group[at]!;
    const {
      process,
      body: { span },
    } = member;
    // The members' parameters have other values in each call, so the entry has its own.
    const parameters = open.parameters.map(({ name, type }) => context.local(name, type));
    const given = [
      ...parameters.map((local) => localOf(local, span)),
      ...(passesSelf && process ? [self(process, span)] : []),
    ];
    const body: Expr = isValid
      ? { kind: "recurse", target: () => member, group, arguments: given, type: resultOf(open), span }
      : context.poison(span);
    open.entry.usage = usage;
    open.entry.define = { ...member, id: context.number(), parameters, body };
  }
}

function validate(context: Context, { entry: { node, process }, result, usage, calls }: OpenDefine): boolean {
  const { text } = node.name;
  const reject = (message: string, hint: string): false => {
    context.report("recursion", calls[0]!.span, `\`${text}\` ${message}`, { hint });
    return false;
  };
  if (!process && !node.parameters?.length)
    return reject("is defined in terms of itself", "a recursive definition needs parameters and a result type");
  if (!result)
    return reject(
      "is recursive, so it needs a result type",
      `write it before the \`=\`, as in \`define ${text}${node.parameters ? "(…)" : ""}: Bool = …\``,
    );
  if (usage.temporal || usage.reaching)
    return reject(
      "is a temporal formula, so it cannot be recursive",
      "apply the temporal operator to a call of the definition",
    );
  return true;
}
