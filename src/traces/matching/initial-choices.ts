/** States the choices of initial values, such as `state balance in Cents`, as an action, so that they can be solved. */
import { createMachine, type Machine, type State } from "../../checker/interpreter/index.ts";
import { type Action, allCodeIn, type Expr, type Local, type Stmt, type Variable } from "../../language/ir/index.ts";
import { variablesOf } from "./reads.ts";

export interface InitialAction {
  /** Leads from `before` to the initial states. */
  readonly action: Action;
  /** The initial states of the other variables, with placeholders for those that the action assigns. */
  readonly before: readonly State[];
  /** The domain of each choice that the action makes. */
  readonly domains: ReadonlyMap<Local, Expr>;
}

/** Negative ids cannot clash with the model's locals. */
const firstLocalId = -1000;

/**
 * Returns the action that assigns the `chosen` variables, and those whose initial values depend on them. Undefined if
 * there are none, or if one refers to its own process, since the action belongs to none.
 */
export function initialActionOf(machine: Machine, chosen: readonly Variable[]): InitialAction | undefined {
  const { model } = machine;
  if (chosen.length === 0) return undefined;
  const assigned: Variable[] = [];
  for (const one of model.initializationOrder)
    if (chosen.includes(one) || [...variablesOf(one.initial.value)].some((read) => assigned.includes(read)))
      assigned.push(one);
  if (allCodeIn(assigned.map(({ initial }) => initial.value)).some(({ kind }) => kind === "self")) return undefined;

  const domains = new Map<Local, Expr>();
  let body: readonly Stmt[] = model.initially.map((condition) => ({
    kind: "require",
    condition,
    span: condition.span,
  }));
  for (const variable of assigned.toReversed()) {
    const { name, type, span, initial, process } = variable;
    const owners = process?.members.map(
      (member): Expr => ({ kind: "member", name: member, type: { kind: "process", kinds: [process] }, span }),
    );
    for (const owner of owners?.toReversed() ?? [undefined]) {
      const assign = (value: Expr): Stmt => ({
        kind: "assign",
        place: { root: { variable, owner }, path: [], type, span },
        value,
        span,
      });
      const domain = initial.value;
      if (initial.mode === "value") body = [assign(initial.value), ...body];
      else {
        const local: Local = {
          id: firstLocalId - domains.size,
          name,
          type: "item" in domain.type ? domain.type.item : type,
        };
        domains.set(local, domain);
        const value: Expr = { kind: "checked", operand: { kind: "local", local, type, span }, type, span };
        body = [{ kind: "pick", binders: [{ local, domain }], body: [assign(value), ...body], span }];
      }
    }
  }
  const { span } = chosen[0]!;
  const placeholder: Expr = { kind: "literal", value: false, type: { kind: "bool" }, span };
  const initializationOrder = model.initializationOrder.map(
    (one): Variable => (assigned.includes(one) ? { ...one, initial: { mode: "value", value: placeholder } } : one),
  );
  const { states, failures } = createMachine({ ...model, initializationOrder, initially: [] }).initialStates();
  const action: Action = {
    id: -1,
    kind: "action",
    name: "initially",
    parameters: [],
    conditions: [],
    body,
    span,
    fair: false,
    urgent: false,
  };
  return failures.length > 0 ? undefined : { action, before: states, domains };
}
