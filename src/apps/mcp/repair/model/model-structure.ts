/**
 * Splits a model into the protocol, which repair may edit, and the specification, which it may not. The specification
 * consists of the properties and everything they use, assertions, histories, ghosts, bounds, faults and checks. It
 * includes the local variables and the procedure calls that serve only those.
 */

import { encloses, type Source, type Span, spanText } from "../../../../base/source/index.ts";
import type { Model, Type } from "../../../../language/ir/index.ts";
import {
  type Block,
  type Declaration,
  type Expression,
  namesIn,
  nodesIn,
  type Statement,
  type Unit,
} from "../../../../language/syntax/index.ts";
import type { Suspect } from "./suspects.ts";

/** An action, a handler, a step of a task, a procedure or a define. */
export interface CodePart {
  readonly kind: Declaration["kind"] | "step";
  readonly span: Span;
  readonly process?: string;
  readonly guard?: Expression;
  readonly bound?: Expression;
  readonly body?: Block;
  /**
   * The editable expressions: its guard or value, and those in its statements. The domains of choices are excluded,
   * because narrowing the inputs would hide a bug.
   */
  readonly expressions: readonly Expression[];
  /** The extra cost of editing this part; 0 for the failing step. */
  readonly distance: number;
}

const specificationKinds = [
  "property",
  "loop invariant",
  "after",
  "satisfies",
  "refines",
  "terminal",
  "constraint",
  "initially",
  "assume",
  "fault",
  "fair",
];
const symbols = {
  and: "∧",
  or: "∨",
  "not ": "¬",
  "!=": "≠",
  "<=": "≤",
  ">=": "≥",
  notin: "∉",
  forall: "∀",
  exists: "∃",
};

/** Returns the names in `part`, including field names, through which properties refer to a process's variables. */
export const wordsIn = (part: unknown): readonly string[] => [
  ...namesIn(part),
  ...expressionsIn(part).flatMap((node) => (node.kind === "field" && node.field ? [node.field.text] : [])),
];

export const expressionsIn = (part: unknown) => nodesIn(part) as unknown as readonly Expression[];

export class ModelStructure {
  readonly source: Source;
  /** Includes the declarations inside processes. */
  readonly declarations: readonly (Declaration & { readonly process?: string })[];
  readonly parts: readonly CodePart[];
  /** The names that the specification depends on. */
  readonly claimed: ReadonlySet<string>;
  readonly #ghosts: ReadonlySet<string>;
  /** The calls, and the declarations and assignments of local variables, that serve only the specification. */
  readonly #helpers = new Set<Statement>();
  readonly #types = new Map<string, Type>();

  /**
   * `still` lists the variables that keep their initial value in all correct states. If no code reads such a variable,
   * it is treated as a ghost.
   */
  constructor(
    readonly unit: Unit,
    readonly model: Model,
    readonly suspects: readonly Suspect[],
    still: readonly string[],
  ) {
    this.source = unit.name.span.source;
    this.declarations = unit.declarations.flatMap((node): ModelStructure["declarations"] =>
      node.kind === "process" ? [node, ...node.body.map((inner) => ({ ...inner, process: node.name.text }))] : [node],
    );
    const code = this.declarations.filter(({ kind }) => ["action", "handler", "task", "procedure"].includes(kind));
    const statements = nodesIn(code) as unknown as readonly Statement[];
    const written = statements.flatMap((node) => ("place" in node ? wordsIn(node.place) : []));
    const times = (name: string, words: readonly string[]) => words.filter((word) => word === name).length;
    const mentioned = wordsIn(code);
    this.#ghosts = new Set([
      ...model.variables.filter(({ storage }) => storage === "ghost").map(({ name }) => name),
      ...still.filter((name) => written.includes(name) && times(name, mentioned) === times(name, written)),
    ]);
    const steps = code.flatMap((node) => (node.kind === "task" ? node.steps : [])) as unknown as readonly Statement[];
    this.#noteHelpers([...statements, ...steps].flatMap(innerBlocks));
    const claims = this.declarations.filter(({ kind }) => specificationKinds.includes(kind));
    const claimed = new Set(wordsIn([claims, statements.filter((node) => this.isClaim(node))]));
    for (const name of claimed)
      for (const node of this.declarations)
        if ((node.kind === "define" || node.kind === "param") && node.name.text === name)
          for (const word of wordsIn(node.value)) claimed.add(word);
    this.claimed = claimed;
    this.parts = this.declarations.filter(({ span }) => this.isOwn(span)).flatMap((node) => this.#partsOf(node));
    this.#noteTypes([model.actions, model.variables], new Set());
  }

  /**
   * Whether `span` is inside this model. Other files are not edited, because their other users are not checked here.
   */
  isOwn = (span: Span): boolean => encloses(this.unit.span, span);

  isGhost = (name: string): boolean => this.#ghosts.has(name);

  typeOf = ({ span }: Expression): Type | undefined => this.#types.get(`${span.start} ${span.end}`);

  /** Whether a statement belongs to the specification, i.e. it only observes the protocol. */
  isClaim(node: Statement): boolean {
    if (this.#helpers.has(node)) return true;
    if ("place" in node) return wordsIn(node.place).some(this.isGhost);
    const inner = innerBlocks(node).flatMap(({ statements }) => statements);
    if (inner.length > 0) return inner.every((statement) => this.isClaim(statement));
    return ["assert", "invoke", "respond"].includes(node.kind);
  }

  /** Whether `block` has statements, and all of them belong to the specification. */
  onlyObserves = (block: Block | undefined): boolean =>
    block !== undefined && block.statements.length > 0 && block.statements.every((node) => this.isClaim(node));

  /** Whether `block` is an invariant written as code. The condition that leads to it says where it applies. */
  #isInvariant = (block: Block): boolean => this.onlyObserves(block) && onlyAsserts(block);

  /** Whether the condition of a statement is the premise of an assertion, and so may not be edited. */
  hasPremise = (node: Statement): boolean => innerBlocks(node).some(this.#isInvariant);

  /** Returns `block` and its nested blocks that may be edited. */
  blocksIn(block: Block | undefined): readonly Block[] {
    const inner = block?.statements.filter((node) => !this.isClaim(node)).flatMap(innerBlocks) ?? [];
    return block ? [block, ...inner.flatMap((one) => this.blocksIn(one))] : [];
  }

  statementsIn = (block: Block | undefined): readonly Statement[] =>
    this.blocksIn(block).flatMap(({ statements }) => statements.filter((node) => !this.isClaim(node)));

  /** Converts ASCII operators to Unicode if the model uses Unicode. */
  inFileSpelling(text: string): string {
    if (!/[∧∨¬∀∃≠≤≥◇□]/.test(spanText(this.unit.span))) return text;
    const words = /\b(?:and|or|notin|forall|exists)\b|\bnot |[!<>]=(?!>)/g;
    return text.replace(words, (word) => symbols[word as keyof typeof symbols]);
  }

  /** Repeats until nothing is added, because one helper may serve another. */
  #noteHelpers(blocks: readonly Block[]): void {
    const known = this.#helpers.size;
    for (const { statements } of blocks)
      for (const [at, node] of statements.entries()) {
        if (node.kind === "call" && this.#callsOnlyClaims(node.call)) this.#helpers.add(node);
        if (node.kind !== "let") continue;
        const name = node.name.text;
        const later = nodesIn(statements.slice(at + 1)) as unknown as readonly Statement[];
        const writes = later.filter((one) => "place" in one && namesIn(one.place)[0] === name);
        const owners = [...writes, ...later.filter((one) => this.isClaim(one))];
        const uses = expressionsIn(statements.slice(at + 1)).filter((one) => one.kind === "name" && one.name === name);
        const owned = uses.filter((use) => owners.some(({ span }) => encloses(span, use.span)));
        // Like a parameter, a constant belongs to the specification even if the code also reads it.
        const isConstant = writes.length === 0 && wordsIn(node.value).every(this.#isParameter);
        if (owned.length > 0 && (isConstant || owned.length === uses.length))
          for (const one of [node, ...writes]) this.#helpers.add(one);
      }
    if (this.#helpers.size > known) this.#noteHelpers(blocks);
  }

  #isParameter = (name: string): boolean =>
    this.declarations.some((node) => node.kind === "param" && node.name.text === name);

  #callsOnlyClaims(call: Expression): boolean {
    const [name] = namesIn(call);
    const body = this.declarations.flatMap((node) =>
      node.kind === "procedure" && node.name.text === name ? node.body.statements : [],
    );
    return body.length > 0 && body.every((node) => this.isClaim(node));
  }

  #partsOf(node: ModelStructure["declarations"][number]): readonly CodePart[] {
    const part = (own: Omit<CodePart, "expressions" | "distance">, more: unknown = []): CodePart => {
      const inStatements = this.statementsIn(own.body).map((statement) =>
        Object.entries(statement).filter(
          ([key]) =>
            !["then", "otherwise", "body", "arms", "span", statement.kind === "pick" && "binders"].includes(key) &&
            !(key === "condition" && this.hasPremise(statement)),
        ),
      );
      const expressions = expressionsIn([own.guard, more, inStatements]).filter(({ span }) => span);
      const name = node.kind === "define" ? node.name.text : undefined;
      const at = this.suspects.findIndex(({ span }) =>
        name ? spanText(span).includes(name) : encloses(own.span, span),
      );
      return { ...own, process: node.process, expressions, distance: at < 0 ? 1.5 : at / this.suspects.length / 2 };
    };
    if (node.kind === "action" && this.#isInvariant(node.body)) return [];
    if (node.kind === "task") return node.steps.map((step) => part({ ...step, kind: "step" }));
    if (node.kind === "define") return this.claimed.has(node.name.text) ? [] : [part(node, node.value)];
    return node.kind === "action" || node.kind === "handler" || node.kind === "procedure" ? [part(node)] : [];
  }

  #noteTypes(node: unknown, seen: Set<unknown>): void {
    if (typeof node !== "object" || node === null || seen.has(node)) return;
    seen.add(node);
    const { span, type, ...inner } = node as { readonly span?: Span; readonly type?: Type };
    for (const part of Object.values(inner)) this.#noteTypes(part, seen);
    // Record the parent last: the implicit `self` of a field access has the same span.
    if (span && type && this.isOwn(span)) this.#types.set(`${span.start} ${span.end}`, type);
  }
}

/** Whether `block` consists of assertions, and of local variables and control flow around them. */
const onlyAsserts = ({ statements }: Block): boolean =>
  statements.every((node) => {
    const inner = innerBlocks(node);
    return inner.length > 0 ? inner.every(onlyAsserts) : node.kind === "assert" || node.kind === "let";
  });

function innerBlocks(node: Statement): readonly Block[] {
  const { then, otherwise, body } = node as { readonly [name in "then" | "otherwise" | "body"]?: Block };
  const arms = node.kind === "match" ? node.arms.map((arm) => arm.body) : [];
  // Expressions also have properties with these names.
  return [then, otherwise, body, ...arms].filter((block): block is Block => block?.statements !== undefined);
}
