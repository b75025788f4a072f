/**
 * Mutation operators on syntax trees. Each examines one node and returns replacements that still parse but change the
 * meaning. Apart from a list of union cases, they are independent of the protocols.
 */
import { Node, type SourceFile, SyntaxKind } from "ts-morph";

/** A replacement of the text in [start, end) of the file. */
export interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly by: string;
}

export interface Operator {
  readonly name: string;
  readonly what: string;
  mutate(node: Node): readonly Replacement[];
}

const replace = (node: Node, by: string): Replacement => ({ start: node.getStart(), end: node.getEnd(), by });

/** Replaces the operator of a binary expression such as `a < b`, if it is a key of `signs`. */
function replaceOperator(node: Node, signs: Readonly<Record<string, string>>): readonly Replacement[] {
  if (!Node.isBinaryExpression(node)) return [];
  const sign = node.getOperatorToken();
  const other = signs[sign.getText()];
  return other === undefined ? [] : [replace(sign, other)];
}

const conditionOf = (node: Node): Node | undefined =>
  Node.isIfStatement(node) || Node.isWhileStatement(node)
    ? node.getExpression()
    : Node.isConditionalExpression(node)
      ? node.getCondition()
      : undefined;

const reversed = { "<": ">", "<=": ">=", ">": "<", ">=": "<=" };

/** The cases of the protocols' union types. Any case can replace another of the same union. */
const unions = [
  ["Follower", "Candidate", "Leader"],
  ["Working", "Prepared", "Committed", "Aborted"],
  ["Open", "Committed", "Aborted"],
];

const collectionMethods: ReadonlySet<string> = new Set(
  "add delete remove clear set push pop concat slice setSize filter merge union".split(" "),
);

export const operators: readonly Operator[] = [
  {
    name: "negate condition",
    what: "`if (c)` becomes `if (!(c))`",
    mutate: (node) => {
      const condition = conditionOf(node);
      return condition ? [replace(condition, `!(${condition.getText()})`)] : [];
    },
  },
  {
    name: "shift boundary",
    what: "`<` becomes `<=`, and so on",
    mutate: (node) => replaceOperator(node, { "<": "<=", "<=": "<", ">": ">=", ">=": ">" }),
  },
  {
    name: "reverse comparison",
    what: "`<` becomes `>`, `===` becomes `!==`, and so on",
    mutate: (node) => {
      const parent = node.getParent();
      // If an equality is the whole condition, `negate condition` already covers it.
      if (parent && conditionOf(parent) === node) return replaceOperator(node, reversed);
      return replaceOperator(node, { ...reversed, "===": "!==", "!==": "===" });
    },
  },
  {
    name: "swap and with or",
    what: "`&&` becomes `||`, and the reverse",
    mutate: (node) => replaceOperator(node, { "&&": "||", "||": "&&" }),
  },
  {
    name: "drop operand",
    what: "`a && b` becomes `a`, or `b`",
    mutate: (node) => {
      if (!Node.isBinaryExpression(node)) return [];
      const sign = node.getOperatorToken().getKind();
      if (sign !== SyntaxKind.AmpersandAmpersandToken && sign !== SyntaxKind.BarBarToken) return [];
      // Without parentheses, an object that becomes the body of an arrow function would be a block.
      const textOf = (operand: Node) =>
        Node.isObjectLiteralExpression(operand) ? `(${operand.getText()})` : operand.getText();
      return [node.getLeft(), node.getRight()].map((operand) => replace(node, textOf(operand)));
    },
  },
  {
    name: "swap plus with minus",
    what: "`+` becomes `-`, and the reverse",
    mutate: (node) => replaceOperator(node, { "+": "-", "-": "+" }),
  },
  {
    name: "off by one",
    what: "a number is incremented",
    mutate: (node) =>
      Node.isNumericLiteral(node) ? [replace(node, String(Number(node.getText().replaceAll("_", "")) + 1))] : [],
  },
  {
    name: "swap min with max",
    what: "`Math.min` becomes `Math.max`, and the reverse",
    mutate: (node) => {
      if (!Node.isPropertyAccessExpression(node) || node.getExpression().getText() !== "Math") return [];
      const other = { min: "max", max: "min" }[node.getName()];
      return other === undefined ? [] : [replace(node, `Math.${other}`)];
    },
  },
  {
    name: "drop statement",
    what: "a call, an assignment or a loop is removed",
    mutate: (node) =>
      Node.isExpressionStatement(node) || Node.isForOfStatement(node) || Node.isForStatement(node)
        ? [replace(node, ";")]
        : [],
  },
  {
    name: "drop early return",
    what: "`if (c) return;` is removed",
    mutate: (node) =>
      Node.isIfStatement(node) && !node.getElseStatement() && Node.isReturnStatement(node.getThenStatement())
        ? [replace(node, ";")]
        : [],
  },
  {
    name: "return early",
    what: "a void function returns immediately",
    mutate: (node) => {
      if (!Node.isFunctionDeclaration(node) && !Node.isMethodDeclaration(node)) return [];
      const body = node.getBody();
      const isVoid = node.getReturnTypeNode()?.getText() === "void";
      return body && isVoid ? [{ start: body.getStart() + 1, end: body.getStart() + 1, by: " return; " }] : [];
    },
  },
  {
    name: "drop branch",
    what: "`if (c) x` becomes `x`; `if (c) x else y` becomes `y`",
    mutate: (node) => {
      if (!Node.isIfStatement(node)) return [];
      const then = node.getThenStatement();
      if (Node.isReturnStatement(then)) return [];
      return [replace(node, node.getElseStatement()?.getText() ?? then.getText())];
    },
  },
  {
    name: "flip boolean",
    what: "`true` becomes `false`, and the reverse",
    mutate: (node) =>
      Node.isTrueLiteral(node) ? [replace(node, "false")] : Node.isFalseLiteral(node) ? [replace(node, "true")] : [],
  },
  {
    name: "other case",
    what: "a case of a union is replaced with the next case",
    mutate: (node) => {
      if (!Node.isStringLiteral(node) || Node.isLiteralTypeNode(node.getParent())) return [];
      const text = node.getLiteralText();
      const union = unions.find((cases) => cases.includes(text));
      return union ? [replace(node, JSON.stringify(union[(union.indexOf(text) + 1) % union.length]))] : [];
    },
  },
  {
    name: "drop change of a collection",
    what: "`set.add(x)` becomes `set`, and so on",
    mutate: (node) => {
      if (!Node.isCallExpression(node) || Node.isExpressionStatement(node.getParent())) return [];
      const target = node.getExpression();
      if (!Node.isPropertyAccessExpression(target) || !collectionMethods.has(target.getName())) return [];
      return [replace(node, target.getExpression().getText())];
    },
  },
  {
    name: "drop field of an update",
    what: "`update({ a, b })` becomes `update({ b })`",
    mutate: (node) => {
      if (!Node.isObjectLiteralExpression(node)) return [];
      const call = node.getParent();
      if (!Node.isCallExpression(call) || !call.getExpression().getText().endsWith("update")) return [];
      const properties = node.getProperties();
      return properties.map((property) => {
        const others = properties.filter((other) => other !== property).map((other) => other.getText());
        return replace(node, `{ ${others.join(", ")} }`);
      });
    },
  },
  {
    name: "empty list",
    what: "`for (const x of xs)` visits only the first item of `xs`",
    mutate: (node) => {
      if (!Node.isForOfStatement(node)) return [];
      const list = node.getExpression();
      return [replace(list, `[...${list.getText()}].slice(0, 1)`)];
    },
  },
  {
    name: "drop field",
    what: "`{ a, b }` becomes `{ b }`",
    mutate: (node) => {
      if (!Node.isObjectLiteralExpression(node)) return [];
      const properties = node.getProperties();
      return properties.map((property) => {
        const others = properties.filter((other) => other !== property).map((other) => other.getText());
        return replace(node, `{ ${others.join(", ")} }`);
      });
    },
  },
  {
    name: "drop case",
    what: "`case a: b();` does nothing",
    mutate: (node) => {
      if (!Node.isCaseClause(node) || node.getStatements().length === 0) return [];
      return [{ start: node.getStatements()[0]!.getStart(), end: node.getEnd(), by: "return undefined;" }];
    },
  },
];

/** Returns the qualified name of the function that contains a node, such as `onRequestVote` or `Turn.persist`. */
export function enclosingNameOf(node: Node): string {
  const names = [node, ...node.getAncestors()].flatMap((ancestor): readonly string[] => {
    if (Node.isFunctionDeclaration(ancestor) || Node.isMethodDeclaration(ancestor) || Node.isClassDeclaration(ancestor))
      return [ancestor.getName() ?? ""];
    if (Node.isCaseClause(ancestor)) return [ancestor.getExpression().getText().replaceAll('"', "")];
    return Node.isVariableDeclaration(ancestor) &&
      ancestor.getVariableStatement()?.getParent().getKind() === SyntaxKind.SourceFile
      ? [ancestor.getName()]
      : [];
  });
  return names.reverse().join(".");
}

/** Yields the nodes that exist at run time, which excludes types, imports and re-exports. */
export function* runtimeNodes(file: SourceFile): Generator<Node> {
  for (const statement of file.getStatements()) {
    if (Node.isImportDeclaration(statement) || Node.isExportDeclaration(statement)) continue;
    if (Node.isInterfaceDeclaration(statement) || Node.isTypeAliasDeclaration(statement)) continue;
    yield statement;
    yield* statement.getDescendants().filter((node) => !Node.isTypeNode(node));
  }
}
