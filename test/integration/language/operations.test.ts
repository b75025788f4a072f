/** Compares the table of operators and built-in functions with the interpreter, on all small operands. */
import { describe, expect, it } from "vitest";
import { ImmutableSet } from "../../../src/checker/interpreter/index.ts";
import { allCodeIn, canFail, operations, partsOf, polarityOf } from "../../../src/language/ir/index.ts";
import { machineOf } from "../../unit/checker/interpreter/spec.ts";

const [int, set, bag, seq] = ["-2..2", "Set<-1..1>", "Bag<0..1, 2>", "Seq<0..1, 2>"];
const each = (names: string, uses: (name: string) => string[][]) =>
  Object.fromEntries(names.split(" ").map((name) => [name, uses(name)]));

/** The uses of each row: an expression or a statement, and the types of its operands `a`, `b` and `c`. */
const uses = {
  ...each("and or", (name) => [[`a ${name} b ${name} c`, "Bool", "Bool", "Bool"]]),
  implies: [["a => b", "Bool", "Bool"]],
  iff: [["a <=> b", "Bool", "Bool"]],
  not: [["not a", "Bool"]],
  negate: [["-a", int]],
  ...each("+ - * div mod = != < <= > >=", (name) => [[`a ${name} b`, int, int]]),
  ...each("in notin", (name) => [set, bag, seq].map((type) => [`a ${name} b`, int, type])),
  ...each("subset union intersect minus", (name) => [set, bag].map((type) => [`a ${name} b`, type, type])),
  len: [set, bag, seq, "Map<Bool, Bool>"].map((type) => ["len(a)", type]),
  ...each("min max", (name) => [
    [`${name}(a, b, c)`, int, int, int],
    [`${name}(a)`, set],
  ]),
  abs: [["abs(a)", int]],
  ...each("subsets sum", (name) => [[`${name}(a)`, set]]),
  isQuorum: [["isQuorum(a, b)", set, set]],
  index: [["index(a)", "Node"]],
  memberAt: [["Node[a]", int]],
  ...each("head last tail", (name) => [[`${name}(a)`, seq]]),
  indexOf: [["indexOf(a, b)", seq, int]],
  concat: [["a + b", seq, seq]],
  ...each("bitAnd bitOr bitXor", (name) => [int, "0..3"].map((type) => [`${name}(a, b)`, type, type])),
  closure: [["closure(a)", "Set<(0..1, 0..1)>"]],
  toSet: [bag, seq].map((type) => ["toSet(a)", type]),
  append: [["append b to a", seq, int]],
  insert: [set, bag].map((type) => ["insert b into a", type, int]),
  remove: [set, bag].map((type) => ["remove b from a", type, int]),
};

/** Whether operands meet each requirement. They are too small to reach the checker's limits. */
const meets = {
  nothing: () => true,
  "no overflow": () => true,
  "small set": () => true,
  "non-zero divisor": (_, divisor) => divisor !== 0,
  "non-negative operands": (...operands) => operands.every((operand) => operand >= 0),
  "non-empty collection": (first, ...rest) => rest.length > 0 || first.size > 0,
  "present item": (sequence, item) => sequence.includes(item),
  "existing member": (index) => index === 1 || index === 2,
};

/** The order that polarities refer to. False for values that it does not cover. */
function isAtMost(a, b): boolean {
  if (typeof a === "number" || typeof a === "boolean") return a <= b;
  if (ImmutableSet.isSet(a)) return a.isSubset(b);
  return a.kind === "bag" && a.entries.every((count, item) => count <= b.entries.get(item, 0));
}

/** Lowers a use, and lists all combinations of values of its operands. `evaluate` is undefined after a model error. */
function load(name: string, [text, ...types]: string[]) {
  const isStatement = ["append", "insert", "remove"].includes(name);
  const machine = machineOf(`model Use
    process Node as n[1..2] ordered {}
    ${types.map((type, at) => `state ${"abc"[at]}: ${type} in ${type}`).join("\n")}
    action use { ${isStatement ? text : `let result = ${text}\n require result = result`} }
  `);
  const { actions, variables } = machine.model;
  const expr = allCodeIn(actions).find((code) => (code.operator ?? code.name ?? code.kind) === name);
  const stateOf = (values) =>
    machine.stateWith(
      values.map((value) => [value]),
      [],
    );
  const domains = variables.map(({ type }) =>
    machine.items({ kind: "domain", of: type, span: expr.span }, stateOf(types.map(() => 0))),
  );
  const rows = domains.reduce((rows, domain) => rows.flatMap((row) => domain.map((value) => [...row, value])), [[]]);
  return { expr, domains, rows, evaluate: (values, whole = expr) => machine.value(whole, stateOf(values)) };
}

it("has a use of every row", () => {
  expect(Object.keys(uses).sort()).toEqual(Object.keys(operations).sort());
});

describe.each(Object.keys(uses))("%s", (name) => {
  const row = operations[name];

  it("fails exactly if its requirement is not met, and only if `canFail` says so", () => {
    for (const use of uses[name]) {
      const { expr, rows, evaluate } = load(name, use);
      const failing = rows.filter((values) => evaluate(values) === undefined);
      expect(failing).toEqual(rows.filter((values) => !meets[row.requires](...values)));
      expect(failing.length).toBeLessThan(rows.length);
      if (failing.length > 0) expect(canFail(expr)).toBe(true);
    }
  });

  it("has its polarities", () => {
    for (const use of uses[name]) {
      const { expr, domains, rows, evaluate } = load(name, use);
      for (const [at, domain] of domains.entries()) {
        const polarity = polarityOf(expr, at);
        if (polarity === "none") continue;
        for (const values of rows)
          for (const larger of domain.filter((value) => isAtMost(values[at], value))) {
            const [before, after] = [evaluate(values), evaluate(values.with(at, larger))];
            if (before === undefined || after === undefined) continue;
            const holds = polarity === "positive" ? isAtMost(before, after) : isAtMost(after, before);
            expect(holds, `${use[0]} on ${values}, when operand ${at} grows to ${larger}`).toBe(true);
          }
      }
    }
  });

  if ("shortCircuit" in row)
    it("skips exactly the operands after a short circuit", () => {
      const { expr, rows, evaluate } = load(name, uses[name][0]);
      const { span } = expr;
      const option = { kind: "construct", caseIndex: 0, arguments: [], type: { kind: "option" }, span };
      const failure = { kind: "valueOf", option, type: expr.type, span };
      for (const values of rows) {
        const stop = values.slice(0, -1).indexOf(row.shortCircuit?.on);
        if (row.shortCircuit) expect(evaluate(values)).toBe(stop < 0 ? values.at(-1) : row.shortCircuit.result);
        for (const at of values.keys()) {
          const isSkipped = evaluate(values, { ...expr, operands: partsOf(expr).with(at, failure) }) !== undefined;
          expect(isSkipped).toBe(stop >= 0 && at > stop);
        }
      }
    });
});
