/**
 * Compiles experimental decorators and class fields as `tsc` does, for a project that has no compiler of its own. jiti's
 * plugins cannot decorate a field, and ignore `useDefineForClassFields`.
 */
import type { Class, ClassMethod, Expression, Node, Program, Statement } from "@babel/types";
import type { BabelApi, BabelPath, BabelPlugin } from "./babel.ts";
import { designTypeHelper, designTypesOf } from "./design-types.ts";
import { dropMovedPositions } from "./original-lines.ts";

export interface ClassSettings {
  readonly definesFields: boolean;
  readonly emitsMetadata: boolean;
  readonly hasStrictNulls: boolean;
  /** Whether the configuration lacks `experimentalDecorators`, so that the decorators may be written for the standard. */
  readonly mayBeStandard: boolean;
}

export const standardAdvice = "standard decorators need the project's compiler: run `npm install -D typescript`";

/** A standard decorator returns a function for a member, which would be ignored, or fails on its missing context. */
const checkedCall = `
  let result;
  try { result = decorate(...given); } catch (error) {
    if (error instanceof TypeError) error.message += "; ${standardAdvice}";
    throw error;
  }
  if (given.length > 1 && typeof result === "function" && result !== given[0]) throw new TypeError("${standardAdvice}");
  return result;`;

const helpersFor = ({ mayBeStandard }: ClassSettings): string => `
  function __callDecorator(decorate, ...given) { ${mayBeStandard ? checkedCall : "return decorate(...given);"} }
  function __decorateClass(decorators, target) {
    return decorators.reduceRight((result, decorate) => (decorate && __callDecorator(decorate, result)) || result, target);
  }
  function __decorateMember(decorators, target, key, isField) {
    const initial = isField ? undefined : Object.getOwnPropertyDescriptor(target, key);
    const descriptor = decorators.reduceRight((result, decorate) => (decorate && __callDecorator(decorate, target, key, result)) || result, initial);
    if (descriptor) Object.defineProperty(target, key, descriptor);
  }
  function __decorateParameter(index, decorate) {
    return (target, key) => void decorate(target, key, index);
  }
  ${designTypeHelper}`;

const constructorOf = ({ body }: Class): ClassMethod | undefined =>
  body.body.find((member): member is ClassMethod => member.type === "ClassMethod" && member.kind === "constructor");

/** The part of a parameter that has its name and type. */
function bindingOf(parameter: Node): Node {
  if (parameter.type === "TSParameterProperty") return bindingOf(parameter.parameter);
  return parameter.type === "AssignmentPattern" ? parameter.left : parameter;
}

class ClassLowering {
  usesHelpers = false;
  readonly #api: BabelApi;
  readonly #settings: ClassSettings;
  readonly #typeText: ReturnType<typeof designTypesOf>;

  constructor(api: BabelApi, settings: ClassSettings, program: Program) {
    this.#api = api;
    this.#settings = settings;
    this.#typeText = designTypesOf(program, settings.hasStrictNulls);
  }

  /** Removes the decorators of a class, and returns the statements that apply them. */
  takeDecorators(node: Class): Statement[] {
    const { types } = this.#api;
    const name = node.id?.name ?? "default_1";
    const create = constructorOf(node);
    const calls: Expression[] = [];
    for (const isStatic of [false, true])
      for (const member of node.body.body) {
        if (member.type !== "ClassMethod" && member.type !== "ClassProperty") continue;
        const decorators = member === create || member.static !== isStatic ? [] : this.#decoratorsOf(member, member);
        if (decorators.length === 0) continue;
        const key =
          types.isIdentifier(member.key) && !member.computed ? types.stringLiteral(member.key.name) : member.key;
        const target = this.#parse(isStatic ? name : `${name}.prototype`);
        const isField = types.booleanLiteral(member.type === "ClassProperty");
        calls.push(this.#call("__decorateMember", types.arrayExpression(decorators), target, key, isField));
      }
    const own = this.#decoratorsOf(node, create);
    if (own.length > 0) {
      const decorated = this.#call("__decorateClass", types.arrayExpression(own), types.identifier(name));
      calls.push(types.assignmentExpression("=", types.identifier(name), decorated));
    }
    if (calls.length > 0) node.id ??= types.identifier(name);
    return calls.map((call) => types.expressionStatement(types.cloneNode(call, true, true)));
  }

  /** Declares the parameter properties before the other fields, which determines the order of an instance's keys. */
  defineParameterFields(node: Class): void {
    const { types } = this.#api;
    const properties = constructorOf(node)?.params.filter(({ type }) => type === "TSParameterProperty") ?? [];
    node.body.body.unshift(
      ...properties.map((one) => types.classProperty(types.identifier(Object(bindingOf(one)).name))),
    );
  }

  /** Turns fields into assignments, which call setters and follow those of parameter properties. */
  assignFields(node: Class): void {
    const { types } = this.#api;
    const assignments: Statement[] = [];
    node.body.body = node.body.body.flatMap((member): Class["body"]["body"] => {
      if (member.type !== "ClassProperty" && (member.type !== "ClassPrivateProperty" || member.static)) return [member];
      const kept = member.type === "ClassPrivateProperty" ? [{ ...member, value: null }] : [];
      if (!member.value) return kept;
      const isComputed = member.type === "ClassProperty" && (member.computed || !types.isIdentifier(member.key));
      const field = types.memberExpression(types.thisExpression(), member.key, isComputed);
      const assignment = types.expressionStatement(types.assignmentExpression("=", field, member.value));
      if (member.static) return [types.staticBlock([assignment])];
      assignments.push(assignment);
      return kept;
    });
    if (assignments.length === 0) return;
    if (!constructorOf(node)) {
      const body = node.superClass ? "super(...arguments);" : "";
      node.body.body.unshift(
        constructorOf(this.#parse(`(class extends Object { constructor() { ${body} } })`) as Class)!,
      );
    }
    const statements = constructorOf(node)!.body.body;
    const superCall = statements.findIndex((one) => types.isSuper(Object(one).expression?.callee));
    statements.splice(superCall + 1, 0, ...assignments);
  }

  /** `signature` has the parameters and types: the member itself, or the constructor of a class. */
  #decoratorsOf(node: Node, signature: Node | undefined): Expression[] {
    const take = (owner: Node): Expression[] =>
      ("decorators" in owner ? (owner.decorators?.splice(0) ?? []) : []).map(({ expression }) => expression);
    const ofParameters = (signature?.type === "ClassMethod" ? signature.params : []).flatMap((parameter, at) =>
      [...take(parameter), ...take(bindingOf(parameter))].map((one) =>
        this.#call("__decorateParameter", this.#api.types.numericLiteral(at), one),
      ),
    );
    const decorators = [...take(node), ...ofParameters];
    if (decorators.length === 0 || !signature || !this.#settings.emitsMetadata) return decorators;
    const metadata = Object.entries(this.#metadataOf(signature));
    return [
      ...decorators,
      ...metadata.map(([key, text]) => this.#parse(`Reflect.metadata?.("design:${key}", ${text})`)),
    ];
  }

  #metadataOf(member: Node): Readonly<Record<string, string | undefined>> {
    const typeOf = (node: Node) => this.#typeText(Object(node).typeAnnotation);
    if (member.type !== "ClassMethod") return { type: typeOf(member) };
    const parameters = member.params.map(bindingOf).map(typeOf);
    const paramtypes = `[${parameters}]`;
    if (member.kind === "constructor") return { paramtypes };
    if (member.kind !== "method") return { type: parameters[0] ?? this.#typeText(member.returnType), paramtypes };
    const implicit = member.async ? "Promise" : "undefined";
    return {
      type: "Function",
      paramtypes,
      returntype: member.returnType ? this.#typeText(member.returnType) : implicit,
    };
  }

  #call(helper: string, ...given: Expression[]): Expression {
    this.usesHelpers = true;
    return this.#api.types.callExpression(this.#api.types.identifier(helper), given);
  }

  #parse(expression: string): Expression {
    return Object(this.#api.template.statements.ast(expression)[0]).expression;
  }
}

export const lowerClasses =
  (settings: ClassSettings): BabelPlugin =>
  (api) => ({
    pre({ path }) {
      const lowering = new ClassLowering(api, settings, path.node);
      const classes: BabelPath<Class>[] = [];
      path.traverse({ Class: (found: BabelPath<Class>) => void classes.push(found) });
      for (const found of classes.reverse()) {
        const statements = found.node.type === "ClassDeclaration" ? lowering.takeDecorators(found.node) : [];
        if (statements.length > 0) found.getStatementParent().insertAfter(statements);
        if (settings.definesFields) lowering.defineParameterFields(found.node);
        else lowering.assignFields(found.node);
      }
      if (lowering.usesHelpers) path.node.body.push(...api.template.statements.ast(helpersFor(settings)));
      dropMovedPositions(api, path.node);
      // An import is removed unless the scope knows of a use as a value.
      path.scope.crawl();
    },
  });
