/**
 * Copies the declarations of an included model, with the component's name before each top-level name. Locals, the
 * fields and code of processes, imported names and built-ins stay as they are written. Every span gets its
 * `component`, by which `Names.seenBy` keeps them apart from the includer's names.
 */

import type { Component, Span } from "../../../base/source/index.ts";
import { cached, isRecord } from "../../../base/support/index.ts";
import {
  type Declaration,
  type Expression,
  type HandlerEvent,
  type IncludeDeclaration,
  type MessageValue,
  type Name,
  nodesIn,
  type Pattern,
  type ProcessDeclaration,
  type Statement,
  type TypeDeclaration,
  type TypeNode,
  type Unit,
} from "../../syntax/tree.ts";
import { noticeName } from "../model/connections.ts";
import { builtinNames } from "./builtin-names.ts";
import { caseNamesAt } from "./component-names.ts";
import { declaredBy, exportersOf, hidesBuiltin } from "./exports.ts";
import { memberPrefixesOf } from "./numbered-members.ts";

/** A type or process of the includer. The names in `node` lack `prefix`, if it is that of another component. */
export interface Target {
  readonly node: TypeDeclaration | ProcessDeclaration;
  readonly prefix: string;
}

/** What `with` gives for a parameter (`value`), a type (`type`, and `target` if it is named) or a process (`target`). */
export interface Binding {
  readonly value?: Expression;
  readonly type?: TypeNode;
  readonly target?: Target | undefined;
}

type Node = Declaration | Statement | Expression | TypeNode;
type NameExpression = Extract<Expression, { kind: "name" }>;

/** The names that a declaration gives to values: its cases and listed members, or the prefix of numbered members. */
function valuesOf(node: Target["node"]): { readonly listed: readonly Name[]; readonly numbered?: Name } {
  if (node.kind === "process") return node.range ? { listed: [], numbered: node.alias } : { listed: [node.alias] };
  const type = node.definition;
  if (type?.kind === "memberType") return { listed: [], numbered: type.prefix };
  if (type?.kind === "variantType") return { listed: type.cases.map(({ name }) => name) };
  return { listed: type?.kind === "symmetricType" ? type.members : [] };
}

const lastPart = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

/** The built-in functions whose first argument is the name of a message or history. */
const takesDeclaration = ["inbox", "inFlight", "copies", "idle", "linearizable"];

export class Qualifier {
  readonly #model: Unit;
  readonly #prefix: string;
  readonly #bindings: ReadonlyMap<Declaration, Binding>;
  readonly #component: Component;
  /**
   * The full names of the bound processes, and of the cases and listed members of what is bound. A case has several if
   * several types declare it.
   */
  readonly #bound = new Map<string, string[]>();
  /** The includer's prefixes for those of numbered members. */
  readonly #boundPrefixes = new Map<Name, string>();
  readonly #byName = new Map<string, Declaration[]>();
  readonly #values: ReadonlySet<string>;
  readonly #memberPrefixes: (name: string) => readonly Name[];
  readonly #cases: ReadonlySet<string>;
  readonly #spans = new Map<Span, Span>();
  readonly #components = new Map<Component, Component>();
  /** The declarations around the node that is being copied, outermost first. */
  readonly #around: Declaration[] = [];

  constructor(include: IncludeDeclaration, model: Unit, bindings: ReadonlyMap<Declaration, Binding>) {
    this.#model = model;
    this.#prefix = `${include.name.text}.`;
    this.#bindings = bindings;
    this.#values = new Set(model.declarations.flatMap(declaredBy));
    this.#memberPrefixes = memberPrefixesOf(model.declarations);
    for (const node of model.declarations)
      if ("name" in node) cached(this.#byName, node.name.text, () => []).push(node);
    this.#cases = new Set(
      (nodesIn(model.declarations) as readonly TypeNode[]).flatMap((node) =>
        node.kind === "variantType" ? node.cases.map(({ name }) => name.text) : [],
      ),
    );
    for (const [node, { target }] of bindings)
      if (target && (node.kind === "type" || node.kind === "process")) this.#bind(node, target);
    for (const name of new Set(model.declarations.filter((node) => !bindings.has(node)).flatMap(declaredBy)))
      this.#bound.get(name)?.push(this.#prefix + name);
    const values = [...this.#byName.keys()].filter((name) => this.#values.has(name));
    const names = new Map(values.map((name) => [name, this.#fullName(name)]));
    const { text, span } = include.name;
    this.#component = { name: text, model: model.name.text, names, sharedCases: this.#sharedCases(), span };
  }

  /** Cases and listed members correspond by name, and numbered members by number. */
  #bind(node: Target["node"], { node: other, prefix }: Target): void {
    const [own, theirs] = [valuesOf(node), valuesOf(other)];
    const add = (name: string, full: string) => cached(this.#bound, name, () => []).push(prefix + full);
    if (node.kind === "process") add(node.name.text, other.name.text);
    if (own.numbered && theirs.numbered) this.#boundPrefixes.set(own.numbered, prefix + theirs.numbered.text);
    for (const { text } of own.listed) {
      const same = theirs.listed.find((one) => node.kind === "process" || lastPart(one.text) === lastPart(text));
      if (same) add(text, same.text);
    }
  }

  declaration(node: Declaration): Declaration {
    const { value, type } = this.#bindings.get(node) ?? {};
    // What `with` gives is text of the includer.
    return { ...this.#copy(node), ...(value && { value }), ...(type && { definition: type }) };
  }

  // Names

  #declared<Kind extends Declaration["kind"]>(name: string, kind: Kind) {
    return this.#byName.get(name)?.find((node): node is Declaration & { kind: Kind } => node.kind === kind);
  }

  #declaresValue(name: string): boolean {
    return this.#values.has(name) || this.#memberPrefixes(name).length > 0;
  }

  /** The includer's name for `name`, if that is its only meaning. */
  #boundName(name: string): string | undefined {
    const meanings = new Set(
      this.#bound.get(name) ??
        this.#memberPrefixes(name).map((own) => {
          const theirs = this.#boundPrefixes.get(own);
          return theirs && theirs + name.slice(own.text.length);
        }),
    );
    return meanings.size === 1 ? [...meanings][0] : undefined;
  }

  /** The cases with several full names in the model's own text, or in that of the nested component `inner`. */
  #sharedCases(inner?: Component): Component["sharedCases"] {
    const shared = new Map<string, readonly string[]>();
    for (const name of [...this.#bound.keys(), ...(inner?.sharedCases.keys() ?? [])]) {
      const before = inner?.sharedCases.get(name) ?? [name];
      const after = new Set(before.flatMap((one) => this.#bound.get(one) ?? this.#importedOrQualified(one)));
      if (before.length > 1 || after.size > 1) shared.set(this.#prefix + name, [...after]);
    }
    return shared;
  }

  #importedOrQualified(name: string): string {
    return this.#values.has(name) ? this.#prefix + name : name;
  }

  #fullName(name: string): string {
    return this.#boundName(name) ?? this.#prefix + name;
  }

  /** Whether a name at `span` can mean the top level of the model, and not something of a nested component. */
  #isOwn({ text, span }: Name): boolean {
    return !span.component || text.includes(".");
  }

  #span(span: Span): Span {
    return cached(this.#spans, span, () => ({ ...span, component: this.#componentOf(span) }));
  }

  #componentOf({ component: inner }: Span): Component {
    if (!inner) return this.#component;
    return cached(this.#components, inner, () => ({
      name: this.#prefix + inner.name,
      model: inner.model,
      names: new Map([...inner.names].map(([written, name]) => [written, this.#fullName(name)])),
      sharedCases: this.#sharedCases(inner),
      span: this.#span(inner.span),
    }));
  }

  /** A name that only the top level can declare. */
  #qualified = (name: Name): Name =>
    this.#isOwn(name) ? { text: this.#prefix + name.text, span: this.#span(name.span) } : this.#copy(name);

  #message = (name: Name): Name =>
    name.text === noticeName && !this.#declared(noticeName, "message") ? this.#copy(name) : this.#qualified(name);

  /** The name of a type or value. A bound name is text of the includer, so its span has no component. */
  #value = (name: Name): Name => {
    const { text, span } = name;
    if (!this.#isOwn(name) || !(text.includes(".") || this.#declaresValue(text)) || this.#isHidden(text))
      return this.#copy(name);
    const bound = caseNamesAt(text, span).length === 1 && this.#boundName(text);
    return bound ? { text: bound, span: { ...span, component: undefined } } : this.#qualified(name);
  };

  #process = (name: Name): Name => (this.#boundName(name.text) ? this.#value(name) : this.#qualified(name));

  #case = (name: Name): Name => (this.#cases.has(name.text) ? this.#value(name) : this.#copy(name));

  /** Only two things can hide a top-level name: `msg` in a handler, and an object, whose code sees no variables. */
  #isHidden(name: string): boolean {
    return this.#around.some((node) =>
      node.kind === "object"
        ? this.#declared(name, "field") !== undefined
        : name === "msg" &&
          (node.kind === "handler" ? node.event.kind === "message" : node.kind === "after" && node.target.isEvent),
    );
  }

  #nameExpression(node: NameExpression, rename: (name: Name) => Name): NameExpression {
    const { text, span } = rename({ text: node.name, span: node.span });
    return { ...node, name: text, ...(!span.component && { isBound: true }), span };
  }

  // Trees

  #copy<Tree>(tree: Tree): Tree {
    if (Array.isArray(tree)) return tree.map((item) => this.#copy(item)) as Tree;
    if (!isRecord(tree)) return tree;
    const node = tree as unknown as Node;
    const isScope = ["process", "object", "handler", "after"].includes(node.kind);
    const renamed: Record<string, unknown> = this.#renamedParts(node) ?? {};
    if (isScope) this.#around.push(node as Declaration);
    const copy = { ...renamed };
    for (const [key, part] of Object.entries(tree))
      if (!(key in renamed)) copy[key] = key === "span" ? this.#span(part as Span) : this.#copy(part);
    if (isScope) this.#around.pop();
    return copy as Tree;
  }

  /** The parts of `node` that name something at the top level. `#copy` copies the others. */
  #renamedParts(node: Node): Record<string, unknown> | undefined {
    const isTopLevel = this.#around.length === 0;
    switch (node.kind) {
      case "field":
        if ("storage" in node) return isTopLevel ? { name: this.#qualified(node.name) } : undefined;
        return node.on && node.field.text !== "restart" && node.field.text !== "round"
          ? { field: this.#message(node.field) }
          : undefined;
      case "action":
      case "procedure":
      case "define":
      case "param":
      case "type":
      case "object":
      case "include":
        // A type argument has the kind `type` too.
        return isTopLevel && "name" in node ? { name: this.#qualified(node.name) } : undefined;
      case "process":
        return { name: this.#qualified(node.name), alias: this.#qualified(node.alias) };
      case "message":
        return { name: this.#qualified(node.name), from: node.from.map(this.#process), to: node.to.map(this.#process) };
      case "network":
        return { carries: node.carries.map(this.#message) };
      case "property":
        return { name: this.#qualified(node.name), uses: node.uses?.map(this.#qualified) };
      case "after":
      case "loop invariant": {
        const { isEvent, name } = node.target;
        const isMessage = isEvent && name.text !== "restart" && name.text !== "round";
        const rename = isMessage ? this.#message : isTopLevel && !isEvent ? this.#qualified : undefined;
        const target = { isEvent, name: rename?.(name) ?? this.#copy(name) };
        if (node.kind === "after") return { target };
        return { target, name: this.#qualified(node.name), uses: node.uses?.map(this.#qualified) };
      }
      case "handler":
        return { event: this.#event(node.event) };
      case "history": {
        const object = this.#declared(node.object.text, "object") ? this.#qualified : this.#copy.bind(this);
        return { name: this.#qualified(node.name), object: object(node.object), by: this.#value(node.by) };
      }

      case "namedType":
        return { name: this.#value(node.name) };
      case "variantType":
        return {
          cases: node.cases.map((one) => ({ name: this.#qualified(one.name), fields: this.#copy(one.fields) })),
        };
      case "symmetricType":
        return { members: node.members.map(this.#qualified) };
      case "memberType":
        return { prefix: this.#qualified(node.prefix) };

      case "send":
      case "broadcast":
      case "reply":
        return { message: this.#messageValue(node.message) };
      case "sent":
        return {
          message: this.#messageValue(node.message),
          ...(node.before && { before: this.#messageValue(node.before) }),
        };
      case "invoke":
      case "respond":
        return { history: this.#qualified(node.history) };
      case "name":
        return this.#nameExpression(node, this.#value);
      case "is":
        return { case: this.#case(node.case) };
      case "match":
        return {
          arms: node.arms.map(({ pattern, ...rest }) => ({ pattern: this.#pattern(pattern), ...this.#copy(rest) })),
        };
      case "call":
        return "call" in node ? this.#procedureCall(node.call) : this.#functionCall(node);
      default:
        // A name that stays plain cannot mean anything of the includer, so at worst it is reported as unknown.
        return undefined;
    }
  }

  #event(event: HandlerEvent): HandlerEvent {
    if (event.kind !== "message") return this.#copy(event);
    return { kind: "message", message: this.#message(event.message), from: this.#copy(event.from) };
  }

  #pattern({ name, arguments: inner, span }: Pattern): Pattern {
    return { name: this.#case(name), arguments: inner?.map((one) => this.#pattern(one)), span: this.#span(span) };
  }

  #messageValue({ name, fields, span }: MessageValue): MessageValue {
    const copies = fields.map((field) => {
      const { text, span } = field.name;
      // `Put { limit }` reads `limit`, which may be qualified although the field is not.
      const value = this.#copy<Expression>(field.value ?? { kind: "name", name: text, span });
      const isShorthand = !field.value && value.kind === "name" && value.name === text;
      return { name: this.#copy(field.name), value: isShorthand ? undefined : value };
    });
    return { name: this.#message(name), fields: copies, span: this.#span(span) };
  }

  #procedureCall(call: Expression): Record<string, unknown> | undefined {
    if (call.kind !== "call" || call.callee.kind !== "name") return undefined;
    const rename = (name: Name) => (this.#declared(name.text, "procedure") ? this.#qualified(name) : this.#copy(name));
    const callee = this.#nameExpression(call.callee, rename);
    return { call: { ...call, callee, arguments: this.#copy(call.arguments), span: this.#span(call.span) } };
  }

  /** Follows `callExpression`: with `state count`, `count(S)` still calls the built-in. */
  #functionCall({ callee, arguments: given }: Extract<Expression, { kind: "call" }>): Record<string, unknown> {
    if (callee.kind !== "name" || callee.name.includes(".")) return {};
    const { name } = callee;
    const define = this.#declared(name, "define");
    const isOwn = builtinNames.has(name)
      ? (define !== undefined && given.length === 0) ||
        this.#model.declarations.some((node) => hidesBuiltin(node, name))
      : define !== undefined || this.#cases.has(name);
    if (isOwn && !callee.span.component) return {};
    const plain = (node: NameExpression) => this.#nameExpression(node, (one) => this.#copy(one));
    const argument = (node: Expression, at: number): Expression => {
      if (node.kind !== "name") return this.#copy(node);
      // `actionReference` qualifies a plain name of an action, because it may also mean that of a process.
      if (name === "taken" || name === "enabled") return node.name.includes(".") ? this.#copy(node) : plain(node);
      return at === 0 && takesDeclaration.includes(name) ? this.#nameExpression(node, this.#message) : this.#copy(node);
    };
    return { callee: plain(callee), ...(!this.#isRedefined(name) && { arguments: given.map(argument) }) };
  }

  /** Whether a definition or a case of the current process or of a theory hides the built-in function `name`. */
  #isRedefined(name: string): boolean {
    const [process] = this.#around;
    const nodes = [
      ...(process?.kind === "process" ? process.body : []),
      ...exportersOf(this.#model, name).flatMap(({ declarations }) => declarations),
    ];
    return nodes.some((node) => hidesBuiltin(node, name));
  }
}
