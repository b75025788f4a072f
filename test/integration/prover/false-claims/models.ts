/**
 * Writes small random models in which the parameter `N` affects the variable `x`, or a model error, through one or two
 * constructs. Most steps set `x` without reading it, so a wrong encoding makes a false claim inductive.
 */
import { overflowClause } from "../../../fuzz/overflow-clause.ts";
import type { Dice } from "../../../fuzz/soundness/dice.ts";

export const defaultSize = 2;
const maxValue = 7;

class Writer {
  readonly #dice: Dice;
  #names = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  #one(...forms: readonly (string | (() => string))[]): string {
    const form = this.#dice.one(forms);
    return typeof form === "string" ? form : form();
  }

  #integer(depth: number, ...bound: readonly string[]): string {
    if (depth <= 0) return this.#one("N", "N", "1", "2", "3", "len(Node)", "Half", ...bound, ...bound);
    const [name, other] = [`i${this.#names++}`, `i${this.#names++}`];
    const part = (...more: readonly string[]) => this.#integer(depth - 1, ...bound, ...more);
    const set = (...more: readonly string[]) => this.#set(depth - 1, ...bound, ...more);
    return this.#one(
      () => `(${part()} ${this.#one("+", "-", "*")} ${part()})`,
      () => `((${part()} - 3) ${this.#one("div", "mod")} ${this.#one("2", "(0 - 2)", "(N - 3)")})`,
      () => `${this.#one("min", "max")}(${part()}, ${part()})`,
      () => `(if ${this.#condition(depth - 1, ...bound)} then ${part()} else ${part()})`,
      () => `${this.#one("len", "min", "max", "sum")}(${set()})`,
      () => `count(${name} in ${set()}, ${other} in ${set(name)})`,
      () => `sum(${part(name)} for ${name} in ${set()})`,
      () => `(choose ${name} in ${set()} where ${this.#condition(0, name)})`,
      () => `[${part()}, ${part()}][${part()}]`,
      () => `len([1, 2, 3][${part()}..${part()}])`,
      () => `${this.#one("head", "last")}([${part(name)} for ${name} in ${set()}])`,
      () => `{ ${name}: ${part(name)} for ${name} in ${set()} }[${part()}]`,
    );
  }

  #set(depth: number, ...bound: readonly string[]): string {
    const item = () => this.#integer(0, ...bound);
    if (depth <= 0)
      return this.#one(
        "Key",
        "Id",
        () => `(${item()}..${item()})`,
        () => `{${item()}, ${item()}}`,
      );
    const name = `i${this.#names++}`;
    const part = () => this.#set(depth - 1, ...bound);
    return this.#one(
      () => `(${part()} ${this.#one("∪", "∩", "minus")} ${part()})`,
      () => `{ ${this.#integer(0, name)} for ${name} in ${part()} where ${this.#condition(0, name)} }`,
    );
  }

  #condition(depth: number, ...bound: readonly string[]): string {
    if (depth <= 0) return `${bound.at(-1) ?? "N"} ${this.#one("<", "=", "≠", ">")} ${this.#one("2", "2", "3")}`;
    const name = `i${this.#names++}`;
    const set = () => this.#set(this.#dice.between(0, 1), ...bound);
    return this.#one(
      () => `${set()} ${this.#one("=", "⊆")} ${set()}`,
      () => `${this.#integer(depth - 1, ...bound)} ∈ ${set()}`,
      () => `isQuorum(${set()}${this.#one("", () => `, ${set()}`)})`,
      () => `(${this.#one("∀", "∃")} ${name} ∈ ${set()}: ${this.#condition(depth - 1, name)})`,
      () => `${this.#one("byKey", "byId")} = ${this.#one("byId", () => `{ ${name}: 0 for ${name} in ${set()} }`)}`,
    );
  }

  #statement(): string {
    const value = (...bound: readonly string[]) => this.#integer(this.#dice.between(0, 2), ...bound);
    return this.#one(
      () => `x := ${value()}`,
      () => `x := abs(${this.#integer(2)})`,
      () => `if ${this.#condition(1)} { x := 1 } else { x := 2 }`,
      () => `pick k in ${this.#set(1)}; x := ${value("k")}`,
      () => `require x < ${this.#integer(0)}; x += 1`,
      () => `var total = 0; for k in ${this.#set(0)} { total += ${this.#integer(0, "k")} }; x := total`,
      () => `for k in ${this.#set(0)} { ${this.#one("byId", "byKey")}[k] := 1 }; x := byId[N] + byKey[2]`,
      () => `var keys = Key; insert ${this.#integer(0)} into keys; x := ${this.#keyed("keys ∩ Key")}`,
      () => `x := ${this.#keyed(this.#set(0))}`,
    );
  }

  #keyed(set: string): string {
    return this.#one(`{ k: 1 for k in ${set} }[2]`, `{ k: N for k in ${set} }[1]`, `if isQuorum(${set}) then 1 else 2`);
  }

  #sending(): string {
    const stop = () => this.#one("send A to p", "send B to p", "require N > 9");
    return this.#one(
      "broadcast A",
      "for p in Node { send A to p }",
      () => `for p in Node { if p.hot ∧ ${this.#condition(0)} { ${stop()} } else { ${stop()} } }`,
      () => `for p in Node { if p.hot ∧ N > 2 { send A to p } else { send B to p } }`,
    );
  }

  model(): string {
    const network = (message: string) =>
      `message ${message} from Boss to Node
network ${this.#one("unordered", "fifo")} capacity ${this.#one("2", "1 each")}${overflowClause(this.#one("error", "error", "block", "bound", "drop"))} carries ${message}`;
    const sends = this.#dice.chance(35);
    const body = sends ? this.#sending() : this.#statement();
    const once = (text: string) => `when ¬isDone { ${text}; isDone := True }`;
    const code = this.#one(
      `action go { ${body} }`,
      `action go { ${body} }`,
      `action go ${once(body)}\n  action giveUp when ¬isDone ∧ ¬enabled(self.go) { x := ${maxValue} }`,
      `durable timer lease: 0..1 = 1\n  urgent action go when lease = Some(1) { ${body}; stop lease }`,
    );
    const fault = this.#one("crash { atOnce: Half }", "crash { total: N - 1 }", "byzantine { atOnce: Half }");
    const faulty = `count(p in Node where ${fault.startsWith("crash") ? "¬up(p)" : "byzantine(p)"})`;
    const limits = Array.from({ length: maxValue }, (_, limit) => limit);
    return [
      "theory Level\nstate level: Int",
      ...limits.map((limit) => `axiom AtMost${limit}: level ≤ ${limit}`),
      `model Random
param N = ${defaultSize}
param Half = N div 2
type Key = 1..2
type Id = 1..N
state x: 0..${maxValue} = 0
state byKey: Map<Key, 0..1> = { k: 0 for k in Key }
state byId: Map<Id, 0..1> = { k: 0 for k in Id }`,
      ...(sends ? [network("A"), network("B")] : []),
      `process Node as n[1..N] { shared hot: Bool ${sends ? "in Bool  on A { }  on B { }" : "= False"} }`,
      `process Boss as boss {\n  durable isDone: Bool = False\n  ${code}\n}`,
      ...(this.#dice.chance(10) ? [`fault ${fault}\ninvariant Few: ${faulty} ≤ 1`] : []),
      ...(sends ? ["invariant Sparse: copies(A) ≤ 2"] : []),
      code.includes("lease")
        ? "invariant Held: ¬expired(boss.lease)"
        : "invariant Ready: boss.isDone ∨ enabled(boss.go)",
      ...limits.map((limit) => `invariant Not${limit + 1}: x ≠ ${limit + 1}`),
      "step invariant Slow: x ≤ old(x) + 2",
      "satisfies Level with { level = x }",
    ].join("\n");
  }
}

export const writeModel = (dice: Dice): string => new Writer(dice).model();
