/**
 * Instantiates the object that a history refers to, which is declared in the model or in a theory that it uses. A
 * theory's abstract types default to the model's types with the same names. The `with` clause overrides these, and sets
 * parameters and initial values.
 */
import { closest, didYouMean, type Phase, type Span } from "../../../base/source/index.ts";
import {
  type Expression,
  type HistoryDeclaration,
  nodesIn,
  type ObjectDeclaration,
  type TypeDeclaration,
  type Unit,
} from "../../syntax/tree.ts";
import { declare } from "../declarations/declare.ts";
import { checkAssumptions, lowerStructured } from "../declarations/parameters.ts";
import { lowerExpression } from "../expressions/expressions.ts";
import type { TypedObject } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { qualifiedAt } from "../program/component-names.ts";
import type { Program } from "../program/program.ts";
import { checkNamesakes, foldSetting } from "../program/theory-settings.ts";
import { mappedType } from "../properties/properties.ts";
import { typeObject } from "./object.ts";

/** An object declaration and the unit that contains it. */
export interface DeclaredObject {
  readonly unit: Unit;
  readonly node: ObjectDeclaration;
}

export const objectsIn = (units: readonly Unit[]): readonly DeclaredObject[] =>
  units.flatMap((unit) => unit.declarations.flatMap((node) => (node.kind === "object" ? [{ unit, node }] : [])));

/** Lowers an object on its own, without a model, for checking logged histories against it. */
export function lowerObject({ unit, node }: DeclaredObject, types: ReadonlyMap<string, Type>): Phase<TypedObject> {
  const context = new Context(lowerExpression, true);
  const value = typeObject(context, namesOf(context, unit, types, new Map()), node);
  context.runPostponed();
  const diagnostics = context.finalErrors();
  return diagnostics.length > 0 ? { diagnostics } : { value, diagnostics };
}

function namesOf(
  context: Context,
  unit: Unit,
  types: ReadonlyMap<string, Type>,
  parameters: Map<string, Expression>,
): Names {
  const { names, structured } = declare(context, unit, { parameters, faults: new Map() }, { types, kinds: new Map() });
  lowerStructured(context, names, structured);
  checkAssumptions(context, unit, names, context.sizes);
  return names;
}

/** The settings in a history's `with` clause, by name. */
export const settingsOfHistory = ({ settings = [] }: HistoryDeclaration): ReadonlyMap<string, Expression> =>
  new Map(
    settings.map(({ target, value }) => [
      target.kind === "path" ? target.names.map(({ text }) => text).join(".") : "[…]",
      value,
    ]),
  );

/** Resolves and type-checks the object of a history. Returns undefined after reporting an error. */
export function objectOfHistory(
  context: Context,
  program: Program,
  model: Unit,
  names: Names,
  history: HistoryDeclaration,
): TypedObject | undefined {
  const { text, span } = history.object;
  // A plain name in a component does not mean an object of the includer.
  const own = qualifiedAt(text, span) === text ? [model] : [];
  const found = findObject(context, objectsIn([...own, ...program.theories.values()]), history);
  if (!found) return undefined;
  const { unit, node } = found;
  const errorsBefore = context.diagnostics.length;
  const pick = nodesIn(node).find((part) => part.kind === "pick");
  if (pick)
    context.report("object", pick.span as Span, "the object of a model's `history` cannot `pick`", {
      hint: "pass the choice as an argument; only recorded histories can have a nondeterministic object",
    });
  const settings = settingsOfHistory(history);
  const outer = unit === model ? [] : unit.declarations.filter((one) => one.kind === "type" || one.kind === "param");
  const settable = [...[...outer, ...node.fields].map(({ name }) => name.text), "ways"];
  for (const [name, { span }] of settings)
    if (!settable.includes(name))
      context.report("unknown-name", span, `${node.name.text} has no setting \`${name}\``, {
        expected: settable.join(", "),
      });

  const types = new Map<string, Type>();
  const parameters = context.settingsOf(unit).parameters;
  for (const one of outer) {
    const { text } = one.name;
    const setting = settings.get(text);
    if (one.kind === "param") {
      if (setting) parameters.set(text, foldSetting(setting, model, names));
      continue;
    }
    const type = setting ? mappedType(context, names, setting) : namesake(one, names, history);
    if (type && !setting) context.listener?.namesake(history, one.name, type);
    if (type) types.set(text, type);
    else if (isAbstract(one))
      context.report("missing-symbol", history.span, `${node.name.text} needs a definition of the type \`${text}\``, {
        hint: `declare \`type ${text} = …\`, or add \`with { ${text} = … }\``,
      });
  }
  if (context.diagnostics.length > errorsBefore) return undefined;
  for (const [name, value] of parameters)
    if (unit !== model && settings.has(name)) checkNamesakes(context, value, model, unit, [...types.keys()]);
  const initialValues = new Map([...settings].map(([name, value]) => [name, { value, names }]));
  return typeObject(context, unit === model ? names : namesOf(context, unit, types, parameters), node, initialValues);
}

function findObject(context: Context, all: readonly DeclaredObject[], { object }: HistoryDeclaration) {
  const [found, another] = all.filter(({ node }) => node.name.text === object.text);
  if (found && another)
    context.report("duplicate-name", found.node.name.span, `more than one object is named \`${object.text}\``, {
      related: [{ span: another.node.name.span, message: "also declared here" }],
    });
  if (found) return found;
  const near = closest(
    object.text,
    all.map(({ node }) => node.name.text),
  );
  context.report("unknown-name", object.span, `unknown object \`${object.text}\``, {
    hint: 'declare it, or import one, such as `use "lockstep/objects/register"`',
    ...didYouMean(near, object.span),
  });
  return undefined;
}

/** Whether the theory leaves the type abstract: it has no definition, or is `Int`. */
const isAbstract = ({ definition }: TypeDeclaration): boolean =>
  !definition || (definition.kind === "namedType" && definition.name.text === "Int");

/**
 * The model's type with the same name as an abstract type of the theory. `Client` resolves to the history's client
 * type.
 */
function namesake(type: TypeDeclaration, names: Names, { by, span }: HistoryDeclaration): Type | undefined {
  if (!isAbstract(type)) return undefined;
  const own = span.component?.names.get(type.name.text) ?? qualifiedAt(type.name.text, span);
  return type.name.text === "Client" ? names.resolve(by) : names.resolveOwn({ ...type.name, text: own });
}
