/**
 * Which object a history is about: one of the model, or one of a theory that it uses. The types that a theory leaves open are
 * the model's of the same names; `with` says otherwise, and sets parameters and initial values.
 */
import { closest, didYouMean, type Phase } from "../../../base/source/index.ts";
import type { Expression, HistoryDeclaration, ObjectDeclaration, TypeDeclaration, Unit } from "../../syntax/tree.ts";
import { declare } from "../declarations/declare.ts";
import { checkAssumptions, lowerStructured } from "../declarations/parameters.ts";
import { lowerExpression } from "../expressions/expressions.ts";
import type { TypedObject } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { evaluateConstant } from "../program/constants.ts";
import type { Program } from "../program/program.ts";
import { mappedType } from "../properties/properties.ts";
import { typeObject } from "./object.ts";

/** An object, and where it is declared. */
export interface DeclaredObject {
  readonly unit: Unit;
  readonly node: ObjectDeclaration;
}

export const objectsIn = (units: readonly Unit[]): readonly DeclaredObject[] =>
  units.flatMap((unit) => unit.declarations.flatMap((node) => (node.kind === "object" ? [{ unit, node }] : [])));

/** An object without a model around it, as logs are held against it. */
export function lowerObject({ unit, node }: DeclaredObject, types: ReadonlyMap<string, Type>): Phase<TypedObject> {
  const context = new Context(lowerExpression, true);
  const value = typeObject(context, namesOf(context, unit, types, new Map()), node);
  return context.diagnostics.length > 0 ? { diagnostics: context.diagnostics } : { value, diagnostics: [] };
}

function namesOf(
  context: Context,
  unit: Unit,
  types: ReadonlyMap<string, Type>,
  parameters: Map<string, Expression>,
): Names {
  const { names, structured } = declare(context, unit, { parameters, faults: new Map() }, { types, kinds: new Map() });
  lowerStructured(context, names, structured);
  checkAssumptions(context, unit, names);
  return names;
}

/** What the `with` of a history says, by name. */
export const settingsOfHistory = ({ settings = [] }: HistoryDeclaration): ReadonlyMap<string, Expression> =>
  new Map(
    settings.map(({ target, value }) => [
      target.kind === "path" ? target.names.map(({ text }) => text).join(".") : "[…]",
      value,
    ]),
  );

/** Undefined after a mistake. */
export function objectOfHistory(
  context: Context,
  program: Program,
  model: Unit,
  names: Names,
  history: HistoryDeclaration,
): TypedObject | undefined {
  const found = findObject(context, objectsIn([model, ...program.theories.values()]), history);
  if (!found) return undefined;
  const { unit, node } = found;
  const mistakes = context.diagnostics.length;
  const settings = settingsOfHistory(history);
  const outer = unit === model ? [] : unit.declarations.filter((one) => one.kind === "type" || one.kind === "param");
  const settable = [...[...outer, ...node.fields].map(({ name }) => name.text), "ways"];
  for (const [name, { span }] of settings)
    if (!settable.includes(name))
      context.report("unknown-name", span, `${node.name.text} has no \`${name}\` to set`, {
        expected: settable.join(", "),
      });

  const types = new Map<string, Type>();
  const parameters = new Map<string, Expression>();
  for (const one of outer) {
    const { text } = one.name;
    const said = settings.get(text);
    if (one.kind === "param") {
      if (said) parameters.set(text, computed(said, names));
      continue;
    }
    const type = said ? mappedType(context, names, said) : namesake(one, names, history);
    if (type && !said) context.listener?.namesake(history, one.name, type);
    if (type) types.set(text, type);
    else if (isOpen(one))
      context.report("missing-symbol", history.span, `${node.name.text} needs to know what a \`${text}\` is`, {
        hint: `declare \`type ${text} = …\`, or add \`with { ${text} = … }\``,
      });
  }
  if (context.diagnostics.length > mistakes) return undefined;
  const instead = new Map([...settings].map(([name, value]) => [name, { value, names }]));
  return typeObject(context, unit === model ? names : namesOf(context, unit, types, parameters), node, instead);
}

function findObject(context: Context, all: readonly DeclaredObject[], { object }: HistoryDeclaration) {
  const [found, another] = all.filter(({ node }) => node.name.text === object.text);
  if (found && another)
    context.report("duplicate-name", found.node.name.span, `there are two objects \`${object.text}\``, {
      related: [{ span: another.node.name.span, message: "the other one" }],
    });
  if (found) return found;
  const near = closest(
    object.text,
    all.map(({ node }) => node.name.text),
  );
  context.report("unknown-name", object.span, `there is no object \`${object.text}\``, {
    hint: 'declare it, or bring one in: `use "lockstep/objects/register"`',
    ...didYouMean(near, object.span),
  });
  return undefined;
}

/** Any type, or any range. */
const isOpen = ({ definition }: TypeDeclaration): boolean =>
  !definition || (definition.kind === "namedType" && definition.name.text === "Int");

/** The model's type of that name, where the theory leaves it open. */
const namesake = (type: TypeDeclaration, names: Names, { by }: HistoryDeclaration): Type | undefined =>
  isOpen(type) ? names.resolve(type.name.text === "Client" ? by : type.name) : undefined;

/** The theory does not know the model's parameters. */
function computed(node: Expression, names: Names): Expression {
  const value = evaluateConstant(node, names);
  if (value === undefined) return node;
  return typeof value === "number"
    ? { kind: "integer", value, span: node.span }
    : { kind: "boolean", value, span: node.span };
}
