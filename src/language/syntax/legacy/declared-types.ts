/**
 * Infers the type of an expression from declarations alone, without running the type checker. Used for a `var` that has
 * no type annotation.
 */
import type { Binder, Declaration, Expression, Name, TypedName, TypeNode, Unit } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { NodeBuilder } from "./node-builder.ts";

export type LocalTypes = ReadonlyMap<string, TypeNode | undefined>;

/** Whether the type declares cases or members, and therefore cannot be duplicated. */
export const isDefinition = ({ kind }: TypeNode): boolean => /^(?:variantType|symmetricType|memberType)$/.test(kind);

export class DeclaredTypes {
  readonly #declarations: readonly Declaration[];

  constructor(unit: Unit) {
    this.#declarations = unit.declarations;
  }

  #named(name: string, among: readonly Declaration[] = this.#declarations): Declaration | undefined {
    return among.find(
      (node) => "name" in node && node.name.text === name && /^(?:field|define|param)$/.test(node.kind),
    );
  }

  #typeDeclaration(name: string): Declaration | undefined {
    return this.#declarations.find(
      (node) => (node.kind === "type" || node.kind === "process") && node.name.text === name,
    );
  }

  /** Resolves type aliases. Cycles are reported later, by the type checker. */
  #resolved(type: TypeNode | undefined, depth = 0): TypeNode | undefined {
    const node = type?.kind === "namedType" && depth < 50 ? this.#typeDeclaration(type.name.text) : undefined;
    return node?.kind === "type" && node.definition ? this.#resolved(node.definition, depth + 1) : type;
  }

  isInteger(type: TypeNode): boolean {
    const found = this.#resolved(type);
    return found?.kind === "rangeType" || (found?.kind === "namedType" && found.name.text === "Int");
  }

  /** The fields and definitions of `type`, if it is a process type. */
  processBody(type: TypeNode | undefined): readonly Declaration[] | undefined {
    const found = this.#resolved(type);
    const node = found?.kind === "namedType" ? this.#typeDeclaration(found.name.text) : undefined;
    return node?.kind === "process" ? node.body : undefined;
  }

  /** The declared type of the variable that `node` names. Undefined for integers and for inline type definitions. */
  ofVariable(node: Expression, locals: LocalTypes): TypeNode | undefined {
    if (node.kind !== "name" || locals.has(node.name)) return undefined;
    const field = this.#named(node.name, this.processBody(locals.get("self")) ?? []) ?? this.#named(node.name);
    const type = field?.kind === "field" && !field.timer ? field.type : undefined;
    return type && !this.isInteger(type) && !isDefinition(type) ? type : undefined;
  }

  tupleItems(node: Expression, locals: LocalTypes): readonly TypeNode[] | undefined {
    const type = this.#resolved(this.of(node, locals));
    return type?.kind === "tupleType" ? type.items : undefined;
  }

  hasProcessField(name: string): boolean {
    return this.#declarations.some((node) => node.kind === "process" && this.#named(name, node.body));
  }

  message(name: Name): TypeNode | undefined {
    const node = this.#declarations.find((one) => one.kind === "message" && one.name.text === name.text);
    return node?.kind === "message" ? { kind: "recordType", fields: node.fields, span: node.span } : undefined;
  }

  /** `locals` with the names of `binders`. */
  bind(locals: LocalTypes, binders: readonly Binder[]): LocalTypes {
    const inner = new Map(locals);
    for (const [at, { name }] of binders.entries()) {
      const domain = binders.slice(at).find((one) => one.domain)?.domain;
      inner.set(name.text, domain && this.#argument(this.of(domain, inner), 0));
    }
    return inner;
  }

  #argument(type: TypeNode | undefined, at: number): TypeNode | undefined {
    const found = this.#resolved(type);
    const argument = found?.kind === "namedType" ? found.arguments[at] : undefined;
    return argument?.kind === "type" ? argument.type : undefined;
  }

  #ofDeclaration(node: Declaration | undefined, locals: LocalTypes, depth: number): TypeNode | undefined {
    if (node?.kind === "field")
      return node.timer ? new NodeBuilder(node.span).namedType("Option", node.type) : node.type;
    if (node?.kind === "define") return node.result ?? this.of(node.value, locals, depth + 1);
    return node?.kind === "param" ? (node.type ?? this.of(node.value, locals, depth + 1)) : undefined;
  }

  #ofName(name: string, make: NodeBuilder, locals: LocalTypes, depth: number): TypeNode | undefined {
    if (locals.has(name)) return locals.get(name);
    const node = this.#named(name, this.processBody(locals.get("self")) ?? []) ?? this.#named(name);
    if (node) return this.#ofDeclaration(node, locals, depth);
    if (name === "Bool" || this.#typeDeclaration(name)) return make.namedType("Set", make.namedType(name));
    const owner = this.#declarations.find((one) => {
      if (one.kind === "process") return one.alias.text === name.replace(/\d+$/, "");
      const [type] = one.kind === "type" ? (nodesIn(one.definition) as readonly TypeNode[]) : [];
      if (type?.kind === "memberType") return type.prefix.text === name.replace(/\d+$/, "");
      return type?.kind === "variantType" && type.cases.some((item) => item.name.text === name);
    });
    return owner && "name" in owner ? make.namedType(owner.name.text) : undefined;
  }

  of(node: Expression, locals: LocalTypes, depth = 0): TypeNode | undefined {
    if (depth > 50) return undefined;
    const make = new NodeBuilder(node.span);
    const of = (part: Expression | undefined) => part && this.of(part, locals, depth + 1);
    const [integer, bool] = [make.namedType("Int"), make.namedType("Bool")];
    const wrapped = (name: string, item: TypeNode | undefined) => item && make.namedType(name, item);
    switch (node.kind) {
      case "integer":
      case "aggregate":
        return integer;
      case "boolean":
      case "junction":
      case "quantifier":
      case "is":
      case "at":
      case "sent":
        return bool;
      case "unary":
        return node.operator === "negate" ? integer : bool;
      case "binary":
        if (node.operator === "..") return make.namedType("Set", make.range(node.left, node.right));
        if (/^(?:-|\*|div|mod)$/.test(node.operator)) return integer;
        return /^(?:\+|union|intersect|minus)$/.test(node.operator) ? (of(node.left) ?? of(node.right)) : bool;
      case "name":
        return this.#ofName(node.name, make, locals, depth);
      case "paren":
        return of(node.inner);
      case "with":
        return of(node.object);
      case "if":
        return of(node.then) ?? of(node.otherwise);
      case "match":
        return node.arms.map(({ value }) => of(value)).find(Boolean);
      case "choose":
        return this.bind(locals, [node.binder]).get(node.binder.name.text);
      case "set":
        return wrapped("Set", of(node.items[0]));
      case "setOf":
        return wrapped("Set", this.of(node.value, this.bind(locals, node.comprehension.binders), depth + 1));
      case "tuple": {
        const items = node.items.flatMap((item) => of(item) ?? []);
        return items.length === node.items.length ? { kind: "tupleType", items, span: node.span } : undefined;
      }
      case "record": {
        const fields = node.fields.map(({ name, value }) => ({ name, type: of(value) }));
        const isKnown = (field: (typeof fields)[number]): field is TypedName => field.type !== undefined;
        return fields.every(isKnown) ? { kind: "recordType", fields, span: node.span } : undefined;
      }
      case "index": {
        const object = this.#resolved(of(node.object));
        const collection = object?.kind === "namedType" ? object.name.text : undefined;
        if (collection === "Bag") return integer;
        const isSlice = node.index.kind === "binary" && node.index.operator === "..";
        return isSlice ? object : this.#argument(object, collection === "Map" ? 1 : 0);
      }
      case "field": {
        const object = this.#resolved(of(node.object));
        const { text } = node.field;
        if (object?.kind === "recordType") return object.fields.find(({ name }) => name.text === text)?.type;
        if (object?.kind === "tupleType") return object.items[Number(text)];
        const body = this.processBody(object);
        return body
          ? this.#ofDeclaration(this.#named(text, body), new Map([["self", object]]), depth)
          : this.#argument(object, 0);
      }
      case "call": {
        const name = node.callee.kind === "name" ? node.callee.name : "";
        const [first] = node.arguments;
        if (/^(?:len|abs|min|max|index)$/.test(name)) return integer;
        if (/^(?:isQuorum|running|expired|enabled|idle)$/.test(name)) return bool;
        if (name === "head" || name === "last") return this.#argument(of(first), 0);
        if (name === "tail" || name === "old") return of(first);
        return name === "Some" ? wrapped("Option", of(first)) : of(node.callee);
      }
      default:
        return undefined;
    }
  }
}
