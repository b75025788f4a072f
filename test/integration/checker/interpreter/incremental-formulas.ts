/**
 * Generates a model whose logs, sets, maps and messages change in every possible way, with random formulas in the
 * shapes that incremental evaluation optimizes.
 */
import type { Dice } from "../../../fuzz/soundness/dice.ts";

const declarations = (keys: string) => `model Logs
type Slot = 1..7
type Entry = { term: 0..2, tag: Bool }
message Vote { slot: Slot, term: 0..2, tag: Option<Bool> }
network set
state seen: Set<0..8> = {}
state tally: Bag<0..2, 6> = {}
process Node as n[1..2] {
  shared log: Seq<Entry, 7> = []
  durable marks: Map<${keys}, Option<Entry>> = { i: None for i in ${keys} }
  durable commit: 0..7 = 0
  define size = len(log)
  define entries = log
  define termAt(i: 0..9) = if 1 ≤ i ∧ i ≤ len(log) then log[i].term else 0
  action add(term in 0..2, tag in Bool) when len(log) < 7 { append { term: term, tag: tag } to log }
  action copy(peer in Node, upTo in 3..7) { log := peer.log[1..upTo] }
  action cut when len(log) > 0 { log := log[1..len(log) - 1] }
  action mark(i in Slot) { marks[i] := if i ≤ len(log) then Some(log[i]) else None }
  action move(i in 0..7) { commit := i }
  action see(i in 0..8) { if i ∈ seen { remove i from seen } else { insert i into seen } }
  action tell(i in 0..2) { if len(tally) < 6 { insert i into tally } else { remove i from tally } }
  action vote(slot in Slot, term in 0..2, peer in Node) { send Vote { slot, term, tag: Some(commit > 3) } to peer }
  on Vote { }
}
define voters(i: -9..99, t: -9..99) = { p for p in Node where sent(Vote { slot: i, term: t } from p) }
define marked(p: Node) = { i for i in Slot where p.marks[i] ≠ None }
define second(i: -9..99, j: -9..99) = j
define isPrefix(a: Seq<Entry, 7>, b: Seq<Entry, 7>) = len(a) ≤ len(b) ∧ ∀ i ∈ 1..len(a): a[i] = b[i]
`;

interface Names {
  readonly integers: readonly string[];
  readonly nodes: readonly string[];
  readonly entries: readonly string[];
  readonly isStep: boolean;
  readonly depth: number;
}

/** `keys` is the key type of a map that is indexed by every `Slot`. */
export function modelWithFormulas(dice: Dice, keys = "Slot"): string {
  let names = 0;
  const pick = (...makers: readonly (() => string)[]) => dice.one(makers)();
  const past = (scope: Names, text: string) => (scope.isStep && dice.chance(35) ? `old(${text})` : text);
  const node = (scope: Names) => dice.one(scope.nodes);
  const deeper = (scope: Names): Names => ({ ...scope, depth: scope.depth - 1 });
  const log = (scope: Names) => past(scope, `${node(scope)}.${dice.one(["log", "log", "entries"])}`);
  const local = (scope: Names) =>
    scope.integers.length > 0 && dice.chance(85) ? dice.one(scope.integers) : String(dice.between(1, 3));

  const integer = (scope: Names): string =>
    scope.depth <= 0 || dice.chance(50)
      ? local(scope)
      : pick(
          () => `len(${log(scope)})`,
          () => past(scope, `${node(scope)}.${dice.one(["commit", "size"])}`),
          () => `${node(scope)}.termAt(abs(${local(scope)}))`,
          () => (dice.chance(20) ? `${log(scope)}[${local(scope)}].term` : `tally[${local(scope)} mod 3]`),
          () => (scope.entries.length > 0 ? `${dice.one(scope.entries)}.term` : "len(tally)"),
          () => `(${integer(deeper(scope))} ${dice.one(["+", "-"])} 1)`,
          () => `second(${local(scope)}, ${local(scope)})`,
          () => `len(${set(deeper(scope))})`,
          () => `len(voters(${local(scope)}, ${local(scope)}))`,
          () => bound(scope, (binders, inner) => `count(${binders} where ${formula(inner)})`),
        );

  const set = (scope: Names): string =>
    pick(
      () => past(scope, "seen"),
      () => past(scope, `marked(${node(scope)})`),
      () => `(marked(${node(scope)}) ${dice.one(["∪", "∩", "∖"])} seen)`,
      () =>
        scope.depth <= 0
          ? "seen"
          : bound(scope, (binders, inner) => `{ ${local(inner)} for ${binders} where ${formula(inner)} }`),
    );

  const bound = (scope: Names, write: (binders: string, inner: Names) => string): string => {
    let inner = deeper(scope);
    const binders = Array.from({ length: dice.between(1, 2) }, () => {
      const [name, outer] = [`x${++names}`, inner];
      const kind = dice.one(["integers", "integers", "integers", "nodes", "entries"] as const);
      inner = { ...inner, [kind]: [...inner[kind], name] };
      if (kind !== "integers") return `${name} ∈ ${kind === "nodes" ? "Node" : log(outer)}`;
      const shallow = { ...outer, depth: 0 };
      return `${name} ∈ ${pick(
        () => "Slot",
        () => "-3..4",
        () => `1..len(${log(outer)})`,
        () => `${local(outer)}..${node(outer)}.commit`,
        () => `1..${local(outer)}`,
        () => set(shallow),
      )}`;
    });
    return write(binders.join(", "), inner);
  };

  const atom = (scope: Names): string =>
    pick(
      () => `${integer(scope)} ${dice.one(["<", "≤", ">", "≥", "=", "≠"])} ${integer(scope)}`,
      () => `${local(scope)} ${dice.one(["<", "≤", ">", "≥"])} ${node(scope)}.commit`,
      () => `${node(scope)}.size ${dice.one(["<", "≤", ">", "≥"])} ${local(scope)}`,
      () => `${integer(scope)} ${dice.one(["∈", "∉"])} ${set(deeper(scope))}`,
      () => `${set(deeper(scope))} ⊆ ${set(deeper(scope))}`,
      () => {
        const range = () => `${dice.chance(70) ? 1 : local(scope)}..${local(scope)}`;
        const first = range();
        return `${log(scope)}[${first}] ${dice.one(["=", "≠"])} ${log(scope)}[${dice.chance(80) ? first : range()}]`;
      },
      () => `${local(scope)} ∈ { x${++names} for y${names} in Slot, x${names} in seen where x${names} > y${names} }`,
      () =>
        `${local(scope)} ∈ { x${++names} for y${names} in 0..299, x${names} in seen where y${names} = 7 div x${names} }`,
      () => `inFlight(Vote { slot: ${local(scope)} } to ${node(scope)})`,
      () =>
        `${node(scope)}.marks[${local(scope)} mod 7 + 1] ${dice.one(["=", "≠"])} Some({ term: ${local(scope)}, tag: True })`,
      () => `isPrefix(${log(scope)}, ${log(scope)})`,
      () => `${past(scope, `${node(scope)}.marks[${local(scope)} mod 7 + 1]`)} ≠ None`,
      () => `(match ${node(scope)}.marks[${local(scope)} mod 7 + 1] { None: False, Some(m${++names}): m${names}.tag })`,
      () => (scope.entries.length > 0 ? `${dice.one(scope.entries)}.tag` : `enabled(${node(scope)}.cut)`),
      () => {
        const fields = dice.some([`slot: ${integer(scope)}`, `term: ${local(scope)}`, "tag: Some(True)"], 60);
        const ends = dice.some([` from ${node(scope)}`, ` to ${node(scope)}`], 40);
        return past(scope, `sent(Vote${fields.length > 0 ? ` { ${fields.join(", ")} }` : ""}${ends.join("")})`);
      },
    );

  const formula = (scope: Names): string =>
    scope.depth <= 0 || dice.chance(30)
      ? atom(scope)
      : pick(
          () => `(${formula(deeper(scope))} ${dice.one(["∧", "∨", "→", "⇔"])} ${formula(deeper(scope))})`,
          () => `(${atom(deeper(scope))} ${dice.one(["∧", "→"])} ${formula(scope)})`,
          () => bound(scope, (binders, inner) => `(${dice.one(["∀", "∃"])} ${binders}: ${formula(inner)})`),
        );

  const properties = Array.from({ length: 6 }, (_, at) => {
    const isStep = dice.chance(30);
    const scope = { integers: [], nodes: ["a", "b"], entries: [], isStep, depth: 3 };
    const claim = bound(scope, (binders, inner) => `∀ a, b ∈ Node, ${binders}: ${formula(inner)}`);
    return `${isStep ? "step " : ""}invariant P${at}: ${claim}`;
  });
  return `${declarations(keys)}${properties.join("\n")}\n`;
}
