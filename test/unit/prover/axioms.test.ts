/** Evaluates each axiom of the encoder on small finite instances. A false axiom would prove anything. */
import { expect, it } from "vitest";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { System } from "../../../src/prover/encoding/index.ts";
import type { Shape } from "../../../src/prover/encoding/shapes.ts";
import {
  type Axiom,
  type FunctionSymbol,
  Int,
  literal,
  not,
  printedName,
  type Sort,
  type Term,
  withClauses,
  withTerms,
} from "../../../src/prover/logic/index.ts";
import { combinations, type Datum, integersFrom, keyOf, shapeOfSort } from "./data.ts";
import { Evaluation } from "./evaluation.ts";
import { Instance } from "./instance.ts";
import type { Structure } from "./structure.ts";
import { subjectOf } from "./subject.ts";

const model = `model Axioms
param N = 2
type Value = v[0..N - 1] ordered
message Note { value: Value } from Node to Node
network set
process Node as n[1..N] {
  action tell { broadcast Note { value: Value[N - 1] } }
  on Note { }
}
state x: 0..N = 0
state nodes: Set<Node> = Node
state numbers: Set<0..N> = {0, N}
state options: Set<Option<Value>> = {None, Some(Value[0])}
state pairs: Set<(Value, Bool)> = {(Value[0], True), (Value[N - 1], False)}
state groups: Set<Set<Value>> = {{}, Value}
state log: Seq<0..N, N> = [N]
invariant Arithmetic: x * x + N div x = N mod x
invariant Sizes: len(nodes) + len(numbers ∪ (1..x)) + len(options) + len(pairs) + len(groups) = x
invariant Sums: sum(numbers) + sum(x for p in nodes) + sum(index(v) for v in Value) = x
invariant Quorum: isQuorum(nodes) ∧ isQuorum(Node, nodes)
invariant Choices: min(numbers ∖ {x}) = max((x..N + 1) ∪ numbers) + indexOf(log, x)
invariant Extremum: max({ i for i in 1..N where log[i] > N }) = x
invariant Ordered: (choose p in pairs where p.1).0 < (choose v in Value where index(v) > x)
invariant Unordered: (choose p in nodes) ∈ nodes
invariant Sorted: [i for i in numbers where i ≠ x] = [index(p.0) for p in pairs]
invariant Sent: ∀ v ∈ Value, p ∈ Node: sent(Note { value: v } to p)
`;

/** An axiom with more assignments than this is evaluated only at the smaller sizes. */
const maxAssignments = 7000;

/** The axioms of the symbols in the terms, and of the symbols in those axioms. */
function axiomsIn(terms: readonly Term[]): readonly { symbol: FunctionSymbol; axiom: Axiom }[] {
  const found = new Map<FunctionSymbol, readonly Axiom[]>();
  const visited = new Set(terms);
  for (const { symbol, operands } of visited) {
    if (symbol?.axioms && !found.has(symbol)) found.set(symbol, symbol.axioms(symbol, [literal(-2), literal(3)]));
    for (const part of [...operands, ...(found.get(symbol!) ?? []).map(({ body }) => body)]) visited.add(part);
  }
  return [...found].flatMap(([symbol, axioms]) => axioms.map((axiom) => ({ symbol, axiom })));
}

/** The sets of integers have gaps, and the weights of a sum may be negative. */
function smallElementsOf(sort: Sort, structure: Structure): readonly Datum[] {
  const valuesOf = (shape: Shape): readonly Datum[] => {
    if (shape.kind === "scalar" && shape.sort === Int) return [-1, 0, 1, 3];
    const counts = shape.kind === "bag" && valuesOf(shape.item).length > 3 ? [-1, 0, 2] : [-1, 0, 1, 2];
    return structure.smallValuesOf(shape, valuesOf, counts);
  };
  return sort === Int ? integersFrom(-3, 6) : valuesOf(shapeOfSort(sort.name));
}

it("has only axioms that are true of finite instances, and witnesses that exist", () =>
  withTerms(async () => {
    const subject = subjectOf(model);
    const system = new System(subject.general);
    const formulas = subject.general.properties.map((property) => system.holds(property, system.anyState()));
    const axioms = axiomsIn([...formulas, ...formulas.map((formula) => withClauses(not(formula)))]);
    const names = new Set(axioms.map(({ symbol }) => printedName(symbol.name).replace(/.*\.any\d+$/, "projection")));
    expect([...names].sort().join(" ")).toBe(
      "choice index isMajority isMajorityOf member product projection quotient remainder sameContents set size sizeOfConstant sorted total weights",
    );

    const untested = new Set(axioms);
    for (const size of [1, 2, 3, 4]) {
      const values = new Map([["N", size]]);
      const machine = createMachine(subject.at(values)!);
      const instance = new Instance(system, machine.model, values);
      const { structure } = instance;
      instance.current = instance.contentsOf(machine.expand(machine.initialStates().states[0]!).steps[0]!.target);
      for (const integer of integersFrom(-3, 6)) structure.add(integer);
      for (const one of axioms) {
        const { variables, body } = one.axiom;
        const domains = variables.map(({ sort }) => smallElementsOf(sort, structure));
        if (domains.reduce((count, { length }) => count * length, 1) > maxAssignments) continue;
        const isFalse = (row: Datum[]) => {
          const bindings = variables.map((variable, at) => [variable, row[at]!] as const);
          return !new Evaluation(structure, bindings).value(body);
        };
        const place = `${one.symbol.name} of ${variables.map(({ sort }) => sort.name)} at N = ${size}`;
        expect(combinations(domains).find(isFalse)?.map(keyOf), place).toBeUndefined();
        if (size > 1 && domains.every(({ length }) => length > 1)) untested.delete(one);
      }
    }
    expect([...untested].map(({ symbol }) => symbol.name)).toEqual([]);
  }));
