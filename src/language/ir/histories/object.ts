/**
 * Type-checks an `object`. An object must be closed: each operation depends only on the object's
 * fields and its own arguments.
 */
import type { Span } from "../../../base/source/index.ts";
import { type Expression, nodesIn, type ObjectDeclaration } from "../../syntax/tree.ts";
import { block } from "../code/statements.ts";
import { declareField } from "../declarations/declare.ts";
import { coerce, typed } from "../expressions/expected.ts";
import type { Stmt, TypedObject, TypedOperation, Variable } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { codeScope, declareLocal, type Scope } from "../names/scope.ts";
import { resolveType } from "../names/type-nodes.ts";
import { reportDuplicate } from "../program/reporter.ts";

/** Initial values that the model sets in place of the object's own. */
type InitialValues = ReadonlyMap<string, { readonly value: Expression; readonly names: Names }>;

const scopeIn = (names: Names): Scope => ({ ...codeScope(names, undefined), old: false });

/** Type-checks `node`. `names` are the symbol tables of the unit that declares it. */
export function typeObject(
  context: Context,
  names: Names,
  node: ObjectDeclaration,
  initialValues?: InitialValues,
): TypedObject {
  const inner = names.inObject();
  if (node.fields.length === 0 || node.operations.length === 0)
    context.report("object", node.name.span, "an object needs at least one `state` and one `op`");
  const fields = node.fields.map((field, id) => {
    const variable = declareField(context, inner, field, undefined, id);
    const { name, type } = variable;
    const first = initialValues?.get(name) ?? (field.initial?.mode === "=" && { value: field.initial.value, names });
    if (!first) {
      context.report("missing-initial", field.span, `\`${name}\` needs a single initial value`, { expected: "`= e`" });
      return variable;
    }
    const what = `the initial value of \`${name}\``;
    const value = typed(context, scopeIn(first.names), first.value, type, what);
    variable.initial = { mode: "value", value: coerce(context, value, type, what, includes(type, value.type)) };
    return variable;
  });
  const operations = node.operations.map((operation) => {
    const first = node.operations.find(({ name }) => name.text === operation.name.text);
    if (first !== operation) reportDuplicate(context, operation.name, first?.name.span);
    return typeOperation(context, inner, operation, fields.length);
  });
  const object = { name: node.name.text, fields, operations, span: node.span };
  rejectExternalDependencies(context, object);
  return object;
}

/** Statements that have effects outside the object. */
const forbiddenStatements = new Set(["assert", "send", "broadcast", "reply", "invoke", "respond", "start", "stop"]);

function typeOperation(
  context: Context,
  names: Names,
  node: ObjectDeclaration["operations"][number],
  id: number,
): TypedOperation {
  const { span } = node;
  const name = node.name.text;
  let scope = scopeIn(names);
  const parameters = node.parameters.map((parameter) => {
    const local = context.local(parameter.name.text, resolveType(context, names, parameter.type, parameter.name.text));
    scope = declareLocal(context, scope, parameter.name, local);
    return local;
  });
  const result: Variable | undefined = node.result && {
    id,
    name: "the result",
    type: resolveType(context, names, node.result, name),
    storage: "state",
    role: "field",
    initial: { mode: "value", value: context.poison(span) },
    span,
  };
  const foreign = nodesIn(node.body).find((part) => forbiddenStatements.has(part.kind) || "call" in part);
  if (foreign) {
    context.report("object", foreign.span as Span, "this statement is not allowed in an operation of an object", {
      expected: "assignments to the object's fields, `let`, `var`, `if`, `match`, `for`, `pick`, `require` or `return`",
    });
    return { name, parameters, result, body: [], span };
  }
  const body = block(context, { result }, scope, node.body);
  if (result && !returns(body))
    context.report("return-value", node.name.span, `\`${name}\` may end without returning a value`, {
      hint: "end it with `return …`",
    });
  return { name, parameters, result, body, span };
}

const returns = (statements: readonly Stmt[]): boolean =>
  statements.some(
    (one) => one.kind === "leave" || (["if", "match", "pick"].includes(one.kind) && blocksOf(one).every(returns)),
  );

/** Reports dependencies on anything but the object's fields: the model's state, or the order of unordered members. */
function rejectExternalDependencies(context: Context, object: TypedObject): void {
  const own = new Set<unknown>([...object.fields, ...object.operations.map(({ result }) => result)]);
  const code = [object.fields.map(({ initial }) => initial.value), object.operations.map(({ body }) => body)];
  for (const part of allCodeIn(code)) {
    const { span } = part;
    const variable = part.kind === "read" ? part.variable : part.kind === "assign" && part.place.root.variable;
    if ((variable && !own.has(variable)) || part.kind === "sent" || part.kind === "enabled")
      context.report("object", span, `${object.name} can access only its own fields, not the state of the model`, {
        hint: "pass the value as an argument",
      });
    if (part.kind === "for" && part.unordered)
      context.report("object", span, "a loop in an object cannot iterate over unordered members", {
        hint: "assign a comprehension, or iterate over a sequence",
      });
  }
}
