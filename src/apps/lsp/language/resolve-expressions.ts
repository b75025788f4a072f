/**
 * Resolves the names in types and expressions. For each name it lists the candidates that are valid in that position:
 * the one with a matching name is its symbol, and all of them are its completions. Scopes come from the syntax tree;
 * anything that depends on types comes from the elaborator.
 */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import { exportsOf, objectsIn, type Program, type Type, visibleTheories } from "../../../language/ir/index.ts";
import type {
  Binder,
  BoundName,
  Comprehension,
  Expression,
  MessageValue,
  Name,
  Pattern,
  TypedName,
  TypeNode,
  Unit,
} from "../../../language/syntax/index.ts";
import type { TypeFacts } from "./facts.ts";
import { builtIn } from "./glossary.ts";
import { lastWordOf, lastWordSpanOf, wordSpansOf } from "./qualified-names.ts";
import { locationKey } from "./rename-sets.ts";
import {
  actionsAmong,
  caseSymbols,
  declaredSymbol,
  fieldSymbols,
  memberNames,
  type SpecSymbol,
  type SpecSymbols,
  symbolAt,
  symbolNamed,
  symbolsOfUnit,
  unitSymbol,
  valuesOfTypeNode,
  withRole,
} from "./symbols.ts";

/** An occurrence of a name in a file. */
export interface NameOccurrence {
  readonly span: Span;
  /** Absent if the name is undefined or cannot be resolved. */
  readonly symbol?: SpecSymbol;
  readonly declares: boolean;
  readonly candidates: SpecSymbols;
  readonly facts: TypeFacts;
}

export const occurrenceKey = ({ span, symbol }: NameOccurrence): string => locationKey(span, symbol?.role === "field");

export interface LexicalScope {
  /** Innermost first. */
  readonly values: SpecSymbols;
  readonly process?: SpecSymbol;
  readonly steps?: SpecSymbols;
}

export const asName = ({ name, span }: Extract<Expression, { kind: "name" }>): Name => ({ text: name, span });

export class ExpressionResolver {
  readonly occurrences: NameOccurrence[] = [];
  protected readonly symbols: SpecSymbols;
  protected readonly top: LexicalScope;
  protected readonly messages: SpecSymbols;
  protected readonly types: SpecSymbols;
  /**
   * Set in the declarations that an `include` has copied. Their names are tied in the component's own text: a process
   * that `with` binds is not renamed with the includer's.
   */
  protected isCopied = false;

  constructor(
    protected readonly program: Program,
    protected readonly whole: Unit,
    protected readonly facts: TypeFacts,
  ) {
    this.symbols = symbolsOfUnit(whole);
    const hasResets = whole.declarations.some((node) => node.kind === "fault" && node.fault.text === "disconnect");
    const notices = builtIn.faults.filter(({ name }) => hasResets && name === "disconnect");
    this.messages = [...withRole(this.symbols, "message"), ...notices];
    const theories = visibleTheories(whole).map((theory) => ({
      ...unitSymbol(theory),
      parts: symbolsOfUnit(exportsOf(theory)),
    }));
    const imported = theories.flatMap(({ parts = [] }) => parts);
    this.types = [...withRole([...this.symbols, ...imported], "type", "process"), ...builtIn.bool];
    const hasRounds = whole.declarations.some((node) => node.kind === "network" && node.discipline === "synchronous");
    const own = [
      ...withRole(this.symbols, "variable", "timer", "define", "param"),
      ...withRole(this.symbols, "member", "members", "case"),
    ];
    this.top = {
      values: [
        ...own,
        ...(hasRounds ? builtIn.round : []),
        ...builtIn.options,
        ...this.types,
        ...imported.filter(({ role }) => role !== "type"),
        ...builtIn.functions,
        ...theories.filter(({ parts }) => parts.length > 0),
        ...withRole(this.symbols, "include"),
      ],
    };
  }

  protected declare(symbol: SpecSymbol): SpecSymbol {
    this.#record(symbol.span!, symbol, [], true);
    return symbol;
  }

  /** An occurrence is one word, so its symbol has no component in its name. */
  #record(span: Span, found: SpecSymbol | undefined, candidates: SpecSymbols, declares = false): void {
    if (this.isCopied) return;
    const symbol = found?.name.includes(".") ? { ...found, name: lastWordOf(found.name) } : found;
    this.occurrences.push({ span, symbol, declares, candidates, facts: this.facts });
    if (symbol && !declares) this.tie(span, symbol);
  }

  /** `owner` has the symbols of the model that declares the components in a name such as `Data.Slots`. */
  protected refer({ text, span }: Name, candidates: SpecSymbols, owner = this.symbols): SpecSymbol | undefined {
    const symbol =
      candidates.find(({ name, role }) => name === text && role !== "members") ?? this.#member(text, candidates);
    const [words, spans] = [text.split("."), text.includes(".") ? wordSpansOf(span) : [span]];
    for (const [at, word] of spans.entries()) {
      const prefix = [...words.slice(0, at), ""].join(".");
      const meant = at === spans.length - 1 ? symbol : symbolNamed(owner, prefix + words[at], "include");
      this.#record(word, meant, prefix ? partsAfter(prefix, candidates) : candidates);
    }
    return symbol;
  }

  /** Resolves a name that refers to all candidates with that name. */
  protected referToAll(name: Name, candidates: SpecSymbols): SpecSymbols {
    this.refer(name, candidates);
    const all = candidates.filter((one) => one.name === name.text);
    for (const symbol of all) this.tie(lastWordSpanOf(name.span), symbol);
    return all;
  }

  protected tie(location: Span, { span, role }: SpecSymbol): void {
    if (span && !this.isCopied)
      this.facts.ties.tie(locationKey(location, role === "field"), locationKey(span, role === "field"));
  }

  /** `s4` resolves to a member of `s[1..N]` even if it exists only in another configuration. */
  #member(text: string, candidates: SpecSymbols): SpecSymbol | undefined {
    const alike = withRole(candidates, "members").filter(
      ({ name }) => text.startsWith(name) && /^\d+$/.test(text.slice(name.length)),
    );
    return alike.find(({ typeAt }) => memberNames(this.facts.types.get(typeAt!)).includes(text)) ?? alike[0];
  }

  protected bind(scope: LexicalScope, name: BoundName, typeAt = name.span): LexicalScope {
    if (name.parts) return name.parts.reduce((inner, part) => this.bind(inner, part), scope);
    return { ...scope, values: [this.declare(symbolAt(name, "local", { typeAt })), ...scope.values] };
  }

  protected binders(scope: LexicalScope, binders: readonly Binder[]): LexicalScope {
    return binders.reduce((inner, { name, domain }) => {
      this.expressions(inner, domain);
      return this.bind(inner, name);
    }, scope);
  }

  protected comprehension(scope: LexicalScope, { binders, where }: Comprehension): LexicalScope {
    const inner = this.binders(scope, binders);
    this.expressions(inner, where);
    return inner;
  }

  protected processOf(type: Type | undefined): SpecSymbol | undefined {
    return type?.kind === "process" ? symbolNamed(this.symbols, type.kinds[0]?.name, "process") : undefined;
  }

  protected objects() {
    return objectsIn([this.whole, ...this.program.theories.values()]).map(({ unit, node }) => ({
      unit,
      symbol: declaredSymbol(node)[0]!,
    }));
  }

  protected type(node: TypeNode | undefined): void {
    if (!node) return;
    for (const symbol of valuesOfTypeNode(node)) this.declare(symbol);
    if (node.kind === "rangeType") this.expressions(this.top, node.low, node.high);
    else if (node.kind === "memberType") this.expressions(this.top, node.range);
    else if (node.kind === "recordType") this.fields(node.fields);
    else if (node.kind === "tupleType") for (const item of node.items) this.type(item);
    else if (node.kind === "variantType") for (const { fields } of node.cases) this.fields(fields);
    else if (node.kind === "namedType") {
      this.refer(node.name, [...this.types, ...builtIn.types]);
      for (const [at, argument] of node.arguments.entries()) {
        if (argument.kind === "size") this.expressions(this.top, argument.size);
        else if (at === 0 || node.name.text === "Map" || argument.type.kind !== "namedType") this.type(argument.type);
        else
          this.refer(
            argument.type.name,
            withRole(this.top.values, "param", "define").filter(({ span }) => span),
          );
      }
    }
  }

  protected fields(fields: readonly TypedName[]): void {
    for (const { name, type } of fields) {
      this.declare(symbolAt(name, "field", { typeAt: type.span }));
      this.type(type);
    }
  }

  protected expressions(scope: LexicalScope, ...nodes: readonly (Expression | undefined)[]): void {
    for (const node of nodes) if (node) for (const part of this.#expression(scope, node)) this.expressions(scope, part);
  }

  /** Resolves one expression node, and returns the subexpressions that remain to be resolved in the same scope. */
  #expression(scope: LexicalScope, node: Expression): readonly (Expression | undefined)[] {
    const { types, expected } = this.facts;
    switch (node.kind) {
      case "integer":
      case "boolean":
        return [];
      case "name":
        this.#value(asName(node), scope.values);
        return [];
      case "unary":
        return [node.operand];
      case "binary":
        return [node.left, node.right];
      case "paren":
        return [node.inner];
      case "index":
        return [node.object, node.index];
      case "if":
        return [node.condition, node.then, node.otherwise];
      case "junction":
      case "tuple":
      case "sequence":
        return node.items;
      case "set":
        // Where a record is expected, the names in `{ a, b }` are also its fields.
        if (types.get(node.span)?.kind === "record")
          for (const item of node.items)
            if (item.kind === "name") this.refer(asName(item), fieldSymbols(expected.get(node.span)));
        return node.items;
      case "typeValues":
        this.type(node.type);
        return [];
      case "map":
        return node.entries.flatMap(({ key, value }) => [key, value]);
      case "is":
        this.refer(node.case, this.#casesAt(node.case));
        return [node.operand];
      case "at":
        this.refer(node.label, [
          ...withRole(actionsAmong(this.processOf(types.get(node.operand.span))?.parts), "step"),
          ...builtIn.done,
        ]);
        return [node.operand];
      case "quantifier":
        this.expressions(this.binders(scope, node.binders), node.body);
        return [];
      case "choose":
        this.expressions(this.binders(scope, [node.binder]), node.where);
        return [];
      case "openSlice":
        return [node.object, node.low, node.high];
      case "letIn":
        this.type(node.local.type);
        this.expressions(this.bind(scope, node.local.name), node.body);
        return [node.local.value];
      case "fold": {
        const { binders, where } = node.comprehension;
        this.type(node.local.type);
        this.expressions(this.bind(this.binders(scope, binders), node.local.name), where, node.body);
        return [node.local.value];
      }
      case "aggregate":
      case "setOf":
      case "sequenceOf":
        this.expressions(this.comprehension(scope, node.comprehension), node.value);
        return [];
      case "mapOf":
        this.expressions(this.comprehension(scope, node.comprehension), node.key, node.value);
        return [];
      case "match":
        for (const { pattern, value } of node.arms) this.expressions(this.pattern(scope, pattern), value);
        return [node.subject];
      case "sent":
        this.message(scope, node.message);
        if (node.before) this.message(scope, node.before);
        return [node.from, node.to];
      case "record": {
        const fields = [...fieldSymbols(expected.get(node.span)), ...fieldSymbols(types.get(node.span))];
        for (const { name } of node.fields) this.refer(name, notYetGiven(fields, name, node.fields));
        return node.fields.map(({ value }) => value);
      }
      case "field": {
        const { object } = node;
        const owner = scope.values.find(({ name }) => object.kind === "name" && name === object.name);
        if (owner?.role === "theory") this.refer(node.field, owner.parts ?? []);
        else this.#select(node.field, types.get(object.span));
        return [object];
      }
      case "with":
        return [
          node.object,
          ...node.settings.flatMap(({ target, value }) => {
            if (target.kind === "key") return [target.key, value];
            for (const name of target.names) this.#select(name);
            return [value];
          }),
        ];
      case "call":
        return this.#call(scope, node);
      default:
        return unreachable(node);
    }
  }

  /**
   * Resolves a value. A case is looked up in its own type, because several types, possibly of other units, may have a
   * case with that name.
   */
  #value(name: Name, values: SpecSymbols): SpecSymbol | undefined {
    const owner = this.facts.owners.get(name.span);
    return this.refer(name, owner ? caseSymbols(owner) : values);
  }

  #select(name: Name, object?: Type): void {
    const owner = object ?? this.facts.owners.get(name.span);
    if (owner?.kind === "process")
      this.refer(name, withRole(this.processOf(owner)?.parts, "variable", "timer", "define"));
    else if (owner?.kind === "option")
      this.refer(
        name,
        builtIn.value.map((one) => ({ ...one, type: owner.item })),
      );
    else if (owner?.kind === "tuple")
      this.refer(
        name,
        owner.items.map((type, at) => ({ name: `${at}`, role: "field", type })),
      );
    else this.refer(name, fieldSymbols(owner));
  }

  #casesAt({ span }: Name): SpecSymbols {
    const owner = this.facts.owners.get(span);
    if (!owner) return withRole(this.top.values, "case");
    return owner.kind === "option" ? builtIn.options : caseSymbols(owner);
  }

  protected pattern(scope: LexicalScope, { name, arguments: parts }: Pattern, isInner = false): LexicalScope {
    const cases = [...this.#casesAt(name), ...builtIn.wildcard];
    if (isInner && !parts && !cases.some((one) => one.name === name.text)) return this.bind(scope, name);
    this.refer(name, cases);
    return (parts ?? []).reduce((inner, part) => this.pattern(inner, part, true), scope);
  }

  #call(
    scope: LexicalScope,
    { callee, arguments: given }: Extract<Expression, { kind: "call" }>,
  ): readonly Expression[] {
    if (callee.kind !== "name") return [callee, ...given];
    // A definition or a case without parameters does not hide a built-in function.
    const isValue = ({ node, name, role, hasFields }: SpecSymbol) =>
      (role === "case" ? !hasFields : node && "parameters" in node && !node.parameters && given.length > 0) &&
      builtIn.functions.some((one) => one.name === name);
    const called = this.#value(
      asName(callee),
      withRole(scope.values, "define", "case").filter((one) => !isValue(one)),
    );
    if (!called?.node && (callee.name === "enabled" || callee.name === "taken"))
      return given.flatMap((one) => this.#action(scope, one));
    const [first, ...rest] = given;
    if (first?.kind !== "name" || !called || !builtIn.functions.includes(called)) return given;
    if (["inbox", "inFlight", "copies"].includes(callee.name)) this.refer(asName(first), this.messages);
    else if (["idle", "linearizable"].includes(callee.name))
      this.refer(asName(first), withRole(this.symbols, "history"));
    else return given;
    return rest;
  }

  #action(scope: LexicalScope, node: Expression): readonly Expression[] {
    const of = (process?: SpecSymbol) => [
      ...actionsAmong(process?.parts),
      ...actionsAmong(this.symbols),
      ...builtIn.steps,
      ...builtIn.faults,
    ];
    if (node.kind === "name") {
      this.referToAll(asName(node), [...of(scope.process), ...withRole(this.symbols, "process")]);
      return [];
    }
    if (node.kind !== "field") return [node];
    const { object, field, on } = node;
    const whole = object.kind === "name" ? symbolNamed(this.symbols, object.name, "process") : undefined;
    this.referToAll(field, on ? this.messages : of(whole ?? this.processOf(this.facts.types.get(object.span))));
    return [object];
  }

  protected message(scope: LexicalScope, { name: message, fields }: MessageValue): void {
    const declared = this.refer(message, this.messages)?.parts ?? [];
    for (const { name, value } of fields) {
      this.refer(name, notYetGiven(declared, name, fields));
      if (value) this.expressions(scope, value);
      else this.#value(name, scope.values);
    }
  }
}

const partsAfter = (prefix: string, symbols: SpecSymbols): SpecSymbols =>
  symbols.flatMap((one) => (one.name.startsWith(prefix) ? { ...one, name: one.name.slice(prefix.length) } : []));

const notYetGiven = (fields: SpecSymbols, own: Name, given: readonly { readonly name: Name }[]): SpecSymbols =>
  fields.filter((field) => !given.some(({ name }) => name !== own && name.text === field.name));
