/**
 * A model's text as repairs see it: which parts are the protocol and may be edited, and which say what it should do and may not.
 * Those are properties with all that they use, assertions, histories, ghosts, bounds, faults and checks.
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
  /** Its guard or value, and those of its statements. What it chooses from is input: less of that would hide a bug. */
  readonly expressions: readonly Expression[];
  /** Added to the cost of its edits: 0 for the step that went wrong. */
  readonly remoteness: number;
}

const claiming = ["property", "satisfies", "refines", "terminal", "constraint", "initially", "assume", "fault", "fair"];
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

/** With fields, which are how a property names what belongs to a process. */
export const wordsIn = (part: unknown): readonly string[] => [
  ...namesIn(part),
  ...expressionsIn(part).flatMap((node) => (node.kind === "field" && node.field ? [node.field.text] : [])),
];

export const expressionsIn = (part: unknown) => nodesIn(part) as unknown as readonly Expression[];

export class Anatomy {
  readonly source: Source;
  /** Those inside of processes too. */
  readonly declarations: readonly (Declaration & { readonly process?: string })[];
  readonly parts: readonly CodePart[];
  /** The names that what is claimed depends on. */
  readonly claimed: ReadonlySet<string>;
  readonly #ghosts: ReadonlySet<string>;
  readonly #types = new Map<string, Type>();

  /** `still`: variables that keep their first value while nothing is wrong. If no code reads one, it is a ghost in all but name. */
  constructor(
    readonly unit: Unit,
    readonly model: Model,
    readonly suspects: readonly Suspect[],
    still: readonly string[],
  ) {
    this.source = unit.name.span.source;
    this.declarations = unit.declarations.flatMap((node): Anatomy["declarations"] =>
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
    const claims = this.declarations.filter(({ kind }) => claiming.includes(kind));
    const claimed = new Set(wordsIn([claims, statements.filter((node) => this.isClaim(node))]));
    for (const name of claimed)
      for (const node of this.declarations)
        if ((node.kind === "define" || node.kind === "param") && node.name.text === name)
          for (const word of wordsIn(node.value)) claimed.add(word);
    this.claimed = claimed;
    this.parts = this.declarations.filter(({ span }) => this.isOwn(span)).flatMap((node) => this.#partsOf(node));
    this.#noteTypes([model.actions, model.variables], new Set());
  }

  /** Other files have other users, who are not checked here. */
  isOwn = (span: Span): boolean => encloses(this.unit.span, span);

  isGhost = (name: string): boolean => this.#ghosts.has(name);

  typeOf = ({ span }: Expression): Type | undefined => this.#types.get(`${span.start} ${span.end}`);

  /** Whether it only observes. */
  isClaim(node: Statement): boolean {
    if ("place" in node) return wordsIn(node.place).some(this.isGhost);
    const inner = innerBlocks(node).flatMap(({ statements }) => statements);
    if (inner.length > 0) return inner.every((statement) => this.isClaim(statement));
    return ["assert", "invoke", "respond"].includes(node.kind);
  }

  /** `block` and those inside of it that may be edited. */
  blocksIn(block: Block | undefined): readonly Block[] {
    const inner = block?.statements.filter((node) => !this.isClaim(node)).flatMap(innerBlocks) ?? [];
    return block ? [block, ...inner.flatMap((one) => this.blocksIn(one))] : [];
  }

  statementsIn = (block: Block | undefined): readonly Statement[] =>
    this.blocksIn(block).flatMap(({ statements }) => statements.filter((node) => !this.isClaim(node)));

  /** ASCII in the spelling of the file. */
  spelt(text: string): string {
    if (!/[∧∨¬∀∃≠≤≥◇□]/.test(spanText(this.unit.span))) return text;
    const words = /\b(?:and|or|notin|forall|exists)\b|\bnot |[!<>]=(?!>)/g;
    return text.replace(words, (word) => symbols[word as keyof typeof symbols]);
  }

  #partsOf(node: Anatomy["declarations"][number]): readonly CodePart[] {
    const part = (own: Omit<CodePart, "expressions" | "remoteness">, more: unknown = []): CodePart => {
      const inStatements = this.statementsIn(own.body).map((statement) =>
        Object.entries(statement).filter(
          ([key]) =>
            !["then", "otherwise", "body", "arms", "span", statement.kind === "pick" && "binders"].includes(key),
        ),
      );
      const expressions = expressionsIn([own.guard, more, inStatements]).filter(({ span }) => span);
      const name = node.kind === "define" ? node.name.text : undefined;
      const at = this.suspects.findIndex(({ span }) =>
        name ? spanText(span).includes(name) : encloses(own.span, span),
      );
      return { ...own, process: node.process, expressions, remoteness: at < 0 ? 1.5 : at / this.suspects.length / 2 };
    };
    if (node.kind === "task") return node.steps.map((step) => part({ ...step, kind: "step" }));
    if (node.kind === "define") return this.claimed.has(node.name.text) ? [] : [part(node, node.value)];
    return node.kind === "action" || node.kind === "handler" || node.kind === "procedure" ? [part(node)] : [];
  }

  #noteTypes(node: unknown, seen: Set<unknown>): void {
    if (typeof node !== "object" || node === null || seen.has(node)) return;
    seen.add(node);
    const { span, type, ...inner } = node as { readonly span?: Span; readonly type?: Type };
    for (const part of Object.values(inner)) this.#noteTypes(part, seen);
    // After its parts: the `self` that a field implies has the same place.
    if (span && type && this.isOwn(span)) this.#types.set(`${span.start} ${span.end}`, type);
  }
}

function innerBlocks(node: Statement): readonly Block[] {
  const { then, otherwise, body } = node as { readonly [name in "then" | "otherwise" | "body"]?: Block };
  const arms = node.kind === "match" ? node.arms.map((arm) => arm.body) : [];
  // Expressions have parts of these names too.
  return [then, otherwise, body, ...arms].filter((block): block is Block => block?.statements !== undefined);
}
