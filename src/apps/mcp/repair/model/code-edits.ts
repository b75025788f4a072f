/** Generates candidate edits of a model's guards and statements: the usual mutation operators and their inverses. */
import {
  cover,
  encloses,
  type Span,
  spanAfter,
  spanBefore,
  spanText,
  wordsOfText,
} from "../../../../base/source/index.ts";
import type { Block, Expression, Statement } from "../../../../language/syntax/index.ts";
import { breakBefore, exchange, operatorSpan, pastComment, removal } from "../search/layout.ts";
import { type CandidateFix, candidateFix } from "../search/search.ts";
import { type CodePart, expressionsIn, type ModelStructure, wordsIn } from "./model-structure.ts";
import { constantsOf, type Fragment, operandText, PartVocabulary } from "./vocabulary.ts";

type Edits = Generator<CandidateFix>;

/** The replacements to try for each token, most likely first. */
const replacements: Readonly<Record<string, string>> = {
  "<": "<= > = >=",
  "<=": "< = >= >",
  ">": ">= < = <=",
  ">=": "> = <= <",
  "=": "!= >= <= > <",
  "!=": "= < >",
  in: "notin",
  notin: "in",
  subset: "=",
  "+": "-",
  "-": "+",
  "*": "+",
  union: "intersect minus",
  intersect: "union minus",
  minus: "union intersect",
  implies: "and",
  and: "or",
  or: "and",
  forall: "exists",
  exists: "forall",
  min: "max",
  max: "min",
  head: "last",
  last: "head",
  running: "expired",
  expired: "running",
  ":=": "+=",
  "+=": "-= :=",
  "-=": "+=",
};
const replacementsFor = (word: string): readonly string[] =>
  Object.hasOwn(replacements, word) ? replacements[word]!.split(" ") : [];

/** `isSafety` is true if the model does something bad, and false if it fails to do something good. */
export function* editsOfCode(structure: ModelStructure, isSafety: boolean): Edits {
  for (const part of structure.parts) {
    // Such a step may be a read of the real system, whose guard is wrong, or a monitor, whose guard is a premise.
    const assumes = isSafety && structure.onlyObserves(part.body) ? observerAssumption : undefined;
    for (const edit of new PartEdits(part, structure, isSafety).all())
      yield { ...edit, cost: edit.cost + part.distance * (isSafety ? 1 : 0.5), assumes: edit.assumes ?? assumes };
  }
}

const observerAssumption =
  "the edited step is part of the real system; if it only monitors the model, this edit hides the violation";

const favouring = (names: readonly string[], phrases: Iterable<Fragment>): readonly Fragment[] =>
  [...phrases].map(([text, cost]) => [text, cost - (wordsOfText(text).some((word) => names.includes(word)) ? 0.4 : 0)]);

class PartEdits {
  readonly #words: PartVocabulary;
  readonly #conditions: readonly Fragment[];

  constructor(
    readonly part: CodePart,
    readonly structure: ModelStructure,
    readonly isSafety: boolean,
  ) {
    this.#words = new PartVocabulary(part, structure);
    // Code tends to test the variables that it sets, and to set those that it tests.
    const changed = structure
      .statementsIn(part.body)
      .flatMap((node) => ("place" in node ? wordsIn(node.place).slice(0, 1) : []));
    this.#conditions = favouring(changed, this.#words.conditions());
  }

  #edit = (span: Span, text: string, cost: number, assumes?: string) =>
    candidateFix(span, this.structure.inFileSpelling(text), cost, assumes);

  *all(): Edits {
    const { expressions, body } = this.part;
    for (const node of expressions) yield* [...this.#ofOperator(node), ...this.#ofValue(node)];
    if (body && this.part.kind !== "procedure") yield* this.#ofGuard(body);
    for (const node of this.structure.statementsIn(body)) yield* this.#ofStatement(node);
    const tested = wordsIn([
      this.part.guard,
      this.structure.statementsIn(body).map((node) => "condition" in node && node.condition),
    ]);
    const blocking = this.structure.suspects
      .filter(({ effect }) => effect === "blocks")
      .flatMap(({ span }) => wordsOfText(spanText(span)));
    const variables = this.structure.model.variables
      .map(({ name }) => name)
      .filter((name) => [...tested, ...blocking].includes(name));
    const missing = favouring(variables, this.#words.statements());
    for (const block of this.structure.blocksIn(body)) yield* this.#ofBlock(block, missing);
  }

  *#ofOperator(node: Expression): Edits {
    const edit = this.#edit;
    const { span } = node;
    if (node.kind === "binary") {
      const { left, right, operator } = node;
      const type = this.structure.typeOf(left);
      const isNumeric = type?.kind === "int";
      const isOrdered = type?.kind === "process" ? type.kinds.every(({ ordered }) => ordered) : isNumeric;
      const symbols = replacementsFor(operator).slice(0, /^!?=/.test(operator) && !isOrdered ? 1 : undefined);
      for (const [at, symbol] of symbols.entries())
        yield edit(operatorSpan(left.span, node.symbol), symbol, 1 + at / 4);
      if (/^(?:[-+*]|div|union|minus|intersect)$/.test(operator)) yield edit(span, spanText(left.span), 1.5);
      if (/^(?:-|subset|minus|implies)$/.test(operator)) yield exchange(left.span, right.span, 2);
      if (isNumeric && /[<=>]/.test(operator)) yield* this.#offByOne(right);
      if (operator === "in" && right.kind === "set")
        for (const item of right.items) yield edit(span, `${spanText(left.span)} = ${spanText(item.span)}`, 1.5);
    } else if (node.kind === "junction") {
      const joined = (items: readonly Expression[], symbol: string) => items.map(operandText).join(` ${symbol} `);
      yield edit(span, joined(node.items, replacementsFor(node.operator).join()), 1.2);
      const cost = (node.operator === "or") === this.isSafety ? 1.6 : 2.5;
      for (const at of node.items.keys()) yield edit(span, joined(node.items.toSpliced(at, 1), node.symbol), cost);
    } else if (node.kind === "unary") yield edit(span, spanText(node.operand.span), 1.2);
    else if (node.kind === "quantifier")
      yield edit({ ...span, end: span.start + node.symbol.length }, replacementsFor(node.quantifier).join(), 1);
    else if (node.kind === "if") yield exchange(node.then.span, node.otherwise.span, 1.5);
  }

  *#offByOne(node: Expression): Edits {
    if (node.kind !== "integer") for (const symbol of "+-") yield this.#edit(spanAfter(node.span), ` ${symbol} 1`, 2.2);
  }

  *#ofValue(node: Expression): Edits {
    const edit = this.#edit;
    const { span } = node;
    const text = spanText(span);
    if (node.kind === "boolean") yield edit(span, node.value ? "False" : "True", 1.2);
    if (node.kind === "integer")
      for (const value of [node.value + 1, Math.abs(node.value - 1)]) yield edit(span, `${value}`, 1.4);
    if (node.kind === "integer") for (const value of this.#words.numbers()) yield edit(span, `${value}`, 1.7);
    if (node.kind === "name") for (const other of replacementsFor(text)) yield edit(span, other, 1);
    const type = this.structure.typeOf(node) ?? this.#words.terms.find((term) => term.text === text)?.type;
    if (!type || text === "msg") return;
    const isPlain = ["name", "field", "index", "call"].includes(node.kind);
    if (type.kind === "bool" && node.kind !== "boolean" && node.kind !== "junction") {
      if (isPlain) yield edit(span, `not ${text}`, 1.3);
      const subjects = wordsIn(node).filter((word) => this.#words.terms.some((term) => term.text === word));
      for (const [other, cost] of this.#conditions)
        if (wordsOfText(other).some((word) => subjects.includes(word)))
          yield edit(span, other, 3 + Math.max(-0.4, cost) * 1.5);
    }
    const constants = constantsOf(type);
    if (!isPlain && node.kind !== "integer" && !constants.includes(text)) return;
    for (const other of constants) yield edit(span, other, constants.includes(text) ? 1.4 : 3.5);
    for (const other of this.#words.like(type)) {
      const isRelated =
        node.kind === "integer" ? !other.isVariable : JSON.stringify(type) === JSON.stringify(other.type);
      yield edit(span, other.text, (isRelated ? 1.8 : 3) + this.#words.costOf(other));
    }
    if (type.kind === "option")
      for (const item of this.#words.like(type.item)) yield edit(span, `Some(${item.text})`, 2.2);
  }

  *#ofCondition(node: Expression): Edits {
    const text = spanText(node.span);
    const isChain = node.kind === "junction" && node.operator === "and";
    const gap = (node.kind === "junction" && node.leading && breakBefore(node.span)) || " ";
    for (const [other, cost] of this.#conditions) {
      if (text.includes(this.structure.inFileSpelling(other))) continue;
      const stronger = cost + (this.isSafety ? 2 : 3.2);
      if (isChain || operandText(node) === text) yield this.#edit(spanAfter(node.span), `${gap}and ${other}`, stronger);
      else yield this.#edit(node.span, `(${text}) and ${other}`, stronger);
      // If evaluating the guard fails, the new condition must come first.
      if (this.#failsIn(node.span)) yield this.#edit(node.span, `${other} and ${operandText(node)}`, stronger - 0.5);
      if (!this.isSafety) yield this.#edit(node.span, `${operandText(node)} or ${other}`, Math.max(0, cost) + 2.5);
    }
  }

  *#ofGuard(body: Block): Edits {
    const { guard, bound, kind, span } = this.part;
    const edit = this.#edit;
    const wordBefore = (word: string, place: Span) => ({
      ...place,
      start: span.source.text.lastIndexOf(word, place.start - 1),
    });
    const afterGuard = spanBefore(bound ? wordBefore("bound", bound.span) : body.span);
    // A false guard leaves the message in flight; `if` consumes and ignores it.
    const ignoring = (condition: string) => `{ if ${condition} ${spanText(body.span)} }`;
    if (guard) {
      yield* this.#ofCondition(guard);
      const whole = { ...wordBefore("when", guard.span), end: afterGuard.start };
      if (!this.isSafety) yield edit(whole, "", 2.8);
      if (kind === "handler" && !bound)
        yield edit({ ...whole, end: body.span.end }, ignoring(spanText(guard.span)), 2.2);
    }
    for (const [condition, cost] of this.#conditions) {
      if (!guard) yield edit(afterGuard, `when ${condition} `, cost + (this.isSafety ? 1.8 : 3));
      if (kind === "handler" && body.statements.length > 0) yield edit(body.span, ignoring(condition), cost + 2.4);
    }
    const assumes = "the value grows without bound; states beyond the bound are not checked";
    for (const limit of this.#failsIn(span) ? this.#words.limits() : [])
      yield bound ? edit(bound.span, limit, 1, assumes) : edit(afterGuard, `bound ${limit} `, 2.4, assumes);
  }

  #failsIn = (place: Span): boolean =>
    this.structure.suspects.some(({ span, effect }) => effect === "fails" && encloses(place, span));

  *#ofStatement(node: Statement): Edits {
    const edit = this.#edit;
    const observes = expressionsIn(node).some((inner) => this.structure.isClaim(inner as unknown as Statement));
    if (node.kind !== "let" && !observes) yield removal(node.span, 2.2);
    if ("condition" in node && !this.structure.hasPremise(node)) yield* this.#ofCondition(node.condition);
    if ("where" in node && node.where) yield* this.#ofCondition(node.where);
    if (node.kind === "assign") {
      const [place, value] = [spanText(node.place.span), spanText(node.value.span)];
      if (this.structure.typeOf(node.value)?.kind === "int") {
        for (const symbol of replacementsFor(node.operator))
          yield edit(operatorSpan(node.place.span, node.operator), symbol, 1.5);
        yield* this.#offByOne(node.value);
        if (node.operator === ":=") yield edit(node.value.span, `max(${place}, ${value})`, 1.5);
      }
    } else if (node.kind === "insert" || node.kind === "remove") {
      const [verb, word] = node.kind === "insert" ? ["remove", "from"] : ["insert", "into"];
      yield edit(node.span, `${verb} ${spanText(node.value.span)} ${word} ${spanText(node.place.span)}`, 1.5);
    } else if (node.kind === "goto") {
      for (const { kind, name } of this.structure.model.actions)
        if (kind === "step") yield edit(node.name.span, name, 1.5);
    } else if ("message" in node) {
      for (const { name, fields } of this.structure.model.messages)
        if (fields.length === node.message.fields.length) yield edit(node.message.name.span, name, 1.6);
      for (const verb of ["reply", "broadcast"]) yield edit(node.span, `${verb} ${spanText(node.message.span)}`, 1.8);
    }
  }

  *#ofBlock({ statements, span }: Block, missing: readonly Fragment[]): Edits {
    for (const [at, node] of statements.entries()) {
      const next = statements[at + 1];
      if (next && !this.structure.isClaim(node) && !this.structure.isClaim(next))
        yield exchange(node.span, next.span, 2);
    }
    // Wrap one statement, or a run of up to three, in a condition.
    const isPlain = (node: Statement) =>
      ("place" in node || "message" in node || node.kind === "call") && !this.structure.isClaim(node);
    for (const [at, node] of statements.entries())
      for (const run of [1, 2, 3]
        .map((length) => statements.slice(at, at + length))
        .filter((one) => one.every(isPlain))) {
        const whole = cover(node.span, run.at(-1)!.span);
        for (const [condition, cost] of this.#conditions)
          yield this.#edit(whole, `if ${condition} { ${spanText(whole)} }`, 3.4 + 2 * cost);
      }
    const [first, last] = [statements[0], statements.at(-1)];
    // `else if` has no braces of its own.
    if (!spanText(span).startsWith("{")) return;
    for (const [text, cost] of missing) {
      // Overwriting a wrong value would only mask the bug.
      const repeats = (node: Statement) =>
        spanText(node.span) === text || (node.kind === "assign" && text.startsWith(`${spanText(node.place.span)} `));
      if (statements.some(repeats)) continue;
      if (!first || !last) yield this.#edit(span, `{ ${text} }`, 1 + cost);
      else {
        const gap = breakBefore(first.span);
        yield this.#edit(gap ? pastComment(last.span) : spanAfter(last.span), (gap ?? "; ") + text, 2.1 + cost);
        yield this.#edit(spanBefore(first.span), text + (gap ?? "; "), 3.1 + cost);
      }
    }
  }
}
