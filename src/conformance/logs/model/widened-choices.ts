/**
 * Extends the choices that run out at the end of a type, such as a ballot above the current one or an unused id. A choice
 * without a condition, such as the throw of a die, is behaviour and keeps its values.
 */
import {
  type Binder,
  type Expr,
  integer,
  type Model,
  reachableFrom,
  type Stmt,
  type Type,
} from "../../../language/ir/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";

const minExtension = 4;

/** `isWanted` receives the domain of each such choice, and says whether to extend it. */
export function withWidenedChoices(model: Model, isWanted: (domain: Expr) => boolean = () => true): Model {
  const stored = [...model.variables, ...model.messages.flatMap(({ fields }) => fields)].flatMap(({ type }) =>
    sizedTypesIn(type),
  );
  const widen = (binders: readonly Binder[], condition: unknown) =>
    binders.map((binder) => {
      const { domain } = binder;
      const values = domain.type.kind === "set" ? domain.type.item : undefined;
      if (values?.kind !== "int" || !runsOut(binder, condition, stored) || !isWanted(domain)) return binder;
      const high = values.high + Math.max(minExtension, values.high - values.low);
      const { span } = domain;
      const type: Type = { kind: "set", item: integer(values.low, high) };
      const wider: Expr =
        domain.kind === "range"
          ? { ...domain, high: { kind: "literal", value: high, type: integer(high, high), span }, type }
          : { kind: "domain", of: type.item, type, span };
      return { ...binder, domain: wider };
    });
  const inBlock = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements.map((one): Stmt => {
      switch (one.kind) {
        case "pick":
          return { ...one, binders: widen(one.binders, [one.where, requirements(one.body)]), body: inBlock(one.body) };
        case "if":
          return { ...one, then: inBlock(one.then), otherwise: inBlock(one.otherwise) };
        case "match":
          return { ...one, arms: one.arms.map((arm) => ({ ...arm, body: inBlock(arm.body) })) };
        case "for":
          return { ...one, body: inBlock(one.body) };
        case "call":
          return { ...one, procedure: { ...one.procedure, body: inBlock(one.procedure.body) } };
        default:
          return one;
      }
    });
  const actions = model.actions.map((action) => ({
    ...action,
    parameters: widen(action.parameters, [action.guard, requirements(action.body)]),
    body: inBlock(action.body),
  }));
  return { ...model, actions };
}

const requirements = (body: readonly Stmt[]) => body.filter(({ kind }) => kind === "require");

/**
 * Whether the choice is from a named type and has a condition, or is from a range that ends where a stored type does and
 * must lie above some value.
 */
function runsOut({ local, domain }: Binder, condition: unknown, stored: readonly Type[]): boolean {
  const parts = [...reachableFrom(condition)] as unknown as readonly Expr[];
  const isChosen = (part: Expr) => part.kind === "local" && part.local === local;
  if (domain.kind === "domain") return parts.some(isChosen);
  if (domain.kind !== "range") return false;
  const end = constantOf(domain.high);
  const isAbove = (part: Expr) =>
    part.kind === "compare" &&
    ((part.operator.startsWith(">") && isChosen(part.left)) || (part.operator.startsWith("<") && isChosen(part.right)));
  return (
    stored.some((type) => type.kind === "int" && type.high === end) &&
    (constantOf(domain.low) === undefined || parts.some(isAbove))
  );
}

const constantOf = ({ type }: Expr): number | undefined =>
  type.kind === "int" && type.low === type.high ? type.low : undefined;
