/**
 * Finds `N // 2`, which is integer division in Python, but `N` and a comment here. A comment is reported if it
 * follows an operand that may be an integer, and consists of arithmetic on numbers and declared names.
 */
import { type Diagnostic, replace } from "../../../base/source/index.ts";
import type { Comment, Expression, File, Name, TypeNode } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { excerpt } from "./excerpt.ts";

const integerFunctions = ["len", "count", "sum", "min", "max", "head", "index", "copies", "old"];
const arithmeticOperator = /^(?:[-+*%]|div|mod)$/;
const logicalOperator = /^(?:and|or|=>|<=>|leadsto|until|[∧∨→⇒≡⇔⇝])$/;
const word = /^[\p{L}\p{N}_]/u;

/** Anything that has a name: a declaration, a local, a binder, a parameter or a record's field. */
interface Named {
  readonly kind?: string;
  readonly name?: Name;
  readonly type?: TypeNode;
  readonly definition?: TypeNode;
  readonly value?: Expression;
}

/** Whether `node` may be an integer, judging by its form and by `isInteger` for a name. */
function mayBeInteger(node: Expression, isInteger: (name: string) => boolean): boolean {
  if (node.kind === "name") return isInteger(node.name);
  if (node.kind === "field") return /^(?:value|\d+)$/.test(node.field.text) || isInteger(node.field.text);
  if (node.kind === "paren") return mayBeInteger(node.inner, isInteger);
  if (node.kind === "binary") return arithmeticOperator.test(node.operator);
  if (node.kind === "unary") return node.operator === "negate";
  if (node.kind === "sent") return node.copies === true;
  return ["integer", "call", "index", "aggregate", "fold", "if", "match", "letIn", "choose"].includes(node.kind);
}

/** The names in `files` that may stand for an integer. Scopes are ignored. */
function integerNames(files: readonly File[]): ReadonlySet<string> {
  const named: Named[] = [];
  const collect = (part: unknown): void => {
    if (typeof part !== "object" || part === null || "text" in part) return;
    if ((part as Named).name?.text) named.push(part);
    for (const inner of Object.values(part)) collect(inner);
  };
  for (const { units } of files) collect(units);
  const aliases = new Set(["Int", "Nat"]);
  const isIntegerType = (type: TypeNode): boolean =>
    type.kind === "rangeType" || (type.kind === "namedType" && aliases.has(type.name.text));
  for (const { name, definition } of named) if (definition && isIntegerType(definition)) aliases.add(name!.text);
  const names = new Set(integerFunctions);
  for (const { kind, name, type, value } of named) {
    if (kind !== undefined && !["param", "define", "field", "let"].includes(kind)) continue;
    if (type ? isIntegerType(type) : !value || mayBeInteger(value, () => true)) names.add(name!.text);
  }
  for (const one of named) if ("fields" in one) names.delete(one.name!.text);
  return names;
}

/** A comment that starts with arithmetic. */
interface Divisor {
  /** The comment without any second comment or `suffix`. */
  readonly text: string;
  /** The numbers and names that must be integers. */
  readonly operands: readonly string[];
  /** Whether a logical operator follows the arithmetic. */
  readonly continuesFormula: boolean;
}

/** What may follow a divisor without being valid code: a remark in parentheses, or Python's `if … else …`. */
const suffix =
  /(?<=[\p{L}\p{N}_)\]])(?<!\b(?:div|mod|and|or|not|in|then|else|leadsto|until))\s+(?:\([^()]*\)|if\b.*\belse\b.*)$/u;

/** Two words without an operator between them. Most comments start so, and need no Unicode pattern, which is slow to compile. */
const prose = /^\s*\w+ (?!(?:div|mod|and|or|leadsto|until|if)\b)\w+(?:[ ,:;'-]|$)/;

function divisorIn(comment: Comment): Divisor | undefined {
  if (comment.doc || prose.test(comment.text)) return undefined;
  const text = comment.text
    .replace(/(?:\/\/|#).*/, "")
    .trim()
    .replace(suffix, "");
  // Reduce `f(x)` to `f`, `a.b` to `b`, and an `if` or an element such as `a[i]` to a number.
  const reduced = text
    .slice(0, 200)
    .replace(/(?<=.)\bif\b.*\bthen\b.*\belse\b.*/, "2")
    .replace(/(?<=[\p{L}\p{N}_])\((?:[^()]|\([^()]*\))*\)/gu, "")
    .replace(/[\p{L}_][\p{L}\p{N}_]*(?:\[[^\]]*\])*\.(?=\p{L})/gu, "")
    .replace(/[\p{L}_][\p{L}\p{N}_]*(?:\[[^\]]*\])+/gu, "2");
  if (integerFunctions.includes(text) || /^(?:[01]\b|\(\w+\)$)/.test(reduced)) return undefined;
  const tokens = reduced.match(/[\p{L}\p{N}_]+|<?=>|[^\s()]/gu) ?? [];
  const operands: string[] = [];
  for (let at = 0; word.test(tokens[at] ?? ""); at += 2) {
    operands.push(tokens[at]!);
    const next = tokens[at + 1] ?? ";";
    if (arithmeticOperator.test(next)) continue;
    const continuesFormula = logicalOperator.test(next) && !/^(?:more|less|fewer)$/.test(tokens[at + 2] ?? "");
    const ends = next === ";" || (next === "," && (at + 2 === tokens.length || /^[=:]$/.test(tokens[at + 3] ?? "")));
    return continuesFormula || ends ? { text, operands, continuesFormula } : undefined;
  }
  return undefined;
}

/** The operand that a `div` would apply to, given the nodes that end before it, outermost first. */
function dividendOf(
  nodes: readonly Expression[],
  comment: Comment,
  isInteger: (name: string) => boolean,
): Expression | undefined {
  const last = nodes.at(-1);
  if (!last || !mayBeInteger(last, isInteger)) return undefined;
  const product = nodes.find((node) => node.kind === "binary" && node.operator === "*");
  // After a plain number, as in `N = 3 // 5`, a comment usually gives another value or a formula for it.
  return product ?? (last.kind !== "integer" || last.span.end === comment.span.start ? last : undefined);
}

/**
 * The errors for `file`. `files` are those whose names it may use, including itself. Without them, a capitalized name
 * is taken for an imported parameter if the file has imports.
 */
export function commentsLikeDivisions(file: File, files?: readonly File[]): readonly Diagnostic[] {
  const { source } = file.span;
  const candidates = new Map<number, { comment: Comment; divisor: Divisor; nodes: Expression[] }>();
  for (const comment of file.comments) {
    const lineStart = source.text.lastIndexOf("\n", comment.span.start) + 1;
    const code = source.text.slice(lineStart, comment.span.start).trimEnd();
    const divisor = code === "" ? undefined : divisorIn(comment);
    // A comment may repeat the name that its line declares.
    const declared = /^\s*(?:param|define|state|let)\s+(\w+)/.exec(code)?.[1];
    if (divisor && divisor.text !== declared) candidates.set(lineStart + code.length, { comment, divisor, nodes: [] });
  }
  if (candidates.size === 0) return [];
  for (const node of nodesIn(file.units) as readonly Expression[]) candidates.get(node.span?.end)?.nodes.push(node);
  const names = integerNames(files ?? [file]);
  const mayBeImported = (name: string): boolean => !files && file.uses.length > 0 && /^\p{Lu}/u.test(name);
  const isInteger = (name: string): boolean => names.has(name) || mayBeImported(name);
  return [...candidates.values()].flatMap(({ comment, divisor, nodes }): Diagnostic[] => {
    const dividend = dividendOf(nodes, comment, isInteger);
    const isCompared = nodes.some(
      (node) => node.kind === "binary" && /^(?:[<>!]?=|[<>]|in|notin)$/.test(node.operator),
    );
    if (!dividend || (divisor.continuesFormula && !isCompared)) return [];
    if (!divisor.operands.every((operand) => /^\d+$/.test(operand) || isInteger(operand))) return [];
    const left = excerpt(source, dividend.span.start, dividend.span.end);
    const slashes = { ...comment.span, end: comment.span.start + 2 };
    return [
      {
        rule: "comment-as-division",
        span: slashes,
        message: `\`//\` starts a comment, so \`${left} // ${divisor.text}\` means \`${left}\``,
        hint: `to divide, write \`${left} div ${divisor.text}\`. If this is a comment, reword it, as in \`// that is, ${divisor.text}\``,
        fix: suffix.test(comment.text.trim()) ? undefined : replace(slashes, "div"),
        otherFix: replace(slashes, "// that is,"),
      },
    ];
  });
}
