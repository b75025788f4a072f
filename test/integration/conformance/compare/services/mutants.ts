/** Three small services, and every mutant of their code. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { runInThisContext } from "node:vm";
import { Node, Project } from "ts-morph";
import { enclosingNameOf, operators, runtimeNodes } from "../../../../fuzz/mutation/operators.ts";

const ids = [1, 2];

/** `requests` and `isWithin` repeat the model's parameters and bounds for the oracle. `alike` lists confusable texts. */
export const services = {
  orders: {
    requests: {
      place: { id: ids, count: [1, 2] },
      pay: { id: ids },
      ship: { id: ids },
      cancel: { id: ids },
      refund: { id: ids },
    },
    isWithin: () => true,
    alike: [
      ['"New"', '"Placed"', '"Paid"', '"Shipped"', '"Cancelled"'],
      ['"place"', '"pay"', '"ship"', '"cancel"', '"refund"'],
      ["id", "count"],
    ],
  },
  accounts: {
    requests: {
      open: { id: ids },
      close: { id: ids },
      deposit: { id: ids, amount: [1, 2] },
      withdraw: { id: ids, amount: [1, 2, 3, 4] },
      transfer: { id: ids, payee: ids, amount: [1, 2] },
    },
    isWithin: ({ balance }) => ids.every((id) => balance[id] <= 4),
    alike: [
      ['"open"', '"close"', '"deposit"', '"withdraw"', '"transfer"'],
      ["id", "payee", "amount"],
    ],
  },
  leases: {
    requests: {
      acquire: { client: ids },
      renew: { client: ids, token: [1, 2] },
      release: { client: ids, token: [1, 2] },
    },
    isWithin: ({ epoch }) => epoch <= 2,
    alike: [
      ['"Free"', '"Held"', '"Grace"'],
      ['"acquire"', '"renew"', '"release"'],
      ['"term"', '"grace"'],
      ["client", "token", "holder", "epoch"],
    ],
  },
};

export const fileOf = (service, extension) => path.join(import.meta.dirname, `${service}.${extension}`);
export const sourceOf = (service) => readFileSync(fileOf(service, "mjs"), "utf8");

/** Evaluates the text of a service, and returns its exports. */
export const processesOf = (text) =>
  runInThisContext(`((exports) => { ${text.replace("export const ", "exports.")}\nreturn exports; })`)({});

/** Replacements that tend to reach a state which other actions of the model also reach. */
function confusions(node, alike) {
  if (Node.isBinaryExpression(node) && ["+", "-"].includes(node.getOperatorToken().getText())) {
    const [left, sign, right] = node.getChildren().map((child) => child.getText());
    return [left, right, `${left} ${sign} 2 * ${right}`];
  }
  if (!Node.isStringLiteral(node) && !Node.isIdentifier(node)) return [];
  if (node.getParent().getNameNode?.() === node) return [];
  return alike.find((texts) => texts.includes(node.getText())) ?? [];
}

export function mutantsOf(service) {
  const text = sourceOf(service);
  const file = new Project({ useInMemoryFileSystem: true, skipLoadingLibFiles: true }).createSourceFile("a.ts", text);
  const mutants = new Map();
  for (const node of runtimeNodes(file))
    for (const { start, end, by } of [
      ...operators.flatMap((operator) => operator.mutate(node)),
      ...confusions(node, services[service].alike).map((by) => ({ start: node.getStart(), end: node.getEnd(), by })),
    ]) {
      const { line, column } = file.getLineAndColumnAtPos(start);
      const name = `${line}:${column} ${enclosingNameOf(node)}: ${text.slice(start, end)} → ${by}`;
      mutants.set(text.slice(0, start) + by + text.slice(end), name.replace(/\s+/g, " "));
    }
  mutants.delete(text);
  return [...mutants].map(([text, name]) => ({ text, name }));
}
