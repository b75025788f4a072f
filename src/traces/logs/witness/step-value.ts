/** Evaluates a condition of the model outside the step or the property to which it belongs. */
import { cached } from "../../../base/support/index.ts";
import { contentOf, type Label, type Machine, type State, type Value } from "../../../checker/interpreter/index.ts";
import { allCodeIn, type Code, type Expr, type Local } from "../../../language/ir/index.ts";

const localsBoundBy = (code: Code): readonly (Local | undefined)[] => {
  if (code.kind === "letIn") return [code.local];
  if (code.kind === "apply") return code.define.parameters;
  if (code.kind === "match") return code.arms.flatMap(({ binds }) => binds);
  return "binders" in code ? code.binders.map(({ local }) => local) : [];
};

const openReads = new WeakMap<Expr, readonly Code[]>();

/** Undefined if the expression fails, or reads the old state or a local that the label does not give. */
export function valueAt(machine: Machine, expr: Expr, state: State, label?: Label): Value | undefined {
  const bindings = new Map<number, Value>();
  const { action, parameters = [], envelope, self } = label ?? {};
  for (const [at, { value }] of parameters.entries()) bindings.set(action!.parameters[at]!.local.id, value);
  if (action?.receives && envelope)
    bindings.set(action.receives.sender.id, envelope.from).set(action.receives.content.id, contentOf(envelope));
  const open = cached(openReads, expr, () => {
    const all = allCodeIn(expr);
    const bound = all.flatMap(localsBoundBy).map((local) => local?.id);
    return all.filter((code) => code.kind === "old" || (code.kind === "local" && !bound.includes(code.local.id)));
  });
  const isClosed = open.every((code) => code.kind === "local" && bindings.has(code.local.id));
  return isClosed ? machine.value(expr, state, undefined, bindings, self) : undefined;
}
