/**
 * The syntax tree of a JavaScript or TypeScript file for repair: a copy of Babel's AST without type annotations, taken
 * before Babel transforms it.
 */
import type { Source, Span } from "../../../../base/source/index.ts";

export interface ScriptNode {
  /** Babel's node type, such as `IfStatement`. */
  readonly type: string;
  /** The property of the parent that holds this node, such as `test`. */
  readonly key: string;
  readonly span: Span;
  readonly operator?: string;
  readonly parent?: ScriptNode;
  readonly children: readonly ScriptNode[];
}

export interface BabelNode {
  readonly type: string;
  [part: string]: unknown;
}

const isNode = (part: unknown): part is BabelNode => typeof part === "object" && part !== null && "type" in part;
const isCode = (key: string): boolean => !/Comments$|^type[A-Z]|^returnType$/.test(key);

export function scriptOf(raw: BabelNode, source: Source, key = "", parent?: ScriptNode): ScriptNode {
  const span = { source, start: Number(raw.start), end: Number(raw.end) };
  const children: ScriptNode[] = [];
  const node = { type: raw.type, key, span, operator: raw.operator as string | undefined, parent, children };
  for (const [name, part] of Object.entries(raw))
    for (const inner of [part].flat())
      if (isNode(inner) && isCode(name)) children.push(scriptOf(inner, source, name, node));
  return node;
}

export const descendants = (node: ScriptNode): readonly ScriptNode[] => [node, ...node.children.flatMap(descendants)];

export const childOf = (node: ScriptNode, key: string): ScriptNode | undefined =>
  node.children.find((child) => child.key === key);

/** Whether a node is a unit of conditional execution: a statement, an arm of `?:`, or the body of an arrow function. */
export const isBranch = ({ type, key }: Pick<ScriptNode, "type" | "key">): boolean =>
  /^(?:body|consequent|alternate)$/.test(key) && !/^(?:Import|Export|Class|Static|TS(?!As|Sat|NonNull))/.test(type);

/** Instruments the AST so that each branch first calls `counter` with its source offset. */
export function instrument(raw: BabelNode, counter: string): void {
  const call = ({ start }: BabelNode) => ({
    type: "CallExpression",
    callee: { type: "Identifier", name: counter },
    arguments: [{ type: "NumericLiteral", value: start }],
  });
  const counted = (node: BabelNode) => [{ type: "ExpressionStatement", expression: call(node) }, node];
  for (const [key, part] of Object.entries(raw)) {
    const counts = (node: unknown): node is BabelNode => isNode(node) && isBranch({ type: node.type, key });
    for (const inner of [part].flat()) if (isNode(inner) && isCode(key)) instrument(inner, counter);
    if (raw.type === "Program" || raw.type === "LabeledStatement" || raw.type.startsWith("TS")) continue;
    if (Array.isArray(part)) raw[key] = part.flatMap((inner) => (counts(inner) ? counted(inner) : [inner]));
    else if (!counts(part)) continue;
    else if (part.type === "BlockStatement") (part.body as unknown[]).unshift(counted(part)[0]);
    else if (part.type.endsWith("Statement"))
      raw[key] = { type: "BlockStatement", body: counted(part), directives: [] };
    else raw[key] = { type: "SequenceExpression", expressions: [call(part), part] };
  }
}
