/**
 * Records the types and constants that the elaborator reports for one unit. If a span is reported twice, for example
 * under different settings, the first report wins.
 */

import { encloses, type Span, spanText } from "../../../base/source/index.ts";
import type { Field, LoweringListener, Type } from "../../../language/ir/index.ts";
import type { Expression, HistoryDeclaration, MappingDeclaration, Name } from "../../../language/syntax/index.ts";
import { lastWordOf, lastWordSpanOf } from "./qualified-names.ts";
import { locationKey, RenameSets } from "./rename-sets.ts";

export class TypeFacts implements LoweringListener {
  readonly types = new Map<Span, Type>();
  readonly expected = new Map<Span, Type>();
  readonly constants = new Map<Span, number | boolean>();
  readonly owners = new Map<Span, Type>();
  readonly namesakes = new Map<MappingDeclaration | HistoryDeclaration, Map<Name, Type | undefined>>();
  /**
   * The fields of explicitly declared types. A literal's fields take their declaration from the type that it is used
   * as.
   */
  readonly declaredFields = new Map<Span, Field>();
  readonly #seen = new Set<Span>();

  constructor(readonly ties = new RenameSets()) {}

  expression({ span }: Expression, type: Type, expected: Type | undefined): void {
    this.#seen.add(span);
    keepFirst(this.types, span, type);
    if (expected) keepFirst(this.expected, span, expected);
  }

  hasSeen({ span }: Expression): boolean {
    return this.#seen.has(span);
  }

  discard(code: Span): void {
    for (const table of [this.types, this.expected, this.owners, this.#seen])
      for (const span of table.keys()) if (encloses(code, span)) table.delete(span);
  }

  typed(span: Span, type: Type): void {
    keepFirst(this.types, span, type);
    if (type.kind !== "record") return;
    for (const field of type.fields)
      if (field.span && encloses(span, field.span) && !this.declaredFields.has(field.span))
        this.declaredFields.set(field.span, field);
  }

  constant({ span }: Name, value: number | boolean): void {
    if (!this.constants.has(span)) this.constants.set(span, value);
  }

  field(span: Span, owner: Type): void {
    keepFirst(this.owners, span, owner);
    const text = spanText(span);
    for (const field of fieldsOfType(owner))
      if (field.name === text && field.span) this.ties.tie(locationKey(span, true), locationKey(field.span, true));
  }

  case(span: Span, owner: Type): void {
    keepFirst(this.owners, span, owner);
    const word = lastWordSpanOf(span);
    const cases = owner.kind === "variant" ? owner.cases : [];
    const found = cases.find(({ name }) => lastWordOf(name) === spanText(word));
    if (found?.span) this.ties.tie(locationKey(word), locationKey(found.span));
  }

  unified(one: Type, other: Type): void {
    if (one === other) return;
    if ("item" in one && "item" in other) this.unified(one.item, other.item);
    else if (one.kind === "map" && other.kind === "map") {
      this.unified(one.key, other.key);
      this.unified(one.value, other.value);
    } else if (one.kind === "tuple" && other.kind === "tuple") {
      for (const [at, item] of one.items.entries()) this.unified(item, other.items[at] ?? item);
    } else if (one.kind === "record" && other.kind === "record") {
      for (const { name, type, span } of one.fields) {
        const counterpart = other.fields.find((field) => field.name === name);
        if (span && counterpart?.span) this.ties.tie(locationKey(counterpart.span, true), locationKey(span, true));
        if (counterpart) this.unified(type, counterpart.type);
      }
    }
  }

  namesake(node: MappingDeclaration | HistoryDeclaration, name: Name, type?: Type): void {
    this.namesakes.set(node, (this.namesakes.get(node) ?? new Map()).set(name, type));
  }
}

function keepFirst(types: Map<Span, Type>, span: Span, type: Type): void {
  if (type.kind !== "never" && !types.has(span)) types.set(span, type);
}

export function fieldsOfType(type: Type | undefined): readonly Field[] {
  if (type?.kind === "variant") return type.cases.flatMap(({ fields }) => fields);
  return type?.kind === "record" ? type.fields : [];
}
