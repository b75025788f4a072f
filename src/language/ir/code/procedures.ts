/**
 * Lowers procedures, each once, at its first call. Procedures may call each other but cannot be recursive. This file
 * and `statements.ts` import each other, because a procedure contains statements and a statement may call a procedure.
 */

import type { Span } from "../../../base/source/index.ts";
import { extentOfBody } from "../model/extent.ts";
import type { Local, Procedure } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { Names, ProcedureEntry } from "../names/names.ts";
import { codeScope, declareLocal } from "../names/scope.ts";
import { resolveType } from "../names/type-nodes.ts";
import { type BlockContext, wholeBody } from "./statements.ts";

export function elaborateProcedure(
  context: Context,
  names: Names,
  entry: ProcedureEntry,
  code: BlockContext,
  span: Span,
): Procedure | undefined {
  const { node } = entry;
  if (entry.state === "busy") {
    context.report("recursion", span, `\`${node.name.text}\` calls itself`, {
      hint: "procedures cannot be recursive; use a `for` loop",
    });
    return undefined;
  }
  if (entry.state === "done") return entry.procedure;
  entry.state = "busy";
  let scope = codeScope(names, entry.process);
  const parameters: Local[] = [];
  for (const parameter of node.parameters) {
    const local = context.parameter(
      parameter.name.text,
      resolveType(context, names, parameter.type, parameter.name.text),
    );
    parameters.push(local);
    scope = declareLocal(context, scope, parameter.name, local);
  }
  context.expansion.enter(node.name);
  const body = wholeBody(context, { sends: code.sends }, scope, node.body);
  entry.procedure = {
    id: context.number(),
    name: node.name.text,
    process: entry.process,
    parameters,
    body,
    span: node.span,
  };
  context.expansion.leave(extentOfBody(entry.procedure));
  entry.state = "done";
  return entry.procedure;
}
