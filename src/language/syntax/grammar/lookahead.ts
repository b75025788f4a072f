/**
 * One-token lookahead for Chevrotain. It makes the same choices as the built-in strategy, but starts faster: a decision's FIRST sets
 * are computed when the parser first reaches it, and those of a rule only once.
 */
import {
  Alternation,
  Alternative,
  type BaseParser,
  type ILookaheadStrategy,
  type IOrAlt,
  type IProduction,
  type IToken,
  NonTerminal,
  Option,
  type OptionalProductionType,
  Repetition,
  RepetitionMandatory,
  RepetitionMandatoryWithSeparator,
  RepetitionWithSeparator,
  type Rule,
  Terminal,
} from "chevrotain";

/** The indices of the token types that can start a sequence of productions, and whether the sequence can be empty. */
interface First {
  readonly types: ReadonlySet<number>;
  readonly isNullable: boolean;
}

type Composite = IProduction & { readonly idx?: number; readonly definition?: readonly IProduction[] };

const optionalProductions = {
  Option,
  Repetition,
  RepetitionMandatory,
  RepetitionMandatoryWithSeparator,
  RepetitionWithSeparator,
} satisfies Record<OptionalProductionType, unknown>;

/** The parts of the production of class `kind` and number `occurrence` within `parent`. Invoked rules are not searched. */
function partsOf(parent: Composite, kind: unknown, occurrence: number): readonly IProduction[] | undefined {
  if (parent.constructor === kind && parent.idx === occurrence) return parent.definition;
  if (parent instanceof NonTerminal) return undefined;
  for (const part of parent.definition ?? []) {
    const found = partsOf(part, kind, occurrence);
    if (found) return found;
  }
  return undefined;
}

function admitsNextToken({ types, isNullable }: First, parser: BaseParser): boolean {
  // `LA` is protected.
  const token = (parser as unknown as { LA(distance: number): IToken }).LA(1);
  return isNullable || types.has(token.tokenTypeIdx);
}

export class LazyLookahead implements ILookaheadStrategy {
  readonly #ofRule = new Map<Rule, First>();

  validate(): [] {
    return [];
  }

  buildLookaheadForAlternation({ rule, prodOccurrence }: { rule: Rule; prodOccurrence: number }) {
    let firsts: readonly First[] | undefined;
    const compute = () => (partsOf(rule, Alternation, prodOccurrence) ?? []).map((part) => this.#first([part]));
    return function (this: BaseParser, alternatives?: IOrAlt<unknown>[]): number | undefined {
      firsts ??= compute();
      // A gate may report an error, so it is called whatever the token.
      for (let at = 0; at < firsts.length; at++)
        if (alternatives?.[at]?.GATE?.call(this) !== false && admitsNextToken(firsts[at] as First, this)) return at;
      return undefined;
    };
  }

  buildLookaheadForOptional(options: { rule: Rule; prodOccurrence: number; prodType: OptionalProductionType }) {
    const { rule, prodOccurrence, prodType } = options;
    let first: First | undefined;
    const compute = () => this.#first(partsOf(rule, optionalProductions[prodType], prodOccurrence) ?? []);
    return function (this: BaseParser): boolean {
      first ??= compute();
      return admitsNextToken(first, this);
    };
  }

  #first(sequence: readonly IProduction[]): First {
    const types = new Set<number>();
    for (const production of sequence) {
      const first = this.#firstOf(production);
      if (types.size === 0 && !first.isNullable) return first;
      for (const type of first.types) types.add(type);
      if (!first.isNullable) return { types, isNullable: false };
    }
    return { types, isNullable: true };
  }

  #firstOf(production: Composite): First {
    if (production instanceof Terminal) {
      const { tokenTypeIdx, categoryMatches } = production.terminalType;
      return { types: new Set(categoryMatches).add(tokenTypeIdx as number), isNullable: false };
    }
    if (production instanceof NonTerminal) {
      const rule = production.referencedRule;
      const first = this.#ofRule.get(rule) ?? this.#first(rule.definition);
      this.#ofRule.set(rule, first);
      return first;
    }
    if (production instanceof Alternation) {
      const firsts = production.definition.map((alternative) => this.#firstOf(alternative));
      const types = new Set(firsts.flatMap((first) => [...first.types]));
      return { types, isNullable: firsts.some((first) => first.isNullable) };
    }
    const first = this.#first(production.definition ?? []);
    const isMandatory = [Alternative, RepetitionMandatory, RepetitionMandatoryWithSeparator].some(
      (kind) => production instanceof kind,
    );
    return isMandatory ? first : { types: first.types, isNullable: true };
  }
}
