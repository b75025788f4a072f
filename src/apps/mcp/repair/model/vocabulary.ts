/**
 * Generates the terms, conditions and statements that may be missing from a part of a model, as text. They are built
 * from the names in scope or copied from elsewhere in the model, since code that one action lacks often appears in
 * another.
 */

import { encloses, spanText, wordsOfText } from "../../../../base/source/index.ts";
import { compatible, type Type } from "../../../../language/ir/index.ts";
import { type Expression, namesIn } from "../../../../language/syntax/index.ts";
import { type CodePart, expressionsIn, type ModelStructure } from "./model-structure.ts";

interface Term {
  readonly text: string;
  readonly type: Type;
  readonly isVariable?: boolean;
}

/** A code fragment and its cost; a higher cost means less likely. */
export type Fragment = readonly [text: string, cost: number];

const maxTextLength = 90;
const integer: Type = { kind: "int", low: 0, high: 0 };

/** Returns the text of an expression, parenthesized if it could otherwise absorb what follows it. */
export const operandText = (node: Expression): string =>
  ["quantifier", "if", "junction"].includes(node.kind) || (node.kind === "binary" && /^i[fm]/.test(node.operator))
    ? `(${spanText(node.span)})`
    : spanText(node.span);

export function constantsOf(type: Type): readonly string[] {
  if (type.kind === "variant") return type.cases.filter(({ fields }) => fields.length === 0).map(({ name }) => name);
  if (type.kind === "int") return ["0", "1"];
  return (
    ({ bool: ["True", "False"], option: ["None"], set: ["{}"], seq: ["[]"] } as Record<string, string[]>)[type.kind] ??
    []
  );
}

export class PartVocabulary {
  readonly terms: readonly Term[];
  /** The parts of the same process. */
  readonly #siblings: readonly CodePart[];
  readonly #words: ReadonlySet<string>;

  constructor(
    readonly part: CodePart,
    readonly structure: ModelStructure,
  ) {
    this.#siblings = structure.parts.filter(({ process }) => process === part.process);
    this.#words = new Set(wordsOfText(spanText(part.span)));
    this.terms = [...new Map([...this.#terms()].map((term) => [term.text, term])).values()];
  }

  like = (type: Type): readonly Term[] => this.terms.filter((term) => compatible(type, term.type));

  /** Terms that occur in this part or in a property are cheaper. */
  costOf = ({ text }: Term): number =>
    spanText(this.part.span).includes(text) ? 0 : this.structure.claimed.has(text) ? 0.2 : 0.4;

  /** Returns the integer literals in the properties and the code. */
  numbers(): ReadonlySet<number> {
    const { declarations, parts } = this.structure;
    const nodes = [
      ...expressionsIn(declarations.filter(({ kind }) => kind === "property")),
      ...parts.flatMap(({ expressions }) => expressions),
    ];
    return new Set(nodes.flatMap((node) => (node.kind === "integer" ? node.value : [])));
  }

  *#terms(): Generator<Term> {
    const { part, structure } = this;
    const { actions, variables, parameters, processes } = structure.model;
    for (const node of part.expressions) {
      const [type, text] = [structure.typeOf(node), spanText(node.span)];
      const isPlain = ["name", "field", "index", "call"].includes(node.kind) && /^\p{Ll}/u.test(text);
      if (type && isPlain && text !== "msg" && text.length < maxTextLength) yield { text, type };
    }
    for (const { name, shown } of parameters) if (/^\d+$/.test(shown)) yield { text: name, type: integer };
    const action = actions.find(({ span }) => encloses(part.span, span));
    const locals = [...(action?.parameters.map(({ local }) => local) ?? []), action?.receives?.sender];
    const named = locals.flatMap((local) =>
      local && this.#words.has(local.name) ? [{ text: local.name, type: local.type }] : [],
    );
    for (const kind of processes)
      if (kind.name === part.process) named.push({ text: "self", type: { kind: "process", kinds: [kind] } });
    yield* named;
    for (const { name, type } of action?.receives?.message.fields ?? []) yield { text: `msg.${name}`, type };
    for (const { name, type, role, process } of variables) {
      if (role !== "field" || structure.isGhost(name) || (process && process.name !== part.process)) continue;
      yield { text: name, type, isVariable: true };
      if (type.kind !== "map") continue;
      const keys = named.filter((key) => compatible(type.key, key.type)).map(({ text }) => `${name}[${text}]`);
      const used = this.#borrowed((node) => node.kind === "index" && spanText(node.object.span) === name);
      for (const text of [...keys, ...used.map(({ span }) => spanText(span))])
        yield { text, type: type.value, isVariable: true };
    }
  }

  /** Whether the names in `node` may be in scope here. This is only a prefilter; the type checker decides. */
  #isInScope(node: Pick<Expression, "span">): boolean {
    const text = spanText(node.span);
    const isKnown = (name: string) =>
      this.#words.has(name) ||
      /^(?:self$|\p{Lu})/u.test(name) ||
      (name === "msg" && this.part.kind === "handler") ||
      new RegExp(`${name}(?:\\(| ∈| in)`).test(text) ||
      this.structure.declarations.some(
        (one) => (one.kind === "process" ? one.alias : "name" in one ? one.name : undefined)?.text === name,
      );
    return text.length < maxTextLength && !text.includes("\n") && namesIn(node).every(isKnown);
  }

  #borrowed(isWanted: (node: Expression) => boolean): readonly Expression[] {
    return this.#siblings
      .flatMap(({ expressions }) => expressions)
      .filter((node) => isWanted(node) && this.#isInScope(node));
  }

  *conditions(): Generator<Fragment> {
    const { structure, part } = this;
    yield* this.limits().map((text): Fragment => [text, -0.5]);
    for (const node of this.#borrowed((one) => structure.typeOf(one)?.kind === "bool")) {
      if (node.kind === "junction" || node.kind === "boolean" || encloses(part.span, node.span)) continue;
      yield [operandText(node), 0.1];
      if (node.kind === "call" || node.kind === "sent") yield [`not ${spanText(node.span)}`, 0.3];
    }
    for (const term of this.terms) for (const [text, cost] of this.#about(term)) yield [text, cost + this.costOf(term)];
    for (const node of structure.declarations) {
      if (node.process !== undefined && node.process !== part.process) continue;
      if (node.kind === "field" && node.timer)
        for (const is of ["running", "expired"]) yield [`${is}(${node.name.text})`, 0.3];
      if (node.kind !== "define") continue;
      const name = node.name.text;
      // An unused define was probably meant to be used, so prefer it.
      const cost = structure.source.text.split(name).length > 2 ? 1 : -0.5;
      const calls = node.parameters ? this.terms.map(({ text }) => `${name}(${text})`) : [name];
      if (!node.parameters || (node.parameters.length === 1 && cost < 0))
        for (const call of calls) yield* [[call, cost] as const, [`not ${call}`, cost] as const];
    }
    for (const { name, type, process, storage } of structure.model.variables)
      if (process && storage === "shared")
        for (const value of constantsOf(type)) {
          const all = `forall peer in ${process.name}${process.name === part.process ? " minus {self}" : ""}: peer.${name}`;
          for (const symbol of ["!=", "="]) yield [`(${all} ${symbol} ${value})`, 0.3];
        }
  }

  /** Returns conditions that keep the part's assignments within the ranges of their types. */
  limits(): readonly string[] {
    return this.structure.statementsIn(this.part.body).flatMap((node) => {
      if (!("place" in node)) return [];
      const [place, value] = [spanText(node.place.span), spanText(node.value.span)];
      const type = this.terms.find(({ text }) => text === place)?.type;
      if (type && "max" in type && type.max) return [`len(${place}) < ${this.#sizeText(place, type.max)}`];
      if (type?.kind !== "int" || node.kind !== "assign") return [];
      const high = this.#sizeText(place, type.high);
      if (node.operator === "-=") return [value === "1" ? `${place} > ${type.low}` : `${place} >= ${value}`];
      if (node.operator === "+=") return [value === "1" ? `${place} < ${high}` : `${place} + ${value} <= ${high}`];
      return node.value.kind === "binary" ? [`${value} <= ${high}`, `${value} >= ${type.low}`] : [];
    });
  }

  /** Formats a size as the parameter that the variable's type takes it from, or else as a number. */
  #sizeText(place: string, size: number): string {
    const { declarations, model } = this.structure;
    const field = declarations.find((node) => node.kind === "field" && node.name.text === place.split("[")[0]);
    const written = field?.kind === "field" ? spanText(field.type.span) : "";
    const types = declarations.filter((node) => node.kind === "type" && written.includes(node.name.text));
    const words = wordsOfText([written, ...types.map(({ span }) => spanText(span))].join());
    return (
      model.parameters.find(({ name, shown }) => shown === String(size) && words.includes(name))?.name ?? String(size)
    );
  }

  *#about(term: Term): Generator<Fragment> {
    const { text, type } = term;
    if (/^\p{Lu}/u.test(text)) return;
    if (type.kind === "bool") return yield* [[text, 0] as const, [`not ${text}`, 0] as const];
    const symbols = type.kind === "int" ? ["=", "!=", "<", "<=", ">", ">="] : ["=", "!="];
    for (const value of constantsOf(type))
      for (const symbol of ["=", "!="]) yield [`${text} ${symbol} ${value}`, type.kind === "int" ? 0.5 : 0];
    if (type.kind === "int" && term.isVariable)
      for (const value of this.numbers()) for (const symbol of ["<", ">"]) yield [`${text} ${symbol} ${value}`, 0.6];
    for (const other of this.terms) {
      const cost = this.costOf(other);
      if (compatible(type, other.type) && other.text < text) {
        const hasSameName = text.split(".").at(-1) === other.text.split(".").at(-1);
        const hasSameType = JSON.stringify(type) === JSON.stringify(other.type);
        for (const symbol of symbols)
          yield [`${text} ${symbol} ${other.text}`, hasSameName ? -0.3 : cost + (hasSameType ? 0.1 : 0.8)];
      }
      if (!("item" in type) || !compatible(type.item, other.type)) continue;
      if (type.kind === "option") yield [`${text} = Some(${other.text})`, cost];
      else for (const symbol of ["in", "notin"]) yield [`${other.text} ${symbol} ${text}`, cost];
    }
    if (type.kind === "set" && type.item.kind === "process")
      yield* [[`isQuorum(${text})`, 0] as const, [`${text} = ${type.item.kinds[0]?.name}`, 0.1] as const];
  }

  *statements(): Generator<Fragment> {
    const { structure, part } = this;
    const everywhere = structure.parts.flatMap(({ body }) => structure.statementsIn(body));
    const written = new Set(everywhere.map(({ span }) => spanText(span)));
    for (const sibling of this.#siblings)
      for (const node of structure.statementsIn(sibling.body))
        if (!/^(?:let|pick|return|match|for)$/.test(node.kind) && this.#isInScope(node))
          yield [spanText(node.span), 0.3];
    for (const term of this.terms.filter(({ isVariable }) => isVariable))
      for (const [text, cost] of this.#changesOf(term))
        yield [text, cost + this.costOf(term) - (written.has(text) ? 0 : 0.2)];
    for (const node of structure.declarations.filter(({ process }) => process === part.process)) {
      if (node.kind === "field" && node.timer)
        for (const verb of ["start", "stop"]) yield [`${verb} ${node.name.text}`, 0.3];
      if (node.kind === "procedure" && node.parameters.length === 0) yield [`${node.name.text}()`, 0.3];
    }
    for (const { name, fields, from, to } of structure.model.messages) {
      if (!from.kinds.some((kind) => kind.name === part.process)) continue;
      const cost = everywhere.some((node) => "message" in node && node.message.name.text === name) ? 0.5 : -1.5;
      const contents = fields.reduce<string[][]>(
        (rows, field) => {
          const texts = [
            ...this.like(field.type)
              .map(({ text }) => text)
              .reverse(),
            ...constantsOf(field.type),
          ];
          const sameName = texts.filter((text) => text.endsWith(field.name));
          return rows
            .flatMap((row) =>
              (sameName.length > 0 ? sameName : texts).map((text) => [...row, `${field.name}: ${text}`]),
            )
            .slice(0, 6);
        },
        [[]],
      );
      const receivers = [
        ...to.kinds.flatMap(({ single, members }) => (single ? members : [])),
        ...this.like(to).map(({ text }) => text),
      ];
      for (const content of contents) {
        const message = content.length > 0 ? `${name} { ${content.join(", ")} }` : name;
        if (part.kind === "handler") yield [`reply ${message}`, cost];
        for (const receiver of receivers) yield [`send ${message} to ${receiver}`, cost + 0.1];
        yield [`broadcast ${message}`, cost + 0.2];
      }
    }
  }

  *#changesOf({ text, type }: Term): Generator<Fragment> {
    for (const value of constantsOf(type)) yield [`${text} := ${value}`, 0.1];
    if (type.kind === "int") for (const symbol of ["+=", "-="]) yield [`${text} ${symbol} 1`, 0.1];
    if (type.kind === "seq") yield [`${text} := tail(${text})`, 0.1];
    for (const other of this.terms.filter((term) => term.text !== text)) {
      const cost = this.costOf(other);
      if (compatible(type, other.type))
        for (const symbol of type.kind === "int" ? [":=", "+=", "-="] : [":="])
          yield [`${text} ${symbol} ${other.text}`, cost + (symbol === ":=" ? 0.1 : 0.8)];
      if (!("item" in type) || !compatible(type.item, other.type)) continue;
      if (type.kind === "option") yield [`${text} := Some(${other.text})`, cost];
      else if (type.kind === "seq") yield [`append ${other.text} to ${text}`, cost];
      else
        yield* [
          [`insert ${other.text} into ${text}`, cost] as const,
          [`remove ${other.text} from ${text}`, cost] as const,
        ];
    }
  }
}
